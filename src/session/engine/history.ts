// What is kept of a run so that any moment of it can be shown again: the
// commands, checkpoints to go on from, and the newest events. All other events
// are made again from a checkpoint (replay.ts): holding them would cost
// more time, in garbage collection, than the simulation itself.

import type { Checker } from '../../checking/checker.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { Entry, Log } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { SimulationState } from '../../simulation/simulationState.ts';
import type { Slot } from '../../simulation/slots.ts';
import type { RecordedCommand, RunCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import { TraceMarker } from '../../trace/traceMarks.ts';
import type { NodeChange } from '../contract/foresight.ts';
import { changesFrom, type RunSegment } from '../contract/runUpdates.ts';
import type { FigureCounter } from './figureCounter.ts';

// The state of a checkpoint, with its long lists in pieces. Logs and requests grow at their end, and every node holds the same entries:
// what stands in one list stands in most others, there and in the checkpoints before, and is kept once.

const PIECE = 128;

type Dict = RaftNode['dict'];

/** A list in pieces that may be shared. */
type ListPieces<T> = readonly (readonly T[])[];

/** Knows the pieces of many lists. */
export class SharedPieces {
  /** By a piece's last item, so that it goes when its items go. */
  readonly #pieces = new WeakMap<object, readonly object[]>();

  /**
   * `list` in pieces, each of which is one that is here already where there is an equal one; the same for all of them
   * together, so equal lists are one. O(list), and what is new of it is copied.
   */
  put<T extends object>(list: readonly T[]): ListPieces<T> {
    const pieces: (readonly T[])[] = [];
    for (let from = 0; from < list.length; from += PIECE) pieces.push(this.#piece(list, from, Math.min(from + PIECE, list.length)));
    return pieces.length === 0 ? pieces : this.#piece(pieces, 0, pieces.length);
  }

  #piece<T extends object>(list: readonly T[], from: number, to: number): readonly T[] {
    const last = list[to - 1];
    const known = last === undefined ? undefined : this.#pieces.get(last);
    if (known !== undefined && isPieceOf(known, list, from, to)) return known;
    const piece = list.slice(from, to);
    if (last !== undefined) this.#pieces.set(last, piece);
    return piece;
  }
}

function isPieceOf<T extends object>(piece: readonly object[], list: readonly T[], from: number, to: number): piece is readonly T[] {
  if (piece.length !== to - from) return false;
  for (let i = 0; i < piece.length; i += 1) if (piece[i] !== list[from + i]) return false;
  return true;
}

/** How much there is to copy in `state`: entries in logs and dicts, requests, commands. */
function sizeOf({ slots, requests, operations, commands }: SimulationState): number {
  const ofSlot = ({ node, disk }: Slot): number => disk.log.entries.length + (node === null ? 0 : node.log.entries.length + node.dict.size);
  return slots.reduce((sum, slot) => sum + ofSlot(slot), requests.length + operations.length + commands.length);
}

/**
 * Keeps `state`, which nobody else may use any more. What it gives is the whole state, as it was, to be copied before
 * anything of it is changed: where nodes have the same log or dict, it is one.
 */
export function keepState(state: SimulationState, pieces: SharedPieces): () => SimulationState {
  const { slots } = state;
  shareDicts(slots);
  const memories = slots.map(({ node }) => (node === null ? undefined : pieces.put(node.log.entries)));
  const disks = slots.map(({ disk }) => pieces.put(disk.log.entries));
  const requests = pieces.put(state.requests);
  const operations = pieces.put(state.operations);
  const commands = pieces.put(state.commands);
  for (const { node, disk } of slots) {
    if (node !== null) node.log.entries = [];
    disk.log.entries = [];
  }
  const bare = { ...state, requests: [], operations: [], commands: [] };
  return () => {
    const logs = new Map<ListPieces<Entry>, Entry[]>();
    const whole = (log: Log, pieces: ListPieces<Entry> = []): Log => {
      const entries = logs.get(pieces) ?? joined(pieces);
      logs.set(pieces, entries);
      return { ...log, entries };
    };
    return {
      ...bare,
      slots: slots.map((slot, at) => ({
        ...slot,
        node: slot.node === null ? null : { ...slot.node, log: whole(slot.node.log, memories[at]) },
        disk: { ...slot.disk, log: whole(slot.disk.log, disks[at]) },
      })),
      requests: joined(requests),
      operations: joined(operations),
      commands: joined(commands),
    };
  };
}

function shareDicts(slots: readonly Slot[]): void {
  const known: Dict[] = [];
  for (const { node } of slots) {
    if (node === null) continue;
    const same = known.find((dict) => isSame(dict, node.dict));
    if (same === undefined) known.push(node.dict);
    else node.dict = same;
  }
}

/** In the same order, too: a snapshot's text has it. */
function isSame(a: Dict, b: Dict): boolean {
  if (a.size !== b.size) return false;
  const others = b.entries();
  for (const [key, value] of a) {
    const other = others.next().value;
    if (other?.[0] !== key || other[1] !== value) return false;
  }
  return true;
}

/** Several times as fast as `flat`. */
function joined<T>(pieces: ListPieces<T>): T[] {
  return ([] as T[]).concat(...pieces);
}

/** The least distance between checkpoints. */
const CHECKPOINT_EVENTS = 4000;
/** A checkpoint is copied whole, so they are further apart where there is more to copy. */
const ITEMS_PER_EVENT = 20;
/** Above it every other one goes, and new ones come half as often: the way to any moment stays as short as to any other. */
const CHECKPOINT_LIMIT = 256;
/** The page is told of new events every frame, so few have to be at hand; what is held survives a garbage collection, and that costs. */
const RECENT_LIMIT = 1000;

export interface Checkpoint {
  readonly time: VirtualMs;
  readonly eventCount: EventId;
  readonly state: SimulationState;
  readonly checker: Checker;
  readonly tally: FigureCounter;
  /** Of the events up to here; null: more were known by then. */
  readonly marker: TraceMarker | null;
}

/** One run, or one branch of it. */
export class History {
  readonly id: number;
  readonly partedAt: VirtualMs;
  partedAfter: EventId;
  readonly begunBy: RunCommand | null;
  commands: readonly RecordedCommand[] = [];
  endTime: VirtualMs = 0;
  endEvents: EventId = 0;
  /** Oldest first; the first is the start of the run. */
  #checkpoints: Checkpoint[] = [];
  /** From the last one to the next, in events. */
  #distance = CHECKPOINT_EVENTS;
  #leastDistance = CHECKPOINT_EVENTS;
  #pieces = new SharedPieces();
  /** The newest events without a gap, up to endEvents. */
  #recent: TraceEvent[] = [];
  /** How each node stood before these, then what they changed. */
  #changes: readonly NodeChange[] = [];
  /** Of all events as they happened. */
  marker = new TraceMarker();

  constructor(id: number, partedAt: VirtualMs, partedAfter: EventId, begunBy: RunCommand | null) {
    this.id = id;
    this.partedAt = partedAt;
    this.partedAfter = partedAfter;
    this.begunBy = begunBy;
  }

  /** Gives `simulation` a command now. Where time had run on without an event, it hasn't from here on. */
  record(simulation: Simulation, command: RunCommand): void {
    this.endTime = simulation.now;
    simulation.command(command);
    this.commands = simulation.run().commands;
  }

  /** A branch that shares everything up to the cursor of `simulation`; only the marks of that are still to be made. */
  branch(id: number, simulation: Simulation, begunBy: RunCommand | null): History {
    const { now, eventCount } = simulation;
    const twig = new History(id, now, eventCount, begunBy);
    twig.#checkpoints = this.#checkpoints.filter((point) => point.eventCount <= eventCount);
    twig.#distance = this.#distance;
    twig.#leastDistance = this.#leastDistance;
    twig.#pieces = this.#pieces;
    twig.#recent = this.#recent.filter((event) => event.id <= eventCount);
    twig.#changes = this.#changes.filter(({ event }) => event <= eventCount);
    twig.commands = this.commands.filter((_, i) => i < simulation.commandsDone);
    twig.endTime = now;
    twig.endEvents = eventCount;
    return twig;
  }

  /** The nodes stand so before the first event. */
  begin(changes: readonly NodeChange[]): void {
    this.#changes = changes;
  }

  /** Takes a new event in, and what it changed of how nodes stand; one that is known already (played again) changes nothing. */
  add(event: TraceEvent, changes: readonly NodeChange[]): void {
    if (event.id <= this.endEvents) return;
    this.endEvents = event.id;
    this.endTime = Math.max(this.endTime, event.time);
    this.marker.add(event);
    this.#recent.push(event);
    if (changes.length > 0) this.#changes = [...this.#changes, ...changes];
    if (this.#recent.length <= RECENT_LIMIT) return;
    this.#recent = this.#recent.slice(RECENT_LIMIT / 2);
    this.#changes = changesFrom(this.#changes, this.#recent[0]?.id ?? 0);
  }

  /** Is it time for the next checkpoint? */
  wantsCheckpoint(eventCount: EventId): boolean {
    const last = this.#checkpoints.at(-1);
    return last === undefined || eventCount >= last.eventCount + this.#distance;
  }

  /** Keeps a checkpoint, whose state nobody else may use. */
  keep({ state, ...point }: Checkpoint): void {
    const size = sizeOf(state);
    const whole = keepState(state, this.#pieces);
    this.#checkpoints.push({
      ...point,
      get state() {
        return whole();
      },
    });
    if (this.#checkpoints.length > CHECKPOINT_LIMIT) {
      this.#checkpoints = this.#checkpoints.filter((_, i) => i % 2 === 0);
      this.#leastDistance *= 2;
    }
    this.#distance = Math.max(this.#leastDistance, size / ITEMS_PER_EVENT);
  }

  /** The latest checkpoint from which `isWanted` can still be reached. */
  checkpointBefore(isWanted: (checkpoint: Checkpoint) => boolean): Checkpoint {
    const found = this.#checkpoints.findLast(isWanted) ?? this.#checkpoints[0];
    if (found === undefined) throw new Error('a run has a checkpoint at its start');
    return found;
  }

  /** No more than so many events have happened by virtual time `time`. */
  eventsBy(time: VirtualMs): EventId {
    return this.#checkpoints.find((point) => point.time > time)?.eventCount ?? this.endEvents;
  }

  /** Events at its end time since the last command; null: time has run on since the last event. */
  get inLastInstant(): number | null {
    const commandAt = (this.commands.at(-1)?.afterEvents ?? -1) + 1;
    const before = this.#recent.findLastIndex(({ id, time }) => id <= commandAt || time !== this.endTime);
    const last = this.#recent.at(-1);
    return last?.time === this.endTime ? this.#recent.length - 1 - before : null;
  }

  /** The newest events as they were made, up to the end. */
  get newest(): readonly TraceEvent[] {
    return this.#recent;
  }

  /** Events with ids from..to, both included, if all of them are still at hand; else null. */
  recent(from: EventId, to: EventId): RunSegment | null {
    const first = this.#recent[0]?.id ?? this.endEvents + 1;
    if (from < first) return null;
    const changes = changesFrom(this.#changes, from).filter(({ event }) => event <= to);
    return { events: this.#recent.slice(from - first, to - first + 1), changes };
  }
}
