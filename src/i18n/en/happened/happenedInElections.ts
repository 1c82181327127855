/**
 * Describes a node's decisions in elections and pre-votes, and a leader's stepping down when it loses its quorum (paper §5.2 and
 * §5.4.1; dissertation §4.2.3, §6.2 and §9.6).
 */
import { unreachable } from '../../../base/assert.ts';
import type { NoteValues, PreVoteValues } from '../../../raft/notes.ts';
import { say, type Text } from '../../text.ts';
import { messageWithSender } from '../messageWords.ts';
import { counted, milliseconds, node, roleWord, term } from '../nouns.ts';
import {
  because,
  compared,
  comparedEnds,
  fires,
  has,
  logEnds,
  NOT_BOTH,
  reached,
  sentBy,
  tell,
  type NoteSite,
  type Tellers,
  type EventSentence,
} from './eventSentences.ts';

const unlike = {
  votes: 'gives its vote',
  refusesVote: 'refuses its vote',
  accepts: 'accepts the AppendEntries',
  refuses: 'refuses the AppendEntries',
  ignores: 'gives no answer',
  deletes: 'deletes entries',
  leads: 'becomes leader',
  commits: 'commits',
};

export const elections = {
  unlikePaper: ({ did, peer }, { who }) =>
    tell(say`${who} ${peer === null ? '' : say`hears ${node(peer)} and `}${unlike[did]}`, '. The paper’s rule says otherwise'),
  electionStarted: ({ term: of }, place) => {
    const message = place.event.message?.message;
    const then = say`it becomes a candidate for ${term(of)} and votes for itself`;
    if (message?.type === 'PreVoteReply') return because(say`${place.who} has won its pre-vote`, then);
    if (message?.type === 'TimeoutNow') return because(say`${place.who} starts an election because ${node(message.from)} hands over`, then);
    return because(fires(place, 'election'), then);
  },
  campaignIgnored: ({ role, voter }, { who }) =>
    because(
      say`${who} doesn’t start an election`,
      !voter ? 'it isn’t a voter in its own configuration' : role === 'leader' ? 'it is already the leader' : `it is a ${roleWord(role)}`,
    ),
  becameLeader: ({ term: of, votes, needed }, { who }) => {
    const done = say`${who} becomes leader of ${term(of)}`;
    const numbers = reached(votes, needed);
    // A single majority is reached by exactly the last vote needed, so surplus votes imply a joint configuration.
    if (votes > needed) return tell(done, ` with ${votes} votes: a majority of both halves of the joint configuration`, numbers);
    return needed === 1
      ? because(done, 'its own vote is all it needs', numbers)
      : tell(done, ` with ${votes} of the ${needed} votes it needs`, numbers);
  },
  steppedDown,
  voteVoid: ({ votedFor, votedIn, currentTerm }, { event, who }) => {
    if (currentTerm === votedIn) return tell(say`${who} forgets whom it voted for in ${term(votedIn)}`);
    const vote = say`${who}’s vote for ${votedFor === event.node ? 'itself' : node(votedFor)}`;
    return because(say`${vote} no longer counts`, say`it was for ${term(votedIn)}`, compared(currentTerm, votedIn));
  },
  leaderKnown: ({ leader, term: of }, { who }) => tell(say`${who} learns that ${node(leader)} leads ${term(of)}`),
  voteGranted: (values, { who }) =>
    because(say`${who} votes for ${node(values.candidate)} in ${term(values.messageTerm)}`, logEnds(values), comparedEnds(values, '≥')),
  voteRefused,
  voteCounted: ({ voter, granted, votes, needed }, { event, who }) => {
    const own = voter === event.node;
    const numbers = reached(votes, needed);
    if (votes >= needed && !has(event, 'becameLeader')) {
      return because(
        say`${who} counts ${own ? 'its own vote' : say`${node(voter)}’s answer`}`,
        `it has ${votes} votes, but ${NOT_BOTH}`,
        numbers,
      );
    }
    const so = `${votes} of the ${needed} it needs`;
    if (own) {
      const since = event.kind === 'timer' || event.kind === 'command' ? 'no earlier leader can read by a lease' : 'it is on disk';
      return because(say`${who} counts its own vote, now that ${since}`, `it has ${so}`, numbers);
    }
    return granted
      ? because(say`${who} counts ${node(voter)}’s vote`, `it has ${so}`, numbers)
      : because(say`${who} gets no vote from ${node(voter)}`, `it still has ${so}`, numbers);
  },
  replyIgnored: (values, place) =>
    because(
      say`${place.who} ignores ${sentBy(values.peer, 'reply', place)}`,
      whyIgnored(values, place),
      values.askedTerm === values.currentTerm ? null : `${values.askedTerm} ≠ ${values.currentTerm}`,
    ),
  preVoteStarted: ({ term: of, proposedTerm }, place) =>
    because(fires(place, 'election'), say`it asks whether it could win ${term(proposedTerm)}, and stays in ${term(of)} meanwhile`),
  preVoteGranted: (values, { who }) =>
    because(
      say`${who} would vote for ${node(values.candidate)} in ${term(values.proposedTerm)}`,
      logEnds(values),
      comparedEnds(values, '≥'),
    ),
  preVoteRefused: (values, place) =>
    because(say`${place.who} would not vote for ${node(values.candidate)} in ${term(values.proposedTerm)}`, ...whyNoPreVote(values, place)),
  preVoteDropped: ({ candidate, proposedTerm, currentTerm }, place) =>
    because(
      say`${place.who} drops ${sentBy(candidate, 'pre-vote', place)} without an answer`,
      proposedTerm < currentTerm
        ? say`it is about ${term(proposedTerm)}, and ${place.who} is in ${term(currentTerm)}`
        : say`${place.who} is asking for votes itself`,
      proposedTerm < currentTerm ? compared(proposedTerm, currentTerm) : undefined,
    ),
  preVoteCounted: ({ voter, granted, votes, needed, proposedTerm }, { event, who }) => {
    const own = voter === event.node;
    const numbers = reached(votes, needed);
    if (votes >= needed && !has(event, 'electionStarted')) {
      return because(
        say`${who} counts ${own ? 'itself' : say`${node(voter)}’s answer`}`,
        `it has ${votes} pre-votes, but ${NOT_BOTH}`,
        numbers,
      );
    }
    const so = say`${votes} of the ${needed} it needs to begin ${term(proposedTerm)}`;
    if (own) return because(say`${who} would vote for itself`, say`it has ${so}`, numbers);
    return granted
      ? because(say`${who} counts ${node(voter)}’s pre-vote`, say`it has ${so}`, numbers)
      : because(say`${who} gets no pre-vote from ${node(voter)}`, say`it still has ${so}`, numbers);
  },
  voteIgnored: (values, place) => {
    const { candidate, messageTerm, leader } = values;
    const ignores = say`${place.who} ignores ${sentBy(candidate, 'vote request', place)} for ${term(messageTerm)}`;
    if (place.rule === 'keepsKnownLeader') return because(ignores, KEEPS_LEADER);
    const heard = heardOf(values);
    const why =
      leader === place.event.node
        ? `it leads, and a majority answered it ${heard}`
        : leader === null
          ? `it started or heard a leader ${heard}`
          : say`it heard its leader ${node(leader)} ${heard}`;
    return because(ignores, why, stickiness(values));
  },
  contactChecked: (values, place) =>
    because(say`${fires(place, 'election')}, and only starts again`, `it heard a leader ${heardOf(values)}`, stickiness(values)),
  answeredAheadOfDisk: ({ leader, acked }, place) =>
    because(
      say`${place.who} answers ${sentBy(leader, 'heartbeat', place)} while it’s still writing`,
      `it acknowledges its log only up to index ${acked}, which is on disk`,
    ),
  ownVoteWaits: ({ term: of, forMs }, { who }) =>
    because(
      say`${who} doesn’t lead ${term(of)} yet`,
      `its own vote counts in ${milliseconds(forMs)}, when the last leader that it heard can’t read by a lease any more`,
    ),
  quorumLost: ({ term: of, heard, needed, timeoutMs }, { who }) => {
    const [most, numbers] =
      heard < needed
        ? [`${counted(heard, 'voter')}, itself included, and needs ${needed}`, compared(heard, needed)]
        : ['no majority of one half of the joint configuration', null];
    return because(say`${who} gives up leading ${term(of)}`, `within ${milliseconds(timeoutMs)} it heard ${most}`, numbers);
  },
} satisfies Partial<Tellers<keyof NoteValues>>;

function steppedDown({ from, currentTerm, messageTerm }: NoteValues['steppedDown'], { event, rule, who }: NoteSite): EventSentence {
  if (rule === 'removedLeader') return because(say`${who} steps down`, 'it isn’t a voter in the newly committed configuration');
  const source = event.message === null ? 'a message' : messageWithSender(event.message);
  const numbers = compared(messageTerm, currentTerm);
  const carries = say`${source} carries ${term(messageTerm)}`;
  if (from === 'leader') return because(say`${who} steps down`, say`${carries}, and ${who} led ${term(currentTerm)}`, numbers);
  if (from === 'follower' || from === 'learner') {
    return because(say`${who} switches to ${term(messageTerm)} after ${source}`, say`it was in ${term(currentTerm)}`, numbers);
  }
  const attempt = say`${who} gives up its ${from === 'preCandidate' ? 'pre-vote' : 'candidacy'}`;
  if (messageTerm === currentTerm) return because(attempt, say`${source} shows that ${term(messageTerm)} has a leader`, numbers);
  return from === 'preCandidate'
    ? because(attempt, say`${carries}, and ${who} was in ${term(currentTerm)}`, numbers)
    : because(say`${attempt} for ${term(currentTerm)}`, carries, numbers);
}

function voteRefused(values: NoteValues['voteRefused'], { event, rule, who }: NoteSite): EventSentence {
  const { candidate, messageTerm, currentTerm, votedFor } = values;
  const done = say`${who} refuses to vote for ${node(candidate)}`;
  if (rule === 'isStale' || messageTerm < currentTerm) {
    return because(
      done,
      say`the request is from ${term(messageTerm)}, and ${who} is already in ${term(currentTerm)}`,
      compared(messageTerm, currentTerm),
    );
  }
  if (rule === 'mayVoteFor' && votedFor !== null) {
    const voted = votedFor === event.node ? 'itself' : node(votedFor);
    return because(done, say`in ${term(currentTerm)} it has already voted for ${voted}`, `${votedFor} ≠ ${candidate}`);
  }
  return rule === 'mayGrantVotes' ? because(done, LEARNS) : because(done, logEnds(values), comparedEnds(values, '<'));
}

const KEEPS_LEADER = 'its own timer hasn’t given up its leader yet';
const LEARNS = 'it thinks it’s a learner, and learners have no vote';

/** Returns the reason for refusing a pre-vote, and the numbers compared. */
function whyNoPreVote(values: PreVoteValues, { rule, who }: NoteSite): [Text, string | null] {
  const { proposedTerm, currentTerm } = values;
  if (rule === 'isStale') return [say`${who} is already in ${term(currentTerm)}`, compared(proposedTerm, currentTerm)];
  if (rule === 'keepsKnownLeader') return [[KEEPS_LEADER], null];
  if (rule === 'ignoresVoteRequest') return [[`it heard a leader ${heardOf(values)}`], stickiness(values)];
  if (rule === 'mayVoteFor') return [['in that term it has already voted for another node'], null];
  return rule === 'mayGrantVotes' ? [[LEARNS], null] : [logEnds(values), comparedEnds(values, '<')];
}

function whyIgnored({ peer, askedTerm, currentTerm, role, why }: NoteValues['replyIgnored'], { who }: NoteSite): Text {
  switch (why) {
    case 'earlierTerm':
      return say`it answers what ${who} sent in ${term(askedTerm)}, and ${who} is in ${term(currentTerm)}`;
    case 'earlierRound':
      return say`${who} has asked again since, and waits for the answer to that`;
    case 'saidBefore':
      return say`${node(peer)} has answered already`;
    case 'notWaiting':
      return role === 'leader' ? ['it already leads, and needs no more votes'] : say`as a ${roleWord(role)} it isn’t waiting for one`;
    case 'stranger':
      return say`${node(peer)} is not in its configuration`;
    case 'earlierMembership':
      return say`it answers what ${who} sent before ${node(peer)} was removed and added again`;
    default:
      return unreachable(why);
  }
}

type Heard = Pick<PreVoteValues, 'heardMsAgo' | 'leastTimeoutMs'>;

/** Compares the time since a leader was last heard with the minimum election timeout: `20 ms ago, less than 150 ms`. */
function heardOf({ heardMsAgo, leastTimeoutMs }: Heard): string {
  return `${milliseconds(heardMsAgo ?? 0)} ago, less than ${milliseconds(leastTimeoutMs)}`;
}

function stickiness({ heardMsAgo, leastTimeoutMs }: Heard): string | null {
  return heardMsAgo === null ? null : `${milliseconds(heardMsAgo)} < ${milliseconds(leastTimeoutMs)}`;
}
