/** Runs an experiment's trials on a pool of Web Workers, and loads the recorded run of a single trial for playback. */
import { describeWorkerError } from '../../base/workerError.ts';
import {
  type ExperimentTrial,
  type ExperimentPlan,
  type TrialBatch,
  trialBatches,
  type ReplayableTrial,
} from '../../experiments/trials.ts';
import '../page/channel/trustedTypes.ts';
import type { TrialResponse, TrialRequest, TrialId } from './trialProtocol.ts';

export interface TrialWorker {
  call(call: TrialRequest): void;
  end(): void;
}

/** Starts a worker that runs an experiment's trials (simulated runs). Tests pass their own implementation in place of a Web Worker. */
export type StartTrialWorker = (onResponse: (response: TrialResponse) => void, fail: (reason: string) => void) => TrialWorker;

const startWorker: StartTrialWorker = (onResponse, fail) => {
  const worker = new Worker(new URL('./worker/dotWorker.ts', import.meta.url), { type: 'module', name: 'dots' });
  worker.onmessage = ({ data }: MessageEvent<TrialResponse>) => onResponse(data);
  worker.onerror = (event) => {
    // The error is shown in place of the result, so stop it from also being reported as an uncaught error of the page.
    event.preventDefault();
    fail(describeWorkerError(event));
  };
  const end = (): void => {
    worker.onmessage = null;
    worker.terminate();
  };
  return { call: (call) => worker.postMessage(call), end };
};

const MAX_WORKERS = 8;

/** Returns the number of workers to start. Leaves one CPU core for the page if there are more than two. */
function defaultWorkerCount(): number {
  const cores = navigator.hardwareConcurrency || 2;
  return Math.min(MAX_WORKERS, cores > 2 ? cores - 1 : cores);
}

export interface TrialListener {
  /** Called when more trials have finished. `isComplete` is true once all have. */
  more(isComplete: boolean): void;
  /** Called if a worker fails. The runner has already stopped. */
  failed(reason: string): void;
}

/**
 * Runs all trials (simulated runs) of one experiment in parallel and collects their results. Each worker takes the next batch
 * when it finishes one. The runner can be stopped at any time; starting it again continues with the unfinished batches.
 */
export class ExperimentRunner {
  readonly #plan: ExperimentPlan;
  readonly #startWorker: StartTrialWorker;
  /** Keyed by trial number and column, so that running an interrupted batch again adds no duplicates. */
  readonly #trials = new Map<number, ExperimentTrial>();
  readonly #unfinishedBatches: Set<TrialBatch>;
  #threads: TrialWorker[] = [];

  constructor(plan: ExperimentPlan, start = startWorker) {
    this.#plan = plan;
    this.#startWorker = start;
    this.#unfinishedBatches = new Set(trialBatches(plan));
  }

  /** The trials that have finished so far, in no particular order. */
  get trials(): ExperimentTrial[] {
    return [...this.#trials.values()];
  }

  get size(): number {
    return this.#trials.size;
  }

  start(listener: TrialListener, threads = defaultWorkerCount()): void {
    this.stop();
    const plan = this.#plan;
    const waiting = [...this.#unfinishedBatches];
    const fail = (reason: string): void => {
      this.stop();
      listener.failed(reason);
    };
    this.#threads = waiting.splice(0, threads).map((first) => {
      let batch: TrialBatch | undefined = first;
      const thread = this.#startWorker((response) => {
        if (!('dots' in response) || batch === undefined) return;
        for (const trial of response.dots) this.#trials.set(trial.number * plan.columns.length + trial.column, trial);
        if (response.isLast) {
          this.#unfinishedBatches.delete(batch);
          batch = waiting.shift();
          if (batch !== undefined) thread.call({ plan, batch });
        }
        if (this.#unfinishedBatches.size === 0) this.stop();
        listener.more(this.#unfinishedBatches.size === 0);
      }, fail);
      thread.call({ plan, batch });
      return thread;
    });
  }

  stop(): void {
    for (const thread of this.#threads.splice(0)) thread.end();
  }
}

/**
 * Loads the recorded run of one trial (a single simulation within an experiment) at a time, by simulating it again in a worker.
 * The worker is reused until `end` is called.
 */
export class TrialRunLoader {
  #thread: TrialWorker | null = null;
  #pending: { resolve(played: ReplayableTrial | null): void; reject(error: Error): void } | null = null;

  /** Resolves to the trial with its run. Resolves to null if another trial is requested, or `end` is called, before it finishes. */
  load(plan: ExperimentPlan, { column, number }: TrialId): Promise<ReplayableTrial | null> {
    if (this.#pending !== null) this.end();
    return new Promise((resolve, reject) => {
      this.#pending = { resolve, reject };
      this.#thread ??= startWorker(
        (response) => {
          if ('played' in response) this.#pending?.resolve(response.played);
          this.#pending = null;
        },
        (reason) => {
          this.#pending?.reject(new Error(reason));
          this.end();
        },
      );
      this.#thread.call({ plan, play: { column, number } });
    });
  }

  end(): void {
    this.#thread?.end();
    this.#pending?.resolve(null);
    this.#thread = null;
    this.#pending = null;
  }
}
