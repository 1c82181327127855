/** Repairs the faults that a fuzz run has injected, so that a liveness check can begin. */
import type { CheckedRun } from './checkedRun.ts';

/**
 * Stops the automatic clients and repairs every fault: links, processes, clocks and disks. Messages that were held back are
 * delivered, however late they are.
 */
export function repairAllFaults(run: CheckedRun): void {
  const { simulation } = run;
  run.repair({ type: 'heal', links: null }, simulation.conditions.cuts.length > 0);
  speedUpNetworkAndDisks(run);
  stopClients(run);
  for (const { id, status, clockRate } of [...simulation.observed]) {
    run.repair({ type: 'clockRate', node: id, rate: 1 }, clockRate !== 1);
    if (status === 'down') run.apply({ type: 'restart', node: id });
    if (status === 'paused') run.apply({ type: 'resume', node: id });
    // A node resumed with `keepInbox` still has queued inputs. Drain them.
    while (run.apply({ type: 'take', node: id, nth: 1 }));
  }
  const soon = simulation.now + healthyDelayMs(run);
  for (const { id, deliverAt } of simulation.inFlight())
    run.repair({ type: 'deliver', message: id }, deliverAt === null || deliverAt > soon);
}

export function stopClients(run: CheckedRun): void {
  for (const { id } of run.simulation.clients) run.apply({ type: 'stopClient', client: id });
}

/** Returns the longest message latency or disk write that needs no repair: a tenth of the minimum election timeout. */
function healthyDelayMs({ simulation }: CheckedRun): number {
  return simulation.setup.cluster.options.electionTimeoutMs[0] / 10;
}

/**
 * Returns whether every link is known to deliver each message exactly once. False if the last `network` command gave one link its
 * own settings, which may lose or duplicate messages.
 */
export function isNetworkReliable({ simulation }: CheckedRun): boolean {
  const { loss, duplicate } = simulation.conditions.network;
  const last = simulation.toRun().commands.findLast(({ command }) => command.type === 'network')?.command;
  return loss === 0 && duplicate === 0 && (last?.type !== 'network' || last.link === null);
}

/**
 * Makes the network reliable and fast, the disks fast, and slow nodes normal. No leader can be elected unless a request and its
 * reply take much less than an election timeout.
 */
export function speedUpNetworkAndDisks(run: CheckedRun): void {
  const { network, disk } = run.simulation.conditions;
  const quick = healthyDelayMs(run);
  const settings = { loss: 0, duplicate: 0, latencyMs: [0, quick / 2] } as const;
  run.repair({ type: 'network', link: null, settings }, network.latencyMs[1] > quick || !isNetworkReliable(run));
  run.repair({ type: 'disk', settings: { fsyncMs: [0, quick / 2] } }, disk.fsyncMs[1] > quick || disk.mode === 'manual');
  for (const { id, slow } of run.simulation.observed) if (slow) run.apply({ type: 'slow', node: id, settings: {} });
}
