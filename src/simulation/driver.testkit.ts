/** Runs a simulation with its nodes in the same thread, for the tests of this folder. They can't use src/hosts, which is a higher layer. */
import { cloneNode } from '../raft/clone.ts';
import { createNode, stepRaftNode } from '../raft/node.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { MessageType } from '../raft/messages.ts';
import type { RaftNode } from '../raft/state.ts';
import type { DictCommand, NodeId, RequestId } from '../raft/types.ts';
import type { RecordedCommand, RunCommand } from '../trace/command.ts';
import type { Envelope, TraceEvent } from '../trace/event.ts';
import type { VirtualMs } from '../trace/ids.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup, type RunSetup } from '../trace/run.ts';
import { Simulation } from './simulation.ts';

/** Builds a run setup for tests. By default it has three fresh nodes, the default network and disk, and seed 1. */
export function testRunSetup(
  options: {
    readonly size?: number;
    readonly seed?: number;
    readonly cluster?: RunSetup['cluster'];
    readonly network?: Partial<RunSetup['network']>;
    readonly disk?: RunSetup['disk'];
  } = {},
): RunSetup {
  return {
    seed: options.seed ?? 1,
    cluster: options.cluster ?? emptyClusterSetup(options.size ?? 3),
    network: { ...defaultNetworkSettings, ...options.network },
    disk: options.disk ?? defaultDiskSettings,
  };
}

/** Steps a simulation and its nodes synchronously, and collects the events for a test to inspect. */
export class SimulationDriver {
  readonly simulation: Simulation;
  readonly events: TraceEvent[] = [];
  readonly #nodes = new Map<NodeId, RaftNode>();
  readonly #rules: Rules;

  /** Starts a run from a setup and `commands`, or continues a restored simulation. */
  constructor(from: RunSetup | Simulation, commands: readonly RecordedCommand[] = [], rules: Rules = paperRules) {
    this.simulation = from instanceof Simulation ? from : Simulation.create(from, commands);
    this.#rules = rules;
    this.simulation.onEvent((event) => this.events.push(event));
    if (from instanceof Simulation) {
      for (const { id, node } of from.observed) if (node !== null) this.#nodes.set(id, cloneNode(node as RaftNode));
      return;
    }
    for (const start of this.simulation.initialStarts()) {
      const node = createNode(start, rules);
      this.#nodes.set(start.id, node);
      this.simulation.attachNode(start.id, node);
    }
  }

  /** Processes the next event. Returns false if none is due by `until`. */
  step(until: VirtualMs): boolean {
    const work = this.simulation.next(until);
    if (work === null) return false;
    if (work.op === 'none' || work.op === 'stop') {
      if (work.op === 'stop') this.#nodes.delete(work.id);
      this.simulation.complete(null, null);
      return true;
    }
    try {
      if (work.op === 'start') {
        const node = createNode(work.start, this.#rules);
        this.#nodes.set(work.start.id, node);
        this.simulation.complete(null, node);
      } else {
        const node = this.node(work.id);
        this.simulation.complete(stepRaftNode(node, work.input, this.#rules), node);
      }
    } catch (error) {
      this.simulation.fail(error instanceof Error ? error.message : String(error));
    }
    return true;
  }

  /** Processes all events up to virtual time `until`, and returns them. */
  runUntil(until: VirtualMs): TraceEvent[] {
    const from = this.events.length;
    while (this.step(until));
    return this.events.slice(from);
  }

  /** Runs for `ms` of virtual time, and returns the events. */
  runFor(ms: number): TraceEvent[] {
    return this.runUntil(this.simulation.now + ms);
  }

  /**
   * Executes `command` immediately and returns its event.
   * @throws RangeError if the command is refused
   */
  apply(command: RunCommand): TraceEvent {
    this.simulation.recordCommand(command);
    this.step(this.simulation.now);
    const event = this.events.at(-1);
    if (event === undefined) throw new Error('no event');
    return event;
  }

  /** Proposes `command` to node `to`, and returns the id of the request. */
  propose(to: NodeId, command: DictCommand | null): RequestId {
    this.apply({ type: 'propose', to, command });
    return this.simulation.requests.length;
  }

  /**
   * Runs until a node is leader, and returns its name.
   * @throws Error if there is no leader within `ms`
   */
  runUntilLeader(ms = 5000): NodeId {
    const until = this.simulation.now + ms;
    for (;;) {
      const leader = this.simulation.observed.find(({ node }) => node?.role === 'leader');
      if (leader !== undefined) return leader.id;
      if (!this.step(until)) throw new Error(`no leader within ${ms} ms`);
    }
  }

  node(id: NodeId): RaftNode {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`${id} is not running`);
    return node;
  }

  observed(id: NodeId): Simulation['observed'][number] {
    const found = this.simulation.observed.find((each) => each.id === id);
    if (found === undefined) throw new Error(`no node ${id}`);
    return found;
  }

  /** Returns the messages in flight, optionally filtered by type, sender and receiver. */
  inFlight(options: { type?: MessageType; from?: NodeId; to?: NodeId } = {}): Envelope[] {
    return this.simulation
      .inFlight()
      .filter(
        ({ message }) =>
          (options.type === undefined || message.type === options.type) &&
          (options.from === undefined || message.from === options.from) &&
          (options.to === undefined || message.to === options.to),
      );
  }
}
