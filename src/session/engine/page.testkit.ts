// An engine and the page it answers, on one thread, for tests.

import { present } from '../../base/assert.ts';
import { finish, type Pieces } from '../../base/pieces.ts';
import { type NodeHost, ProcessLost } from '../../hosts/host.ts';
import { beginInline, InlineHost } from '../../hosts/inline/inlineHost.ts';
import { type NodeProgram, programOf } from '../../hosts/nodeProgram.ts';
import { cloneNode } from '../../raft/clone.ts';
import type { NodeInput, Outcome } from '../../raft/contract.ts';
import type { NodeStart } from '../../raft/node.ts';
import type { NodeCode, RaftNode } from '../../raft/state.ts';
import type { NodeId } from '../../raft/types.ts';
import type { Supposition } from '../../simulation/suppose.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import { type ClusterSetup, defaultDisk, freshCluster, type RunSetup } from '../../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';
import { TraceMarker } from '../../trace/traceMarks.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { ClusterState } from '../contract/cluster.ts';
import { type EngineUpdate, KnownRun } from '../contract/engineProtocol.ts';
import type { Foresight } from '../contract/foresight.ts';
import type { NodeFrame } from '../contract/frame.ts';
import { mergeUpdate } from '../page/engineCluster.ts';
import { bootCluster } from '../page/opening.ts';
import { Engine } from './engine.ts';
import { foresee } from './foreseeing.ts';
import type { History } from './history.ts';
import { replayPieces } from './replay.ts';

// A host on this thread whose memory is a mirror, as with node workers: for tests in which steps are done ahead of their turn.

export class MirrorHost implements NodeHost {
  readonly #nodes: InlineHost;
  readonly #mirrors = new Map<NodeId, RaftNode>();
  readonly #coming = new Map<NodeId, RaftNode[]>();
  /** Processes that are gone, and why. */
  readonly #lost = new Map<NodeId, string>();
  /** Processes that can't come up any more, and why. */
  readonly broken = new Map<NodeId, string>();

  constructor(cluster: Pick<ClusterSetup, 'bugs'> = { bugs: [] }) {
    // As in a node's worker, the code comes with the node.
    const core = programOf(cluster);
    const of = (code: NodeCode | undefined): NodeProgram => (code === undefined ? core : programOf({ ...cluster, code }));
    this.#nodes = new InlineHost({
      create: (start) => of(start.code).create(start),
      step: (node, input) => of(input.code ?? node.code).step(node, input),
    });
  }

  /** The process of `id` dies without a word: the next call fails. */
  lose(id: NodeId, reason: string): void {
    this.#lost.set(id, reason);
  }

  idleLoss(): ProcessLost | null {
    for (const [id, reason] of this.#lost) return new ProcessLost(id, reason);
    return null;
  }

  start(start: NodeStart): RaftNode {
    return this.#fresh(this.#nodes.start(start));
  }

  adopt(memory: RaftNode): RaftNode {
    return this.#fresh(this.#nodes.adopt(memory));
  }

  step(id: NodeId, input: NodeInput): Outcome {
    const reason = this.#lost.get(id);
    if (reason !== undefined) throw new ProcessLost(id, reason);
    const outcome = this.#nodes.step(id, input);
    present(this.#coming.get(id), id).push(cloneNode(this.#nodes.memory(id)));
    return outcome;
  }

  steps(id: NodeId, inputs: readonly NodeInput[]): readonly Outcome[] {
    return inputs.slice(0, 1).map((input) => this.step(id, input));
  }

  /** The processes that are up. */
  get running(): readonly NodeId[] {
    return [...this.#mirrors.keys()];
  }

  memory(id: NodeId): RaftNode {
    const mirror = present(this.#mirrors.get(id), id);
    const next = this.#coming.get(id)?.shift();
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

  #fresh(node: RaftNode): RaftNode {
    const reason = this.broken.get(node.id);
    if (reason !== undefined) throw new ProcessLost(node.id, reason);
    this.#lost.delete(node.id);
    const mirror = cloneNode(node);
    this.#mirrors.set(node.id, mirror);
    this.#coming.set(node.id, []);
    return mirror;
  }
}

/** Three nodes, latency 10–15 ms. */
export const trio: RunSetup = {
  seed: 3,
  cluster: freshCluster(3),
  network: { mode: 'timed', latencyMs: [10, 15], loss: 0, duplicate: 0, reorder: true },
  disk: defaultDisk,
};

/** What a page shows after the updates it was given. */
export class TestPage {
  host = new MirrorHost();
  #ticks = 0;
  readonly #here = new KnownRun();
  readonly #there = new KnownRun();
  // Every look at the engine's clock takes an eighth of a millisecond, so that a budget ends.
  readonly engine = new Engine(
    () => (this.host = new MirrorHost()),
    () => (this.#ticks += 0.125),
  );
  state: ClusterState = { ...bootCluster, setup: trio };

  take(update: EngineUpdate): EngineUpdate {
    // As if it came from another thread: nothing of the engine's is shared with the page.
    const copy = this.#there.hear(structuredClone(this.#here.tell(update)));
    this.state = { ...this.state, ...mergeUpdate(this.state, copy) };
    return copy;
  }

  async open(setup: RunSetup = trio): Promise<void> {
    this.take(await this.engine.open({ setup }));
  }

  /** Gives one command. */
  async command(command: RunCommand, time: VirtualMs): Promise<EngineUpdate> {
    return this.take(await this.engine.commands([{ command, time }]));
  }

  /** What each would do at virtual time `time` of the moment that is shown. */
  foresee(what: readonly Supposition[], time: VirtualMs): (Foresight | null)[] {
    return what.map((each) => foresee(this.engine.simulation, each, time));
  }

  async play(until: number): Promise<void> {
    this.take(await this.engine.advance(until, Infinity));
  }

  /** Makes the run again on one thread and compares the traces. */
  verify(): Verified {
    const { engine } = this;
    return finish(compareTraces(engine.played().setup, engine.history));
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

// Proof that a run is a pure function of its seed, its cluster and its commands: what the workers made, made again on one thread.

export interface Verified {
  /** Of the trace as the node workers made it: the mark of all events, and the hash of the newest, of which every word is at hand. */
  readonly workers: string;
  /** Of the same run, replayed on one thread. */
  readonly inline: string;
  readonly events: EventId;
}

/** Looks at the whole history. */
export function* compareTraces(setup: RunSetup, history: History): Pieces<WorkProgress, Verified> {
  const events = history.endEvents;
  const [marker, made, again] = [new TraceMarker(), createTraceHash(), createTraceHash()];
  for (const event of history.newest) hashEvent(made, event);
  const first = history.newest[0]?.id ?? Infinity;
  const { simulation, host } = beginInline(setup, history.commands);
  simulation.onEvent((event) => {
    marker.add(event);
    if (event.id >= first) hashEvent(again, event);
  });
  yield* replayPieces(simulation, host, { events, time: Infinity });
  return { workers: `${history.marker.mark} ${traceDigest(made)}`, inline: `${marker.mark} ${traceDigest(again)}`, events };
}
