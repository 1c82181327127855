// An abstract model of Raft's elections and log replication, written directly from the paper, and its adapter for the model checker.

import type { LogIndex, Term } from '../raft/types.ts';
import {
  type ModelEntry,
  type MessageViewForInvariants,
  nodeNameAt,
  type NodeTransition,
  type NodeIndex,
  type ExplorableNodeMachine,
  type NodePermutation,
  type EntryAndCrashCounts,
} from './machine.ts';

// The adapter comes first: keys, renaming and views. The protocol itself follows further down.

/** Returns a `ExplorableNodeMachine` that runs the abstract model with `rules`, limited by `bounds`. */
export function createAbstractRaftMachine(
  bounds: ModelBounds,
  rules: ModelRules = correctModelRules,
): ExplorableNodeMachine<ModelNode, ModelMessage> {
  return {
    nodes: bounds.nodes,
    maxTerm: bounds.terms,
    maxCrashes: bounds.crashes,
    initial: newNode,
    spontaneousActions: (node, used) => spontaneousNodeTransitions(node, used, bounds, rules),
    receive: (node, message) => receiveModelMessage(node, message, rules),
    termNotice: (position, term) => ({ type: 'Vote', from: (position + 1) % bounds.nodes, to: position, term, granted: false }),
    isObsolete: (node, message, mayCrash) => isObsolete(node, message, rules, mayCrash),
    sendableMessages: (node) => possibleAppendEntries(node, bounds),
    nodeKey: abstractNodeStateKey,
    messageKey: abstractMessageStateKey,
    renameNode,
    renameMessage: (message, permutation) => ({
      ...message,
      from: renamed(permutation, message.from),
      to: renamed(permutation, message.to),
    }),
    nodeView: (node) => ({
      ...node,
      match: node.role === 'leader' ? node.match : null,
      disk: { term: node.term, votedFor: node.votedFor, log: node.log },
    }),
    messageView,
  };
}

/** Returns a key that is equal exactly for equal model nodes. */
export function abstractNodeStateKey(node: ModelNode): string {
  const { position, term, votedFor, role, commitIndex, votes, match, log } = node;
  return `${position}|${term}|${votedFor}|${role}|${commitIndex}|${votes.join()}|${match.join()}|${logKey(log)}`;
}

/** Returns a key that is equal exactly for equal messages of the model checker's abstract Raft. */
export function abstractMessageStateKey(message: ModelMessage): string {
  const head = `${message.type}|${message.from}|${message.to}|${message.term}`;
  switch (message.type) {
    case 'RequestVote':
      return `${head}|${message.lastIndex}|${message.lastTerm}`;
    case 'Vote':
      return `${head}|${message.granted}`;
    case 'AppendEntries':
      return `${head}|${message.prevIndex}|${message.prevTerm}|${message.commit}|${logKey(message.entries)}`;
    case 'Ack':
      return `${head}|${message.success}|${message.match}`;
  }
}

/**
 * Returns true if `message` can never again affect `node`, other than by revealing a term. The cases are:
 *
 * - A refusal carries only a term, and a message from an earlier term is refused.
 * - A candidate counts each vote once, and a leader needs an acknowledgement only if it raises matchIndex.
 * - A vote that was given isn't given again.
 * - A follower keeps the entries that it has from its leader for the rest of the term.
 */
function isObsolete(node: ModelNode, message: ModelMessage, rules: ModelRules, mayCrash: boolean): boolean {
  if (message.term !== node.term) return message.term < node.term || (message.type === 'Vote' && !message.granted);
  switch (message.type) {
    case 'RequestVote':
      return node.votedFor !== null && rules.voteAfterCrash(node.votedFor) === node.votedFor;
    case 'Vote':
      return !message.granted || node.role !== 'candidate' || node.votes.includes(message.from);
    case 'Ack':
      return !message.success || (node.match[message.from] ?? Infinity) >= message.match;
    case 'AppendEntries':
      return node.role === 'follower' && acksUnchanged(node, message) && (!mayCrash || acksUnchanged({ ...node, commitIndex: 0 }, message));
  }
}

function logKey(log: readonly ModelEntry[]): string {
  return log.map(({ term, command }) => `${term}:${command}`).join();
}

function renamed(permutation: NodePermutation, position: NodeIndex): NodeIndex {
  return permutation[position] ?? position;
}

function renameNode(node: ModelNode, permutation: NodePermutation): ModelNode {
  const match = node.match.slice();
  node.match.forEach((known, position) => (match[renamed(permutation, position)] = known));
  return {
    ...node,
    position: renamed(permutation, node.position),
    votedFor: node.votedFor === null ? null : renamed(permutation, node.votedFor),
    votes: node.votes.map((position) => renamed(permutation, position)).sort((a, b) => a - b),
    match,
  };
}

/** Returns true if `node` would acknowledge `message` without changing its state. */
function acksUnchanged(node: ModelNode, message: ModelMessage): boolean {
  const answer = receiveModelMessage(node, message, correctModelRules);
  return (
    abstractNodeStateKey(answer.node) === abstractNodeStateKey(node) && answer.sent.some((sent) => sent.type === 'Ack' && sent.success)
  );
}

function messageView(message: ModelMessage): MessageViewForInvariants {
  const { from, to: receiver, term } = message;
  const view = { from, to: receiver, term, match: 0 };
  switch (message.type) {
    case 'RequestVote':
      return { ...view, claim: 'asks' };
    case 'Vote':
      return { ...view, claim: message.granted ? 'grants' : 'nothing' };
    case 'AppendEntries':
      return { ...view, claim: 'leads' };
    case 'Ack':
      return { ...view, claim: message.success ? 'holds' : 'nothing', match: message.match };
  }
}

// The model. It is small enough to read in one sitting: a node is an immutable value, each rule is a pure function, and nothing
// is optimised. exploration.ts checks the real implementation against it.
//
// It omits what the paper's safety argument doesn't need:
//
// - nextIndex: a leader may send any part of its log at any time.
// - Timers: an election may start at any time.
// - The disk: every step is durable at once, and a crash loses only what Figure 2 calls volatile.

/** The state of a node in the abstract model, as in the paper's Figure 2. `votes` and `match` are empty in roles that don't use them. */
export interface ModelNode {
  readonly position: NodeIndex;
  readonly term: Term;
  readonly votedFor: NodeIndex | null;
  readonly log: readonly ModelEntry[];
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly commitIndex: LogIndex;
  /** On a candidate, the nodes that voted for it, in ascending order. */
  readonly votes: readonly NodeIndex[];
  /** On a leader, the matchIndex of each node by position. The leader's own is the length of its log. */
  readonly match: readonly LogIndex[];
}

interface ModelEnvelope {
  readonly from: NodeIndex;
  readonly to: NodeIndex;
  readonly term: Term;
}
export type ModelMessage = ModelEnvelope &
  (
    | { readonly type: 'RequestVote'; readonly lastIndex: LogIndex; readonly lastTerm: Term }
    | { readonly type: 'Vote'; readonly granted: boolean }
    | {
        readonly type: 'AppendEntries';
        readonly prevIndex: LogIndex;
        readonly prevTerm: Term;
        readonly entries: readonly ModelEntry[];
        readonly commit: LogIndex;
      }
    | { readonly type: 'Ack'; readonly success: boolean; readonly match: LogIndex }
  );

/** The limits that keep the model checker's state space finite. */
export interface ModelBounds {
  readonly nodes: number;
  readonly terms: Term;
  /** The maximum number of commands that clients propose in a run. */
  readonly entries: number;
  /** The maximum number of crashes in a run. Each is followed by a restart. */
  readonly crashes: number;
}

/**
 * The Raft rules in the model checker's abstract model, as replaceable functions. Tests substitute wrong ones to verify that the
 * search finds the resulting violations.
 */
export interface ModelRules {
  quorum(nodes: number): number;
  /** Returns true if the candidate's log is at least as up to date as the voter's (paper §5.4.1). */
  upToDate(lastTerm: Term, lastIndex: LogIndex, ownTerm: Term, ownIndex: LogIndex): boolean;
  /** Returns true if the leader may commit an entry of `entryTerm` by counting replicas (paper §5.4.2). */
  mayCommit(entryTerm: Term, currentTerm: Term): boolean;
  /** Returns the vote that a node still has after a crash and restart. */
  voteAfterCrash(votedFor: NodeIndex | null): NodeIndex | null;
}

/** The correct Raft rules for the model checker's abstract model, as the paper states them. */
export const correctModelRules: ModelRules = {
  quorum: (nodes) => Math.floor(nodes / 2) + 1,
  upToDate: (lastTerm, lastIndex, ownTerm, ownIndex) => lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= ownIndex),
  mayCommit: (entryTerm, currentTerm) => entryTerm === currentTerm,
  voteAfterCrash: (votedFor) => votedFor,
};

type ModelAction = NodeTransition<ModelNode, ModelMessage>;

/** Returns a node in its initial state. */
function newNode(position: NodeIndex): ModelNode {
  return { position, term: 0, votedFor: null, log: [], role: 'follower', commitIndex: 0, votes: [], match: [] };
}

/**
 * Returns every action that a node of the model checker's abstract Raft can take without receiving a message, within what remains
 * of the search's bounds.
 */
export function spontaneousNodeTransitions(
  node: ModelNode,
  used: EntryAndCrashCounts,
  bounds: ModelBounds,
  rules: ModelRules,
): ModelAction[] {
  const actions = [...campaign(node, bounds), ...becomeLeader(node, bounds, rules), ...advanceCommit(node, bounds, rules)];
  if (used.entries < bounds.entries) actions.push(...leaderAppendTransitions(node, `command ${used.entries + 1}`));
  if (used.crashes < bounds.crashes) actions.push(crashAndRestart(node, rules));
  return actions;
}

/** The election timer fires: the node starts the next term and votes for itself (paper §5.2). */
function campaign(node: ModelNode, { nodes, terms }: ModelBounds): ModelAction[] {
  if (node.role === 'leader' || node.term >= terms) return [];
  const term = node.term + 1;
  const candidate: ModelNode = { ...node, term, votedFor: node.position, role: 'candidate', votes: [node.position] };
  const request = { type: 'RequestVote', from: node.position, term, lastIndex: node.log.length, lastTerm: lastTerm(node.log) } as const;
  return [
    createAction(
      node,
      'campaigns',
      candidate,
      others(node, nodes).map((to) => ({ ...request, to })),
    ),
  ];
}

/** A candidate with a majority of votes becomes leader (paper §5.2). */
function becomeLeader(node: ModelNode, { nodes }: ModelBounds, rules: ModelRules): ModelAction[] {
  if (node.role !== 'candidate' || node.votes.length < rules.quorum(nodes)) return [];
  const match = Array.from({ length: nodes }, (_, position) => (position === node.position ? node.log.length : 0));
  return [createAction(node, 'becomes leader', { ...node, role: 'leader', votes: [], match })];
}

/** Returns the action in which a leader appends a client's command to its log, or no action on other nodes (paper §5.3). */
export function leaderAppendTransitions(node: ModelNode, command: string): ModelAction[] {
  if (node.role !== 'leader') return [];
  const log = [...node.log, { term: node.term, command }];
  const match = node.match.map((known, position) => (position === node.position ? log.length : known));
  return [{ ...createAction(node, `is given ${command}`, { ...node, log, match }), consumes: 'entries' }];
}

/** A leader commits an entry of its own term that a majority holds (paper §5.3, §5.4.2). */
function advanceCommit(node: ModelNode, { nodes }: ModelBounds, rules: ModelRules): ModelAction[] {
  if (node.role !== 'leader') return [];
  const actions: ModelAction[] = [];
  for (let index = node.commitIndex + 1; index <= node.log.length; index += 1) {
    const copies = node.match.filter((match) => match >= index).length;
    if (copies < rules.quorum(nodes) || !rules.mayCommit(termAt(node.log, index), node.term)) continue;
    actions.push(createAction(node, `commits up to ${index}`, { ...node, commitIndex: index }));
  }
  return actions;
}

/** Only term, vote and log survive a crash (Figure 2). The restart is immediate, since a node that is down looks like a slow one. */
function crashAndRestart(node: ModelNode, rules: ModelRules): ModelAction {
  const { position, term, log } = node;
  const restarted: ModelNode = { ...newNode(position), term, votedFor: rules.voteAfterCrash(node.votedFor), log };
  return { ...createAction(node, 'crashes and restarts', restarted), consumes: 'crashes' };
}

/**
 * Returns every AppendEntries that a leader may send: any slice of its log, with its commit index. Empty slices are heartbeats
 * (paper §5.3).
 */
export function possibleAppendEntries(node: ModelNode, { nodes }: ModelBounds): ModelMessage[] {
  if (node.role !== 'leader') return [];
  const { position: from, term, log, commitIndex: commit } = node;
  const messages: ModelMessage[] = [];
  for (const to of others(node, nodes)) {
    for (let prevIndex = 0; prevIndex <= log.length; prevIndex += 1) {
      for (let end = prevIndex; end <= log.length; end += 1) {
        const entries = log.slice(prevIndex, end);
        messages.push({ type: 'AppendEntries', from, to, term, prevIndex, prevTerm: termAt(log, prevIndex), entries, commit });
      }
    }
  }
  return messages;
}

/**
 * Returns the transition in which a node of the model checker's abstract Raft handles `message`. A higher term first turns the
 * node into a follower (paper §5.1).
 */
export function receiveModelMessage(before: ModelNode, message: ModelMessage, rules: ModelRules): ModelAction {
  const node = message.term > before.term ? asFollower({ ...before, term: message.term, votedFor: null }) : before;
  switch (message.type) {
    case 'RequestVote':
      return onRequestVote(node, message, rules);
    case 'Vote':
      return onVote(node, message);
    case 'AppendEntries':
      return onAppendEntries(node, message);
    case 'Ack':
      return onAck(node, message);
  }
}

type MessageOf<Type extends ModelMessage['type']> = Extract<ModelMessage, { type: Type }>;

/** Grants at most one vote per term, and only to a candidate whose log is at least as up to date (paper §5.2, §5.4.1). */
function onRequestVote(node: ModelNode, request: MessageOf<'RequestVote'>, rules: ModelRules): ModelAction {
  const granted =
    request.term === node.term &&
    (node.votedFor === null || node.votedFor === request.from) &&
    rules.upToDate(request.lastTerm, request.lastIndex, lastTerm(node.log), node.log.length);
  const reply: ModelMessage = { type: 'Vote', from: node.position, to: request.from, term: node.term, granted };
  return createAction(node, `answers ${nodeNameAt(request.from)}'s request`, granted ? { ...node, votedFor: request.from } : node, [reply]);
}

/** Counts a vote, if the node is a candidate in that term (paper §5.2). */
function onVote(node: ModelNode, { term, from, granted }: MessageOf<'Vote'>): ModelAction {
  const counts = node.role === 'candidate' && term === node.term && granted && !node.votes.includes(from);
  const votes = counts ? [...node.votes, from].sort((a, b) => a - b) : node.votes;
  return createAction(node, `hears ${nodeNameAt(from)}'s vote`, { ...node, votes });
}

/**
 * Checks the previous entry, removes conflicting entries, appends the new ones, and commits as far as the logs are known to match
 * (paper §5.3).
 */
function onAppendEntries(node: ModelNode, message: MessageOf<'AppendEntries'>): ModelAction {
  const { from, prevIndex, entries } = message;
  const reply = { type: 'Ack', from: node.position, to: from, term: node.term } as const;
  const label = `hears leader ${nodeNameAt(from)}`;
  if (message.term < node.term) return createAction(node, label, node, [{ ...reply, success: false, match: 0 }]);
  const follower = node.role === 'candidate' ? asFollower(node) : node;
  if (prevIndex > node.log.length || termAt(node.log, prevIndex) !== message.prevTerm) {
    return createAction(node, label, follower, [{ ...reply, success: false, match: 0 }]);
  }
  const conflict = entries.some(({ term }, i) => prevIndex + i < node.log.length && termAt(node.log, prevIndex + i + 1) !== term);
  const proven = prevIndex + entries.length;
  const tail = conflict ? [] : node.log.slice(proven);
  const log = [...node.log.slice(0, prevIndex), ...entries, ...tail];
  const commitIndex = Math.max(node.commitIndex, Math.min(message.commit, proven));
  return createAction(node, label, { ...follower, log, commitIndex }, [{ ...reply, success: true, match: proven }]);
}

/** Advances matchIndex on a successful reply from the current term (paper §5.3). */
function onAck(node: ModelNode, { term, from, success, match: acked }: MessageOf<'Ack'>): ModelAction {
  const counts = node.role === 'leader' && term === node.term && success;
  const match = node.match.map((known, position) => (counts && position === from ? Math.max(known, acked) : known));
  return createAction(node, `hears ${nodeNameAt(from)}'s answer`, { ...node, match });
}

function asFollower(node: ModelNode): ModelNode {
  return { ...node, role: 'follower', votes: [], match: [] };
}

function createAction(before: ModelNode, description: string, node: ModelNode, sent: readonly ModelMessage[] = []): ModelAction {
  return { label: `${nodeNameAt(before.position)} ${description}`, node, sent, consumes: null };
}

function others(node: ModelNode, nodes: number): NodeIndex[] {
  return Array.from({ length: nodes }, (_, position) => position).filter((position) => position !== node.position);
}

function termAt(log: readonly ModelEntry[], index: LogIndex): Term {
  return log[index - 1]?.term ?? 0;
}

function lastTerm(log: readonly ModelEntry[]): Term {
  return termAt(log, log.length);
}
