/**
 * The process of a node that runs somebody's Raft: the `node` that its code works on, made from the node's plain memory
 * and packed into it again after every step. A copy of that memory, on any thread, makes the same process.
 */
import type { ClientReply, DiskWrite } from '../raft/contract.ts';
import { lastIndex } from '../raft/log.ts';
import type { Message } from '../raft/messages.ts';
import type { NodeStart } from '../raft/node.ts';
import type { Note } from '../raft/notes.ts';
import type { OwnPart, PackedValue, RaftNode } from '../raft/state.ts';
import type { Command, LocalMs, LogIndex, NodeId, RequestId, Snapshot, Term } from '../raft/types.ts';
import { isStateTooLarge } from './allocation.ts';
import { lineOfChange, outOfMemory, slip } from './guards.ts';
import type { OwnFields, RaftModule } from './loadCode.ts';
import { isRecord, writtenOf } from './ownEntries.ts';
import { NotData, pack, unpack } from './packedValue.ts';

/** What the disk was given last. Entries from `changedFrom` on aren't there yet. */
interface SavedState {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly lastIndex: LogIndex;
  readonly snapshotIndex: LogIndex;
  readonly changedFrom: LogIndex | null;
  readonly fields: PackedValue | null;
}

/** What the code has told its dictionary to do. */
export type DictOrder = { readonly apply: Command } | { readonly restore: Snapshot };

/** Each field is replaced, never changed. */
interface Bookkeeping {
  fields: PackedValue;
  changes: number;
  saved: SavedState;
  /** The entry that the dictionary has got to. */
  applied: LogIndex;
  /** Not carried out yet. */
  orders: readonly DictOrder[];
  /** Commands that a leader has taken, and not put into its log yet. */
  unplaced: readonly { readonly request: RequestId; readonly command: Command }[];
  /** Messages beyond one answer to each, since when. */
  burst: readonly [since: LocalMs, messages: number];
}

export interface OwnProcess extends Bookkeeping {
  readonly memory: RaftNode;
  readonly module: RaftModule;
  readonly peers: readonly NodeId[];
  readonly node: OwnFields;
  /** The entries of `memory.log` as the code had them when they were last looked at. */
  readonly written: unknown[];
}

/** One input, while it is worked on. */
export interface OwnStep {
  readonly process: OwnProcess;
  readonly now: LocalMs;
  readonly heard: Message | null;
  readonly sendNow: Message[];
  readonly sendAfterPersist: Message[];
  readonly persist: DiskWrite[];
  readonly replies: ClientReply[];
  /** Of the dictionary and the clients; ownNotes.ts finds the others. */
  notes: Note[] | null;
  /** The first entry that this step has changed or removed, and the term that it had; null: none. */
  changed: { readonly from: LogIndex; readonly term: Term | null } | null;
  timerReset: boolean;
}

/** `memory` was made by the core from the disk in `start`, or has run the core until now. @throws Slipped */
export function beginProcess(memory: RaftNode, module: RaftModule, abilities: object, start: NodeStart | null): OwnProcess {
  const node = unpack(module.initial, module.constants, Object.create(abilities) as object) as OwnFields;
  const { currentTerm, votedFor, log, snapshot } = memory;
  const fields = start?.disk.fields ?? null;
  const saved = { currentTerm, votedFor, lastIndex: lastIndex(log), snapshotIndex: log.snapshotIndex, changedFrom: null, fields };
  const books = { fields: [], changes: 0, saved, applied: memory.lastApplied, orders: [], unplaced: [], burst: [0, 0] } as const;
  const process = processOf(memory, module, node, books);
  const has = (field: string): boolean => start?.restarted !== true || module.persistent.includes(field);
  if (has('currentTerm')) node['currentTerm'] = currentTerm;
  if (has('votedFor') && votedFor !== null) node['votedFor'] = votedFor;
  if (has('log')) node['log'] = [...placeholderOf(module, node, memory), ...process.written];
  if (has('snapshot') && snapshot !== null) node['snapshot'] = { ...snapshot };
  if (fields !== null) {
    const kept = unpack(fields, module.constants) as OwnFields;
    for (const field of module.persistent) if (field in kept) node[field] = kept[field];
  }
  // The dictionary begins with what the snapshot holds, or with what a prepared cluster has committed.
  for (const field of ['commitIndex', 'lastApplied'] as const) {
    const declared = node[field];
    if (typeof declared === 'number' && declared >= 0) node[field] = Math.max(declared, memory[field]);
  }
  return process;
}

/** The process whose state `memory` holds. `isNew`: another text has left that state. @throws Slipped */
export function resumeProcess(memory: RaftNode, module: RaftModule, abilities: object, isNew: boolean): OwnProcess {
  const books = memory.own as OwnPart & Bookkeeping;
  const node = unpack(books.fields, module.constants, Object.create(abilities) as object) as OwnFields;
  const log = node['log'] as unknown[];
  const process = processOf(memory, module, node, books);
  const declared = isNew ? (unpack(module.initial, module.constants) as OwnFields) : {};
  if (log.length !== module.base) log.splice(0, 1, ...placeholderOf(module, declared, memory));
  for (const entry of process.written) log.push(entry);
  // A field that is new, or is of another kind now, begins as it is declared.
  for (const [field, value] of Object.entries(declared)) {
    const old = node[field];
    const isOther = isRecord(value) && old !== null && Object.getPrototypeOf(Object(old)) !== Object.getPrototypeOf(value);
    if (!Object.hasOwn(node, field) || isOther || (isRecord(old) && typeof value !== 'object')) node[field] = value;
  }
  return process;
}

function processOf(memory: RaftNode, module: RaftModule, node: OwnFields, books: Bookkeeping): OwnProcess {
  if (memory.snapshot !== null && !module.snapshots) slip({ kind: 'noSnapshots' }, null);
  const peers = memory.config.voters.filter((id) => id !== memory.id);
  const written = memory.log.entries.map((entry) => writtenOf(entry, module.constants));
  const { fields, changes, saved, applied, orders, unplaced, burst } = books;
  return { memory, module, peers, node, written, fields, changes, saved, applied, orders, unplaced, burst };
}

/** What stands before the first entry: as it is declared, or the snapshot's last entry. */
function placeholderOf({ base }: RaftModule, declared: OwnFields, { log }: RaftNode): unknown[] {
  if (base === 0) return [];
  const [first] = declared['log'] as unknown[];
  return [log.snapshotIndex === 0 ? first : { ...(first as object), index: log.snapshotIndex, term: log.snapshotTerm }];
}

/** Puts the process into its node's memory. @throws Slipped */
export function keepProcess(process: OwnProcess): void {
  const { memory, node, module } = process;
  const log = node['log'] as unknown[];
  const before = process.fields;
  process.fields = packed(process, () => pack(node, module.constants, before, { list: log, keep: module.base }));
  if (process.fields !== before && isStateTooLarge(process.fields)) outOfMemory(null);
  const { fields, changes, saved, applied, orders, unplaced, burst } = process;
  const kept = memory.own as (OwnPart & Bookkeeping) | undefined;
  const isSame = kept?.fields === fields && kept.changes === changes && kept.saved === saved && kept.applied === applied;
  if (isSame && kept.orders === orders && kept.unplaced === unplaced && kept.burst === burst && kept.snapshots === module.snapshots) return;
  const books: OwnPart & Bookkeeping = { fields, changes, saved, applied, orders, unplaced, burst, snapshots: module.snapshots };
  memory.own = books;
}

/** What `packing` gives; what can't be packed is a slip. `place`: what is packed, unless it is fields of the node. */
export function packed<Result>(process: OwnProcess, packing: () => Result, place = 'node'): Result {
  try {
    return packing();
  } catch (error) {
    if (!(error instanceof NotData)) throw error;
    const what = { kind: 'notData', path: [place, ...error.path.slice(0, 3)].join('.') } as const;
    return place === 'message' ? slip(what) : slip(what, lineOfField(process, place === 'node' ? (error.path[0] ?? '') : 'log'));
  }
}

/** The line that has given this field its value. */
export function lineOfField({ module, memory }: OwnProcess, field: string): number | null {
  return lineOfChange(field) ?? (memory.own === undefined ? (module.lines.get(field) ?? null) : null);
}
