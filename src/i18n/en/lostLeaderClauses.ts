/**
 * Provides the building blocks of the report on why a real cluster lost its leader (lostLeader.ts): a sentence for each fact
 * found in the logs, and a clause for each possible cause.
 */
import { formatWithCommas } from '../../base/numberFormat.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import {
  type LeaderChange,
  type LeaderLossStatement,
  type LeaderLossCause,
  type LeaderLossStatementKind,
  type MemberState,
  type MemberStateSpan,
  STATED_REASONS,
  type StatedReason,
  type VoteRefusalReason,
} from '../../importers/why/leaderReport.ts';
import { plainText } from '../text.ts';
import { loggedDetailWords } from './loggedDetails.ts';
import { pluralize, spellNumber, joinWithAnd } from './nouns.ts';
import { statedReasonWords } from './statedReasons.ts';

const MAX_LISTED_NAMES = 5;
const MAX_QUOTE_LENGTH = 200;

/** Lists up to five member names in sorted order, and counts the rest. Returns `otherwise` for an empty list. */
export function formatMemberNames(all: readonly string[], otherwise = 'a node'): string {
  const shown = all
    .toSorted()
    .slice(0, MAX_LISTED_NAMES)
    .map((name) => escapeAndTruncate(name, 40));
  return all.length === 0
    ? otherwise
    : plainText(joinWithAnd(all.length > MAX_LISTED_NAMES ? [...shown, `${all.length - MAX_LISTED_NAMES} more`] : shown));
}

export const joinSentences = (...parts: readonly string[]): string =>
  parts
    .filter((part) => part !== '')
    .join(' ')
    .replaceAll('….', '…');

const units = [
  [172_800_000, 86_400_000, 'days'],
  [7_200_000, 3_600_000, 'hours'],
  [120_000, 60_000, 'minutes'],
  [100, 1000, 's'],
] as const;

/**
 * Formats a duration in a suitable unit: `3 ms`, `0.41 s`, `1.1 s`, `38 s`, `21 minutes`.
 * @param like a duration in milliseconds whose unit is used instead, so that both ends of a range match
 */
export function formatDuration(ms: number, like = ms): string {
  const [, size, unit] = units.find(([from]) => like >= from) ?? [0, 1, 'ms'];
  const count = ms / size;
  return `${Number(count.toFixed(unit !== 's' || count >= 10 ? 0 : count >= 1 ? 1 : 2))} ${unit}`;
}

/**
 * Formats a range of durations by its bounds, never by its midpoint: `1.1 to 2 s`, `up to 38 s`. Nearly equal bounds are shown as
 * one value.
 */
export function formatDurationRange([min, max]: readonly [number, number]): string {
  if (max < 1) return 'under 1 ms';
  if (max - min < 5 || formatDuration(min, max) === formatDuration(max)) return formatDuration(max);
  return min < max / 50 ? `up to ${formatDuration(max)}` : `${parseFloat(formatDuration(min, max))} to ${formatDuration(max)}`;
}

/** Formats a number of occurrences: `once`, `twice`, `three times`. */
export const formatOccurrences = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${spellNumber(count)} times`);

/** The fields of a log statement, formatted for insertion into a sentence. */
interface StatementParts {
  readonly who: string;
  readonly whom: string;
  /** The number of members in `whom`. */
  readonly peers: number;
  readonly was: string;
  readonly took: string;
  readonly term: string;
  /** The affected terms: `term 4` or `terms 4 to 9`. */
  readonly terms: string;
  readonly count: number;
  /** True if `who` names several members. */
  readonly isPlural: boolean;
  /** The sentences about a missing member. */
  readonly state: string;
  /** The time that repeated events cover: ` in 39 s`. Empty if it is unknown. */
  readonly within: string;
  readonly reason: VoteRefusalReason | undefined;
}

const MAX_COUNTED_REPEATS = 99;
const formatRepeats = (count: number): string => (count > MAX_COUNTED_REPEATS ? 'again and again' : formatOccurrences(count));

/** Rivals in one term count as one attempt, so the number for several candidates is a lower bound. */
function formatAttempts({ count, isPlural, within, term, terms }: StatementParts): string {
  if (count === 1) return term;
  return ` ${isPlural && count <= MAX_COUNTED_REPEATS ? 'at least ' : ''}${formatRepeats(count)}${within}${term === '' ? '' : `, in ${terms}`}`;
}

const refusals: Readonly<Record<VoteRefusalReason, (voters: string, candidate: string) => string>> = {
  hasLeader: (voters, candidate) => `${voters} still had a leader, and turned ${candidate} down.`,
  alreadyVoted: (voters, candidate) => `${voters} had already voted, and turned ${candidate} down.`,
  logBehind: (voters, candidate) => `${voters} refused ${candidate}, whose log was behind.`,
  termBehind: (voters, candidate) => `${voters} refused ${candidate}, whose term was behind.`,
  notVoter: (voters, candidate) => `${voters} didn’t have ${candidate} in the list of voters, and turned it down.`,
};

const statements: Readonly<Record<Exclude<LeaderLossStatementKind, StatedReason | 'detail'>, (parts: StatementParts) => string>> = {
  led: ({ who, term }) => `${who} was the leader${term}.`,
  missed: ({ who, whom }) => `${who} heard nothing from ${whom} for an election timeout, and asked for votes.`,
  stood: (parts) => `${parts.who} asked for votes${formatAttempts(parts)}.`,
  preVoted: (parts) => `${parts.who} asked for pre-votes${formatAttempts(parts)}.`,
  splitVote: ({ who, term }) => `The vote was split${term}: ${who} each voted for itself.`,
  votedFor: ({ who, whom, term }) => `${who} voted for ${whom}${term}.`,
  noReply: ({ who, whom }) => `${who} logged no reply from ${whom}.`,
  tooFewReplies: ({ who }) => `${who} reported that too few nodes answered for a majority.`,
  quorumLost: ({ who }) => `${who} no longer heard a majority, so it stepped down.`,
  gaveUp: ({ who }) => `${who} stopped leading.`,
  voteRefused: ({ who, whom, reason }) =>
    reason === undefined
      ? `${whom} said no. A node does that if it has a leader, a later term or a newer log, or has voted already.`
      : refusals[reason](whom, who),
  elected: ({ who, term }) => `${who} became the leader${term}.`,
  ledOn: ({ who, term }) => `${who} went on leading${term}, without an election.`,
  notElected: () => 'No line shows a new leader after that.',
  termsSkipped: ({ terms }) => `The lines skip ${terms}, in which other nodes may have led.`,
  handedOver: ({ who, whom }) => `${who} handed over to ${whom}.`,
  handOverBegun: ({ who, whom }) => `${who} began to hand over to ${whom}.`,
  handOverFailed: ({ who }) => `${who} reported that the hand-over failed.`,
  laterElection: ({ who, terms, within }) =>
    terms.startsWith('terms')
      ? `${who} went through ${terms}${within}, and no line shows who won them.`
      : `${who} saw an election in ${terms}, and no line shows who won it.`,
  rivalLeaders: ({ who, whom, took }) => `${who} probably both acted as the leader for about ${took}: ${whom} kept switching between them.`,
  twoLeaders: ({ who, term }) => `${who} both led${term}.`,
  possiblyTwoLeaders: ({ who, term }) => `${who} may both have led${term}, but these lines don’t prove it.`,
  stoodUnprompted: ({ who }) => `${who} asked for votes before its timer ran out, as it does in a hand-over.`,
  turnedDown: ({ who, whom }) => refusals.hasLeader(who, whom),
  laterTerm: ({ who, whom }) => `${who} heard a later term from ${whom}. A leader has to step down then.`,
  campaignOfNonVoter: ({ who, whom }) => `${who} wasn’t among the voters of ${whom}, but campaigned in a later term.`,
  laterTermOfNonVoter: ({ who, whom }) =>
    `${whom} isn’t a voter, but it answered ${who} with a later term. A leader has to step down then.`,
  added: ({ whom }) => `The cluster added ${whom} as a voter, and got no reply from there.`,
  addedAgain: ({ who, was }) => `${who} ${was} later added again.`,
  addedAgainAsNonVoter: ({ who, was, isPlural }) => `${who} ${was} later added again, as ${isPlural ? 'non-voters' : 'a non-voter'}.`,
  removed: ({ who, was }) => `${who} ${was} removed from the cluster.`,
  twoVoters: () => 'The lines show only two voters at that time, and one of two can’t lead alone. Three nodes can lose one.',
  signal: ({ who, was }) => `${who} ${was} told to stop.`,
  sealed: ({ who, was }) => `${who} ${was} sealed. A sealed Vault takes no part in Raft.`,
  startedSealed: ({ who }) => `${who} started sealed, and no line shows a prompt unseal. A sealed Vault takes no part in Raft.`,
  unsealed: ({ who }) => `${who} was unsealed.`,
  restoredSnapshot: ({ who }) => `${who} restored a snapshot on request. That discards any writes made since it was taken.`,
  shutDown: ({ who }) => `${who} began an orderly shutdown. No line says what asked for it.`,
  lostLeader: ({ who, count, within }) => `${who} reported having no leader${within === '' ? '' : ` ${formatRepeats(count)}${within}`}.`,
  crashed: ({ who }) => `${who} ended with an error.`,
  simulatedCrash: ({ who }) => `${who} crashed.`,
  loggedCut: ({ who, whom, peers }) => (peers > 0 ? `The link between ${who} and ${whom} was cut.` : `${who} was cut off from a majority.`),
  restartedWithoutStop: ({ who }) => `${who} started again. No line shows it stepping down or stopping before.`,
  outOfMemory: ({ who }) => `${who} ran out of memory and ended.`,
  outOfSpace: ({ who }) => `${who} ended because its disk was full.`,
  logStops: ({ who }) => `${who}’s log stops, with no word of a shutdown.`,
  forcedMembers: ({ who }) => `The list of members on ${who} was replaced by force, as in a manual recovery.`,
  discardedEntries: ({ who }) =>
    `${who} discarded entries that it didn’t know to be committed. Clients may have seen those writes succeed.`,
  mayStillLead: ({ who, whom }) =>
    `There may have been two clusters. ${whom} began to lead one without ${who}, and no line shows that ${who} had stopped leading by then.`,
  bothForced: ({ who, whom }) =>
    `There were probably several clusters. ${whom} and ${who} each started their own, so both could accept writes.`,
  twoClusters: ({ who, whom }) =>
    `There were probably two clusters. ${who} led the old one after ${whom} had started its own, so both could accept writes.`,
  termReset: ({ who }) => `${who} restarted in an earlier term, as after a restore from a backup or a loss of data.`,
  restarted: ({ who }) => `${who} started again.`,
  alsoRestarted: ({ who }) => `${who} restarted too. No line shows when it had gone down.`,
  startedEmpty: ({ who }) => `${who} started without any Raft data.`,
  returned: ({ who }) => `${who} was back.`,
  running: ({ who }) => `${who} was running.`,
  missing: ({ state }) => state,
  stillHeard: ({ who, whom }) => `${who} still heard ${whom}.`,
  rejectedAsRemoved: ({ who, whom }) => `${whom} refused ${who}’s connection, because ${who} was removed from the cluster.`,
  silent: ({ who, took }) => `${who} wrote no line for ${took}.`,
  lossUnreported: ({ who, took }) =>
    `${who} didn’t report losing its leader in the next ${took}. A node that is up would have, and its log keeps such lines.`,
  paused: ({ who, took }) => `${who} was frozen for ${took}.`,
  closed: ({ who, whom }) => `${who} lost the connection to ${whom}. It was closed from the other end.`,
  refused: ({ who, whom }) => `${whom}’s machine answered ${who}, but refused new connections.`,
  badCertificate: ({ who }) => `Connections of ${who} failed in the TLS handshake.`,
  noContact: ({ who, whom, took, peers }) => `${who} had no reply from ${whom}${peers > 1 ? ', in one case' : ''} for at least ${took}.`,
  bufferFull: ({ who, whom }) => `${who} dropped messages to ${whom}, which didn’t take them fast enough.`,
  slowSync: ({ who, took, count }) =>
    count > 1
      ? `${who} had ${formatWithCommas(count)} slow writes to disk. The longest took ${took}.`
      : `One write to ${who}’s disk took ${took}.`,
  lateHeartbeat: ({ who, took }) => `${who} sent no heartbeat for ${took}.`,
  slowRequest: ({ who, took, count }) =>
    count > 1
      ? `${formatWithCommas(count)} requests to ${who} were slow. The longest took ${took}.`
      : `One request to ${who} took ${took}.`,
  chore: ({ who, took }) => `${who} spent ${took} on a snapshot, a compaction or a defragmentation.`,
  clockJump: ({ who, took }) => `The clock of ${who} jumped by ${took}.`,
  full: ({ who }) => `${who} reported that space has run out. Writes fail then, even with a leader.`,
  notNetwork: ({ whom }) => `Not the network. A refused connection is a reply from ${whom}’s machine.`,
  notEnded: ({ who }) => `Not a crash of ${who}. The same process went on writing.`,
  notStalled: ({ who }) => `Not a freeze of ${who}. It went on writing lines meanwhile.`,
  notFailure: () => 'Not a failure. A person or a program asked for this.',
  notClock: ({ took }) => `Not the clocks. They differ by ${took}, but Raft’s timers don’t follow them.`,
  notRaft: () => 'A Kubernetes controller had trouble with its lock. That “leader election” isn’t Raft’s.',
  noSlowSync: () => 'No line of these logs reports a slow write to disk. etcd reports only those over 1 s.',
};

const stateWords: Readonly<Record<MemberState, string>> = {
  up: 'up',
  stopped: 'stopped',
  sealed: 'sealed',
  down: 'down',
  frozen: 'frozen',
  unreachable: 'cut off',
  removed: 'removed',
  separated: 'in another cluster',
  unknown: 'unknown',
};

/** Names a member's state in a word or two: `down`, `probably frozen`, `not answering`. */
export function formatMemberState({ state, certain, alternatives }: MemberStateSpan): string {
  if (state === 'unreachable' && alternatives.length > 0) return 'not answering';
  return `${certain || state === 'up' || state === 'unknown' ? '' : 'probably '}${stateWords[state]}`;
}

/** Says how the lines show a missing member's state. */
function reasonForState({ state, certain, alternatives, evidence, end }: MemberStateSpan): string {
  const has = (kind: LeaderLossStatementKind): boolean => evidence.some((each) => each.kind === kind);
  if (alternatives.includes('up'))
    return `It ${state === 'stopped' ? 'was shut down on purpose' : 'ended with an error'}, but a filtered log may not show a restart.`;
  if (state === 'stopped') return has('shutDown') ? 'It had begun an orderly shutdown.' : 'It was shut down on purpose.';
  if (state === 'sealed') return certain ? 'Its process ran, but waited for its keys.' : 'No line shows that it was unsealed meanwhile.';
  if (state === 'frozen')
    return has('silent') || has('lossUnreported')
      ? 'It didn’t time out meanwhile, as it would have in a partition, and it came back without a restart.'
      : 'It reported the delay afterwards.';
  if (state === 'separated') return 'Its list of members had been replaced by force.';
  if (state === 'down') {
    if (end?.kind === 'startedEmpty') return 'No line shows that it had started yet.';
    if (has('added')) return 'It had been added as a voter, and no line shows that it had started.';
    if (certain) return has('outOfMemory') ? 'It had run out of memory.' : 'Its process had ended.';
    return has('refused')
      ? 'Its address refused connections.'
      : has('closed')
        ? 'Its connections had closed.'
        : 'It went silent, and restarted later.';
  }
  if (has('badCertificate')) return 'Its connections failed in the TLS handshake.';
  if (has('badAddress')) return 'It wasn’t found at its address.';
  if (alternatives.length === 0) return 'It kept running, but its connections failed.';
  return `That fits a network failure${alternatives.includes('down') ? ', a process that ended' : ''} or a frozen machine.`;
}

/** A member that went missing less than this long before the leader was lost counts as having gone at that time. */
export const RECENT_MS = 2000;

/** @param earlierMs how long before the loss of the leader the member went missing */
function describeMissingMember(span: MemberStateSpan, earlierMs: number, isLossNoticedLate = false): string {
  const state = formatMemberState(span);
  const event = isLossNoticedLate ? 'the loss was noticed' : 'the leader was lost';
  const since = state === 'not answering' ? 'hadn’t answered' : `had ${state.replace(/^(probably )?/, '$1been ')}`;
  const when =
    earlierMs < RECENT_MS
      ? `was ${state}`
      : `${since} for ${span.state === 'frozen' ? 'at least ' : ''}${formatDuration(earlierMs)} when ${event}`;
  return `${formatMemberNames([span.member])} ${when}. ${reasonForState(span)}`;
}

const isStatedReason = (kind: LeaderLossStatementKind): kind is StatedReason => kind in statedReasonWords;

/** Describes one fact found in the logs, in full sentences. */
export function describeLeaderLossStatement({
  kind,
  who,
  whom,
  ms,
  term,
  lastTerm,
  count,
  attempts,
  span,
  reason,
  detail,
  isLossNoticedLate,
}: LeaderLossStatement): string {
  const describe = (parts: StatementParts): string => {
    if (kind !== 'detail') return isStatedReason(kind) ? `${statedReasonWords[kind].clause(parts)}.` : statements[kind](parts);
    if (detail === undefined) return '';
    const [a = '', b = ''] = [detail.a, detail.b].map((value) => escapeAndTruncate(value.trim(), MAX_QUOTE_LENGTH));
    return loggedDetailWords[detail.kind]({ ...parts, a, b, times: count > 1 ? ` ${formatRepeats(count)}` : '', hasPeer: whom.length > 0 });
  };
  const text = describe({
    who: formatMemberNames(who, 'The leader'),
    whom: formatMemberNames(whom, 'another node'),
    peers: whom.length,
    was: pluralize(who.length, 'was', 'were'),
    took: formatDuration(ms ?? 0),
    term: term === null ? '' : ` in term ${term}`,
    terms: (lastTerm ?? term) === term ? `term ${term}` : `terms ${term} to ${lastTerm}`,
    count: attempts ?? count,
    isPlural: who.length > 1,
    reason,
    within: ms === null || ms < 1 ? '' : ` in ${formatDuration(ms)}`,
    state: span === undefined ? '' : describeMissingMember(span, ms ?? 0, isLossNoticedLate),
  });
  // A truncated id already ends in an ellipsis, so drop the full stop after it.
  return text.replace('….', '…').replace(/^a(?=(?:nother)? node)/, 'A');
}

/** Returns whether the account of how a leader change happened, derived from imported logs, includes a statement of this kind. */
export const leaderChangeHasStatement = ({ went }: LeaderChange, kind: LeaderLossStatementKind): boolean =>
  went.some((each) => each.kind === kind);

/** Returns the two most telling reasons that the nodes gave for a change. */
export const mainStatedReasons = ({ went }: LeaderChange): LeaderLossStatement[] =>
  STATED_REASONS.flatMap((reason) => went.find(({ kind }) => kind === reason) ?? []).slice(0, 2);

/** Returns what to find out next, if the nodes gave a reason that is more than a symptom. */
export function statedReasonQuestion(change: LeaderChange): string | undefined {
  const kind = mainStatedReasons(change)[0]?.kind;
  return kind !== undefined && isStatedReason(kind) ? statedReasonWords[kind].question : undefined;
}

function describeUnknownCause(change: LeaderChange): string {
  if (leaderChangeHasStatement(change, 'mayStillLead')) return 'a forced recovery or a second cluster';
  if (leaderChangeHasStatement(change, 'rivalLeaders')) return 'probably two leaders at once';
  const reasons = mainStatedReasons(change)
    .toSorted((a, b) => a.at - b.at)
    .map(describeLeaderLossStatement)
    .join(' ');
  if (reasons === '') return 'no line says why';
  return statedReasonQuestion(change) === undefined ? `${reasons} No line gives a deeper cause` : reasons.replace(/\.$/, '');
}

/** A clause for each cause of a lost leader. */
const clauses: Readonly<Record<LeaderLossCause, (who: string, change: LeaderChange) => string>> = {
  disk: (who, change) =>
    change.who.length > 1 || (!change.certain && leaderChangeHasStatement(change, 'quorumLost'))
      ? 'the disks were slow'
      : `${who}’s disk was slow`,
  cpu: (who, change) => `${who} ${pluralize(change.who.length, 'was', 'were')} overloaded`,
  stalled: (who) => `${who} froze`,
  network: (who, change) =>
    leaderChangeHasStatement(change, 'quorumLost') || change.from === null
      ? `the network cut ${who} off from the others`
      : `the network to ${who} failed`,
  clock: (who) => `the clock of ${who} jumped`,
  ended: (who, change) =>
    change.who.length > 1
      ? change.certain || leaderChangeHasStatement(change, 'closed')
        ? `the processes of ${who} ended`
        : `${who} were down${leaderChangeHasStatement(change, 'refused') ? ', as their addresses refused connections' : ''}`
      : leaderChangeHasStatement(change, 'outOfMemory')
        ? `${who} ran out of memory`
        : change.certain || change.went.some(({ kind }) => kind === 'closed' || kind === 'logStops' || kind === 'crashed')
          ? `${who}’s process ended`
          : `${who} was down${leaderChangeHasStatement(change, 'refused') ? ', as its address refused connections' : ''}`,
  stopped: (who, change) => `${who} ${pluralize(change.who.length, 'was', 'were')} ${stoppedOrSealed(change)}${handOver(change)}`,
  moved: describeMove,
  members: (who, change) =>
    leaderChangeHasStatement(change, 'removed')
      ? `${who} ${pluralize(change.who.length, 'was', 'were')} removed from the cluster`
      : `the new voter ${who} didn’t answer`,
  disturbed: (who, change) =>
    `${who} ${leaderChangeHasStatement(change, 'campaignOfNonVoter') ? 'wasn’t a voter, but began' : 'came back with'} a later term, so ${escapeAndTruncate(change.from ?? '', 40)} stepped down`,
  address: (who, change) =>
    `the address of ${who} led ${leaderChangeHasStatement(change, 'otherCluster') ? 'to a node with another cluster id' : 'nowhere'}`,
  timeouts: () => 'the election timeout is too short for this cluster',
  certificate: () => 'a certificate was refused',
  blocked: (who) => `${who} was blocked by its own maintenance`,
  unknown: (_, change) => describeUnknownCause(change),
};

/** Returns whether a member that caused a change of leader was a sealed Vault. */
export const isCausedBySeal = (change: LeaderChange): boolean =>
  leaderChangeHasStatement(change, 'sealed') || leaderChangeHasStatement(change, 'startedSealed');

function stoppedOrSealed(change: LeaderChange): string {
  if (!isCausedBySeal(change)) return 'told to stop';
  return leaderChangeHasStatement(change, 'signal') ? 'stopped or sealed' : 'sealed';
}

const successorClause = ({ to }: LeaderChange): string => (to === null ? '' : ` to ${escapeAndTruncate(to, 40)}`);

function describeMove(who: string, change: LeaderChange): string {
  const has = (kind: LeaderLossStatementKind): boolean => leaderChangeHasStatement(change, kind);
  if (has('handOverBegun')) return `${who} began to hand over${has('handOverFailed') ? ', and that failed' : ', as asked'}`;
  if (!has('handedOver') && has('higherPriority'))
    return `${formatMemberNames([change.to ?? ''])} took over from ${who}, having a higher priority`;
  if (!has('handedOver') && has('askedToStepDown')) return `${who} was asked to give up the lead`;
  return `${who} handed over${successorClause(change)}, as asked`;
}

function handOver(change: LeaderChange): string {
  if (leaderChangeHasStatement(change, 'handOverFailed')) return ', and the hand-over failed';
  return leaderChangeHasStatement(change, 'handedOver') ? ` and handed over${successorClause(change)} first` : '';
}

/** A noun phrase for each cause of a lost leader, such as `a slow disk`. */
export const leaderLossCauseNouns: Readonly<Record<LeaderLossCause, string>> = {
  disk: 'a slow disk',
  cpu: 'an overloaded machine',
  stalled: 'a frozen machine',
  network: 'a network failure',
  clock: 'a clock that jumped',
  ended: 'a process that ended',
  stopped: 'a shutdown',
  moved: 'a hand-over',
  members: 'a change of members',
  disturbed: 'a node with a later term',
  address: 'a wrong address',
  timeouts: 'a short election timeout',
  certificate: 'a refused certificate',
  blocked: 'maintenance',
  unknown: 'no line says why',
};

/** Lists causes as alternatives: `a slow disk or an overloaded machine`. */
export const formatLeaderLossCauses = (all: readonly LeaderLossCause[]): string => {
  const nouns = all.map((cause) => leaderLossCauseNouns[cause]);
  return nouns.length < 2 ? nouns.join('') : `${nouns.slice(0, -1).join(', ')} or ${nouns.at(-1)}`;
};

/** Neutral descriptions of what the logs show, used when several causes fit equally well. */
const observed: Partial<Record<LeaderLossCause, string>> = { network: ' didn’t answer', disturbed: ' had a later term' };

/** Describes the cause of a leader change as a clause, starting with "probably" if the logs don't prove it. */
export function describeLeaderChangeCause(change: LeaderChange): string {
  const who = formatMemberNames(change.who, 'the leader');
  if (change.isTie === true) {
    if (
      change.cause === 'stalled' &&
      change.went.some((each) => each.kind === 'restarted' && each.who.some((name) => change.who.includes(name)))
    ) {
      // Of the ways in which a process ends, only the loss of its machine leaves connections hanging.
      const others = change.rivals?.includes('ended') === true ? ', a network failure or a loss of power' : ' or a network failure';
      return `${who} stopped answering and restarted later, which fits a frozen machine${others}`;
    }
    return `${who}${leaderChangeHasStatement(change, 'logStops') ? '’s log stops' : (observed[change.cause] ?? ' was held up')}, which fits ${formatLeaderLossCauses([change.cause, ...(change.rivals ?? [])])}`;
  }
  const clause = clauses[change.cause](who, change);
  return change.certain || change.cause === 'unknown' ? clause : `probably ${clause}`;
}
