/**
 * Quorum arithmetic for the invariant checks (paper §5.2, §6). It deliberately duplicates the Raft core's own, so that a bug there can't hide
 * itself from the checks.
 */
import type { NodeId } from '../raft/types.ts';
import type { ObservedConfig } from './logView.ts';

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
