// Logs and majorities, read a second time from outside, so that a mistake in the protocol's own lookups can't hide itself.

import type { LogIndex, NodeId, Term } from '../raft/types.ts';
import type { ObservedNode } from '../trace/event.ts';

// Reading a log from outside. The protocol's own lookups are not used on purpose: a mistake in them must not hide itself.

export type SeenNode = NonNullable<ObservedNode['node']>;
export type SeenDisk = ObservedNode['disk'];
export type SeenLog = SeenDisk['log'];
export type SeenEntry = SeenLog['entries'][number];
export type SeenConfig = SeenNode['config'];
export type SeenSnapshot = NonNullable<SeenNode['snapshot']>;
export type SeenCommand = SeenEntry['command'];

/** Index of the last entry, or of the snapshot, or 0. */
export function lastIndexOf(log: SeenLog): LogIndex {
  return log.snapshotIndex + log.entries.length;
}

/** The last entry that is not compacted away. */
export function lastEntryOf({ entries }: SeenLog): SeenEntry | undefined {
  // Asked once for place −1, an engine reads the list slowly ever after.
  return entries.length === 0 ? undefined : entries[entries.length - 1];
}

/** The entry at `index`, unless it is compacted away or beyond the end. */
export function entryAt(log: SeenLog, index: LogIndex): SeenEntry | undefined {
  return log.entries[index - log.snapshotIndex - 1];
}

/** The term at `index`: 0 for index 0, null where the log knows none. */
export function termAt(log: SeenLog, index: LogIndex): Term | null {
  if (index === log.snapshotIndex) return log.snapshotTerm;
  return entryAt(log, index)?.term ?? null;
}

/** Do two entries say the same? A worker's mirror holds copies, so identity is only the quick answer. */
export function sameEntry(a: SeenEntry, b: SeenEntry): boolean {
  return a === b || (a.term === b.term && a.index === b.index && sameCommand(a.command, b.command));
}

function sameCommand(a: SeenCommand, b: SeenCommand): boolean {
  if (a === b) return true;
  if (a === null || b === null) return false;
  return JSON.stringify(a) === JSON.stringify(b);
}

// Majorities, counted for the checkers and not by the rules under test. P5.2, P6

/** Do those for whom `has` says yes make a majority, of both halves when joint? */
export function hasQuorum(config: SeenConfig, has: (id: NodeId) => boolean): boolean {
  return hasMajority(config.voters, has) && (config.votersOutgoing.length === 0 || hasMajority(config.votersOutgoing, has));
}

function hasMajority(voters: readonly NodeId[], has: (id: NodeId) => boolean): boolean {
  let held = 0;
  for (const voter of voters) if (has(voter)) held += 1;
  return 2 * held > voters.length;
}

/** Voters that are in the same halves of both configurations: only how many of them stand on which side matters. */
interface VoterGroup {
  readonly inA: readonly boolean[];
  readonly inB: readonly boolean[];
  count: number;
}

/** Does every quorum of `a` meet every quorum of `b`? By looking at every way to split the voters in two, kind by kind. */
export function overlap(a: SeenConfig, b: SeenConfig): boolean {
  const [halvesA, halvesB] = [halves(a), halves(b)];
  const needs = (of: readonly (readonly NodeId[])[]): number[] => of.map(({ length }) => Math.floor(length / 2) + 1);
  return !splits([...kinds(halvesA, halvesB).values()], needs(halvesA), needs(halvesB));
}

function halves({ voters, votersOutgoing }: SeenConfig): (readonly NodeId[])[] {
  return votersOutgoing.length === 0 ? [voters] : [voters, votersOutgoing];
}

function kinds(halvesA: readonly (readonly NodeId[])[], halvesB: readonly (readonly NodeId[])[]): Map<string, VoterGroup> {
  const found = new Map<string, VoterGroup>();
  for (const id of new Set([...halvesA, ...halvesB].flat())) {
    const inA = halvesA.map((half) => half.includes(id));
    const inB = halvesB.map((half) => half.includes(id));
    const name = [inA, inB].join(' ');
    const kind = found.get(name) ?? { inA, inB, count: 0 };
    kind.count += 1;
    found.set(name, kind);
  }
  return found;
}

/** Can the voters be split so that one side has what each half of A needs, and the other what each half of B does? */
function splits([kind, ...rest]: readonly VoterGroup[], needsA: readonly number[], needsB: readonly number[]): boolean {
  if (kind === undefined) return [...needsA, ...needsB].every((need) => need <= 0);
  const { inA, inB, count } = kind;
  // Whoever is of no use to one side goes to the other.
  const least = inB.includes(true) ? 0 : count;
  const most = inA.includes(true) ? count : 0;
  for (let toA = least; toA <= most; toA += 1) {
    const leftA = needsA.map((need, i) => need - (inA[i] === true ? toA : 0));
    const leftB = needsB.map((need, i) => need - (inB[i] === true ? count - toA : 0));
    if (splits(rest, leftA, leftB)) return true;
  }
  return false;
}
