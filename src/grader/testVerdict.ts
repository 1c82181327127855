/** What the judge is asked, and what it says, as data. The sentences are made in `i18n/en/ownTests.ts`. */
import type { Harm, HuntEvidence, KeptFind } from '../fuzzer/huntFind.ts';
import type { LogIndex, NodeId, Role, Term } from '../raft/types.ts';
import type { CodeSlip } from '../trace/code.ts';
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
  /** The seed of every run but the kept ones. Left out: the fixed seed that the editor uses. */
  readonly seed?: number;
}

/** A run that once went wrong. It's made again with the code that is judged, and no property may break. */
export interface KeptTest {
  readonly name: string;
  readonly find: KeptFind;
}

export interface TestVerdict {
  readonly test: OwnTestId;
  /** Of a kept test. */
  readonly name?: string;
  /**
   * `waiting`: the test didn't get as far as its question, since something else has to work first. `finding` says what.
   * `skipped`: the code has no snapshots, or the test doesn't fit its way of doing things. Then `finding` says why.
   */
  readonly status: 'passed' | 'failed' | 'waiting' | 'skipped';
  /** A test that has passed has one only as a remark: the code does something that the paper doesn't, and may. */
  readonly finding: TestFinding | null;
}

/** From the mildest to the worst. */
export const harms = ['differs', 'noProgress', 'unsafe', 'losesData'] as const;
export type CodeHarm = (typeof harms)[number];

export interface TestFinding {
  readonly mismatch: TestMismatch;
  /** Which of its test's runs this is, from 0. */
  readonly scene: number;
  /**
   * What this run shows. `differs`: from the paper, and nothing worse came of it. `unsafe`: a property broke. `losesData`: a
   * node's data lacks a committed command for good.
   */
  readonly harm: CodeHarm;
  /** The property that broke in the same run, if the harm comes from that. */
  readonly broke?: Violation;
  /** It happened before the test got to its question. */
  readonly isEarly?: boolean;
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
  /** The failed test whose run shows the worst harm, in the fewest events; null: no test failed. */
  readonly worst: TestVerdict | null;
  /** How many random runs were tried. */
  readonly randomRuns: number;
  /** How many of them were checked to their end and broke nothing. 0 unless the test with random faults has passed. */
  readonly cleanRuns: number;
}

/** How many tests have each status. `remarks` are among those that passed. `leftOut`: skipped for lack of snapshots, and not in `skipped`. */
export type TestTally = Readonly<Record<TestVerdict['status'] | 'remarks' | 'leftOut', number>>;

export function tallyOf(verdicts: readonly TestVerdict[]): TestTally {
  const tally = { passed: 0, failed: 0, waiting: 0, skipped: 0, remarks: 0, leftOut: 0 };
  for (const { status, finding } of verdicts) {
    tally[status === 'skipped' && finding === null ? 'leftOut' : status] += 1;
    if (status === 'passed' && finding !== null) tally.remarks += 1;
  }
  return tally;
}

/** Why a right Raft may be unable to get into the situation that a test asks about. */
export type UnfitReason =
  | 'refusedPreVote'
  | 'skipsTerms'
  | 'stepsDown'
  | 'holdsCommands'
  | 'postponesSnapshots'
  | 'sendsNoSnapshot'
  | 'needsOwnEntries';

/** How the code's messages differ from those of our nodes. */
export interface FormatDifference {
  /** Fields that our nodes neither send nor read. */
  readonly fields: readonly string[];
  /** Figure 2 has no pre-votes, and implementations disagree on which term their replies carry. */
  readonly preVotes: boolean;
}

export interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term;
}

/** What should have happened, and what did. Commands are named by the value that they append. */
export type TestMismatch = { [K in keyof MismatchValues]: { readonly kind: K } & Readonly<MismatchValues[K]> }[keyof MismatchValues];

interface MismatchValues extends SmallMismatches, LabMismatches {
  property: { violation: Violation };
  /** The node threw, or its code can't be run. */
  stopped: { node: NodeId; error: string; slip: CodeSlip | null };
  /** The nodes answer each other without end. */
  endless: { events: number };
  /** What the search through random faults has found, or a kept run shows. */
  hunted: { found: Harm };
  /** The test goes wrong among our nodes, and passes when all nodes run the code. */
  otherFormat: FormatDifference;
  /** The search through random faults has no run to show, and too little evidence for a pass. */
  inconclusive: { evidence: HuntEvidence };
  /** The same run came out differently, from this event on. */
  unsteady: { made: 'again' | 'fromCheckpoint' };
}

interface SmallMismatches {
  role: { node: NodeId; wanted: Role; got: Role };
  term: { node: NodeId; wanted: Term; got: Term };
  votedFor: { node: NodeId; wanted: NodeId | null; got: NodeId | null };
  /** `logs`: they decide. */
  vote: { node: NodeId; candidate: NodeId; wanted: boolean; logs: { readonly candidate: LogEnd; readonly voter: LogEnd } | null };
  /** `votes`: how many count, with its own. */
  elected: { node: NodeId; wanted: boolean; votes: number; size: number };
  notElected: { node: NodeId };
  unsent: { node: NodeId; to: readonly NodeId[] };
  resent: { node: NodeId; to: NodeId; command: string };
  timer: { node: NodeId; wanted: boolean };
  log: { node: NodeId; wanted: readonly string[]; got: readonly string[] };
  entryTerm: { node: NodeId; index: LogIndex; wanted: Term; got: Term };
  applied: { node: NodeId; wanted: readonly string[]; got: readonly string[] };
  committed: { node: NodeId; wanted: boolean; command: string; holders: number; size: number };
  commitIndex: { node: NodeId; wanted: LogIndex; got: LogIndex };
  snapshot: { node: NodeId; wanted: LogIndex; got: LogIndex };
  unanswered: { node: NodeId; command: string };
  /** Nothing is wrong, and the test can't ask its question. */
  unfit: { node: NodeId; reason: UnfitReason };
}

interface LabMismatches {
  noLeader: { ms: number };
  leaderOfMinority: { node: NodeId };
  termsDiffer: { terms: readonly Term[] };
  noAgreement: { command: string; servers: number; ms: number };
  /** `place`: among the clients' commands, from 1. */
  wrongPlace: { command: string; wanted: number; got: number | null };
  appliedTooSoon: { place: number };
  appliedOther: { node: NodeId; place: number; wanted: string; got: string };
  overLimit: { what: 'ms' | 'electionMs' | 'bytes' | 'requests' | 'logBytes'; most: number; got: number };
}
