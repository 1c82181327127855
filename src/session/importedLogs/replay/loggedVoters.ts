/** Works out the voters of each replayed election, from the configurations that the nodes logged. */

/** Nodes, by their index in the history of elections. */
type Voters = readonly number[];

/** What the lines say about the voters of one election. A list that isn't logged is undefined. */
export interface VoterEvidence {
  readonly candidates: Voters;
  readonly hasWinner: boolean;
  /** The first candidate's voters when it campaigned. */
  readonly before: Voters | undefined;
  /** The winner's voters at the end of its term. */
  readonly after: Voters | undefined;
  /** The nodes that the first candidate asked for their votes. */
  readonly asked: Voters;
}

export interface ElectionVoters {
  readonly voters: Voters;
  /** True if the winner became the only voter while there was no leader, as with etcd's `--force-new-cluster`. */
  readonly isForced: boolean;
  /** The voters to which the winner changes during its term. Null if they stay. */
  readonly nextVoters: Voters | null;
}

const isWithin = <Node>(some: readonly Node[], all: readonly Node[]): boolean => some.every((node) => all.includes(node));
export const isSameSet = <Node>(one: readonly Node[], other: readonly Node[]): boolean =>
  one.length === other.length && isWithin(one, other);

/** Returns the voters of each election, or null if the lists are missing or contradict the elections, as in an excerpt. */
export function followVoters(elections: readonly VoterEvidence[]): ElectionVoters[] | null {
  const result: ElectionVoters[] = [];
  let current = elections[0]?.before ?? [];
  for (const { candidates, hasWinner, before, after, asked } of elections) {
    const isForced = hasWinner && before?.length === 1 && !isSameSet(before, current);
    const voters = isForced ? before : current;
    if (!isWithin([...candidates, ...(hasWinner ? asked : [])], voters)) return null;
    const nextVoters = hasWinner && after !== undefined && !isSameSet(after, voters) ? after : null;
    result.push({ voters, isForced, nextVoters });
    current = nextVoters ?? voters;
  }
  return result;
}
