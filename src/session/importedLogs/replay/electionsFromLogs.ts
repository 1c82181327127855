/**
 * Extracts the sequence of elections from imported logs, so that the simulator can replay them. For each term it finds the
 * candidates, the winner, the nodes that were down, and the nodes that didn't hear of the term. Facts that no line states
 * directly are inferred, and kept distinguishable from logged ones.
 */
import type { Resumable } from '../../../base/resumable.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type {
  ImportedEvent,
  ImportedMessage,
  ImportedTrace,
  ImportedNodeTimeline,
  ProcessLifetime,
} from '../../../importers/importedTrace.ts';
import { MAX_INITIAL_TERM } from '../../../importers/termResets.ts';
import { NODE_ID_MAX } from '../../../trace/inputLimits.ts';
import type { TimeAxis } from '../axis.ts';
import { type ElectionVoters, followVoters, type VoterEvidence } from './loggedVoters.ts';

/** A node's index in `LoggedElectionHistory.nodes`. */
export type LoggedNodeIndex = number;

/** One term's election as imported logs show it. */
export interface LoggedElection extends ElectionVoters {
  readonly term: Term;
  /** The winner, if there is one, comes first. */
  readonly candidates: readonly LoggedNodeIndex[];
  readonly hasWinner: boolean;
  /** The index of the event that shows the win, or else the first candidacy. */
  readonly at: number;
  /** True if the previous leader transferred leadership to the winner. */
  readonly isHandedOver: boolean;
  readonly down: readonly NodeDownAtElection[];
  /**
   * The nodes that heard of this term late or not at all. `heard` is the event at which they did, or null if not before the next
   * election.
   */
  readonly unheard: readonly { readonly node: LoggedNodeIndex; readonly heard: number | null }[];
  /** The number of entries that clients wrote in this term, as far as the logs show. */
  readonly written: number;
}

/** A node that was down when an election started. */
export interface NodeDownAtElection {
  readonly node: LoggedNodeIndex;
  /**
   * How its process ended. `file` means that its log ends and no other node hears from it again. `unborn` means that it hadn't
   * started yet.
   */
  readonly end: ProcessLifetime['end'] | 'unborn';
  /** The index of the event at which it started again. Null if it didn't within this term. */
  readonly back: number | null;
}

/** The elections of one cluster in imported logs, in the form in which they are replayed. */
export interface LoggedElectionHistory {
  readonly nodes: readonly NodeId[];
  /** Sorted by term. */
  readonly elections: readonly LoggedElection[];
  /** The number of earlier elections that were omitted because there are too many. `after` is the same for later ones. */
  readonly before: number;
  readonly after: number;
  /** A term with two leaders, which no correct Raft allows. The history ends before it. */
  readonly twoLeaders: { readonly term: Term; readonly at: number } | null;
  /** The event at which terms start again, as after a restore from a backup. The history ends before it. */
  readonly termsRestartAt: number | null;
}

/** The maximum number of elections to replay. Nobody would read a story with more chapters. */
const MAX_ELECTIONS = 20;
/** A node that hears of a leader later than this is assumed to have been partitioned. A heartbeat interval is a tenth of it. */
const LATE_MS = 1000;

interface ElectionSource {
  readonly trace: ImportedTrace;
  /** For each event, its node's term after the event, or -1 if that is unknown. */
  readonly terms: Int32Array;
  readonly axis: TimeAxis;
}

/**
 * Extracts the elections of one cluster. Returns null if the logs show no candidate and no leader.
 * @param moment an event index; if there are too many elections, those leading up to this event are kept
 */
export function* extractElectionHistory(
  { trace, terms, axis }: ElectionSource,
  cluster: number,
  moment: number,
): Resumable<null, LoggedElectionHistory | null> {
  const logs = new ClusterLogs(trace, terms, axis.of === 'time', cluster);
  yield* logs.read();
  const restart = yield* logs.findTermRestart();
  const all = yield* logs.terms(restart ?? Infinity);
  const firstWithTwoLeaders = all.findIndex(({ led }) => led.size > 1);
  const validTerms = firstWithTwoLeaders < 0 ? all : all.slice(0, firstWithTwoLeaders);
  if (all.length === 0 && restart === null) return null;
  const reached = validTerms.filter(({ at }) => at <= moment).length;
  const to = Math.min(validTerms.length, Math.max(MAX_ELECTIONS, reached));
  const from = Math.max(0, to - MAX_ELECTIONS);
  const twoLeaders =
    firstWithTwoLeaders >= 0 && to === firstWithTwoLeaders
      ? { term: all[firstWithTwoLeaders]?.term ?? 0, at: [...(all[firstWithTwoLeaders]?.led.values() ?? [])][1] ?? 0 }
      : null;
  const reports = validTerms.slice(from, to);
  const endOf = (i: number): number => all[from + i + 1]?.began ?? restart ?? Infinity;
  const evidence: VoterEvidence[] = [];
  for (const [i, report] of reports.entries()) {
    yield null;
    evidence.push(logs.voterEvidence(report, endOf(i)));
  }
  const voters = followVoters(evidence);
  const everyNodeVotes = { voters: [...logs.names().keys()], isForced: false, nextVoters: null };
  const elections: LoggedElection[] = [];
  for (const [i, report] of reports.entries()) {
    yield null;
    elections.push(logs.election(report, endOf(i), voters?.[i] ?? everyNodeVotes));
  }
  return {
    nodes: logs.names(),
    elections,
    before: from,
    after: validTerms.length - to,
    twoLeaders,
    termsRestartAt: to === all.length ? restart : null,
  };
}

/** The candidates (`stood`) and the leaders (`led`) of one term, each with the event that first shows it. */
interface TermReport {
  readonly term: Term;
  readonly stood: ReadonlyMap<LoggedNodeIndex, number>;
  readonly led: ReadonlyMap<LoggedNodeIndex, number>;
  readonly began: number;
  /** The event that shows the win, or else the one that started the election. */
  readonly at: number;
}

const candidatesOf = ({ led, stood }: TermReport): LoggedNodeIndex[] => [...new Set([...led.keys(), ...stood.keys()])];

/** A configuration that `node` logged at the event `at`, in the process whose first event is `startedAt`. */
interface LoggedConfiguration {
  readonly node: LoggedNodeIndex;
  readonly at: number;
  readonly startedAt: number;
  readonly voters: readonly NodeId[];
}

/** Converts a name to a valid node id. A long name keeps its end, where names are more likely to differ. */
function toNodeId(called: string): NodeId {
  const name = called.replace(/\p{C}/gu, '').trim();
  return name.length > NODE_ID_MAX ? `…${name.slice(1 - NODE_ID_MAX).trim()}` : name;
}

const ITEMS_PER_YIELD = 20_000;

function* forEachIndex(count: number, visit: (index: number) => void): Resumable<null, void> {
  for (let i = 0; i < count; i += 1) {
    if (i % ITEMS_PER_YIELD === 0) yield null;
    visit(i);
  }
}

/** Answers questions about the elections of one cluster in an imported trace. */
class ClusterLogs {
  readonly #trace: ImportedTrace;
  readonly #terms: Int32Array;
  readonly #isTimed: boolean;
  readonly #resolution: number;
  readonly #ids: NodeId[] = [];
  readonly #numbers = new Map<NodeId, LoggedNodeIndex>();
  /** Each node's lane. Undefined if the node's own log wasn't imported. */
  readonly #lanes: readonly ImportedNodeTimeline[];
  readonly #isInCluster: readonly boolean[];
  /** For each node, the last event of each of its process lifetimes. */
  readonly #lastEventOfLifetime: number[][] = [];
  /** By term: the highest log index that is known to have that term. Term 0 stands for the empty start of the log. */
  readonly #lastIndexByTerm = new Map<Term, number>();
  /** For each node, the last event at which another node received a message from it. */
  readonly #lastHeard: number[] = [];
  /** Only those of etcd's library, which logs every change on every member. */
  readonly #configurations: LoggedConfiguration[] = [];

  constructor(trace: ImportedTrace, terms: Int32Array, isTimed: boolean, cluster: number) {
    this.#trace = trace;
    this.#terms = terms;
    this.#isTimed = isTimed;
    this.#resolution = isTimed ? Math.max(...trace.files.map((file) => file.resolution)) : 1;
    this.#isInCluster = trace.lanes.map((lane) => lane.cluster === cluster);
    this.#lanes = trace.lanes.filter((lane) => lane.cluster === cluster);
    for (const { node } of this.#lanes) this.#numberOf(node);
  }

  /** Reads the cluster's messages and events. Call it before any other method. */
  *read(): Resumable<null, void> {
    const { messages, events, lanes } = this.#trace;
    yield* forEachIndex(messages.length, (i) => {
      const { from, to, sent, received } = messages[i] as ImportedMessage;
      if (this.#isInCluster[events.laneOf(sent ?? received ?? 0)] !== true) return;
      const sender = this.#numberOf(from);
      this.#numberOf(to);
      if (received !== null) this.#lastHeard[sender] = Math.max(this.#lastHeard[sender] ?? -1, received);
    });
    yield* this.#forEachEvent(({ lane, file, reported: { log, voters = [] } }, i) => {
      const { node, lives } = lanes[lane] as ImportedNodeTimeline;
      const last = (this.#lastEventOfLifetime[this.#numberOf(node)] ??= []);
      if (lives[last.length]?.from === i) last.push(i);
      else last[last.length - 1] = i;
      if (voters.length > 0 && this.#trace.files[file]?.format === 'etcd')
        this.#configurations.push({ node: this.#numberOf(node), at: i, startedAt: lives[last.length - 1]?.from ?? 0, voters });
      if (log?.from === 1 && typeof log.terms[0] === 'number') this.#lastIndexByTerm.set(0, 0);
      log?.terms.forEach((term, k) => {
        if (term !== null) this.#lastIndexByTerm.set(term, Math.max(this.#lastIndexByTerm.get(term) ?? 0, log.from + k));
      });
    });
  }

  #numberOf(id: NodeId): LoggedNodeIndex {
    if (!this.#numbers.has(id)) this.#numbers.set(id, this.#ids.push(id) - 1);
    return this.#numbers.get(id) ?? -1;
  }

  #forEachEvent(visit: (event: ImportedEvent, index: number) => void): Resumable<null, void> {
    const { events } = this.#trace;
    return forEachIndex(events.length, (i) => {
      if (this.#isInCluster[events.laneOf(i)] === true) visit(events.get(i) as ImportedEvent, i);
    });
  }

  /**
   * Returns the node names for the simulation: the lanes' labels, or else the logged ids, provided that they are valid and
   * distinct. The fallback is S1, S2 and so on.
   */
  names(): NodeId[] {
    const called = [this.#ids.map((id, i) => this.#lanes[i]?.label ?? id), this.#ids].map((names) => names.map(toNodeId));
    return (
      called.find((names) => new Set(names).size === names.length && names.every((name) => name !== '' && !(name in {}))) ??
      this.#ids.map((_, i) => `S${i + 1}`)
    );
  }

  /** Returns the event at which a server first lost its term, if a vote or a win then repeats a term. */
  *findTermRestart(): Resumable<null, number | null> {
    const reset = this.#trace.termResets.find(({ lane, lostTerm }) => this.#isInCluster[lane] === true && lostTerm > MAX_INITIAL_TERM);
    if (reset === undefined) return null;
    let found: number | null = null;
    yield* this.#forEachEvent(({ reported: { term, role, vote } }, at) => {
      if (at >= reset.at && (term ?? Infinity) <= reset.lostTerm && (role === 'leader' || typeof vote === 'string')) found = reset.at;
    });
    return found;
  }

  /** Returns the candidates and leaders of each term before the event `end`, sorted by term. */
  *terms(end: number): Resumable<null, TermReport[]> {
    const found = new Map<Term, { stood: Map<LoggedNodeIndex, number>; led: Map<LoggedNodeIndex, number> }>();
    const add = (what: 'stood' | 'led', term: Term, node: LoggedNodeIndex, at: number): void => {
      if (at >= end) return;
      const report = found.get(term) ?? { stood: new Map(), led: new Map() };
      found.set(term, report);
      if (!report[what].has(node)) report[what].set(node, at);
    };
    this.#lanes.forEach((lane, node) => {
      for (const { role, term, from } of lane.spans) {
        if (term !== null && (role === 'candidate' || role === 'leader')) add(role === 'leader' ? 'led' : 'stood', term, node, from);
      }
    });
    // A leader whose own log is missing or ends too early can still be known from its followers.
    yield* this.#forEachEvent(({ reported: { leader } }, i) => {
      if (typeof leader !== 'string') return;
      const [node, term] = [this.#numbers.get(leader), this.#terms[i] ?? -1];
      if (node !== undefined && term > 0 && (found.get(term)?.led.size ?? 0) === 0) add('led', term, node, i);
    });
    return [...found]
      .map(([term, { stood, led }]) => {
        const began = Math.min(...stood.values(), ...led.values());
        return { term, stood, led, began, at: [...led.values()][0] ?? began };
      })
      .toSorted((a, b) => a.term - b.term);
  }

  /** @param until the event at which the next election starts */
  voterEvidence(report: TermReport, until: number): VoterEvidence {
    const candidates = candidatesOf(report);
    const [first = -1] = candidates;
    const hasOwnLog = this.#lanes[first] !== undefined;
    const nextCandidate = this.#numbers.get(this.#trace.lanes[this.#trace.events.laneOf(until)]?.node ?? '');
    // A process that starts replays all earlier configurations. One that campaigns has finished that.
    const votersBefore = (end: number): LoggedNodeIndex[] | undefined =>
      this.#configurations
        .findLast(
          ({ node, at, startedAt }) => at < end && (node === first || !hasOwnLog) && (startedAt <= report.at || node === nextCandidate),
        )
        ?.voters.map((id) => this.#numberOf(id))
        .toSorted((a, b) => a - b);
    const requests = this.#trace.messages.filter(
      ({ type, term, from, sent }) =>
        type === 'RequestVote' && term === report.term && from === this.#ids[first] && (sent ?? Infinity) < until,
    );
    const asked = requests.flatMap(({ to }) => this.#numbers.get(to) ?? []);
    return { candidates, hasWinner: report.led.size > 0, before: votersBefore(report.at), after: votersBefore(until), asked };
  }

  /** @param until the event at which the next election starts */
  election(report: TermReport, until: number, members: ElectionVoters): LoggedElection {
    const { term, led, began, at } = report;
    const candidates = candidatesOf(report);
    const others = this.#ids.flatMap((_, node) => (candidates.includes(node) ? [] : [node]));
    const down = others.flatMap((node) => this.#downAt(node, { began, at, until }) ?? []);
    const up = others.filter((node) => members.voters.includes(node) && !down.some((each) => each.node === node));
    return {
      ...members,
      term,
      candidates,
      hasWinner: led.size > 0,
      at,
      isHandedOver: led.size > 0 && this.#wasTransferTarget(candidates[0] ?? -1, began),
      down,
      unheard: up.flatMap((node) => this.#heardLate(node, term, at, until) ?? []),
      written: this.#countWrites(term),
    };
  }

  /** Returns the number of known entries in a term, not counting the no-op with which a leader starts. */
  #countWrites(term: Term): number {
    let before = -1;
    for (const [other, last] of this.#lastIndexByTerm) if (other < term) before = Math.max(before, last);
    return before < 0 ? 0 : Math.max(0, (this.#lastIndexByTerm.get(term) ?? 0) - before - 1);
  }

  /** Returns whether the winner received TimeoutNow just before the election. */
  #wasTransferTarget(winner: LoggedNodeIndex, began: number): boolean {
    return this.#trace.messages.some(
      ({ type, to, received }) =>
        type === 'TimeoutNow' &&
        to === this.#ids[winner] &&
        received !== null &&
        received <= began &&
        this.#timeOf(began) - this.#timeOf(received) < LATE_MS,
    );
  }

  /** Returns how a node was down during an election, or null if it was up or that is unknown. */
  #downAt(
    node: LoggedNodeIndex,
    { began, at, until }: { readonly began: number; readonly at: number; readonly until: number },
  ): NodeDownAtElection | null {
    const lives = this.#lanes[node]?.lives ?? [];
    const lastOf = (life: number): number => this.#lastEventOfLifetime[node]?.[life] ?? -1;
    const isOver = ({ until: end }: ProcessLifetime, life: number): boolean =>
      lastOf(life) < began && (!this.#isTimed || end.time === null || end.time < this.#timeOf(began));
    // A node that merely has no line yet may be up. Also, whole-second timestamps can't order events within a second.
    const isAhead = ({ from }: ProcessLifetime): boolean =>
      from > at && this.#trace.events.get(from)?.kind === 'start' && this.#timeOf(from) - this.#timeOf(at) >= this.#resolution;
    if (lives.length === 0 || lives.some((life, i) => !isOver(life, i) && !isAhead(life))) return null;
    const before = lives.findLastIndex((life) => !isAhead(life));
    const end = lives[before]?.end ?? 'unborn';
    // Its log ends, but others still hear from it, or it may be running without logging.
    if (end === 'file' && ((this.#lastHeard[node] ?? -1) > began || !this.#logsFollowerRole(node))) return null;
    const next = lives[before + 1]?.from ?? Infinity;
    return { node, end, back: next < until ? next : null };
  }

  /** Returns when a node heard of a term, if that was late or never. Returns null if it heard in time or that is unknown. */
  #heardLate(node: LoggedNodeIndex, term: Term, at: number, until: number): LoggedElection['unheard'][number] | null {
    const spans = this.#lanes[node]?.spans ?? [];
    if (!this.#logsFollowerRole(node) || spans.some((span) => span.term === null)) return null;
    const heard = spans.find((span) => (span.term ?? 0) >= term)?.from ?? Infinity;
    if (heard >= until) return { node, heard: null };
    return this.#isTimed && this.#timeOf(heard) - this.#timeOf(at) > LATE_MS + this.#resolution ? { node, heard } : null;
  }

  /** Returns whether a node ever logs being a follower. Some programs don't, and their silence then proves nothing. */
  #logsFollowerRole(node: LoggedNodeIndex): boolean {
    return this.#lanes[node]?.spans.some(({ role }) => role === 'follower') === true;
  }

  #timeOf(event: number): number {
    return this.#isTimed ? (this.#trace.events.get(event)?.time ?? 0) : event;
  }
}
