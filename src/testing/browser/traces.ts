/**
 * Runs the same commands once with each node in its own worker and once with all nodes on the current thread, so that a browser
 * test can compare the two traces.
 */
import { bootNodes, runUntilTimeAsync } from '../../hosts/drive.ts';
import { startSameThreadRun, applyCommandNow, runUntilTime } from '../../hosts/inline/sameThreadHost.ts';
import { WorkerHost } from '../../hosts/worker/workerHost.ts';
import { Simulation } from '../../simulation/simulation.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { RunSetup } from '../../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';

/** A run's starting configuration and its commands, each with a virtual time. The times must not decrease. */
export interface TimedCommandScript {
  readonly setup: RunSetup;
  readonly steps: readonly { readonly at: number; readonly command: RunCommand | 'crash the leader' | 'set' }[];
  readonly until: number;
}

export interface CrossThreadTraceHashes {
  readonly workers: string;
  readonly inline: string;
  readonly events: number;
  /** Whether every node ends with the same in-memory state on both hosts. */
  readonly sameMemories: boolean;
}

/** Runs `script` with the nodes in workers and then on this thread, and returns both trace hashes. */
export async function compareTracesAcrossThreads(script: TimedCommandScript): Promise<CrossThreadTraceHashes> {
  const workerHost = new WorkerHost();
  const there = withTraceHash(Simulation.create(script.setup));
  await bootNodes(there.simulation, workerHost);
  for (const { at, command } of script.steps) {
    await runUntilTimeAsync(there.simulation, workerHost, at, () => false);
    applyIfPossible(there.simulation, command);
    await runUntilTimeAsync(there.simulation, workerHost, at, () => false);
  }
  await runUntilTimeAsync(there.simulation, workerHost, script.until, () => false);
  const { simulation, host } = startSameThreadRun(script.setup);
  const here = withTraceHash(simulation);
  for (const { at, command } of script.steps) {
    runUntilTime(here.simulation, host, at);
    const chosen = resolveCommand(here.simulation, command);
    if (chosen !== null) applyCommandNow(here.simulation, host, chosen);
    runUntilTime(here.simulation, host, at);
  }
  runUntilTime(here.simulation, host, script.until);
  const memories = (simulation: Simulation): string =>
    JSON.stringify(simulation.observed.map(({ node }) => node && { ...node, dict: [...node.dict] }));
  const sameMemories = memories(there.simulation) === memories(here.simulation);
  workerHost.dispose();
  return {
    workers: there.digest(),
    inline: here.digest(),
    events: here.simulation.eventCount,
    sameMemories,
  };
}

function withTraceHash(simulation: Simulation): { simulation: Simulation; digest: () => string } {
  const hash = createTraceHash();
  simulation.onEvent((event) => {
    hashEvent(hash, event);
  });
  return { simulation, digest: () => traceDigest(hash) };
}

function applyIfPossible(simulation: Simulation, command: TimedCommandScript['steps'][number]['command']): void {
  const chosen = resolveCommand(simulation, command);
  if (chosen !== null) simulation.recordCommand(chosen);
}

/** Resolves a script step to a command. Returns null if it can't be applied at this moment, in which case both hosts skip it. */
function resolveCommand(simulation: Simulation, command: TimedCommandScript['steps'][number]['command']): RunCommand | null {
  const leader = simulation.observed.find(({ node }) => node?.role === 'leader');
  const chosen: RunCommand | null =
    typeof command !== 'string'
      ? command
      : leader === undefined
        ? null
        : command === 'set'
          ? { type: 'propose', to: leader.id, command: { set: ['x', String(simulation.now)] } }
          : { type: 'crash', node: leader.id };
  return chosen === null || simulation.checkCommand(chosen) !== null ? null : chosen;
}
