// Compacts a simulation's state so that checkpoints share memory. Logs and request lists mostly grow at the end, and most nodes
// hold the same entries, so these lists are split into chunks of 128 items and equal chunks are stored once. For example, five
// nodes with the same 1,000 entries share eight chunks, and the next checkpoint reuses the seven full ones.

import type { RaftNode } from '../../raft/state.ts';
import type { Entry, Log } from '../../raft/types.ts';
import type { SimulationState } from '../../simulation/simulationState.ts';
import type { SimulatedNode } from '../../simulation/slots.ts';

const CHUNK_SIZE = 128;

type Dict = RaftNode['dict'];

/** A list split into chunks that other lists may share. */
type ChunkedList<T> = readonly (readonly T[])[];

/** Splits lists into chunks, and stores equal chunks only once across all of those lists. */
export class ListChunkDeduplicator {
  /** Keyed weakly by a chunk's last item, so that a chunk is garbage-collected together with its items. */
  readonly #chunks = new WeakMap<object, readonly object[]>();

  /**
   * Splits `list` into chunks, reusing any existing chunk with identical items. The array of chunks is shared in the same way, so
   * equal lists give the same array. Takes O(list) time and copies only the new chunks.
   */
  intern<T extends object>(list: readonly T[]): ChunkedList<T> {
    const chunks: (readonly T[])[] = [];
    for (let from = 0; from < list.length; from += CHUNK_SIZE)
      chunks.push(this.#internChunk(list, from, Math.min(from + CHUNK_SIZE, list.length)));
    return chunks.length === 0 ? chunks : this.#internChunk(chunks, 0, chunks.length);
  }

  #internChunk<T extends object>(list: readonly T[], from: number, to: number): readonly T[] {
    const last = list[to - 1];
    const known = last === undefined ? undefined : this.#chunks.get(last);
    if (known !== undefined && isChunkOf(known, list, from, to)) return known;
    const chunk = list.slice(from, to);
    if (last !== undefined) this.#chunks.set(last, chunk);
    return chunk;
  }
}

function isChunkOf<T extends object>(chunk: readonly object[], list: readonly T[], from: number, to: number): chunk is readonly T[] {
  if (chunk.length !== to - from) return false;
  for (let i = 0; i < chunk.length; i += 1) if (chunk[i] !== list[from + i]) return false;
  return true;
}

/** Estimates the cost of copying `state`, as its number of log entries, dictionary keys, requests, operations and commands. */
export function estimateStateCopyCost({ slots, requests, operations, commands }: SimulationState): number {
  const ofSlot = ({ node, disk }: SimulatedNode): number =>
    disk.log.entries.length + (node === null ? 0 : node.log.entries.length + node.dict.size);
  return slots.reduce((sum, slot) => sum + ofSlot(slot), requests.length + operations.length + commands.length);
}

/**
 * Stores `state` compactly, sharing its lists through a chunk pool, and returns a function that rebuilds it. This takes ownership
 * of `state` and mutates it. In the rebuilt state, nodes with equal logs or dictionaries share one object, so clone it before
 * changing anything.
 */
export function compactCheckpointState(state: SimulationState, chunks: ListChunkDeduplicator): () => SimulationState {
  const { slots } = state;
  shareDicts(slots);
  const memories = slots.map(({ node }) => (node === null ? undefined : chunks.intern(node.log.entries)));
  const disks = slots.map(({ disk }) => chunks.intern(disk.log.entries));
  const requests = chunks.intern(state.requests);
  const operations = chunks.intern(state.operations);
  const commands = chunks.intern(state.commands);
  for (const { node, disk } of slots) {
    if (node !== null) node.log.entries = [];
    disk.log.entries = [];
  }
  const bare = { ...state, requests: [], operations: [], commands: [] };
  return () => {
    const logs = new Map<ChunkedList<Entry>, Entry[]>();
    const rebuild = (log: Log, chunks: ChunkedList<Entry> = []): Log => {
      const entries = logs.get(chunks) ?? concatChunks(chunks);
      logs.set(chunks, entries);
      return { ...log, entries };
    };
    return {
      ...bare,
      slots: slots.map((slot, at) => ({
        ...slot,
        node: slot.node === null ? null : { ...slot.node, log: rebuild(slot.node.log, memories[at]) },
        disk: { ...slot.disk, log: rebuild(slot.disk.log, disks[at]) },
      })),
      requests: concatChunks(requests),
      operations: concatChunks(operations),
      commands: concatChunks(commands),
    };
  };
}

function shareDicts(slots: readonly SimulatedNode[]): void {
  const known: Dict[] = [];
  for (const { node } of slots) {
    if (node === null) continue;
    const same = known.find((dict) => isSameDict(dict, node.dict));
    if (same === undefined) known.push(node.dict);
    else node.dict = same;
  }
}

/** Returns whether two dictionaries have the same entries in the same order. Order matters because it shows in a snapshot's text. */
function isSameDict(a: Dict, b: Dict): boolean {
  if (a.size !== b.size) return false;
  const others = b.entries();
  for (const [key, value] of a) {
    const other = others.next().value;
    if (other?.[0] !== key || other[1] !== value) return false;
  }
  return true;
}

/** Concatenates the chunks. `concat` is several times faster than `flat`. */
function concatChunks<T>(chunks: ChunkedList<T>): T[] {
  return ([] as T[]).concat(...chunks);
}
