/**
 * Defines a slot: everything that the simulation stores about one node, including what outlives its process, such as its disk and
 * clock.
 */
import type { Prng } from '../base/prng.ts';
import { cloneNode } from '../raft/clone.ts';
import type { NodeStartParams } from '../raft/node.ts';
import type { NodeUserCode, RaftNode } from '../raft/state.ts';
import type { Configuration, LocalMs, LogIndex, NodeId, RequestId } from '../raft/types.ts';
import type { ClientRequestCommand, NodeSlownessSettings, NodeStallPeriod } from '../trace/command.ts';
import type { Disk, Envelope, ReadonlyNodeView } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/ids.ts';
import { emptyInitialNode, type ClusterSetup, type InitialNodeState, type RunSetup } from '../trace/run.ts';
import { toLocalTime, type NodeClock, createDriftFreeClock } from './clock.ts';
import { cloneDisk, createInitialDisk, type DiskBeforeWrite, type InFlightDiskWrite } from './disk.ts';
import { nodeProcessPrng } from './prngStreams.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import { optionsOfNode, overridesOf, type NodeOverrides } from '../trace/nodeOverrides.ts';
import type { DiskChange, NodeDiskMode } from '../trace/diskCommand.ts';

/** An input that arrived while a node was paused, and waits until the node resumes. */
export type PausedNodeInboxItem =
  | { readonly kind: 'message'; readonly envelope: Envelope }
  | { readonly kind: 'disk'; readonly done: InFlightDiskWrite }
  | { readonly kind: 'clock' }
  | { readonly kind: 'request'; readonly request: RequestId; readonly command: ClientRequestCommand };

/** The state of a node that has been made slow: its settings, its current stall, and when the next stalls begin. */
export interface SlowNodeState {
  readonly settings: NodeSlownessSettings;
  /** The current stall. Null if the process is running, down, or paused by a command. */
  stall: NodeStallPeriod | null;
  /** The start of the next periodic pause. `busyAt` is the next time that other programs take the processor. */
  pauseAt: VirtualMs;
  busyAt: VirtualMs;
  /** The event that made the node slow. */
  readonly since: EventId;
  readonly prng: Prng;
}

/** The simulation's mutable record of one node: its process, disk, clock, pending writes, inbox and timer. */
export interface SimulatedNode extends ReadonlyNodeView {
  readonly id: NodeId;
  readonly position: number;
  status: 'up' | 'paused' | 'down';
  error: string | null;
  slip?: Diagnostic;
  /** The in-memory state of the process, or a mirror of it if the node runs in a worker. Null while the node is down. */
  node: RaftNode | null;
  disk: Disk;
  diskMode?: NodeDiskMode;
  isDiskChanged?: boolean;
  lastDiskChange?: DiskChange;
  /** The disk before each of its newest writes, oldest first. */
  undoableWrites: DiskBeforeWrite[];
  isReplacement?: true;
  predecessorIndex?: LogIndex;
  clockRate: number;
  clock: NodeClock;
  slow: SlowNodeState | null;
  writes: InFlightDiskWrite[];
  inbox: PausedNodeInboxItem[];
  /** The node's next deadline on its own clock. `deadlineCause` is the event that set it. */
  deadline: LocalMs | null;
  deadlineCause: EventId | null;
  /**
   * The virtual time at which the timer fires, or a stall begins or ends. Infinity if neither is scheduled, as when the node is
   * down or the mode is manual.
   */
  wakeAt: VirtualMs;
  /** The number of times that the process has died. Each incarnation gets its own random stream. */
  incarnation: number;
  /** User code assigned by a `code` command. `isCodeNew` is true until the process has received it. */
  code?: NodeUserCode;
  isCodeNew?: boolean;
  /** A peer whose earlier options may have let it break this node's lease, and the local time by which any such lease has ended. */
  unsafeLease?: { readonly peer: NodeId; readonly until: LocalMs };
}

export function failsNextWrite({ diskMode, writes }: SimulatedNode): boolean {
  return diskMode === 'full' || writes.some(({ fails }) => fails);
}

/**
 * Creates the simulation's record (slot) for each node in the run's starting configuration `setup`. Nodes that start up have no
 * process until the `NodeHost` boots them.
 */
export function createSimulatedNodes(setup: RunSetup): SimulatedNode[] {
  return setup.cluster.nodes.map(createSlot);
}

/** Creates the simulation's record (slot) for a node that joins a running cluster: up, with an empty disk. */
export function createJoiningSimulatedNode(id: NodeId, position: number, overrides: NodeOverrides): SimulatedNode {
  return createSlot({ ...emptyInitialNode(id), ...overridesOf(overrides) }, position);
}

function createSlot(prepared: InitialNodeState, position: number): SimulatedNode {
  return {
    id: prepared.id,
    position,
    status: prepared.up ? 'up' : 'down',
    error: null,
    node: null,
    disk: createInitialDisk(prepared),
    clockRate: 1,
    clock: createDriftFreeClock(),
    slow: null,
    writes: [],
    undoableWrites: [],
    inbox: [],
    deadline: null,
    deadlineCause: null,
    wakeAt: Infinity,
    incarnation: 0,
    ...overridesOf(prepared),
  };
}

/**
 * Returns a copy of `slot`, the simulation's record of one node, that can be changed without affecting the original. Entries,
 * messages and commands are immutable, and shared.
 */
export function cloneSimulatedNode(slot: SimulatedNode): SimulatedNode {
  return {
    ...slot,
    node: slot.node === null ? null : cloneNode(slot.node),
    disk: cloneDisk(slot.disk),
    clock: { ...slot.clock },
    slow: slot.slow && { ...slot.slow, prng: { ...slot.slow.prng } },
    writes: slot.writes.map((write) => ({ ...write, gated: write.gated.slice() })),
    inbox: slot.inbox.slice(),
    undoableWrites: slot.undoableWrites.slice(),
  };
}

/**
 * Returns the parameters for starting the next process of the simulated node in `slot`, with a random number stream specific to
 * that process.
 */
export function nodeStartParamsOf(setup: RunSetup, slot: SimulatedNode, now: VirtualMs, commitIndex: LogIndex): NodeStartParams {
  const { cluster, seed } = setup;
  const code = userCodeOfNode(cluster, slot);
  return {
    id: slot.id,
    options: optionsOfNode(cluster, slot),
    ...(slot.bugs && { bugs: slot.bugs }),
    config: bootConfigOfNode(cluster, slot),
    ...(slot.predecessorIndex !== undefined && { predecessorIndex: slot.predecessorIndex }),
    disk: slot.disk,
    commitIndex,
    restarted: slot.incarnation > 0,
    prng: nodeProcessPrng(seed, slot.position, slot.incarnation),
    now: toLocalTime(slot.clock, now),
    ...(code && { code }),
  };
}

/** Returns the configuration that a node uses until its log or snapshot has one. */
export function bootConfigOfNode(cluster: ClusterSetup, { isReplacement }: ReadonlyNodeView): Configuration {
  const { voters, learners } = isReplacement ? { voters: [], learners: [] } : cluster;
  return { voters, votersOutgoing: [], learners };
}

/** Returns the user code that the node runs, or will run when it starts. Undefined if it runs the built-in implementation. */
export function userCodeOfNode({ code }: ClusterSetup, slot: SimulatedNode): NodeUserCode | undefined {
  if (code === undefined || slot.code !== undefined) return slot.code;
  const { nodes, ...nodeCode } = code;
  return nodes?.includes(slot.id) === false ? undefined : nodeCode;
}
