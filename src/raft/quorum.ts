/** Quorum arithmetic. In a joint configuration, a quorum is a majority of both the old and the new voters (paper §6). */
import type { Rules } from './rules.ts';
import type { Configuration, NodeId } from './types.ts';

/** Returns true if the nodes marked true in `granted` form a majority, of both voter sets if the configuration is joint. */
export function hasQuorum(rules: Rules, config: Configuration, granted: Readonly<Record<NodeId, boolean>>): boolean {
  return (
    hasMajority(rules, config.voters, granted) && (config.votersOutgoing.length === 0 || hasMajority(rules, config.votersOutgoing, granted))
  );
}

function hasMajority(rules: Rules, voters: readonly NodeId[], granted: Readonly<Record<NodeId, boolean>>): boolean {
  let count = 0;
  for (const voter of voters) if (granted[voter] === true) count += 1;
  return count >= rules.quorumSize(voters.length);
}

/**
 * Returns the highest value (a log index, round or time) that a majority has reached, in both voter sets if the configuration is
 * joint. For match indexes 9, 7 and 4, that is 7.
 *
 * `valueOf(id, context)` gives each voter's value. The context is passed explicitly so that no closure is allocated, since a
 * leader calls this after every acknowledgement.
 */
export function quorumIndex<Known>(
  rules: Rules,
  config: Configuration,
  valueOf: (id: NodeId, context: Known) => number,
  context: Known,
): number {
  const index = highestValueOnVoters(rules.quorumSize(config.voters.length), config.voters, valueOf, context);
  if (config.votersOutgoing.length === 0) return index;
  return Math.min(index, highestValueOnVoters(rules.quorumSize(config.votersOutgoing.length), config.votersOutgoing, valueOf, context));
}

/** Returns the highest value that at least `needed` of `voters` have reached, or 0 if there are too few voters. */
export function highestValueOnVoters<Known>(
  needed: number,
  voters: readonly NodeId[],
  valueOf: (id: NodeId, context: Known) => number,
  context: Known,
): number {
  const matches: number[] = [];
  for (const voter of voters) {
    // Insertion sort, largest first: there are few values, and it needs no comparator calls.
    const match = valueOf(voter, context);
    let at = matches.length;
    while (at > 0 && (matches[at - 1] as number) < match) {
      matches[at] = matches[at - 1] as number;
      at -= 1;
    }
    matches[at] = match;
  }
  return matches[needed - 1] ?? 0;
}
