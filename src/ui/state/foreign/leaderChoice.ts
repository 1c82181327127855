/** Which change of leader is explained, and which of its sentences is chosen. */
import type { LineRef } from '../../../importers/lineRef.ts';
import { type LeaderChange, type LeaderReport, type LogStatement, mainReport } from '../../../importers/why/leaderReport.ts';

export interface LeaderChoice {
  readonly report: LeaderReport;
  /** undefined: the leader never changes. */
  readonly change: LeaderChange | undefined;
  readonly sentence: LogStatement | null;
  /** The whole text is shown, not only the lines behind the sentences. */
  readonly isAround: boolean;
}

/** The change that matters most in these reports; null: there is no report. */
export function mainChoice(reports: readonly LeaderReport[]): LeaderChoice | null {
  const report = mainReport(reports);
  return report === undefined ? null : { report, change: report.changes[report.main], sentence: null, isAround: false };
}

/** The sentences that have lines, in the order of their numbers. */
export function numberedOf({ report, change }: LeaderChoice): LogStatement[] {
  const first = report.firstLeader === null ? [] : [report.firstLeader];
  const own = change === undefined ? [...first, ...report.closeCalls] : [...change.went, ...change.wasnt];
  return [...own, ...report.remarks].filter(({ lines }) => lines.length > 0);
}

/** Where the playhead goes: to the chosen sentence, else to the outcome. */
export function lineOfChoice(choice: LeaderChoice): LineRef | undefined {
  const { sentence, change } = choice;
  const outcome = change?.went.find(({ kind }) => kind === 'elected') ?? change?.went.at(-1) ?? numberedOf(choice)[0];
  return sentence?.lines[0] ?? outcome?.lines.at(-1);
}
