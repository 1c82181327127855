/** Defines the grader's requests and results as plain data. `i18n/en/graderWords.ts` turns them into sentences. */
import type { BlamedCode, FailureKind, FuzzRunCounts, SavedCounterexample } from '../fuzzer/fuzzTypes.ts';
import type { LogIndex, NodeId, Role, Term } from '../raft/types.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import type { EventId } from '../trace/ids.ts';
import type { ClusterUserCode, Run } from '../trace/run.ts';
import type { Violation } from '../trace/verdict.ts';
import type { CoursePart, GraderTestId } from './testList.ts';

/** Says which user code to grade, and which tests to run on it. */
export interface GradeRequest {
  /**
   * The code to grade. If `nodes` is set, to any value, S2 runs the code and the other nodes run the built-in core. Otherwise all
   * nodes run it.
   */
  readonly code: ClusterUserCode;
  /** The parts of the course to test. Defaults to all of them. */
  readonly stages?: readonly CoursePart[];
  /** Runs only the spec tests and regression tests, which is fast enough for every keystroke. */
  readonly quick?: boolean;
  /** The user's regression tests. */
  readonly kept?: readonly RegressionTest[];
  /** The seed for every run except the regression tests. Defaults to the fixed seed that the editor uses. */
  readonly seed?: number;
}

/** A failing run that the user saved as a test. It is replayed with the code being graded, and passes if the failure is gone. */
export interface RegressionTest {
  readonly name: string;
  readonly find: SavedCounterexample;
  /** Set if a replay may not detect the failure. The test is then skipped unless it fails. */
  readonly cannotPass?: true;
}

/** The result of one grader test. */
export interface TestVerdict {
  readonly test: GraderTestId;
  /** The name of a regression test. Absent for other tests. */
  readonly name?: string;
  /**
   * Besides passing or failing, a test can be:
   * - `waiting`: the test couldn't set up its situation, because something else must work first. `finding` says what.
   * - `skipped`: the code has no snapshots, or a legal design choice makes the test inapplicable. In the second case `finding`
   *   says why.
   */
  readonly status: 'passed' | 'failed' | 'waiting' | 'skipped';
  /** The details of the result. On a passed test it is a remark: the code deviates from the paper in a harmless way. */
  readonly finding: TestFailureDetail | null;
}

/** The severities that the grader can give a failed test, from mildest to worst. `TestFailureDetail.harm` explains them. */
export const testFailureSeverities = ['differs', 'noProgress', 'unsafe', 'losesData'] as const;
export type TestFailureSeverity = (typeof testFailureSeverities)[number];

/** What went wrong in a grader test, with the run that shows it and the event, node and line to blame. */
export interface TestFailureDetail {
  readonly mismatch: TestExpectationMismatch;
  /** The 0-based index of the test case within its test. */
  readonly scene: number;
  /**
   * The severity of what this run shows:
   * - `differs`: the code deviates from the paper, with no further consequence.
   * - `noProgress`: something that should have happened didn't, or a node stopped.
   * - `unsafe`: a safety property was violated.
   * - `losesData`: a committed command is permanently missing from a node's data.
   *
   * The field's name is part of saved homework grades and of the JSON that `test` prints.
   */
  readonly harm: TestFailureSeverity;
  /** The violation in the same run from which the severity derives, if any. */
  readonly broke?: Violation;
  /** True if it happened while the test was still setting up. */
  readonly isEarly?: boolean;
  /** The run that shows the finding. The page can play it up to `event`. */
  readonly run: Run;
  /** The event in which things went wrong. */
  readonly event: EventId;
  readonly node: NodeId | null;
  /** The 1-based line of user code to blame, or null if unknown. */
  readonly line: number | null;
  /** What is known about `line`, and the function that contains it. Absent if nothing was located. */
  readonly blame?: BlamedCode;
}

/** The result of grading user code: all verdicts, in the order of the test list. */
export interface CodeGradeResult {
  readonly verdicts: readonly TestVerdict[];
  /** The failed test with the highest severity and the shortest run. Null if no test failed. */
  readonly worst: TestVerdict | null;
  /** The number of runs that the fuzzer tried. */
  readonly randomRuns: number;
  /** The number of fuzzer runs that were checked to their end without a failure. 0 unless the fuzz test passed. */
  readonly cleanRuns: number;
}

/**
 * The number of the grader's tests with each status. `remarks` counts those among `passed` that passed with a remark. `leftOut`
 * counts tests skipped because the code has no snapshots, which aren't included in `skipped`.
 */
export type TestStatusCounts = Readonly<Record<TestVerdict['status'] | 'remarks' | 'leftOut', number>>;

export function countTestStatuses(verdicts: readonly TestVerdict[]): TestStatusCounts {
  const tally = { passed: 0, failed: 0, waiting: 0, skipped: 0, remarks: 0, leftOut: 0 };
  for (const { status, finding } of verdicts) {
    tally[status === 'skipped' && finding === null ? 'leftOut' : status] += 1;
    if (status === 'passed' && finding !== null) tally.remarks += 1;
  }
  return tally;
}

/** A legal design choice that can keep a correct Raft from reaching the situation that a test needs, so that the test is skipped. */
export type TestSkipReason =
  | 'refusedPreVote'
  | 'skipsTerms'
  | 'stepsDown'
  | 'holdsCommands'
  | 'postponesSnapshots'
  | 'sendsNoSnapshot'
  | 'sendsNoRefusal'
  | 'nothingToDelay'
  | 'batchesEntries'
  | 'needsOwnEntries'
  | 'needsBuiltInLeader'
  | 'opaqueMessages'
  | 'ownTimers';

/** How the messages of user code differ from those of the built-in Raft. */
export interface MessageFormatDifference {
  /** The fields that the built-in core neither sends nor reads. */
  readonly fields: readonly string[];
  /** True if the code sends pre-votes. Figure 2 has none, and implementations disagree on which term the replies carry. */
  readonly preVotes: boolean;
}

/** The index and term of the last entry in a log. */
export interface LastLogPosition {
  readonly index: LogIndex;
  readonly term: Term;
}

/** Describes what a test expected and what happened instead. Commands are identified by the value that they append. */
export type TestExpectationMismatch = {
  [K in keyof MismatchValues]: { readonly kind: K } & Readonly<MismatchValues[K]>;
}[keyof MismatchValues];

interface MismatchValues extends SpecMismatches, LabMismatches {
  property: { violation: Violation };
  /** The node's code threw an error or couldn't be loaded. */
  stopped: { node: NodeId; error: string; slip: Diagnostic | null };
  /** The nodes exchanged messages until the event limit was reached. */
  endless: { events: number };
  /** The fuzzer or a regression test found a failure. */
  hunted: { found: FailureKind };
  /** A step of a regression test failed, such as an assertion. */
  scenarioStep: { problem: string };
  /** The test fails in a cluster with built-in nodes, but passes when all nodes run the user code. */
  otherFormat: MessageFormatDifference;
  /** The fuzzer found no counterexample, but has too little evidence for a pass. */
  inconclusive: { evidence: FuzzRunCounts };
  /** The code is non-deterministic: a replay of the same run differed from this event onwards. */
  unsteady: { made: 'again' | 'fromCheckpoint' };
}

interface SpecMismatches {
  role: { node: NodeId; wanted: Role; got: Role };
  term: { node: NodeId; wanted: Term; got: Term };
  votedFor: { node: NodeId; wanted: NodeId | null; got: NodeId | null };
  /** `logs` is set if the two logs should have decided the vote. `isRecorded` means that the voter set `votedFor` to the candidate. */
  vote: {
    node: NodeId;
    candidate: NodeId;
    wanted: boolean;
    isRecorded?: boolean;
    logs: { readonly candidate: LastLogPosition; readonly voter: LastLogPosition } | null;
  };
  /** `votes` is the number of valid votes, including the node's own. */
  elected: { node: NodeId; wanted: boolean; votes: number; size: number };
  notElected: { node: NodeId };
  unsent: { node: NodeId; to: readonly NodeId[]; isReply?: true };
  resent: { node: NodeId; to: NodeId; command: string };
  timer: { node: NodeId; wanted: boolean };
  log: { node: NodeId; wanted: readonly string[]; got: readonly string[] };
  entryTerm: { node: NodeId; index: LogIndex; wanted: Term; got: Term };
  applied: { node: NodeId; wanted: readonly string[]; got: readonly string[] };
  committed: { node: NodeId; wanted: boolean; command: string; holders: number; size: number };
  commitIndex: { node: NodeId; wanted: LogIndex; got: LogIndex };
  snapshot: { node: NodeId; wanted: LogIndex; got: LogIndex };
  unanswered: { node: NodeId; command: string };
  /** Nothing is wrong, but the test doesn't apply to this code. */
  unfit: { node: NodeId; reason: TestSkipReason };
}

interface LabMismatches {
  noLeader: { ms: number };
  leaderOfMinority: { node: NodeId };
  termsDiffer: { terms: readonly Term[] };
  noAgreement: { command: string; servers: number; ms: number };
  /** Positions, here and in `place` below, are 1-based and count only client commands. */
  wrongPlace: { command: string; wanted: number; got: number | null };
  appliedTooSoon: { place: number };
  appliedOther: { node: NodeId; place: number; wanted: string; got: string };
  overLimit: { what: 'ms' | 'electionMs' | 'bytes' | 'requests' | 'logBytes'; most: number; got: number };
}
