/**
 * Turns an `ExplorableNodeMachine` into the state space of a whole cluster, for the model checker in stateSearch.ts.
 *
 * A state is a row of interned ids: one per node state, one per inbox, and one for the ghost state (facts that no node knows,
 * such as which entries were ever committed). With three nodes the row is:
 *
 *   [node0, node1, node2, inbox0, inbox1, inbox2, ghost]
 *
 * An inbox is the set of messages sent to a node. Delivery doesn't remove a message, so it can arrive late, repeatedly or never.
 *
 * A node's step depends only on its own state and one message. Each distinct step is therefore executed once and memoised, as are
 * the invariant checks, and most transitions cost only a few table lookups.
 */
import { durableVoteAfterStep, SymmetryReducer, type NodeWithDurableVote } from './symmetry.ts';
import { InternedNodeInboxes } from './inboxes.ts';
import { Interner, IntPairMemoizer } from './interning.ts';
import {
  type NodeViewForInvariants,
  nodeNameAt,
  type NodeTransition,
  type ExplorableNodeMachine,
  type EntryAndCrashCounts,
} from './machine.ts';
import {
  checkLeaderCompleteness,
  checkNodeInvariants,
  checkNodePairInvariants,
  checkPersistBeforeSend,
  checkStepInvariants,
  extendCommittedEntries,
  type CommittedModelEntry,
  countCommittedOnDisk,
} from './invariants.ts';
import type { StateSpace, SuccessorVisitor } from './stateSearch.ts';

/** Ghost state: the budget used so far, and every entry that has been committed. No node can see it. */
interface GhostState extends EntryAndCrashCounts {
  readonly committed: readonly CommittedModelEntry[];
}

/** A `NodeTransition` whose node and messages are replaced by interned ids. `to[i]` is the bundle of messages for node i, or −1 for none. */
interface InternedAction {
  readonly label: string;
  readonly node: number;
  readonly to: Int32Array;
  readonly consumes: keyof EntryAndCrashCounts | null;
  readonly violation: string | null;
}

/** The result of delivering each message of an inbox to one node state. */
interface InboxEffects {
  /** Deliveries that change the node or violate an invariant. */
  readonly actions: readonly InternedAction[];
  /** Deliveries that only produce a reply and leave the node unchanged. */
  readonly replies: readonly InternedAction[];
  /** The id of the inbox without its obsolete messages. */
  readonly prunedInbox: number;
}

/**
 * Called by the model checker once for each distinct step of a node; `message` is null for a spontaneous step. Returns a
 * violation, or null if the step is fine.
 */
export type NodeStepCheckCallback<Node, Message> = (
  before: Node,
  message: Message | null,
  action: NodeTransition<Node, Message>,
) => string | null;

export interface ClusterStateSpaceOptions<Node, Message> {
  /** Merge states that differ only in the names of the nodes. */
  readonly symmetry: boolean;
  /** Send replies eagerly and discard obsolete messages. Only turned off to test that this reduction loses nothing. */
  readonly reduced: boolean;
  readonly onStep?: NodeStepCheckCallback<Node, Message>;
}

/** The state space of a cluster: all nodes, all messages sent, and the history variables (ghost state) that the invariants need. */
export class ClusterStateSpace<Node, Message> implements StateSpace {
  readonly width: number;
  readonly canonical?: (state: Int32Array) => number;
  readonly #machine: ExplorableNodeMachine<Node, Message>;
  readonly #size: number;
  readonly #reduced: boolean;
  readonly #nodes: Interner<NodeWithDurableVote<Node>>;
  readonly #messages: Interner<Message>;
  readonly #inboxes = new InternedNodeInboxes();
  readonly #ghosts = new Interner<GhostState>(({ entries, crashes, committed }) => JSON.stringify([entries, crashes, committed]));
  readonly #onStep: NodeStepCheckCallback<Node, Message> | null;
  readonly #views: NodeViewForInvariants[] = [];
  readonly #spontaneous = new IntPairMemoizer<readonly InternedAction[]>();
  readonly #termNotices: InternedAction[][] = [];
  readonly #received: InternedAction[][] = [];
  readonly #inboxEffects = new IntPairMemoizer<InboxEffects>();
  readonly #obsolete = new IntPairMemoizer<boolean>();
  readonly #ghostsAfterSpending: Record<keyof EntryAndCrashCounts, number[]> = { entries: [], crashes: [] };
  readonly #nodeChecks = new IntPairMemoizer<string | null>();
  readonly #pairChecks = new IntPairMemoizer<string | null>();
  readonly #held = new IntPairMemoizer<number | string>();
  readonly #committed = new IntPairMemoizer<number | string>();
  readonly #buffer: Int32Array;
  /** The number of distinct node steps that were executed. All other steps came from the memo tables. */
  steps = 0;

  constructor(machine: ExplorableNodeMachine<Node, Message>, options: ClusterStateSpaceOptions<Node, Message>) {
    this.#machine = machine;
    this.#size = machine.nodes;
    this.#reduced = options.reduced;
    this.width = 2 * machine.nodes + 1;
    this.#buffer = new Int32Array(this.width);
    this.#nodes = new Interner(({ value, promisedTo }) => `${machine.nodeKey(value)}#${promisedTo}`);
    this.#messages = new Interner((message) => machine.messageKey(message));
    this.#onStep = options.onStep ?? null;
    if (!options.symmetry) return;
    const symmetry = new SymmetryReducer(machine, this.#nodes, this.#messages, this.#inboxes);
    this.canonical = (state) => symmetry.canonical(state);
  }

  /** The number of distinct single-node states seen so far. */
  get nodeStates(): number {
    return this.#nodes.values.length;
  }

  /** Returns the key of each node in `state`, in cluster order. */
  nodeKeysOf(state: Int32Array): string[] {
    return Array.from(state.subarray(0, this.#size), (node) => this.#machine.nodeKey(this.#nodes.get(node).value));
  }

  initial(): Int32Array {
    const state = new Int32Array(this.width);
    for (let position = 0; position < this.#size; position += 1) {
      state[position] = this.#nodes.intern({ value: this.#machine.initial(position), promisedTo: null });
      state[this.#size + position] = this.#inboxes.intern([]);
    }
    state[2 * this.#size] = this.#ghosts.intern({ entries: 0, crashes: 0, committed: [] });
    return state;
  }

  next(state: Int32Array, visit: SuccessorVisitor): void {
    const size = this.#size;
    const ghost = state[2 * size] as number;
    const mayCrash = this.#mayCrash(state);
    for (let position = 0; position < size; position += 1) {
      const node = state[position] as number;
      for (const action of this.#spontaneous.getOrCompute(node, ghost, this.#spontaneousActions))
        this.#applyAction(state, position, action, visit);
      for (const action of this.#inboxEffectsOf(node, state[size + position] as number, mayCrash).actions)
        this.#applyAction(state, position, action, visit);
      const highestTerm = this.#highestTermOfOthers(state, position);
      for (let term = this.#viewOf(node).term + 1; term <= highestTerm; term += 1) {
        this.#applyAction(state, position, this.#onTermNotice(node, term), visit);
      }
    }
  }

  check(state: Int32Array): string | null {
    const size = this.#size;
    for (let a = 0; a < size; a += 1) {
      const node = state[a] as number;
      const alone = this.#nodeChecks.getOrCompute(node, state[size + a] as number, this.#checkNode);
      if (alone !== null) return alone;
      for (let b = a + 1; b < size; b += 1) {
        const pair = this.#pairChecks.getOrCompute(node, state[b] as number, this.#checkPair);
        if (pair !== null) return pair;
      }
    }
    return this.#checkCommitted(state);
  }

  /** Checks Leader Completeness, Commit Rule and Truncation Safety: leaders hold every committed entry, and so does a majority of disks. */
  #checkCommitted(state: Int32Array): string | null {
    const size = this.#size;
    const ghost = state[2 * size] as number;
    const count = this.#ghosts.get(ghost).committed.length;
    if (count === 0) return null;
    let holders = 0;
    for (let position = 0; position < size; position += 1) {
      const held = this.#held.getOrCompute(state[position] as number, ghost, this.#heldBy);
      if (typeof held === 'string') return held;
      if (held === count) holders += 1;
    }
    return 2 * holders > size ? null : `Commit Rule: entry ${count} is committed, and no majority holds it on disk`;
  }

  #applyAction(state: Int32Array, position: number, action: InternedAction, visit: SuccessorVisitor): void {
    const next = this.#buffer;
    next.set(state);
    next[position] = action.node;
    this.#send(next, action);
    const ghost = this.#committed.getOrCompute(
      this.#consumeBudget(state[2 * this.#size] as number, action.consumes),
      action.node,
      this.#commit,
    );
    if (typeof ghost === 'number') next[2 * this.#size] = ghost;
    if (this.#reduced) this.#reduce(next, state);
    visit(next, action.label, action.violation ?? (typeof ghost === 'string' ? ghost : null));
  }

  #send(state: Int32Array, { to }: InternedAction): boolean {
    let changed = false;
    for (let position = 0; position < this.#size; position += 1) {
      const bundle = to[position] as number;
      if (bundle < 0) continue;
      const before = state[this.#size + position] as number;
      const after = this.#inboxes.add(before, bundle);
      if (after === before) continue;
      state[this.#size + position] = after;
      changed = true;
    }
    return changed;
  }

  /**
   * Sends every reply that a node can give without changing its state, then discards obsolete messages. A reply that is never
   * delivered is equivalent to one that was never sent, so replying eagerly loses no behaviour. It merges states that differ only
   * in which replies have been sent.
   */
  #reduce(state: Int32Array, before: Int32Array): void {
    const size = this.#size;
    const mayCrash = this.#mayCrash(state);
    const crashed = mayCrash !== this.#mayCrash(before);
    for (let changed = true; changed;) {
      changed = false;
      for (let position = 0; position < size; position += 1) {
        if (this.#isUnchanged(state, before, position)) continue;
        const { replies } = this.#inboxEffectsOf(state[position] as number, state[size + position] as number, mayCrash);
        for (const action of replies) if (this.#send(state, action)) changed = true;
      }
    }
    for (let position = 0; position < size; position += 1) {
      if (!crashed && this.#isUnchanged(state, before, position)) continue;
      state[size + position] = this.#inboxEffectsOf(state[position] as number, state[size + position] as number, mayCrash).prunedInbox;
    }
  }

  /** Returns true if neither the node nor its inbox changed, in which case its replies have already been sent. */
  #isUnchanged(state: Int32Array, before: Int32Array, position: number): boolean {
    return state[position] === before[position] && state[this.#size + position] === before[this.#size + position];
  }

  #mayCrash(state: Int32Array): boolean {
    return this.#ghosts.get(state[2 * this.#size] as number).crashes < this.#machine.maxCrashes;
  }

  #inboxEffectsOf(node: number, inbox: number, mayCrash: boolean): InboxEffects {
    return this.#inboxEffects.getOrCompute(mayCrash ? 2 * node + 1 : 2 * node, inbox, this.#computeInboxEffects);
  }

  readonly #computeInboxEffects = (nodeMayCrash: number, inbox: number): InboxEffects => {
    const node = nodeMayCrash >> 1;
    const actions: InternedAction[] = [];
    const answers: InternedAction[] = [];
    const remaining: number[] = [];
    const messages = this.#inboxes.messagesOf(inbox);
    for (const message of messages) {
      const action = this.#onMessage(node, message);
      if (action.node !== node || action.violation !== null || !this.#reduced) actions.push(action);
      else if (action.to.some((bundle) => bundle >= 0)) answers.push(action);
      if (!this.#obsolete.getOrCompute(nodeMayCrash, message, this.#isObsolete)) remaining.push(message);
    }
    return { actions, replies: answers, prunedInbox: remaining.length === messages.length ? inbox : this.#inboxes.intern(remaining) };
  };

  readonly #isObsolete = (nodeMayCrash: number, message: number): boolean =>
    this.#machine.isObsolete(this.#nodes.get(nodeMayCrash >> 1).value, this.#messages.get(message), nodeMayCrash % 2 === 1);

  #highestTermOfOthers(state: Int32Array, position: number): number {
    let highest = 0;
    for (let other = 0; other < this.#size; other += 1) {
      if (other !== position) highest = Math.max(highest, this.#viewOf(state[other] as number).disk.term);
    }
    return highest;
  }

  #consumeBudget(ghost: number, spends: keyof EntryAndCrashCounts | null): number {
    if (spends === null) return ghost;
    const before = this.#ghosts.get(ghost);
    return (this.#ghostsAfterSpending[spends][ghost] ??= this.#ghosts.intern({ ...before, [spends]: before[spends] + 1 }));
  }

  readonly #commit = (ghost: number, node: number): number | string => {
    const before = this.#ghosts.get(ghost);
    const committed = extendCommittedEntries(this.#viewOf(node), before.committed);
    return typeof committed === 'string' ? committed : this.#ghosts.intern({ ...before, committed });
  };

  /** Returns the node's spontaneous actions, except those that only resend messages from `sendableMessages`. */
  readonly #spontaneousActions = (node: number, ghost: number): readonly InternedAction[] =>
    this.#machine
      .spontaneousActions(this.#nodes.get(node).value, this.#ghosts.get(ghost))
      .map((action) => this.#internAction(node, null, action))
      .filter((action) => action.node !== node || action.consumes !== null || action.violation !== null);

  #onMessage(node: number, message: number): InternedAction {
    const row = (this.#received[node] ??= []);
    return (row[message] ??= this.#deliver(node, this.#messages.get(message)));
  }

  #onTermNotice(node: number, term: number): InternedAction {
    const row = (this.#termNotices[node] ??= []);
    return (row[term] ??= this.#deliver(node, this.#machine.termNotice(this.#viewOf(node).position, term)));
  }

  #deliver(node: number, message: Message): InternedAction {
    return this.#internAction(node, message, this.#machine.receive(this.#nodes.get(node).value, message));
  }

  #internAction(before: number, message: Message | null, action: NodeTransition<Node, Message>): InternedAction {
    this.steps += 1;
    const machine = this.#machine;
    const { value, promisedTo } = this.#nodes.get(before);
    const [viewBefore, viewAfter] = [this.#viewOf(before), machine.nodeView(action.node)];
    const sentViews = action.sent.map((sent) => machine.messageView(sent));
    const vote = action.consumes === 'crashes' ? promisedTo : durableVoteAfterStep(viewBefore, promisedTo, viewAfter, sentViews);
    let violation =
      action.violation ??
      (typeof vote === 'string' ? vote : null) ??
      checkStepInvariants(viewBefore, viewAfter, action.consumes === 'crashes');
    for (const sent of sentViews) violation ??= checkPersistBeforeSend(viewAfter, sent);
    violation ??= this.#onStep?.(value, message, action) ?? null;
    const node = this.#nodes.intern({ value: action.node, promisedTo: typeof vote === 'string' ? promisedTo : vote });
    const sent = node === before ? action.sent : [...action.sent, ...machine.sendableMessages(action.node)];
    const to = new Int32Array(this.#size).fill(-1);
    const receivers = sent.map((each) => machine.messageView(each).to);
    for (let position = 0; position < this.#size; position += 1) {
      const mine = sent.filter((_, i) => receivers[i] === position);
      if (mine.length > 0) to[position] = this.#inboxes.internBundle(mine.map((each) => this.#messages.intern(each)));
    }
    return { label: action.label, node, to, consumes: action.consumes, violation };
  }

  #viewOf(node: number): NodeViewForInvariants {
    return (this.#views[node] ??= this.#machine.nodeView(this.#nodes.get(node).value));
  }

  /**
   * Checks a single node (State Order, Votes For Oneself), and that a leader's inbox shows no other leader of its term (Election
   * Safety).
   */
  readonly #checkNode = (node: number, inbox: number): string | null => {
    const view = this.#viewOf(node);
    let verdict = checkNodeInvariants(view);
    if (view.role !== 'leader') return verdict;
    for (const message of this.#inboxes.messagesOf(inbox)) {
      const { claim, term, from } = this.#machine.messageView(this.#messages.get(message));
      if (claim !== 'leads' || term !== view.term) continue;
      verdict ??= `Election Safety: ${nodeNameAt(view.position)} and ${nodeNameAt(from)} were both elected in term ${term}`;
    }
    return verdict;
  };

  readonly #checkPair = (a: number, b: number): string | null => checkNodePairInvariants(this.#viewOf(a), this.#viewOf(b));

  readonly #heldBy = (node: number, ghost: number): number | string => {
    const { committed } = this.#ghosts.get(ghost);
    return checkLeaderCompleteness(this.#viewOf(node), committed) ?? countCommittedOnDisk(this.#viewOf(node), committed);
  };
}
