// Symmetry reduction for the model checker, and the tracked votes that it renames along with the nodes.

import {
  type MessageViewForInvariants,
  type NodeViewForInvariants,
  nodeNameAt,
  type NodeIndex,
  type ExplorableNodeMachine,
  type NodePermutation,
} from './machine.ts';
import type { Interner } from './interning.ts';
import type { InternedNodeInboxes } from './inboxes.ts';

// Nodes differ only in their names, so states that are permutations of each other behave alike. "S1 leads and S2 is behind"
// needn't be explored again as "S3 leads and S1 is behind". Only the lexicographically smallest row of each class is stored,
// which gives up to n! times fewer states. clusterStateSpace.test.ts confirms the symmetry: searches with and without it account for
// the same number of states.

/** One permutation, with caches of the ids to which it maps each node state, message and inbox. The caches fill on demand. */
interface Renamer {
  readonly renaming: NodePermutation;
  readonly inverse: NodePermutation;
  readonly nodes: number[];
  readonly messages: number[];
  readonly inboxes: number[];
}

/** Maps each cluster state to a canonical representative among the states that differ from it only in node names. */
export class SymmetryReducer<Node, Message> {
  readonly #machine: ExplorableNodeMachine<Node, Message>;
  readonly #nodes: Interner<NodeWithDurableVote<Node>>;
  readonly #messages: Interner<Message>;
  readonly #inboxes: InternedNodeInboxes;
  readonly #renamers: Renamer[];
  readonly #best: Int32Array;

  constructor(
    machine: ExplorableNodeMachine<Node, Message>,
    nodes: Interner<NodeWithDurableVote<Node>>,
    messages: Interner<Message>,
    inboxes: InternedNodeInboxes,
  ) {
    this.#machine = machine;
    this.#nodes = nodes;
    this.#messages = messages;
    this.#inboxes = inboxes;
    this.#best = new Int32Array(2 * machine.nodes + 1);
    this.#renamers = permutations(machine.nodes).map((renaming) => ({
      renaming,
      inverse: renaming.map((_, position) => renaming.indexOf(position)),
      nodes: [],
      messages: [],
      inboxes: [],
    }));
  }

  /** Rewrites `state` to the smallest of its permutations, and returns how many distinct permutations it has. */
  canonical(state: Int32Array): number {
    const size = this.#machine.nodes;
    const best = this.#best;
    best.set(state);
    let matches = 0;
    for (const renamer of this.#renamers) {
      const order = this.#compare(renamer, state, best);
      if (order === 0) matches += 1;
      if (order >= 0) continue;
      matches = 1;
      for (let at = 0; at < 2 * size; at += 1) best[at] = this.#renamedAt(renamer, state, at);
    }
    state.set(best);
    return this.#renamers.length / matches;
  }

  #compare(renamer: Renamer, state: Int32Array, best: Int32Array): number {
    const width = 2 * this.#machine.nodes;
    for (let at = 0; at < width; at += 1) {
      const difference = this.#renamedAt(renamer, state, at) - (best[at] as number);
      if (difference !== 0) return difference;
    }
    return 0;
  }

  /** Returns element `at` of the renamed `state`. */
  #renamedAt(renamer: Renamer, state: Int32Array, at: number): number {
    const size = this.#machine.nodes;
    if (at < size) {
      const node = state[renamer.inverse[at] as number] as number;
      return renamer.nodes[node] ?? this.#renameNode(renamer, node);
    }
    const inbox = state[size + (renamer.inverse[at - size] as number)] as number;
    return renamer.inboxes[inbox] ?? this.#renameInbox(renamer, inbox);
  }

  #renameNode({ renaming, nodes }: Renamer, node: number): number {
    const { value, promisedTo } = this.#nodes.get(node);
    const renamed = this.#nodes.intern({
      value: this.#machine.renameNode(value, renaming),
      promisedTo: promisedTo === null ? null : (renaming[promisedTo] ?? promisedTo),
    });
    nodes[node] = renamed;
    return renamed;
  }

  #renameInbox(renamer: Renamer, inbox: number): number {
    const messages = this.#inboxes.messagesOf(inbox).map((message) => renamer.messages[message] ?? this.#renameMessage(renamer, message));
    const renamed = this.#inboxes.intern(messages);
    renamer.inboxes[inbox] = renamed;
    return renamed;
  }

  #renameMessage({ renaming, messages }: Renamer, message: number): number {
    const renamed = this.#messages.intern(this.#machine.renameMessage(this.#messages.get(message), renaming));
    messages[message] = renamed;
    return renamed;
  }
}

/** Returns all permutations of 0 … count − 1, starting with the identity. */
function permutations(count: number): number[][] {
  if (count === 0) return [[]];
  return permutations(count - 1)
    .flatMap((shorter) => Array.from({ length: count }, (_, at) => [...shorter.slice(0, at), count - 1, ...shorter.slice(at)]))
    .sort((a, b) => (a.join() < b.join() ? -1 : 1));
}

// To check One Vote across a whole run, each node state is paired with the candidate that it has voted for in the term on its
// disk. For a correct node this equals the vote on disk, so it adds no states. A node that forgets its vote is still caught.

/**
 * A node's state, with the candidate (`promisedTo`) that it has voted for in the term on its disk, even if the node has forgotten
 * that vote.
 */
export interface NodeWithDurableVote<Node> {
  readonly value: Node;
  readonly promisedTo: NodeIndex | null;
}

/**
 * Returns the candidate that a node has voted for after a step from view `a` to `b`, given its vote `before` the step. Returns a
 * One Vote violation as a string if it has voted for two candidates in one term.
 */
export function durableVoteAfterStep(
  a: NodeViewForInvariants,
  before: NodeIndex | null,
  b: NodeViewForInvariants,
  sent: readonly MessageViewForInvariants[],
): NodeIndex | null | string {
  let promisedTo = a.disk.term === b.disk.term ? before : null;
  const given = sent.filter(({ term, claim }) => term === b.disk.term && (claim === 'grants' || claim === 'asks'));
  const votes = given.map(({ claim, from, to }) => (claim === 'grants' ? to : from));
  if (b.disk.votedFor !== null) votes.push(b.disk.votedFor);
  for (const vote of votes) {
    if (promisedTo !== null && promisedTo !== vote) {
      return `One Vote: ${nodeNameAt(b.position)} voted for ${nodeNameAt(promisedTo)} and for ${nodeNameAt(vote)} in term ${b.disk.term}`;
    }
    promisedTo = vote;
  }
  return promisedTo;
}
