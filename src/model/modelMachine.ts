// Raft's elections and replication as the paper states them, and that model as the search wants it.

import type { LogIndex, Term } from '../raft/types.ts';
import {
  type ModelEntry,
  type ModelMessageView,
  nameOf,
  type NodeAction,
  type NodeIndex,
  type NodeMachine,
  type Renaming,
  type Spent,
} from './machine.ts';

// The abstract model as the search wants it: keys, renamings and views; no rule of Raft is here.

/** The model within `bounds`, following `rules`. */
export function modelMachine(bounds: ModelBounds, rules: ModelRules = modelRules): NodeMachine<ModelNode, ModelMessage> {
  return {
    nodes: bounds.nodes,
    maxTerm: bounds.terms,
    maxCrashes: bounds.crashes,
    initial: newNode,
    acts: (node, spent) => ownActs(node, spent, bounds, rules),
    receive: (node, message) => receive(node, message, rules),
    news: (place, term) => ({ type: 'Vote', from: (place + 1) % bounds.nodes, to: place, term, granted: false }),
    isSpent: (node, message, mayCrash) => isSpent(node, message, rules, mayCrash),
    offers: (node) => appendEntries(node, bounds),
    nodeKey: modelNodeKey,
    messageKey: modelMessageKey,
    renameNode,
    renameMessage: (message, renaming) => ({ ...message, from: to(renaming, message.from), to: to(renaming, message.to) }),
    nodeView: (node) => ({
      ...node,
      match: node.role === 'leader' ? node.match : null,
      disk: { term: node.term, votedFor: node.votedFor, log: node.log },
    }),
    messageView,
  };
}

/** Equal for equal nodes. */
export function modelNodeKey(node: ModelNode): string {
  const { place, term, votedFor, role, commitIndex, votes, match, log } = node;
  return `${place}|${term}|${votedFor}|${role}|${commitIndex}|${votes.join()}|${match.join()}|${logKey(log)}`;
}

/** Equal for equal messages. */
export function modelMessageKey(message: ModelMessage): string {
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
 * Refusals say nothing but a term. A vote counts for a candidate once, an
 * acknowledgement for a leader if it is more than the last. A vote that was
 * given is not given again. What a follower holds of its leader's log it goes
 * on holding in that term. And what belongs to an earlier term is refused.
 */
function isSpent(node: ModelNode, message: ModelMessage, rules: ModelRules, mayCrash: boolean): boolean {
  if (message.term !== node.term) return message.term < node.term || (message.type === 'Vote' && !message.granted);
  switch (message.type) {
    case 'RequestVote':
      return node.votedFor !== null && rules.voteAfterCrash(node.votedFor) === node.votedFor;
    case 'Vote':
      return !message.granted || node.role !== 'candidate' || node.votes.includes(message.from);
    case 'Ack':
      return !message.success || (node.match[message.from] ?? Infinity) >= message.match;
    case 'AppendEntries':
      return node.role === 'follower' && holds(node, message) && (!mayCrash || holds({ ...node, commitIndex: 0 }, message));
  }
}

function logKey(log: readonly ModelEntry[]): string {
  return log.map(({ term, command }) => `${term}:${command}`).join();
}

function to(renaming: Renaming, place: NodeIndex): NodeIndex {
  return renaming[place] ?? place;
}

function renameNode(node: ModelNode, renaming: Renaming): ModelNode {
  const match = node.match.slice();
  node.match.forEach((known, place) => (match[to(renaming, place)] = known));
  return {
    ...node,
    place: to(renaming, node.place),
    votedFor: node.votedFor === null ? null : to(renaming, node.votedFor),
    votes: node.votes.map((place) => to(renaming, place)).sort((a, b) => a - b),
    match,
  };
}

/** Would `node` answer yes to `message`, without anything changing? */
function holds(node: ModelNode, message: ModelMessage): boolean {
  const answer = receive(node, message, modelRules);
  return modelNodeKey(answer.node) === modelNodeKey(node) && answer.sent.some((sent) => sent.type === 'Ack' && sent.success);
}

function messageView(message: ModelMessage): ModelMessageView {
  const { from, to: receiver, term } = message;
  const view = { from, to: receiver, term, match: 0 };
  switch (message.type) {
    case 'RequestVote':
      return { ...view, says: 'asks' };
    case 'Vote':
      return { ...view, says: message.granted ? 'grants' : 'nothing' };
    case 'AppendEntries':
      return { ...view, says: 'leads' };
    case 'Ack':
      return { ...view, says: message.success ? 'holds' : 'nothing', match: message.match };
  }
}

// Raft's elections and replication as the paper states them, small enough to
// be read in one sitting: a node is a value, a rule is a function from values
// to values, and nothing is optimised. The real core is held against it
// (exploration.ts). Sections are those of the paper.
//
// What it leaves out, as no safety argument of the paper needs it: nextIndex
// (a leader may send any part of its log at any time), timers (an election may
// begin at any time), and the disk (a step is durable at once; a crash loses
// what Figure 2 calls volatile).

/** Figure 2, "State". The volatile lists are empty in roles that don't use them. */
export interface ModelNode {
  readonly place: NodeIndex;
  readonly term: Term;
  readonly votedFor: NodeIndex | null;
  readonly log: readonly ModelEntry[];
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly commitIndex: LogIndex;
  /** Candidates: who voted for it, in order of place. */
  readonly votes: readonly NodeIndex[];
  /** Leaders: matchIndex by place; its own is the end of its log. */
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

/** How far the search goes. */
export interface ModelBounds {
  readonly nodes: number;
  readonly terms: Term;
  /** Commands that clients propose, in the whole run. */
  readonly entries: number;
  /** Crashes, each followed by a restart, in the whole run. */
  readonly crashes: number;
}

/** What may be broken, to see that the search sees it. */
export interface ModelRules {
  quorum(nodes: number): number;
  /** P5.4.1 */
  upToDate(lastTerm: Term, lastIndex: LogIndex, ownTerm: Term, ownIndex: LogIndex): boolean;
  /** P5.4.2 */
  mayCommit(entryTerm: Term, currentTerm: Term): boolean;
  /** What of a vote a restart finds. */
  voteAfterCrash(votedFor: NodeIndex | null): NodeIndex | null;
}

export const modelRules: ModelRules = {
  quorum: (nodes) => Math.floor(nodes / 2) + 1,
  upToDate: (lastTerm, lastIndex, ownTerm, ownIndex) => lastTerm > ownTerm || (lastTerm === ownTerm && lastIndex >= ownIndex),
  mayCommit: (entryTerm, currentTerm) => entryTerm === currentTerm,
  voteAfterCrash: (votedFor) => votedFor,
};

type ModelAct = NodeAction<ModelNode, ModelMessage>;

/** A node before anything has happened. */
function newNode(place: NodeIndex): ModelNode {
  return { place, term: 0, votedFor: null, log: [], role: 'follower', commitIndex: 0, votes: [], match: [] };
}

/** Everything a node may do by itself. */
export function ownActs(node: ModelNode, spent: Spent, bounds: ModelBounds, rules: ModelRules): ModelAct[] {
  const acts = [...campaign(node, bounds), ...becomeLeader(node, bounds, rules), ...advanceCommit(node, bounds, rules)];
  if (spent.entries < bounds.entries) acts.push(...clientRequest(node, `command ${spent.entries + 1}`));
  if (spent.crashes < bounds.crashes) acts.push(crashAndRestart(node, rules));
  return acts;
}

/** P5.2: the election timer fires; the next term begins with a vote for oneself. */
function campaign(node: ModelNode, { nodes, terms }: ModelBounds): ModelAct[] {
  if (node.role === 'leader' || node.term >= terms) return [];
  const term = node.term + 1;
  const candidate: ModelNode = { ...node, term, votedFor: node.place, role: 'candidate', votes: [node.place] };
  const ask = { type: 'RequestVote', from: node.place, term, lastIndex: node.log.length, lastTerm: lastTerm(node.log) } as const;
  return [
    act(
      node,
      'campaigns',
      candidate,
      others(node, nodes).map((to) => ({ ...ask, to })),
    ),
  ];
}

/** P5.2: a majority of votes makes a leader. */
function becomeLeader(node: ModelNode, { nodes }: ModelBounds, rules: ModelRules): ModelAct[] {
  if (node.role !== 'candidate' || node.votes.length < rules.quorum(nodes)) return [];
  const match = Array.from({ length: nodes }, (_, place) => (place === node.place ? node.log.length : 0));
  return [act(node, 'becomes leader', { ...node, role: 'leader', votes: [], match })];
}

/** P5.3: a leader appends a client's command to its log. */
export function clientRequest(node: ModelNode, command: string): ModelAct[] {
  if (node.role !== 'leader') return [];
  const log = [...node.log, { term: node.term, command }];
  const match = node.match.map((known, place) => (place === node.place ? log.length : known));
  return [{ ...act(node, `is given ${command}`, { ...node, log, match }), spends: 'entries' }];
}

/** P5.3, P5.4.2: what a majority holds is committed, if it is of the leader's own term. */
function advanceCommit(node: ModelNode, { nodes }: ModelBounds, rules: ModelRules): ModelAct[] {
  if (node.role !== 'leader') return [];
  const acts: ModelAct[] = [];
  for (let index = node.commitIndex + 1; index <= node.log.length; index += 1) {
    const copies = node.match.filter((match) => match >= index).length;
    if (copies < rules.quorum(nodes) || !rules.mayCommit(termAt(node.log, index), node.term)) continue;
    acts.push(act(node, `commits up to ${index}`, { ...node, commitIndex: index }));
  }
  return acts;
}

/** P Figure 2: term, vote and log outlive a crash, and nothing else does. Being down is being slow. */
function crashAndRestart(node: ModelNode, rules: ModelRules): ModelAct {
  const { place, term, log } = node;
  const restarted: ModelNode = { ...newNode(place), term, votedFor: rules.voteAfterCrash(node.votedFor), log };
  return { ...act(node, 'crashes and restarts', restarted), spends: 'crashes' };
}

/** P5.3: what a leader may send at any time: any part of its log, with its commit index; empty ones are heartbeats. */
export function appendEntries(node: ModelNode, { nodes }: ModelBounds): ModelMessage[] {
  if (node.role !== 'leader') return [];
  const { place: from, term, log, commitIndex: commit } = node;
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

/** What a node does with a message. P5.1: a higher term makes it a follower first. */
export function receive(before: ModelNode, message: ModelMessage, rules: ModelRules): ModelAct {
  const node = message.term > before.term ? follow({ ...before, term: message.term, votedFor: null }) : before;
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

/** P5.2, P5.4.1: one vote a term, only for a log at least as up to date. */
function onRequestVote(node: ModelNode, ask: MessageOf<'RequestVote'>, rules: ModelRules): ModelAct {
  const granted =
    ask.term === node.term &&
    (node.votedFor === null || node.votedFor === ask.from) &&
    rules.upToDate(ask.lastTerm, ask.lastIndex, lastTerm(node.log), node.log.length);
  const reply: ModelMessage = { type: 'Vote', from: node.place, to: ask.from, term: node.term, granted };
  return act(node, `answers ${nameOf(ask.from)}'s request`, granted ? { ...node, votedFor: ask.from } : node, [reply]);
}

/** P5.2: a candidate counts the votes of its own term. */
function onVote(node: ModelNode, { term, from, granted }: MessageOf<'Vote'>): ModelAct {
  const counts = node.role === 'candidate' && term === node.term && granted && !node.votes.includes(from);
  const votes = counts ? [...node.votes, from].sort((a, b) => a - b) : node.votes;
  return act(node, `hears ${nameOf(from)}'s vote`, { ...node, votes });
}

/** P5.3, Figure 2: check, cut what conflicts, append, commit what the message proves. */
function onAppendEntries(node: ModelNode, message: MessageOf<'AppendEntries'>): ModelAct {
  const { from, prevIndex, entries } = message;
  const reply = { type: 'Ack', from: node.place, to: from, term: node.term } as const;
  const label = `hears leader ${nameOf(from)}`;
  if (message.term < node.term) return act(node, label, node, [{ ...reply, success: false, match: 0 }]);
  const follower = node.role === 'candidate' ? follow(node) : node;
  if (prevIndex > node.log.length || termAt(node.log, prevIndex) !== message.prevTerm) {
    return act(node, label, follower, [{ ...reply, success: false, match: 0 }]);
  }
  const conflict = entries.some(({ term }, i) => prevIndex + i < node.log.length && termAt(node.log, prevIndex + i + 1) !== term);
  const proven = prevIndex + entries.length;
  const tail = conflict ? [] : node.log.slice(proven);
  const log = [...node.log.slice(0, prevIndex), ...entries, ...tail];
  const commitIndex = Math.max(node.commitIndex, Math.min(message.commit, proven));
  return act(node, label, { ...follower, log, commitIndex }, [{ ...reply, success: true, match: proven }]);
}

/** P5.3: a success of this term moves matchIndex forward. */
function onAck(node: ModelNode, { term, from, success, match: acked }: MessageOf<'Ack'>): ModelAct {
  const counts = node.role === 'leader' && term === node.term && success;
  const match = node.match.map((known, place) => (counts && place === from ? Math.max(known, acked) : known));
  return act(node, `hears ${nameOf(from)}'s answer`, { ...node, match });
}

function follow(node: ModelNode): ModelNode {
  return { ...node, role: 'follower', votes: [], match: [] };
}

function act(before: ModelNode, does: string, node: ModelNode, sent: readonly ModelMessage[] = []): ModelAct {
  return { label: `${nameOf(before.place)} ${does}`, node, sent, spends: null };
}

function others(node: ModelNode, nodes: number): NodeIndex[] {
  return Array.from({ length: nodes }, (_, place) => place).filter((place) => place !== node.place);
}

function termAt(log: readonly ModelEntry[], index: LogIndex): Term {
  return log[index - 1]?.term ?? 0;
}

function lastTerm(log: readonly ModelEntry[]): Term {
  return termAt(log, log.length);
}
