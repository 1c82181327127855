/**
 * Converts log entries, commands and snapshots between the form that user code gives them, with any fields it likes, and the
 * standard form that the checkers and the page read. Entries are frozen in both forms, so logs, messages, disks and checkpoints
 * can share them.
 */
import { decodeSnapshotState } from '../raft/snapshotState.ts';
import type { SerializedUserCodeValue } from '../raft/state.ts';
import type { Command, Entry, Snapshot } from '../raft/types.ts';
import type { UnvalidatedUserObject } from './loadCode.ts';
import { packUserValue, isSamePackedValue, unpackUserValue, type TopLevelConstants } from './packedValue.ts';
import { isWholeNumber, isRecord, isString } from '../base/typeGuards.ts';

/**
 * A log entry that user code created, converted to the simulator's standard form. `written` holds the user's original object in
 * serialised form; it is absent if the original had only a term, a command and perhaps an index.
 */
export interface UserLogEntry extends Entry {
  readonly written?: SerializedUserCodeValue;
}
const isPair = (value: unknown): boolean => Array.isArray(value) && value.length === 2 && value.every(isString);
const OPERATIONS = new Map<string, (value: unknown) => boolean>([
  ['set', isPair],
  ['append', isPair],
  ['delete', isString],
  ['read', isString],
  [
    'cas',
    (value) => Array.isArray(value) && value.length === 3 && value.every((part, at) => isString(part) || (at === 1 && part === null)),
  ],
]);

/** Commands that have already been validated and frozen. */
const validatedCommands = new WeakSet<object>();

/**
 * Finds the client command in a value from user code: the value itself, or a field of any name up to two levels deep. Returns a
 * frozen command, or null (a no-op) if there is none.
 */
export function extractClientCommand(value: unknown, depth = 0): Command {
  if (!isRecord(value)) return null;
  if (validatedCommands.has(value)) return value as Command;
  const command: UnvalidatedUserObject = {};
  let operations = 0;
  for (const key in value) {
    const part = value[key];
    if (OPERATIONS.get(key)?.(part) === true && (operations += 1) === 1)
      command[key] = Array.isArray(part) ? Object.freeze(part.slice()) : part;
    else if (key === 'client' ? isString(part) : key === 'seq' && isWholeNumber(part)) command[key] = part;
  }
  if (operations > 0) {
    validatedCommands.add(Object.freeze(command));
    return command as Command;
  }
  if (depth < 2) {
    for (const key in value) {
      const inner = extractClientCommand(value[key], depth + 1);
      if (inner !== null) return inner;
    }
  }
  return null;
}

/** Compares two commands by deep equality. */
export function isSameCommand(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!isRecord(a) || !isRecord(b)) return false;
  for (const key in a) if (!isSameCommand(a[key], b[key])) return false;
  for (const key in b) if (!(key in a)) return false;
  return true;
}

/** Returns whether two entries have the same term, command and user-defined fields. Their indexes aren't compared. */
export function isSameUserEntry(a: UserLogEntry, b: UserLogEntry): boolean {
  return a === b || (a.term === b.term && isSameCommand(a.command, b.command) && isSamePackedValue(a.written, b.written));
}

/**
 * Converts a value from user code into a standard, frozen log entry at `index`. Returns null if the value isn't an object with a
 * valid term.
 * @throws NotSerializableError
 */
export function entryFromUserCode(userEntry: unknown, index: number, constants: TopLevelConstants): UserLogEntry | null {
  if (!isRecord(userEntry) || !isWholeNumber(userEntry['term'])) return null;
  const { term, command: given = null } = userEntry;
  const command = extractClientCommand(given) ?? extractClientCommand(userEntry);
  let isPlain = isSameCommand(given, command) && Object.getPrototypeOf(userEntry) === Object.prototype;
  for (const key in userEntry) isPlain &&= key === 'term' || key === 'command' || key === 'index';
  if (isPlain && userEntry['index'] === index && given === command && Object.isFrozen(userEntry)) return userEntry as unknown as Entry;
  return Object.freeze(isPlain ? { index, term, command } : { index, term, command, written: packUserValue(userEntry, constants) });
}

/** Caches unpacked entries separately for each loaded source, because an entry may be an instance of a class that the source defines. */
const unpackedEntries = new WeakMap<TopLevelConstants, WeakMap<UserLogEntry, object>>();

/** Converts a standard log entry back into the frozen object that user code sees, including its user-defined fields. */
export function entryForUserCode(entry: UserLogEntry, constants: TopLevelConstants): object {
  if (entry.written === undefined) return Object.isFrozen(entry) ? entry : freezeRecursively(entry);
  let unpacked = unpackedEntries.get(constants);
  if (unpacked === undefined) unpackedEntries.set(constants, (unpacked = new WeakMap()));
  let userEntry = unpacked.get(entry);
  if (userEntry === undefined) unpacked.set(entry, (userEntry = freezeRecursively(unpackUserValue(entry.written, constants) as object)));
  return userEntry;
}

function freezeRecursively(value: object): object {
  for (const part of Object.values(Object.freeze(value))) if (isRecord(part) && !Object.isFrozen(part)) freezeRecursively(part);
  return value;
}

/**
 * Validates a snapshot that comes from user code. Returns null if the value means "no snapshot yet", and undefined if it is
 * malformed. If its data equals that of `known`, the data isn't decoded again.
 */
export function parseUserSnapshot(value: unknown, known: Snapshot | null): Snapshot | null | undefined {
  if (value === null || value === undefined) return null;
  if (!isRecord(value)) return undefined;
  const { lastIncludedIndex, lastIncludedTerm, data } = value;
  if (lastIncludedIndex === 0) return null;
  if (!isWholeNumber(lastIncludedIndex) || !isWholeNumber(lastIncludedTerm) || typeof data !== 'string') return undefined;
  if (known?.data === data && known.lastIncludedIndex === lastIncludedIndex && known.lastIncludedTerm === lastIncludedTerm) return known;
  const snapshot = { lastIncludedIndex, lastIncludedTerm, data };
  return known?.data === data || hasValidData(snapshot) ? snapshot : undefined;
}

function hasValidData(snapshot: Snapshot): boolean {
  try {
    return Array.isArray(decodeSnapshotState(snapshot).config.voters);
  } catch {
    return false;
  }
}
