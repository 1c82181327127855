/** Runs an experiment's trials on several threads. Each thread takes the next batch that no other has taken. */
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { grouped } from '../../base/numberText.ts';
import { type AskDot, type AskPlan, dotBatches, dotsOf } from '../../experiments/askDots.ts';
import { childEntry } from '../io/packageFolder.ts';
import { type Terminal, yieldToEventLoop } from '../io/terminal.ts';

export interface SharedWork {
  readonly plan: AskPlan;
  /** One shared counter: how many batches have been taken. */
  readonly taken: Int32Array;
}

export function* runBatches({ plan, taken }: SharedWork): Generator<AskDot[]> {
  const batches = dotBatches(plan);
  for (let batch; (batch = batches[Atomics.add(taken, 0, 1)]) !== undefined;) yield [...dotsOf(plan, batch)];
}

/** Returns all trials of the plan, in any order. */
export async function runTrialsOnThreads(
  plan: AskPlan,
  terminal: Terminal,
  threads = Math.min(8, availableParallelism()),
): Promise<AskDot[]> {
  const work = { plan, taken: new Int32Array(new SharedArrayBuffer(4)) };
  const trials: AskDot[] = [];
  const collect = (batch: readonly AskDot[]): void => {
    trials.push(...batch);
    terminal.progress(`${grouped(trials.length)} of ${grouped(plan.columns.length * plan.question.times)} trials`);
  };
  const workers = Array.from({ length: Math.min(threads, dotBatches(plan).length) - 1 }, () => {
    const { path, execArgv } = childEntry('experiments/trialWorker.ts');
    const worker = new Worker(path, { workerData: work, execArgv });
    return new Promise((resolve, reject) => worker.on('message', collect).on('error', reject).on('exit', resolve));
  });
  const runOnThisThread = async (): Promise<void> => {
    for (const batch of runBatches(work)) {
      collect(batch);
      await yieldToEventLoop();
    }
  };
  await Promise.all([runOnThisThread(), ...workers]);
  return trials;
}
