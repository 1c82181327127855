/**
 * Lists the built-in comparisons. Each runs one scenario on two clusters that differ in a single Raft option. To add one, put a
 * file in `comparisons/` and add an entry here.
 */
import type { RaftOptions } from '../raft/types.ts';
import backtracking from './comparisons/backtracking.json' with { type: 'json' };
import checkQuorum from './comparisons/check-quorum.json' with { type: 'json' };
import membership from './comparisons/membership.json' with { type: 'json' };
import noOp from './comparisons/no-op.json' with { type: 'json' };
import pipelining from './comparisons/pipelining.json' with { type: 'json' };
import preVote from './comparisons/pre-vote.json' with { type: 'json' };

/** A built-in comparison: a scenario, and the Raft option that is changed for the second cluster. */
export interface ReadyComparison {
  /** The name of the scenario's file, without the extension. */
  readonly id: string;
  readonly name: string;
  readonly description: string;
  /** The first cluster's scenario document, as JSON. */
  readonly text: string;
  /** The options that differ in the second cluster. */
  readonly options: Partial<RaftOptions>;
}

/** All built-in comparisons, in the order in which they are offered to the user. */
export const comparisons: readonly ReadyComparison[] = [
  ready('pre-vote', preVote, { preVote: true }),
  ready('check-quorum', checkQuorum, { checkQuorum: true }),
  ready('no-op', noOp, { noOpOnElection: true }),
  ready('backtracking', backtracking, { fastBacktracking: true }),
  ready('pipelining', pipelining, { maxInflightAppends: null }),
  ready('membership', membership, { membership: 'joint' }),
];

function ready(
  id: string,
  document: { readonly name: string; readonly description: string },
  options: Partial<RaftOptions>,
): ReadyComparison {
  return { id, name: document.name, description: document.description, text: JSON.stringify(document), options };
}
