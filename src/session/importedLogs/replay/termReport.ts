import type { NodeId, Term } from '../../../raft/types.ts';
import type { LoggedNodeIndex } from './clusterNodes.ts';

/** The candidates and the leaders of one term in imported logs, each with the event that first shows it. */
export interface TermReport {
  readonly term: Term;
  readonly candidacies: ReadonlyMap<LoggedNodeIndex, number>;
  readonly wins: ReadonlyMap<LoggedNodeIndex, number>;
  readonly began: number;
  /** The event that shows the win, or else the one that started the election. */
  readonly at: number;
}

/** A term with the voters that the replay gives it. A list that the lines don't show is undefined. */
export interface TermWithVoters extends TermReport {
  /** The voters that the previous leader left. */
  readonly inherited: readonly NodeId[] | undefined;
  /** The voters that the winner leaves, and the event by which it had them. */
  readonly final: { readonly voters: readonly NodeId[]; readonly at: number } | undefined;
  /** The removed nodes whose campaigns are left out, from this term to the next one that is replayed. */
  readonly removedCandidates: ReadonlySet<LoggedNodeIndex>;
}

/** The winner, if there is one, comes first. */
export const candidatesOf = ({ wins, candidacies }: TermReport): LoggedNodeIndex[] => [...new Set([...wins.keys(), ...candidacies.keys()])];

/** A loop over terms yields this often, so that the page stays responsive. */
export const TERMS_PER_YIELD = 1000;
