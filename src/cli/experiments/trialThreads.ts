/** Runs an experiment's trials (simulated runs) on several threads. Each thread takes the next batch of trials that no other has taken. */
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { type ExperimentTrial, type ExperimentPlan, trialBatches, runTrials } from '../../experiments/trials.ts';
import { childProcessEntryFile } from '../io/packageFolder.ts';
import { type Terminal, yieldToEventLoop } from '../io/terminal.ts';

export interface SharedTrialQueue {
  readonly plan: ExperimentPlan;
  /** One shared counter: how many batches have been taken. */
  readonly taken: Int32Array;
}

export function* runQueuedTrialBatches({ plan, taken }: SharedTrialQueue): Generator<ExperimentTrial[]> {
  const batches = trialBatches(plan);
  for (let batch; (batch = batches[Atomics.add(taken, 0, 1)]) !== undefined;) yield [...runTrials(plan, batch)];
}

/** Runs all trials of a planned experiment on worker threads, and returns them in any order. */
export async function runTrialsOnThreads(
  plan: ExperimentPlan,
  terminal: Terminal,
  threads = Math.min(8, availableParallelism()),
): Promise<ExperimentTrial[]> {
  const work = { plan, taken: new Int32Array(new SharedArrayBuffer(4)) };
  const trials: ExperimentTrial[] = [];
  const collect = (batch: readonly ExperimentTrial[]): void => {
    trials.push(...batch);
    terminal.progress(`${formatWithCommas(trials.length)} of ${formatWithCommas(plan.columns.length * plan.question.times)} trials`);
  };
  const workers = Array.from({ length: Math.min(threads, trialBatches(plan).length) - 1 }, () => {
    const worker = new Worker(childProcessEntryFile('experiments/trialWorker.ts'), { workerData: work, execArgv: [] });
    return new Promise((resolve, reject) => worker.on('message', collect).on('error', reject).on('exit', resolve));
  });
  const runOnThisThread = async (): Promise<void> => {
    for (const batch of runQueuedTrialBatches(work)) {
      collect(batch);
      await yieldToEventLoop();
    }
  };
  await Promise.all([runOnThisThread(), ...workers]);
  return trials;
}
