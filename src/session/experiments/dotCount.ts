/** Spreads a question's dots over threads, and fetches the run of one dot. */
import { type AskDot, type AskPlan, type DotBatch, dotBatches, type PlayedDot } from '../../experiments/askDots.ts';
import '../page/channel/ownScripts.ts';
import type { DotAnswer, DotCall, DotPlace } from './dotCalls.ts';

export interface DotThread {
  call(call: DotCall): void;
  end(): void;
}

export type StartDotThread = (hear: (answer: DotAnswer) => void, fail: (reason: string) => void) => DotThread;

const startWorker: StartDotThread = (hear, fail) => {
  const worker = new Worker(new URL('./worker/dotWorker.ts', import.meta.url), { type: 'module', name: 'dots' });
  worker.onmessage = ({ data }: MessageEvent<DotAnswer>) => hear(data);
  worker.onerror = (event) => {
    // It's told where the answer would stand, so it's no error of the page as well.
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

/** A core is left to the page, where there are enough. */
function usualThreads(): number {
  const cores = navigator.hardwareConcurrency || 2;
  return Math.min(THREADS_MAX, cores > 2 ? cores - 1 : cores);
}

export interface DotListener {
  /** There are more dots, or all. */
  more(isComplete: boolean): void;
  failed(reason: string): void;
}

/** All dots of one plan. It can be stopped at any time, and goes on where it was. */
export class DotCount {
  readonly #plan: AskPlan;
  readonly #start: StartDotThread;
  /** By number and column: a batch that was cut short is made again. */
  readonly #dots = new Map<number, AskDot>();
  readonly #open: Set<DotBatch>;
  #threads: DotThread[] = [];

  constructor(plan: AskPlan, start = startWorker) {
    this.#plan = plan;
    this.#start = start;
    this.#open = new Set(dotBatches(plan));
  }

  /** In no particular order. */
  get dots(): AskDot[] {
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
      let batch: DotBatch | undefined = first;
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

/** Makes the run of one dot at a time. Its thread stays warm for the next, until `end`. */
export class DotPlayer {
  #thread: DotThread | null = null;
  #waiting: { resolve(played: PlayedDot | null): void; reject(error: Error): void } | null = null;

  /** Null: another dot was asked for meanwhile. */
  play(plan: AskPlan, { column, number }: DotPlace): Promise<PlayedDot | null> {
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
