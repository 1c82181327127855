// Explains the state of a follower or learner: why it follows the leader or not, why it is behind, and why there is no leader.
// Also explains nodes that are paused or down (paper §5.2, §5.3, §5.4.1, §7).

import { rulesWithBugs } from '../../../bugs/registry.ts';
import { allVoters } from '../../../raft/members.ts';
import { paperRules } from '../../../raft/rules.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import {
  highestCommittedIndex,
  highestTerm,
  canSend,
  hasNoNewerLog,
  isLinkCut,
  lastDiscardedIndex,
  lastLogIndex,
  committedTermAt,
  currentLeader,
  findNode,
  termAt,
} from '../clusterFacts.ts';
import { countVotes } from '../entryCopies.ts';
import type { EventWindow } from '../eventWindow.ts';
import { findEventBackward, findLastDecisionEvent, findEventDecisionNote } from '../findEvents.ts';
import { firstToTimeOut } from '../headline/electionFacts.ts';
import { displayedClusterMembership, membershipStatus } from '../members/memberFacts.ts';
import { isUp } from '../../../trace/whoLeads.ts';
import { buildCauseChain } from './causeChain.ts';
import { deliverableMessages, isStuckOnLostEntries } from '../deliveryProspects.ts';
import { buildExpectedArrivalSteps, canCommunicate, lostEntriesRemarks } from './commitProspects.ts';
import { type ExplanationEvidenceLine, buildSupportingFactEvidence, buildNumberComparison, buildRaftRuleEvidence } from './check.ts';
import { makeExplanation } from './makeExplanation.ts';
import { messageCarriesEntry } from './whyEntry.ts';
import type { CauseChainStep, NotFollowingReason, FollowerLag, NodeWhyQuestions, CannotWinReason, Explanation } from './whyQuestions.ts';
import { oldLeaderRemarks, splitVoteRemarks } from './electionRemarks.ts';
import { countVotesOfNode } from './nodeQuorum.ts';

/** Explains a follower's or learner's relation to the leader: it follows, does not hear the leader, is behind, or there is no leader. */
export function explainFollower(frame: Frame, events: EventWindow, node: NodeFrame): Explanation {
  const leader = currentLeader(frame);
  if (leader === null) return explainNoLeader(frame, events, node);
  const reason = notFollowingReason(frame, leader, node);
  if (reason !== null) return explainNotFollowing(frame, node, leader, reason);
  if (node.role === 'learner') return explainNonVoter(frame, node, leader);
  if (node.commitIndex < highestCommittedIndex(frame)) return explainBehind(frame, node, leader);
  const missesOwnAddition =
    neverCampaigns(node) && node.commitIndex < leader.configIndex && membershipStatus(leader.config, node.id) !== 'outside';
  return missesOwnAddition ? explainNonVoter(frame, node, leader) : explainFollowing(frame, events, node, leader);
}

/** Explains a learner, or a node whose log lacks the entry that has made it a member. */
function explainNonVoter(frame: Frame, { id }: NodeFrame, leader: NodeFrame): Explanation {
  return makeExplanation(frame, { kind: 'learns', node: id, leader: leader.id, promoted: allVoters(leader.config).includes(id) }, [
    buildRaftRuleEvidence('mayCampaign', 'decides'),
  ]);
}

/** Returns why `node` does not follow `leader`, or null if it does. */
function notFollowingReason(frame: Frame, leader: NodeFrame, node: NodeFrame): NotFollowingReason | null {
  if (node.currentTerm > leader.currentTerm) return 'beyond';
  if (isLinkCut(frame, leader.id, node.id)) return 'cut';
  if (!canSend(frame, leader.id, node.id)) return 'loss';
  if (leader.status === 'paused') return 'paused';
  if (node.currentTerm < leader.currentTerm || node.leaderId === null) return 'untold';
  return node.leaderId === leader.id ? null : 'another';
}

function explainFollowing(frame: Frame, events: EventWindow, node: NodeFrame, leader: NodeFrame): Explanation {
  const { id, currentTerm: term } = node;
  const heard = findEventBackward(events, frame.eventCount, ({ kind, node: receiver, message: envelope }) => {
    if (kind !== 'deliver' || receiver !== id || envelope === null) return false;
    const { message } = envelope;
    return (message.type === 'AppendEntries' || message.type === 'InstallSnapshot') && message.term === term;
  });
  return makeExplanation(
    frame,
    {
      kind: 'follows',
      node: id,
      leader: leader.id,
      term,
      timed: frame.network.mode === 'timed',
      ...(node.timerRunsFreely && { timerRunsFreely: true }),
    },
    [buildRaftRuleEvidence(node.timerRunsFreely ? 'checksLastContact' : 'resetsElectionTimer', 'decides')],
    [...buildCauseChain(events, heard, 3), ...expectedCampaignLinks(node, true)],
  );
}

function explainNotFollowing(frame: Frame, node: NodeFrame, leader: NodeFrame, because: NotFollowingReason): Explanation {
  const { id, currentTerm: term } = node;
  return makeExplanation(
    frame,
    {
      kind: 'notFollowing',
      node: id,
      term,
      leader: leader.id,
      leaderTerm: leader.currentTerm,
      because,
      ...(because === 'untold' ? { next: null, short: null } : { next: node.electionAt, short: cannotWinReason(frame, node) }),
    },
    [
      because === 'beyond'
        ? buildRaftRuleEvidence('isStale', 'decides', buildNumberComparison(leader.currentTerm, term))
        : buildRaftRuleEvidence(neverCampaigns(node) ? 'sendsHeartbeats' : 'startElection', 'passes'),
      ...electionChanceChecks(frame, node),
    ],
    expectedCampaignLinks(node, true),
    oldLeaderRemarks(frame, [node]),
  );
}

/** Explains why a follower's commitIndex is behind the cluster's. */
function explainBehind(frame: Frame, node: NodeFrame, leader: NodeFrame): Explanation {
  const { id, commitIndex } = node;
  const known = leader.progress[id];
  return makeExplanation(
    frame,
    {
      kind: 'behind',
      node: id,
      leader: leader.id,
      // Entries that only wait for a slow state machine have a question of their own.
      commitIndex,
      committed: highestCommittedIndex(frame),
      lack: followerLag(frame, node, leader),
      rollbacks: known?.rollbacks ?? 0,
    },
    [
      buildRaftRuleEvidence('followerCommit', 'decides'),
      buildSupportingFactEvidence('commitIndexes', buildNumberComparison(commitIndex, leader.commitIndex)),
      ...(known === undefined
        ? []
        : [buildSupportingFactEvidence('nextIndex', known.nextIndex, id), buildSupportingFactEvidence('matchIndex', known.matchIndex, id)]),
    ],
    [],
    lostEntriesRemarks(frame, [node]),
  );
}

/**
 * Works out what the follower lacks by comparing its log with the leader's. The leader has every committed entry (paper §5.4),
 * unless a property has been violated.
 */
function followerLag(frame: Frame, node: NodeFrame, leader: NodeFrame): FollowerLag {
  const committed = highestCommittedIndex(frame);
  const last = lastLogIndex(node);
  if (lastLogIndex(leader) < committed) return { of: 'nothing' };
  for (let index = node.commitIndex + 1; index <= Math.min(committed, last); index += 1) {
    // The leader may have compacted the entry.
    const theirs = termAt(leader, index) ?? committedTermAt(frame, index);
    if (theirs !== null && termAt(node, index) !== theirs) return { of: 'other', from: index, to: last };
  }
  if (last >= committed) return { of: 'word', leaderKnows: leader.commitIndex >= committed };
  return { of: 'entries', from: last + 1, state: entryDeliveryState(frame, leader, node, last + 1) };
}

/** Reports how far the leader is with getting the entry at `index` to `node`. */
function entryDeliveryState(
  frame: Frame,
  leader: NodeFrame,
  node: NodeFrame,
  index: LogIndex,
): Extract<FollowerLag, { of: 'entries' }>['state'] {
  if (
    deliverableMessages(frame, (message) => message.from === leader.id && message.to === node.id && messageCarriesEntry(message, index))
      .length > 0
  )
    return 'coming';
  const known = leader.progress[node.id];
  if (index <= lastDiscardedIndex(leader) && !isStuckOnLostEntries(frame, leader, node)) return 'compacted';
  if ((known?.matchIndex ?? 0) >= index) return 'lost';
  if (known?.state === 'probe') return 'searched';
  return (known?.nextIndex ?? 0) > index ? 'believed' : 'next';
}

/** Explains why a node is receiving a snapshot: it needs entries that the leader has compacted. Null if it is not receiving one. */
export function explainSnapshotTransfer(frame: Frame, events: EventWindow, node: NodeFrame): Explanation | null {
  const leader = currentLeader(frame);
  const known = leader?.progress[node.id];
  const { incoming, id } = node;
  if (
    leader === null ||
    leader === node ||
    known?.state !== 'snapshot' ||
    known.snapshotIndex <= node.commitIndex ||
    notFollowingReason(frame, leader, node) !== null
  )
    return null;
  const began =
    findLastDecisionEvent(events, frame.eventCount, id, 'chunkTaken', (values) => values.lastIncludedIndex === known.snapshotIndex) ??
    findLastDecisionEvent(events, frame.eventCount, leader.id, 'snapshotSent', (values) => values.peer === id);
  return makeExplanation(
    frame,
    { kind: 'getsSnapshot', node: id, leader: leader.id, needs: known.nextIndex, compacted: lastDiscardedIndex(leader), has: incoming },
    [buildRaftRuleEvidence('sendsSnapshot', 'decides', { left: known.nextIndex, is: '≤', right: lastDiscardedIndex(leader) })],
    [
      ...buildCauseChain(events, began, 3),
      ...buildExpectedArrivalSteps(frame, ({ type, to }) => type === 'InstallSnapshot' && to === id, 1),
    ],
  );
}

// Explanations for a cluster without a leader, and for a node that is not running.

/**
 * Returns the voters that `node` would reach in an election now, including itself, and those of them that would find its log up
 * to date (paper §5.4.1).
 */
function wouldVoteFor(frame: Frame, node: NodeFrame): { readonly reached: readonly NodeId[]; readonly willing: readonly NodeId[] } {
  const { voters, votersOutgoing } = node.config;
  const reached = frame.nodes.filter(
    (each) => (voters.includes(each.id) || votersOutgoing.includes(each.id)) && (each === node || canCommunicate(frame, node.id, each.id)),
  );
  const willing = reached.filter((each) => hasNoNewerLog(each, node));
  return { reached: reached.map(({ id }) => id), willing: willing.map(({ id }) => id) };
}

/** Returns whether the node is a learner, or isn't a voter according to its own log. */
function neverCampaigns({ id, role, config, electionAt, isBeingRemoved }: NodeFrame): boolean {
  return role === 'learner' || (!allVoters(config).includes(id) && electionAt === null && isBeingRemoved !== true);
}

/** Returns what would keep `node` from winning an election now, or null if neither connectivity nor its log would, or it never campaigns. */
function cannotWinReason(frame: Frame, node: NodeFrame): CannotWinReason | null {
  if (neverCampaigns(node)) return null;
  const { reached, willing } = wouldVoteFor(frame, node);
  const enough = (ids: readonly NodeId[]) => countVotesOfNode(frame, node, (voter) => ids.includes(voter)).reached;
  return enough(willing) ? null : enough(reached) ? 'log' : 'reach';
}

/** Returns the checks that show how many voters the node reaches, and how many would vote for it. */
function electionChanceChecks(frame: Frame, node: NodeFrame): ExplanationEvidenceLine[] {
  if (neverCampaigns(node)) return [buildRaftRuleEvidence('mayCampaign', 'passes')];
  const { reached, willing } = wouldVoteFor(frame, node);
  const count = (ids: readonly NodeId[]) => countVotesOfNode(frame, node, (voter) => ids.includes(voter));
  return [
    buildSupportingFactEvidence('reached', count(reached), node.id),
    buildSupportingFactEvidence('wouldVote', count(willing), node.id),
  ];
}

/**
 * Returns a chain link for the node's next election timeout, if that would start an election. `unlessHeard` means that a leader's
 * message may still reset the timer.
 */
function expectedCampaignLinks({ id, electionAt, timerRunsFreely }: NodeFrame, unlessHeard: boolean): CauseChainStep[] {
  return electionAt === null || timerRunsFreely ? [] : [{ kind: 'campaigns', state: 'expected', time: electionAt, node: id, unlessHeard }];
}

/** Explains why there is no leader: who is a candidate, whose timer fires next, and whether this node could win. */
function explainNoLeader(frame: Frame, events: EventWindow, node: NodeFrame): Explanation {
  const { id } = node;
  const short = cannotWinReason(frame, node);
  const following = oldLeaderRemarks(frame, frame.nodes);
  const due = firstToTimeOut({ nodes: frame.nodes.filter((each) => !following.some(({ nodes }) => nodes.includes(each.id))) });
  const asks = frame.nodes
    .filter((each) => isUp(each) && each.role === 'candidate' && each.currentTerm === highestTerm(frame))
    .map((each) => each.id);
  return makeExplanation(
    frame,
    {
      kind: 'nobodyLeads',
      node: id,
      last: lastLeader(frame, events),
      asks,
      next: due === null ? null : { node: due.id, at: due.electionAt ?? 0 },
      short,
    },
    [
      buildRaftRuleEvidence('startElection', 'passes'),
      buildRaftRuleEvidence('logIsUpToDate', short === 'log' ? 'decides' : 'passes'),
      ...electionChanceChecks(frame, node),
    ],
    due === null || asks.length > 0 ? [] : expectedCampaignLinks(due, false),
    [...following, ...splitVoteRemarks(frame)],
  );
}

function lastLeader(frame: Frame, events: EventWindow): NodeWhyQuestions['nobodyLeads']['last'] {
  const event = findEventBackward(events, frame.eventCount, (each) => findEventDecisionNote(each, 'becameLeader') !== null);
  const term = event === null ? undefined : findEventDecisionNote(event, 'becameLeader')?.values.term;
  if (event === null || event.node === null || term === undefined) return null;
  return { node: event.node, term, down: findNode(frame, event.node)?.status === 'down' };
}

/** Explains a node that is paused, was crashed, or stopped because of an error. */
export function explainUnavailableNode(frame: Frame, events: EventWindow, node: NodeFrame): Explanation {
  const { id, error } = node;
  const disk = { term: node.diskTerm, votedFor: node.diskVotedFor, last: lastLogIndex(node) };
  const paused = node.status === 'paused';
  const event = findEventBackward(
    events,
    frame.eventCount,
    (each) => each.node === id && (each.error !== null ? each.kind !== 'command' : each.command?.type === (paused ? 'pause' : 'crash')),
  );
  const { config } = displayedClusterMembership(frame);
  const all = allVoters(config);
  const up = all.filter((voter) => findNode(frame, voter)?.status === 'up');
  const reachesMajority = (voter: NodeId) => countVotes(config, (other) => other === voter || canCommunicate(frame, voter, other)).reached;
  const canWrite = (voter: NodeId) => findNode(frame, voter)?.diskMode !== 'full';
  const reachesWritableMajority = (voter: NodeId) =>
    countVotes(config, (other) => canWrite(other) && (other === voter || canCommunicate(frame, voter, other))).reached;
  return makeExplanation(
    frame,
    paused
      ? { kind: 'paused', node: id }
      : {
          kind: 'down',
          node: id,
          error,
          isDiskFull: node.diskMode === 'full',
          outOfSpace: up.some(reachesMajority) && !up.filter(canWrite).some(reachesWritableMajority),
          disk,
          snapshotIndex: node.snapshotIndex,
          recovers: rulesWithBugs(node.bugs ?? frame.bugs ?? []).recover === paperRules.recover,
          up: up.length,
          voters: all.length,
          majority: up.some(reachesMajority),
        },
    paused || error !== null ? [] : [buildRaftRuleEvidence('persistsFirst', 'passes')],
    buildCauseChain(events, event),
  );
}
