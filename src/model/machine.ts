// Defines the interface through which the model checker drives a Raft node, and the invariants that it checks. Both the abstract
// model (modelMachine.ts) and the real implementation (coreMachine.ts) implement the interface.

import type { LogIndex, Term } from '../raft/types.ts';

// Nodes are numbered from 0 in the code and named S1, S2, … in messages for people. All values are immutable.

/** A node's position in the cluster, starting at 0. */
export type NodeIndex = number;

/** A renaming of the nodes: node `i` becomes node `permutation[i]`. */
export type NodePermutation = readonly NodeIndex[];

/** The number of client entries and crashes that have occurred in the whole cluster. The search's bounds limit both. */
export interface UsedBudget {
  readonly entries: number;
  readonly crashes: number;
}

/** One possible step of a node: its resulting state, the messages that it sends, and the budget that it consumes. */
export interface NodeAction<Node, Message> {
  /** A description for counterexamples, such as "S1 campaigns". */
  readonly label: string;
  readonly node: Node;
  readonly sent: readonly Message[];
  readonly consumes: keyof UsedBudget | null;
  /** A violation that the node detected itself, such as a failed assertion. */
  readonly violation?: string;
}

/** A log entry in the model. The command is a string, so that entries are easy to compare. */
export interface ModelEntry {
  readonly term: Term;
  readonly command: string;
}

/** The state of a node, abstract or real, reduced to the fields that the invariants check. */
export interface ModelNodeView {
  readonly position: NodeIndex;
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly term: Term;
  readonly votedFor: NodeIndex | null;
  readonly log: readonly ModelEntry[];
  readonly commitIndex: LogIndex;
  /** The leader's matchIndex for each node, including itself. Null on other nodes. */
  readonly match: readonly LogIndex[] | null;
  /** The state that would survive a crash. */
  readonly disk: { readonly term: Term; readonly votedFor: NodeIndex | null; readonly log: readonly ModelEntry[] };
}

/** A message, abstract or real, reduced to the claim that it makes about its sender. */
export interface ModelMessageView {
  readonly from: NodeIndex;
  readonly to: NodeIndex;
  readonly term: Term;
  /**
   * `asks`: the sender voted for itself. `grants`: it voted for the receiver. `leads`: it was elected. `holds`: it has the first
   * `match` entries of the leader's log.
   */
  readonly claim: 'asks' | 'grants' | 'leads' | 'holds' | 'nothing';
  readonly match: LogIndex;
}

/** A Raft node as a pure state machine that the model checker can explore. */
export interface NodeMachine<Node, Message> {
  readonly nodes: number;
  readonly maxTerm: Term;
  readonly maxCrashes: number;
  initial(position: NodeIndex): Node;
  /** Returns the actions that `node` can take without receiving a message, within the remaining budget. */
  spontaneousActions(node: Node, used: UsedBudget): readonly NodeAction<Node, Message>[];
  receive(node: Node, message: Message): NodeAction<Node, Message>;
  /** Returns a message whose only effect is to tell node `to` that `term` exists. */
  termNotice(to: NodeIndex, term: Term): Message;
  /**
   * Returns true if delivering `message` to `node`, now or at any later time, could only tell the sender of a later term.
   * `mayCrash` is true while the budget still allows a crash.
   */
  isObsolete(node: Node, message: Message, mayCrash: boolean): boolean;
  /** Returns the messages that `node` may send at any time without changing its state. */
  sendableMessages(node: Node): readonly Message[];
  nodeKey(node: Node): string;
  messageKey(message: Message): string;
  renameNode(node: Node, permutation: NodePermutation): Node;
  renameMessage(message: Message, permutation: NodePermutation): Message;
  nodeView(node: Node): ModelNodeView;
  messageView(message: Message): ModelMessageView;
}

/** Returns the display name of the node at `position`: 0 gives S1. */
export function nodeNameAt(position: NodeIndex): string {
  return `S${position + 1}`;
}

// The election and replication invariants of docs/learn/raft-algorithm.md. They work on views, so the same code checks the model
// and the real implementation. Each function reads as little state as it can (one step, two logs, or a log and the committed
// entries) so that its result can be memoised: a search meets the same pair of logs thousands of times.
//
// Who voted for whom and who led are read from the messages, which stay in the inboxes after delivery. The committed entries have
// to be remembered separately.

/** An entry that some node has considered committed, with the term in which that first happened. Part of the ghost state. */
export interface CommittedModelEntry extends ModelEntry {
  readonly commitTerm: Term;
}

type CheckResult = string | null;

/** Checks the invariants of a single node: State Order and Votes For Oneself. Returns the violation, or null. */
export function checkNodeInvariants(node: ModelNodeView): CheckResult {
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
export function checkStepInvariants(a: ModelNodeView, b: ModelNodeView, crash: boolean): CheckResult {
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
export function checkPersistBeforeSend(node: ModelNodeView, message: ModelMessageView): CheckResult {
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
export function checkPairInvariants(a: ModelNodeView, b: ModelNodeView): CheckResult {
  const names = `${nodeNameAt(a.position)} and ${nodeNameAt(b.position)}`;
  if (!logsMatch(a.log, b.log) || !logsMatch(a.disk.log, b.disk.log))
    return `Log Matching: the logs of ${names} differ before an entry they share`;
  return checkMatchIndex(a, b) ?? checkMatchIndex(b, a);
}

/** Checks that the leader's matchIndex for `other` doesn't exceed what `other` has on disk. */
function checkMatchIndex(leader: ModelNodeView, other: ModelNodeView): CheckResult {
  const match = leader.match?.[other.position] ?? 0;
  if (leader.role !== 'leader' || other.disk.term > leader.term || sharePrefix(other.disk.log, leader.log, match)) return null;
  return `Match Index: ${nodeNameAt(leader.position)} believes that ${nodeNameAt(other.position)} holds ${match} of its entries`;
}

/** Checks that a leader holds every entry committed in an earlier term. Returns the violation, or null. */
export function checkLeaderCompleteness(node: ModelNodeView, committed: readonly CommittedModelEntry[]): CheckResult {
  if (node.role !== 'leader') return null;
  const missing = committed.findIndex((entry, i) => entry.commitTerm < node.term && !sameEntry(node.log[i], entry));
  if (missing < 0) return null;
  return `Leader Completeness: ${nodeNameAt(node.position)} leads term ${node.term} without entry ${missing + 1}, committed in term ${committed[missing]?.commitTerm ?? 0}`;
}

/**
 * Returns `committed` extended by the entries that `node` has committed. If one of them conflicts with an entry committed
 * earlier, returns the State Machine Safety violation as a string instead.
 */
export function recordCommitted(node: ModelNodeView, committed: readonly CommittedModelEntry[]): readonly CommittedModelEntry[] | string {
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
export function countCommittedOnDisk(node: ModelNodeView, committed: readonly CommittedModelEntry[]): LogIndex {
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
