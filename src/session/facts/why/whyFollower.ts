// Explains the state of a follower or learner: why it follows the leader or not, why it is behind, and why there is no leader.
// Also explains nodes that are paused or down (paper §5.2, §5.3, §5.4.1, §7).

import { rulesWithBugs } from '../../../bugs/registry.ts';
import { allVoters } from '../../../raft/quorum.ts';
import { paperRules } from '../../../raft/rules.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { committedIndex, highestTerm, isCut, lastLogIndex, newestLeader, nodeOf, termAt } from '../clusterFacts.ts';
import { countVotes } from '../entryCopies.ts';
import { type Events, findBack, lastNote, noteOf } from '../eventWindow.ts';
import { firstToTimeOut } from '../headline/electionFacts.ts';
import { clusterConfig } from '../members/memberFacts.ts';
import { isUp } from '../whoLeads.ts';
import { arriving, canTalk, chainOf, coming } from './chain.ts';
import { type Check, fact, order, rule } from './check.ts';
import { answer } from './whatIf.ts';
import { carries } from './whyEntry.ts';
import type { CauseLink, Deaf, Lack, NodeQuestions, Short, Why } from './whyQuestions.ts';

/** Explains a follower's or learner's relation to the leader: it follows, does not hear the leader, is behind, or there is no leader. */
export function whyListening(frame: Frame, events: Events, node: NodeFrame): Why {
  const leader = newestLeader(frame);
  if (leader === null) return whyNobodyLeads(frame, events, node);
  const deaf = deafTo(frame, leader, node);
  if (deaf !== null) return whyNotFollowing(frame, node, leader, deaf);
  if (node.role === 'learner')
    return answer(frame, { kind: 'learns', node: node.id, leader: leader.id, promoted: !leader.config.learners.includes(node.id) }, [
      rule('mayCampaign', 'decides'),
    ]);
  return node.commitIndex < committedIndex(frame) ? whyBehind(frame, node, leader) : whyFollowing(frame, events, node, leader);
}

/** Returns why `node` does not follow `leader`, or null if it does. */
function deafTo(frame: Frame, leader: NodeFrame, node: NodeFrame): Deaf | null {
  if (node.currentTerm > leader.currentTerm) return 'beyond';
  if (isCut(frame, leader.id, node.id)) return 'cut';
  if (leader.status === 'paused') return 'paused';
  if (node.currentTerm < leader.currentTerm || node.leaderId === null) return 'untold';
  return node.leaderId === leader.id ? null : 'another';
}

function whyFollowing(frame: Frame, events: Events, node: NodeFrame, leader: NodeFrame): Why {
  const { id, currentTerm: term } = node;
  const heard = lastNote(events, frame.eventCount, id, 'heartbeatAccepted') ?? lastNote(events, frame.eventCount, id, 'appended');
  return answer(
    frame,
    {
      kind: 'follows',
      node: id,
      leader: leader.id,
      term,
      timed: frame.network.mode === 'timed',
      ...(node.timerRunsFreely && { timerRunsFreely: true }),
    },
    [rule(node.timerRunsFreely ? 'checksLastContact' : 'resetsElectionTimer', 'decides')],
    [...chainOf(events, heard, 3), ...campaigns(node, true)],
  );
}

function whyNotFollowing(frame: Frame, node: NodeFrame, leader: NodeFrame, because: Deaf): Why {
  const { id, currentTerm: term } = node;
  return answer(
    frame,
    {
      kind: 'notFollowing',
      node: id,
      term,
      leader: leader.id,
      leaderTerm: leader.currentTerm,
      because,
      ...(because === 'untold' ? { next: null, short: null } : { next: node.electionAt, short: shortOf(frame, node) }),
    },
    [
      because === 'beyond' ? rule('isStale', 'decides', order(leader.currentTerm, term)) : rule('startElection', 'passes'),
      ...reachedBy(frame, node),
    ],
    campaigns(node, true),
  );
}

/** Explains why a follower's commitIndex is behind the cluster's. */
function whyBehind(frame: Frame, node: NodeFrame, leader: NodeFrame): Why {
  const { id, commitIndex } = node;
  const known = leader.progress[id];
  return answer(
    frame,
    {
      kind: 'behind',
      node: id,
      leader: leader.id,
      applied: node.lastApplied,
      committed: committedIndex(frame),
      lack: lackOf(frame, node, leader),
      rollbacks: known?.rollbacks ?? 0,
    },
    [
      rule('followerCommit', 'decides'),
      fact('commitIndexes', order(commitIndex, leader.commitIndex)),
      ...(known === undefined ? [] : [fact('nextIndex', known.nextIndex, id), fact('matchIndex', known.matchIndex, id)]),
    ],
  );
}

/**
 * Works out what the follower lacks by comparing its log with the leader's. The leader has every committed entry (paper §5.4),
 * unless a property has been violated.
 */
function lackOf(frame: Frame, node: NodeFrame, leader: NodeFrame): Lack {
  const committed = committedIndex(frame);
  const last = lastLogIndex(node);
  if (lastLogIndex(leader) < committed) return { of: 'nothing' };
  for (let index = node.commitIndex + 1; index <= Math.min(committed, last); index += 1) {
    const theirs = termAt(leader, index);
    if (theirs !== null && termAt(node, index) !== theirs) return { of: 'other', from: index, to: last };
  }
  if (last >= committed) return { of: 'word', leaderKnows: leader.commitIndex >= committed };
  return { of: 'entries', from: last + 1, state: sendingOf(frame, leader, node, last + 1) };
}

/** Reports how far the leader is with getting the entry at `index` to `node`. */
function sendingOf(frame: Frame, leader: NodeFrame, node: NodeFrame, index: LogIndex): Extract<Lack, { of: 'entries' }>['state'] {
  if (arriving(frame, (message) => message.from === leader.id && message.to === node.id && carries(message, index)).length > 0)
    return 'coming';
  const known = leader.progress[node.id];
  if (index <= leader.snapshotIndex) return 'compacted';
  if ((known?.matchIndex ?? 0) >= index) return 'lost';
  if (known?.state === 'probe') return 'searched';
  return (known?.nextIndex ?? 0) > index ? 'believed' : 'next';
}

/** Explains why a node is receiving a snapshot: it needs entries that the leader has compacted. Null if it is not receiving one. */
export function whySnapshot(frame: Frame, events: Events, node: NodeFrame): Why | null {
  const leader = newestLeader(frame);
  const known = leader?.progress[node.id];
  const { incoming, id } = node;
  if (
    leader === null ||
    leader === node ||
    known?.state !== 'snapshot' ||
    known.snapshotIndex <= node.commitIndex ||
    deafTo(frame, leader, node) !== null
  )
    return null;
  const began =
    lastNote(events, frame.eventCount, id, 'chunkTaken', (values) => values.lastIncludedIndex === known.snapshotIndex) ??
    lastNote(events, frame.eventCount, leader.id, 'snapshotSent', (values) => values.peer === id);
  return answer(
    frame,
    { kind: 'getsSnapshot', node: id, leader: leader.id, needs: known.nextIndex, compacted: leader.snapshotIndex, has: incoming },
    [rule('sendsSnapshot', 'decides', { left: known.nextIndex, is: '≤', right: leader.snapshotIndex })],
    [...chainOf(events, began, 3), ...coming(frame, ({ type, to }) => type === 'InstallSnapshot' && to === id, 1)],
  );
}

// Explanations for a cluster without a leader, and for a node that is not running.

/**
 * Returns the voters that `node` would reach in an election now, including itself, and those of them that would find its log up
 * to date (paper §5.4.1).
 */
function wouldVoteFor(frame: Frame, node: NodeFrame): { readonly reached: readonly NodeId[]; readonly willing: readonly NodeId[] } {
  const { voters, votersOutgoing } = node.config;
  const lastTerm = (of: NodeFrame) => termAt(of, lastLogIndex(of)) ?? 0;
  const reached = frame.nodes.filter(
    (each) => (voters.includes(each.id) || votersOutgoing.includes(each.id)) && (each === node || canTalk(frame, node.id, each.id)),
  );
  const willing = reached.filter((each) =>
    paperRules.logIsUpToDate(lastTerm(node), lastLogIndex(node), lastTerm(each), lastLogIndex(each)),
  );
  return { reached: reached.map(({ id }) => id), willing: willing.map(({ id }) => id) };
}

/** Returns what would keep `node` from winning an election now, or null if neither connectivity nor its log would. */
function shortOf(frame: Frame, node: NodeFrame): Short | null {
  const { reached, willing } = wouldVoteFor(frame, node);
  const enough = (ids: readonly NodeId[]) => countVotes(node.config, (voter) => ids.includes(voter)).reached;
  return enough(willing) ? null : enough(reached) ? 'log' : 'reach';
}

/** Returns the checks that show how many voters the node reaches, and how many would vote for it. */
function reachedBy(frame: Frame, node: NodeFrame): Check[] {
  const { reached, willing } = wouldVoteFor(frame, node);
  const count = (ids: readonly NodeId[]) => countVotes(node.config, (voter) => ids.includes(voter));
  return [fact('reached', count(reached), node.id), fact('wouldVote', count(willing), node.id)];
}

/**
 * Returns a chain link for the node's next election timeout, if that would start an election. `unlessHeard` means that a leader's
 * message may still reset the timer.
 */
function campaigns({ id, electionAt, timerRunsFreely }: NodeFrame, unlessHeard: boolean): CauseLink[] {
  return electionAt === null || timerRunsFreely ? [] : [{ kind: 'campaigns', state: 'expected', time: electionAt, node: id, unlessHeard }];
}

/** Explains why there is no leader: who is a candidate, whose timer fires next, and whether this node could win. */
function whyNobodyLeads(frame: Frame, events: Events, node: NodeFrame): Why {
  const { id } = node;
  const short = shortOf(frame, node);
  const due = firstToTimeOut(frame);
  const asks = frame.nodes
    .filter((each) => isUp(each) && each.role === 'candidate' && each.currentTerm === highestTerm(frame))
    .map((each) => each.id);
  return answer(
    frame,
    {
      kind: 'nobodyLeads',
      node: id,
      last: lastLeader(frame, events),
      asks,
      next: due === null ? null : { node: due.id, at: due.electionAt ?? 0 },
      short,
    },
    [rule('startElection', 'passes'), rule('logIsUpToDate', short === 'log' ? 'decides' : 'passes'), ...reachedBy(frame, node)],
    due === null || asks.length > 0 ? [] : campaigns(due, false),
  );
}

function lastLeader(frame: Frame, events: Events): NodeQuestions['nobodyLeads']['last'] {
  const event = findBack(events, frame.eventCount, (each) => noteOf(each, 'becameLeader') !== null);
  const term = event === null ? undefined : noteOf(event, 'becameLeader')?.values.term;
  if (event === null || event.node === null || term === undefined) return null;
  return { node: event.node, term, down: nodeOf(frame, event.node)?.status === 'down' };
}

/** Explains a node that is paused, was crashed, or stopped because of an error. */
export function whyNotUp(frame: Frame, events: Events, node: NodeFrame): Why {
  const { id, error } = node;
  const disk = { term: node.diskTerm, votedFor: node.diskVotedFor, last: lastLogIndex(node) };
  const paused = node.status === 'paused';
  const event = findBack(
    events,
    frame.eventCount,
    (each) => each.node === id && (each.error !== null ? each.kind !== 'command' : each.command?.type === (paused ? 'pause' : 'crash')),
  );
  const { config } = clusterConfig(frame);
  const all = allVoters(config);
  const up = all.filter((voter) => nodeOf(frame, voter)?.status === 'up');
  const reachesMajority = (voter: NodeId) => countVotes(config, (other) => other === voter || canTalk(frame, voter, other)).reached;
  return answer(
    frame,
    paused
      ? { kind: 'paused', node: id }
      : {
          kind: 'down',
          node: id,
          error,
          disk,
          recovers: rulesWithBugs(frame.bugs ?? []).recover === paperRules.recover,
          up: up.length,
          voters: all.length,
          majority: up.some(reachesMajority),
        },
    paused || error !== null ? [] : [rule('persistsFirst', 'passes')],
    chainOf(events, event),
  );
}
