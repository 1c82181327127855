// Test helpers that run an engine and a minimal page on one thread.

import { assertDefined } from '../../base/assert.ts';
import { runToCompletion, type Resumable } from '../../base/resumable.ts';
import { type NodeHost, ProcessLost } from '../../hosts/host.ts';
import { startSameThreadRun, SameThreadHost } from '../../hosts/inline/sameThreadHost.ts';
import { type NodeProgram, createNodeProgram } from '../../hosts/nodeProgram.ts';
import { cloneNode } from '../../raft/clone.ts';
import type { NodeInput, NodeStepEffects } from '../../raft/contract.ts';
import type { NodeStartParams } from '../../raft/node.ts';
import type { NodeUserCode, RaftNode } from '../../raft/state.ts';
import type { NodeId } from '../../raft/types.ts';
import type { HypotheticalInput } from '../../simulation/hypothetical.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import { type ClusterSetup, defaultDiskSettings, emptyClusterSetup, type RunSetup } from '../../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';
import { TraceChecksummer } from '../../trace/traceChecksums.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type { EngineUpdate } from '../contract/engineProtocol.ts';
import { EngineUpdateCodec } from '../contract/updateCodec.ts';
import type { DryRunResult } from '../contract/dryRun.ts';
import type { NodeFrame } from '../contract/frame.ts';
import { mergeEngineUpdate } from '../page/engineCluster.ts';
import { initialClusterState } from '../page/initialRun.ts';
import { Engine } from './engine.ts';
import { dryRunHypotheticalInput } from './dryRun.ts';
import type { BranchHistory } from './history.ts';
import { replayResumably } from './replay.ts';

/**
 * A node host for tests that runs on this thread but, like the worker host, exposes only a mirrored copy of each node's memory.
 * It can run steps ahead of their turn and simulate dying workers.
 */
export class MirrorHost implements NodeHost {
  readonly #nodes: SameThreadHost;
  readonly #mirrors = new Map<NodeId, RaftNode>();
  readonly #pendingStates = new Map<NodeId, RaftNode[]>();
  /** Nodes whose process has died, with the reason. */
  readonly #lost = new Map<NodeId, string>();
  /** Nodes whose process fails to start, with the reason. */
  readonly broken = new Map<NodeId, string>();

  constructor(cluster: Pick<ClusterSetup, 'bugs'> = { bugs: [] }) {
    // As in a node worker, each node carries its own code.
    const core = createNodeProgram(cluster);
    const of = (code: NodeUserCode | undefined): NodeProgram => (code === undefined ? core : createNodeProgram({ ...cluster, code }));
    this.#nodes = new SameThreadHost({
      create: (start) => of(start.code).create(start),
      step: (node, input) => of(input.code ?? node.code).step(node, input),
    });
  }

  /** Kills the process of node `id` silently, so that the next call to it fails. */
  lose(id: NodeId, reason: string): void {
    this.#lost.set(id, reason);
  }

  lostWhileIdle(): ProcessLost | null {
    for (const [id, reason] of this.#lost) return new ProcessLost(id, reason);
    return null;
  }

  start(start: NodeStartParams): RaftNode {
    return this.#createMirror(this.#nodes.start(start));
  }

  adopt(memory: RaftNode): RaftNode {
    return this.#createMirror(this.#nodes.adopt(memory));
  }

  step(id: NodeId, input: NodeInput): NodeStepEffects {
    const reason = this.#lost.get(id);
    if (reason !== undefined) throw new ProcessLost(id, reason);
    const outcome = this.#nodes.step(id, input);
    assertDefined(this.#pendingStates.get(id), id).push(cloneNode(this.#nodes.memory(id)));
    return outcome;
  }

  steps(id: NodeId, inputs: readonly NodeInput[]): readonly NodeStepEffects[] {
    return inputs.slice(0, 1).map((input) => this.step(id, input));
  }

  /** The ids of the nodes whose process is running. */
  get running(): readonly NodeId[] {
    return [...this.#mirrors.keys()];
  }

  memory(id: NodeId): RaftNode {
    const mirror = assertDefined(this.#mirrors.get(id), id);
    const next = this.#pendingStates.get(id)?.shift();
    return next === undefined ? mirror : Object.assign(mirror, next);
  }

  stop(id: NodeId): void {
    this.#lost.delete(id);
    this.#nodes.stop(id);
    this.#mirrors.delete(id);
  }

  dispose(): void {
    this.#nodes.dispose();
    this.#mirrors.clear();
  }

  #createMirror(node: RaftNode): RaftNode {
    const reason = this.broken.get(node.id);
    if (reason !== undefined) throw new ProcessLost(node.id, reason);
    this.#lost.delete(node.id);
    const mirror = cloneNode(node);
    this.#mirrors.set(node.id, mirror);
    this.#pendingStates.set(node.id, []);
    return mirror;
  }
}

/** A test setup with three nodes and a latency of 10–15 ms. */
export const threeNodeSetup: RunSetup = {
  seed: 3,
  cluster: emptyClusterSetup(3),
  network: { mode: 'timed', latencyMs: [10, 15], loss: 0, duplicate: 0, reorder: true },
  disk: defaultDiskSettings,
};

/** An engine together with the cluster state that a page would build from its updates, for tests. */
export class TestPage {
  host = new MirrorHost();
  #ticks = 0;
  readonly #engineSide = new EngineUpdateCodec();
  readonly #pageSide = new EngineUpdateCodec();
  // Each reading of the clock advances it by 1/8 ms, so that time budgets run out deterministically.
  readonly engine = new Engine(
    ({ bugs }) => (this.host = new MirrorHost({ bugs })),
    () => (this.#ticks += 0.125),
  );
  state: ClusterState = { ...initialClusterState, setup: threeNodeSetup };

  applyUpdate(update: EngineUpdate): EngineUpdate {
    // Clone the update as if it had crossed threads, so that page and engine share no objects.
    const copy = this.#pageSide.decode(structuredClone(this.#engineSide.encode(update)));
    this.state = { ...this.state, ...mergeEngineUpdate(this.state, copy) };
    return copy;
  }

  async open(setup: RunSetup = threeNodeSetup): Promise<void> {
    this.applyUpdate(await this.engine.open({ setup }));
  }

  /** Applies one command at virtual time `time`. */
  async command(command: RunCommand, time: VirtualMs): Promise<EngineUpdate> {
    return this.applyUpdate(await this.engine.applyCommands([{ command, time }]));
  }

  /** Dry-runs each input on the state at the cursor, at virtual time `time`. */
  dryRun(what: readonly HypotheticalInput[], time: VirtualMs): (DryRunResult | null)[] {
    return what.map((each) => dryRunHypotheticalInput(this.engine.simulation, each, time));
  }

  async play(until: number): Promise<void> {
    this.applyUpdate(await this.engine.advance(until, Infinity));
  }

  /** Replays the run on one thread, and returns the hashes of both traces for comparison. */
  verify(): TraceComparison {
    const { engine } = this;
    return runToCompletion(compareTraces(engine.playedRun().setup, engine.history));
  }

  node(id: string): NodeFrame {
    const found = this.state.frame.nodes.find((node) => node.id === id);
    if (found === undefined) throw new Error(`no node ${id}`);
    return found;
  }

  get leader(): NodeFrame {
    const found = this.state.frame.nodes.find(({ role }) => role === 'leader');
    if (found === undefined) throw new Error('nobody leads');
    return found;
  }

  get ids(): number[] {
    return this.state.events.map(({ id }) => id);
  }
}

/**
 * The hashes of a run's original trace and of its replay. They are equal if the run is a pure function of its seed, cluster and
 * commands.
 */
export interface TraceComparison {
  /** Hashes of the original trace: a running hash of all events, then a full hash of the recent events that are still in memory. */
  readonly workers: string;
  /** The same two hashes for the replay on one thread. */
  readonly inline: string;
  readonly events: EventId;
}

/** Replays an entire branch on this thread, and returns the hashes of the original and the replayed trace. */
export function* compareTraces(setup: RunSetup, history: BranchHistory): Resumable<WorkProgress, TraceComparison> {
  const events = history.endEvents;
  const [marker, made, again] = [new TraceChecksummer(), createTraceHash(), createTraceHash()];
  for (const event of history.recentEvents) hashEvent(made, event);
  const first = history.recentEvents[0]?.id ?? Infinity;
  const { simulation, host } = startSameThreadRun(setup, history.commands);
  simulation.onEvent((event) => {
    marker.add(event);
    if (event.id >= first) hashEvent(again, event);
  });
  yield* replayResumably(simulation, host, { events, time: Infinity });
  return { workers: `${history.marker.checksum} ${traceDigest(made)}`, inline: `${marker.checksum} ${traceDigest(again)}`, events };
}
