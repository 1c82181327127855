import type { Term } from '../../../raft/types.ts';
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

/** The winner, if there is one, comes first. */
export const candidatesOf = ({ wins, candidacies }: TermReport): LoggedNodeIndex[] => [...new Set([...wins.keys(), ...candidacies.keys()])];
