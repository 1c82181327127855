// Holds the state of the imported logs page: the import in progress, the open logs, the selected line and the leader change being
// explained. Also replays the logs' elections in the simulator.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Resumable } from '../../../base/resumable.ts';
import { logLinesProvingViolation } from '../../../importers/checks/checkVerdict.ts';
import { firstLogViolation } from '../../../importers/checks/coverage.ts';
import type { DetectedFormat } from '../../../importers/sniff.ts';
import type { LineRef } from '../../../importers/references.ts';
import {
  type CitedLogLine,
  type LeaderChange,
  type LeaderChangeReport,
  type LeaderLossStatement,
  mostSevereLeaderReport,
  remarksBeside,
} from '../../../importers/why/leaderReport.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { OversizedLogs } from '../../../session/importedLogs/fileRanges.ts';
import type { LabAttachment } from '../../../session/importedLogs/lab/labFiles.ts';
import type { LabSelection } from '../../../session/importedLogs/lab/labFocus.ts';
import type { LabReport } from '../../../session/importedLogs/lab/labReport.ts';
import { replayElectionsInWorker, type LogImportRequest } from '../../../session/importedLogs/logReader.ts';
import type { CheckedLiveUpdate, LogImportData } from '../../../session/importedLogs/workerProtocol.ts';
import { ImportedLogs } from '../../../session/importedLogs/logs.ts';
import { type LoggedElectionHistory, extractElectionHistory } from '../../../session/importedLogs/replay/electionsFromLogs.ts';
import type { ElectionReplay } from '../../../session/importedLogs/replay/replayElections.ts';
import { escapeAndTruncate } from '../../../base/escapeText.ts';
import { PARAGRAPHS_MAX } from '../../../trace/inputLimits.ts';
import type { ScenarioDocument } from '../../../trace/scenario.ts';
import type { ImportedLogWords } from '../../../i18n/catalogue.ts';

/** The log files to read, and the report that `raft-playground lab` saved with them. */
export interface PageLogRequest extends LogImportRequest {
  readonly lab: LabAttachment | null;
}

/** An import in progress or, once the logs are open, the settings that they were parsed with. */
export interface LogImportState extends PageLogRequest {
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
  readonly expressionFile: number | null;
  readonly cancel: () => void;
}

/** Imported logs together with the simulated run that reproduces their elections. */
export interface LogsWithSimulatedRun {
  readonly logs: ImportedLogs;
  readonly story: LoggedElectionHistory;
  readonly followed: ElectionReplay;
  /** The source of the generated scenario, as it was opened. */
  readonly document: string;
}

/** The tabs of the text column that describe the log files. */
export type ImportedLogsTab = 'leader' | 'verdicts';
/** The tabs of the side panel. `logs` are the Raft logs that the log files reveal. */
export type ImportedLogsPanel = 'code' | 'verdicts' | 'files' | 'logs' | 'nodes' | 'timeline';

/** The state of logs that the command line follows. */
export interface LiveLogsState {
  readonly latest: CheckedLiveUpdate;
  /** The update on screen. It stays behind `latest` if that would take lines away from under the user. */
  readonly shown: CheckedLiveUpdate;
  readonly isConnected: boolean;
  /** True while the selection moves on with new lines. Selecting a line ends that. */
  readonly isAtNow: boolean;
}

interface ImportedLogsState {
  readonly live: LiveLogsState | null;
  readonly importState: LogImportState | null;
  readonly logs: ImportedLogs | null;
  /** The files and settings that the open logs were parsed with. Null if followed logs can't be read again. */
  readonly request: PageLogRequest | null;
  readonly selectedLine: LineRef;
  /** True to hide lines from which nothing was parsed. */
  readonly onlyParsedLines: boolean;
  /** True to show the playground's run on the stage and in the text column. */
  readonly showsRun: boolean;
  readonly tab: ImportedLogsTab;
  /** The side panel's tab. Null closes the panel on a phone, and elsewhere selects the first tab. */
  readonly panel: ImportedLogsPanel | null;
  /** The leader change being explained. Null if the logs describe no cluster. */
  readonly leaderSelection: LeaderChangeSelection | null;
  /** What is selected in the report on a lab's run. Selecting any other line clears it. */
  readonly labSelection: LabSelection;
  /** The most recent replay of logs in the simulator. */
  readonly replay: LogsWithSimulatedRun | null;
}

export const importedLogsStore = createStore<ImportedLogsState>(() => ({
  live: null,
  importState: null,
  logs: null,
  request: null,
  selectedLine: { file: 0, line: 1 },
  onlyParsedLines: false,
  showsRun: false,
  tab: 'verdicts',
  panel: null,
  leaderSelection: null,
  labSelection: null,
  replay: null,
}));

export function useImportedLogsState<T>(selector: (state: ImportedLogsState) => T): T {
  return useStore(importedLogsStore, selector);
}

/** Returns the imported log files that are open. Throws if none are, so call it only inside the imported logs page. */
export function useCurrentImportedLogs(): ImportedLogs {
  const logs = useImportedLogsState((state) => state.logs);
  if (logs === null) throw new Error('no logs are open');
  return logs;
}

export function selectLogLine({ file, line }: LineRef): void {
  importedLogsStore.setState(({ live }) => ({
    selectedLine: { file, line },
    labSelection: null,
    live: live && { ...live, isAtNow: false },
  }));
}

/** Returns the report on the lab's run that is open, or null if other logs are. */
export function labReportOf({ request }: ImportedLogsState): LabReport | null {
  return request?.lab && 'report' in request.lab ? request.lab.report : null;
}

/** Goes to a step of the lab's report, or to the failure. A step without a moment of its own is shown at the failure. */
export function selectInLabReport(labSelection: number | 'failure'): void {
  const report = labReportOf(importedLogsStore.getState());
  const step = labSelection === 'failure' ? null : report?.happened[labSelection];
  if (report === null || step === undefined) return;
  importedLogsStore.setState({ labSelection, selectedLine: { file: 0, line: step?.traceLine ?? report.traceLine } });
}

/** Selects the log line of the event at index `at`. */
export function selectLogEvent(at: number | null): void {
  const event = importedLogsStore.getState().logs?.event(at) ?? null;
  if (event !== null) selectLogLine(event);
}

/**
 * Opens imported logs at their most important line: the failure of a lab's run, or else a violation if there is one, or else the cause of the main leader change, or
 * else the last election.
 */
export function openParsedLogs(read: LogImportData, wanted: PageLogRequest): void {
  const logs = new ImportedLogs(read);
  if (wanted.lab !== null && 'report' in wanted.lab) {
    importedLogsStore.setState({ logs, live: null, request: wanted, tab: 'verdicts', panel: null, leaderSelection: null, showsRun: false });
    return selectInLabReport('failure');
  }
  const broken = firstLogViolation(read.verdicts)?.found;
  const place =
    broken === undefined
      ? (read.trace.events.findLast(({ reported }) => reported.role === 'leader') ??
        read.trace.events.at(0) ??
        read.trace.operations[0]?.asked)
      : broken.kind === 'notLinearizable'
        ? read.trace.operations[broken.history.operation]?.answered
        : logLinesProvingViolation(read.trace, broken).at(-1);
  const answer = defaultSelection(read.trace.why);
  const isAnswered = answer !== null && broken === undefined && read.trace.files.some(({ isServerLog }) => isServerLog);
  importedLogsStore.setState({
    logs,
    live: null,
    request: wanted,
    tab: isAnswered ? 'leader' : 'verdicts',
    panel: null,
    leaderSelection: answer,
    selectedLine: place === undefined || place === null ? { file: 0, line: 1 } : { file: place.file, line: place.line },
  });
  if (isAnswered) updateLeaderChangeSelection({});
}

/**
 * Changes the selection in the analysis of why an imported cluster lost its leader (a report, a leader change or a sentence of
 * its explanation), and moves to the corresponding log line.
 */
export function updateLeaderChangeSelection(chosen: Partial<LeaderChangeSelection>): void {
  const { leaderSelection: before } = importedLogsStore.getState();
  if (before === null) return;
  const answer = { ...before, ...chosen };
  importedLogsStore.setState({ leaderSelection: answer });
  const line = lineOfSelection(answer);
  if (line !== undefined) selectLogLine(line);
}

export function showSurroundingLines(isAround: boolean): void {
  importedLogsStore.setState(({ leaderSelection }) => ({
    leaderSelection: leaderSelection && { ...leaderSelection, showsAllLines: isAround },
    onlyParsedLines: false,
  }));
}

/** Switches to another cluster in the imported logs, selecting its first event and its report on leader changes. */
export function selectLogCluster(cluster: number): void {
  const { logs, leaderSelection } = importedLogsStore.getState();
  if (logs === null) return;
  const { events, lanes, why } = logs.read.trace;
  importedLogsStore.setState({ leaderSelection: defaultSelection(why.filter((report) => report.cluster === cluster)) ?? leaderSelection });
  selectLogEvent(events.findIndex(({ lane }) => lanes[lane]?.cluster === cluster));
}

export function showOnlyParsedLines(onlyParsedLines: boolean): void {
  importedLogsStore.setState({ onlyParsedLines });
}

export function showSimulationBesideLogs(): void {
  importedLogsStore.setState({ showsRun: true, panel: null });
}

export function selectLogsPanel(panel: ImportedLogsPanel | null): void {
  importedLogsStore.setState({ panel });
}

/** Selects a line, and shows it among its neighbours in the side panel. */
export function revealLogLine(line: LineRef): void {
  selectLogLine(line);
  importedLogsStore.setState(({ leaderSelection, tab, showsRun }) => ({
    panel: 'files',
    leaderSelection:
      leaderSelection !== null && tab === 'leader' && !showsRun ? { ...leaderSelection, showsAllLines: true } : leaderSelection,
  }));
}

export function selectLogsTab(tab: ImportedLogsTab): void {
  importedLogsStore.setState({ tab, showsRun: false });
}

/** Selects the next (1) or previous (−1) visible line of the current file. */
export function selectAdjacentLogLine(step: -1 | 1): void {
  const {
    logs,
    selectedLine: { file, line },
    onlyParsedLines,
  } = importedLogsStore.getState();
  if (logs === null) return;
  const next = onlyParsedLines
    ? logs.parsedLines(file)[step > 0 ? logs.countParsedBefore(file, line + 1) : logs.countParsedBefore(file, line) - 1]
    : line + step;
  if (next !== undefined && next >= logs.firstLine(file) && next <= logs.lastLine(file)) selectLogLine({ file, line: next });
}

/** Selects the next (1) or previous (−1) event across all files. */
export function selectAdjacentLogEvent(step: -1 | 1): void {
  const { logs, selectedLine } = importedLogsStore.getState();
  const next = logs?.event(logs.adjacentEvent(selectedLine, step, selectedMoment(importedLogsStore.getState()))) ?? null;
  if (next !== null) selectLogLine(next);
  else if (logs?.read.trace.events.length === 0) selectAdjacentLogLine(step);
}

/** Switches to another imported log file, and selects its line for the same point in time. */
export function selectLogFile(file: number): void {
  const { logs, selectedLine } = importedLogsStore.getState();
  if (logs !== null && file < logs.read.trace.files.length)
    selectLogLine(logs.correspondingLine(file, selectedLine, selectedMoment(importedLogsStore.getState())));
}

/** The leader change in the imported logs that the page is explaining, and the selected sentence of that explanation. */
export interface LeaderChangeSelection {
  readonly report: LeaderChangeReport;
  /** Undefined if the logs show no leader change. */
  readonly change: LeaderChange | undefined;
  readonly sentence: LeaderLossStatement | null;
  /** True to show all log lines, not only those that the explanation cites. */
  readonly showsAllLines: boolean;
}

/** Selects the most important leader change in `reports`. Returns null if there are no reports. */
function defaultSelection(reports: readonly LeaderChangeReport[]): LeaderChangeSelection | null {
  const report = mostSevereLeaderReport(reports);
  return report === undefined ? null : { report, change: report.changes[report.main], sentence: null, showsAllLines: false };
}

/** A node that restarts for hours causes thousands of statements, which would freeze the page. It shows this many at each end. */
const STATEMENTS_PER_END = 50;

function omitMiddle(statements: readonly LeaderLossStatement[]): readonly LeaderLossStatement[] {
  if (statements.length <= 2 * STATEMENTS_PER_END) return statements;
  return [...statements.slice(0, STATEMENTS_PER_END), ...statements.slice(-STATEMENTS_PER_END)];
}

/** Returns the statements of the report on a leader change that the page shows. */
export function listShownStatements({ report, change }: LeaderChangeSelection): LeaderLossStatement[] {
  const first = change !== undefined || report.twoLeaders.length > 0 || report.firstLeader === null ? [] : [report.firstLeader];
  const own = change === undefined ? [] : [change.went, change.wasnt];
  return [first, report.twoLeaders, ...own, report.closeCalls, remarksBeside(report, change), report.details].flatMap(omitMiddle);
}

/** Returns the shown statements that cite lines of the imported logs, in the order in which they are numbered. */
export function listSentencesCitingLogs(choice: LeaderChangeSelection): LeaderLossStatement[] {
  return listShownStatements(choice).filter(({ lines }) => lines.length > 0);
}

/** Returns the line to select: the first line of the selected sentence, or else the line of the outcome. */
function lineOfSelection(choice: LeaderChangeSelection): LineRef | undefined {
  const { sentence, change } = choice;
  const outcome = change?.went.find(({ kind }) => kind === 'elected') ?? change?.went.at(-1) ?? listSentencesCitingLogs(choice)[0];
  return sentence?.lines[0] ?? outcome?.lines.at(-1);
}

const citationOf = (statement: LeaderLossStatement | undefined, place: LineRef): CitedLogLine | undefined =>
  statement?.lines.find(({ file, line }) => file === place.file && line === place.line);

/** Returns the shown statement that cites the selected line, unless that line is a Raft event. */
export function statementOfCitedLine({ logs, selectedLine, leaderSelection }: ImportedLogsState): LeaderLossStatement | undefined {
  if (leaderSelection?.report.isTimed !== true || logs?.eventAt(selectedLine) !== null) return undefined;
  const statements = [...listShownStatements(leaderSelection), leaderSelection.sentence ?? undefined];
  return statements.findLast((statement) => citationOf(statement, selectedLine) !== undefined);
}

export const timeOfCitedLine = (state: ImportedLogsState): number | undefined =>
  citationOf(statementOfCitedLine(state), state.selectedLine)?.at;

/** Returns the index of the last event by the selected line. A quiet node's own last event may be hours older than a cited line. */
export function selectedMoment(state: ImportedLogsState): number {
  const { logs, selectedLine, leaderSelection } = state;
  const time = timeOfCitedLine(state);
  if (logs === null) return -1;
  return time === undefined ? logs.momentAt(selectedLine) : logs.momentAtTime(selectedLine, time, leaderSelection?.report.cluster ?? 0);
}

const TASK_MS = 20;

async function runInShortTasks<T>(work: Resumable<null, T>): Promise<T> {
  for (let begun = performance.now(); ;) {
    const next = work.next();
    if (next.done === true) return next.value;
    if (performance.now() - begun < TASK_MS) continue;
    await new Promise((resolve) => setTimeout(resolve));
    begun = performance.now();
  }
}

/** Playback speed in virtual seconds per real second, slow enough to watch the votes travel. */
const REPLAY_SPEED = 0.05;

/**
 * Builds a scenario that reproduces the elections in the open imported logs, and opens it beside them. The previous run remains
 * available in the "Recent" list.
 */
export async function replayLogsInSimulator(page: PageController, words: ImportedLogWords): Promise<void> {
  const { logs, request } = importedLogsStore.getState();
  if (logs === null) return;
  const moment = selectedMoment(importedLogsStore.getState());
  const cluster = logs.read.trace.lanes[logs.event(moment)?.lane ?? 0]?.cluster ?? 0;
  const story = await runInShortTasks(extractElectionHistory(logs.read, cluster, moment));
  if (importedLogsStore.getState().request !== request) return;
  if (story === null) return page.notify('info', words.played.noElection);
  let followed: ElectionReplay;
  try {
    followed = await replayElectionsInWorker(story);
  } catch (error) {
    return page.notify('bad', words.played.failed(error instanceof Error ? error.message : String(error)));
  }
  // Other logs were opened in the meantime.
  if (importedLogsStore.getState().logs !== logs) return;
  const stopped = explainReplayDivergence({ logs, story, followed }, words);
  if (followed.ends.length === 0) return page.notify('info', stopped ?? words.played.noElection);
  const { clusters, files } = logs.read.trace;
  const group = clusters.length > 1 ? clusters[cluster]?.title : null;
  const title = words.played.name(typeof group === 'string' ? escapeAndTruncate(group, 60) : words.title(files));
  const document = JSON.stringify(buildReplayScenario(story, followed, title, stopped, words));
  showSimulationBesideLogs();
  if (await page.openScenario(document, title)) importedLogsStore.setState({ replay: { logs, story, followed, document } });
}

/** Says from which line of the imported logs their replay in the simulator stops matching them, and why. Null if it matches to the end. */
export function explainReplayDivergence(
  { logs, story, followed }: Omit<LogsWithSimulatedRun, 'document'>,
  words: ImportedLogWords,
): string | null {
  const where = (event: number): string => {
    const at = logs.event(event);
    return at === null ? '' : words.place(logs.read.trace, at);
  };
  const next = story.elections[followed.ends.length];
  if (followed.stopped !== null && next !== undefined) return words.played.stopped(story, next, followed.stopped, where(next.at));
  if (story.termsRestartAt !== null) return words.played.termsRestart(where(story.termsRestartAt));
  return story.twoLeaders === null ? null : words.played.twoLeaders(story.twoLeaders.term, where(story.twoLeaders.at));
}

function buildReplayScenario(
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
    speed: REPLAY_SPEED,
    chapters: followed.ends.flatMap((step, i) => {
      const election = story.elections[i];
      return election === undefined
        ? []
        : [{ name: words.chapter(story, election), until: { step }, text: words.text(story, i, followed).slice(0, PARAGRAPHS_MAX) }];
    }),
    ending: { saw: stopped ?? words.ending },
  };
}
