/**
 * Describes a node's decisions in elections and pre-votes, and a leader's stepping down when it loses its quorum (paper §5.2 and
 * §5.4.1; dissertation §4.2.3, §6.2 and §9.6).
 */
import { unreachable } from '../../../base/assert.ts';
import type { NoteValuesByKind, PreVoteDecisionInputs } from '../../../raft/notes.ts';
import { say, type RichText } from '../../text.ts';
import { messageWithSender } from '../messageWords.ts';
import { countWithNoun, formatMs, node, roleWord, term } from '../nouns.ts';
import {
  BOTH_MAJORITIES,
  sentenceWithReason,
  formatNumberComparison,
  formatLogEndComparison,
  describeTimerFiring,
  eventHasNoteKind,
  describeVoteLogComparison,
  formatQuorumCheck,
  describeMessageFromPeer,
  eventSentence,
  type NoteSentenceContext,
  type NoteSentenceTable,
  type EventSentence,
} from './eventSentences.ts';

const deviationVerbs = {
  votes: 'gives its vote',
  refusesVote: 'refuses its vote',
  accepts: 'accepts the AppendEntries',
  refuses: 'refuses the AppendEntries',
  ignores: 'gives no reply',
  deletes: 'deletes entries',
  leads: 'becomes leader',
  commits: 'commits',
};

export const electionSentences = {
  unlikePaper: ({ did, peer }, { who }) =>
    eventSentence(say`${who} ${peer === null ? '' : say`hears ${node(peer)} and `}${deviationVerbs[did]}`, '. Figure 2 says otherwise'),
  electionStarted: ({ term: of }, context) => {
    const message = context.event.message?.message;
    const then = say`it becomes a candidate for ${term(of)} and votes for itself`;
    if (message?.type === 'PreVoteReply') return sentenceWithReason(say`${context.who} has won its pre-vote`, then);
    if (message?.type === 'TimeoutNow')
      return sentenceWithReason(say`${context.who} starts an election because ${node(message.from)} hands over`, then);
    return sentenceWithReason(describeTimerFiring(context, 'election'), then);
  },
  campaignIgnored: ({ role, voter, predecessor }, { who }) =>
    sentenceWithReason(
      say`${who} doesn’t start an election`,
      !voter ? describeWhyNoVoter(predecessor) : role === 'leader' ? 'it is already the leader' : `it is a ${roleWord(role)}`,
    ),
  becameLeader: ({ term: of, votes, needed }, { event, who }) => {
    const done = say`${who} becomes leader of ${term(of)}`;
    if (event.isJoint) return eventSentence(done, ` with ${BOTH_MAJORITIES}`);
    const numbers = formatQuorumCheck(votes, needed);
    // A single majority is reached by exactly the last vote needed, so surplus votes imply user code.
    if (votes > needed) return eventSentence(done, ` with ${votes} votes`, numbers);
    return needed === 1
      ? sentenceWithReason(done, 'its own vote is all it needs', numbers)
      : eventSentence(done, ` with ${votes} of the ${needed} votes it needs`, numbers);
  },
  steppedDown,
  voteVoid: ({ votedFor, votedIn, currentTerm }, { event, who }) => {
    if (currentTerm === votedIn) return eventSentence(say`${who} forgets whom it voted for in ${term(votedIn)}`);
    const vote = say`${who}’s vote for ${votedFor === event.node ? 'itself' : node(votedFor)}`;
    return sentenceWithReason(
      say`${vote} no longer counts`,
      say`it was for ${term(votedIn)}`,
      formatNumberComparison(currentTerm, votedIn),
    );
  },
  leaderKnown: ({ leader, term: of }, { who }) => eventSentence(say`${who} learns that ${node(leader)} leads ${term(of)}`),
  voteGranted: (values, { who }) =>
    sentenceWithReason(
      say`${who} votes for ${node(values.candidate)} in ${term(values.messageTerm)}`,
      describeVoteLogComparison(values),
      formatLogEndComparison(values),
    ),
  voteRefused,
  voteCounted: ({ voter, granted, votes, needed }, { event, who }) => {
    const own = voter === event.node;
    const numbers = event.isJoint ? undefined : formatQuorumCheck(votes, needed);
    if (!event.isJoint && votes >= needed && !eventHasNoteKind(event, 'becameLeader')) {
      return sentenceWithReason(
        say`${who} counts ${own ? 'its own vote' : say`${node(voter)}’s reply`}`,
        `it has ${votes} votes, but doesn’t lead. Only a joint configuration, with its two majorities, needs more`,
        numbers,
      );
    }
    const so = event.isJoint ? `${countWithNoun(votes, 'vote')}, and needs ${BOTH_MAJORITIES}` : `${votes} of the ${needed} it needs`;
    if (own) {
      const since = event.kind === 'timer' || event.kind === 'command' ? 'no earlier leader can read by a lease' : 'its write is on disk';
      return sentenceWithReason(say`${who} counts its own vote, now that ${since}`, `it has ${so}`, numbers);
    }
    return granted
      ? sentenceWithReason(say`${who} counts ${node(voter)}’s vote`, `it has ${so}`, numbers)
      : sentenceWithReason(say`${who} gets no vote from ${node(voter)}`, `it still has ${so}`, numbers);
  },
  replyIgnored: (values, context) =>
    sentenceWithReason(
      say`${context.who} ignores ${describeMessageFromPeer(values.peer, 'reply', context)}`,
      whyIgnored(values, context),
      values.askedTerm === values.currentTerm ? null : `${values.askedTerm} ≠ ${values.currentTerm}`,
    ),
  preVoteStarted: ({ term: of, proposedTerm }, context) =>
    sentenceWithReason(
      describeTimerFiring(context, 'election'),
      say`it asks whether it could win ${term(proposedTerm)}, and stays in ${term(of)} meanwhile`,
    ),
  preVoteGranted: (values, { who }) =>
    sentenceWithReason(
      say`${who} would vote for ${node(values.candidate)} in ${term(values.proposedTerm)}`,
      describeVoteLogComparison(values),
      formatLogEndComparison(values),
    ),
  preVoteRefused: (values, context) =>
    sentenceWithReason(
      say`${context.who} would not vote for ${node(values.candidate)} in ${term(values.proposedTerm)}`,
      ...whyNoPreVote(values, context),
    ),
  preVoteDropped: ({ candidate, proposedTerm, currentTerm }, context) =>
    sentenceWithReason(
      say`${context.who} drops ${describeMessageFromPeer(candidate, 'pre-vote', context)} without a reply`,
      proposedTerm < currentTerm
        ? say`it is about ${term(proposedTerm)}, and ${context.who} is in ${term(currentTerm)}`
        : say`${context.who} is asking for votes itself`,
      proposedTerm < currentTerm ? formatNumberComparison(proposedTerm, currentTerm) : undefined,
    ),
  preVoteCounted: ({ voter, granted, votes, needed, proposedTerm }, { event, who }) => {
    const own = voter === event.node;
    const numbers = event.isJoint ? undefined : formatQuorumCheck(votes, needed);
    const count = event.isJoint
      ? `${countWithNoun(votes, 'pre-vote')}, and needs ${BOTH_MAJORITIES}`
      : `${votes} of the ${needed} it needs`;
    const so = say`${count} to begin ${term(proposedTerm)}`;
    if (own) return sentenceWithReason(say`${who} would vote for itself`, say`it has ${so}`, numbers);
    return granted
      ? sentenceWithReason(say`${who} counts ${node(voter)}’s pre-vote`, say`it has ${so}`, numbers)
      : sentenceWithReason(say`${who} gets no pre-vote from ${node(voter)}`, say`it still has ${so}`, numbers);
  },
  voteIgnored: (values, context) => {
    const { candidate, messageTerm, leader } = values;
    const ignores = say`${context.who} ignores ${describeMessageFromPeer(candidate, 'vote request', context)} for ${term(messageTerm)}`;
    if (context.rule === 'keepsKnownLeader') return sentenceWithReason(ignores, KEEPS_LEADER_REASON);
    const heard = describeLeaderContact(values);
    const why =
      leader === context.event.node
        ? `it leads, and a majority replied to it ${heard}`
        : leader === null
          ? `it started or heard a leader ${heard}`
          : say`it heard its leader ${node(leader)} ${heard}`;
    return sentenceWithReason(ignores, why, formatLeaderContact(values));
  },
  contactChecked: (values, context) =>
    sentenceWithReason(
      say`${describeTimerFiring(context, 'election')}, and only starts again`,
      `it heard a leader ${describeLeaderContact(values)}`,
      formatLeaderContact(values),
    ),
  answeredAheadOfDisk: ({ leader, acked }, context) =>
    sentenceWithReason(
      say`${context.who} replies to ${describeMessageFromPeer(leader, 'heartbeat', context)} while it’s still writing`,
      `it acknowledges its log only up to index ${acked}, which is on disk`,
    ),
  ownVoteWaits: ({ term: of, forMs }, { who }) =>
    sentenceWithReason(
      say`${who} doesn’t lead ${term(of)} yet`,
      `its own vote counts in ${formatMs(forMs)}, when the last leader that it heard can’t read by a lease any more`,
    ),
  quorumLost: ({ term: of, heard, needed, timeoutMs }, { event, who }) =>
    sentenceWithReason(
      say`${who} gives up leading ${term(of)}`,
      `within ${formatMs(timeoutMs)} it heard ${countWithNoun(heard, 'voter')}, itself included, and needs ${event.isJoint ? BOTH_MAJORITIES : needed}`,
      event.isJoint ? null : formatNumberComparison(heard, needed),
    ),
} satisfies Partial<NoteSentenceTable<keyof NoteValuesByKind>>;

function steppedDown(
  { from, currentTerm, messageTerm }: NoteValuesByKind['steppedDown'],
  { event, rule, who }: NoteSentenceContext,
): EventSentence {
  if (rule === 'removedLeader') return sentenceWithReason(say`${who} steps down`, 'it isn’t a voter in the newly committed configuration');
  const source = event.message === null ? 'a message' : messageWithSender(event.message);
  const numbers = formatNumberComparison(messageTerm, currentTerm);
  const carries = say`${source} carries ${term(messageTerm)}`;
  if (from === 'leader') return sentenceWithReason(say`${who} steps down`, say`${carries}, and ${who} led ${term(currentTerm)}`, numbers);
  if (from === 'follower' || from === 'learner') {
    return sentenceWithReason(say`${who} switches to ${term(messageTerm)} after ${source}`, say`it was in ${term(currentTerm)}`, numbers);
  }
  const attempt = say`${who} gives up its ${from === 'preCandidate' ? 'pre-vote' : 'candidacy'}`;
  if (messageTerm === currentTerm) return sentenceWithReason(attempt, say`${source} shows that ${term(messageTerm)} has a leader`, numbers);
  return from === 'preCandidate'
    ? sentenceWithReason(attempt, say`${carries}, and ${who} was in ${term(currentTerm)}`, numbers)
    : sentenceWithReason(say`${attempt} for ${term(currentTerm)}`, carries, numbers);
}

function voteRefused(values: NoteValuesByKind['voteRefused'], { event, rule, who }: NoteSentenceContext): EventSentence {
  const { candidate, messageTerm, currentTerm, votedFor } = values;
  const done = say`${who} refuses to vote for ${node(candidate)}`;
  if (rule === 'isStale' || messageTerm < currentTerm) {
    return sentenceWithReason(
      done,
      say`the request is from ${term(messageTerm)}, and ${who} is already in ${term(currentTerm)}`,
      formatNumberComparison(messageTerm, currentTerm),
    );
  }
  if (rule === 'mayVoteFor' && votedFor !== null) {
    const voted = votedFor === event.node ? 'itself' : node(votedFor);
    return sentenceWithReason(done, say`in ${term(currentTerm)} it has already voted for ${voted}`, `${votedFor} ≠ ${candidate}`);
  }
  return rule === 'mayGrantVotes'
    ? sentenceWithReason(done, LEARNER_REASON)
    : sentenceWithReason(done, describeVoteLogComparison(values), formatLogEndComparison(values));
}

const KEEPS_LEADER_REASON = 'its own timer hasn’t given up its leader yet';
const LEARNER_REASON = 'it thinks it’s a learner, and learners have no vote';

/** Returns the reason for refusing a pre-vote, and the numbers compared. */
function whyNoPreVote(values: PreVoteDecisionInputs, { rule, who }: NoteSentenceContext): [RichText, string | null] {
  const { proposedTerm, currentTerm } = values;
  if (rule === 'isStale') return [say`${who} is already in ${term(currentTerm)}`, formatNumberComparison(proposedTerm, currentTerm)];
  if (rule === 'keepsKnownLeader') return [[KEEPS_LEADER_REASON], null];
  if (rule === 'ignoresVoteRequest') return [[`it heard a leader ${describeLeaderContact(values)}`], formatLeaderContact(values)];
  // The note doesn't record who got the vote, and a candidate gives it to itself.
  if (rule === 'mayVoteFor') return [say`in that term it has already voted, and not for ${node(values.candidate)}`, null];
  return rule === 'mayGrantVotes' ? [[LEARNER_REASON], null] : [describeVoteLogComparison(values), formatLogEndComparison(values)];
}

function whyIgnored({ peer, askedTerm, currentTerm, role, why }: NoteValuesByKind['replyIgnored'], { who }: NoteSentenceContext): RichText {
  switch (why) {
    case 'earlierTerm':
      return say`it refers to what ${who} sent in ${term(askedTerm)}, and ${who} is in ${term(currentTerm)}`;
    case 'earlierRound':
      return say`${who} has asked again since, and waits for the reply to that`;
    case 'saidBefore':
      return say`${node(peer)} has replied already`;
    case 'notWaiting':
      return role === 'leader' ? ['it already leads, and needs no more votes'] : say`as a ${roleWord(role)} it isn’t waiting for one`;
    case 'stranger':
      return say`${node(peer)} is not in its configuration`;
    case 'earlierMembership':
      return say`it refers to what ${who} sent before ${node(peer)} was removed and added again`;
    default:
      return unreachable(why);
  }
}

type LeaderContact = Pick<PreVoteDecisionInputs, 'heardMsAgo' | 'leastTimeoutMs'>;

/** Compares the time since a leader was last heard with the minimum election timeout: `20 ms ago, less than 150 ms`. */
function describeLeaderContact({ heardMsAgo, leastTimeoutMs }: LeaderContact): string {
  return `${formatMs(heardMsAgo ?? 0)} ago, less than ${formatMs(leastTimeoutMs)}`;
}

function formatLeaderContact({ heardMsAgo, leastTimeoutMs }: LeaderContact): string | null {
  return heardMsAgo === null ? null : `${formatMs(heardMsAgo)} < ${formatMs(leastTimeoutMs)}`;
}

export function describeWhyNoVoter(predecessor = false): string {
  return predecessor
    ? 'its configuration is an old one, which names the node that it replaced'
    : 'it isn’t a voter in its own configuration';
}
