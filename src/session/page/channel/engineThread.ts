// Starts the worker that runs the simulation engine (the "network worker"). The worker takes as long to start as the whole rest
// of the page, so the first one is started as soon as this module is evaluated. The built page loads this module ahead of its
// main script (tools/chunks.mjs).

import './trustedTypes.ts';
// oxlint-disable-next-line import/default -- Vite generates this export
import engineUrl from '../../../engineWorker.ts?worker&url';

/**
 * Returns whether this browser supports module workers. One that doesn't would run the module as a classic script and fail with
 * an obscure error.
 */
function hasModuleWorkers(): boolean {
  let wasTypeRead = false;
  const options = {
    get type(): WorkerType {
      wasTypeRead = true;
      return 'module';
    },
  };
  try {
    // The options are read before the URL is parsed, and this URL is invalid, so no worker starts.
    new Worker('http://[', options);
  } catch {
    // The invalid URL is expected to throw.
  }
  return wasTypeRead;
}

/** The running Web Worker that hosts the simulation, with a promise that reports its failure. */
export interface EngineThread {
  readonly worker: Worker;
  /** Resolves to the error message if the worker fails. Otherwise it never settles. */
  readonly death: Promise<string>;
}

/** The window with a presenter's notes shows no run, so it needs no worker. */
const isNotesWindow = new URLSearchParams(globalThis.location?.search).has('notes');

let prestarted: EngineThread | null = isNotesWindow ? null : prestartThread();

/**
 * Returns a worker to run one simulation: the pre-started one on the first call, and a new one after that. Null if the browser
 * has no module workers.
 */
export function acquireEngineThread(): EngineThread | null {
  const thread = prestarted;
  prestarted = null;
  return thread ?? (hasModuleWorkers() ? startThread() : null);
}

/**
 * Starts the first worker early. A failure is ignored here: it recurs when the page asks for a worker, and by then the page can
 * display it.
 */
function prestartThread(): EngineThread | null {
  try {
    return hasModuleWorkers() ? startThread() : null;
  } catch {
    return null;
  }
}

function startThread(): EngineThread {
  // If two embeds start workers from one URL at once, WebKit lets the second bypass the service worker.
  // A unique query prevents that, and the offline cache ignores it.
  const query = import.meta.env.PROD && navigator.serviceWorker?.controller ? `?${crypto.randomUUID()}` : '';
  const worker = new Worker(engineUrl + query, { type: 'module', name: 'network' });
  const death = new Promise<string>((resolve) => {
    worker.onerror = (event) => {
      // The error is reported through `death`, so don't let it surface as an uncaught error of the page too.
      event.preventDefault();
      resolve(event.message || 'The engine’s script couldn’t be loaded. Check your connection, and reload the page.');
    };
    worker.onmessageerror = () => {
      resolve('what the network worker said could not be read');
    };
  });
  return { worker, death };
}
