// Defines the interface through which the model checker drives a Raft node. Both the abstract model
// (modelMachine.ts) and the real implementation (coreMachine.ts) implement the interface.

import type { LogIndex, Term } from '../raft/types.ts';

// Nodes are numbered from 0 in the code and named S1, S2, … in messages for people. All values are immutable.

/** A node's position in the cluster, starting at 0. */
export type NodeIndex = number;

/** A renaming of the nodes: node `i` becomes node `permutation[i]`. */
export type NodePermutation = readonly NodeIndex[];

/** The number of client entries and crashes that have occurred in the whole cluster. The search's bounds limit both. */
export interface EntryAndCrashCounts {
  readonly entries: number;
  readonly crashes: number;
}

/**
 * One possible step of a node in the model checker: its resulting state, the messages that it sends, and which of the search's
 * limits, if any, it counts against.
 */
export interface NodeTransition<Node, Message> {
  /** A description for counterexamples, such as "S1 campaigns". */
  readonly label: string;
  readonly node: Node;
  readonly sent: readonly Message[];
  readonly consumes: keyof EntryAndCrashCounts | null;
  /** A violation that the node detected itself, such as a failed assertion. */
  readonly violation?: string;
}

/** A log entry in the model. The command is a string, so that entries are easy to compare. */
export interface ModelEntry {
  readonly term: Term;
  readonly command: string;
}

/**
 * The state of a node in the model checker, reduced to the fields that the invariants check. It serves both the abstract model
 * and the real Raft implementation.
 */
export interface NodeViewForInvariants {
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

/**
 * A message of the abstract model or of the actual Raft code, reduced to what it says about its sender's state, for the model
 * checker's invariants.
 */
export interface MessageViewForInvariants {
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
export interface ExplorableNodeMachine<Node, Message> {
  readonly nodes: number;
  readonly maxTerm: Term;
  readonly maxCrashes: number;
  initial(position: NodeIndex): Node;
  /** Returns the actions that `node` can take without receiving a message, within the remaining budget. */
  spontaneousActions(node: Node, used: EntryAndCrashCounts): readonly NodeTransition<Node, Message>[];
  receive(node: Node, message: Message): NodeTransition<Node, Message>;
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
  nodeView(node: Node): NodeViewForInvariants;
  messageView(message: Message): MessageViewForInvariants;
}

/** Returns the display name of the node at `position`: 0 gives S1. */
export function nodeNameAt(position: NodeIndex): string {
  return `S${position + 1}`;
}
