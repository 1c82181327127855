// Explains a node whose disk was changed, is full or is held, and one whose state machine or reads are waiting.

import type { ViolationDetail } from '../../../trace/verdict.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { currentLeader, lastLogIndex } from '../clusterFacts.ts';
import { eventAt, type EventWindow } from '../eventWindow.ts';
import { buildCauseChain, eventCauseLink } from './causeChain.ts';
import { buildRaftRuleEvidence } from './check.ts';
import { makeExplanation } from './makeExplanation.ts';
import type { Explanation } from './whyQuestions.ts';
import { allVoters } from '../../../raft/members.ts';
import type { NodeId } from '../../../raft/types.ts';
import { countVotesOfNode } from './nodeQuorum.ts';

/** Returns the answers that go before those about the node's role, and those that go after them. */
export function explainStorage(frame: Frame, events: EventWindow, node: NodeFrame): Record<'before' | 'after', (Explanation | null)[]> {
  const lost = explainLostCommit(frame, events);
  const changed = explainDiskChange(frame, events, node);
  const hasLostIt = lost?.about.kind === 'commitLost' && lost.about.node === node.id && node.status === 'up';
  const isCurrent = node.isDiskChanged === true || (node.status === 'up' && missingSinceDiskChange(node) !== null);
  return {
    before: [
      hasLostIt ? lost : null,
      isCurrent ? changed : null,
      ...(node.status === 'up' ? [explainBlockedDisk(frame, node), explainWaitingRead(frame, node), explainSlowApply(frame, node)] : []),
    ],
    after: [explainLeadersRead(frame, node), hasLostIt ? null : lost, isCurrent ? null : changed],
  };
}

function missingSinceDiskChange(node: NodeFrame): 'log' | 'term' | null {
  if (node.lastDiskChange === undefined) return null;
  const { before, after } = node.lastDiskChange;
  return Math.max(after.last, lastLogIndex(node)) < before.last ? 'log' : node.currentTerm < before.term ? 'term' : null;
}

function explainDiskChange(frame: Frame, events: EventWindow, node: NodeFrame): Explanation | null {
  const { id, lastDiskChange: change } = node;
  if (change === undefined) return null;
  const chain = buildCauseChain(events, eventAt(events, change.event));
  return makeExplanation(frame, { kind: 'diskChanged', node: id, change, lacks: missingSinceDiskChange(node) }, [], chain);
}

const lossKinds: ReadonlySet<ViolationDetail['kind']> = new Set(['leaderLacks', 'commitsOther', 'appliesOther', 'cutCommitted']);

/** Explains the first violation in which a node lacks a committed entry, if the operator had broken an assumption by then. */
function explainLostCommit(frame: Frame, events: EventWindow): Explanation | null {
  const [violation] = frame.invariants
    .flatMap((each) => (each.violation && lossKinds.has(each.violation.detail.kind) ? [each.violation] : []))
    .sort((a, b) => a.event - b.event);
  if (violation?.brokenAssumptions === undefined || violation.index === null || !('node' in violation.detail)) return null;
  const { index, event, detail, brokenAssumptions } = violation;
  const shortened = frame.nodes
    .filter(({ lastDiskChange: change }) => change && change.event < event && change.after.last < index && index <= change.before.last)
    .map(({ id }) => id);
  const chain = [...brokenAssumptions.slice(-3), violation]
    .flatMap((each) => eventAt(events, each.event) ?? [])
    .map((each) => eventCauseLink(each, 'past'));
  return makeExplanation(frame, { kind: 'commitLost', node: detail.node, index, violation, shortened }, [], chain);
}

function explainBlockedDisk(frame: Frame, { id, diskMode: mode = 'timed' }: NodeFrame): Explanation | null {
  if (mode === 'timed') return null;
  return makeExplanation(frame, { kind: 'diskBlocked', node: id, mode }, [buildRaftRuleEvidence('persistsFirst', 'decides')]);
}

function explainWaitingRead(frame: Frame, { id, followerReads: [read] = [], lastApplied }: NodeFrame): Explanation | null {
  if (read === undefined) return null;
  return makeExplanation(frame, { kind: 'readWaits', node: id, leader: read.leader, readIndex: read.readIndex, applied: lastApplied }, []);
}

function explainLeadersRead(frame: Frame, node: NodeFrame): Explanation | null {
  const { id, status, lastApplied, config, progress } = node;
  const [read] = node.reads;
  if (read === undefined || status !== 'up') return null;
  const { readIndex, round } = read;
  const hasConfirmed = (voter: NodeId) => voter === id || (progress[voter]?.ackedRound ?? 0) >= round;
  const tally = countVotesOfNode(frame, node, hasConfirmed);
  const unconfirmed = readIndex === null || tally.reached ? [] : allVoters(config).filter((voter) => !hasConfirmed(voter));
  const checks = unconfirmed.length === 0 ? [] : [buildRaftRuleEvidence('confirmsLeadership', 'decides', tally)];
  return makeExplanation(
    frame,
    { kind: 'leaderReadWaits', node: id, readIndex, applied: lastApplied, unconfirmed },
    readIndex === null ? [buildRaftRuleEvidence('mayServeReads', 'decides')] : checks,
  );
}

function explainSlowApply(frame: Frame, { id, lastApplied, commitIndex, slow }: NodeFrame): Explanation | null {
  // User code applies its entries whenever it likes, and can't be made slow at it.
  if (lastApplied >= commitIndex || slow === undefined || (frame.hasCode && slow.settings.applyMs === undefined)) return null;
  return makeExplanation(frame, { kind: 'appliesSlowly', node: id, applied: lastApplied, committed: commitIndex }, [
    buildRaftRuleEvidence('appliesInOrder', 'decides'),
  ]);
}

/** Explains a replacement that isn't a member in its own right yet. */
export function explainReplacement(frame: Frame, { id, config }: NodeFrame): Explanation {
  const current = currentLeader(frame);
  const leader = current && { node: current.id, sends: current.progress[id] !== undefined };
  return makeExplanation(frame, { kind: 'replacement', node: id, hasConfig: config.voters.length > 0, leader }, [
    buildRaftRuleEvidence('mayCampaign', 'decides'),
  ]);
}
