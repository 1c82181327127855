/**
 * Decides whether a change to user code removes the cause of a counterexample. In a timed run, one more timer or message shifts
 * everything after it, so the same steps often pass after a change that has nothing to do with the failure.
 */
import type { Resumable } from '../base/resumable.ts';
import { createNodeProgram, type NodeProgram } from '../hosts/nodeProgram.ts';
import type { EventId } from '../trace/ids.ts';
import type { ClusterUserCode } from '../trace/run.ts';
import type { FailureKind, SavedCounterexample } from './fuzzTypes.ts';
import { happensAtOneEvent } from './mistakeStep.ts';
import { replayCounterexampleReturningRun } from './replayCounterexample.ts';

/** Returns whether the failure is gone when `program` runs in place of `code`. */
type FixTest = (code: ClusterUserCode, program: NodeProgram) => boolean;

/** A failure doesn't depend on timing if it recurs with `needed` of `tried` other seeds. */
const OTHER_TIMINGS = { tried: 4, needed: 3 };

/**
 * Returns the test for changes to `faulty`, with which `saved` ends in `failure`. The steps must pass. If a liveness check found
 * the failure, the change must also pass with other timings that fail without it. If there are too few of those, it must free the
 * cluster when the nodes get it only after `stalledSince`.
 */
export function* createFixTest(
  saved: SavedCounterexample,
  faulty: ClusterUserCode,
  failure: FailureKind,
  stalledSince: EventId | null,
): Resumable<null, FixTest> {
  const passes = (steps: SavedCounterexample, code: ClusterUserCode, program: NodeProgram): boolean =>
    replayCounterexampleReturningRun(steps, code, program).finding === null;
  if (saved.wait === null || happensAtOneEvent(failure)) return (code, program) => passes(saved, code, program);
  const others = yield* findOtherFailingTimings(saved, faulty);
  if (others.length >= OTHER_TIMINGS.needed) return (code, program) => [saved, ...others].every((steps) => passes(steps, code, program));
  return (code, program) =>
    stalledSince !== null && passesIfChangedAt(stalledSince, saved, faulty, code, program) && passes(saved, code, program);
}

function* findOtherFailingTimings(saved: SavedCounterexample, faulty: ClusterUserCode): Resumable<null, SavedCounterexample[]> {
  const { tried, needed } = OTHER_TIMINGS;
  const failing: SavedCounterexample[] = [];
  for (let i = 0; failing.length < needed && i - failing.length <= tried - needed; i += 1) {
    const steps = { ...saved, scenario: { ...saved.scenario, seed: ((saved.scenario.seed ?? 1) ^ (i + 1)) >>> 0 } };
    const { finding } = replayCounterexampleReturningRun(steps, faulty);
    if (finding !== null && finding.harm.kind !== 'overlong') failing.push(steps);
    yield null;
  }
  return failing;
}

/** Replays `saved` with `faulty` up to `event`, and from there with the changed code, as in a rolling upgrade without restarts. */
function passesIfChangedAt(
  event: EventId,
  saved: SavedCounterexample,
  faulty: ClusterUserCode,
  { text }: ClusterUserCode,
  changed: NodeProgram,
): boolean {
  let program = createNodeProgram({ bugs: [], code: faulty });
  const switching: NodeProgram = {
    create: (start) => program.create(start),
    step(node, input) {
      const isOutdated = program === changed && node.code !== undefined && node.code.text !== text;
      return program.step(node, isOutdated ? { ...input, code: { text } } : input);
    },
  };
  const switchOver = (id: EventId): void => {
    if (id === event) program = changed;
  };
  return replayCounterexampleReturningRun(saved, faulty, switching, switchOver).finding === null;
}
