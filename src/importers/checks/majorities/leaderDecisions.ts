/** Collects from `@raft` lines what the majority checks compare: each leader's win and commits, and each node's history as a voter. */
import type { LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { ImportedEvent, ImportedMessage, ImportedTrace } from '../../importedTrace.ts';
import type { InferredNodeState } from '../../knownState.ts';
import { termOfEntry } from '../../termRuns.ts';
import type { LogTimeMs } from '../../timestamps.ts';
import { firstUnreadLines } from '../coverage.ts';
import { type LeaderDecision, type TimedEventIndex, VoterHistory } from './voterHistory.ts';

/** What one node's lines say about a term in which it was a candidate or the leader. */
interface Leadership {
  readonly lane: number;
  readonly term: Term;
  /** Each list of voters that the node had in that term, and the last one before it. */
  readonly voterLists: Set<readonly NodeId[]>;
  /** By voter: the event at which its vote arrived. */
  readonly receivedVotes: Map<NodeId, number>;
  /** False if the node's vote for itself isn't its own name, so that its cluster's votes can't be matched with nodes. */
  namesMatch: boolean;
  /** Null until the node has won. */
  commit: LogIndex | null;
  /** The node's previous line in this term. */
  previous: { readonly time: LogTimeMs; readonly last: LogIndex; readonly voters: readonly NodeId[] | null } | null;
}

export interface LoggedLeaderDecision extends LeaderDecision {
  readonly leadership: Readonly<Leadership>;
  /** The leader's voters at this line and at its previous one, since a commit may itself change them. */
  readonly voters: readonly NodeId[] | null;
  readonly previousVoters: readonly NodeId[] | null;
  /** The time of a line at which the leader was still waiting for this majority, or NaN. */
  readonly pendingAt: LogTimeMs;
  /** True in a node's first line. The decision may then be much older, and from other voters. */
  readonly isFirstLine: boolean;
}

/** Pass all events to `add` in order. */
export class LeaderDecisionCollector {
  readonly decisions: LoggedLeaderDecision[] = [];
  /** By lane. */
  readonly histories: readonly VoterHistory[];
  /** By lane: the nodes that its votes, requests for votes and cut links name. */
  readonly peers: readonly Set<NodeId>[];
  /** By file. */
  readonly firstUnread: readonly number[];
  /** True if a line shows that the program prints a `recv` no later than the change that it causes. */
  printsReceiptsFirst = false;
  readonly #trace: ImportedTrace;
  /** By lane, before the current event. Undefined until the node's first line. */
  readonly #voters: (readonly NodeId[] | null)[] = [];
  /** By lane: the last request for a vote that was printed before its term. */
  readonly #newRequests = new Map<number, ImportedMessage>();
  readonly #leaderships = new Map<number, Leadership>();

  constructor(trace: ImportedTrace) {
    this.#trace = trace;
    this.firstUnread = firstUnreadLines(trace);
    this.peers = trace.lanes.map(() => new Set());
    this.histories = trace.lanes.map(() => new VoterHistory());
  }

  /** @param state the node's state after the event */
  add(event: ImportedEvent, at: number, state: InferredNodeState): void {
    const history = this.histories[event.lane];
    if (history === undefined || !this.#isTrusted(event)) return;
    const line = { at, time: event.time ?? NaN };
    const received = event.receives === null ? undefined : this.#trace.messages[event.receives];
    // A node may ignore a request, so only one that it then grants shows the order.
    if (received?.type === 'RequestVote' && (received.term ?? 0) > (history.highestTerm ?? Infinity))
      this.#newRequests.set(event.lane, received);
    const request = this.#newRequests.get(event.lane);
    this.printsReceiptsFirst ||= request?.term === state.term && request.from === state.vote;
    history.add(event, line, state.term);
    const { vote, cut = [] } = event.reported;
    for (const node of [vote, ...cut]) if (typeof node === 'string') this.peers[event.lane]?.add(node);
    for (const id of event.sends) {
      const { type, granted, term, to = '' } = this.#trace.messages[id] ?? {};
      if (type === 'RequestVote') this.peers[event.lane]?.add(to);
      if (type === 'RequestVoteReply' && granted === true && typeof term === 'number') history.addGrant(term, to, line);
    }
    if (state.term !== null && (state.role === 'candidate' || state.role === 'leader'))
      this.#addLeaderLine(this.#leadershipOf(event.lane, state.term), event, line, state);
    this.#voters[event.lane] = state.voters;
  }

  /** A line that couldn't be read may have changed any field that later lines of its file leave out. */
  #isTrusted({ file, line }: ImportedEvent): boolean {
    return this.#trace.files[file]?.format === 'raftLine' && line < (this.firstUnread[file] ?? Infinity);
  }

  #leadershipOf(lane: number, term: Term): Leadership {
    let leadership = this.#leaderships.get(lane);
    if (leadership?.term !== term) {
      const before = this.#voters[lane];
      leadership = {
        lane,
        term,
        voterLists: new Set(before ? [before] : []),
        receivedVotes: new Map(),
        namesMatch: true,
        commit: null,
        previous: null,
      };
      this.#leaderships.set(lane, leadership);
    }
    return leadership;
  }

  #addLeaderLine(leadership: Leadership, event: ImportedEvent, { at, time }: TimedEventIndex, state: InferredNodeState): void {
    const { lane, term, previous } = leadership;
    const { voters, vote, role } = state;
    const leader = this.#trace.lanes[lane]?.node ?? '';
    const log = this.histories[lane]?.log;
    leadership.previous = { time, last: log?.last ?? 0, voters };
    if (voters !== null) leadership.voterLists.add(voters);
    if (typeof vote === 'string') leadership.namesMatch = vote === leader;
    const message = event.receives === null ? undefined : this.#trace.messages[event.receives];
    if (message?.type === 'RequestVoteReply' && message.granted === true && message.term === term)
      leadership.receivedVotes.set(message.from, leadership.receivedVotes.get(message.from) ?? at);
    if (role !== 'leader') return;
    const isFirstLine = this.#voters[lane] === undefined;
    const decide = (index: LogIndex | null): void => {
      const pendingAt = previous !== null && previous.last >= (index ?? 0) ? previous.time : NaN;
      this.decisions.push({
        at,
        time,
        leader,
        term,
        index,
        leadership,
        voters,
        previousVoters: previous?.voters ?? null,
        pendingAt,
        isFirstLine,
      });
      leadership.commit = index ?? 0;
    };
    // A node that leads in its first line of an excerpt may have won long before.
    if (isFirstLine && (this.#trace.files[event.file]?.firstLine ?? 1) > 1) leadership.commit = state.commit ?? 0;
    if (leadership.commit === null) decide(null);
    const { commit = 0 } = event.reported;
    // A leader that has a later term's entry took its commit index from its successor.
    const isOwnEntry = log !== undefined && termOfEntry(log, commit) === term && termOfEntry(log, log.last) === term;
    if (isOwnEntry && commit > (leadership.commit ?? 0)) decide(commit);
  }
}
