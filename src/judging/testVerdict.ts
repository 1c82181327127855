/** What the judge is asked, and what it says, as data. The sentences are made in `words/en/ownTests.ts`. */
import type { LogIndex, NodeId, Role, Term } from '../raft/types.ts';
import type { EventId } from '../trace/names.ts';
import type { ClusterCode, Run } from '../trace/run.ts';
import type { Violation } from '../trace/verdict.ts';
import type { JudgedStage, OwnTestId } from './testList.ts';

export interface JudgeRequest {
  /** With `nodes`, whichever they are, S2 runs the code among our own nodes. Without, all nodes run it. */
  readonly code: ClusterCode;
  /** Left out: all of them. */
  readonly stages?: readonly JudgedStage[];
  /** Only the tests of one sentence and the kept ones, which is fast enough for every keystroke. */
  readonly quick?: boolean;
  readonly kept?: readonly KeptTest[];
}

/** A run that once went wrong. It's made again with the code that is judged, and no property may break. */
export interface KeptTest {
  readonly name: string;
  readonly run: Run;
}

export interface TestVerdict {
  readonly test: OwnTestId;
  /** Of a kept test. */
  readonly name?: string;
  /**
   * `waiting`: the test didn't get as far as its question, since something else has to work first. `finding` says what.
   * `skipped`: the code has no snapshots.
   */
  readonly status: 'passed' | 'failed' | 'waiting' | 'skipped';
  /** A test that has passed has one only as a remark: the code does something that the paper doesn't, and may. */
  readonly finding: TestFinding | null;
}

/** From the mildest to the worst. */
export const harms = ['differs', 'noProgress', 'losesData'] as const;
export type CodeHarm = (typeof harms)[number];

export interface TestFinding {
  readonly mismatch: TestMismatch;
  /** What this run shows. `differs`: from Figure 2, and in this run nothing worse came of it. */
  readonly harm: CodeHarm;
  /** To be played on the stage, up to `event`. */
  readonly run: Run;
  /** Where it went wrong. */
  readonly event: EventId;
  readonly node: NodeId | null;
  /** The line to look at, from 1. */
  readonly line: number | null;
}

/** All verdicts of one request, in the order of the list. */
export interface CodeJudgement {
  readonly verdicts: readonly TestVerdict[];
  /** The worst that any run has shown; null: no test failed. */
  readonly worst: TestFinding | null;
}

export interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term;
}

/** What should have happened, and what did. Commands are named by the value that they append. */
export type TestMismatch = { [K in keyof MismatchValues]: { readonly kind: K } & Readonly<MismatchValues[K]> }[keyof MismatchValues];

interface MismatchValues {
  role: { node: NodeId; wanted: Role; got: Role };
  term: { node: NodeId; wanted: Term; got: Term };
  property: { violation: Violation };
  /** The node threw, or its code can't be run. */
  stopped: { node: NodeId; error: string };
}
