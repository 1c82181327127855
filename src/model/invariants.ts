// Checks the election and replication invariants of docs/learn/raft-algorithm.md. The checks work on read-only views of nodes and
// messages, so they serve both the abstract model and the real implementation. Each function reads as little state as it can (one
// step, two logs, or a log and the committed entries) so that its result can be memoised: a search meets the same pair of logs
// thousands of times.
//
// Who voted for whom and who led are read from the messages, which stay in the inboxes after delivery. The committed entries have
// to be remembered separately.

import type { LogIndex, Term } from '../raft/types.ts';
import { type ModelEntry, type NodeViewForInvariants, type MessageViewForInvariants, nodeNameAt } from './machine.ts';

/**
 * An entry that some node has considered committed, with the term in which that first happened. It is bookkeeping for the
 * invariants ("ghost state"), which no node can see.
 */
export interface CommittedModelEntry extends ModelEntry {
  readonly commitTerm: Term;
}

type CheckResult = string | null;

/** Checks the invariants of a single node: State Order and Votes For Oneself. Returns the violation, or null. */
export function checkNodeInvariants(node: NodeViewForInvariants): CheckResult {
  const name = nodeNameAt(node.position);
  if (node.commitIndex > node.log.length) return `State Order: ${name} has committed beyond its log`;
  let before = 0;
  for (const { term } of node.log) {
    if (term < before || term > node.term) return `State Order: terms fall along ${name}'s log or exceed its own`;
    before = term;
  }
  if (node.role === 'leader' && node.votedFor !== node.position) return `Votes For Oneself: ${name} leads and voted for another`;
  return null;
}

/**
 * Checks one step of a node from state `a` to `b` for Leader Append-Only, Monotone State and Commit Rule. Returns the violation,
 * or null.
 */
export function checkStepInvariants(a: NodeViewForInvariants, b: NodeViewForInvariants, crash: boolean): CheckResult {
  const name = nodeNameAt(b.position);
  if (b.disk.term < a.disk.term) return `Monotone State: the term on ${name}'s disk fell`;
  if (crash) return null;
  if (b.term < a.term) return `Monotone State: ${name}'s term fell`;
  if (b.commitIndex < a.commitIndex) return `Monotone State: ${name}'s commitIndex fell`;
  const led = a.role === 'leader' && b.term === a.term;
  if (!led) return null;
  if (!sharePrefix(b.log, a.log, a.log.length)) return `Leader Append-Only: ${name} changed its log while leading`;
  if (b.role === 'leader' && b.match?.some((match, position) => match < (a.match?.[position] ?? 0)) === true) {
    return `Monotone State: a matchIndex of ${name} fell`;
  }
  if (b.commitIndex > a.commitIndex && b.log[b.commitIndex - 1]?.term !== b.term) {
    return `Commit Rule: ${name} leads term ${b.term} and committed up to an entry of term ${b.log[b.commitIndex - 1]?.term ?? 0}`;
  }
  return null;
}

/** Checks that a vote or acknowledgement is on the sender's disk when the message is sent. Returns the violation, or null. */
export function checkPersistBeforeSend(node: NodeViewForInvariants, message: MessageViewForInvariants): CheckResult {
  const { disk } = node;
  const name = nodeNameAt(node.position);
  const vote = message.claim === 'grants' ? message.to : message.claim === 'asks' ? message.from : null;
  if (vote !== null && (disk.term < message.term || (disk.term === message.term && disk.votedFor !== vote))) {
    return `Persist Before Send: ${name} gave its vote of term ${message.term} to ${nodeNameAt(vote)} before it was on disk`;
  }
  if (message.claim === 'holds' && (disk.term < message.term || (disk.term === message.term && disk.log.length < message.match))) {
    return `Persist Before Send: ${name} acknowledged ${message.match} entries before they were on disk`;
  }
  return null;
}

/** Checks the invariants that relate two nodes: Log Matching and Match Index. Returns the violation, or null. */
export function checkNodePairInvariants(a: NodeViewForInvariants, b: NodeViewForInvariants): CheckResult {
  const names = `${nodeNameAt(a.position)} and ${nodeNameAt(b.position)}`;
  if (!logsMatch(a.log, b.log) || !logsMatch(a.disk.log, b.disk.log))
    return `Log Matching: the logs of ${names} differ before an entry they share`;
  return checkMatchIndex(a, b) ?? checkMatchIndex(b, a);
}

/** Checks that the leader's matchIndex for `other` doesn't exceed what `other` has on disk. */
function checkMatchIndex(leader: NodeViewForInvariants, other: NodeViewForInvariants): CheckResult {
  const match = leader.match?.[other.position] ?? 0;
  if (leader.role !== 'leader' || other.disk.term > leader.term || sharePrefix(other.disk.log, leader.log, match)) return null;
  return `Match Index: ${nodeNameAt(leader.position)} believes that ${nodeNameAt(other.position)} holds ${match} of its entries`;
}

/** Checks that a leader holds every entry committed in an earlier term. Returns the violation, or null. */
export function checkLeaderCompleteness(node: NodeViewForInvariants, committed: readonly CommittedModelEntry[]): CheckResult {
  if (node.role !== 'leader') return null;
  const missing = committed.findIndex((entry, i) => entry.commitTerm < node.term && !sameEntry(node.log[i], entry));
  if (missing < 0) return null;
  return `Leader Completeness: ${nodeNameAt(node.position)} leads term ${node.term} without entry ${missing + 1}, committed in term ${committed[missing]?.commitTerm ?? 0}`;
}

/**
 * Returns `committed` extended by the entries that `node` has committed. If one of them conflicts with an entry committed
 * earlier, returns the State Machine Safety violation as a string instead.
 */
export function extendCommittedEntries(
  node: NodeViewForInvariants,
  committed: readonly CommittedModelEntry[],
): readonly CommittedModelEntry[] | string {
  const more: CommittedModelEntry[] = [];
  for (let index = 1; index <= node.commitIndex; index += 1) {
    const [entry, before] = [node.log[index - 1], committed[index - 1]];
    if (entry === undefined) continue;
    if (before === undefined) more.push({ ...entry, commitTerm: node.term });
    else if (!sameEntry(entry, before)) {
      return `State Machine Safety: ${nodeNameAt(node.position)} applies ${entry.command} of term ${entry.term} at ${index}, where ${before.command} of term ${before.term} was committed`;
    }
  }
  return more.length === 0 ? committed : [...committed, ...more];
}

/** Returns the length of the prefix of `committed` that is on the disk of `node`. A majority must hold each committed entry for ever. */
export function countCommittedOnDisk(node: NodeViewForInvariants, committed: readonly CommittedModelEntry[]): LogIndex {
  const missing = committed.findIndex((entry, i) => !sameEntry(node.disk.log[i], entry));
  return missing < 0 ? committed.length : missing;
}

/** Returns true if the logs are identical up to the last index at which their terms agree. */
function logsMatch(a: readonly ModelEntry[], b: readonly ModelEntry[]): boolean {
  for (let i = Math.min(a.length, b.length) - 1; i >= 0; i -= 1) {
    if (a[i]?.term === b[i]?.term) return sharePrefix(a, b, i + 1);
  }
  return true;
}

/** Returns true if the first `length` entries of both logs are equal. */
function sharePrefix(a: readonly ModelEntry[], b: readonly ModelEntry[], length: LogIndex): boolean {
  for (let i = 0; i < length; i += 1) if (!sameEntry(a[i], b[i])) return false;
  return true;
}

function sameEntry(a: ModelEntry | undefined, b: ModelEntry | undefined): boolean {
  return a !== undefined && b !== undefined && a.term === b.term && a.command === b.command;
}
