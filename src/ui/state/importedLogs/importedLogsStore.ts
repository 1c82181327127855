// Holds the state of the imported logs page: the import in progress, the open logs, the selected line and the leader change being
// explained.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { logLinesProvingViolation } from '../../../importers/checks/checkVerdict.ts';
import { firstLogViolation, linesToInspect, mainDoubt } from '../../../importers/checks/coverage.ts';
import type { DetectedFormat } from '../../../importers/sniff.ts';
import type { LineRef } from '../../../importers/references.ts';
import type { OversizedLogs } from '../../../session/importedLogs/fileRanges.ts';
import type { LabAttachment } from '../../../session/importedLogs/lab/labFiles.ts';
import type { LabSelection } from '../../../session/importedLogs/lab/labFocus.ts';
import type { LabReport } from '../../../session/importedLogs/lab/labReport.ts';
import type { LogImportRequest } from '../../../session/importedLogs/logReader.ts';
import type { CheckedLiveUpdate, LogImportData } from '../../../session/importedLogs/workerProtocol.ts';
import { ImportedLogs } from '../../../session/importedLogs/logs.ts';
import type { LoggedElectionHistory } from '../../../session/importedLogs/replay/electionsFromLogs.ts';
import type { ElectionReplay } from '../../../session/importedLogs/replay/replayElections.ts';
import { defaultSelection, type LeaderChangeSelection, lineOfSelection } from './leaderSelection.ts';
import { selectedMoment } from './selectedMoment.ts';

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
  const doubt = mainDoubt(read.verdicts);
  const place =
    broken === undefined
      ? ((doubt && linesToInspect(read.trace, doubt).at(-1)) ??
        read.trace.events.findLast(({ reported }) => reported.role === 'leader') ??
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
    showsRun: false,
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
