/**
 * Tells stuck code from a slow machine. A clock can't: the watching thread needs almost no processor time, so its timer is punctual while
 * a healthy worker waits for a core, or runs ten times slower than usual. So a silent worker gets a probe beside it: a fresh worker that
 * loads the same script, does a fixed piece of work, and answers over a port. That takes more processor time than any healthy step, and
 * whatever slows the silent worker slows the probe too. Only a worker that is still silent after its probe counts as stuck.
 */
import type { PortHandover } from './protocol.ts';

/** About a fifth of a second on a laptop. */
const ROUNDS = 100_000_000;
/** A probe that takes longer has died, and counts as finished. */
const PROBE_LIMIT_MS = 60_000;

/** What a probe does. It sends the result, so no compiler can leave the loop out. */
export function probeWork(): number {
  let hash = 0;
  for (let round = 0; round < ROUNDS; round += 1) hash = Math.imul(hash ^ round, 0x01000193);
  return hash;
}

/** For the engine's watch over its nodes. The first question about a call starts a probe, and the answer is true until that has finished. */
export function untilProbed(start: (name: string) => Worker): (call: object) => boolean {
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
    // A probe's error must not go on to the engine's worker.
    event?.preventDefault();
    clearTimeout(limit);
    port1.close();
    worker.terminate();
    finished();
  };
  const limit = setTimeout(end, PROBE_LIMIT_MS);
  port1.onmessage = end;
  worker.onerror = end;
  worker.postMessage({ role: 'probe', port } satisfies PortHandover & { role: string }, [port]);
}
