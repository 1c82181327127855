/** Which of the broken invariants a moment is about. */
import type { Violation } from '../../trace/verdict.ts';
import type { Frame } from '../contract/frame.ts';

/**
 * Whether playing stops here: some property was found broken since `before`. In
 * a run whose future is known it goes on to the one that its bugs are there to
 * break, past those that break on the way.
 */
export function stopsForViolation(before: Frame, frame: Frame): boolean {
  const broken = (of: Frame): string[] =>
    (of.judged ?? of.invariants).flatMap(({ property, violation }) => (violation === null ? [] : [property]));
  const known = broken(before);
  const fresh = broken(frame).filter((property) => !known.includes(property));
  if (fresh.length === 0) return false;
  const { awaited } = frame;
  const toCome = awaited.length > 0 && !broken(frame).some((property) => awaited.includes(property));
  return !(toCome && frame.eventCount < frame.endEvents);
}

/** The violation that came last up to the cursor; of several in one event, the first of the list. */
export function latestViolation({ invariants }: Pick<Frame, 'invariants'>): Violation | null {
  let latest: Violation | null = null;
  for (const { violation } of invariants) {
    if (violation !== null && violation.event > (latest?.event ?? 0)) latest = violation;
  }
  return latest;
}

/** The same, unless the event at the cursor is the one that broke it: that has a place of its own. */
export function earlierViolation(frame: Pick<Frame, 'invariants' | 'eventCount'>): Violation | null {
  const latest = latestViolation(frame);
  return latest?.event === frame.eventCount ? null : latest;
}
