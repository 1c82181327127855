/** Stands in for the Web Workers of experiments and imported logs, by running their entry modules on the test's thread. */
import { join } from 'node:path';
import { vi } from 'vitest';

type MessageHandler = (event: { readonly data: unknown }) => void;

interface WorkerScope {
  /** Vite resolves a worker's URL against `self.location`. */
  readonly location: Location;
  onmessage?: MessageHandler;
  postMessage?: (data: unknown, transfer?: Transferable[]) => void;
}

/** The entry modules, by the name that the page gives to their workers. */
const entryModules = {
  dots: 'experiments/worker/dotWorker.ts',
  logs: 'importedLogs/worker/readLogs.ts',
};
type WorkerName = keyof typeof entryModules;

/** A module runs only once, so its handler is kept for later tests. */
const handlers = new Map<WorkerName, MessageHandler>();

export interface WebWorkers {
  /** The number of workers that have been started and not terminated. */
  readonly running: () => number;
  /** Makes the workers seem slow: they get no requests until the returned function is called. */
  readonly hold: () => () => void;
}

/**
 * Provides the workers with this name until the test ends. They share one global scope, so a reply goes to the worker that got the
 * latest request. That is right as long as only one worker at a time replies asynchronously.
 */
export async function provideWebWorkers(name: WorkerName): Promise<WebWorkers> {
  const running = new Set<object>();
  let released = Promise.resolve();
  const scope: WorkerScope = { location };
  vi.stubGlobal('self', scope);
  // A literal path would make TypeScript check the worker's code against the window's types.
  await import(/* @vite-ignore */ join(import.meta.dirname, '../../../session', entryModules[name]));
  if (scope.onmessage !== undefined) handlers.set(name, scope.onmessage);

  class SameThreadWorker {
    onmessage: MessageHandler | null = null;

    constructor(_url: URL, options: WorkerOptions) {
      if (options.name !== name) throw new Error(`The test provides no worker named ${options.name}.`);
      running.add(this);
    }

    postMessage(data: unknown): void {
      void released.then(() => this.#handle(data));
    }

    terminate(): void {
      running.delete(this);
    }

    #handle(request: unknown): void {
      if (!running.has(this)) return;
      scope.postMessage = (reply, transfer = []) => {
        const data: unknown = structuredClone(reply, { transfer });
        queueMicrotask(() => running.has(this) && this.onmessage?.({ data }));
      };
      // Requests aren't cloned, because Node can't clone happy-dom's files.
      handlers.get(name)?.({ data: request });
    }
  }
  vi.stubGlobal('Worker', SameThreadWorker);

  return {
    running: () => running.size,
    hold: () => {
      const { promise, resolve } = Promise.withResolvers<void>();
      released = promise;
      return resolve;
    },
  };
}
