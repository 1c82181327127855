/**
 * Log entries on both sides: as the code wrote them, with whatever fields it likes, and as the checkers and the page read
 * them. Both are frozen, so logs, messages, disks and checkpoints share them.
 */
import { decodeState } from '../raft/snapshotState.ts';
import type { PackedValue } from '../raft/state.ts';
import type { Command, Entry, Snapshot } from '../raft/types.ts';
import type { OwnFields } from './loadCode.ts';
import { pack, samePacked, unpack, type Constants } from './packedValue.ts';

/** `written`: the entry as the code has it, unless that is no more than term and command. */
export interface OwnEntry extends Entry {
  readonly written?: PackedValue;
}

export const isWhole = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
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

/** Of these it is known that they are commands, and that they never change. */
const sound = new WeakSet<object>();

/** The client's command that `value` is, or holds under any name. All else is a no-op, whatever it is called. */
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

export function sameCommand(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (!isRecord(a) || !isRecord(b)) return false;
  for (const key in a) if (!sameCommand(a[key], b[key])) return false;
  for (const key in b) if (!(key in a)) return false;
  return true;
}

export function sameOwnEntry(a: OwnEntry, b: OwnEntry): boolean {
  return a === b || (a.term === b.term && sameCommand(a.command, b.command) && samePacked(a.written, b.written));
}

/** What the code wrote, as the entry at `index`; null: it isn't an entry. @throws NotData */
export function entryOf(written: unknown, index: number, constants: Constants): OwnEntry | null {
  if (!isRecord(written) || !isWhole(written['term'])) return null;
  const { term, command: given = null } = written;
  const command = commandIn(given) ?? commandIn(written);
  let isPlain = sameCommand(given, command) && Object.getPrototypeOf(written) === Object.prototype;
  for (const key in written) isPlain &&= key === 'term' || key === 'command' || key === 'index';
  if (isPlain && written['index'] === index && given === command && Object.isFrozen(written)) return written as unknown as Entry;
  return Object.freeze(isPlain ? { index, term, command } : { index, term, command, written: pack(written, constants) });
}

/** For each loaded text apart: an entry may be an instance of one of its classes. */
const unpackedFor = new WeakMap<Constants, WeakMap<OwnEntry, object>>();

/** `entry` as the code reads it. */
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

/** The snapshot that the code holds; null: none yet; undefined: this is no snapshot. `known` spares reading its data again. */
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
