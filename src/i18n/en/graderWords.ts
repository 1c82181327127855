/**
 * Puts the results of grading user code into words, for the page and the command line: what each failed test expected and
 * observed, how severe that is, and the overall score.
 */
import { formatWithCommas } from '../../base/numberFormat.ts';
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
import { joinTexts, say, type RichText } from '../text.ts';
import { describeFuzzFailure, describeNoCounterexample } from './fuzzWords.ts';
import { pluralize, capitalize, truncateText, countWithNoun, spellNumber, joinWithAnd, node, nodes, roleWord, term } from './nouns.ts';
import { explainToleratedDeviation } from './graderRemarks.ts';
import { longRunningTestWords, specTestWords } from './graderTestTitles.ts';
import { formatCodeDiagnostic } from './diagnostics.ts';
import { describeViolationExactly } from './violations.ts';

function title(test: GraderTestId): string {
  if (isSpecTest(test)) return specTestWords[test][0];
  return /^[A-Z]/.test(test) ? `${test}: ${longRunningTestWords[test]}.` : longRunningTestWords[test];
}

function role(is: Role): string {
  return is === 'leader' ? 'the leader' : `a ${roleWord(is)}`;
}

function voteFor(id: NodeId | null): RichText {
  return id === null ? say`no vote` : say`a vote for ${node(id)}`;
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
  skipsTerms: 'skips terms when it stands, so the nodes aren’t in the terms that this test needs',
  stepsDown: 'steps down when no majority answers, and this test needs it to go on leading',
  holdsCommands: 'holds a command back until its messages are answered, and this test needs it in the log before that',
  postponesSnapshots: 'takes a snapshot only when its log is longer than in this test',
  needsOwnEntries: 'needs fields of its own in log entries, and this test begins with entries that have only a term and a command',
  sendsNoSnapshot: 'doesn’t send the snapshot that this test needs',
};

const MAX_LISTED_FIELDS = 5;

function formatReasons({ fields, preVotes }: MessageFormatDifference): RichText[] {
  const names = [
    ...fields.slice(0, MAX_LISTED_FIELDS).map((name) => truncateText(name, 24)),
    ...(fields.length > MAX_LISTED_FIELDS ? ['…'] : []),
  ];
  return [
    ...(fields.length > 0 ? [say`Your messages have fields that our nodes neither send nor read (${names.join(', ')}).`] : []),
    ...(preVotes ? [say`Our nodes grant a pre-vote in their own term, which your code may not expect.`] : []),
  ];
}

/** The expected behaviour and the actual behaviour in a failed test. */
type ExpectedAndActual = readonly [should: RichText, did: RichText];

const mismatchSentences: {
  readonly [K in TestExpectationMismatch['kind']]: (of: Extract<TestExpectationMismatch, { kind: K }>) => ExpectedAndActual;
} = {
  role: (of) => [say`${node(of.node)} should be ${role(of.wanted)} now.`, say`It’s ${role(of.got)}.`],
  term: (of) => [say`${node(of.node)} should be in ${term(of.wanted)} now.`, say`It’s in ${term(of.got)}.`],
  votedFor: (of) => [say`${node(of.node)}’s votedFor should hold ${voteFor(of.wanted)}.`, say`It holds ${voteFor(of.got)}.`],
  vote: ({ node: voter, candidate, wanted, logs }) => [
    joinTexts([
      ...(logs === null ? [] : [logEnd(candidate, logs.candidate), logEnd(voter, logs.voter)]),
      say`So ${node(voter)} has to ${wanted ? 'vote for' : 'refuse'} ${node(candidate)}.`,
    ]),
    wanted ? say`${node(candidate)} doesn’t get the vote.` : say`${node(voter)} votes for ${node(candidate)}.`,
  ],
  elected: (of) => [
    say`${node(of.node)} has ${spellNumber(of.votes)} of ${spellNumber(of.size)} votes, counting its own. So it has to ${of.wanted ? 'lead' : 'wait'}.`,
    of.wanted ? say`It doesn’t become the leader.` : say`It becomes the leader.`,
  ],
  notElected: (of) => [say`${node(of.node)} has to win an election first.`, say`It stands four times, and doesn’t win.`],
  unsent: (of) => [
    say`${node(of.node)} should send a message to every other node.`,
    say`${nodes(of.to)} ${pluralize(of.to.length, 'gets', 'get')} none.`,
  ],
  resent: (of) => [say`nextIndex for ${node(of.to)} should be past ${of.command} now.`, say`${node(of.node)} sends ${of.command} again.`],
  timer: (of) =>
    of.wanted
      ? [say`${node(of.node)} should restart its election timer.`, say`It doesn’t.`]
      : [say`${node(of.node)}’s election timer should keep running.`, say`${node(of.node)} restarts it.`],
  log: (of) => [say`${node(of.node)}’s log should hold ${commands(of.wanted, of.got)}.`, say`It holds ${commands(of.got, of.wanted)}.`],
  entryTerm: (of) => [
    say`Entry ${of.index} is from ${term(of.wanted)}, and keeps that term in every log.`,
    say`On ${node(of.node)} it has ${term(of.got)}.`,
  ],
  applied: (of) => [
    say`${node(of.node)} should have applied ${commands(of.wanted, of.got)}.`,
    say`It has applied ${commands(of.got, of.wanted)}.`,
  ],
  committed: (of) => [
    say`${capitalize(spellNumber(of.holders))} of ${spellNumber(of.size)} nodes ${pluralize(of.holders, 'has', 'have')} ${of.command}, and ${node(of.node)} ${of.wanted ? 'should' : 'must not'} commit it.`,
    of.wanted ? say`It still hasn’t at the end of the test.` : say`It does.`,
  ],
  commitIndex: (of) => [say`${node(of.node)}’s commitIndex should be at least ${of.wanted}.`, say`It’s ${of.got}.`],
  snapshot: (of) => [
    say`${node(of.node)}’s snapshot should end with entry ${of.wanted}.`,
    of.got === 0 ? say`It has no snapshot.` : say`It ends with entry ${of.got}.`,
  ],
  unanswered: (of) => [say`The client that sent ${of.command} should hear OK from ${node(of.node)}.`, say`It doesn’t.`],
  unfit: (of) => [[], say`${node(of.node)} ${skipReasons[of.reason]}.`],

  noLeader: (of) => [
    say`A majority of the nodes can reach each other, so one should lead.`,
    say`After ${inSeconds(of.ms)} there’s still no leader.`,
  ],
  leaderOfMinority: (of) => [
    say`No majority can reach each other, so none of the connected nodes should lead.`,
    say`${node(of.node)} leads.`,
  ],
  termsDiffer: (of) => [say`All nodes should be in the same term.`, say`They’re in terms ${joinWithAnd(of.terms)}.`],
  noAgreement: (of) => [
    say`${of.servers === 1 ? 'Some node' : `${capitalize(spellNumber(of.servers))} nodes`} should apply the command ${truncateText(of.command, 12)}.`,
    say`After ${inSeconds(of.ms)} that still hasn’t happened.`,
  ],
  wrongPlace: (of) => [
    say`${truncateText(of.command, 12)} should be command number ${of.wanted} in the log.`,
    of.got === null ? say`The node no longer leads, and refuses it.` : say`It’s number ${of.got}.`,
  ],
  appliedTooSoon: (of) => [say`No majority has command number ${of.place}, so no node should apply it.`, say`A node has applied it.`],
  appliedOther: (of) => [
    say`Command number ${of.place} is ${truncateText(of.wanted, 12)}, and every node should apply that.`,
    say`${node(of.node)} applies ${truncateText(of.got, 12)}.`,
  ],
  overLimit: (of) => [say`The lab allows ${limits[of.what](of.most)} here.`, say`Your Raft needs ${limits[of.what](of.got)}.`],

  property: (of) => [say`${of.violation.property} should hold.`, describeViolationExactly(of.violation.detail)],
  stopped: (of) => [[], say`${node(of.node)} stops. ${of.slip === null ? of.error : formatCodeDiagnostic(of.slip)}`],
  endless: (of) => [say`The nodes should come to rest.`, say`After ${formatWithCommas(of.events)} events they still answer each other.`],
  otherFormat: (of) => [[], joinTexts([say`It goes wrong among our nodes, but not when all nodes run your code.`, ...formatReasons(of)])],
  hunted: (of) => [[], describeFuzzFailure(of.found)],
  inconclusive: (of) => [[], [describeNoCounterexample(of.evidence)]],
  unsteady: (of) => [
    say`The same messages should always get the same answers.`,
    of.made === 'again'
      ? say`The second time, the run goes differently. Look for chance, a clock, or a variable outside node.`
      : say`Started from a copy of the nodes, the run goes differently. Some state is kept outside node.`,
  ],
};

/** A label for each severity. A label claims only what this one run has shown. */
const severityLabels: Readonly<Record<TestFailureSeverity, string>> = {
  differs: 'Differs from the paper, with no harm in this run',
  noProgress: 'Makes no progress in this run',
  unsafe: 'Breaks a safety property in this run',
  losesData: 'Loses data in this run',
};

function isNodeStop({ mismatch, harm }: TestFailureDetail): boolean {
  return harm === 'noProgress' && (mismatch.kind === 'stopped' || (mismatch.kind === 'hunted' && mismatch.found.kind === 'stopped'));
}

function severityLabel({ status }: TestVerdict, finding: TestFailureDetail): string {
  const { kind } = finding.mismatch;
  if (status === 'waiting') return 'Waits for another test';
  if (kind === 'otherFormat') return 'Skipped: it can’t be judged among our nodes';
  if (kind === 'inconclusive') return 'Skipped: the runs are no evidence either way';
  if (status === 'skipped') return 'Skipped: it doesn’t fit this way of writing Raft';
  if (status === 'passed') return kind === 'overLimit' ? 'Remark: over the lab’s limit' : 'Remark: differs from the paper';
  if (kind === 'unsteady') return 'Can’t be replayed';
  return isNodeStop(finding) ? 'A node stops' : severityLabels[finding.harm];
}

/** The text that explains why one of the grader's tests failed, was skipped or passed with a remark, ready for display. */
export interface TestFailureText {
  /** The test case's situation and the expected behaviour. May be empty. */
  readonly should: RichText;
  /** The actual behaviour. */
  readonly did: RichText;
  /** The reason for the tested rule, or for a remark the consequence of the deviation. Null if there is nothing to add. */
  readonly why: string | null;
  /** The severity in a few words, such as "Loses data in this run". */
  readonly harm: string;
}

/** Returns the `why` of a finding. A rule's reason describes what breaking it can cause, so it is given only for a failure. */
function findingReason({ test, status }: TestVerdict, { mismatch, isEarly }: TestFailureDetail): string | null {
  if (status === 'passed') return explainToleratedDeviation(test, mismatch);
  if (status !== 'failed' || !isSpecTest(test) || isEarly === true || mismatch.kind === 'stopped') return null;
  return `Why the rule is there: ${specTestWords[test][1]}`;
}

function findingText(verdict: TestVerdict): TestFailureText | null {
  const { test, status, finding } = verdict;
  if (finding === null) return null;
  const { mismatch, scene, broke } = finding;
  const [should, did] = (mismatchSentences[mismatch.kind] as (of: TestExpectationMismatch) => ExpectedAndActual)(mismatch);
  const [, , ...scenes] = isSpecTest(test) ? specTestWords[test] : [];
  const early =
    status === 'skipped' ? 'The run doesn’t get to this test’s question.' : 'Something goes wrong before this test gets to its question.';
  const happens = finding.isEarly === true ? early : (scenes[Math.min(scene, scenes.length - 1)] ?? '');
  const isViolationCovered = broke === undefined || mismatch.kind === 'property';
  return {
    should: mismatch.kind === 'unfit' || mismatch.kind === 'otherFormat' ? [] : joinTexts([say`${happens}`, should]),
    did: joinTexts([did, isViolationCovered ? [] : say`The same run breaks ${broke.property}: ${describeViolationExactly(broke.detail)}`]),
    why: findingReason(verdict, finding),
    harm: severityLabel(verdict, finding),
  };
}

const severitySummaries: Readonly<Record<TestFailureSeverity, string>> = {
  differs: 'The code differs from the paper, but none of these runs lost data or got stuck.',
  noProgress: 'In at least one run the cluster makes no progress.',
  unsafe: 'A safety property breaks, which can lead to lost or wrong data.',
  losesData: 'This Raft loses data.',
};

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
  if (passed < asked) return `${[`${passed} of ${asked} tests pass`, ...more].join(', ')}.`;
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
    ...(finding === null ? [] : [isNodeStop(finding) ? 'A node stops.' : severitySummaries[finding.harm]]),
    ...(ungraded === 0
      ? []
      : [`${countWithNoun(ungraded, 'test')} can’t be judged among our nodes, since your messages differ from theirs.`]),
    ...(leftOut === 0 ? [] : [`The ${leftOut} tests of snapshots are left out.`]),
  ].join(' ');
}

export const graderWords = {
  title,
  /** Returns a test's title. A regression test has its own name, which is used instead. */
  titleOf: ({ test, name }: TestVerdict): string => name ?? title(test),
  finding: findingText,
  counts,
  caveats,
  score,
  summary,
  stages: {
    stand: 'Stand',
    vote: 'Vote',
    copy: 'Copy',
    repair: 'Repair',
    forgotten: 'The forgotten rule',
    disk: 'Disk',
    snapshots: 'Snapshots',
    holdOut: 'Hold out',
  } satisfies Record<CoursePart, string>,
  noSnapshots: 'left out, since the code has no onSnapshot',
};
