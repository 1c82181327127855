// Chooses the "why?" questions that the user can ask about a node at the current playback position, and builds the explanations
// for leaders and membership changes.

import type { Note, NoteKind } from '../../../raft/notes.ts';
import { allVoters } from '../../../raft/members.ts';
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { Frame, NodeFrame, LeaderTransferDisplayData } from '../../contract/frame.ts';
import {
  highestCommittedIndex,
  entryCommitStatus,
  firstConflictIndex,
  firstDoomedIndex,
  highestTerm,
  canSend,
  isStaleLeader,
  lastLogIndex,
  currentLeader,
  findNode,
  termAt,
} from '../clusterFacts.ts';
import type { EventWindow } from '../eventWindow.ts';
import { findEventBackward, findLastDecisionEvent, findEventDecisionNote } from '../findEvents.ts';
import { displayedClusterMembership, membershipStatus } from '../members/memberFacts.ts';
import { quorumReachabilityOf } from '../../../trace/whoLeads.ts';
import { buildCauseChain, explainEvent } from './causeChain.ts';
import { buildExpectedArrivalSteps } from './commitProspects.ts';
import { canCommunicate, highestCommittableIndex, lostEntriesRemarks } from './commitProspects.ts';
import { buildSupportingFactEvidence, buildNumberComparison, buildRaftRuleEvidence } from './check.ts';
import { makeExplanation } from './makeExplanation.ts';
import { entryReplicationByVoter, entryWorthExplaining, explainEntry } from './whyEntry.ts';
import { explainFollower, explainUnavailableNode, explainSnapshotTransfer } from './whyFollower.ts';
import type { CauseChainStep, Explanation } from './whyQuestions.ts';
import { explainReplacement, explainStorage } from './whyStorage.ts';
import { explainCandidate, explainPreCandidate } from './whyCandidate.ts';
import { votersAtDecision } from './earlierVoters.ts';
import type { Message } from '../../../raft/messages.ts';
import { omissionRemarks } from './userCodeOmissions.ts';
import { countVotesOfNode } from './nodeQuorum.ts';

/** For this many virtual ms, a rejection or a step-down remains a prominent question about a node. */
const RECENT_DECISION_MS = 250;

/**
 * Returns a key for the question that a "Why?" explanation answers. It distinguishes the questions about one node, and stays the
 * same when the answer changes.
 */
export function whyQuestionKeyOf({ about }: Explanation): string {
  return about.kind === 'event' ? about.asks : about.kind;
}

/** Returns the answers to the "why?" questions that apply to a node, with the most likely question first. There is always at least one. */
export function explainNode(frame: Frame, events: EventWindow, node: NodeFrame): readonly [Explanation, ...Explanation[]] {
  const { before, after } = explainStorage(frame, events, node);
  const byState = node.status === 'up' ? explainByRole(frame, events, node) : [explainUnavailableNode(frame, events, node)];
  const [first = explainFollower(frame, events, node), ...rest] = [...before, ...byState, ...after].filter((why) => why !== null);
  return [{ ...first, remarks: [...omissionRemarks(frame, events, node), ...first.remarks] }, ...rest];
}

function explainByRole(frame: Frame, events: EventWindow, node: NodeFrame): readonly (Explanation | null)[] {
  const index = entryWorthExplaining(frame, node);
  const entry = index === null ? null : explainEntry(frame, events, node, index);
  switch (node.role) {
    case 'leader': {
      if (isStaleLeader(node, frame)) return [explainStaleLeader(frame, events, node), entry];
      const { transfer, config } = node;
      return [
        transfer === null ? null : explainLeaderTransfer(frame, events, node, transfer),
        explainCatchUp(frame, events, node),
        config.votersOutgoing.length === 0 ? null : explainJointConfig(frame, events, node),
        entry,
        explainLeader(frame, events, node),
      ];
    }
    case 'candidate':
      return [explainCandidate(frame, events, node), explainUnnoticedRemoval(frame, events, node), entry];
    case 'preCandidate':
      return [explainPreCandidate(frame, events, node), explainUnnoticedRemoval(frame, events, node), entry];
    case 'follower':
    case 'learner': {
      const doomed = firstDoomedIndex(frame, node) !== Infinity;
      const voteless = explainNonMember(frame, events, node);
      // A node outside the configuration receives nothing, so it follows no leader.
      const about = voteless?.about;
      const isSentTo = about === undefined || about.kind === 'catchesUp' || (about.kind === 'replacement' && about.leader?.sends !== false);
      const listening = isSentTo ? explainFollower(frame, events, node) : null;
      const decided = [
        explainSnapshotTransfer(frame, events, node),
        explainRecentDecision(frame, events, node),
        doomed ? entry : null,
        voteless,
      ];
      // A joining node has no vote yet, so "it hears the leader" isn't the reason why it is no candidate.
      const isMoot = about?.kind === 'catchesUp' && listening?.about.kind === 'follows';
      return [...decided, isMoot ? null : listening, doomed ? null : entry, explainVote(frame, events, node)];
    }
  }
}

/** Explains why the node voted for another node in its current term. Null if it did not, or that event is outside the window. */
function explainVote(frame: Frame, events: EventWindow, { id, votedFor, currentTerm }: NodeFrame): Explanation | null {
  if (votedFor === null || votedFor === id) return null;
  const event = findLastDecisionEvent(
    events,
    frame.eventCount,
    id,
    'voteGranted',
    ({ candidate, messageTerm }) => candidate === votedFor && messageTerm === currentTerm,
  );
  return event === null
    ? null
    : explainEvent(
        events,
        event,
        'vote',
        event.notes.find(({ what }) => what === 'voteGranted'),
      );
}

const refusals: ReadonlySet<NoteKind> = new Set(['voteRefused', 'appendRefused', 'preVoteRefused', 'voteIgnored', 'chunkRefused']);
const acceptances: ReadonlySet<NoteKind> = new Set(['appended', 'heartbeatAccepted', 'voteGranted', 'chunkTaken']);

/** Explains a follower's step-down or rejection within the last `RECENT_DECISION_MS`. Null if there was none. */
function explainRecentDecision(frame: Frame, events: EventWindow, node: NodeFrame): Explanation | null {
  const latest = (fits: (event: TraceEvent) => boolean) =>
    findEventBackward(events, frame.eventCount, (event) => event.node === node.id && fits(event), frame.time - RECENT_DECISION_MS);
  const down = latest(({ notes }) => notes.some(isStepDown));
  if (down !== null) return explainEvent(events, down, 'stepDown', down.notes.find(isStepDown));
  const isRefusal = ({ what }: Note) => refusals.has(what);
  const refused = latest(({ notes }) => notes.some(isRefusal));
  if (refused === null) return null;
  // The rejection is no longer relevant once the node has accepted something from the same sender, or changed its term or vote.
  const from = refused.message?.message.from;
  const since = latest(
    ({ id, message, notes, persist }) =>
      id > refused.id &&
      (persist.some(({ hardState }) => hardState !== null) ||
        (message?.message.from === from && notes.some(({ what }) => acceptances.has(what)))),
  );
  if (since !== null) return null;
  const note = refused.notes.find(isRefusal);
  const why = explainEvent(events, refused, note?.what === 'voteIgnored' ? 'ignore' : 'refuse', note);
  return note?.what === 'appendRefused' && from === currentLeader(frame)?.id ? { ...why, remarks: lostEntriesRemarks(frame, [node]) } : why;
}

function isStepDown({ what, values }: Note): boolean {
  return what === 'quorumLost' || (what === 'steppedDown' && (values.from === 'leader' || values.from === 'candidate'));
}

// Explanations about membership: joint configurations, and nodes that are joining or were removed (paper §6, dissertation chapter 4).

/** Explains why a leader in a joint configuration needs two majorities (paper §6). */
function explainJointConfig(frame: Frame, events: EventWindow, leader: NodeFrame): Explanation {
  const { id, config, configIndex: index, commitIndex } = leader;
  const { tally } = entryReplicationByVoter(frame, events, leader, index);
  const committed = index <= commitIndex;
  const isInherited = termAt(leader, index) !== leader.currentTerm;
  return makeExplanation(
    frame,
    { kind: 'joint', node: id, index, config, tally: committed ? null : tally, isInherited, isTransferring: leader.transfer !== null },
    [
      buildRaftRuleEvidence('configTakesEffect', 'decides', { config }),
      buildRaftRuleEvidence('leavesJoint', committed && leader.transfer === null ? 'passes' : 'moot'),
      ...(isInherited ? [] : [buildSupportingFactEvidence('copies', tally, index)]),
    ],
    inForceSince(frame, events, id, index),
  );
}

/** Explains why new voters must catch up before they get a vote. Null if the leader is not waiting for any (dissertation §4.2.1). */
function explainCatchUp(frame: Frame, events: EventWindow, leader: NodeFrame): Explanation | null {
  const { change, config } = leader;
  if (change === null || change.catchUp === null) return null;
  const {
    voters,
    learners,
    catchUp: { round, target },
  } = change;
  const joining = voters
    .filter((peer) => peer !== leader.id && !config.voters.includes(peer))
    .map((peer) => ({ node: peer, match: leader.progress[peer]?.matchIndex ?? 0 }));
  return makeExplanation(
    frame,
    { kind: 'catchesUp', joining, round, target, isTransferring: leader.transfer !== null },
    [
      ...joining.map(({ match }) =>
        buildRaftRuleEvidence('isCaughtUp', leader.transfer === null ? 'decides' : 'moot', buildNumberComparison(match, target)),
      ),
      buildSupportingFactEvidence('requestedMembers', { config: { voters, votersOutgoing: [], learners } }),
    ],
    buildCauseChain(events, findLastDecisionEvent(events, frame.eventCount, leader.id, 'catchUpStarted'), 3),
  );
}

/** Explains a node that is still catching up to become a voter, has not been added, or was removed. Null for any other voter or learner. */
function explainNonMember(frame: Frame, events: EventWindow, node: NodeFrame): Explanation | null {
  const { id } = node;
  const leader = currentLeader(frame);
  const joins = leader !== null && leader.change?.voters.includes(id) === true && !leader.config.voters.includes(id);
  const catchingUp = joins ? explainCatchUp(frame, events, leader) : null;
  if (catchingUp !== null) return catchingUp;
  if (node.awaitsOwnConfig) return explainReplacement(frame, node);
  const { config } = displayedClusterMembership(frame);
  if (membershipStatus(config, id) !== 'outside') return null;
  const members = buildSupportingFactEvidence('members', { config });
  const index = removalIndex(frame, events, leader ?? frame.nodes.find((each) => each.config === config) ?? node, id);
  const campaigns = node.electionAt !== null || node.isBeingRemoved === true;
  if (membershipStatus(node.config, id) !== 'outside') {
    const checks = [
      buildRaftRuleEvidence('configTakesEffect', 'decides'),
      members,
      buildSupportingFactEvidence('goesBy', { config: node.config }),
    ];
    if (frame.brokenAssumption) return makeExplanation(frame, { kind: 'disputedMember', node: id }, checks);
    if (index === 'never')
      return makeExplanation(frame, { kind: 'mistaken', node: id, index: node.configIndex, leader: leader?.id ?? null }, checks);
    return makeExplanation(
      frame,
      { kind: 'notTold', node: id, index, sends: leader?.progress[id] === undefined ? null : leader.id, campaigns },
      checks,
    );
  }
  const checks = campaigns ? [members] : [buildRaftRuleEvidence('mayCampaign', 'decides'), members];
  const isNew = node.configIndex === 0 && node.entries.length === 0 && node.snapshotIndex === 0;
  if (isNew || index === 'never') return makeExplanation(frame, { kind: 'new', node: id }, checks);
  // It may have been added and removed again without hearing of either.
  const isKnown = index !== null && index <= node.configIndex && index < firstConflictIndex(frame, node);
  return makeExplanation(
    frame,
    { kind: 'removed', node: id, index: isKnown ? index : null, campaigns },
    checks,
    inForceSince(frame, events, id, node.configIndex),
  );
}

/** Explains a node that asks for votes because it hasn't heard of its removal. Null for any other node. */
function explainUnnoticedRemoval(frame: Frame, events: EventWindow, node: NodeFrame): Explanation | null {
  const why = explainNonMember(frame, events, node);
  return why?.about.kind === 'notTold' ? why : null;
}

/**
 * Returns the index of the entry in the log of `holder` that removed `id` from the configuration. Null if that entry has been
 * compacted, and `never` if `id` was never a member.
 */
function removalIndex(frame: Frame, events: EventWindow, holder: NodeFrame, id: NodeId): LogIndex | null | 'never' {
  const changes = holder.entries.flatMap(({ index, command }) =>
    command !== null && 'config' in command ? [{ index, config: command.config }] : [],
  );
  const [first] = changes;
  const before =
    first === undefined
      ? null
      : findLastDecisionEvent(events, frame.eventCount, holder.id, 'configInForce', ({ index }) => index === first.index);
  if (holder.configIndex === 0) return 'never';
  const start = holder.snapshot?.config ?? (before === null ? undefined : findEventDecisionNote(before, 'configInForce')?.values.before);
  let isMember = start === undefined || membershipStatus(start, id) !== 'outside';
  let removed: LogIndex | null | 'never' = isMember || holder.snapshot !== null ? null : 'never';
  for (const { index, config } of changes) {
    const stays = membershipStatus(config, id) !== 'outside';
    if (isMember && !stays) removed = index;
    isMember = stays;
  }
  return removed;
}

function inForceSince(frame: Frame, events: EventWindow, node: NodeId, index: LogIndex): CauseChainStep[] {
  return buildCauseChain(
    events,
    findLastDecisionEvent(events, frame.eventCount, node, 'configInForce', (values) => values.index === index),
    4,
  );
}

// Explanations for leaders: current, stale, or transferring leadership (paper §5.2, dissertation §3.10).

function explainLeader(frame: Frame, events: EventWindow, node: NodeFrame): Explanation {
  const { id, currentTerm: term } = node;
  const event = findLastDecisionEvent(events, frame.eventCount, id, 'becameLeader', (values) => values.term === term);
  const won = event === null ? null : findEventDecisionNote(event, 'becameLeader');
  const { wasJoint, remarks } = votersAtDecision(frame, events, event, 'becameLeader', node.config);
  const count = wasJoint ? null : won?.values;
  const last = lastLogIndex(node);
  const committed = last > 0 && last === highestCommittedIndex(frame) && entryCommitStatus(frame, node, last) === 'committed' ? last : null;
  const rivals = frame.nodes.filter((each) => each !== node && each.role === 'leader' && each.currentTerm === term).map((each) => each.id);
  const followers = frame.nodes.filter(
    (each) =>
      allVoters(node.config).includes(each.id) &&
      each.leaderId === id &&
      each !== node &&
      each.currentTerm === term &&
      each.status === 'up' &&
      canSend(frame, id, each.id),
  );
  return makeExplanation(
    frame,
    {
      kind: 'leads',
      node: id,
      term,
      votes: count?.votes ?? null,
      followers: followers.map((each) => each.id),
      timed: frame.network.mode === 'timed',
      ...(node.timerRunsFreely && { timerRunsFreely: true }),
      latest: (frame.ledTerm ?? term) <= term,
      enough: quorumReachabilityOf(frame, node).majority,
      committed,
    },
    [
      buildRaftRuleEvidence('quorumSize', 'decides', count ? { left: count.votes, is: '≥', right: count.needed } : null),
      buildRaftRuleEvidence('sendsHeartbeats', 'passes'),
    ],
    buildCauseChain(events, event),
    rivals.length === 0 ? remarks : [{ kind: 'otherLeaders', nodes: rivals, term }, ...remarks],
  );
}

/** Explains why a stale leader still considers itself leader. */
function explainStaleLeader(frame: Frame, events: EventWindow, node: NodeFrame): Explanation {
  const { id, currentTerm: term } = node;
  const newerTerm = highestTerm(frame);
  const leader = currentLeader(frame);
  const reached = countVotesOfNode(frame, node, (voter) => voter === id || canCommunicate(frame, id, voter));
  const believers = countVotesOfNode(frame, node, (voter) => (findNode(frame, voter)?.currentTerm ?? Infinity) <= term);
  // A pre-vote carries a term that no node has entered yet, so it does not make the leader step down.
  const bringsLaterTerm = (message: Message) => message.to === id && message.term > term && !message.type.startsWith('PreVote');
  const ignored = findEventBackward(events, frame.eventCount, (event) =>
    frame.hasCode
      ? event.kind === 'deliver' && event.message !== null && bringsLaterTerm(event.message.message)
      : event.node === id && (findEventDecisionNote(event, 'voteIgnored')?.values.messageTerm ?? 0) > term,
  );
  return makeExplanation(
    frame,
    {
      kind: 'thinksItLeads',
      node: id,
      term,
      successor: leader === null || leader === node ? null : { node: leader.id, term: leader.currentTerm },
      later: {
        term: newerTerm,
        up: frame.nodes.filter((each) => each.currentTerm > term && each.status !== 'down').map((each) => each.id),
      },
      passedOver: ignored?.message?.message.from ?? null,
      commits: highestCommittableIndex(frame, events, node),
    },
    [
      buildRaftRuleEvidence('stepsDown', 'decides', buildNumberComparison(newerTerm, term)),
      buildSupportingFactEvidence('reached', reached, id),
      buildSupportingFactEvidence('notBeyond', believers),
    ],
    buildExpectedArrivalSteps(frame, bringsLaterTerm, 2).map((link) => ({
      ...link,
      brings: link.envelope.message.term,
    })),
  );
}

/** Explains why a leader accepts no commands while it transfers leadership (dissertation §3.10). */
function explainLeaderTransfer(
  frame: Frame,
  events: EventWindow,
  leader: NodeFrame,
  { target, told, until }: LeaderTransferDisplayData,
): Explanation {
  const { id } = leader;
  const last = lastLogIndex(leader);
  const match = leader.progress[target]?.matchIndex ?? 0;
  const began = findLastDecisionEvent(events, frame.eventCount, id, 'transferStarted', (values) => values.target === target);
  return makeExplanation(
    frame,
    { kind: 'handsOver', node: id, target, told, match, last },
    [
      buildRaftRuleEvidence('transfersLeadership', 'decides', buildNumberComparison(match, last)),
      ...(until === null ? [] : [buildRaftRuleEvidence('givesUpTransfer', 'passes', { time: until })]),
    ],
    [
      ...buildCauseChain(events, began, 3),
      ...buildExpectedArrivalSteps(frame, ({ type, from, to }) => type === 'TimeoutNow' && from === id && to === target),
    ],
  );
}
