// Log lookups for the invariant checks. They deliberately duplicate the Raft core's own helpers, so that a
// bug in those can't hide itself from the checks.

import type { LogIndex, Term } from '../raft/types.ts';
import type { ReadonlyNodeView } from '../trace/event.ts';

/** The in-memory state of a running node, as the invariant checks see it. */
export type ObservedNodeMemory = NonNullable<ReadonlyNodeView['node']>;
export type ObservedDisk = ReadonlyNodeView['disk'];
export type ObservedLog = ObservedDisk['log'];
export type ObservedEntry = ObservedLog['entries'][number];
export type ObservedConfig = ObservedNodeMemory['config'];
export type ObservedSnapshot = NonNullable<ObservedNodeMemory['snapshot']>;
export type ObservedEntryCommand = ObservedEntry['command'];

/** Returns the index of the last entry, or the snapshot's index if the log has no entries (0 without a snapshot). */
export function lastIndexOf(log: ObservedLog): LogIndex {
  return log.snapshotIndex + log.entries.length;
}

/** Returns the last entry of the log; undefined if the log is empty or fully compacted. */
export function lastEntryOf({ entries }: ObservedLog): ObservedEntry | undefined {
  // Avoid reading index −1: after one such read, JavaScript engines use a slow path for this array access.
  return entries.length === 0 ? undefined : entries[entries.length - 1];
}

/** Returns the entry at `index`; undefined if it has been compacted or is beyond the end of the log. */
export function entryAt(log: ObservedLog, index: LogIndex): ObservedEntry | undefined {
  return log.entries[index - log.snapshotIndex - 1];
}

/** Returns the term of the entry at `index`: 0 for index 0, and null if the index is before the snapshot's or beyond the end. */
export function termAt(log: ObservedLog, index: LogIndex): Term | null {
  if (index === log.snapshotIndex) return log.snapshotTerm;
  return entryAt(log, index)?.term ?? null;
}

/** Returns true if two entries have the same index, term and command. Entries from a worker are copies, so `===` isn't enough. */
export function sameEntry(a: ObservedEntry, b: ObservedEntry): boolean {
  return a === b || (a.term === b.term && a.index === b.index && sameCommand(a.command, b.command));
}

function sameCommand(a: ObservedEntryCommand, b: ObservedEntryCommand): boolean {
  if (a === b) return true;
  if (a === null || b === null) return false;
  return JSON.stringify(a) === JSON.stringify(b);
}
