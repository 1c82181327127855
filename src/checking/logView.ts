// Log lookups and quorum arithmetic for the invariant checks. They deliberately duplicate the Raft core's own helpers, so that a
// bug in those can't hide itself from the checks.

import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import type { ObservedNode } from '../trace/event.ts';

/** The in-memory state of a running node, as the invariant checks see it. */
export type ObservedMemory = NonNullable<ObservedNode['node']>;
export type ObservedDisk = ObservedNode['disk'];
export type ObservedLog = ObservedDisk['log'];
export type ObservedEntry = ObservedLog['entries'][number];
export type ObservedConfig = ObservedMemory['config'];
export type ObservedSnapshot = NonNullable<ObservedMemory['snapshot']>;
export type ObservedCommand = ObservedEntry['command'];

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

function sameCommand(a: ObservedCommand, b: ObservedCommand): boolean {
  if (a === b) return true;
  if (a === null || b === null) return false;
  return JSON.stringify(a) === JSON.stringify(b);
}

// Quorums, counted independently of the rules under test (paper §5.2, §6).

/** Returns true if the voters that satisfy `has` form a majority. A joint configuration needs a majority of both old and new voters. */
export function hasQuorum(config: ObservedConfig, has: (id: NodeId) => boolean): boolean {
  return hasMajority(config.voters, has) && (config.votersOutgoing.length === 0 || hasMajority(config.votersOutgoing, has));
}

function hasMajority(voters: readonly NodeId[], has: (id: NodeId) => boolean): boolean {
  let held = 0;
  for (const voter of voters) if (has(voter)) held += 1;
  return 2 * held > voters.length;
}

/** Voters that belong to the same voter sets of both configurations. They are interchangeable, so only their number matters. */
interface VoterGroup {
  readonly inA: readonly boolean[];
  readonly inB: readonly boolean[];
  count: number;
}

/**
 * Returns true if every quorum of configuration `a` shares a node with every quorum of `b`. Searches for a counterexample: a
 * split of the voters in which one side is a quorum of `a` and the other a quorum of `b`.
 */
export function quorumsOverlap(a: ObservedConfig, b: ObservedConfig): boolean {
  const [setsA, setsB] = [voterSetsOf(a), voterSetsOf(b)];
  const needs = (of: readonly (readonly NodeId[])[]): number[] => of.map(({ length }) => Math.floor(length / 2) + 1);
  return !canSplit([...groupVoters(setsA, setsB).values()], needs(setsA), needs(setsB));
}

function voterSetsOf({ voters, votersOutgoing }: ObservedConfig): (readonly NodeId[])[] {
  return votersOutgoing.length === 0 ? [voters] : [voters, votersOutgoing];
}

function groupVoters(setsA: readonly (readonly NodeId[])[], setsB: readonly (readonly NodeId[])[]): Map<string, VoterGroup> {
  const found = new Map<string, VoterGroup>();
  for (const id of new Set([...setsA, ...setsB].flat())) {
    const inA = setsA.map((voterSet) => voterSet.includes(id));
    const inB = setsB.map((voterSet) => voterSet.includes(id));
    const name = [inA, inB].join(' ');
    const group = found.get(name) ?? { inA, inB, count: 0 };
    group.count += 1;
    found.set(name, group);
  }
  return found;
}

/** Returns true if the groups can be split so that one side has the votes needed in each voter set of A, and the other in each of B. */
function canSplit([group, ...rest]: readonly VoterGroup[], needsA: readonly number[], needsB: readonly number[]): boolean {
  if (group === undefined) return [...needsA, ...needsB].every((need) => need <= 0);
  const { inA, inB, count } = group;
  // Voters that count for only one configuration all go to that side.
  const minToA = inB.includes(true) ? 0 : count;
  const maxToA = inA.includes(true) ? count : 0;
  for (let toA = minToA; toA <= maxToA; toA += 1) {
    const leftA = needsA.map((need, i) => need - (inA[i] === true ? toA : 0));
    const leftB = needsB.map((need, i) => need - (inB[i] === true ? count - toA : 0));
    if (canSplit(rest, leftA, leftB)) return true;
  }
  return false;
}
