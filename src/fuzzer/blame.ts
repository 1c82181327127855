/**
 * Connects a counterexample to the lines of user code. The mistake itself is located by ../grader/blame, which the fuzzer's caller
 * passes in. This file picks the lines that illustrate the counterexample's other events.
 */
import type { Resumable } from '../base/resumable.ts';
import type { NodeProgram } from '../hosts/nodeProgram.ts';
import type { ExecutedLineAction, CodeTrace, Diagnostic } from '../trace/userCodeReport.ts';
import type { EventId } from '../trace/ids.ts';
import type { ClusterUserCode, Run } from '../trace/run.ts';
import type { ViolationDetail } from '../trace/verdict.ts';
import type { BlamedCode, DivergenceFromPaper, ComparedOutputField } from './fuzzTypes.ts';

/** A failure of user code, and the means to try it again with other code. */
export interface FailureToLocate {
  /** The failing run, which contains the code. */
  readonly run: Run;
  /** The event by which things have gone wrong. */
  readonly event: EventId;
  /** The event that shows the failure, if the run went on after it. */
  readonly violatedAt?: EventId | undefined;
  /** The violation at `event`, if that is the failure. */
  readonly violation?: ViolationDetail | undefined;
  /** The event after which the cluster makes no progress, if that is the failure. */
  readonly stalledSince?: EventId | null | undefined;
  /** The error that stopped a node, if that is the failure. */
  readonly slip: Diagnostic | null;
  /** Returns whether the failure disappears when `program` runs in place of `code`. Null if finding out would take too long. */
  readonly isFixedBy: ((code: ClusterUserCode, program: NodeProgram) => boolean) | null;
  /** Set if the failure doesn't deserve experiments of its own. It is only checked against the fixes that are already known. */
  readonly isMinor?: boolean;
}

/** The tools that the fuzzer needs to blame a failure on a line of user code. */
export interface LineBlameTools {
  /** Returns the trace of the user code that ran during one event of a run. */
  readonly trace: (run: Run, event: EventId) => CodeTrace | null;
  /** Returns the place of the mistake, or null if there is no evidence for any. */
  readonly locate: (failure: FailureToLocate) => Resumable<null, BlamedCode | null>;
}

const fieldOfAspect: Readonly<Partial<Record<ComparedOutputField, string>>> = {
  term: 'currentTerm',
  vote: 'votedFor',
  grants: 'votedFor',
  role: 'role',
  lastIndex: 'log',
  lastTerm: 'log',
  matchIndex: 'matchIndex',
  commitIndex: 'commitIndex',
  lastApplied: 'lastApplied',
};

/** Returns the trace point at which the user code wrote the state that `aspect` describes, during one step. Undefined if it didn't. */
function findWriter({ marks }: CodeTrace, aspect: ComparedOutputField): ExecutedLineAction | undefined {
  if (aspect === 'timer') return marks.findLast((mark) => mark.kind === 'did' && mark.what === 'resetElectionTimer');
  if (aspect === 'acknowledges' || aspect === 'claims') return marks.find(({ kind }) => kind === 'sent');
  return marks.findLast(
    (mark) => mark.kind === 'set' && mark.field.split(/[.[]/)[0] === fieldOfAspect[aspect] && mark.from.text !== mark.to.text,
  );
}

/**
 * Returns the line of user code to show for one of the events highlighted in a fuzzer counterexample.
 * This is the line that raised an error, else the line that wrote the state that `divergence` concerns, else the line
 * that made the step's decision. Null if there is none.
 */
export function findLineExplainingEvent(trace: CodeTrace, divergence: DivergenceFromPaper | null): number | null {
  const { marks, decided, slip } = trace;
  if (slip !== null) return slip.line;
  const written = divergence === null ? undefined : findWriter(trace, divergence.aspect);
  return (written ?? marks.findLast(({ kind }) => kind === 'returned') ?? marks[decided ?? -1])?.line ?? null;
}
