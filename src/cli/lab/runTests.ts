/** Runs the lab's tests in parallel, each in a process of its own, until one of them fails. */
import { closeSync, existsSync, fstatSync, mkdirSync, openSync, readFileSync, readSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { quoteForMessage } from '../../base/quote.ts';
import { didYouMean } from '../../base/spelling.ts';
import { UsageError } from '../parser/usageError.ts';
import type { Checkout } from './checkout.ts';
import { type JudgedRun, judgeRun } from './judgeRun.ts';
import { readLabgobMessages } from './labgob.ts';
import { parseRecording } from './recording.ts';
import { parseTestOutput } from './testOutput.ts';
import type { Workspace } from './workspace.ts';

/** How much of the end of a test's output is searched for the reason of its failure. */
const OUTPUT_TAIL_BYTES = 1 << 20;
const UNRELIABLE_RUNS_PER_ROUND = 5;

export interface RunPlan {
  readonly checkout: Checkout;
  readonly workspace: Workspace;
  readonly tests: readonly string[];
  /** The number of runs of each test. */
  readonly runs: number;
  readonly jobs: number;
  readonly timeoutSeconds: number;
  /** The test program. `onFrozen` is called if its virtual time stands still, and returns one that uses the clock. */
  readonly program: string;
  readonly onFrozen: () => Promise<string>;
  readonly onStart?: (test: string, number: number) => void;
  readonly onRun: (run: FinishedRun) => void;
}

export interface FinishedRun extends JudgedRun {
  readonly test: string;
  /** Counts the runs of this test, from 1. */
  readonly number: number;
  /** The file with everything that the test printed. It is deleted unless the run failed. */
  readonly outputFile: string;
}

/** Returns for each name the test with that name, or else all whose names contain it. @throws UsageError if there is none */
export function selectTests(tests: readonly string[], names: readonly string[]): readonly string[] {
  if (tests.length === 0) throw new UsageError('This folder has no tests. The lab’s are in test_test.go or raft_test.go.');
  const selected = names.flatMap((name) => {
    const exact = tests.filter((test) => test === name || test === `Test${name}`);
    const found = exact.length > 0 ? exact : tests.filter((test) => test.toLowerCase().includes(name.toLowerCase()));
    if (found.length > 0) return found;
    const known = tests.map((test) => test.slice('Test'.length));
    throw new UsageError(`There is no test ${quoteForMessage(name)}${didYouMean(name, known)}. The tests are: ${known.join(', ')}.`);
  });
  return names.length === 0 ? tests : [...new Set(selected)];
}

/**
 * Yields each test with the number of its run. The first round has the lab's own order, so an unfinished solution fails its simplest test.
 * After that, the tests on an unreliable network go ahead, because most rare failures need a lost or a late message.
 */
export function* scheduleRuns(tests: readonly string[], runs: number): Generator<readonly [test: string, number: number]> {
  const unreliable = tests.filter((test) => /Unreliable|UnCrash/.test(test));
  const others = tests.filter((test) => !unreliable.includes(test));
  for (const test of tests) yield [test, 1];
  for (let round = 2, ahead = 2; round <= runs; round += 1) {
    for (const last = Math.min(runs, ahead + UNRELIABLE_RUNS_PER_ROUND - 1); ahead <= last; ahead += 1)
      for (const test of unreliable) yield [test, ahead];
    for (const test of others) yield [test, round];
  }
}

/** Returns the first run that fails, or undefined. Other runs may still be in progress then, until the workspace is stopped. */
export function runTests(plan: RunPlan): Promise<FinishedRun | undefined> {
  const { tests, runs, jobs } = plan;
  let program = Promise.resolve(plan.program);
  let [hasFrozen, hasFailed] = [false, false];
  const queue = scheduleRuns(tests, runs);
  const work = async (onFailure: (run: FinishedRun) => void): Promise<void> => {
    for (const [test, number] of queue) {
      plan.onStart?.(test, number);
      let run = await runOnce(plan, await program, test, number);
      if (run === 'frozen') {
        if (!hasFrozen) [hasFrozen, program] = [true, plan.onFrozen()];
        run = await runOnce(plan, await program, test, number);
      }
      if (run === 'frozen') throw new UsageError(`${test} can’t be run, neither on virtual time nor on the clock.`);
      if (hasFailed) return;
      plan.onRun(run);
      hasFailed = run.finding !== undefined;
      if (hasFailed) return onFailure(run);
      rmSync(dirname(run.outputFile), { recursive: true, force: true });
    }
  };
  return new Promise((resolve, reject) => {
    Promise.all(Array.from({ length: jobs }, () => work(resolve))).then(() => resolve(undefined), reject);
  });
}

async function runOnce(plan: RunPlan, program: string, test: string, number: number): Promise<FinishedRun | 'frozen'> {
  // Some solutions write log files to the current folder.
  const cwd = join(plan.workspace.folder, `${test}-${number}`);
  mkdirSync(cwd, { recursive: true });
  const [recordingFile, outputFile] = [join(cwd, 'labwatch-recording'), join(cwd, 'labwatch-output')];
  const env = {
    LABWATCH_TEST: test,
    LABWATCH_RECORDING: recordingFile,
    LABWATCH_TIMEOUT: String(plan.timeoutSeconds),
    // An old go.mod selects timers that don't work with virtual time.
    GODEBUG: 'asynctimerchan=0',
    // The tester would write a web page about each failure.
    VIS_ENABLE: 'never',
  };
  await plan.workspace.run(program, ['-test.run=^TestLabwatch$', '-test.v'], { cwd, env, outputFile });
  const recording = parseRecording(existsSync(recordingFile) ? readFileSync(recordingFile, 'utf8') : '');
  const output = parseTestOutput(readTail(outputFile), plan.checkout);
  // Go also gives up on virtual time if the code uses a channel or a timer that was made before the test.
  if (recording.end?.result === 'frozen' || /synctest/.test(output.panic?.text ?? '')) return 'frozen';
  const labgob = await readLabgobMessages(outputFile);
  return { ...judgeRun(test, recording, { ...output, labgob }), test, number, outputFile };
}

function readTail(path: string): string {
  const file = openSync(path, 'r');
  try {
    const { size } = fstatSync(file);
    const bytes = Buffer.alloc(Math.min(size, OUTPUT_TAIL_BYTES));
    readSync(file, bytes, 0, bytes.length, size - bytes.length);
    return bytes.toString();
  } finally {
    closeSync(file);
  }
}
