/**
 * Distinguishes a worker that is stuck in an endless loop from one that is merely slow because the machine is busy.
 *
 * A timeout alone can't do that. The watching thread needs almost no CPU, so its timer stays punctual even while a healthy worker
 * waits for a core or runs ten times slower than usual. An unresponsive worker therefore gets a probe: a fresh worker that loads
 * the same script, does a fixed amount of work and replies over a port. The probe needs more CPU time than any healthy step, and
 * whatever slows the worker slows the probe too. A worker counts as stuck only if it still hasn't answered when its probe has
 * finished.
 */
import type { MessagePortHandover } from './protocol.ts';

/** The size of the probe's workload: about 200 ms on a laptop. */
const ROUNDS = 100_000_000;
/** A probe that takes longer than this is assumed to have died, and counts as finished. */
const PROBE_LIMIT_MS = 60_000;

/**
 * Runs a fixed CPU workload, with which a worker measures the machine's speed. The worker must send the result back, so that the
 * JIT compiler can't remove the loop.
 */
export function runCpuSpeedProbe(): number {
  let hash = 0;
  for (let round = 0; round < ROUNDS; round += 1) hash = Math.imul(hash ^ round, 0x01000193);
  return hash;
}

/**
 * Returns a `mayBeSlow` callback for `WorkerHost`. The first time it is asked about an overdue call, it starts a probe worker. It
 * returns true ("keep waiting") until that probe has finished.
 */
export function createSlowWorkerCheck(start: (name: string) => Worker): (call: object) => boolean {
  const isRunning = new WeakMap<object, boolean>();
  return (call) => {
    if (!isRunning.has(call)) {
      isRunning.set(call, true);
      runProbe(start('probe'), () => isRunning.set(call, false));
    }
    return isRunning.get(call) === true;
  };
}

function runProbe(worker: Worker, finished: () => void): void {
  const { port1, port2: port } = new MessageChannel();
  const end = (event?: Event): void => {
    // Keep an error in the probe from propagating to the engine's worker.
    event?.preventDefault();
    clearTimeout(limit);
    port1.close();
    worker.terminate();
    finished();
  };
  const limit = setTimeout(end, PROBE_LIMIT_MS);
  port1.onmessage = end;
  worker.onerror = end;
  worker.postMessage({ role: 'probe', port } satisfies MessagePortHandover & { role: string }, [port]);
}
