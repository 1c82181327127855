/**
 * Converts log entries, commands and snapshots between the form that user code gives them, with any fields it likes, and the
 * standard form that the checkers and the page read. Entries are frozen in both forms, so logs, messages, disks and checkpoints
 * can share them.
 */
import { decodeState } from '../raft/snapshotState.ts';
import type { PackedValue } from '../raft/state.ts';
import type { Command, Entry, Snapshot } from '../raft/types.ts';
import type { OwnFields } from './loadCode.ts';
import { pack, samePacked, unpack, type Constants } from './packedValue.ts';

/**
 * A standard log entry that was created by user code. `written` holds the packed original; it is absent if the original had only
 * a term, a command and perhaps an index.
 */
export interface OwnEntry extends Entry {
  readonly written?: PackedValue;
}

/** Returns whether `value` is a safe integer of 0 or more. */
export const isWhole = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
/** Returns whether `value` is a non-null object. Arrays count too. */
export const isRecord = (value: unknown): value is OwnFields => typeof value === 'object' && value !== null;

const isText = (value: unknown): boolean => typeof value === 'string';
const isPair = (value: unknown): boolean => Array.isArray(value) && value.length === 2 && value.every(isText);
const OPERATIONS = new Map<string, (value: unknown) => boolean>([
  ['set', isPair],
  ['append', isPair],
  ['delete', isText],
  ['read', isText],
  ['cas', (value) => Array.isArray(value) && value.length === 3 && value.every((part, at) => isText(part) || (at === 1 && part === null))],
]);

/** Commands that have already been validated and frozen. */
const sound = new WeakSet<object>();

/**
 * Finds the client command in a value from user code: the value itself, or a field of any name up to two levels deep. Returns a
 * frozen command, or null (a no-op) if there is none.
 */
export function commandIn(value: unknown, depth = 0): Command {
  if (!isRecord(value)) return null;
  if (sound.has(value)) return value as Command;
  const command: OwnFields = {};
  let operations = 0;
  for (const key in value) {
    const part = value[key];
    if (OPERATIONS.get(key)?.(part) === true && (operations += 1) === 1)
      command[key] = Array.isArray(part) ? Object.freeze(part.slice()) : part;
    else if (key === 'client' ? isText(part) : key === 'seq' && isWhole(part)) command[key] = part;
  }
  if (operations > 0) {
    sound.add(Object.freeze(command));
    return command as Command;
  }
  if (depth < 2) {
    for (const key in value) {
      const inner = commandIn(value[key], depth + 1);
      if (inner !== null) return inner;
    }
  }
  return null;
}

/** Compares two commands by deep equality. */
export function sameCommand(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!isRecord(a) || !isRecord(b)) return false;
  for (const key in a) if (!sameCommand(a[key], b[key])) return false;
  for (const key in b) if (!(key in a)) return false;
  return true;
}

/** Returns whether two entries have the same term, command and user-defined fields. Their indexes aren't compared. */
export function sameOwnEntry(a: OwnEntry, b: OwnEntry): boolean {
  return a === b || (a.term === b.term && sameCommand(a.command, b.command) && samePacked(a.written, b.written));
}

/**
 * Converts a value from user code into a standard, frozen log entry at `index`. Returns null if the value isn't an object with a
 * valid term.
 * @throws NotSerializableError
 */
export function entryOf(written: unknown, index: number, constants: Constants): OwnEntry | null {
  if (!isRecord(written) || !isWhole(written['term'])) return null;
  const { term, command: given = null } = written;
  const command = commandIn(given) ?? commandIn(written);
  let isPlain = sameCommand(given, command) && Object.getPrototypeOf(written) === Object.prototype;
  for (const key in written) isPlain &&= key === 'term' || key === 'command' || key === 'index';
  if (isPlain && written['index'] === index && given === command && Object.isFrozen(written)) return written as unknown as Entry;
  return Object.freeze(isPlain ? { index, term, command } : { index, term, command, written: pack(written, constants) });
}

/** Caches unpacked entries separately for each loaded source, because an entry may be an instance of a class that the source defines. */
const unpackedFor = new WeakMap<Constants, WeakMap<OwnEntry, object>>();

/** Converts a standard log entry back into the frozen object that user code sees, including its user-defined fields. */
export function writtenOf(entry: OwnEntry, constants: Constants): object {
  if (entry.written === undefined) return Object.isFrozen(entry) ? entry : frozenWhole(entry);
  let unpacked = unpackedFor.get(constants);
  if (unpacked === undefined) unpackedFor.set(constants, (unpacked = new WeakMap()));
  let written = unpacked.get(entry);
  if (written === undefined) unpacked.set(entry, (written = frozenWhole(unpack(entry.written, constants) as object)));
  return written;
}

function frozenWhole(value: object): object {
  for (const part of Object.values(Object.freeze(value))) if (isRecord(part) && !Object.isFrozen(part)) frozenWhole(part);
  return value;
}

/**
 * Validates a snapshot that comes from user code. Returns null if the value means "no snapshot yet", and undefined if it is
 * malformed. If its data equals that of `known`, the data isn't decoded again.
 */
export function snapshotIn(value: unknown, known: Snapshot | null): Snapshot | null | undefined {
  if (value === null || value === undefined) return null;
  if (!isRecord(value)) return undefined;
  const { lastIncludedIndex, lastIncludedTerm, data } = value;
  if (lastIncludedIndex === 0) return null;
  if (!isWhole(lastIncludedIndex) || !isWhole(lastIncludedTerm) || typeof data !== 'string') return undefined;
  if (known?.data === data && known.lastIncludedIndex === lastIncludedIndex && known.lastIncludedTerm === lastIncludedTerm) return known;
  const snapshot = { lastIncludedIndex, lastIncludedTerm, data };
  return known?.data === data || isState(snapshot) ? snapshot : undefined;
}

function isState(snapshot: Snapshot): boolean {
  try {
    return Array.isArray(decodeState(snapshot).config.voters);
  } catch {
    return false;
  }
}
