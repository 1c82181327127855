/**
 * Runs a simulation on a host whose nodes answer asynchronously, such as nodes in Web Workers.
 *
 * The simulation decides which event comes next, the host runs the node's step, and the outcome goes back to the simulation. To
 * use several cores, `runUntilTimeAsync` starts steps early if nothing can still change their input. For example, when a leader's
 * heartbeats are about to reach S2 and S3, both workers can handle them at once. The outcomes are still consumed in the
 * simulation's order, so the speed of the threads never affects the trace.
 */
import type { NodeStepEffects } from '../raft/contract.ts';
import type { PrecomputableNodeSteps } from '../simulation/lookahead.ts';
import { Simulation } from '../simulation/simulation.ts';
import type { SimulationState } from '../simulation/simulationState.ts';
import type { RecordedCommand } from '../trace/command.ts';
import type { EventId, MessageId, VirtualMs } from '../trace/ids.ts';
import { NodeFailure, ProcessLost, type NodeHost } from './host.ts';

/** A point between two events of a run: the virtual time, and the numbers of events and commands so far. */
export interface PositionBetweenEvents {
  readonly time: VirtualMs;
  readonly events: EventId;
  /** The number of commands that have taken effect. */
  readonly commands: number;
}

/**
 * Thrown when a node's process dies in the middle of an event. That event doesn't become part of the run. The simulation can't
 * continue, and must be rebuilt up to `position`, the point just before the event.
 */
export class EventLost extends Error {
  override readonly name = 'EventLost';
  readonly loss: ProcessLost;
  readonly position: PositionBetweenEvents;

  constructor(loss: ProcessLost, position: PositionBetweenEvents) {
    super(`${loss.node} was lost: ${loss.message}`, { cause: loss });
    this.loss = loss;
    this.position = position;
  }
}

/** Starts the nodes of a new simulation in parallel on `host`, the object that runs their processes. */
export async function bootNodes(simulation: Simulation, host: NodeHost): Promise<void> {
  const starts = simulation.initialStarts();
  const memories = await Promise.all(starts.map(async (start) => host.start(start)));
  memories.forEach((memory) => {
    simulation.attachNode(memory.id, memory);
  });
}

/**
 * Restores a simulation from `checkpoint`, and hands its nodes' memory to `host`, which runs the nodes' processes. Stops the
 * processes of nodes that are down in the checkpoint.
 * @throws ProcessLost
 */
export async function restoreCheckpointOnHost(
  checkpoint: SimulationState,
  host: NodeHost,
  commands?: readonly RecordedCommand[],
): Promise<Simulation> {
  const simulation = Simulation.restore(checkpoint, commands);
  const memories = await Promise.all(
    checkpoint.slots.map(async ({ id, node }) => {
      if (node !== null) return host.adopt(node);
      host.stop(id);
      return null;
    }),
  );
  for (const memory of memories) if (memory !== null) simulation.attachNode(memory.id, memory);
  return simulation;
}

/**
 * Runs the next event if it is due by virtual time `until`. Resolves to false if none is due.
 * @throws EventLost
 */
export function runOneEventAsync(simulation: Simulation, host: NodeHost, until: VirtualMs): Promise<boolean> {
  return driveNext(simulation, host, until, new Map());
}

/**
 * Runs events up to and including virtual time `until`, or until `shouldStop` returns true and the steps already started are
 * finished. Independent steps of different nodes run in parallel; the trace is the same as if they ran one by one.
 *
 * @throws EventLost
 */
export async function runUntilTimeAsync(
  simulation: Simulation,
  host: NodeHost,
  until: VirtualMs,
  shouldStop: () => boolean,
): Promise<void> {
  const earlySteps: EarlySteps = new Map();
  for (;;) {
    if (!shouldStop()) {
      for (const ahead of simulation.lookahead(until)) startEarlySteps(host, ahead, earlySteps);
    } else if (earlySteps.size === 0) return;
    if (!(await driveNext(simulation, host, until, earlySteps))) return;
  }
}

/**
 * The outcomes of steps started ahead of their turn, by the id of the message that each handles. An outcome is undefined if the
 * host ended the batch before that step.
 */
type EarlySteps = Map<MessageId, Promise<NodeStepEffects | undefined>>;

function startEarlySteps(host: NodeHost, { id, messages, inputs }: PrecomputableNodeSteps, earlySteps: EarlySteps): void {
  // Wait until the steps already started for this node have been consumed.
  if (messages.some((message) => earlySteps.has(message))) return;
  // The async wrapper turns an exception from a synchronous host into a rejection.
  const outcomes = (async () => host.steps(id, inputs))();
  // Avoid an unhandled rejection. The failure is handled when the step's turn comes.
  outcomes.catch(() => undefined);
  messages.forEach((message, i) => {
    const outcome = outcomes.then((done) => done[i]);
    outcome.catch(() => undefined);
    earlySteps.set(message, outcome);
  });
}

async function driveNext(simulation: Simulation, host: NodeHost, until: VirtualMs, earlySteps: EarlySteps): Promise<boolean> {
  const { now: time, eventCount: events, commandsDone: commands } = simulation;
  const work = simulation.next(until);
  if (work === null) return false;
  try {
    switch (work.op) {
      case 'none':
        simulation.complete(null, null);
        break;
      case 'stop':
        host.stop(work.id);
        simulation.complete(null, null);
        break;
      case 'start':
        simulation.complete(null, await host.start(work.start));
        break;
      case 'step': {
        const earlyOutcome = work.message === null ? undefined : earlySteps.get(work.message);
        if (work.message !== null) earlySteps.delete(work.message);
        const outcome = (await earlyOutcome) ?? (await host.step(work.id, work.input));
        simulation.complete(outcome, host.memory(work.id));
        break;
      }
    }
  } catch (error) {
    if (error instanceof ProcessLost) throw new EventLost(error, { time, events, commands });
    if (!(error instanceof NodeFailure)) throw error;
    simulation.fail(error.message, error.slip);
  }
  return true;
}
