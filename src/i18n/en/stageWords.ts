// Defines the text on the stage, the picture of the cluster: the labels of nodes, messages and clients, and the toolbar.

import { truncateText } from '../../base/truncateText.ts';
import { hasFailedCondition } from '../../trace/writeEffect.ts';
import { formatMsAsSeconds } from '../../base/numberFormat.ts';
import type { InstallSnapshot, Message } from '../../raft/messages.ts';
import type { NodeId } from '../../raft/types.ts';
import type { AutoClientActivity, AutoClientDisplayData } from '../../session/facts/clientFacts.ts';
import type { VoteCount } from '../../session/facts/entryCopies.ts';
import { type MessageLegendSymbol, messageKind } from '../../session/facts/messageKind.ts';
import type { MessageLabelDetail, DisplayedNodeActivity, NodeAppearance, NodeDisplayData } from '../../session/facts/stageFacts.ts';
import type { Envelope, RequestRecord } from '../../trace/event.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import { plainText } from '../text.ts';
import { formatClientRequest, formatClientRequestShort as askedFor, formatOperationResultShort } from './requestLabels.ts';
import { getEntryIndexRange } from './messageWords.ts';
import { pluralize, formatCharRange, countWithNoun, formatIndexRange, formatCountdown, nodes } from './nouns.ts';

export const stageNodeWords = {
  role,
  clock,
  doing: describeActivity,
  /** Describes a node for screen readers. It can't send to the nodes in `unreachable`. */
  spoken: (view: NodeDisplayData, unreachable: readonly NodeId[] = []) =>
    `${view.id}, ${role(view)}, term ${view.term}, log up to ${view.lastIndex}` +
    (unreachable.length === 0 ? '' : `, no link to ${plainText(nodes(unreachable))}`),
  /** Returns a node's name and role, for places with room for nothing more. */
  title: (view: NodeDisplayData) => `${view.id}, ${role(view)}`,
  answer,
  half: { joining: 'votes in the new half only', leaving: 'votes in the old half only' },
  restart: 'Restart',
  /** The word above the number in a node. */
  term: 'term',
  /** Follows the squares of a node's log. A bare number would read as a value. */
  lastIndex: (index: number) => `to ${index}`,
  starts: 'starting up',
  startsLabel: (id: NodeId) => `${id}: starting up`,
};

const forms: Record<Exclude<NodeAppearance, 'crashed'>, string> = {
  follower: 'follower',
  preCandidate: 'pre-candidate',
  candidate: 'candidate',
  leader: 'leader',
  oldLeader: 'old leader',
  learner: 'learner',
};

/**
 * Returns a node's role label. For a non-voter, the membership status replaces "follower" or "learner", and is appended to any
 * other role.
 */
function role({ form, membership, paused, stopped, clockRate, slow }: NodeDisplayData): string {
  if (form === 'crashed') return stopped ? 'stopped' : 'down';
  const told = form === 'follower' || form === 'learner';
  const plain = membership === 'voter' || membership === form;
  const is = plain ? forms[form] : told ? membership : `${forms[form]}, ${membership}`;
  const rate = clockRate === 1 ? '' : `, ${clock(clockRate)}`;
  return `${paused ? 'frozen ' : slow ? 'slow ' : ''}${is}${rate}`;
}

function clock(rate: number): string {
  return `clock ${formatClockRate(rate)}`;
}

/** Formats a clock rate: `½×`, `2×`. */
export function formatClockRate(rate: number): string {
  return `${rate === 0.5 ? '½' : rate}×`;
}

/** Describes what a node is doing at virtual time `now`, for the line below its name. */
function describeActivity(what: DisplayedNodeActivity, now: VirtualMs): string {
  switch (what.kind) {
    case 'crashed':
      return 'disk intact';
    case 'diskChanged':
      return 'disk changed';
    case 'writesHeld':
      return 'writes held';
    case 'diskFull':
      return 'disk full';
    case 'stopped':
      return 'it stopped on its own';
    case 'paused':
      return 'until you resume it';
    case 'stalled':
      if (what.by === 'pause' && what.until !== null) return countdown('resumes', what.until - now);
      return what.by === 'disk' ? 'waits for its disk' : 'machine is busy';
    case 'snapshot':
      return what.share === null ? `gets snapshot ≤${what.through}` : `gets snapshot, ${Math.floor(100 * what.share)} %`;
    case 'transfer':
      return `hands over to ${what.target}`;
    case 'catchUp':
      return `catch-up, round ${what.round}`;
    case 'heartbeat':
      return what.at === null ? '' : countdown('heartbeat', what.at - now);
    case 'replaced':
      return what.by === null ? 'was replaced' : `${what.by} leads now`;
    case 'powerless':
      return 'can’t commit';
    case 'votes':
      return votes(what);
    case 'preVotes':
      return preVotes(what);
    case 'listens':
      return 'listens, has no vote';
    case 'votesUntold':
      return 'a voter, not told yet';
    case 'outside':
      return 'not a member';
    case 'believesMember':
      return 'thinks it’s a member';
    case 'untold':
      return 'not told yet';
    case 'timeout':
      return what.at === null ? '' : countdown('times out', what.at - now);
  }
}

/** Formats a timer's countdown: `timeout in 131 ms`, `timeout now`. */
function countdown(what: string, left: VirtualMs): string {
  if (left <= 0) return `${what} now`;
  return `${what} ${formatCountdown(left)}`;
}

type VotesDoing = Extract<DisplayedNodeActivity, { kind: 'votes' | 'preVotes' }>;

/**
 * Formats a candidate's votes: `1 vote, needs 3`. In a joint configuration, counts the missing votes of each set of voters:
 * `still needs 1 old, 2 new` (paper §6).
 */
function votes({ given, tally }: VotesDoing): string {
  if (tally === null) return `${given} ${pluralize(given, 'vote', 'votes')}`;
  const { halves } = tally;
  const [only] = halves;
  if (only === undefined || halves.length > 1) return missingJointVotes(halves);
  return `${only.have} ${pluralize(only.have, 'vote', 'votes')}, needs ${only.majority}`;
}

function preVotes({ given, tally }: VotesDoing): string {
  if (tally === null) return countWithNoun(given, 'pre-vote');
  const { halves } = tally;
  const [only] = halves;
  if (only === undefined || halves.length > 1) return missingJointVotes(halves);
  return `${only.have} of ${countWithNoun(only.majority, 'pre-vote')}`;
}

function missingJointVotes(halves: VoteCount['halves']): string {
  const missing = halves.flatMap(({ have, majority }, i) => (have < majority ? [`${majority - have} ${i === 0 ? 'old' : 'new'}`] : []));
  return missing.length === 0 ? 'has both majorities' : `still needs ${missing.join(', ')}`;
}

/** Describes a voter's reply to a vote request, or to a pre-vote request if `isPreVote`. `granted` is null if there is no reply yet. */
function answer(voter: NodeId, granted: boolean | null, isPreVote: boolean): string {
  if (granted === null) return `${voter}: no reply yet`;
  const yes = isPreVote ? 'would vote for it' : 'granted';
  const no = isPreVote ? 'wouldn’t vote for it' : 'refused';
  return `${voter}: ${granted ? yes : no}`;
}

// Labels of the messages on the stage.

const stageMessages = {
  name,
  detail,
  spoken: announceMessage,
  lost: ({ type, from, to }: Message) => `${type} from ${from} to ${to}: lost`,
  /** The legend's label for each message symbol. */
  legend: {
    request: 'vote request',
    granted: 'vote granted',
    denied: 'vote refused',
    preRequest: 'pre-vote asked',
    preGranted: 'pre-vote yes',
    preDenied: 'pre-vote no',
    readIndex: 'ReadIndex',
    timeoutNow: 'TimeoutNow',
    snapshot: 'snapshot',
    chunk: 'snapshot chunk',
    entries: 'entries',
    heartbeat: 'heartbeat',
    ack: 'reply',
    refusal: 'refusal',
    lost: 'lost',
  } satisfies Record<MessageLegendSymbol, string>,
  /** Says what will happen if the user releases the dragged message. */
  drag: (outcome: { readonly kind: 'none' | 'drop' } | { readonly kind: 'delay'; readonly byMs: number }) =>
    outcome.kind === 'drop'
      ? 'drop'
      : outcome.kind === 'delay'
        ? `delay by ${outcome.byMs} ms`
        : 'drag back to delay, or off the link to drop',
};

/** Returns the short label beside a message's symbol. */
function name(message: Message): string {
  switch (messageKind(message)) {
    case 'request':
      return 'asks for a vote';
    case 'granted':
      return 'granted';
    case 'denied':
    case 'refusal':
      return 'refused';
    case 'preRequest':
      return 'asks if it could win';
    case 'preGranted':
      return 'would vote for it';
    case 'preDenied':
      return 'wouldn’t vote for it';
    case 'snapshot':
      return message.type === 'InstallSnapshot' ? `snapshot through ${message.lastIncludedIndex}` : 'snapshot';
    case 'chunk':
      return 'snapshot chunk';
    case 'readIndex':
      return 'read index?';
    case 'timeoutNow':
      return 'start an election';
    case 'entries':
      return entriesName(message);
    case 'heartbeat':
      return 'heartbeat';
    case 'ack':
      return ackName(message);
  }
}

function ackName(message: Message): string {
  if (message.type === 'AppendEntriesReply') return `has up to ${message.matchIndex}`;
  if (message.type === 'ReadIndexReply') return `read index ${message.readIndex}`;
  if (message.type !== 'InstallSnapshotReply') return 'reply';
  return message.installed ? `has up to ${message.lastIncludedIndex}` : `has ${countWithNoun(message.nextOffset, 'character')}`;
}

function entriesName(message: Message): string {
  const span = message.type === 'AppendEntries' ? getEntryIndexRange(message.entries) : null;
  if (span === null) return 'entries';
  return span.from === span.to ? `entry ${span.from}` : `entries ${formatIndexRange(span.from, span.to)}`;
}

/** Returns the second line of a message's label. */
function detail(fact: MessageLabelDetail): string {
  switch (fact.kind) {
    case 'aboutTerm':
      return `about term ${fact.term}`;
    case 'carriesTerm':
      return `carries term ${fact.term}`;
    case 'chunk':
      return chunk(fact.message);
    case 'noMatch':
      return `no match at ${fact.at}`;
  }
}

/**
 * Describes a message for screen readers: `AppendEntries S5 to S1, 1 entry, arrives in 14 ms`. The arrival time is omitted if
 * `now` is null.
 */
function announceMessage({ message, deliverAt }: Envelope, now: VirtualMs | null): string {
  const told = `${types[message.type]} ${message.from} to ${message.to}, ${contents(message)}`;
  if (deliverAt === null) return `${told}, waits to be delivered`;
  return now === null ? told : `${told}, arrives in ${Math.max(0, Math.ceil(deliverAt - now))} ms`;
}

const types: Record<Message['type'], string> = {
  RequestVote: 'RequestVote',
  RequestVoteReply: 'RequestVote reply',
  AppendEntries: 'AppendEntries',
  AppendEntriesReply: 'AppendEntries reply',
  PreVote: 'PreVote',
  PreVoteReply: 'PreVote reply',
  InstallSnapshot: 'InstallSnapshot',
  InstallSnapshotReply: 'InstallSnapshot reply',
  TimeoutNow: 'TimeoutNow',
  ReadIndex: 'ReadIndex',
  ReadIndexReply: 'ReadIndex reply',
};

function contents(message: Message): string {
  switch (message.type) {
    case 'RequestVote':
      return `term ${message.term}`;
    case 'RequestVoteReply':
      return message.voteGranted ? 'granted' : 'refused';
    case 'AppendEntries':
      return message.entries.length === 0 ? 'heartbeat' : countWithNoun(message.entries.length, 'entry', 'entries');
    case 'AppendEntriesReply':
      return message.success ? 'accepted' : 'refused';
    case 'PreVote':
      return `about term ${message.term}`;
    case 'PreVoteReply':
      return message.voteGranted ? 'would vote' : 'would not vote';
    case 'InstallSnapshot':
      return `through ${message.lastIncludedIndex}, ${chunk(message)}`;
    case 'InstallSnapshotReply':
      return message.installed ? 'installed' : `waits for character ${message.nextOffset + 1}`;
    case 'ReadIndex':
      return 'asks for the read index';
    case 'ReadIndexReply':
      return message.readIndex === null ? 'not the leader' : `index ${message.readIndex}`;
    case 'TimeoutNow':
      return 'start an election now';
  }
}

/** Says which characters of the snapshot a chunk carries. */
function chunk({ offset, data, done }: InstallSnapshot): string {
  return `${formatCharRange(offset, data.length)}${done ? ', the last' : ''}`;
}

// All labels of the cluster diagram: its nodes, links, messages, clients, tools and context menus.

export const stageWords = {
  cluster: (size: number) => `Cluster of ${countWithNoun(size, 'node')}`,
  nodes: 'Nodes: arrow keys go from node to node',
  messages: 'Messages',
  node: stageNodeWords,
  message: stageMessages,
  toolbar: 'Stage tools',
  moreTools: 'More tools',
  cutLinks: { name: 'Cut links', title: 'Drag a line over links to cut them (X, or Alt-drag)' },
  cut: {
    drag: 'Drag to change the cut',
    /** Describes the network for screen readers, given its connected `groups` of nodes and the number of cut links. */
    spoken: (groups: readonly (readonly NodeId[])[], links: number) =>
      groups.length > 1
        ? `Network partitioned: ${groups.map((group) => plainText(nodes(group))).join('; ')}`
        : `Network: ${countWithNoun(links, 'link')} cut`,
    since: (at: VirtualMs) => `at ${formatMsAsSeconds(at)} s`,
    partitioned: 'partitioned',
    /** Says how many of the links that a cut line crosses are cut. */
    links: (cut: number, crossed: number) => `${cut === crossed ? countWithNoun(cut, 'link') : `${cut} of ${crossed} links`} cut`,
  },
  /** Labels a manually sent request, beside the node that received it. */
  request: {
    asked: formatClientRequest,
    /** Returns a short label for a request whose first few characters say too little. */
    briefly: (request: RequestRecord) =>
      request.op === 'change' ? 'reconfigure' : request.op === 'transfer' ? `hand to ${truncateText(request.target, 5)}` : null,
    outcome,
    /** Counts unanswered requests that have no label. `isComplete` is false if there may be more, and `isAlone` if none has a label. */
    unlisted: (count: number, isComplete: boolean, isAlone: boolean) =>
      `${count}${isComplete ? '' : '+'} ${isAlone ? 'requests' : 'earlier'}`,
    spoken: (to: NodeId, requests: readonly { readonly fullCommand: string; readonly outcome: string }[]) =>
      `Client of ${to}: ${requests.map((request) => `${request.fullCommand}, ${request.outcome}`).join('; ')}`,
  },
  client: { label: clientLabel, asks: currentRequestLabel, doing: describeClientActivity },
};

/**
 * Formats a request's outcome. For a read, this is the value truncated by `short`, with a warning if the read was local and may
 * be stale (dissertation §6.4).
 */
function outcome(request: RequestRecord, short: (value: string) => string): string {
  switch (request.status) {
    case 'pending':
      return 'waiting';
    case 'refused':
      if (request.reason?.kind === 'targetTooSlow') return 'given up';
      return request.leader === null || request.leader === request.to ? 'refused' : `refused: ask ${request.leader}`;
    case 'unknown':
      return 'outcome unknown';
    case 'ok':
      break;
  }
  switch (request.op) {
    case 'propose':
      return hasFailedCondition(request.command, request.result) ? 'no effect' : 'got OK';
    case 'change':
      return 'got OK';
    case 'transfer':
      return `${request.target} leads`;
    case 'read': {
      const { result } = request;
      const value = result === null ? 'not there' : `= ${short(Array.isArray(result) ? `[${result.join(', ')}]` : String(result))}`;
      return request.mode === 'local' ? `${value}, may be stale` : value;
    }
  }
}

function clientLabel(view: AutoClientDisplayData): string {
  return `Client ${view.id}: ${[currentRequestLabel(view), describeClientActivity(view)].filter((part) => part !== '').join(', ')}`;
}

/** Formats a client's current request: `append list←c1.3`. Empty if it hasn't sent one yet. */
function currentRequestLabel({ operation }: AutoClientDisplayData): string {
  return operation === null ? '' : askedFor(operation.asks);
}

/** Describes in a few words what a client is doing: `asks S2, try 3`. */
function describeClientActivity({ doing: what, operation }: AutoClientDisplayData): string {
  switch (what.kind) {
    case 'begins':
      return 'starts';
    case 'done':
      if (operation?.outcome === 'gaveUp') return 'gave up';
      return ['got OK', operation === null ? '' : formatOperationResultShort(operation)].filter((part) => part !== '').join(' ');
    case 'stopped':
      return 'stopped';
    case 'sessionExpired':
      return 'session expired';
    case 'next':
      return `${what.late ? 'timed out; ' : ''}${what.node} next`;
    case 'asks':
      return `${what.redirected ? 'redirected to' : 'asks'} ${what.node}${attemptSuffix(what)}`;
    case 'waits':
      return `waits for ${what.node}${attemptSuffix(what)}`;
    case 'requestLost':
      return `request lost${attemptSuffix(what)}`;
    case 'answerLost':
      return `reply lost${attemptSuffix(what)}`;
    case 'hears':
      return `${what.node} ${what.good ? 'replies' : 'says no'}`;
  }
}

function attemptSuffix({ attempt }: Extract<AutoClientActivity, { attempt: number }>): string {
  return attempt > 1 ? `, try ${attempt}` : '';
}
