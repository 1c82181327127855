// Explains why a candidate or pre-candidate hasn't won yet (paper §5.2, dissertation §9.6).

import type { Message } from '../../../raft/messages.ts';
import { allVoters } from '../../../raft/members.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { highestTerm, canSend, isLinkCut, findNode } from '../clusterFacts.ts';
import type { VoteCount } from '../entryCopies.ts';
import type { EventWindow } from '../eventWindow.ts';
import { findEventBackward, findLastDecisionEvent, findEventDecisionNote } from '../findEvents.ts';
import { buildCauseChain } from './causeChain.ts';
import { buildExpectedArrivalSteps } from './commitProspects.ts';
import { deliverableMessages } from '../deliveryProspects.ts';
import { messagesInInbox } from './commitProspects.ts';
import { buildRaftRuleEvidence } from './check.ts';
import { makeExplanation } from './makeExplanation.ts';
import type { MissingVotes, NodeWhyQuestions, Explanation } from './whyQuestions.ts';
import { slowDiskRemarks, splitVoteRemarks } from './electionRemarks.ts';
import type { Note } from '../../../raft/notes.ts';
import type { RuleId } from '../../../raft/ruleDescriptions.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { countVotesOfNode } from './nodeQuorum.ts';

/** Explains why a candidate has not won yet, and which votes are missing. */
export function explainCandidate(frame: Frame, events: EventWindow, node: NodeFrame): Explanation {
  const { id, currentTerm: term } = node;
  const tally = votesOf(frame, node);
  const began = findLastDecisionEvent(events, frame.eventCount, id, 'electionStarted', (values) => values.term === term);
  const missing = missingVotes(frame, events, node);
  const ownVote = ownVoteOf(frame, events, node);
  const writing = ownVote === 'isWritten' ? [id] : (missing.find(({ because }) => because === 'writing')?.nodes ?? []);
  return makeExplanation(
    frame,
    { kind: 'notElected', node: id, term, tally, missing, ownVote },
    [buildRaftRuleEvidence('quorumSize', 'decides', tally)],
    [...buildCauseChain(events, began, 3), ...buildExpectedArrivalSteps(frame, (message) => isVoteReply(message, node, message.from))],
    [...(term === highestTerm(frame) ? splitVoteRemarks(frame) : []), ...slowDiskRemarks(frame, node, writing)],
  );
}

function ownVoteOf(
  frame: Frame,
  events: EventWindow,
  { id, votes, votedFor, currentTerm }: NodeFrame,
): NodeWhyQuestions['notElected']['ownVote'] {
  if (votes[id] === true) return 'counts';
  if (frame.hasCode && votedFor !== id) return 'isMissing';
  return findLastDecisionEvent(events, frame.eventCount, id, 'ownVoteWaits', ({ term }) => term === currentTerm) === null
    ? 'isWritten'
    : 'isPromised';
}

/** Explains why a node is holding a pre-vote and has not started an election yet (dissertation §9.6). */
export function explainPreCandidate(frame: Frame, events: EventWindow, node: NodeFrame): Explanation {
  const { id, currentTerm: term } = node;
  const tally = votesOf(frame, node);
  const began = findLastDecisionEvent(events, frame.eventCount, id, 'preVoteStarted', (values) => values.term === term);
  return makeExplanation(
    frame,
    { kind: 'asks', node: id, term: term + 1, tally, missing: missingVotes(frame, events, node) },
    [buildRaftRuleEvidence('preVote', 'decides', tally)],
    [...buildCauseChain(events, began, 3), ...buildExpectedArrivalSteps(frame, (message) => isVoteReply(message, node, message.from))],
  );
}

function votesOf(frame: Frame, node: NodeFrame): VoteCount {
  return countVotesOfNode(frame, node, (voter) => node.votes[voter] === true);
}

/** Returns whether the message is the RequestVote or PreVote that `requester` sent to `voter` in its current round. */
function isVoteRequest(message: Message, { id, role, currentTerm, preVoteRound }: NodeFrame, voter: NodeId): boolean {
  if (message.from !== id || message.to !== voter) return false;
  if (role === 'candidate') return message.type === 'RequestVote' && message.term === currentTerm;
  return message.type === 'PreVote' && message.term === currentTerm + 1 && message.round === preVoteRound;
}

function isVoteReply(message: Message, { id, role, currentTerm, preVoteRound }: NodeFrame, voter: NodeId): boolean {
  if (message.to !== id || message.from !== voter) return false;
  if (role === 'candidate') return message.type === 'RequestVoteReply' && message.forTerm === currentTerm;
  return message.type === 'PreVoteReply' && message.forTerm === currentTerm + 1 && message.round === preVoteRound;
}

/**
 * Groups the voters that have not granted their vote by the reason. Voters that the built-in Raft has not asked yet are left out; it
 * sends requests only once the candidate's own vote is on disk.
 */
function missingVotes(frame: Frame, events: EventWindow, requester: NodeFrame): MissingVotes[] {
  const groups = new Map<MissingVotes['because'], NodeId[]>();
  for (const voter of allVoters(requester.config)) {
    if (voter === requester.id || requester.votes[voter] === true) continue;
    const because = (requester.votes[voter] === false ? refusalReason : missingReplyReason)(frame, events, requester, voter);
    if (because !== null) groups.set(because, [...(groups.get(because) ?? []), voter]);
  }
  return [...groups].map(([because, nodes]) => ({ because, nodes }));
}

const refusalByRule: Partial<Record<RuleId, MissingVotes['because']>> = {
  logIsUpToDate: 'newerLog',
  mayVoteFor: 'votedElsewhere',
  ignoresVoteRequest: 'knowsLeader',
  keepsKnownLeader: 'knowsLeader',
};

/** Returns why `voter` refused. A bug or user code may refuse for other reasons than the rule's name suggests, so none is given then. */
function refusalReason(frame: Frame, events: EventWindow, requester: NodeFrame, voter: NodeId): MissingVotes['because'] {
  if (frame.hasCode || (findNode(frame, voter)?.bugs ?? frame.bugs)?.length) return 'no';
  const isRefusal = ({ what }: Note) => what === 'voteRefused' || what === 'preVoteRefused';
  const event = findEventBackward(
    events,
    frame.eventCount,
    ({ message, notes }) => message !== null && isVoteRequest(message.message, requester, voter) && notes.some(isRefusal),
  );
  const rule = event?.notes.find(isRefusal)?.rule;
  return (rule && refusalByRule[rule]) ?? 'no';
}

/** Returns why no reply from `voter` has been received, or null if the request has not been sent yet. */
function missingReplyReason(frame: Frame, events: EventWindow, requester: NodeFrame, voter: NodeId): MissingVotes['because'] | null {
  const { status } = findNode(frame, voter) ?? { status: 'down' };
  const last = (fits: (event: EventWindow[number]) => boolean) => findEventBackward(events, frame.eventCount, fits);
  const isVotersReply = (message: Message) => isVoteReply(message, requester, voter);
  if (deliverableMessages(frame, isVotersReply).length > 0 || messagesInInbox(frame, events, requester.id).some(isVotersReply))
    return 'answering';
  if (status !== 'up') return status;
  if (!canSend(frame, requester.id, voter)) return 'cut';
  if (isLinkCut(frame, voter, requester.id)) return 'repliesCut';
  if (!canSend(frame, voter, requester.id)) return 'repliesLost';
  if (deliverableMessages(frame, (message) => isVoteRequest(message, requester, voter)).length > 0) return 'asked';
  const came = last(
    ({ kind, message }) => (kind === 'deliver' || kind === 'inbox') && message !== null && isVoteRequest(message.message, requester, voter),
  );
  if (came === null)
    return last(({ sent }) => sent.some(({ message }) => isVoteRequest(message, requester, voter))) !== null
      ? 'lost'
      : frame.hasCode
        ? 'unasked'
        : null;
  if (findEventDecisionNote(came, 'voteIgnored') !== null || findEventDecisionNote(came, 'preVoteDropped') !== null) return 'ignores';
  const gone = last(
    ({ id, node, command, sent }) =>
      id >= came.id &&
      ((node === voter && command?.type === 'crash') || sent.some(({ message }) => isVoteReply(message, requester, voter))),
  );
  if (gone !== null) return 'lost';
  // The request was queued while the voter was paused, and is about to be handled.
  if (came.kind === 'inbox') return 'asked';
  if (frame.hasCode) return 'unanswered';
  // The reply waits for the voter's latest write, which may have completed while the voter was paused.
  const wrote = last(({ id, node, persist }) => id <= came.id && node === voter && persist.length > 0);
  return wrote !== null && countCompletedWrites(frame, events, wrote) >= wrote.persist.length ? 'unnoticed' : 'writing';
}

/** An event makes one write, or several with a bug. */
function countCompletedWrites(frame: Frame, events: EventWindow, event: TraceEvent): number {
  return events.filter(({ id, kind, cause }) => cause === event.id && kind === 'disk' && id <= frame.eventCount).length;
}
