// Holds the state of the imported logs page: the import in progress, the open logs, the selected line and the leader change being
// explained. Also replays the logs' elections in the simulator.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { linesOfViolation } from '../../../importers/checks/checkVerdict.ts';
import { firstLogViolation } from '../../../importers/checks/coverage.ts';
import type { DetectedFormat } from '../../../importers/sniff.ts';
import type { LineRef } from '../../../importers/stamps.ts';
import { type LeaderChange, type LeaderReport, type LogStatement, mostSevereReport } from '../../../importers/why/leaderReport.ts';
import type { Page } from '../../../session/contract/page.ts';
import type { OversizedLogs } from '../../../session/importedLogs/fileRanges.ts';
import { replayElectionsInWorker, type LogImportRequest, type LogImportData } from '../../../session/importedLogs/logReader.ts';
import { ImportedLogs } from '../../../session/importedLogs/logs.ts';
import { type LoggedElectionHistory, extractElectionHistory } from '../../../session/importedLogs/played/electionsFromLogs.ts';
import type { ElectionReplay } from '../../../session/importedLogs/played/follow.ts';
import type { ScenarioDocument } from '../../../trace/scenario.ts';
import type { ImportedLogWords } from '../../../i18n/catalogue.ts';

/** An import in progress or, once the logs are open, the settings that they were parsed with. */
export interface Intake extends LogImportRequest {
  /** The detected format of each file. Null until detection has run. */
  readonly signs: readonly (DetectedFormat | null)[] | null;
  /** The share of each file that has been read, from 0 to 1. */
  readonly done: readonly number[];
  readonly state:
    | 'reading'
    | 'open'
    | { readonly failed: string }
    /** No line could be parsed. `heads` holds the first lines of each file. */
    | { readonly unread: LogImportData; readonly heads: readonly (readonly string[])[] }
    | { readonly tooMuch: OversizedLogs }
    | { readonly slow: LineRef };
  /** The index of the file for which the user is writing a parsing expression. */
  readonly expressing: number | null;
  cancel(): void;
}

/** Imported logs together with the simulated run that reproduces their elections. */
export interface FollowedLogs {
  readonly logs: ImportedLogs;
  readonly story: LoggedElectionHistory;
  readonly followed: ElectionReplay;
  /** The source of the generated scenario, as it was opened. */
  readonly document: string;
}

export type LogTab = 'leader' | 'text' | 'picture' | 'lanes' | 'history' | 'verdicts';

interface ForeignState {
  readonly intake: Intake | null;
  readonly logs: ImportedLogs | null;
  /** The files and settings that the open logs were parsed with. */
  readonly wanted: LogImportRequest | null;
  readonly place: LineRef;
  /** True to hide lines from which nothing was parsed. */
  readonly onlyTold: boolean;
  /** True to show the playground's run too: beside the logs or, on a phone, instead of them. */
  readonly beside: boolean;
  /** The selected tab. Wide layouts combine the text, the nodes and the lanes in one view. */
  readonly tab: LogTab;
  /** The leader change being explained. Null if the logs describe no cluster. */
  readonly answer: LeaderChoice | null;
  /** The most recent replay of logs in the simulator. */
  readonly played: FollowedLogs | null;
}

export const foreignStore = createStore<ForeignState>(() => ({
  intake: null,
  logs: null,
  wanted: null,
  place: { file: 0, line: 1 },
  onlyTold: false,
  beside: false,
  tab: 'text',
  answer: null,
  played: null,
}));

export function useForeign<T>(selector: (state: ForeignState) => T): T {
  return useStore(foreignStore, selector);
}

/** Returns the open logs. Throws if none are open, so call it only inside the imported logs page. */
export function useLogs(): ImportedLogs {
  const logs = useForeign((state) => state.logs);
  if (logs === null) throw new Error('no logs are open');
  return logs;
}

export function selectLine({ file, line }: LineRef): void {
  foreignStore.setState({ place: { file, line } });
}

/** Selects the log line of the event at index `at`. */
export function selectEvent(at: number | null): void {
  const event = foreignStore.getState().logs?.event(at) ?? null;
  if (event !== null) selectLine(event);
}

/**
 * Opens parsed logs at their most important line: a violation if there is one, or else the cause of the main leader change, or
 * else the last election.
 */
export function openRead(read: LogImportData, wanted: LogImportRequest): void {
  const logs = new ImportedLogs(read);
  const broken = firstLogViolation(read.verdicts)?.found;
  const place =
    broken === undefined
      ? (read.trace.events.findLast(({ says }) => says.role === 'leader') ?? read.trace.events[0] ?? read.trace.operations[0]?.asked)
      : broken.kind === 'notLinearizable'
        ? read.trace.operations[broken.history.operation]?.answered
        : linesOfViolation(read.trace, broken).at(-1);
  const answer = mainChoice(read.trace.why);
  const isAnswered = answer !== null && broken === undefined && read.trace.files.some(({ isServerLog }) => isServerLog);
  const tab = isAnswered ? 'leader' : answer !== null || read.trace.lanes.length > 0 ? 'text' : 'history';
  foreignStore.setState({
    logs,
    wanted,
    tab,
    answer,
    place: place === undefined || place === null ? { file: 0, line: 1 } : { file: place.file, line: place.line },
  });
  if (isAnswered) chooseInAnswer({});
}

/** Selects a report, a leader change or a sentence of its explanation, and moves to the corresponding line. */
export function chooseInAnswer(chosen: Partial<LeaderChoice>): void {
  const { answer: before } = foreignStore.getState();
  if (before === null) return;
  const answer = { ...before, ...chosen };
  foreignStore.setState({ answer });
  const line = lineOfChoice(answer);
  if (line !== undefined) selectLine(line);
}

export function showAround(isAround: boolean): void {
  foreignStore.setState(({ answer }) => ({ answer: answer && { ...answer, isAround }, onlyTold: false }));
}

/** Selects another cluster's first event and its leader report. */
export function showCluster(cluster: number): void {
  const { logs, answer } = foreignStore.getState();
  if (logs === null) return;
  const { events, lanes, why } = logs.read.trace;
  foreignStore.setState({ answer: mainChoice(why.filter((report) => report.cluster === cluster)) ?? answer });
  selectEvent(events.findIndex(({ lane }) => lanes[lane]?.cluster === cluster));
}

export function showOnlyTold(onlyTold: boolean): void {
  foreignStore.setState({ onlyTold });
}

export function showBeside(beside: boolean): void {
  foreignStore.setState({ beside });
}

export function showTabOfLogs(tab: LogTab): void {
  foreignStore.setState({ tab, beside: false });
}

/** Selects the next (1) or previous (−1) visible line of the current file. */
export function stepLine(step: -1 | 1): void {
  const {
    logs,
    place: { file, line },
    onlyTold,
  } = foreignStore.getState();
  if (logs === null) return;
  const next = onlyTold
    ? logs.parsedLines(file)[step > 0 ? logs.countParsedBefore(file, line + 1) : logs.countParsedBefore(file, line) - 1]
    : line + step;
  if (next !== undefined && next >= logs.firstLine(file) && next <= logs.lastLine(file)) selectLine({ file, line: next });
}

/** Selects the next (1) or previous (−1) event across all files. */
export function stepEvent(step: -1 | 1): void {
  const { logs, place } = foreignStore.getState();
  const next = logs?.event(logs.adjacentEvent(place, step)) ?? null;
  if (next !== null) selectLine(next);
  else if (logs?.read.trace.events.length === 0) stepLine(step);
}

/** Switches to another file, at the line for the same moment. */
export function showFile(file: number): void {
  const { logs, place } = foreignStore.getState();
  if (logs !== null && file < logs.read.trace.files.length) selectLine(logs.correspondingLine(file, place));
}

/** The leader change that is being explained, and the selected sentence of that explanation. */
export interface LeaderChoice {
  readonly report: LeaderReport;
  /** Undefined if the logs show no leader change. */
  readonly change: LeaderChange | undefined;
  readonly sentence: LogStatement | null;
  /** True to show all log lines, not only those that the explanation cites. */
  readonly isAround: boolean;
}

/** Selects the most important leader change in `reports`. Returns null if there are no reports. */
function mainChoice(reports: readonly LeaderReport[]): LeaderChoice | null {
  const report = mostSevereReport(reports);
  return report === undefined ? null : { report, change: report.changes[report.main], sentence: null, isAround: false };
}

/** Returns the sentences of the explanation that cite log lines, in the order in which they are numbered. */
export function numberedOf({ report, change }: LeaderChoice): LogStatement[] {
  const first = change !== undefined || report.twoLeaders.length > 0 || report.firstLeader === null ? [] : [report.firstLeader];
  const own = change === undefined ? [] : [...change.went, ...change.wasnt];
  return [...first, ...report.twoLeaders, ...own, ...report.closeCalls, ...report.remarks].filter(({ lines }) => lines.length > 0);
}

/** Returns the line to select: the first line of the selected sentence, or else the line of the outcome. */
function lineOfChoice(choice: LeaderChoice): LineRef | undefined {
  const { sentence, change } = choice;
  const outcome = change?.went.find(({ kind }) => kind === 'elected') ?? change?.went.at(-1) ?? numberedOf(choice)[0];
  return sentence?.lines[0] ?? outcome?.lines.at(-1);
}

/** Playback speed in virtual seconds per real second, slow enough to watch the votes travel. */
const SPEED = 0.05;

/**
 * Builds a scenario that reproduces the elections in the open logs, and opens it beside them. The previous run remains available
 * under Recent.
 */
export async function playHere(page: Page, words: ImportedLogWords): Promise<void> {
  const { logs, place } = foreignStore.getState();
  if (logs === null) return;
  const moment = logs.momentAt(place);
  const cluster = logs.read.trace.lanes[logs.event(moment)?.lane ?? 0]?.cluster ?? 0;
  const story = extractElectionHistory(logs.read, cluster, moment);
  if (story === null) return page.notify('info', words.played.noElection);
  showBeside(true);
  let followed: ElectionReplay;
  try {
    followed = await replayElectionsInWorker(story);
  } catch (error) {
    return page.notify('bad', words.played.failed(error instanceof Error ? error.message : String(error)));
  }
  // Other logs were opened in the meantime.
  if (foreignStore.getState().logs !== logs) return;
  const stopped = whyStopped({ logs, story, followed }, words);
  if (followed.ends.length === 0) return page.notify('info', stopped ?? words.played.noElection);
  const title = words.played.name(words.title(logs.read.trace.files));
  const document = JSON.stringify(told(story, followed, title, stopped, words));
  if (await page.openScenario(document, title)) foreignStore.setState({ played: { logs, story, followed, document } });
}

/** Says from which line the simulated run stops matching the logs, and why. Null if it matches to the end. */
export function whyStopped({ logs, story, followed }: Omit<FollowedLogs, 'document'>, words: ImportedLogWords): string | null {
  const where = (event: number): string => {
    const at = logs.event(event);
    return at === null ? '' : words.place(logs.read.trace, at);
  };
  const next = story.elections[followed.ends.length];
  if (followed.stopped !== null && next !== undefined) return words.played.stopped(story, next, followed.stopped, where(next.at));
  return story.twoLeaders === null ? null : words.played.twoLeaders(story.twoLeaders.term, where(story.twoLeaders.at));
}

function told(
  story: LoggedElectionHistory,
  followed: ElectionReplay,
  name: string,
  stopped: string | null,
  { played: words }: ImportedLogWords,
): ScenarioDocument {
  return {
    ...followed.document,
    name,
    description: words.description,
    speed: SPEED,
    chapters: followed.ends.flatMap((step, i) => {
      const election = story.elections[i];
      return election === undefined
        ? []
        : [{ name: words.chapter(story, election), until: { step }, text: words.text(story, i, followed) }];
    }),
    ending: { saw: stopped ?? words.ending },
  };
}
