// Decides how unread input and term resets in imported logs weaken the verdicts of the checks on them, and combines all verdicts
// into one overall outcome.

import type { ImportedNodeTimeline, ImportedTrace } from '../importedTrace.ts';
import { lastLineNumber } from '../lines.ts';
import type { ImportWarning, ImportWarningKind } from '../importWarnings.ts';
import type { LineRef } from '../references.ts';
import {
  type LogCheckId,
  type LogCheckVerdict,
  logLinesProvingViolation,
  type LogViolation,
  type UncheckedLogVerdict,
} from './checkVerdict.ts';

/**
 * The effect of each kind of warning on the verdicts:
 * - `gap`: a part of the logs themselves wasn't read, so no check can be said to hold.
 * - `aside`: the skipped input may be unrelated to the logs, so a check can still hold for the rest.
 * - null: nothing was skipped.
 */
const WARNING_EFFECTS: Readonly<Record<ImportWarningKind, 'gap' | 'aside' | null>> = {
  halfLine: 'gap',
  longLine: 'gap',
  tooMuch: 'gap',
  badField: 'gap',
  eventsMissing: 'gap',
  onlyMessages: 'gap',
  archive: 'gap',
  cutByPager: 'gap',
  quotedPrintable: 'aside',
  sideBySide: 'aside',
  lineBreaksLost: 'aside',
  unknownFormat: 'aside',
  mixed: 'aside',
  misnamedField: 'aside',
  writerUnknown: 'aside',
  writerInferred: 'aside',
  nothingTold: null,
  notText: null,
  nulBytes: null,
  newestFirst: null,
  repeated: null,
  otherCluster: null,
  noBeginning: null,
  indexSkips: null,
  mixedTypes: null,
  timeNotNumber: null,
  timeInSeconds: null,
  empty: null,
  outside: null,
  clockBack: null,
  clocksDiffer: null,
  clocksUnlike: null,
};

function effectOf({ files }: Pick<ImportedTrace, 'files'>, { kind, file, line, count }: ImportWarning): 'gap' | 'aside' | null {
  const read = files[file];
  // A log that is still being written ends in a partial line. Everything before that line is a complete log.
  const isTail = kind === 'halfLine' && count === 1 && read !== undefined && line === lastLineNumber(read) && read.format !== 'jepsen';
  return isTail ? 'aside' : WARNING_EFFECTS[kind];
}

/** Returns for each imported log file the first line at which information was lost in reading, or Infinity if none was. */
export function firstUnreadLines(trace: ImportedTrace): number[] {
  const lines = trace.files.map(() => Infinity);
  for (const warning of trace.warnings)
    if (effectOf(trace, warning) === 'gap') lines[warning.file] = Math.min(lines[warning.file] ?? Infinity, warning.line);
  return lines;
}

/** Returns the warnings about parts of the imported logs that weren't read. Gaps in the logs themselves come first. */
export function unreadInputWarnings(trace: ImportedTrace): ImportWarning[] {
  return (['gap', 'aside'] as const).flatMap((effect) => trace.warnings.filter((warning) => effectOf(trace, warning) === effect));
}

/**
 * Weakens each verdict that a safety property `holds` if part of the imported logs wasn't read. The verdict becomes `undecided`
 * if the logs have a gap, and is otherwise marked as partial.
 */
export function weakenVerdictsIfIncomplete(trace: ImportedTrace, verdicts: readonly LogCheckVerdict[]): readonly LogCheckVerdict[] {
  const [worst] = unreadInputWarnings(trace);
  if (worst === undefined) return verdicts;
  return verdicts.map((verdict): LogCheckVerdict => {
    if (verdict.result !== 'holds') return verdict;
    return effectOf(trace, worst) === 'gap'
      ? { check: verdict.check, result: 'undecided', asked: verdict.asked, why: 'inputUnread' }
      : { ...verdict, isPartial: true };
  });
}

/** The checks that compare what different processes logged, and so start afresh where the whole cluster may have. */
const CLUSTER_WIDE_CHECKS: ReadonlySet<LogCheckId> = new Set([
  'electionSafety',
  'oneVote',
  'logMatching',
  'leaderCompleteness',
  'stateMachineSafety',
]);

/** Marks each verdict that `holds`, but whose check didn't compare the lines before a term reset with those after it. */
export function limitVerdictsByTermResets({ termResets }: ImportedTrace, verdicts: readonly LogCheckVerdict[]): readonly LogCheckVerdict[] {
  const isLimited = (check: LogCheckId): boolean =>
    termResets.some(({ hasRejoined }) => check === 'monotoneTerm' || (!hasRejoined && CLUSTER_WIDE_CHECKS.has(check)));
  return verdicts.map((verdict) =>
    verdict.result === 'holds' && isLimited(verdict.check) ? { ...verdict, excludesTermResets: true } : verdict,
  );
}

export const hasForcedRecovery = ({ why }: ImportedTrace): boolean =>
  why.some(({ remarks }) => remarks.some(({ kind }) => kind === 'forcedMembers'));

/** Returns whether several nodes of a program go back to term 0. Either it persists nothing, or the files hold several runs. */
export function mayHoldSeveralRuns({ files, lanes }: ImportedTrace): boolean {
  const startsAgain = ({ spans }: ImportedNodeTimeline): boolean => {
    const terms = spans.flatMap(({ term }) => term ?? []);
    return terms.some((term, i) => term === 0 && (terms[i - 1] ?? 0) > 0);
  };
  return (
    files.some(({ format }) => format === 'raftLine') &&
    [...Map.groupBy(lanes, ({ cluster }) => cluster).values()].some((own) => own.filter(startsAgain).length > 1)
  );
}

/** Returns whether the logs show an operation that can lose committed entries without a violation in any line. */
export const mayHaveLostEntries = (trace: ImportedTrace): boolean => trace.termResets.length > 0 || hasForcedRecovery(trace);

/** Returns whether a history passes only if a register began with a value that no operation wrote, other than the usual 0. */
export function assumesInitialValue(verdicts: readonly LogCheckVerdict[]): boolean {
  return verdicts.some((verdict) => verdict.result === 'holds' && verdict.initial?.some(({ value }) => value !== '0') === true);
}

/** The overall result of checking imported logs. It determines the exit code, the summary in the terminal and the badge on the page. */
export type LogCheckOutcome =
  | 'violated'
  /** A check couldn't be finished, or a part of the logs wasn't read. */
  | 'undecided'
  /** The logs have too little information for any check. */
  | 'unchecked'
  /** Every check that the logs allow holds, but a file, lines in another format or a truncated last line were skipped. */
  | 'partial'
  /** Every check that the logs allow holds. */
  | 'holds';

/** Combines the verdicts of all checks on imported logs, and the warnings from parsing them, into one outcome. */
export function overallLogOutcome(trace: ImportedTrace, verdicts: readonly LogCheckVerdict[]): LogCheckOutcome {
  if (verdicts.some(({ result }) => result === 'violated')) return 'violated';
  const holdsAny = verdicts.some(({ result }) => result === 'holds');
  // A run in which no operation succeeds can still be checked by its other lines. A history alone can't.
  const hasNothingToCompare = (why: string): boolean => why === 'onlyWrites' || (why === 'noAnswers' && holdsAny);
  const isOpen = (verdict: LogCheckVerdict): boolean =>
    verdict.result === 'undecided' ||
    (verdict.result === 'unasked' &&
      verdict.check === 'linearizability' &&
      !hasNothingToCompare(verdict.why) &&
      trace.operations.length > 0);
  if (verdicts.some(isOpen) || trace.warnings.some((warning) => effectOf(trace, warning) === 'gap')) return 'undecided';
  if (!holdsAny) return 'unchecked';
  const isPartial = verdicts.some((verdict) => verdict.result === 'holds' && verdict.isPartial === true);
  return isPartial || unreadInputWarnings(trace).length > 0 ? 'partial' : 'holds';
}

/** Returns the first violation of the first violated check, which is the one to show first. Returns null if nothing is violated. */
export function firstLogViolation(
  verdicts: readonly LogCheckVerdict[],
): { readonly check: LogCheckVerdict['check']; readonly found: LogViolation } | null {
  for (const verdict of verdicts)
    if (verdict.result === 'violated' && verdict.found[0] !== undefined) return { check: verdict.check, found: verdict.found[0] };
  return null;
}

/**
 * Returns a check without a verdict whose lines may show a bug: a suspected violation, or else an unconfirmed majority. Neither changes
 * the outcome, but both take the green mark away.
 */
export function mainDoubt(verdicts: readonly LogCheckVerdict[]): UncheckedLogVerdict | undefined {
  const unchecked = verdicts.filter((verdict) => verdict.result === 'unasked');
  return unchecked.find(({ suspected }) => suspected) ?? unchecked.find(({ unconfirmed }) => unconfirmed);
}

/** Returns the lines that keep a check from having a verdict, if it names any. */
export function linesToInspect(trace: ImportedTrace, verdict: LogCheckVerdict): LineRef[] {
  if (verdict.result === 'undecided' && verdict.conflict !== undefined) return logLinesProvingViolation(trace, verdict.conflict);
  if (verdict.result !== 'unasked') return [];
  return (verdict.suspected?.found.events ?? [verdict.unconfirmed?.at ?? -1]).flatMap((at) => trace.events.get(at) ?? []);
}

/** Returns the name of the test or cluster with a violation, or null if the logs have only one. */
export function clusterTitleOfViolation({ clusters, lanes, events }: ImportedTrace, found: LogViolation): string | null {
  const event = 'events' in found && clusters.length > 1 ? events.get(found.events.at(-1) ?? -1) : undefined;
  return clusters[lanes[event?.lane ?? -1]?.cluster ?? -1]?.title ?? null;
}
