/**
 * Defines the messages between the two threads that grade homework: one runs the student's submission, and the other decides the
 * verdicts. README.md in this folder explains the design.
 *
 * The submission thread writes batches of lines. The very first line holds the `SubmittedCodeCapabilities`. After that there is one line
 * of JSON for each start and each input of a user node, and an empty line wherever `gradeUserCode` yields:
 *
 *   {"snapshots":false,"savesByHand":false,"keepsMore":false}
 *   {"to":"S1 start 0","runs":true,"patch":{…}}
 *   {"to":"S1 campaign 0","runs":true,"patch":{…},"outcome":{…}}
 */
import type { NodeInput } from '../../raft/contract.ts';
import type { NodeStartParams } from '../../raft/node.ts';
import type { NodeId } from '../../raft/types.ts';
import type { Diagnostic } from '../../trace/userCodeReport.ts';
import type { UserCodeInspector } from '../gradeCode.ts';
import type { GraderTestId } from '../testList.ts';
import type { GradeRequest, TestVerdict } from '../testVerdict.ts';

/** The features of a student's code that the grader needs to know, but can't inspect because it never loads the code. */
export interface SubmittedCodeCapabilities {
  readonly snapshots: boolean;
  readonly savesByHand: boolean;
  /** True if the code persists fields of its own, beyond those of Figure 2. */
  readonly keepsMore: boolean;
  /** Set if the code can't be loaded, for example because of a syntax error. */
  readonly loadError?: CodeErrorReport;
}

/** An error in a student's code, as its thread reports it. `slip` is absent if the error has no diagnostic. */
export interface CodeErrorReport {
  readonly line: number | null;
  readonly slip?: Diagnostic | undefined;
}

/**
 * A message to the thread that runs a student's code for grading. A request starts a pass through the tests, and null continues
 * it. The reply is the next batch of JSON lines that describe what the nodes did.
 */
export type SubmissionThreadMessage = GradeRequest | null;

/**
 * A message to the thread that decides the verdicts on a student's code. A request starts a pass through the tests, and a string
 * is the next batch of output lines from the thread that runs the code. The reply is a `GraderReport`, or null until the tests
 * are finished.
 */
export type GraderThreadMessage = GradeRequest | string;

/** The grader thread's final result: the verdicts, or the news that the submission ran out of memory. */
export type GraderReport =
  /** Findings are dropped, except on skipped tests, where having one distinguishes them from tests left out for lack of snapshots. */
  | {
      readonly is: 'graded';
      readonly verdicts: readonly TestVerdict[];
      readonly traits: SubmittedCodeCapabilities;
      /** The error that stopped a node, for each test that ended in one. */
      readonly errors: Readonly<Partial<Record<GraderTestId, CodeErrorReport>>>;
    }
  | { readonly is: 'outOfMemory' };

/**
 * Returns a label for a node's input, such as `S1 timer 150`. Each reply line carries one, so the grader can verify that both
 * threads simulate the same run.
 */
export function formatNodeInputLabel(node: NodeId, input: NodeInput | NodeStartParams): string {
  return `${node} ${'kind' in input ? input.kind : 'start'} ${input.now}`;
}

/**
 * Builds the object through which the grader asks about a student's code, from the features reported by the thread that runs the
 * code. That object can't attribute a failure to a line, because that would mean running the code.
 */
export function createInspectorForSubmission({ snapshots, keepsMore }: SubmittedCodeCapabilities): UserCodeInspector {
  return { takesSnapshots: () => snapshots, keepsMore: () => keepsMore, lens: null };
}
