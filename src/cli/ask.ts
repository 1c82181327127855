/**
 * `npm run --silent ask -- QUESTION [FIELD=VALUE…] [--csv | --json]`
 *
 * Answers a question of docs/numbers.md. This file is also what its other threads run: each takes the next share of the
 * dots that nobody has taken.
 */
import { availableParallelism } from 'node:os';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { type AskDot, type AskPlan, dotBatches, dotsOf } from '../experiments/askDots.ts';
import { grouped } from '../base/numberText.ts';
import { askProgram } from './askProgram.ts';
import { printWhole, programArguments } from './terminal.ts';

interface SharedWork {
  readonly plan: AskPlan;
  /** How many shares have been taken. */
  readonly taken: Int32Array;
}

function* shares({ plan, taken }: SharedWork): Generator<AskDot[]> {
  const batches = dotBatches(plan);
  for (let batch; (batch = batches[Atomics.add(taken, 0, 1)]) !== undefined;) yield [...dotsOf(plan, batch)];
}

async function makeDots(plan: AskPlan, threads = Math.min(8, availableParallelism())): Promise<AskDot[]> {
  const work = { plan, taken: new Int32Array(new SharedArrayBuffer(4)) };
  const dots: AskDot[] = [];
  const { stderr } = process;
  const take = (share: readonly AskDot[]): void => {
    dots.push(...share);
    if (stderr.isTTY) stderr.write(`\r${grouped(dots.length)} of ${grouped(plan.columns.length * plan.question.times)}`);
  };
  const others = Array.from({ length: Math.min(threads, dotBatches(plan).length) - 1 }, () => {
    const worker = new Worker(new URL(import.meta.url), { workerData: work });
    return new Promise((ended, failed) => worker.on('message', take).on('error', failed).on('exit', ended));
  });
  const own = async (): Promise<void> => {
    for (const share of shares(work)) {
      take(share);
      await new Promise((turned) => setImmediate(turned));
    }
  };
  await Promise.all([own(), ...others]);
  if (stderr.isTTY) stderr.write('\r\x1b[K');
  return dots;
}

if (isMainThread) {
  process.exitCode = await askProgram(programArguments('ask'), { print: printWhole, complain: (line) => console.error(line) }, makeDots);
} else for (const share of shares(workerData as SharedWork)) parentPort?.postMessage(share);
