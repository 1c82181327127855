/** Defines the sandbox jobs that fuzz user code and that recheck a counterexample after the code has changed. */
import type { Resumable } from '../../base/pieces.ts';
import type { BlameContext } from '../../fuzzer/blame.ts';
import { recheckCounterexample } from '../../fuzzer/explainFind.ts';
import { runFuzzer } from '../../fuzzer/hunt.ts';
import type { FuzzBudget, FuzzCounterexample, FuzzProgress, FuzzTargetSpec } from '../../fuzzer/huntFind.ts';
import { MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from '../../userCode/texts/variants.ts';
import { WHOLE_RAFT } from '../../userCode/texts/wholeRaft.ts';
import { traceUserCodeAt } from '../../userCode/traceCode.ts';
import type { ClusterCode } from '../../trace/run.ts';

/**
 * Returns what the fuzzer needs to blame a line of user code: a tracer, and correct sources to compare with. `clean` is an
 * earlier version of the user's source in which the fuzzer found nothing.
 */
export function codeLens(clean: string | null = null): BlameContext {
  return {
    trace: traceUserCodeAt,
    correctSources: [...(clean === null ? [] : [clean]), WHOLE_RAFT, MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE],
  };
}

/** The input of the fuzz job. `clean` is an earlier version of the user's source in which the fuzzer found nothing. */
export interface HuntOrder {
  readonly target: FuzzTargetSpec;
  readonly seed: number;
  readonly budget: FuzzBudget;
  readonly clean?: string | null;
}

/** The minimum time between two progress reports in which only the counters have changed. */
const TELL_MS = 200;

/** Runs the fuzzer as a sandbox job. It reports a new phase or counterexample at once, and throttles other progress. */
export function* huntJob({ target, seed, budget, clean }: HuntOrder, now: () => number): Resumable<FuzzProgress | null, FuzzProgress> {
  const pieces = runFuzzer(target, seed, budget, codeLens(clean));
  let told: { readonly at: number; readonly progress: FuzzProgress } | null = null;
  for (let next = pieces.next(); ; next = pieces.next()) {
    if (next.done === true) return next.value;
    const { phase, counterexample } = next.value;
    const isNews: boolean =
      told === null || now() - told.at >= TELL_MS || phase !== told.progress.phase || counterexample !== told.progress.counterexample;
    if (isNews) told = { at: now(), progress: next.value };
    yield isNews ? next.value : null;
  }
}

/** The input of the job that rechecks a counterexample: the saved counterexample, and the code to try it on. */
export interface FindAgainOrder extends Pick<FuzzCounterexample, 'kept' | 'origin'> {
  readonly code: ClusterCode;
  readonly clean: string | null;
}

/** Replays a counterexample with different user code. The result is null if it no longer fails. */
export function findAgainJob(order: FindAgainOrder): ReturnType<typeof recheckCounterexample> {
  return recheckCounterexample(order, order.code, codeLens(order.clean));
}
