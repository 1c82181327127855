/** Defines the messages between the page and the workers that run an experiment's trials, and how a worker handles a request. */
import {
  type ExperimentTrial,
  type ExperimentPlan,
  type TrialBatch,
  runTrials,
  runTrial,
  type ReplayableTrial,
} from '../../experiments/trials.ts';

/**
 * Identifies a trial (one simulated run of an experiment) by the index of its column (the variant of the settings that it uses)
 * and its number within that column.
 */
export type TrialId = Pick<ExperimentTrial, 'column' | 'number'>;

/**
 * Asks a worker either to run a batch of an experiment's trials (measured runs), or to run one trial and return its recorded run
 * for playback.
 */
export type TrialRequest = { readonly plan: ExperimentPlan } & ({ readonly batch: TrialBatch } | { readonly play: TrialId });
/**
 * A worker's reply: some finished trials (measured runs of an experiment) from a batch (`isLast` ends the batch), or the one
 * trial that was requested for playback.
 */
export type TrialResponse = { readonly dots: readonly ExperimentTrial[]; readonly isLast: boolean } | { readonly played: ReplayableTrial };

/**
 * Performs the requested trials (measured runs of an experiment) and yields the responses to send. `shouldFlush` is called after
 * each trial of a batch; if it returns true, the trials that have finished so far are sent without waiting for the rest.
 */
export function* handleTrialRequest(request: TrialRequest, shouldFlush: () => boolean): Generator<TrialResponse, void, undefined> {
  if ('play' in request) {
    yield { played: runTrial(request.plan, request.play.column, request.play.number) };
    return;
  }
  const trials: ExperimentTrial[] = [];
  for (const trial of runTrials(request.plan, request.batch)) {
    trials.push(trial);
    if (shouldFlush()) yield { dots: trials.splice(0), isLast: false };
  }
  yield { dots: trials, isLast: true };
}
