// All nodes on this thread, and a simulation run on them: for headless runs, for seeking, for hunting.

import { missing } from '../../base/assert.ts';
import { cloneNode } from '../../raft/clone.ts';
import type { NodeInput, Outcome } from '../../raft/contract.ts';
import type { NodeStart } from '../../raft/node.ts';
import type { Rules } from '../../raft/rules.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { NodeId } from '../../raft/types.ts';
import { Simulation } from '../../simulation/simulation.ts';
import type { SimulationState } from '../../simulation/simulationState.ts';
import type { RecordedCommand, RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { RunSetup } from '../../trace/run.ts';
import { failureOf, NodeFailure, type NodeHost } from '../host.ts';
import { CoreProgram, type NodeProgram, type ProgramChoice, programOf } from '../nodeProgram.ts';

// All nodes on this thread: for headless runs, for seeking, for hunting.

/** A host whose every call returns at once. The memory it gives is the node itself. */
export class InlineHost implements NodeHost {
  readonly #nodes = new Map<NodeId, RaftNode>();
  readonly #program: NodeProgram;

  constructor(program = programOf({ bugs: [] })) {
    this.#program = program;
  }

  /** A host whose nodes run this cluster's program. */
  static of(cluster: ProgramChoice): InlineHost {
    return new InlineHost(programOf(cluster));
  }

  start(start: NodeStart): RaftNode {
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

  step(id: NodeId, input: NodeInput): Outcome {
    try {
      return this.#program.step(this.memory(id), input);
    } catch (error) {
      throw this.#failed(id, error);
    }
  }

  /** One at a time is as fast here, and the memory is that after each. */
  steps(id: NodeId, inputs: readonly NodeInput[]): readonly Outcome[] {
    return inputs.slice(0, 1).map((input) => this.step(id, input));
  }

  memory(id: NodeId): RaftNode {
    return this.#nodes.get(id) ?? missing(`process ${id}`);
  }

  /** This thread doesn't go without this host. */
  idleLoss(): null {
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
    return failureOf(id, error);
  }
}

// Runs a simulation on this thread.

/** A run on this thread: what drives it asks both. */
export interface InlineRun {
  readonly simulation: Simulation;
  readonly host: InlineHost;
}

/** A run from its beginning, its processes started; they go by the rules of its cluster unless told otherwise. */
export function beginInline(setup: RunSetup, commands: readonly RecordedCommand[] = [], rules?: Rules): InlineRun {
  const simulation = Simulation.create(setup, commands);
  const host = rules === undefined ? InlineHost.of(setup.cluster) : new InlineHost(new CoreProgram(rules));
  for (const start of simulation.boot()) simulation.booted(start.id, host.start(start));
  return { simulation, host };
}

/** A simulation that goes on from `checkpoint` with its nodes on `host`. */
export function restoreInline(checkpoint: SimulationState, host: InlineHost, commands?: readonly RecordedCommand[]): Simulation {
  const simulation = Simulation.restore(checkpoint, commands);
  for (const { id, node } of checkpoint.slots) {
    if (node !== null) simulation.booted(id, host.adopt(node));
  }
  return simulation;
}

/** Carries out one event that is due by `until`; false when there is none. */
export function runOne(simulation: Simulation, host: InlineHost, until: VirtualMs): boolean {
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

/** Carries out every event up to and including virtual time `until`; gives their number. */
export function runUntil(simulation: Simulation, host: InlineHost, until: VirtualMs): number {
  let events = 0;
  while (runOne(simulation, host, until)) events += 1;
  return events;
}

/** Carries out events until there have been `count`, or none is left. */
export function runEvents(simulation: Simulation, host: InlineHost, count: EventId): void {
  while (simulation.eventCount < count && runOne(simulation, host, Infinity));
}

/** Records `command` and carries it out. @throws RangeError with a sentence when it can't be */
export function commandNow(simulation: Simulation, host: InlineHost, command: RunCommand): void {
  simulation.command(command);
  runOne(simulation, host, simulation.now);
}
