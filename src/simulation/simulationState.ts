/** The whole state of a simulation, as plain data that can be copied. */
import { present } from '../base/assert.ts';
import type { Prng } from '../base/prng.ts';
import type { NodeId, RequestId } from '../raft/types.ts';
import type { ClientOperation } from '../trace/client.ts';
import type { DiskSettings, RecordedCommand, RequestCommand } from '../trace/command.ts';
import type { Envelope, RequestRecord } from '../trace/event.ts';
import type { EventId, MessageId, VirtualMs } from '../trace/names.ts';
import type { RunSetup } from '../trace/run.ts';
import { cloneClient, type Client } from './clientActor.ts';
import type { WriteUnderWay } from './clock.ts';
import { cloneNetwork, createNetwork, type Network } from './network.ts';
import { cloneSlot, createSlots, type Slot } from './slots.ts';
import { diskPrng } from './streams.ts';

/** When something is due, and for the slot at which position; `seq` is the order of queueing, which decides among equal times. */
interface Due {
  readonly time: VirtualMs;
  readonly seq: number;
  readonly position: number;
}

/** What is due. Flat, as one is made for every message and every write. */
export type QueueItem = Due &
  (
    | /** `arrived` has waited in the inbox of a paused process: the network has no say in it any more. */
      { readonly kind: 'message'; readonly envelope: Envelope; readonly arrived: boolean }
    /** `done` is already durable if the process was paused when it became so. */
    | { readonly kind: 'disk'; readonly done: WriteUnderWay; readonly durable: boolean }
    | { readonly kind: 'request'; readonly request: RequestId; readonly command: RequestCommand }
    /** The node's clock was moved by hand. */
    | { readonly kind: 'clock' }
  );

export interface SimulationState {
  readonly setup: RunSetup;
  now: VirtualMs;
  eventCount: EventId;
  nextSeq: number;
  /** Events since virtual time moved, or since the last command of the run. */
  instantEvents: number;
  slots: Slot[];
  network: Network;
  disk: DiskSettings;
  diskPrng: Prng;
  queue: QueueItem[];
  /** Messages under way that wait until somebody delivers them, by their ids. The others are queued. */
  held: Map<MessageId, Envelope>;
  /** In the order in which they began. */
  clients: Client[];
  /** Every operation of a client, oldest first. */
  operations: ClientOperation[];
  /** By id − 1. */
  requests: RequestRecord[];
  /** Every command of the run; those below `nextCommand` have taken effect. */
  commands: RecordedCommand[];
  nextCommand: number;
  /** Commands, by their place in `commands`, that came while something else was still due in their instant. */
  amid: number[];
}

/** The state before anything has happened; `commands` are what a recorded run will do. */
export function createState(setup: RunSetup, commands: readonly RecordedCommand[]): SimulationState {
  const ids = setup.cluster.nodes.map((node) => node.id);
  return {
    setup,
    now: 0,
    eventCount: 0,
    nextSeq: 1,
    instantEvents: 0,
    slots: createSlots(setup),
    network: createNetwork(ids, setup.network, setup.seed),
    disk: setup.disk,
    diskPrng: diskPrng(setup.seed),
    queue: [],
    held: new Map(),
    clients: [],
    operations: [],
    requests: [],
    commands: commands.slice(),
    nextCommand: 0,
    amid: [],
  };
}

/** A copy that goes on by itself; what never changes is shared. */
export function cloneState(state: SimulationState): SimulationState {
  const slots = state.slots.map(cloneSlot);
  const copies = new Map<WriteUnderWay, WriteUnderWay>();
  slots.forEach(({ writes }, i) => {
    writes.forEach((write, j) => copies.set(present(state.slots[i]?.writes[j], 'the write it is a copy of'), write));
  });
  return {
    ...state,
    slots,
    network: cloneNetwork(state.network),
    diskPrng: { ...state.diskPrng },
    queue: state.queue.map((item) => cloneItem(item, copies)),
    held: new Map(state.held),
    clients: state.clients.map(cloneClient),
    operations: state.operations.slice(),
    requests: state.requests.slice(),
    commands: state.commands.slice(),
    amid: state.amid.slice(),
  };
}

/**
 * A write under way stands in its slot and in the queue, and messages are still
 * added to it: both places of a copy have to hold the same one. The rest never changes.
 */
function cloneItem(item: QueueItem, copies: ReadonlyMap<WriteUnderWay, WriteUnderWay>): QueueItem {
  if (item.kind !== 'disk' || item.durable) return item;
  return { ...item, done: present(copies.get(item.done), 'a write under way') };
}

/** The slot of a node of this cluster. @throws if there is none of that name */
export function slotOf(state: SimulationState, id: NodeId): Slot {
  const slot = state.slots.find((candidate) => candidate.id === id);
  if (slot === undefined) throw new RangeError(`no node ${id} in this cluster`);
  return slot;
}
