// Decides how skipped or unreadable input weakens the verdicts, and combines all verdicts into one overall outcome.

import type { ForeignTrace } from '../foreignTrace.ts';
import { lastLineOf } from '../lines.ts';
import type { Trouble, TroubleKind } from '../trouble.ts';
import type { CheckVerdict, LogViolation } from './checkVerdict.ts';

/**
 * The effect of each kind of warning on the verdicts:
 * - `gap`: a part of the logs themselves wasn't read, so no check can be said to hold.
 * - `aside`: the skipped input may be unrelated to the logs, so a check can still hold for the rest.
 * - null: nothing was skipped.
 */
const LOSSES: Readonly<Record<TroubleKind, 'gap' | 'aside' | null>> = {
  halfLine: 'gap',
  longLine: 'gap',
  tooMuch: 'gap',
  badField: 'gap',
  eventsMissing: 'gap',
  onlyMessages: 'gap',
  archive: 'gap',
  unknownFormat: 'aside',
  mixed: 'aside',
  writerUnknown: 'aside',
  nothingTold: null,
  notText: null,
  newestFirst: null,
  repeated: null,
  otherCluster: null,
  noBeginning: null,
  empty: null,
  outside: null,
  clockBack: null,
  clocksDiffer: null,
  clocksUnlike: null,
};

function lossOf({ files }: Pick<ForeignTrace, 'files'>, { kind, file, line, count }: Trouble): 'gap' | 'aside' | null {
  const read = files[file];
  // A log that is still being written ends in a partial line. Everything before that line is a complete log.
  const isTail = kind === 'halfLine' && count === 1 && read !== undefined && line === lastLineOf(read) && read.format !== 'jepsen';
  return isTail ? 'aside' : LOSSES[kind];
}

/** Returns for each file the first line at which information was lost, or Infinity if none was. */
export function firstUnreadLines(trace: ForeignTrace): number[] {
  const lines = trace.files.map(() => Infinity);
  for (const trouble of trace.troubles)
    if (lossOf(trace, trouble) === 'gap') lines[trouble.file] = Math.min(lines[trouble.file] ?? Infinity, trouble.line);
  return lines;
}

/** Returns the warnings about input that wasn't read. Gaps in the logs themselves come first. */
export function unreadOf(trace: ForeignTrace): Trouble[] {
  return (['gap', 'aside'] as const).flatMap((loss) => trace.troubles.filter((trouble) => lossOf(trace, trouble) === loss));
}

/**
 * Weakens each `holds` verdict if some input wasn't read. The verdict becomes `undecided` if the logs have a gap, and is
 * otherwise marked as partial.
 */
export function withCoverage(trace: ForeignTrace, verdicts: readonly CheckVerdict[]): readonly CheckVerdict[] {
  const [worst] = unreadOf(trace);
  if (worst === undefined) return verdicts;
  return verdicts.map((verdict): CheckVerdict => {
    if (verdict.result !== 'holds') return verdict;
    return lossOf(trace, worst) === 'gap'
      ? { check: verdict.check, result: 'undecided', asked: verdict.asked, why: 'inputUnread' }
      : { ...verdict, isPartial: true };
  });
}

/** The overall result of checking imported logs. It determines the exit code, the summary in the terminal and the badge on the page. */
export type LogOutcome =
  | 'violated'
  /** A check couldn't be finished, or a part of the logs wasn't read. */
  | 'undecided'
  /** The logs have too little information for any check. */
  | 'unchecked'
  /** Every check that the logs allow holds, but a file, lines in another format or a truncated last line were skipped. */
  | 'partial'
  /** Every check that the logs allow holds. */
  | 'holds';

/** Combines the verdicts of all checks and the trace's warnings into one outcome. */
export function outcomeOfLogs(trace: ForeignTrace, verdicts: readonly CheckVerdict[]): LogOutcome {
  if (verdicts.some(({ result }) => result === 'violated')) return 'violated';
  const isOpen = (verdict: CheckVerdict): boolean =>
    verdict.result === 'undecided' ||
    (verdict.result === 'unasked' && verdict.check === 'linearizability' && verdict.why !== 'onlyWrites' && trace.operations.length > 0);
  if (verdicts.some(isOpen) || trace.troubles.some((trouble) => lossOf(trace, trouble) === 'gap')) return 'undecided';
  if (!verdicts.some(({ result }) => result === 'holds')) return 'unchecked';
  return unreadOf(trace).length > 0 ? 'partial' : 'holds';
}

/** Returns the first violation of the first violated check, which is the one to show first. Returns null if nothing is violated. */
export function mainViolation(
  verdicts: readonly CheckVerdict[],
): { readonly check: CheckVerdict['check']; readonly found: LogViolation } | null {
  for (const verdict of verdicts)
    if (verdict.result === 'violated' && verdict.found[0] !== undefined) return { check: verdict.check, found: verdict.found[0] };
  return null;
}
