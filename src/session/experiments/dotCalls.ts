/** Defines the messages between the page and the workers that run an experiment's trials, and how a worker handles a request. */
import {
  type ExperimentTrial,
  type ExperimentPlan,
  type TrialBatch,
  runTrials,
  runTrial,
  type ReplayableTrial,
} from '../../experiments/askDots.ts';

/** Identifies a trial by its column index and its number within that column. */
export type DotPlace = Pick<ExperimentTrial, 'column' | 'number'>;

/** Asks a worker either to run a batch of trials, or to run one trial and return its recorded run for playback. */
export type DotCall = { readonly plan: ExperimentPlan } & ({ readonly batch: TrialBatch } | { readonly play: DotPlace });
/** A worker's reply: some finished trials of a batch (`isLast` ends the batch), or the one trial that was requested for playback. */
export type DotAnswer = { readonly dots: readonly ExperimentTrial[]; readonly isLast: boolean } | { readonly played: ReplayableTrial };

/**
 * Runs the requested trials and yields the responses to send. `shouldFlush` is called after each trial of a batch; if it returns
 * true, the trials that have finished so far are sent without waiting for the rest.
 */
export function* answerCall(call: DotCall, isDue: () => boolean): Generator<DotAnswer, void, undefined> {
  if ('play' in call) {
    yield { played: runTrial(call.plan, call.play.column, call.play.number) };
    return;
  }
  const dots: ExperimentTrial[] = [];
  for (const dot of runTrials(call.plan, call.batch)) {
    dots.push(dot);
    if (isDue()) yield { dots: dots.splice(0), isLast: false };
  }
  yield { dots, isLast: true };
}
