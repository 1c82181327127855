// What the search needs of a node, abstract or real, and the invariants that it asks of them.

import type { LogIndex, Term } from '../raft/types.ts';

// What the search needs of a node, be it the abstract one (modelMachine.ts) or the real one (coreMachine.ts): what it may do by itself, what it
// does with a message, and how it looks from outside. Nodes are numbered from 0 here and called S1, S2, … where people read. Values are
// never changed once made.

/** A node's place in the cluster, from 0. */
export type NodeIndex = number;

/** Where each node is sent to by a renaming: node `i` becomes `renaming[i]`. */
export type Renaming = readonly NodeIndex[];

/** How much of what is bounded has happened in the whole cluster. */
export interface Spent {
  readonly entries: number;
  readonly crashes: number;
}

/** One thing a node may do. */
export interface NodeAction<Node, Message> {
  /** For the schedule, such as "S1 campaigns". */
  readonly label: string;
  readonly node: Node;
  readonly sent: readonly Message[];
  readonly spends: keyof Spent | null;
  /** What the node itself says can't be, such as an assertion that failed. */
  readonly broken?: string;
}

/** An entry as two logs are compared by: the command is a text. */
export interface ModelEntry {
  readonly term: Term;
  readonly command: string;
}

/** A node as the invariants see it. */
export interface ModelNodeView {
  readonly place: NodeIndex;
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly term: Term;
  readonly votedFor: NodeIndex | null;
  readonly log: readonly ModelEntry[];
  readonly commitIndex: LogIndex;
  /** A leader's matchIndex of each node, its own included; null when it doesn't lead. */
  readonly match: readonly LogIndex[] | null;
  /** What a crash would leave. */
  readonly disk: { readonly term: Term; readonly votedFor: NodeIndex | null; readonly log: readonly ModelEntry[] };
}

/** What a message proves to whoever sees it. */
export interface ModelMessageView {
  readonly from: NodeIndex;
  readonly to: NodeIndex;
  readonly term: Term;
  /** `asks`: the sender voted for itself; `grants`: for the receiver; `leads`: it was elected; `holds`: it has `match` entries of the leader's log. */
  readonly says: 'asks' | 'grants' | 'leads' | 'holds' | 'nothing';
  readonly match: LogIndex;
}

export interface NodeMachine<Node, Message> {
  readonly nodes: number;
  readonly maxTerm: Term;
  readonly maxCrashes: number;
  initial(place: NodeIndex): Node;
  /** What `node` may do by itself, within what is left. */
  acts(node: Node, spent: Spent): readonly NodeAction<Node, Message>[];
  receive(node: Node, message: Message): NodeAction<Node, Message>;
  /** A message that tells `to` nothing but that there is a term as high as this. */
  news(to: NodeIndex, term: Term): Message;
  /**
   * Whether `message`, if it reached `node` now or ever after, would do nothing but have its sender told of a later
   * term. `mayCrash`: a crash is still to be reckoned with.
   */
  isSpent(node: Node, message: Message, mayCrash: boolean): boolean;
  /** Messages that `node` may send at any time without changing. */
  offers(node: Node): readonly Message[];
  nodeKey(node: Node): string;
  messageKey(message: Message): string;
  renameNode(node: Node, renaming: Renaming): Node;
  renameMessage(message: Message, renaming: Renaming): Message;
  nodeView(node: Node): ModelNodeView;
  messageView(message: Message): ModelMessageView;
}

/** The name that people read. */
export function nameOf(place: NodeIndex): string {
  return `S${place + 1}`;
}

// The invariants of docs/raft.md that elections and replication can break, over
// views: the same for the model and the real core. Each function looks at as
// little of a state as the invariant needs (one step, two logs, a log and what
// is committed), so that its answer can be kept: a search meets the same pair
// of logs thousands of times.
//
// Messages are never forgotten here, so who voted for whom and who led is read
// from them, and only what is committed needs to be remembered beside them.

/** Ghost state: an entry that some node has held committed, and the term in which that was first so. */
export interface CommittedModelEntry extends ModelEntry {
  readonly commitTerm: Term;
}

type Complaint = string | null;

/** 8 and 12: what holds of a node by itself. */
export function checkNode(node: ModelNodeView): Complaint {
  const name = nameOf(node.place);
  if (node.commitIndex > node.log.length) return `State Order: ${name} has committed beyond its log`;
  let before = 0;
  for (const { term } of node.log) {
    if (term < before || term > node.term) return `State Order: terms fall along ${name}'s log or exceed its own`;
    before = term;
  }
  if (node.role === 'leader' && node.votedFor !== node.place) return `Votes For Oneself: ${name} leads and voted for another`;
  return null;
}

/** 3, 7, 9: what holds of one step of one node, from `a` to `b`. */
export function checkStep(a: ModelNodeView, b: ModelNodeView, crash: boolean): Complaint {
  const name = nameOf(b.place);
  if (b.disk.term < a.disk.term) return `Monotone State: the term on ${name}'s disk fell`;
  if (crash) return null;
  if (b.term < a.term) return `Monotone State: ${name}'s term fell`;
  if (b.commitIndex < a.commitIndex) return `Monotone State: ${name}'s commitIndex fell`;
  const led = a.role === 'leader' && b.term === a.term;
  if (!led) return null;
  if (!startsWith(b.log, a.log, a.log.length)) return `Leader Append-Only: ${name} changed its log while leading`;
  if (b.role === 'leader' && b.match?.some((match, place) => match < (a.match?.[place] ?? 0)) === true) {
    return `Monotone State: a matchIndex of ${name} fell`;
  }
  if (b.commitIndex > a.commitIndex && b.log[b.commitIndex - 1]?.term !== b.term) {
    return `Commit Rule: ${name} leads term ${b.term} and committed up to an entry of term ${b.log[b.commitIndex - 1]?.term ?? 0}`;
  }
  return null;
}

/** 11: what a node promises in a message is on its disk when the message leaves. */
export function checkSent(node: ModelNodeView, message: ModelMessageView): Complaint {
  const { disk } = node;
  const name = nameOf(node.place);
  const vote = message.says === 'grants' ? message.to : message.says === 'asks' ? message.from : null;
  if (vote !== null && (disk.term < message.term || (disk.term === message.term && disk.votedFor !== vote))) {
    return `Persist Before Send: ${name} gave its vote of term ${message.term} to ${nameOf(vote)} before it was on disk`;
  }
  if (message.says === 'holds' && (disk.term < message.term || (disk.term === message.term && disk.log.length < message.match))) {
    return `Persist Before Send: ${name} acknowledged ${message.match} entries before they were on disk`;
  }
  return null;
}

/** 4 and 10: what holds of two nodes. */
export function checkPair(a: ModelNodeView, b: ModelNodeView): Complaint {
  const names = `${nameOf(a.place)} and ${nameOf(b.place)}`;
  if (!matching(a.log, b.log) || !matching(a.disk.log, b.disk.log))
    return `Log Matching: the logs of ${names} differ before an entry they share`;
  return checkMatchIndex(a, b) ?? checkMatchIndex(b, a);
}

/** 10: a leader doesn't believe that another holds more than it does. */
function checkMatchIndex(leader: ModelNodeView, other: ModelNodeView): Complaint {
  const match = leader.match?.[other.place] ?? 0;
  if (leader.role !== 'leader' || other.disk.term > leader.term || startsWith(other.disk.log, leader.log, match)) return null;
  return `Match Index: ${nameOf(leader.place)} believes that ${nameOf(other.place)} holds ${match} of its entries`;
}

/** 5: a leader holds what was committed in earlier terms. */
export function checkCompleteness(node: ModelNodeView, committed: readonly CommittedModelEntry[]): Complaint {
  if (node.role !== 'leader') return null;
  const missing = committed.findIndex((entry, i) => entry.commitTerm < node.term && !sameEntry(node.log[i], entry));
  if (missing < 0) return null;
  return `Leader Completeness: ${nameOf(node.place)} leads term ${node.term} without entry ${missing + 1}, committed in term ${committed[missing]?.commitTerm ?? 0}`;
}

/** 6: takes what `node` holds committed into `committed`, or says which entry was committed otherwise. */
export function commit(node: ModelNodeView, committed: readonly CommittedModelEntry[]): readonly CommittedModelEntry[] | string {
  const more: CommittedModelEntry[] = [];
  for (let index = 1; index <= node.commitIndex; index += 1) {
    const [entry, before] = [node.log[index - 1], committed[index - 1]];
    if (entry === undefined) continue;
    if (before === undefined) more.push({ ...entry, commitTerm: node.term });
    else if (!sameEntry(entry, before)) {
      return `State Machine Safety: ${nameOf(node.place)} applies ${entry.command} of term ${entry.term} at ${index}, where ${before.command} of term ${before.term} was committed`;
    }
  }
  return more.length === 0 ? committed : [...committed, ...more];
}

/** 9 and 14: how many of `committed` the disk of `node` holds. A majority must hold each, from its commitment on for ever. */
export function heldOf(node: ModelNodeView, committed: readonly CommittedModelEntry[]): LogIndex {
  const missing = committed.findIndex((entry, i) => !sameEntry(node.disk.log[i], entry));
  return missing < 0 ? committed.length : missing;
}

/** Do the logs agree up to the last entry that they share by index and term? */
function matching(a: readonly ModelEntry[], b: readonly ModelEntry[]): boolean {
  for (let i = Math.min(a.length, b.length) - 1; i >= 0; i -= 1) {
    if (a[i]?.term === b[i]?.term) return startsWith(a, b, i + 1);
  }
  return true;
}

/** Are the first `length` entries of both the same? */
function startsWith(a: readonly ModelEntry[], b: readonly ModelEntry[], length: LogIndex): boolean {
  for (let i = 0; i < length; i += 1) if (!sameEntry(a[i], b[i])) return false;
  return true;
}

function sameEntry(a: ModelEntry | undefined, b: ModelEntry | undefined): boolean {
  return a !== undefined && b !== undefined && a.term === b.term && a.command === b.command;
}
