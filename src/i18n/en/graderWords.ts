/**
 * Puts the results of grading user code into words, for the page and the command line: what each failed test expected and
 * observed, how severe that is, and the overall score.
 */
import { truncateText } from '../../base/truncateText.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import type { FailureKind } from '../../fuzzer/fuzzTypes.ts';
import { isSpecTest, type CoursePart, type GraderTestId } from '../../grader/testList.ts';
import {
  type TestFailureSeverity,
  type CodeGradeResult,
  type MessageFormatDifference,
  type LastLogPosition,
  countTestStatuses,
  type TestFailureDetail,
  type TestExpectationMismatch,
  type TestStatusCounts,
  type TestVerdict,
  type TestSkipReason,
} from '../../grader/testVerdict.ts';
import type { NodeId, Role } from '../../raft/types.ts';
import type { Violation } from '../../trace/verdict.ts';
import { joinTexts, say, type RichText } from '../text.ts';
import { describeFuzzFailure, describeNoCounterexample } from './fuzzWords.ts';
import { pluralize, capitalize, countWithNoun, spellNumber, joinWithAnd, node, nodes, roleWord, term } from './nouns.ts';
import { explainGeneralFailure, propertyWords } from './graderReasons.ts';
import { explainToleratedDeviation } from './graderRemarks.ts';
import { longRunningTestWords, specTestWords } from './graderTestTitles.ts';
import { formatCodeDiagnostic } from './diagnostics.ts';
import { explainInvariantViolation } from './violations.ts';

function title(test: GraderTestId): string {
  if (isSpecTest(test)) return specTestWords[test][0];
  return /^[A-Z]/.test(test) ? `${test}: ${longRunningTestWords[test]}.` : longRunningTestWords[test];
}

function role(is: Role): string {
  return is === 'leader' ? 'the leader' : `a ${roleWord(is)}`;
}

function voteFor(id: NodeId | null): RichText {
  return id === null ? say`null` : say`${node(id)}`;
}

function logEnd(id: NodeId, end: LastLogPosition): RichText {
  return end.index === 0 ? say`${node(id)}’s log is empty.` : say`${node(id)}’s log ends with entry ${end.index}, from ${term(end.term)}.`;
}

const MAX_LISTED_COMMANDS = 7;

/** Formats a list of commands. A long list is shortened to the part around its first difference from `other`. */
function commands(list: readonly string[], other: readonly string[]): RichText {
  if (list.length === 0) return say`nothing`;
  if (list.length <= MAX_LISTED_COMMANDS) return joinWithAnd(list);
  const differs = list.findIndex((each, i) => each !== other[i]);
  const from = Math.max(0, (differs < 0 ? list.length : differs) - 2);
  const shown = [...(from > 0 ? ['…'] : []), ...list.slice(from, from + 4), ...(from + 4 < list.length ? ['…'] : [])];
  return say`${list.length} commands (${shown.join(' ')})`;
}

const inSeconds = (ms: number): string => `${Math.round(ms / 1000)} s`;

const limits = {
  ms: (amount: number) => `${Math.ceil(amount / 100) / 10} s for a command`,
  electionMs: (amount: number) => `${Math.ceil(amount / 100) / 10} s for an election`,
  bytes: (amount: number) => `${formatWithCommas(amount)} bytes of messages`,
  requests: (amount: number) => countWithNoun(amount, 'request'),
  logBytes: (amount: number) => `${formatWithCommas(amount)} bytes of log`,
};

const skipReasons: Readonly<Record<TestSkipReason, string>> = {
  refusedPreVote: 'asks for pre-votes and doesn’t get a majority, so it never becomes the candidate that this test needs',
  skipsTerms: 'skips terms when it starts an election, so the nodes aren’t in the terms that this test needs',
  stepsDown: 'steps down when no majority replies, and this test needs it to stay leader',
  holdsCommands: 'delays a command until its messages get replies, and this test needs it in the log before that',
  postponesSnapshots: 'doesn’t store the snapshot when this test offers it',
  batchesEntries:
    'sends the old entry together with its no-op, and this test needs them apart. If messages have a size limit, set the smallest',
  needsOwnEntries: 'needs its own fields in log entries, and this test starts with entries that have only a term and a command',
  needsBuiltInLeader: 'can’t be checked with a built-in leader, and this test needs one to send a request that ends before an old entry',
  opaqueMessages: 'sends opaque messages, and this test has to read messages or exchange them with built-in nodes',
  ownTimers: 'runs its own timers, and this test has to read the election timer',
  sendsNoRefusal: 'doesn’t send the refusal that this test needs',
  nothingToDelay: 'neither sends nor gets the message that this test has to delay',
  sendsNoSnapshot: 'doesn’t send the snapshot that this test needs',
};

const MAX_LISTED_FIELDS = 5;

function formatReasons({ fields, preVotes }: MessageFormatDifference): RichText[] {
  const names = [
    ...fields.slice(0, MAX_LISTED_FIELDS).map((name) => truncateText(name, 24)),
    ...(fields.length > MAX_LISTED_FIELDS ? ['…'] : []),
  ];
  return [
    ...(fields.length > 0 ? [say`Your messages have fields that the built-in nodes neither send nor read (${names.join(', ')}).`] : []),
    ...(preVotes ? [say`The built-in nodes grant a pre-vote in their own term, which your code may not expect.`] : []),
  ];
}

/** The expected and the actual behaviour in a failed test. The second is also in the page's headline, so it must make sense alone. */
type ExpectedAndActual = readonly [should: RichText, did: RichText];

const hasMajority = ({ holders, size }: { holders: number; size: number }): boolean => holders * 2 > size;
const NO_ERROR = say`The code should run without an error.`;

const mismatchSentences: {
  readonly [K in TestExpectationMismatch['kind']]: (of: Extract<TestExpectationMismatch, { kind: K }>) => ExpectedAndActual;
} = {
  role: (of) => [say`${node(of.node)} should be ${role(of.wanted)}.`, say`${node(of.node)} is ${role(of.got)}.`],
  term: (of) => [say`${node(of.node)} should be in ${term(of.wanted)}.`, say`${node(of.node)} is in ${term(of.got)}.`],
  votedFor: (of) => [
    say`${node(of.node)}’s votedFor should be ${voteFor(of.wanted)}.`,
    say`${node(of.node)}’s votedFor is ${voteFor(of.got)}.`,
  ],
  // The tests don't read replies, so these sentences claim only what the nodes' state shows.
  vote: ({ node: voter, candidate, wanted, logs, isRecorded }) => [
    joinTexts([
      ...(logs === null ? [] : [logEnd(candidate, logs.candidate), logEnd(voter, logs.voter)]),
      say`${node(voter)} should ${wanted ? 'vote for' : 'refuse'} ${node(candidate)}.`,
    ]),
    wanted
      ? say`${node(candidate)} didn’t win, though it needed only ${node(voter)}’s vote.`
      : isRecorded === true
        ? say`${node(voter)} voted for ${node(candidate)}.`
        : say`${node(candidate)} won the election.`,
  ],
  elected: (of) => [
    say`${node(of.node)} has ${spellNumber(of.votes)} of ${spellNumber(of.size)} votes, counting its own, so it ${of.wanted ? 'should' : 'must not'} become leader.`,
    say`${node(of.node)} ${of.wanted ? 'didn’t become' : 'became'} leader.`,
  ],
  notElected: (of) => [say`${node(of.node)} should win an election.`, say`${node(of.node)} didn’t become leader in four attempts.`],
  unsent: (of) => [
    say`${node(of.node)} should send ${of.isReply ? 'a reply' : 'a message to every other node'}.`,
    say`${node(of.node)} sent nothing to ${nodes(of.to)}.`,
  ],
  resent: (of) => [
    say`${node(of.node)}’s nextIndex for ${node(of.to)} should be past ${of.command}.`,
    say`${node(of.node)} sent ${of.command} to ${node(of.to)} again.`,
  ],
  timer: (of) =>
    of.wanted
      ? [say`${node(of.node)} should reset its election timer.`, say`${node(of.node)} didn’t reset its election timer.`]
      : [say`${node(of.node)}’s election timer should keep running.`, say`${node(of.node)} reset its election timer.`],
  log: (of) => [
    say`${node(of.node)}’s log should hold ${commands(of.wanted, of.got)}.`,
    say`${node(of.node)}’s log holds ${commands(of.got, of.wanted)}.`,
  ],
  entryTerm: (of) => [
    say`Entry ${of.index} should have ${term(of.wanted)} in every log.`,
    say`Entry ${of.index} has ${term(of.got)} on ${node(of.node)}.`,
  ],
  applied: (of) => [
    say`${node(of.node)} should have applied ${commands(of.wanted, of.got)}.`,
    say`${node(of.node)} has applied ${commands(of.got, of.wanted)}.`,
  ],
  committed: (of) => {
    const copies = `${capitalize(spellNumber(of.holders))} of ${spellNumber(of.size)} nodes ${pluralize(of.holders, 'has', 'have')} ${of.command}`;
    if (!of.wanted) return [say`${copies}. ${node(of.node)} must not commit it.`, say`${node(of.node)} committed ${of.command}.`];
    return [
      hasMajority(of) ? say`${copies}, so ${node(of.node)} should commit it.` : say`${node(of.node)} should commit ${of.command}.`,
      say`${node(of.node)} didn’t commit ${of.command}.`,
    ];
  },
  commitIndex: (of) => [
    say`${node(of.node)}’s commitIndex should be at least ${of.wanted}.`,
    say`${node(of.node)}’s commitIndex is ${of.got}.`,
  ],
  snapshot: (of) => [
    say`${node(of.node)}’s snapshot should end with entry ${of.wanted}.`,
    of.got === 0 ? say`${node(of.node)} has no snapshot.` : say`${node(of.node)}’s snapshot ends with entry ${of.got}.`,
  ],
  unanswered: (of) => [
    say`The client that sent ${of.command} should get OK from ${node(of.node)}.`,
    say`The client that sent ${of.command} didn’t get OK.`,
  ],
  unfit: (of) => [[], say`${node(of.node)} ${skipReasons[of.reason]}.`],

  noLeader: (of) => [
    say`A majority of the nodes can reach each other, so they should elect a leader.`,
    say`There is still no leader after ${inSeconds(of.ms)}.`,
  ],
  leaderOfMinority: (of) => [
    say`The connected nodes are no majority, so none of them should be leader.`,
    say`${node(of.node)} is leader without a majority.`,
  ],
  termsDiffer: (of) => [say`All nodes should be in the same term.`, say`The nodes are in terms ${joinWithAnd(of.terms)}.`],
  noAgreement: (of) => [
    say`${of.servers === 1 ? 'Some node' : `${capitalize(spellNumber(of.servers))} nodes`} should apply the command ${truncateText(of.command, 12)}.`,
    say`${of.servers === 1 ? 'No node has' : 'Too few nodes have'} applied ${truncateText(of.command, 12)} after ${inSeconds(of.ms)}.`,
  ],
  wrongPlace: (of) => [
    say`${truncateText(of.command, 12)} should be command number ${of.wanted} in the log.`,
    of.got === null
      ? say`The node is no longer leader, and refused ${truncateText(of.command, 12)}.`
      : say`${truncateText(of.command, 12)} is command number ${of.got}.`,
  ],
  appliedTooSoon: (of) => [
    say`No majority has command number ${of.place}, so no node should apply it.`,
    say`A node has applied command number ${of.place}.`,
  ],
  appliedOther: (of) => [
    say`Every node should apply ${truncateText(of.wanted, 12)} as command number ${of.place}.`,
    say`${node(of.node)} applied ${truncateText(of.got, 12)} as command number ${of.place}.`,
  ],
  overLimit: (of) => [say`The lab allows ${limits[of.what](of.most)} here.`, say`Your Raft needs ${limits[of.what](of.got)}.`],

  property: ({ violation }) => [expectedProperty(violation), explainInvariantViolation(violation.detail)],
  stopped: (of) => [NO_ERROR, say`${node(of.node)} stopped. ${of.slip === null ? of.error : formatCodeDiagnostic(of.slip)}`],
  endless: (of) => [
    say`The exchange of messages should come to an end.`,
    say`The nodes are still exchanging messages after ${formatWithCommas(of.events)} events.`,
  ],
  otherFormat: (of) => [
    [],
    joinTexts([say`The test fails among built-in nodes, but passes when all nodes run your code.`, ...formatReasons(of)]),
  ],
  hunted: ({ found }) => [expectedOfFuzzRun(found), describeFuzzFailure(found)],
  scenarioStep: ({ problem }) => [say`Every step of the scenario should succeed.`, [problem]],
  inconclusive: (of) => [[], [describeNoCounterexample(of.evidence)]],
  unsteady: (of) => [
    say`The same messages should always get the same replies.`,
    of.made === 'again'
      ? say`The run went differently the second time. Look for randomness, a clock, or a variable outside node.`
      : say`The run went differently from a copy of the nodes. Some state is kept outside node.`,
  ],
};

function expectedProperty({ property, detail }: Violation): RichText {
  const rule = detail.kind === 'savesOldVote' ? 'The vote on a node’s disk belongs to the term on its disk.' : propertyWords(property).rule;
  return say`${rule} (${property})`;
}

function expectedOfFuzzRun(found: FailureKind): RichText {
  if (found.kind === 'violated') return expectedProperty(found.violation);
  if (found.kind === 'stopped') return NO_ERROR;
  return found.kind === 'misled' || found.kind === 'wrongResult'
    ? say`A reply to a client should agree with the log.`
    : say`While a majority can reach each other, the cluster should keep a leader, commit commands and bring its nodes up to date.`;
}

/** A label for each severity. A label claims only what this one run has shown. */
const severityLabels: Readonly<Record<TestFailureSeverity, string>> = {
  differs: 'Differs from the paper',
  noProgress: 'No progress',
  unsafe: 'Unsafe',
  losesData: 'Loses data',
};

function isNodeStop({ mismatch, harm }: TestFailureDetail): boolean {
  return harm === 'noProgress' && (mismatch.kind === 'stopped' || (mismatch.kind === 'hunted' && mismatch.found.kind === 'stopped'));
}

function severityLabel({ status }: TestVerdict, finding: TestFailureDetail): string {
  const { kind } = finding.mismatch;
  if (status === 'waiting') return 'Blocked by another test';
  if (kind === 'otherFormat') return 'Skipped: different message format';
  if (kind === 'inconclusive') return 'Skipped: inconclusive';
  if (status === 'skipped') return 'Skipped: can’t be judged for this Raft';
  if (status === 'passed') return kind === 'overLimit' ? 'Remark: over the lab’s limit' : 'Remark: differs from the paper';
  if (kind === 'scenarioStep') return 'A step fails';
  if (kind === 'unsteady') return 'Not deterministic';
  return isNodeStop(finding) ? 'A node stops' : severityLabels[finding.harm];
}

/** The text that explains why one of the grader's tests failed, was skipped or passed with a remark, ready for display. */
export interface TestFailureText {
  /** *Expected*: the test case's situation and the expected behaviour. Empty if the test doesn't apply. */
  readonly should: RichText;
  /** *What happened*. */
  readonly did: RichText;
  /** *Why it matters*: the reason for the tested rule, and the property that the run breaks. Never empty for a failed test. */
  readonly why: RichText;
  /** The severity as a label, such as "Loses data". */
  readonly harm: string;
}

/** A rule's reason describes what breaking it can cause, so it is given only if the test of that rule has failed. */
function findingReason({ test, status }: TestVerdict, finding: TestFailureDetail): string {
  if (status === 'passed') return explainToleratedDeviation(test, finding.mismatch) ?? '';
  if (status === 'waiting') return 'This test can’t be judged until another failure is fixed.';
  if (status === 'skipped') return '';
  const isOfRule = isSpecTest(test) && finding.isEarly !== true && !['stopped', 'property'].includes(finding.mismatch.kind);
  return isOfRule ? specTestWords[test][1] : explainGeneralFailure(finding);
}

/**
 * Returns the headline for the event that a finding blames. A sentence about another node describes the outcome, which the cluster
 * diagram may not show yet at that event.
 */
function findingHeadline(verdict: TestVerdict): RichText {
  const did = findingText(verdict)?.did ?? [];
  if (verdict.finding === null || verdict.finding.node === null) return did;
  const { mismatch, node: blamed } = verdict.finding;
  const isAboutCandidate = mismatch.kind === 'vote' && (mismatch.wanted || mismatch.isRecorded !== true);
  const subject = isAboutCandidate ? mismatch.candidate : 'node' in mismatch ? mismatch.node : blamed;
  return subject === blamed ? did : joinTexts([say`Test result:`, did]);
}

function findingText(verdict: TestVerdict): TestFailureText | null {
  const { test, finding } = verdict;
  if (finding === null) return null;
  // A lab test waits only if it wasn't run, and then has the finding of the test that blocks it.
  if (verdict.status === 'waiting' && !isSpecTest(test)) {
    const did = say`This test wasn’t run, because the nodes never stopped exchanging messages in another test.`;
    return { should: [], did, why: [findingReason(verdict, finding)], harm: severityLabel(verdict, finding) };
  }
  const { mismatch, scene, broke } = finding;
  const [should, did] = (mismatchSentences[mismatch.kind] as (of: TestExpectationMismatch) => ExpectedAndActual)(mismatch);
  const [, , ...scenes] = isSpecTest(test) ? specTestWords[test] : [];
  const situation = finding.isEarly === true ? 'The test is still setting up.' : (scenes[Math.min(scene, scenes.length - 1)] ?? '');
  const alsoBroken = broke === undefined || mismatch.kind === 'property' ? null : broke;
  return {
    should: should.length === 0 ? [] : joinTexts([say`${situation}`, should]),
    did,
    why: joinTexts([
      say`${findingReason(verdict, finding)}`,
      alsoBroken === null ? [] : say`The test’s run breaks ${alsoBroken.property}. ${explainInvariantViolation(alsoBroken.detail)}`,
    ]),
    harm: severityLabel(verdict, finding),
  };
}

const severitySummaries: Readonly<Record<TestFailureSeverity, string>> = {
  differs: 'The code differs from the paper, but none of these runs shows a consequence.',
  noProgress: 'In at least one run the cluster makes no progress.',
  unsafe: 'A safety property breaks, which can lead to lost or wrong data.',
  losesData: 'This Raft loses data.',
};

function summarizeSeverity(finding: TestFailureDetail, waiting: number): string {
  if (finding.mismatch.kind === 'scenarioStep') return 'A step of a regression test fails.';
  if (isNodeStop(finding)) return 'A node stops.';
  if (finding.harm === 'differs' && waiting > 0) return 'The code differs from the paper, and the waiting tests may find more.';
  return severitySummaries[finding.harm];
}

/** Lists what the number of passed tests doesn't show: `2 remarks`, `5 skipped`. */
function caveats({ remarks, skipped }: TestStatusCounts): string[] {
  return [...(remarks > 0 ? [countWithNoun(remarks, 'remark')] : []), ...(skipped > 0 ? [`${skipped} skipped`] : [])];
}

/** Counts tests by status: `all 12 pass`, `11 pass, 1 remark, 1 skipped`, `9 pass, 1 fails, 2 wait`. */
function counts(verdicts: readonly TestVerdict[]): string {
  const tally = countTestStatuses(verdicts);
  const { passed, failed, waiting, leftOut } = tally;
  if (passed === verdicts.length && passed > 1 && tally.remarks === 0) return `all ${passed} pass`;
  const parts = [
    [passed, 'passes', 'pass'],
    [failed, 'fails', 'fail'],
    [waiting, 'waits', 'wait'],
  ] as const;
  const asked = parts.flatMap(([some, one, many]) => (some === 0 ? [] : [`${some} ${pluralize(some, one, many)}`]));
  return [...asked, ...caveats(tally), ...(leftOut > 0 ? [`${leftOut} left out`] : [])].join(', ');
}

/** Formats the score as a sentence: `All 94 tests pass.`, `89 tests pass, 2 remarks, 5 skipped.`, `54 of 94 tests pass.` */
function score(verdicts: readonly TestVerdict[]): string {
  const tally = countTestStatuses(verdicts);
  const { passed, failed, waiting } = tally;
  const asked = passed + failed + waiting;
  if (asked === 0) return 'No test applies, so nothing was checked.';
  const more = caveats(tally);
  if (passed < asked) return `${[`${passed} of ${countWithNoun(asked, 'test')} pass`, ...more].join(', ')}.`;
  if (more.length === 0 && passed > 1) return `All ${passed} tests pass.`;
  return `${[`${countWithNoun(passed, 'test')} ${pluralize(passed, 'passes', 'pass')}`, ...more].join(', ')}.`;
}

/** Summarises how many tests pass, the most severe finding, and what wasn't tested. */
function summary({ verdicts, worst }: Pick<CodeGradeResult, 'verdicts' | 'worst'>): string {
  const { failed, waiting, leftOut } = countTestStatuses(verdicts);
  const applying = verdicts.filter(({ status, finding }) => status !== 'skipped' || finding !== null);
  const finding = worst?.finding ?? null;
  const ungraded = verdicts.filter((each) => each.finding?.mismatch.kind === 'otherFormat').length;
  return [
    failed + waiting === 0 ? score(verdicts) : `Of ${countWithNoun(applying.length, 'test')}, ${counts(applying)}.`,
    ...(finding === null ? [] : [summarizeSeverity(finding, waiting)]),
    ...(ungraded === 0
      ? []
      : [`${countWithNoun(ungraded, 'test')} can’t be judged among built-in nodes, since your messages differ from theirs.`]),
    ...(leftOut === 0 ? [] : [`The ${leftOut} tests of snapshots are left out.`]),
  ].join(' ');
}

export const graderWords = {
  title,
  /** Returns a test's title. A regression test has its own name, which is used instead. */
  titleOf: ({ test, name }: TestVerdict): string => name ?? title(test),
  finding: findingText,
  headline: findingHeadline,
  /** The headings of a finding's three parts. */
  headings: { should: 'Expected', did: 'What happened', why: 'Why it matters' },
  counts,
  caveats,
  score,
  summary,
  stages: {
    stand: 'Start an election',
    vote: 'Vote',
    copy: 'Replicate',
    repair: 'Repair',
    forgotten: 'The forgotten rule',
    disk: 'Disk',
    snapshots: 'Snapshots',
    holdOut: 'Stress test',
  } satisfies Record<CoursePart, string>,
  noSnapshots: 'left out, since the code has no onSnapshot',
};
