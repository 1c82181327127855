/**
 * Picks the step of a counterexample to present as the mistake. A known bug or a single rule is the only difference from the
 * correct Raft, so any step in which it shows will do. A user's complete Raft may also differ from the paper in harmless ways, so
 * there a step needs evidence that it leads to the failure.
 */
import type { TraceEvent } from '../trace/event.ts';
import type { EventId } from '../trace/ids.ts';
import type { DivergenceFromPaper, FailureKind } from './fuzzTypes.ts';

interface Step {
  readonly event: TraceEvent;
  readonly divergence: DivergenceFromPaper | null;
}

/** What is known about a failure of a user's complete Raft. */
interface Evidence<T> {
  readonly failure: FailureKind;
  /** The event after which the cluster is stuck. Null if the failure isn't a stall. */
  readonly stalledSince: EventId | null;
  /** Returns whether the blamed line ran in a step. Null if no line is blamed. */
  readonly ranBlamed: ((step: T) => boolean) | null;
  /** True if an experiment has shown that the blamed line causes the failure. */
  readonly isProven: boolean;
}

/** The maximum number of events that are searched for the blamed line. Tracing each one replays the run. */
const MAX_TRACED_EVENTS = 8;

export function happensAtOneEvent(failure: FailureKind): boolean {
  return failure.kind === 'violated' || failure.kind === 'stopped';
}

/**
 * Returns whether a divergence can only delay progress and not break safety: the node commits or applies later than the paper,
 * refuses something, or handles its timer differently.
 */
export function isConservative({ aspect, is, paper }: DivergenceFromPaper): boolean {
  if (aspect === 'commitIndex' || aspect === 'lastApplied') return Number(is) < Number(paper);
  return aspect === 'timer' || ((aspect === 'grants' || aspect === 'accepts') && is === false);
}

const isRisky = ({ divergence }: Step): boolean => divergence !== null && !isConservative(divergence);

/** Returns whether a step diverges in a way that often does no harm. A leader that lowers a matchIndex just asks again. */
const mayBeHarmless = (step: Step): boolean =>
  !isRisky(step) || (step.divergence?.aspect === 'matchIndex' && Number(step.divergence.is) < Number(step.divergence.paper));

/**
 * Returns the first step that diverges from the paper, preferring one in which the blamed line ran. For a failure that happens at
 * one event, conservative divergences count only if there are no others.
 */
export function findMistake<T extends Step>(steps: readonly T[], failure: FailureKind, ranBlamed: Evidence<T>['ranBlamed']): T | undefined {
  const all = steps.filter(({ divergence }) => divergence !== null);
  const risky = all.filter(isRisky);
  const likely = happensAtOneEvent(failure) && risky.length > 0 ? risky : all;
  // A restart that loses state explains more than the missing disk write before it.
  const restart = likely.find(({ event }) => event.command?.type === 'restart');
  // Every node may write wrongly, but a write affects only the node's own disk.
  const ownWrite = likely.findLast(({ event, divergence }) => divergence?.aspect === 'writes' && event.node === steps.at(-1)?.event.node);
  const first = likely[0]?.divergence?.aspect === 'writes' ? (ownWrite ?? likely[0]) : likely[0];
  return restart ?? (ranBlamed === null ? undefined : likely.slice(0, MAX_TRACED_EVENTS).find(ranBlamed)) ?? first;
}

/** Steps of the same kind probably diverge for the same reason. */
const kindOf = ({ event, divergence }: Step): string =>
  `${event.message?.message.type ?? event.command?.type ?? event.kind} ${divergence?.aspect}`;

function firstOfEachKind<T extends Step>(steps: readonly T[]): T[] {
  const seen = new Set<string>();
  return steps.filter((step) => !seen.has(kindOf(step)) && seen.add(kindOf(step)));
}

/**
 * Returns the step at which a user's complete Raft goes wrong. It is only a `deviation` if it may matter, but nothing shows that it
 * does. Null if no step that diverges from the paper has any connection with the failure.
 */
export function findMistakeInUserRaft<T extends Step>(
  steps: readonly T[],
  { failure, stalledSince, ranBlamed, isProven }: Evidence<T>,
): { readonly step: T; readonly part: 'mistake' | 'deviation' } | null {
  const all = steps.filter(({ divergence }) => divergence !== null);
  const harmful = all.filter((step) => !mayBeHarmless(step));
  const provenAmong = (some: readonly T[]): T | undefined =>
    isProven && ranBlamed !== null ? firstOfEachKind(some).slice(0, MAX_TRACED_EVENTS).find(ranBlamed) : undefined;
  if (happensAtOneEvent(failure)) {
    // These runs are shrunk to the steps that the failure needs.
    const step = findMistake(harmful, failure, ranBlamed) ?? provenAmong(all.filter(({ divergence }) => divergence?.aspect !== 'timer'));
    return step === undefined ? null : { step, part: 'mistake' };
  }
  const whileStuck = all.filter(({ event }) => event.id > (stalledSince ?? Infinity));
  const recurring = new Set(whileStuck.map(kindOf));
  const lostState = isProven ? harmful.find(({ event }) => event.command?.type === 'restart') : undefined;
  // A cluster without a leader can fall silent, and then nothing recurs.
  const earlier = failure.kind === 'noLeader' ? all : harmful;
  const proven = provenAmong(all.filter((step) => recurring.has(kindOf(step)))) ?? provenAmong(earlier) ?? lostState;
  if (proven !== undefined) return { step: proven, part: 'mistake' };
  const suspects = stalledSince === null ? harmful : whileStuck;
  const step = suspects.find((each) => !mayBeHarmless(each)) ?? suspects[0];
  return step === undefined ? null : { step, part: 'deviation' };
}
