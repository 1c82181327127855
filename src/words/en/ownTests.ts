/** What the judge says of somebody's own Raft: on the page and on the command line. */
import { grouped } from '../../base/numberText.ts';
import { isSentence, type JudgedStage, type OwnTestId } from '../../judging/testList.ts';
import type { CodeHarm, CodeJudgement, LogEnd, TestFinding, TestMismatch, TestVerdict } from '../../judging/testVerdict.ts';
import type { NodeId, Role } from '../../raft/types.ts';
import { joined, say, type Text } from '../text.ts';
import { harmText } from './huntWords.ts';
import { agree, capital, clip, counted, inWords, listed, node, nodes, roleWord, term } from './nouns.ts';
import { longTestWords, sentenceWords } from './ownTestTitles.ts';
import { slipSentence } from './slips.ts';
import { violation } from './violations.ts';

function title(test: OwnTestId): string {
  if (isSentence(test)) return sentenceWords[test][0];
  return /^[A-Z]/.test(test) ? `${test}: ${longTestWords[test]}.` : longTestWords[test];
}

function role(is: Role): string {
  return is === 'leader' ? 'the leader' : `a ${roleWord(is)}`;
}

function voteFor(id: NodeId | null): Text {
  return id === null ? say`no vote` : say`a vote for ${node(id)}`;
}

function logEnd(id: NodeId, end: LogEnd): Text {
  return end.index === 0 ? say`${node(id)}’s log is empty.` : say`${node(id)}’s log ends with entry ${end.index}, from ${term(end.term)}.`;
}

const MOST_COMMANDS = 7;

/** Of a long list, the part at which it differs from the other one. */
function commands(list: readonly string[], other: readonly string[]): Text {
  if (list.length === 0) return say`nothing`;
  if (list.length <= MOST_COMMANDS) return listed(list);
  const differs = list.findIndex((each, i) => each !== other[i]);
  const from = Math.max(0, (differs < 0 ? list.length : differs) - 2);
  const shown = [...(from > 0 ? ['…'] : []), ...list.slice(from, from + 4), ...(from + 4 < list.length ? ['…'] : [])];
  return say`${list.length} commands (${shown.join(' ')})`;
}

const inSeconds = (ms: number): string => `${Math.round(ms / 1000)} s`;

const limits = {
  ms: (amount: number) => `${Math.ceil(amount / 100) / 10} s for a command`,
  bytes: (amount: number) => `${grouped(amount)} bytes of messages`,
  requests: (amount: number) => counted(amount, 'request'),
  logBytes: (amount: number) => `${grouped(amount)} bytes of log`,
};

/** What should have happened, and what did. */
type Contrast = readonly [should: Text, did: Text];

const contrasts: { readonly [K in TestMismatch['kind']]: (of: Extract<TestMismatch, { kind: K }>) => Contrast } = {
  role: (of) => [say`${node(of.node)} should be ${role(of.wanted)} now.`, say`It’s ${role(of.got)}.`],
  term: (of) => [say`${node(of.node)} should be in ${term(of.wanted)} now.`, say`It’s in ${term(of.got)}.`],
  votedFor: (of) => [say`${node(of.node)}’s votedFor should hold ${voteFor(of.wanted)}.`, say`It holds ${voteFor(of.got)}.`],
  vote: ({ node: voter, candidate, wanted, logs }) => [
    joined([
      ...(logs === null ? [] : [logEnd(candidate, logs.candidate), logEnd(voter, logs.voter)]),
      say`So ${node(voter)} has to ${wanted ? 'vote for' : 'refuse'} ${node(candidate)}.`,
    ]),
    wanted ? say`${node(candidate)} doesn’t get the vote.` : say`${node(voter)} votes for ${node(candidate)}.`,
  ],
  elected: (of) => [
    say`${node(of.node)} has ${inWords(of.votes)} of ${inWords(of.size)} votes, counting its own. So it has to ${of.wanted ? 'lead' : 'wait'}.`,
    of.wanted ? say`It doesn’t become the leader.` : say`It becomes the leader.`,
  ],
  notElected: (of) => [say`${node(of.node)} has to win an election first.`, say`It stands four times, and doesn’t win.`],
  unsent: (of) => [
    say`${node(of.node)} should send a message to every other node.`,
    say`${nodes(of.to)} ${agree(of.to.length, 'gets', 'get')} none.`,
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
    say`${capital(inWords(of.holders))} of ${inWords(of.size)} nodes ${agree(of.holders, 'has', 'have')} ${of.command}, and ${node(of.node)} ${of.wanted ? 'should' : 'must not'} commit it.`,
    of.wanted ? say`It never does.` : say`It does.`,
  ],
  commitIndex: (of) => [say`${node(of.node)}’s commitIndex should be at least ${of.wanted}.`, say`It’s ${of.got}.`],
  snapshot: (of) => [
    say`${node(of.node)}’s snapshot should end with entry ${of.wanted}.`,
    of.got === 0 ? say`It has no snapshot.` : say`It ends with entry ${of.got}.`,
  ],
  unanswered: (of) => [say`The client that sent ${of.command} should hear OK from ${node(of.node)}.`, say`It doesn’t.`],

  noLeader: (of) => [
    say`A majority of the nodes can reach each other, so one should lead.`,
    say`After ${inSeconds(of.ms)} there’s still no leader.`,
  ],
  leaderOfMinority: (of) => [say`Without a majority, no node should be elected.`, say`${node(of.node)} leads.`],
  termsDiffer: (of) => [say`All nodes should be in the same term.`, say`They’re in terms ${listed(of.terms)}.`],
  noAgreement: (of) => [
    say`${of.servers === 1 ? 'Some node' : `${capital(inWords(of.servers))} nodes`} should apply the command ${clip(of.command, 12)}.`,
    say`After ${inSeconds(of.ms)} that still hasn’t happened.`,
  ],
  wrongPlace: (of) => [
    say`${clip(of.command, 12)} should be command number ${of.wanted} in the log.`,
    of.got === null ? say`The node no longer leads, and refuses it.` : say`It’s number ${of.got}.`,
  ],
  appliedTooSoon: (of) => [say`No majority has command number ${of.place}, so no node should apply it.`, say`A node has applied it.`],
  appliedOther: (of) => [
    say`Command number ${of.place} is ${clip(of.wanted, 12)}, and every node should apply that.`,
    say`${node(of.node)} applies ${clip(of.got, 12)}.`,
  ],
  overLimit: (of) => [say`The lab allows ${limits[of.what](of.most)} here.`, say`Your Raft needs ${limits[of.what](of.got)}.`],

  property: (of) => [say`${of.violation.property} should hold.`, violation(of.violation.detail)],
  stopped: (of) => [[], say`${node(of.node)} stops. ${of.slip === null ? of.error : slipSentence(of.slip)}`],
  endless: (of) => [say`The nodes should come to rest.`, say`After ${grouped(of.events)} events they still answer each other.`],
  hunted: (of) => [[], harmText(of.found)],
  unsteady: (of) => [
    say`The same messages should always get the same answers.`,
    of.made === 'again'
      ? say`The second time, the run goes differently. Look for chance, a clock, or a variable outside node.`
      : say`Started from a copy of the nodes, the run goes differently. Some state is kept outside node.`,
  ],
};

const harmNames: Readonly<Record<CodeHarm, string>> = {
  differs: 'Differs from Figure 2',
  noProgress: 'Makes no progress',
  unsafe: 'Breaks a safety property',
  losesData: 'Loses data',
};

function harmOf({ status }: TestVerdict, { mismatch, harm }: TestFinding): string {
  if (status === 'waiting') return 'Waits for another test';
  if (status === 'skipped') return 'Doesn’t fit this way of writing Raft';
  if (status === 'passed') return mismatch.kind === 'overLimit' ? 'Right, but over the lab’s limit' : 'Safe, but Figure 2 says otherwise';
  if (mismatch.kind === 'unsteady') return 'Can’t be replayed';
  const stops = mismatch.kind === 'stopped' || (mismatch.kind === 'hunted' && mismatch.found.kind === 'stopped');
  return stops && harm === 'noProgress' ? 'A node stops' : harmNames[harm];
}

export interface FindingText {
  /** What happens in the run, and what should have come of it. It may be empty. */
  readonly should: Text;
  readonly did: Text;
  /** Why the rule is there; null: the test is about no single rule. */
  readonly why: string | null;
  /** A few words, such as "Loses data". */
  readonly harm: string;
}

function findingText(verdict: TestVerdict): FindingText | null {
  const { test, status, finding } = verdict;
  if (finding === null) return null;
  const { mismatch, scene, broke } = finding;
  const [should, did] = (contrasts[mismatch.kind] as (of: TestMismatch) => Contrast)(mismatch);
  const [, why = null, ...scenes] = isSentence(test) && finding.isEarly !== true ? sentenceWords[test] : [];
  const happens = scenes[Math.min(scene, scenes.length - 1)] ?? '';
  const before =
    finding.isEarly === true && status !== 'passed' ? say`Something goes wrong before this test gets to its question.` : say`${happens}`;
  const isTold = broke === undefined || mismatch.kind === 'property';
  return {
    should: joined([before, should]),
    did: joined([did, isTold ? [] : say`That breaks ${broke.property}: ${violation(broke.detail)}`]),
    why: mismatch.kind === 'stopped' ? null : why,
    harm: harmOf(verdict, finding),
  };
}

const worstHarms: Readonly<Record<CodeHarm, string>> = {
  differs: 'The code differs from Figure 2, but none of these runs lost data or got stuck.',
  noProgress: 'The cluster can get stuck. None of these runs lost data.',
  unsafe: 'A safety property breaks. None of these runs lost data yet.',
  losesData: 'This Raft loses data.',
};

/** `all 12 pass`, `9 pass, 1 fails, 2 wait` */
function counts(verdicts: readonly TestVerdict[]): string {
  const count = (wanted: TestVerdict['status']): number => verdicts.filter(({ status }) => status === wanted).length;
  const [passed, failed, waiting] = [count('passed'), count('failed'), count('waiting')];
  if (failed + waiting === 0 && passed > 1) return `all ${passed} pass`;
  const parts = [
    [passed, 'passes', 'pass'],
    [failed, 'fails', 'fail'],
    [waiting, 'waits', 'wait'],
  ] as const;
  return parts.flatMap(([some, one, many]) => (some === 0 ? [] : [`${some} ${agree(some, one, many)}`])).join(', ');
}

/** How many tests pass, and the worst that was seen. */
function summary({ verdicts, worst }: Pick<CodeJudgement, 'verdicts' | 'worst'>): string {
  const asked = verdicts.filter(({ status }) => status !== 'skipped');
  if (asked.every(({ status }) => status === 'passed')) return asked.length === 0 ? 'No test applies.' : `All ${asked.length} tests pass.`;
  const harm = worst?.finding?.harm;
  return `Of ${counted(asked.length, 'test')}, ${counts(asked)}.${harm === undefined ? '' : ` ${worstHarms[harm]}`}`;
}

export const ownTests = {
  title,
  /** A kept test goes by its own name. */
  titleOf: ({ test, name }: TestVerdict): string => name ?? title(test),
  finding: findingText,
  counts,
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
  } satisfies Record<JudgedStage, string>,
  noSnapshots: 'left out, since the code has no onSnapshot',
};
