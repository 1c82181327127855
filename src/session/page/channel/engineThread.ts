// The thread of the network worker. Its start takes as long as all the rest of the page's, so the first one begins with this
// module, which the built page loads before its own code (tools/chunks.mjs).

import './ownScripts.ts';

/** Whether this browser runs modules in workers. One that doesn't takes a module for a script, and fails in its own words. */
function hasModuleWorkers(): boolean {
  let asked = false;
  const options = {
    get type(): WorkerType {
      asked = true;
      return 'module';
    },
  };
  try {
    // Options are read before the address is, and there is no such address: no worker starts.
    new Worker('http://[', options);
  } catch {
    // As meant.
  }
  return asked;
}

export interface EngineThread {
  readonly worker: Worker;
  /** What it died of, if it does. */
  readonly death: Promise<string>;
}

/** A window with a teacher's notes has no run. */
const isNotes = new URLSearchParams(globalThis.location?.search).has('notes');

let waiting: EngineThread | null = isNotes ? null : beginAhead();

/** A thread for one engine; null where the browser can't run any. */
export function engineThread(): EngineThread | null {
  const thread = waiting;
  waiting = null;
  return thread ?? (hasModuleWorkers() ? begin() : null);
}

/** Where that fails the page is told when it asks, since by then it can say so. */
function beginAhead(): EngineThread | null {
  try {
    return hasModuleWorkers() ? begin() : null;
  } catch {
    return null;
  }
}

function begin(): EngineThread {
  const worker = new Worker(new URL('../../../engineWorker.ts', import.meta.url), { type: 'module', name: 'network' });
  const death = new Promise<string>((dies) => {
    worker.onerror = (event) => {
      // It is told here, so it is no error of the page as well.
      event.preventDefault();
      dies(event.message || 'the network worker could not be loaded');
    };
    worker.onmessageerror = () => {
      dies('what the network worker said could not be read');
    };
  });
  return { worker, death };
}
