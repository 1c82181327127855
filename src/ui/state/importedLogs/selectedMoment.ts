// Finds the point in time that the selected line of imported logs stands for.

import type { LineRef } from '../../../importers/references.ts';
import type { CitedLogLine, LeaderLossStatement } from '../../../importers/why/leaderReport.ts';
import type { ImportedLogs } from '../../../session/importedLogs/logs.ts';
import { type LeaderChangeSelection, listShownStatements } from './leaderSelection.ts';

interface LineSelection {
  readonly logs: ImportedLogs | null;
  readonly selectedLine: LineRef;
  readonly leaderSelection: LeaderChangeSelection | null;
}

const citationOf = (statement: LeaderLossStatement | undefined, place: LineRef): CitedLogLine | undefined =>
  statement?.lines.find(({ file, line }) => file === place.file && line === place.line);

/** Returns the shown statement that cites the selected line, unless that line is a Raft event. */
export function statementOfCitedLine({ logs, selectedLine, leaderSelection }: LineSelection): LeaderLossStatement | undefined {
  if (leaderSelection?.report.isTimed !== true || logs?.eventAt(selectedLine) !== null) return undefined;
  const statements = [...listShownStatements(leaderSelection), leaderSelection.sentence ?? undefined];
  return statements.findLast((statement) => citationOf(statement, selectedLine) !== undefined);
}

export const timeOfCitedLine = (state: LineSelection): number | undefined =>
  citationOf(statementOfCitedLine(state), state.selectedLine)?.at;

/** Returns the index of the last event by the selected line. A quiet node's own last event may be hours older than a cited line. */
export function selectedMoment(state: LineSelection): number {
  const { logs, selectedLine, leaderSelection } = state;
  const time = timeOfCitedLine(state);
  if (logs === null) return -1;
  const cluster = leaderSelection?.report.cluster ?? 0;
  return time === undefined ? logs.momentInCluster(selectedLine, cluster) : logs.momentAtTime(selectedLine, time, cluster);
}
