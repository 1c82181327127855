// Describes which leader change in imported logs the page explains, and lists the statements that it shows for it.

import type { LineRef } from '../../../importers/references.ts';
import {
  type LeaderChange,
  type LeaderChangeReport,
  type LeaderLossStatement,
  remarksBeside,
  detailsBeside,
} from '../../../importers/why/leaderReport.ts';
import { mostSevereLeaderReport } from '../../../importers/why/severity.ts';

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
export function defaultSelection(reports: readonly LeaderChangeReport[]): LeaderChangeSelection | null {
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
  return [first, report.twoLeaders, ...own, report.closeCalls, remarksBeside(report, change), detailsBeside(report, change)].flatMap(
    omitMiddle,
  );
}

/** Returns the shown statements that cite lines of the imported logs, in the order in which they are numbered. */
export function listSentencesCitingLogs(choice: LeaderChangeSelection): LeaderLossStatement[] {
  return listShownStatements(choice).filter(({ lines }) => lines.length > 0);
}

/** Returns the line to select: the first line of the selected sentence, or else the line of the outcome. */
export function lineOfSelection(choice: LeaderChangeSelection): LineRef | undefined {
  const { sentence, change } = choice;
  const outcome = change?.went.find(({ kind }) => kind === 'elected') ?? change?.went.at(-1) ?? listSentencesCitingLogs(choice)[0];
  return sentence?.lines[0] ?? outcome?.lines.at(-1);
}
