/** Repairs the faults that a fuzz run has injected, so that a liveness check can begin. */
import type { CommandType } from '../trace/command.ts';
import type { CheckedRun } from './checkedRun.ts';
import { optionsOfNode } from '../trace/nodeOverrides.ts';

type Repair = (run: CheckedRun) => void;

/**
 * The repair that undoes the lasting effect of each command. Null if the command has no effect that needs one.
 *
 * Repairs are applied in the order of their first appearance here. Changing that order would change the run of every seed.
 */
const repairOfCommand: Readonly<Record<CommandType, Repair | null>> = {
  partition: healLinks,
  cut: healLinks,
  network: speedUpNetworkAndDisks,
  disk: speedUpNetworkAndDisks,
  nodeDisk: speedUpNetworkAndDisks,
  slow: speedUpNetworkAndDisks,
  startClient: stopClients,
  clockRate: restoreProcesses,
  crash: restoreProcesses,
  pause: restoreProcesses,
  resume: restoreProcesses,
  delay: deliverLateMessages,
  hold: deliverLateMessages,
  // Raft must recover from these by itself.
  campaign: null,
  heartbeat: null,
  timer: null,
  advance: null,
  drop: null,
  duplicate: null,
  compact: null,
  code: null,
  // A changed disk can't be changed back, and a copy has no effect.
  wipe: null,
  replace: null,
  restoreDisk: null,
  loseWrites: null,
  recover: null,
  keepDisk: null,
  // Requests, and the nodes that they may add, are part of normal operation.
  propose: null,
  read: null,
  change: null,
  transfer: null,
  addNode: null,
  // These only repair something, or let pending work proceed.
  restart: null,
  heal: null,
  stopClient: null,
  deliver: null,
  write: null,
  take: null,
};
const REPAIRS = new Set(Object.values(repairOfCommand));

/** Stops the automatic clients and repairs every fault: links, disks, processes, clocks and messages. */
export function repairAllFaults(run: CheckedRun): void {
  for (const repair of REPAIRS) repair?.(run);
}

function healLinks(run: CheckedRun): void {
  run.repair({ type: 'heal', links: null }, run.simulation.conditions.cuts.length > 0);
}

/** Makes every node run, with a normal clock and an empty inbox. */
function restoreProcesses(run: CheckedRun): void {
  for (const { id, status, clockRate } of [...run.simulation.observed]) {
    run.repair({ type: 'clockRate', node: id, rate: 1 }, clockRate !== 1);
    if (status === 'down') run.apply({ type: 'restart', node: id });
    if (status === 'paused') run.apply({ type: 'resume', node: id });
    // A node resumed with `keepInbox` still has queued inputs. Drain them.
    while (run.apply({ type: 'take', node: id, nth: 1 }));
  }
}

/** Delivers the messages that were held back or delayed, however late they are. */
function deliverLateMessages(run: CheckedRun): void {
  const { simulation } = run;
  const soon = simulation.now + healthyDelayMs(run);
  for (const { id, deliverAt } of simulation.inFlight())
    run.repair({ type: 'deliver', message: id }, deliverAt === null || deliverAt > soon);
}

export function stopClients(run: CheckedRun): void {
  for (const { id } of run.simulation.clients) run.apply({ type: 'stopClient', client: id });
}

/** Returns the longest message latency or disk write that needs no repair: a tenth of the minimum election timeout. */
function healthyDelayMs({ simulation }: CheckedRun): number {
  return Math.min(...simulation.observed.map((node) => optionsOfNode(simulation.setup.cluster, node).electionTimeoutMs[0])) / 10;
}

/**
 * Returns whether every link is known to deliver each message exactly once. False if a link has its
 * own settings, which may lose or duplicate messages.
 */
export function isNetworkReliable({ simulation }: CheckedRun): boolean {
  const { loss, duplicate } = simulation.conditions.network;
  return loss === 0 && duplicate === 0 && simulation.customLinks.length === 0;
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
  for (const { id, slow, diskMode = 'timed' } of run.simulation.observed) {
    if (diskMode !== 'timed') run.apply({ type: 'nodeDisk', node: id, mode: 'timed' });
    if (slow) run.apply({ type: 'slow', node: id, settings: {} });
  }
}
