// Runs a simulation synchronously, with all nodes on the current thread. Used for runs without a page, for replaying to an
// earlier moment, and for fuzzing.

import { throwMissingValue } from '../../base/assert.ts';
import { cloneNode } from '../../raft/clone.ts';
import type { NodeInput, NodeStepEffects } from '../../raft/contract.ts';
import type { NodeStartParams } from '../../raft/node.ts';
import type { Rules } from '../../raft/rules.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { NodeId } from '../../raft/types.ts';
import { Simulation } from '../../simulation/simulation.ts';
import type { SimulationState } from '../../simulation/simulationState.ts';
import type { RecordedCommand, RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { RunSetup } from '../../trace/run.ts';
import { toNodeFailure, NodeFailure, type NodeHost } from '../host.ts';
import { BuiltInRaftProgram, type NodeProgram, type NodeProgramSettings, createNodeProgram } from '../nodeProgram.ts';

/** A `NodeHost` that runs all nodes synchronously on the current thread. `memory` returns the node itself, not a mirror. */
export class SameThreadHost implements NodeHost {
  readonly #nodes = new Map<NodeId, RaftNode>();
  readonly #program: NodeProgram;

  constructor(program = createNodeProgram({ bugs: [] })) {
    this.#program = program;
  }

  /** Creates a host whose nodes run the cluster's program. */
  static of(cluster: NodeProgramSettings): SameThreadHost {
    return new SameThreadHost(createNodeProgram(cluster));
  }

  start(start: NodeStartParams): RaftNode {
    try {
      const node = this.#program.create(start);
      this.#nodes.set(start.id, node);
      return node;
    } catch (error) {
      throw this.#failed(start.id, error);
    }
  }

  adopt(memory: RaftNode): RaftNode {
    const node = cloneNode(memory);
    this.#nodes.set(node.id, node);
    return node;
  }

  step(id: NodeId, input: NodeInput): NodeStepEffects {
    try {
      return this.#program.step(this.memory(id), input);
    } catch (error) {
      throw this.#failed(id, error);
    }
  }

  /** Runs only the first input. Batching gains nothing on one thread, and this way `memory` shows the state after each step. */
  steps(id: NodeId, inputs: readonly NodeInput[]): readonly NodeStepEffects[] {
    return inputs.slice(0, 1).map((input) => this.step(id, input));
  }

  memory(id: NodeId): RaftNode {
    return this.#nodes.get(id) ?? throwMissingValue(`process ${id}`);
  }

  /** Always null, because a node on this thread can't die separately from its host. */
  lostWhileIdle(): null {
    return null;
  }

  stop(id: NodeId): void {
    this.#nodes.delete(id);
  }

  dispose(): void {
    this.#nodes.clear();
  }

  #failed(id: NodeId, error: unknown): NodeFailure {
    this.#nodes.delete(id);
    return toNodeFailure(id, error);
  }
}

// Functions that advance a simulation on an `InlineHost`.

/** A simulation together with the `InlineHost` that runs its nodes. */
export interface SameThreadRun {
  readonly simulation: Simulation;
  readonly host: SameThreadHost;
}

/**
 * Creates a simulation and starts its nodes on the current thread. If `rules` is given, the nodes run the built-in Raft with
 * those rules, instead of the implementation that the cluster's settings specify.
 */
export function startSameThreadRun(setup: RunSetup, commands: readonly RecordedCommand[] = [], rules?: Rules): SameThreadRun {
  const simulation = Simulation.create(setup, commands);
  const host = rules === undefined ? SameThreadHost.of(setup.cluster) : new SameThreadHost(new BuiltInRaftProgram(rules));
  startNodes(simulation, host);
  return { simulation, host };
}

/** Starts the processes of the nodes that are up when a newly created simulation begins. `host` runs them on this thread. */
export function startNodes(simulation: Simulation, host: SameThreadHost): void {
  for (const start of simulation.initialStarts()) simulation.attachNode(start.id, host.start(start));
}

/** Restores a simulation from `checkpoint` and hands its running nodes to `host`. */
export function restoreSameThreadRun(checkpoint: SimulationState, host: SameThreadHost, commands?: readonly RecordedCommand[]): Simulation {
  const simulation = Simulation.restore(checkpoint, commands);
  for (const { id, node } of checkpoint.slots) {
    if (node !== null) simulation.attachNode(id, host.adopt(node));
  }
  return simulation;
}

/** Runs the next event if it is due by virtual time `until`. Returns false if none is due. */
export function runOneEvent(simulation: Simulation, host: SameThreadHost, until: VirtualMs): boolean {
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
        simulation.complete(null, host.start(work.start));
        break;
      case 'step':
        simulation.complete(host.step(work.id, work.input), null);
        break;
    }
  } catch (error) {
    if (!(error instanceof NodeFailure)) throw error;
    simulation.fail(error.message, error.slip);
  }
  return true;
}

/** Runs all events up to and including virtual time `until`, and returns how many there were. */
export function runUntilTime(simulation: Simulation, host: SameThreadHost, until: VirtualMs): number {
  let events = 0;
  while (runOneEvent(simulation, host, until)) events += 1;
  return events;
}

/** Runs events until the simulation's total event count reaches `count`, or no event is left. */
export function runToEventCount(simulation: Simulation, host: SameThreadHost, count: EventId): void {
  while (simulation.eventCount < count && runOneEvent(simulation, host, Infinity));
}

/**
 * Records `command` in the run and executes it at the current virtual time.
 * @throws RangeError with a readable message if the command is impossible in the current state
 */
export function applyCommandNow(simulation: Simulation, host: SameThreadHost, command: RunCommand): void {
  simulation.recordCommand(command);
  runOneEvent(simulation, host, simulation.now);
}
