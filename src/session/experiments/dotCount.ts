/** Runs an experiment's trials on a pool of Web Workers, and loads the recorded run of a single trial for playback. */
import {
  type ExperimentTrial,
  type ExperimentPlan,
  type TrialBatch,
  trialBatches,
  type ReplayableTrial,
} from '../../experiments/askDots.ts';
import '../page/channel/ownScripts.ts';
import type { DotAnswer, DotCall, DotPlace } from './dotCalls.ts';

export interface DotThread {
  call(call: DotCall): void;
  end(): void;
}

/** Starts a worker that runs trials. Tests pass their own implementation in place of a Web Worker. */
export type StartDotThread = (hear: (answer: DotAnswer) => void, fail: (reason: string) => void) => DotThread;

const startWorker: StartDotThread = (hear, fail) => {
  const worker = new Worker(new URL('./worker/dotWorker.ts', import.meta.url), { type: 'module', name: 'dots' });
  worker.onmessage = ({ data }: MessageEvent<DotAnswer>) => hear(data);
  worker.onerror = (event) => {
    // The error is shown in place of the result, so stop it from also being reported as an uncaught error of the page.
    event.preventDefault();
    fail(event.message || 'the worker that makes them could not be loaded');
  };
  const end = (): void => {
    worker.onmessage = null;
    worker.terminate();
  };
  return { call: (call) => worker.postMessage(call), end };
};

const THREADS_MAX = 8;

/** Returns the number of workers to start. Leaves one CPU core for the page if there are more than two. */
function usualThreads(): number {
  const cores = navigator.hardwareConcurrency || 2;
  return Math.min(THREADS_MAX, cores > 2 ? cores - 1 : cores);
}

export interface DotListener {
  /** Called when more trials have finished. `isComplete` is true once all have. */
  more(isComplete: boolean): void;
  /** Called if a worker fails. The runner has already stopped. */
  failed(reason: string): void;
}

/**
 * Runs all trials of one plan in parallel and collects them. Each worker takes the next batch when it finishes one. The runner
 * can be stopped at any time; starting it again continues with the unfinished batches.
 */
export class DotCount {
  readonly #plan: ExperimentPlan;
  readonly #start: StartDotThread;
  /** Keyed by trial number and column, so that running an interrupted batch again adds no duplicates. */
  readonly #dots = new Map<number, ExperimentTrial>();
  readonly #open: Set<TrialBatch>;
  #threads: DotThread[] = [];

  constructor(plan: ExperimentPlan, start = startWorker) {
    this.#plan = plan;
    this.#start = start;
    this.#open = new Set(trialBatches(plan));
  }

  /** The trials that have finished so far, in no particular order. */
  get dots(): ExperimentTrial[] {
    return [...this.#dots.values()];
  }

  get size(): number {
    return this.#dots.size;
  }

  go(listener: DotListener, threads = usualThreads()): void {
    this.stop();
    const plan = this.#plan;
    const waiting = [...this.#open];
    const fail = (reason: string): void => {
      this.stop();
      listener.failed(reason);
    };
    this.#threads = waiting.splice(0, threads).map((first) => {
      let batch: TrialBatch | undefined = first;
      const thread = this.#start((answer) => {
        if (!('dots' in answer) || batch === undefined) return;
        for (const dot of answer.dots) this.#dots.set(dot.number * plan.columns.length + dot.column, dot);
        if (answer.isLast) {
          this.#open.delete(batch);
          batch = waiting.shift();
          if (batch !== undefined) thread.call({ plan, batch });
        }
        if (this.#open.size === 0) this.stop();
        listener.more(this.#open.size === 0);
      }, fail);
      thread.call({ plan, batch });
      return thread;
    });
  }

  stop(): void {
    for (const thread of this.#threads.splice(0)) thread.end();
  }
}

/** Loads the recorded run of one trial at a time, by simulating the trial again in a worker. The worker is reused until `end` is called. */
export class DotPlayer {
  #thread: DotThread | null = null;
  #waiting: { resolve(played: ReplayableTrial | null): void; reject(error: Error): void } | null = null;

  /** Resolves to the trial with its run. Resolves to null if another trial is requested, or `end` is called, before it finishes. */
  play(plan: ExperimentPlan, { column, number }: DotPlace): Promise<ReplayableTrial | null> {
    if (this.#waiting !== null) this.end();
    return new Promise((resolve, reject) => {
      this.#waiting = { resolve, reject };
      this.#thread ??= startWorker(
        (answer) => {
          if ('played' in answer) this.#waiting?.resolve(answer.played);
          this.#waiting = null;
        },
        (reason) => {
          this.#waiting?.reject(new Error(reason));
          this.end();
        },
      );
      this.#thread.call({ plan, play: { column, number } });
    });
  }

  end(): void {
    this.#thread?.end();
    this.#waiting?.resolve(null);
    this.#thread = null;
    this.#waiting = null;
  }
}
