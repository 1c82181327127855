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
export interface OptionComparisonPreset {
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
export const optionComparisonPresets: readonly OptionComparisonPreset[] = [
  preset('pre-vote', preVote, { preVote: true }),
  preset('check-quorum', checkQuorum, { checkQuorum: true }),
  preset('no-op', noOp, { noOpOnElection: true }),
  preset('backtracking', backtracking, { fastBacktracking: true }),
  preset('pipelining', pipelining, { maxInflightAppends: null }),
  preset('membership', membership, { membership: 'joint' }),
];

function preset(
  id: string,
  document: { readonly name: string; readonly description: string },
  options: Partial<RaftOptions>,
): OptionComparisonPreset {
  return { id, name: document.name, description: document.description, text: JSON.stringify(document), options };
}
