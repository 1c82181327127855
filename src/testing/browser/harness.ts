/**
 * The entry script of a bare test page without the playground's UI. It exposes `window.harness`, through which browser tests and
 * benchmarks run simulated nodes in real Web Workers.
 */
import { runNodeHostChecks } from '../hostChecks.ts';
import { benchWorkers, type WorkerBenchResult } from '../../cli/bench/workerBench.ts';
import { compareTracesAcrossThreads, type TimedCommandScript, type CrossThreadTraceHashes } from './traces.ts';
import { WorkerHost } from '../../hosts/worker/workerHost.ts';

export interface WorkerTestHarness {
  /** Runs the host checks on the worker host and returns the failures. */
  contract(): Promise<readonly string[]>;
  /** Runs a script both in workers and on this thread, and returns the two trace hashes. */
  traces(script: TimedCommandScript): Promise<CrossThreadTraceHashes>;
  benchWorkers(virtualMs: number): Promise<WorkerBenchResult>;
}

declare global {
  interface Window {
    harness: WorkerTestHarness;
  }
}

window.harness = {
  contract: () => runNodeHostChecks(() => new WorkerHost()),
  traces: compareTracesAcrossThreads,
  benchWorkers,
};
