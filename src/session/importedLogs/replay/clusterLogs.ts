/** Answers the replay's questions about one cluster in an imported trace: its nodes, terms, voters and absences. */
import { partitionPoint } from '../../../base/partitionPoint.ts';
import type { Resumable } from '../../../base/resumable.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type {
  ImportedEvent,
  ImportedMessage,
  ImportedTrace,
  ImportedNodeTimeline,
  ProcessLifetime,
} from '../../../importers/importedTrace.ts';
import { faultAt } from '../../../importers/faultPeriods.ts';
import { MAX_INITIAL_TERM } from '../../../importers/termResets.ts';
import { isMissing, type LeaderChange, type LeaderChangeReport, type MemberState } from '../../../importers/why/leaderReport.ts';
import { MAX_MEMBERS, MemberStateIndex, MIN_CLUSTER_SIZE } from '../../../importers/why/stateIndex.ts';
import { NODE_ID_MAX } from '../../../trace/inputLimits.ts';
import { AbsenceInference, type InferredAbsence, LATE_MS } from './absenceInference.ts';
import { EventClock } from './eventClock.ts';
import { LoggedEntries, type TermWrites } from './loggedEntries.ts';
import type { ElectionVoters, VoterEvidence } from './loggedVoters.ts';
import { createCandidacyFilter } from './programCandidacies.ts';
import { loggedAbsences, reportedAbsences } from './reportedAbsences.ts';
import type { NodeAbsence } from './nodeAbsence.ts';
import type { ElectionTiming } from './placeAbsences.ts';
import type { ElectionAbsences } from './scheduleAbsences.ts';

/** A node's index in `LoggedElectionHistory.nodes`. */
export type LoggedNodeIndex = number;

/** One term's election as imported logs show it. */
export interface LoggedElection extends ElectionVoters, ElectionAbsences, TermWrites {
  readonly term: Term;
  /** The winner, if there is one, comes first. */
  readonly candidates: readonly LoggedNodeIndex[];
  readonly hasWinner: boolean;
  /** The index of the event that shows the win, or else the first candidacy. */
  readonly at: number;
  /** True if the previous leader transferred leadership to the winner. */
  readonly isHandedOver: boolean;
  /** True if the lines show that the winner lacked an entry that a majority had. */
  readonly isWinnerBehind: boolean;
  /** True if a candidate lacked a link, but not to a majority. The replay doesn't show that. */
  readonly hasCutLink: boolean;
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
const TERMS_PER_YIELD = 1000;

function* forEachIndex(count: number, visit: (index: number) => void): Resumable<null, void> {
  for (let i = 0; i < count; i += 1) {
    if (i % ITEMS_PER_YIELD === 0) yield null;
    visit(i);
  }
}

export class ClusterLogs {
  readonly assumedNodes: LoggedNodeIndex[] = [];
  /** True for servers, whose leaders all begin with a no-op. Other programs may not, so only their logged entries count. */
  readonly hasNoOps: boolean;
  readonly #trace: ImportedTrace;
  readonly #terms: Int32Array;
  readonly #clock: EventClock;
  readonly #ids: NodeId[] = [];
  readonly #numbers = new Map<NodeId, LoggedNodeIndex>();
  /** Each node's lane. Undefined if the node's own log wasn't imported. */
  readonly #lanes: readonly ImportedNodeTimeline[];
  readonly #isInCluster: readonly boolean[];
  readonly #entries = new LoggedEntries();
  readonly #inference: AbsenceInference;
  /** The report on the cluster's leaders, if it has the states of the members. */
  readonly #report: LeaderChangeReport | undefined;
  readonly #states: MemberStateIndex;
  /** The report's name for each node. */
  readonly #memberNames = new Map<LoggedNodeIndex, string>();
  readonly #isEtcd: boolean;
  readonly #configurations: LoggedConfiguration[] = [];

  constructor(trace: ImportedTrace, terms: Int32Array, isTimed: boolean, cluster: number) {
    this.#trace = trace;
    this.#terms = terms;
    this.#isInCluster = trace.lanes.map((lane) => lane.cluster === cluster);
    this.#lanes = trace.lanes.filter((lane) => lane.cluster === cluster);
    for (const { node } of this.#lanes) this.#numberOf(node);
    const firstFile = trace.files[trace.events.get(this.#lanes[0]?.lives[0]?.from ?? -1)?.file ?? -1];
    this.#isEtcd = firstFile?.format === 'etcd';
    this.hasNoOps = firstFile?.isServerLog === true;
    this.#report = trace.why.find((report) => isTimed && report.cluster === cluster && report.memberStates.length > 0);
    this.#clock = new EventClock(trace, isTimed, this.#report !== undefined);
    this.#inference = new AbsenceInference(trace.events, this.#lanes, this.#clock, this.#report !== undefined);
    this.#states = MemberStateIndex.of([], this.#report?.memberStates ?? []);
    for (const { name, label, ids } of this.#report?.members.slice(0, MAX_MEMBERS) ?? []) {
      const node = this.#numberOf(ids.find((id) => this.#numbers.has(id)) ?? label);
      this.#memberNames.set(node, name);
      for (const id of ids) if (!this.#numbers.has(id)) this.#numbers.set(id, node);
    }
  }

  /** Reads the cluster's messages and events. Call it before any other method. */
  *read(): Resumable<null, void> {
    const { messages, events, lanes } = this.#trace;
    const votedFor = new Set<NodeId>();
    const lastVoters = new Map<number, readonly NodeId[]>();
    yield* forEachIndex(messages.length, (i) => {
      const { from, to, sent, received } = messages[i] as ImportedMessage;
      if (this.#isInCluster[events.laneOf(sent ?? received ?? 0)] !== true) return;
      const sender = this.#numberOf(from);
      this.#numberOf(to);
      if (received !== null) this.#inference.addReceipt(sender, received);
    });
    yield* this.#forEachEvent(({ lane, reported }, i) => {
      const { log, vote, cut = [], voters = [] } = reported;
      for (const id of cut) this.#numberOf(id);
      if (typeof vote === 'string' && !this.hasNoOps) votedFor.add(vote);
      const { node, lives } = lanes[lane] as ImportedNodeTimeline;
      this.#inference.addEvent(this.#numberOf(node), i, reported);
      // A program may repeat its voters in every line, or list them by other names than those of its lines.
      const isRepeated = lastVoters.get(lane) === voters;
      if (voters.length > 0) lastVoters.set(lane, voters);
      const isUsable = this.hasNoOps
        ? this.#isEtcd || this.#report !== undefined
        : !isRepeated && voters.some((id) => this.#numbers.has(id));
      if (voters.length > 0 && isUsable)
        this.#configurations.push({
          node: this.#numberOf(node),
          at: i,
          startedAt: lives[partitionPoint(lives, ({ from }) => from <= i) - 1]?.from ?? 0,
          voters,
        });
      if (log !== undefined) this.#entries.add(this.#numberOf(node), i, log.from, log.terms);
    });
    // A vote may name a node whose log is missing, unless the program spells its nodes differently in votes.
    if ([...votedFor].some((id) => this.#numbers.has(id))) for (const id of votedFor) this.#numberOf(id);
    // Two nodes can't replace a leader. Like the report, the replay assumes at least three unless a line shows fewer.
    if (this.#report?.coverage.hasUnnamed === true && !this.#report.isSingleServer && this.#configurations.length === 0)
      while (this.#ids.length < MIN_CLUSTER_SIZE) this.assumedNodes.push(this.#numberOf(`unnamed-${this.assumedNodes.length + 1}`));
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
      if (at >= end || term === 0) return;
      const report = found.get(term) ?? { stood: new Map(), led: new Map() };
      found.set(term, report);
      if (!report[what].has(node)) report[what].set(node, at);
    };
    const isReplayed = createCandidacyFilter(this.#trace, this.#lanes, this.#configurations);
    this.#lanes.forEach((lane, node) => {
      lane.spans.forEach(({ role, term, from }, i) => {
        if (term !== null && role === 'leader') add('led', term, node, from);
        if (term !== null && role === 'candidate' && (this.hasNoOps || isReplayed(lane, i))) add('stood', term, node, from);
      });
    });
    // A leader whose own log is missing or ends too early can still be known from its followers.
    yield* this.#forEachEvent(({ reported: { leader } }, i) => {
      if (typeof leader !== 'string') return;
      const [node, term] = [this.#numbers.get(leader), this.#terms[i] ?? -1];
      if (node !== undefined && term > 0 && (found.get(term)?.led.size ?? 0) === 0) add('led', term, node, i);
    });
    const reports: TermReport[] = [];
    let laterTermBegan = Infinity;
    for (const [term, { stood, led }] of [...found].toSorted(([a], [b]) => b - a)) {
      if (reports.length % TERMS_PER_YIELD === 0) yield null;
      const began = Math.min(...stood.values(), ...led.values());
      // A node that is cut off counts up its terms at its own pace, so the other candidates say when the election was.
      const connected = [...stood].filter(([node, at]) => !this.#statesOf(node, at, at).includes('unreachable'));
      const at = [...led.values()][0] ?? (connected.length > 0 ? Math.min(...connected.map(([, event]) => event)) : began);
      // A node that returns may campaign in a term that the others have long left.
      for (const [node, own] of stood) {
        const isLate =
          this.#report === undefined
            ? own > Math.max(at, laterTermBegan)
            : this.#clock.timeOf(own) - this.#clock.timeOf(at) > LATE_MS &&
              this.#statesOf(node, at, own).some((state) => state !== 'unreachable');
        if (isLate) stood.delete(node);
      }
      laterTermBegan = Math.min(laterTermBegan, began);
      reports.push({ term, stood, led, began, at });
    }
    return reports.toReversed();
  }

  /** Returns the states in which the report has a node missing between two events. */
  #statesOf(node: LoggedNodeIndex, from: number, to: number): MemberState[] {
    const spans = this.#states.spansOf(this.#memberNames.get(node) ?? '', this.#clock.timeOf(from), this.#clock.timeOf(to));
    return spans.filter(isMissing).map(({ state }) => state);
  }

  /** Returns the last configuration before the event `end` that applies to an election's first candidate. */
  #configurationAt(report: TermReport, end: number): LoggedConfiguration | undefined {
    const [first = -1] = candidatesOf(report);
    const hasOwnLog = this.#lanes[first] !== undefined;
    const nextCandidate = this.#numbers.get(this.#trace.lanes[this.#trace.events.laneOf(end)]?.node ?? '');
    // An etcd that starts replays all earlier configurations. One that campaigns has finished that.
    const isCurrent = ({ node, startedAt }: LoggedConfiguration): boolean =>
      startedAt <= report.at || (this.#isEtcd && node === nextCandidate);
    const found = this.#configurations.findLast(
      (each) => each.at < end && (each.node === first || (this.#isEtcd && !hasOwnLog)) && isCurrent(each),
    );
    // etcd logs every change on every member. hashicorp/raft doesn't, so its lists from before the term may be outdated.
    return this.#isEtcd || end === report.at || (found?.at ?? -1) > report.at ? found : undefined;
  }

  /** @param until the event at which the next election starts */
  voterEvidence(report: TermReport, until: number, isFirst: boolean): VoterEvidence {
    const candidates = candidatesOf(report);
    const [first = -1] = candidates;
    const votersAt = (end: number): LoggedNodeIndex[] | undefined =>
      this.#configurationAt(report, end)
        ?.voters.map((id) => this.#numberOf(id))
        .toSorted((a, b) => a - b);
    const requests = this.#trace.messages.filter(
      ({ type, term, from, sent }) =>
        type === 'RequestVote' && term === report.term && from === this.#ids[first] && (sent ?? Infinity) < until,
    );
    const asked = requests.flatMap(({ to }) => this.#numbers.get(to) ?? []);
    const wasForced =
      this.#report?.remarks.some(({ kind, at }) => kind === 'forcedMembers' && at <= this.#clock.timeOf(report.at)) === true;
    const logged = this.#isEtcd || isFirst || wasForced ? votersAt(report.at) : undefined;
    const before = logged ?? (isFirst && !this.#isEtcd ? [...this.#ids.keys()] : undefined);
    return { candidates, hasWinner: report.led.size > 0, before, after: votersAt(until), asked };
  }

  election(report: TermReport, members: ElectionVoters): Omit<LoggedElection, keyof ElectionAbsences> {
    const { term, led, began, at } = report;
    const candidates = candidatesOf(report);
    const change = this.#changeTo(report);
    const isReported = change?.term === term && change.went.some(({ kind }) => kind === 'handedOver');
    const isHandedOver = led.size > 0 && (isReported || this.#wasTransferTarget(candidates[0] ?? -1, began));
    const writes = this.hasNoOps ? this.#entries.ofServers(term) : this.#entries.ofProgram(term, this.#ids.length);
    const hasCutLink = candidates.some((node) => faultAt(this.#lanes[node] ?? { faults: [] }, at)?.state === 'linksCut');
    const isWinnerBehind =
      !this.hasNoOps &&
      this.#clock.isOrdered &&
      [...led.keys()].some((node) => this.#entries.isBehind(node, at, term, this.#ids.length, this.#entries.nextShownAt(node, at)));
    return { ...members, ...writes, isWinnerBehind, hasCutLink, term, candidates, hasWinner: led.size > 0, at, isHandedOver };
  }

  /** Returns the reported change of leader that an election is a part of. */
  #changeTo({ term, at }: TermReport): LeaderChange | undefined {
    const [changes, time] = [this.#report?.changes ?? [], this.#clock.timeOf(at)];
    // A leader that was frozen may go on in its old term, which is a change without an election.
    const isEndedByIt = (change: LeaderChange): boolean => change.term === term && change.at <= time + this.#clock.resolution;
    return changes.find(isEndedByIt) ?? changes.find((change) => change.at <= time && time <= change.until);
  }

  /** @param until the event at which the next election starts */
  timing(
    report: TermReport,
    until: number,
    { voters, nextVoters, replicatedAt }: ElectionVoters & TermWrites,
  ): Pick<ElectionTiming, 'time' | 'lostAt' | 'behind' | 'campaignedAt' | 'lostCampaigns' | 'lastWriteAt' | 'inferred' | 'mayLackLines'> {
    const { term, at } = report;
    const [candidates, change] = [candidatesOf(report), this.#changeTo(report)];
    // The report's times are finer than those of the events, which may be in whole seconds.
    const time =
      change?.term === term && report.led.size > 0 ? change.until : Math.max(this.#clock.positionOf(at), change?.at ?? -Infinity);
    const inferred = this.#inferAbsences(report, until, voters);
    const lastWrite = nextVoters === null ? replicatedAt : (this.#configurationAt(report, until)?.at ?? at);
    const lastWriteAt = lastWrite === undefined ? undefined : this.#clock.positionOf(lastWrite);
    const losers = [...report.stood].filter(([node]) => !report.led.has(node));
    const lostCampaigns = new Map(
      losers.map(([node, event]) => [node, this.#clock.positionOf(event) + (this.#report === undefined ? 0 : this.#clock.resolution)]),
    );
    const campaignedAt = this.#clock.positionOf(report.stood.get(candidates[0] ?? -1) ?? at);
    return {
      time,
      lostAt: change?.at ?? time,
      behind: this.hasNoOps ? [] : voters.filter((node) => this.#entries.isBehind(node, at, term, this.#ids.length)),
      campaignedAt,
      lostCampaigns,
      lastWriteAt,
      inferred,
      mayLackLines: this.#report !== undefined || !this.#clock.isOrdered,
    };
  }

  #inferAbsences(report: TermReport, until: number, voters: readonly LoggedNodeIndex[]): InferredAbsence[] {
    const election = { ...report, until, hasWinner: report.led.size > 0 };
    const candidates = candidatesOf(report);
    if (this.#isIgnored(report)) return candidates.map((node) => ({ node, kind: 'unheard', until: Infinity }));
    return (
      [...this.#ids.keys()]
        .filter((node) => !candidates.includes(node))
        .flatMap(
          (node) =>
            this.#inference.downAt(node, election) ?? (voters.includes(node) ? this.#inference.heardLate(node, election) : null) ?? [],
        )
        // Of the servers, only etcd logs every term. Other followers may log nothing about an election in which they vote.
        .filter(({ kind }) => this.#report === undefined || this.#isEtcd || kind === 'notStarted')
    );
  }

  /** Returns whether a server kept leading through a later term's election. By the paper's rules, a vote request would depose it. */
  #isIgnored(report: TermReport): boolean {
    const { term, at, led } = report;
    if (this.#report === undefined || led.size > 0 || this.#changeTo(report) !== undefined) return false;
    return this.#lanes.some(({ spans }, node) => {
      const span = spans.findLast(({ from }) => from <= at);
      return span?.role === 'leader' && (span.term ?? term) < term && this.#statesOf(node, at, at).length === 0;
    });
  }

  /** Returns the absences that the report or the lines state, from the position `from` to the event `end`. */
  reportedAbsences(from: number, end: number): NodeAbsence[] {
    const report = this.#report;
    if (report === undefined)
      return this.#lanes
        .flatMap((_, node) => [
          ...loggedAbsences(this.#lanes, node, from, end, this.#clock.isOrdered),
          ...this.#inference.unloggedCrashes(node, from, end),
        ])
        .filter((absence) => absence.until >= from && absence.from < end);
    const startOf = (life: ProcessLifetime): number =>
      this.#trace.events.get(life.from)?.kind === 'start' ? this.#clock.timeOf(life.from) : -Infinity;
    return [...this.#memberNames].flatMap(([node, member]) => {
      const starts = this.#lanes[node]?.lives.map(startOf) ?? [];
      return reportedAbsences(report, member, starts, from, this.#clock.timeOf(end)).map((absence) => ({ ...absence, node }));
    });
  }

  /** Returns whether the winner received TimeoutNow just before the election. */
  #wasTransferTarget(winner: LoggedNodeIndex, began: number): boolean {
    return this.#trace.messages.some(
      ({ type, to, received }) =>
        type === 'TimeoutNow' &&
        to === this.#ids[winner] &&
        received !== null &&
        received <= began &&
        this.#clock.timeOf(began) - this.#clock.timeOf(received) < LATE_MS,
    );
  }
}
