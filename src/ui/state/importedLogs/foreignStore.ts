// Other systems' logs on the page: what is being read, what is open, and the line that is selected.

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

/** Files on their way into the page, or, once they are open, how they were read. */
export interface Intake extends LogImportRequest {
  /** null: nobody has looked yet. */
  readonly signs: readonly (DetectedFormat | null)[] | null;
  /** Which share of each file is read. */
  readonly done: readonly number[];
  readonly state:
    | 'reading'
    | 'open'
    | { readonly failed: string }
    /** Nothing in them could be read, and `heads` are their first lines. */
    | { readonly unread: LogImportData; readonly heads: readonly (readonly string[])[] }
    | { readonly tooMuch: OversizedLogs }
    | { readonly slow: LineRef };
  /** The file for which an expression is being written. */
  readonly expressing: number | null;
  cancel(): void;
}

/** Logs that are followed by a run here. */
export interface FollowedLogs {
  readonly logs: ImportedLogs;
  readonly story: LoggedElectionHistory;
  readonly followed: ElectionReplay;
  /** The scenario, as it was opened. */
  readonly document: string;
}

export type LogTab = 'leader' | 'text' | 'picture' | 'lanes' | 'history' | 'verdicts';

interface ForeignState {
  readonly intake: Intake | null;
  readonly logs: ImportedLogs | null;
  /** How the open logs were read. */
  readonly wanted: LogImportRequest | null;
  readonly place: LineRef;
  /** Lines that tell nothing are left out of the text. */
  readonly onlyTold: boolean;
  /** The playground's run is in sight too: beside the logs, or on a phone in their stead. */
  readonly beside: boolean;
  /** What else is shown of the logs. A wide page has text, nodes and lanes in one view. */
  readonly tab: LogTab;
  /** null: the logs tell of no cluster. */
  readonly answer: LeaderChoice | null;
  /** What was followed here last. */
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

/** The open logs; only their own view asks. */
export function useLogs(): ImportedLogs {
  const logs = useForeign((state) => state.logs);
  if (logs === null) throw new Error('no logs are open');
  return logs;
}

export function selectLine({ file, line }: LineRef): void {
  foreignStore.setState({ place: { file, line } });
}

/** The line of an event. */
export function selectEvent(at: number | null): void {
  const event = foreignStore.getState().logs?.event(at) ?? null;
  if (event !== null) selectLine(event);
}

/** Shows them from the line that matters most: where a rule is broken, else why servers lost their leader, else the last election. */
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

/** Chooses a report, a change or a sentence, and moves the playhead to it. */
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

/** Goes to the first event of another cluster, and to its answer. */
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

/** Goes to the next line that is shown, or the one before. */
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

/** Goes to the next event of all files, or the one before. */
export function stepEvent(step: -1 | 1): void {
  const { logs, place } = foreignStore.getState();
  const next = logs?.event(logs.adjacentEvent(place, step)) ?? null;
  if (next !== null) selectLine(next);
  else if (logs?.read.trace.events.length === 0) stepLine(step);
}

/** Shows another file, at the same moment. */
export function showFile(file: number): void {
  const { logs, place } = foreignStore.getState();
  if (logs !== null && file < logs.read.trace.files.length) selectLine(logs.correspondingLine(file, place));
}

// Which change of leader is explained, and which of its sentences is chosen.

export interface LeaderChoice {
  readonly report: LeaderReport;
  /** undefined: no line shows a change of leader. */
  readonly change: LeaderChange | undefined;
  readonly sentence: LogStatement | null;
  /** The whole text is shown, not only the lines behind the sentences. */
  readonly isAround: boolean;
}

/** The change that matters most in these reports; null: there is no report. */
function mainChoice(reports: readonly LeaderReport[]): LeaderChoice | null {
  const report = mostSevereReport(reports);
  return report === undefined ? null : { report, change: report.changes[report.main], sentence: null, isAround: false };
}

/** The sentences that have lines, in the order of their numbers. */
export function numberedOf({ report, change }: LeaderChoice): LogStatement[] {
  const first = change !== undefined || report.twoLeaders.length > 0 || report.firstLeader === null ? [] : [report.firstLeader];
  const own = change === undefined ? [] : [...change.went, ...change.wasnt];
  return [...first, ...report.twoLeaders, ...own, ...report.closeCalls, ...report.remarks].filter(({ lines }) => lines.length > 0);
}

/** Where the playhead goes: to the chosen sentence, else to the outcome. */
function lineOfChoice(choice: LeaderChoice): LineRef | undefined {
  const { sentence, change } = choice;
  const outcome = change?.went.find(({ kind }) => kind === 'elected') ?? change?.went.at(-1) ?? numberedOf(choice)[0];
  return sentence?.lines[0] ?? outcome?.lines.at(-1);
}

// Has this page's nodes follow what the open logs tell. The run on show gives way, and lies under Recent.

/** Virtual seconds a second: votes can be seen on their way. */
const SPEED = 0.05;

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
  // Other logs were opened meanwhile.
  if (foreignStore.getState().logs !== logs) return;
  const stopped = whyStopped({ logs, story, followed }, words);
  if (followed.ends.length === 0) return page.notify('info', stopped ?? words.played.noElection);
  const title = words.played.name(words.title(logs.read.trace.files));
  const document = JSON.stringify(told(story, followed, title, stopped, words));
  if (await page.openScenario(document, title)) foreignStore.setState({ played: { logs, story, followed, document } });
}

/** From which line on the run isn't that of the logs, and why; null: it is to their end. */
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
