/** A node's place in the simulated cluster: its process, its disk, its clock, and what waits for it. */
import type { Prng } from '../base/prng.ts';
import { cloneNode } from '../raft/clone.ts';
import type { NodeStart } from '../raft/node.ts';
import type { NodeCode, RaftNode } from '../raft/state.ts';
import type { LocalMs, LogIndex, NodeId, RequestId } from '../raft/types.ts';
import type { RequestCommand, Slowness, Stall } from '../trace/command.ts';
import type { Disk, Envelope, ObservedNode } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/names.ts';
import { freshNode, type ClusterSetup, type PreparedNode, type RunSetup } from '../trace/run.ts';
import { cloneDisk, localTime, type NodeClock, preparedDisk, trueClock, type WriteUnderWay } from './clock.ts';
import { processPrng } from './streams.ts';
import type { CodeSlip } from '../trace/code.ts';

/** What a paused process finds when it goes on. */
export type InboxItem =
  | { readonly kind: 'message'; readonly envelope: Envelope }
  | { readonly kind: 'disk'; readonly done: WriteUnderWay }
  | { readonly kind: 'clock' }
  | { readonly kind: 'request'; readonly request: RequestId; readonly command: RequestCommand };

/** How a slow node stands. */
export interface SlowState {
  readonly settings: Slowness;
  /** Why its process stands still now; null: it runs, is down, or was paused by hand. */
  stall: Stall | null;
  /** When it next pauses, and when the machine next gives the processor to others. */
  pauseAt: VirtualMs;
  busyAt: VirtualMs;
  /** The event that made it slow. */
  readonly since: EventId;
  readonly prng: Prng;
}

export interface Slot extends ObservedNode {
  readonly id: NodeId;
  readonly position: number;
  status: 'up' | 'paused' | 'down';
  error: string | null;
  slip?: CodeSlip;
  /** The process's memory, or a mirror of it; null when down. */
  node: RaftNode | null;
  disk: Disk;
  clockRate: number;
  clock: NodeClock;
  slow: SlowState | null;
  writes: WriteUnderWay[];
  inbox: InboxItem[];
  /** The node's own deadline, and the event that set it. */
  deadline: LocalMs | null;
  deadlineCause: EventId | null;
  /** When the timer fires, or a stall begins or ends, in virtual time; Infinity: never (no deadline, paused, down, manual mode). */
  wakeAt: VirtualMs;
  /** Counts the process's lives, so that each draws other random numbers. */
  life: number;
  /** What a command has given it to run. `isCodeNew`: its process doesn't know yet. */
  code?: NodeCode;
  isCodeNew?: boolean;
}

/** The cluster's slots as `setup` prepares them; nodes that are to be up have no process yet. */
export function createSlots(setup: RunSetup): Slot[] {
  return setup.cluster.nodes.map(createSlot);
}

/** The slot of a node that joins a running cluster: up, with an empty disk. */
export function addedSlot(id: NodeId, position: number): Slot {
  return createSlot(freshNode(id), position);
}

function createSlot(prepared: PreparedNode, position: number): Slot {
  return {
    id: prepared.id,
    position,
    status: prepared.up ? 'up' : 'down',
    error: null,
    node: null,
    disk: preparedDisk(prepared),
    clockRate: 1,
    clock: trueClock(),
    slow: null,
    writes: [],
    inbox: [],
    deadline: null,
    deadlineCause: null,
    wakeAt: Infinity,
    life: 0,
  };
}

/** A copy that goes on by itself; entries, messages and commands are shared, as they never change. */
export function cloneSlot(slot: Slot): Slot {
  return {
    ...slot,
    node: slot.node === null ? null : cloneNode(slot.node),
    disk: cloneDisk(slot.disk),
    clock: { ...slot.clock },
    slow: slot.slow && { ...slot.slow, prng: { ...slot.slow.prng } },
    writes: slot.writes.map((write) => ({ ...write, gated: write.gated.slice() })),
    inbox: slot.inbox.slice(),
  };
}

/** What the slot's next process starts from. Every life draws from its own random stream. */
export function nodeStart(setup: RunSetup, slot: Slot, now: VirtualMs, commitIndex: LogIndex): NodeStart {
  const { cluster, seed } = setup;
  const code = codeOf(cluster, slot);
  return {
    id: slot.id,
    options: cluster.options,
    config: { voters: cluster.voters, votersOutgoing: [], learners: cluster.learners },
    disk: slot.disk,
    commitIndex,
    restarted: slot.life > 0,
    prng: processPrng(seed, slot.position, slot.life),
    now: localTime(slot.clock, now),
    ...(code && { code }),
  };
}

/** What the slot's process runs, or will when it starts; undefined: the core. */
export function codeOf({ code }: ClusterSetup, slot: Slot): NodeCode | undefined {
  if (code === undefined || slot.code !== undefined) return slot.code;
  const { nodes, ...own } = code;
  return nodes?.includes(slot.id) === false ? undefined : own;
}
