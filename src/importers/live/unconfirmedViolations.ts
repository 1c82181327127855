/** Withholds the violations that a late or discarded line could explain. */
import { type LogCheckVerdict, logLinesProvingViolation, type LogViolation, type UncheckedLogVerdict } from '../checks/checkVerdict.ts';
import { periodsThatNeedOrder } from '../checks/lineOrder.ts';
import type { ImportedTrace } from '../importedTrace.ts';
import { sourceLineOf } from '../lines.ts';
import { MAX_CLOCK_SKEW_MS } from '../timestamps.ts';

/**
 * Removes the unconfirmed violations from the verdicts on followed logs. A check that has no others is undecided.
 * @param keptFrom by file: the first line that isn't about to be discarded. Earlier lines can't wait for late ones any longer
 */
export function withholdUnconfirmedViolations(
  trace: ImportedTrace,
  verdicts: readonly LogCheckVerdict[],
  hasEnded: boolean,
  keptFrom: readonly number[],
): LogCheckVerdict[] {
  return verdicts.map((verdict) => {
    // A voter's line may arrive after its leader's.
    if (verdict.result === 'unasked' && !hasEnded && isRecent(trace, verdict))
      return { check: verdict.check, result: 'unasked', why: verdict.why };
    if (verdict.result !== 'violated') return verdict;
    const found = verdict.found.filter(
      (each) => isConfirmed(trace, each, hasEnded) && (hasEnded || !awaitsOwnLines(trace, each, keptFrom)),
    );
    if (found.length > 0) return { ...verdict, found, count: verdict.count - verdict.found.length + found.length };
    const conflict = verdict.found.find((each) => isConfirmed(trace, each, true));
    const undecided = { check: verdict.check, result: 'undecided', asked: verdict.asked } as const;
    return conflict === undefined ? { ...undecided, why: 'inputUnread' } : { ...undecided, why: 'linesMayBeLate', conflict };
  });
}

/** Returns whether the line that a check has doubts about is among the newest. */
function isRecent({ events }: ImportedTrace, { suspected, unconfirmed }: UncheckedLogVerdict): boolean {
  const time = events.get(suspected?.found.events.at(-1) ?? unconfirmed?.at ?? -1)?.time ?? -Infinity;
  return (events.at(-1)?.time ?? Infinity) < time + MAX_CLOCK_SKEW_MS;
}

/** No waiting time is long enough to rule out a late line. */
function awaitsOwnLines(trace: ImportedTrace, violation: LogViolation, keptFrom: readonly number[]): boolean {
  return (
    logLinesProvingViolation(trace, violation).some((at) => sourceLineOf(trace.files, at) >= (keptFrom[at.file] ?? 0)) &&
    periodsThatNeedOrder(trace, violation).length > 0
  );
}

function isConfirmed(trace: ImportedTrace, violation: LogViolation, hasEnded: boolean): boolean {
  const { events, files } = trace;
  if (violation.kind === 'noSend') return isSendMissing(trace, violation.message, hasEnded);
  if (violation.kind !== 'termFell' || hasEnded) return true;
  // A server logs the term that it loaded before the line that reveals its restart.
  const at = violation.events[1];
  return files[events.get(at)?.file ?? -1]?.isServerLog !== true || events.findLastIndex(({ lane }) => lane === violation.lane) > at;
}

/** Returns false if the line that sent a message may have been discarded, came after its receipt, or may still come. */
function isSendMissing({ events, files, lanes, messages }: ImportedTrace, message: number, hasEnded: boolean): boolean {
  const { from, to, type, received = null } = messages[message] ?? {};
  const receipt = events.get(received ?? -1);
  // The check on servers' logs doesn't rely on the absence of a line.
  if (received === null || receipt === undefined || files[receipt.file]?.isServerLog === true) return true;
  if (files.some(({ firstLine }) => firstLine > 1)) return false;
  const isLate = (sent: number): boolean => sent > received && (events.get(sent)?.time ?? 0) <= (receipt.time ?? 0);
  if (messages.some((each) => each.from === from && each.to === to && each.type === type && isLate(each.sent ?? -1))) return false;
  return hasEnded || (events.findLast(({ lane }) => lanes[lane]?.node === from)?.time ?? -Infinity) > (receipt.time ?? Infinity);
}
