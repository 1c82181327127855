// The leader's side of membership changes, from the request to the commit of the new configuration (paper §6, thesis §4.1, §4.2).
//
// A change goes through these phases:
//
// 1. The request is validated. Only one change may be in progress.
// 2. New voters that lack entries catch up, without counting towards any majority.
// 3. The configuration is appended. With joint consensus, changing {A, B, C} to {A, B, D} first appends a joint configuration
//    with both sets, and once that is committed, {A, B, D} alone.
// 4. When the final configuration is committed, the leader replies to the client, stops sending to removed nodes, and steps down
//    if it is no longer a voter.

import { adoptConfig } from './config.ts';
import { isJoint } from './configAt.ts';
import { beginHeartbeatRound } from './leadership.ts';
import { lastIndex, termAt } from './log.ts';
import { note } from './notes.ts';
import type { CatchUpFailureReason, RequestFailureReason } from './failureReasons.ts';
import { otherMembers } from './members.ts';
import { appendEntry, broadcastHeartbeat, sendAppendEntriesNow, replicateToAll } from './replication.ts';
import { becomeFollower, createFollowerProgress } from './roles.ts';
import type { RuleId } from './ruleDescriptions.ts';
import type { CatchUpRound, PendingMembershipChange, FollowerProgress, RaftNode } from './state.ts';
import { recordDecisionNote, replyToClient, type StepInProgress } from './step.ts';
import { refuseRequest, refuseUnlessLeader } from './rejections.ts';
import type { Configuration, LocalMs, LogIndex, NodeId, RequestId } from './types.ts';

/** Handles a client's request to change the configuration to these voters and learners. Refuses it, or starts the change. */
export function requestMembershipChange(
  step: StepInProgress,
  request: RequestId,
  voters: readonly NodeId[],
  learners: readonly NodeId[],
): void {
  const { node } = step;
  if (refuseUnlessLeader(step, request, 'change')) return;
  const refusal = validateChange(step, voters, learners);
  if (refusal !== null) {
    refuseRequest(step, request, 'change', refusal.rule, refusal.reason);
    return;
  }
  node.change = { request, voters, learners, catchUp: null };
  const behind = laggingNewVoters(node, voters);
  if (behind.length > 0) beginCatchUp(step, node.change, behind);
  else appendChange(step, node.change);
}

function validateChange(
  step: StepInProgress,
  voters: readonly NodeId[],
  learners: readonly NodeId[],
): { readonly rule: RuleId; readonly reason: RequestFailureReason } | null {
  const { node, rules } = step;
  const { id, config, configIndex, commitIndex, currentTerm, transfer, change, options } = node;
  if (voters.length === 0) return { rule: 'needsVoter', reason: { kind: 'needsVoter' } };
  const members = [...voters, ...learners];
  const duplicate = members.find((member, i) => members.indexOf(member) !== i);
  if (duplicate !== undefined) return { rule: 'needsVoter', reason: { kind: 'namedTwice', member: duplicate } };
  if (transfer !== null) {
    return { rule: 'transfersLeadership', reason: { kind: 'handsOver', node: id, target: transfer.target } };
  }
  const commitTerm = termAt(node.log, commitIndex) ?? 0;
  if (!rules.mayChangeMembers(commitTerm, currentTerm)) {
    return { rule: 'mayChangeMembers', reason: { kind: 'ownTermUncommitted', node: id, currentTerm, commitTerm } };
  }
  if (change !== null || !rules.oneChangeAtATime(configIndex, commitIndex, isJoint(config))) {
    return { rule: 'oneChangeAtATime', reason: { kind: 'changeUnderWay', node: id } };
  }
  const moved = symmetricDifference(config.voters, voters);
  if (options.membership === 'single' && moved.length > 1) {
    return { rule: 'singleStep', reason: { kind: 'severalVoters', moved } };
  }
  return null;
}

/** Returns the nodes that are in exactly one of the two lists. */
function symmetricDifference(before: readonly NodeId[], after: readonly NodeId[]): NodeId[] {
  return [...before.filter((id) => !after.includes(id)), ...after.filter((id) => !before.includes(id))];
}

/**
 * Advances a change whose new voters are catching up: appends the configuration once they have caught up, or abandons the change
 * if they can't.
 */
export function advanceMembershipChange(step: StepInProgress, change: PendingMembershipChange): void {
  const { node, rules } = step;
  if (change.catchUp === null || rules.changeRests(node.transfer !== null)) return;
  const outcome = advanceCatchUp(step, change, change.catchUp);
  if (outcome === 'done') appendChange(step, change);
  else if (outcome !== 'goesOn') abandonChange(step, change, outcome.gaveUp);
}

function abandonChange(step: StepInProgress, { request }: PendingMembershipChange, reason: CatchUpFailureReason): void {
  const { node } = step;
  node.change = null;
  dropNonMemberPeers(step);
  refuseRequest(step, request, 'change', 'isCaughtUp', reason);
}

function appendChange(step: StepInProgress, change: PendingMembershipChange): void {
  const { node } = step;
  const { voters, learners } = change;
  const joint = node.options.membership === 'joint' && symmetricDifference(node.config.voters, voters).length > 0;
  node.change = { ...change, catchUp: null };
  appendConfig(step, { voters, votersOutgoing: joint ? node.config.voters : [], learners });
}

/**
 * Appends and adopts `config`. Removed nodes still get entries until it is committed, so that they learn of it and don't campaign
 * (thesis §4.2.2).
 */
function appendConfig(step: StepInProgress, config: Configuration): void {
  const { node } = step;
  const { index } = appendEntry(step, { config }, null);
  adoptConfig(step, { config, index });
  for (const peer of otherMembers(config, node.id)) {
    if (node.progress[peer] === undefined) startSendingTo(step, peer, index, 'stream');
  }
  replicateToAll(step);
}

/**
 * Starts replicating to `peer` with fresh progress. If the leader removed that node earlier in this term, old replies may still
 * be in flight, and the node may have lost what they acknowledge. Only the heartbeat round distinguishes them from new replies,
 * so a new round starts if the removal was in the current one.
 */
function startSendingTo(step: StepInProgress, peer: NodeId, nextIndex: LogIndex, state: FollowerProgress['state']): void {
  const { node } = step;
  if (node.removedInRound[peer] === node.round) beginHeartbeatRound(step);
  node.progress[peer] = createFollowerProgress(step, nextIndex, state);
}

/** Returns true if the leader still replicates to a node outside its configuration. */
function hasNonMemberPeers({ config, progress, id }: RaftNode): boolean {
  const members = otherMembers(config, id);
  return Object.keys(progress).some((peer) => !members.includes(peer));
}

/** Stops replicating to nodes outside the configuration, and records the round in which each was removed. */
function dropNonMemberPeers({ node }: StepInProgress): void {
  const members = otherMembers(node.config, node.id);
  for (const peer in node.progress) {
    if (!members.includes(peer)) node.removedInRound = { ...node.removedInRound, [peer]: node.round };
  }
  node.progress = Object.fromEntries(Object.entries(node.progress).filter(([peer]) => members.includes(peer)));
}

/**
 * Takes the leader's next step once its configuration is committed.
 *
 * If the configuration is joint, appends the final one (paper §6). Like any change, that waits until an entry of the leader's own
 * term is committed (thesis §4.1) and no leadership transfer is in progress (thesis §3.10). Otherwise replies to the client, and
 * steps down if the leader is no longer a voter (thesis §4.2.2).
 */
export function handleCommittedConfig(step: StepInProgress): void {
  const { node, rules } = step;
  const { config, configIndex, change } = node;
  if (node.role !== 'leader' || configIndex > node.commitIndex) return;
  if (isJoint(config)) {
    if (rules.changeRests(node.transfer !== null)) return;
    if (!rules.mayChangeMembers(termAt(node.log, node.commitIndex) ?? 0, node.currentTerm)) return;
    appendConfig(step, { voters: config.voters, votersOutgoing: [], learners: config.learners });
    return;
  }
  if (change !== null && change.catchUp === null) {
    node.change = null;
    recordDecisionNote(step, note('changeDone', 'configTakesEffect', { index: configIndex, config }));
    const leader = node.leaderId;
    replyToClient(step, { request: change.request, status: 'ok', result: null, reason: null, leader });
  }
  const leaves = !config.voters.includes(node.id);
  const hasNonMembers = node.change === null && hasNonMemberPeers(node);
  // Announce the commit before dropping anyone, so that remaining and removed nodes both learn of it.
  if (leaves || hasNonMembers) broadcastHeartbeat(step);
  if (hasNonMembers) dropNonMemberPeers(step);
  if (leaves) stepDownAfterRemoval(step);
}

function stepDownAfterRemoval(step: StepInProgress): void {
  const { node } = step;
  const { currentTerm } = node;
  recordDecisionNote(step, note('steppedDown', 'removedLeader', { from: 'leader', currentTerm, messageTerm: currentTerm }));
  becomeFollower(step, currentTerm);
}

// New voters catch up before they get a vote (thesis §4.2.1). The leader replicates to them in rounds, each up to where its log
// ended when the round began. Once a round takes less than an election timeout, they are close enough not to delay commits.

/** The fixed number of rounds that the thesis suggests. */
const MAX_CATCH_UP_ROUNDS = 10;

/** Returns the new voters that lack some of the leader's entries. */
function laggingNewVoters(node: RaftNode, voters: readonly NodeId[]): NodeId[] {
  return voters.filter(
    (id) => id !== node.id && !node.config.voters.includes(id) && (node.progress[id]?.matchIndex ?? 0) < lastIndex(node.log),
  );
}

/** Starts the first catch-up round and begins replicating to `peers`, which don't count towards any majority yet. */
function beginCatchUp(step: StepInProgress, change: PendingMembershipChange, peers: readonly NodeId[]): void {
  beginCatchUpRound(step, change, peers, 1);
  for (const peer of peers) {
    if (step.node.progress[peer] !== undefined) continue;
    startSendingTo(step, peer, lastIndex(step.node.log) + 1, 'probe');
    sendAppendEntriesNow(step, peer);
  }
}

function beginCatchUpRound(step: StepInProgress, change: PendingMembershipChange, peers: readonly NodeId[], round: number): void {
  const { node, now } = step;
  const target = lastIndex(node.log);
  const [, patience] = node.options.electionTimeoutMs;
  node.change = { ...change, catchUp: { round, target, beganAt: now, deadline: now + patience } };
  recordDecisionNote(step, note('catchUpStarted', 'isCaughtUp', { peers, round, target }));
}

/**
 * The state of the phase in which new members catch up with the leader's log before they vote: `done` if they may join, `goesOn`
 * if the phase continues, or the reason for giving up.
 */
export type VoterCatchUpStatus = 'done' | 'goesOn' | { readonly gaveUp: CatchUpFailureReason };

/** Checks whether the current round is complete. If so, finishes the catch-up, starts another round, or gives up after too many. */
function advanceCatchUp(step: StepInProgress, change: PendingMembershipChange, catchUp: CatchUpRound): VoterCatchUpStatus {
  const { node, rules, now } = step;
  const joining = change.voters.filter((id) => id !== node.id && !node.config.voters.includes(id));
  const behind = joining.filter((id) => !rules.isCaughtUp(node.progress[id]?.matchIndex ?? 0, catchUp.target));
  if (behind.length > 0) return checkCatchUpDeadline(step, change, catchUp, behind);
  const [leastTimeoutMs] = node.options.electionTimeoutMs;
  const isFullyCaughtUp = joining.every((id) => rules.isCaughtUp(node.progress[id]?.matchIndex ?? 0, lastIndex(node.log)));
  if (isFullyCaughtUp || now - catchUp.beganAt < leastTimeoutMs) {
    recordDecisionNote(step, note('caughtUp', 'isCaughtUp', { peers: joining, rounds: catchUp.round }));
    return 'done';
  }
  if (catchUp.round >= MAX_CATCH_UP_ROUNDS) {
    return { gaveUp: { kind: 'tooFarBehind', joining, rounds: MAX_CATCH_UP_ROUNDS } };
  }
  beginCatchUpRound(step, change, joining, catchUp.round + 1);
  return 'goesOn';
}

/** Gives up on a new voter that hasn't replied for the maximum election timeout. Otherwise extends the deadline. */
function checkCatchUpDeadline(
  step: StepInProgress,
  change: PendingMembershipChange,
  catchUp: CatchUpRound,
  behind: readonly NodeId[],
): VoterCatchUpStatus {
  const { node, now } = step;
  if (now < catchUp.deadline) return 'goesOn';
  const [, timeoutMs] = node.options.electionTimeoutMs;
  const lastHeard = (id: NodeId): LocalMs => Math.max(node.progress[id]?.heardAt ?? 0, catchUp.beganAt);
  const silent = behind.find((id) => lastHeard(id) + timeoutMs <= now);
  if (silent === undefined) {
    const deadline = Math.min(...behind.map(lastHeard)) + timeoutMs;
    node.change = { ...change, catchUp: { ...catchUp, deadline } };
    return 'goesOn';
  }
  const { matchIndex } = node.progress[silent] ?? { matchIndex: 0 };
  recordDecisionNote(step, note('catchUpGivenUp', 'isCaughtUp', { peer: silent, matchIndex, target: catchUp.target }));
  return { gaveUp: { kind: 'silent', peer: silent, timeoutMs, matchIndex, lastIndex: catchUp.target } };
}
