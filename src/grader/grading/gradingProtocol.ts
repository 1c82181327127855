/**
 * What the two threads of a grading tell each other. README.md in this folder explains the design.
 *
 * The answer's thread writes batches of lines. The first line of all is the code's `AnswerTraits`. Then comes one line for
 * each start and each input of a node that runs the code, and an empty line wherever `judgeCode` yields.
 */
import type { NodeInput } from '../../raft/contract.ts';
import type { NodeStart } from '../../raft/node.ts';
import type { NodeId } from '../../raft/types.ts';
import type { CodeReading } from '../judgeCode.ts';
import type { JudgeRequest, TestVerdict } from '../testVerdict.ts';

/** What the tests need to know of the code, besides its behaviour. */
export interface AnswerTraits {
  readonly snapshots: boolean;
  readonly savesByHand: boolean;
  /** It keeps fields of its own on disk. */
  readonly keepsMore: boolean;
}

/** A request begins a pass through the tests, and null asks for more of it. The reply is the next batch. */
export type AnswerOrder = JudgeRequest | null;

/** A request begins a pass through the tests, and a string is the next batch. The reply is a `GraderReport`, or null until there is one. */
export type GraderOrder = JudgeRequest | string;

export type GraderReport =
  /** Only a skipped test keeps its finding, which tells it from one that is left out for lack of snapshots. */
  { readonly is: 'graded'; readonly verdicts: readonly TestVerdict[]; readonly traits: AnswerTraits } | { readonly is: 'outOfMemory' };

/** Names the input that a line replies to. */
export function labelOf(node: NodeId, input: NodeInput | NodeStart): string {
  return `${node} ${'kind' in input ? input.kind : 'start'} ${input.now}`;
}

/** Without a lens: to blame a line, the code would have to be run. */
export function readingOf({ snapshots, keepsMore }: AnswerTraits): CodeReading {
  return { takesSnapshots: () => snapshots, keepsMore: () => keepsMore, lens: null };
}
