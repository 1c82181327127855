/**
 * Manages the state of a node that runs user code, as it moves between live JavaScript objects and plain data.
 *
 * User handlers mutate an ordinary object, their `node` argument, which may hold Sets, Maps and class instances. The rest of the
 * playground needs a `RaftNode`: plain data that can be cloned into a checkpoint or sent to a worker. A `UserProcess` pairs the
 * two, as `node` and `memory`. For example, after S2's first election timeout:
 *
 *   process.node    { currentTerm: 1, role: 'candidate', votes: Set { 'S2' }, log: [{ term: 0 }], myCounter: 7, … }
 *   process.memory  { currentTerm: 1, role: 'candidate', votes: { S2: true }, own: { fields: <node, packed>, … }, … }
 *
 * 1. `startProcess` builds `node` from the state that the source declares, and fills in what is on disk.
 * 2. The handlers change `node`, and syncState.ts copies the standard Raft fields to `memory`.
 * 3. After every step, `storeUserNodeProcess` packs all of `node` into `memory.own`. Log entries are left out, because `memory.log` has
 *    them.
 * 4. Given any copy of `memory`, on any thread, `restoreUserNodeProcess` unpacks an identical `node`.
 *
 * The live process is therefore only a cache, and going back in time works for user code as it does for the built-in core.
 */
import type { ClientReply, DiskWrite } from '../raft/contract.ts';
import { lastIndex } from '../raft/log.ts';
import type { Message } from '../raft/messages.ts';
import type { NodeStartParams } from '../raft/node.ts';
import type { Note } from '../raft/notes.ts';
import type { UserCodeState, SerializedUserCodeValue, RaftNode } from '../raft/state.ts';
import type { Command, LocalMs, LogIndex, NodeId, RequestId, Snapshot, Term } from '../raft/types.ts';
import { isStateTooLarge } from './allocation.ts';
import { lastLineThatModified, throwOutOfMemory, throwDiagnostic } from './runtimeChecks.ts';
import type { UnvalidatedUserObject } from './loadCode.ts';
import type { UserRaftModule } from './raftModule.ts';
import { entryForUserCode } from './userEntries.ts';
import { isRecord } from '../base/typeGuards.ts';
import { NotSerializableError, packUserValue, unpackUserValue } from './packedValue.ts';

/** The state in the latest disk write. Entries from `changedFrom` onwards have changed since then; null if none have. */
interface SavedState {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly lastIndex: LogIndex;
  readonly snapshotIndex: LogIndex;
  readonly changedFrom: LogIndex | null;
  readonly fields: SerializedUserCodeValue | null;
}

/** A call of `node.apply` or `node.restore`, which user code makes to update the key-value state machine. */
export type StateMachineOperation = { readonly apply: Command } | { readonly restore: Snapshot };

/** The part of a process that is stored in `RaftNode.own`. Values are replaced and never mutated, so copies of a node can share them. */
export interface StoredProcess {
  /** The user's `node` object, packed, without its log entries. */
  fields: SerializedUserCodeValue;
  /** Counts the changes to the state machine. */
  changes: number;
  saved: SavedState;
  /** The index of the last entry that was applied to the state machine. */
  applied: LogIndex;
  /** The last of those entries, if they have no effect and were applied without the code. The code may still apply them itself. */
  skipped: readonly Command[];
  /** State machine operations that user code has requested and that haven't been executed yet. */
  orders: readonly StateMachineOperation[];
  /** Client commands that the leader has accepted but not yet appended to its log. */
  unplaced: readonly { readonly request: RequestId; readonly command: Command }[];
  /** The flood counter: when the current window began, and how many extra messages have been sent in it. */
  burst: readonly [since: LocalMs, messages: number];
}

/** The live state of a node that runs user code: the object that its handlers mutate, and the plain `RaftNode` that mirrors it. */
export interface UserProcess extends StoredProcess {
  /** The plain-data state that the simulation, the checkers and the page read. */
  readonly memory: RaftNode;
  readonly module: UserRaftModule;
  readonly peers: readonly NodeId[];
  /** The object that user handlers receive as their first argument. */
  readonly node: UnvalidatedUserObject;
  /**
   * The entries of `memory.log` as user code sees them, as of the last sync. Comparing by identity with `node.log` shows what has
   * changed.
   */
  readonly userEntries: unknown[];
}

/** Collects the effects of user code while it handles one input. */
export interface UserStepEffectCollector {
  readonly process: UserProcess;
  readonly now: LocalMs;
  /** The message being handled, or null for any other input. */
  readonly inbound: Message | null;
  /** The node's term when the step began. `node.save()` copies a new term to the `RaftNode` before the handler returns. */
  readonly startTerm: Term;
  readonly sendNow: Message[];
  readonly sendAfterPersist: Message[];
  readonly persist: DiskWrite[];
  readonly replies: ClientReply[];
  /** Notes about the state machine and client requests. inferNotes.ts adds the others after the step. */
  notes: Note[] | null;
  /** The first log index that this step added, replaced or removed, and the term that was there before. Null if the log is unchanged. */
  logChange: { readonly from: LogIndex; readonly term: Term | null } | null;
  timerReset: boolean;
  /** True if the code has called `restore` in this step. */
  restored: boolean;
}

/**
 * Creates the process for a node that begins to run user code. Either the built-in Raft has just created `memory` from the disk
 * in `start`, or `start` is null and the built-in Raft has been running the node. After a restart, only fields that the source
 * declares persistent keep their values.
 * @throws UserCodeError
 */
export function startUserNodeProcess(
  memory: RaftNode,
  module: UserRaftModule,
  nodePrototype: object,
  start: NodeStartParams | null,
): UserProcess {
  const node = unpackUserValue(module.initialState, module.constants, Object.create(nodePrototype) as object) as UnvalidatedUserObject;
  const { currentTerm, votedFor, log, snapshot } = memory;
  const fields = start?.disk.fields ?? null;
  const saved = { currentTerm, votedFor, lastIndex: lastIndex(log), snapshotIndex: log.snapshotIndex, changedFrom: null, fields };
  const stored = {
    fields: [],
    changes: 0,
    saved,
    applied: memory.lastApplied,
    skipped: [],
    orders: [],
    unplaced: [],
    burst: [0, 0],
  } as const;
  const process = createProcess(memory, module, node, stored);
  const isRestored = (field: string): boolean => start?.restarted !== true || module.persistentFields.includes(field);
  if (isRestored('currentTerm')) node['currentTerm'] = currentTerm;
  if (isRestored('votedFor') && votedFor !== null) node['votedFor'] = votedFor;
  if (isRestored('log')) node['log'] = [...placeholderOf(module, node, memory), ...process.userEntries];
  if (isRestored('snapshot') && snapshot !== null) node['snapshot'] = { ...snapshot };
  if (fields !== null) {
    const previous = unpackUserValue(fields, module.constants) as UnvalidatedUserObject;
    for (const field of module.persistentFields) if (field in previous) node[field] = previous[field];
  }
  // The state machine already reflects the snapshot, or the entries that a prepared cluster has committed, so both indexes start there.
  for (const field of ['commitIndex', 'lastApplied'] as const) {
    const declared = node[field];
    if (typeof declared === 'number' && declared >= 0) node[field] = Math.max(declared, memory[field]);
  }
  return process;
}

/**
 * Rebuilds the process of a node that runs user code, from the state that `storeUserNodeProcess` left in `memory`. `codeChanged`
 * is true if a different version of the code stored that state.
 * @throws UserCodeError
 */
export function restoreUserNodeProcess(memory: RaftNode, module: UserRaftModule, nodePrototype: object, codeChanged: boolean): UserProcess {
  const stored = memory.own as UserCodeState & StoredProcess;
  const node = unpackUserValue(stored.fields, module.constants, Object.create(nodePrototype) as object) as UnvalidatedUserObject;
  const log = node['log'] as unknown[];
  const process = createProcess(memory, module, node, stored);
  const declared = codeChanged ? (unpackUserValue(module.initialState, module.constants) as UnvalidatedUserObject) : {};
  if (log.length !== module.placeholderCount) log.splice(0, 1, ...placeholderOf(module, declared, memory));
  for (const entry of process.userEntries) log.push(entry);
  // After a code change, a field that is new or has a different type gets its declared initial value.
  for (const [field, value] of Object.entries(declared)) {
    const old = node[field];
    const isOther = isRecord(value) && old !== null && Object.getPrototypeOf(Object(old)) !== Object.getPrototypeOf(value);
    if (!Object.hasOwn(node, field) || isOther || (isRecord(old) && typeof value !== 'object')) node[field] = value;
  }
  return process;
}

function createProcess(memory: RaftNode, module: UserRaftModule, node: UnvalidatedUserObject, stored: StoredProcess): UserProcess {
  if (memory.snapshot !== null && !module.snapshots) throwDiagnostic({ kind: 'noSnapshots' }, null);
  const peers = memory.config.voters.filter((id) => id !== memory.id);
  const userEntries = memory.log.entries.map((entry) => entryForUserCode(entry, module.constants));
  const { fields, changes, saved, applied, skipped, orders, unplaced, burst } = stored;
  return { memory, module, peers, node, userEntries, fields, changes, saved, applied, skipped, orders, unplaced, burst };
}

/**
 * Returns the placeholder that precedes the first log entry, as a list of zero or one items. After a snapshot it has the
 * snapshot's last index and term.
 */
function placeholderOf({ placeholderCount }: UserRaftModule, declared: UnvalidatedUserObject, { log }: RaftNode): unknown[] {
  if (placeholderCount === 0) return [];
  const [first] = declared['log'] as unknown[];
  return [log.snapshotIndex === 0 ? first : { ...(first as object), index: log.snapshotIndex, term: log.snapshotTerm }];
}

/**
 * Packs the state of a process into its `RaftNode`, so that a copy of the node can be resumed anywhere.
 * @throws UserCodeError if the state can't be serialised or is too large
 */
export function storeUserNodeProcess(process: UserProcess): void {
  const { memory, node, module } = process;
  const log = node['log'] as unknown[];
  const before = process.fields;
  process.fields = packOrThrowDiagnostic(process, () =>
    packUserValue(node, module.constants, before, { list: log, keep: module.placeholderCount }),
  );
  if (process.fields !== before && isStateTooLarge(process.fields)) throwOutOfMemory(null);
  const { fields, changes, saved, applied, skipped, orders, unplaced, burst } = process;
  const previous = memory.own as (UserCodeState & StoredProcess) | undefined;
  const isSame = previous?.fields === fields && previous.changes === changes && previous.saved === saved && previous.applied === applied;
  if (
    isSame &&
    previous.skipped === skipped &&
    previous.orders === orders &&
    previous.unplaced === unplaced &&
    previous.burst === burst &&
    previous.snapshots === module.snapshots
  )
    return;
  const stored: UserCodeState & StoredProcess = {
    fields,
    changes,
    saved,
    applied,
    skipped,
    orders,
    unplaced,
    burst,
    snapshots: module.snapshots,
  };
  memory.own = stored;
}

/**
 * Calls `packing`, which serialises a value from user code, and converts a `NotSerializableError` into an error for the user,
 * with a line number. `place` names the value: 'node', 'message' or the path of a log entry.
 */
export function packOrThrowDiagnostic<Result>(process: UserProcess, packing: () => Result, place = 'node'): Result {
  try {
    return packing();
  } catch (error) {
    if (!(error instanceof NotSerializableError)) throw error;
    const what = { kind: 'notData', path: [place, ...error.path.slice(0, 3)].join('.') } as const;
    return place === 'message'
      ? throwDiagnostic(what)
      : throwDiagnostic(what, lineThatSetField(process, place === 'node' ? (error.path[0] ?? '') : 'log'));
  }
}

/**
 * Returns the line of user code that gave a field of the node its value: the last modification in this step, or the declaration
 * if the node has just started. Null if unknown.
 */
export function lineThatSetField({ module, memory }: UserProcess, field: string): number | null {
  return lastLineThatModified(field) ?? (memory.own === undefined ? (module.lines.get(field) ?? null) : null);
}
