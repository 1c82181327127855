/**
 * Checks whether nodes agree, meaning that they have the same log and all of it is committed, applied and on disk. If they don't,
 * describes the differences for the test driver's error message.
 */
import type { LogIndex, NodeId } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../../session/contract/frame.ts';
import { logEntryAt, lastLogIndex, termAt } from '../../../session/facts/clusterFacts.ts';
import { leaderAbleToCommit } from './driverState.ts';
import { explainNoLeader } from './obstacles.ts';

/**
 * Returns true if the `named` nodes have the same log, and all of it is committed, applied and on disk. If `named` is empty,
 * checks all members that are up, according to the configuration of a leader that can commit; without such a leader the result is
 * false.
 */
export function nodesAgree(frame: Frame, named: readonly NodeId[]): boolean {
  const nodes = nodesToCompare(frame, named);
  const [first] = nodes;
  if (first === undefined || !nodes.every((node) => isSettled(node) && describeLogEnd(node) === describeLogEnd(first))) return false;
  const fullest = nodes.reduce((best, node) => (node.snapshotIndex < best.snapshotIndex ? node : best));
  return nodes.every((node) => firstDifference(node, fullest) === null);
}

/**
 * Describes how the nodes' states disagree: one line for each node that differs from the leader or, without a leader, from the
 * node that has applied the most.
 */
export function describeNodeStateDifferences(frame: Frame, named: readonly NodeId[]): string[] {
  const nodes = nodesToCompare(frame, named);
  const leader = leaderAbleToCommit(frame);
  const noLeader = leader === null ? [explainNoLeader(frame)] : [];
  if (nodes.length === 0) return noLeader;
  const reference =
    nodes.find((node) => node === leader) ?? nodes.reduce((best, node) => (node.lastApplied > best.lastApplied ? node : best));
  return [...nodes.flatMap((node) => describeDifference(node, reference) ?? []), ...noLeader];
}

function describeDifference(node: NodeFrame, reference: NodeFrame): string | null {
  const { id, commitIndex, lastApplied, durableIndex } = node;
  if (describeLogEnd(node) !== describeLogEnd(reference))
    return `${id}’s log ${describeLogEnd(node)}, but ${reference.id}’s ${describeLogEnd(reference)}.`;
  const index = firstDifference(node, reference);
  if (index !== null) return `${id} has another entry at index ${index} than ${reference.id}.`;
  return isSettled(node)
    ? null
    : `${id}’s log ${describeLogEnd(node)}, but it has committed ${commitIndex}, applied ${lastApplied}, on disk ${durableIndex}.`;
}

function nodesToCompare(frame: Frame, named: readonly NodeId[]): NodeFrame[] {
  if (named.length > 0) return frame.nodes.filter(({ id }) => named.includes(id));
  const config = leaderAbleToCommit(frame)?.config;
  const members = config === undefined ? [] : [...config.voters, ...config.votersOutgoing, ...config.learners];
  return frame.nodes.filter(({ id, status }) => members.includes(id) && status === 'up');
}

function isSettled(node: NodeFrame): boolean {
  return node.lastApplied === lastLogIndex(node) && node.durableIndex === lastLogIndex(node);
}

function describeLogEnd(node: NodeFrame): string {
  const last = lastLogIndex(node);
  return last === 0 ? 'is empty' : `ends at index ${last} in term ${termAt(node, last)}`;
}

/**
 * Returns the first index at which the two logs differ, or null. Equal last entries imply equal logs only while Log Matching
 * holds, so this compares every entry that both nodes still have.
 */
function firstDifference(node: NodeFrame, other: NodeFrame): LogIndex | null {
  const differing = node.entries.find(({ index, term, command }) => {
    const theirs = logEntryAt(other, index);
    return theirs !== null && (theirs.term !== term || JSON.stringify(theirs.command) !== JSON.stringify(command));
  });
  return differing?.index ?? null;
}
