/** Answers the replay's questions about one cluster in an imported trace: its nodes, terms, voters and absences. */
import type { Resumable } from '../../../base/resumable.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type { ImportedEvent, ImportedMessage, ImportedTrace, ImportedNodeTimeline } from '../../../importers/importedTrace.ts';
import { faultAt } from '../../../importers/faultPeriods.ts';
import { findFalseCandidacies } from '../../../importers/partialSteps.ts';
import { MAX_INITIAL_TERM } from '../../../importers/termResets.ts';
import { MIN_CLUSTER_SIZE } from '../../../importers/why/stateIndex.ts';
import { AbsenceInference, type InferredAbsence, LATE_MS } from './absenceInference.ts';
import { ClusterNodes, type LoggedNodeIndex } from './clusterNodes.ts';
import { EventClock } from './eventClock.ts';
import { LoggedConfigurations } from './loggedConfigurations.ts';
import { LoggedEntries, type TermWrites } from './loggedEntries.ts';
import { type LoggedRefusal, LoggedRefusals } from './loggedRefusals.ts';
import type { ElectionVoters, VoterEvidence } from './loggedVoters.ts';
import { loggedAbsences } from './reportedAbsences.ts';
import { ReportLookup } from './reportLookup.ts';
import type { NodeAbsence } from './nodeAbsence.ts';
import type { ElectionTiming } from './placeAbsences.ts';
import type { ElectionAbsences } from './scheduleAbsences.ts';
import { candidatesOf, TERMS_PER_YIELD, type TermReport, type TermWithVoters } from './termReport.ts';

/** One term's election as imported logs show it. */
export interface LoggedElection extends ElectionVoters, ElectionAbsences, TermWrites {
  readonly term: Term;
  /** The winner, if there is one, comes first. */
  readonly candidates: readonly LoggedNodeIndex[];
  readonly hasWinner: boolean;
  readonly refusals: readonly LoggedRefusal[];
  /** The index of the event that shows the win, or else the first candidacy. */
  readonly at: number;
  /** True if the previous leader transferred leadership to the winner. */
  readonly isHandedOver: boolean;
  /** True if the lines show that the winner lacked an entry that a majority had. */
  readonly isWinnerBehind: boolean;
  /** True if a candidate lacked a link, but not to a majority. The replay doesn't show that. */
  readonly hasCutLink: boolean;
  /** The removed nodes that campaign in this term or before the next election. The replay doesn't show that. */
  readonly removedCandidates: readonly LoggedNodeIndex[];
}

const ITEMS_PER_YIELD = 20_000;

function* forEachIndex(count: number, visit: (index: number) => void): Resumable<null, void> {
  for (let i = 0; i < count; i += 1) {
    if (i % ITEMS_PER_YIELD === 0) yield null;
    visit(i);
  }
}

export class ClusterLogs {
  readonly assumedNodes: LoggedNodeIndex[] = [];
  readonly nodes: ClusterNodes;
  /** False for a user's own program. */
  readonly isServerLog: boolean;
  readonly #trace: ImportedTrace;
  readonly #terms: Int32Array;
  readonly #clock: EventClock;
  readonly #isInCluster: readonly boolean[];
  readonly #entries = new LoggedEntries();
  readonly #refusals: LoggedRefusals;
  readonly #inference: AbsenceInference;
  /** Exists if the report on the leaders has the members' states, which takes a server's logs with times. */
  readonly #report: ReportLookup | undefined;
  readonly #isEtcd: boolean;
  readonly #configurations: LoggedConfigurations;

  constructor(trace: ImportedTrace, terms: Int32Array, isTimed: boolean, cluster: number) {
    this.#trace = trace;
    this.#terms = terms;
    this.#isInCluster = trace.lanes.map((lane) => lane.cluster === cluster);
    this.nodes = new ClusterNodes(trace.lanes.filter((lane) => lane.cluster === cluster));
    this.#refusals = new LoggedRefusals(trace.events, this.nodes);
    const firstFile = trace.files[trace.events.get(this.nodes.lanes[0]?.lives[0]?.from ?? -1)?.file ?? -1];
    this.#isEtcd = firstFile?.format === 'etcd';
    this.isServerLog = firstFile?.isServerLog === true;
    const report = trace.why.find((each) => isTimed && each.cluster === cluster && each.memberStates.length > 0);
    this.#clock = new EventClock(trace, isTimed, report !== undefined);
    this.#inference = new AbsenceInference(trace.events, this.nodes.lanes, this.#clock, report !== undefined);
    this.#report = report && new ReportLookup(report, trace.events, this.nodes, this.#clock);
    this.#configurations = new LoggedConfigurations(
      trace,
      this.nodes,
      this.#isEtcd ? 'etcd' : this.isServerLog ? 'otherServer' : 'program',
    );
  }

  /** Reads the cluster's messages and events. Call it before any other method. */
  *read(): Resumable<null, void> {
    const { messages, events, lanes } = this.#trace;
    const votedFor = new Set<NodeId>();
    // Servers other than etcd list their voters by ids that only the report can match with nodes.
    const canResolveVoters = !this.isServerLog || this.#isEtcd || this.#report !== undefined;
    yield* forEachIndex(messages.length, (i) => {
      const { from, to, sent, received } = messages[i] as ImportedMessage;
      if (this.#isInCluster[events.laneOf(sent ?? received ?? 0)] !== true) return;
      const sender = this.nodes.add(from);
      this.nodes.add(to);
      this.#refusals.add(messages[i] as ImportedMessage);
      if (received !== null) this.#inference.addReceipt(sender, received);
    });
    yield* this.#forEachEvent(({ lane, reported }, i) => {
      const { log, vote, cut = [], voters = [] } = reported;
      for (const id of cut) this.nodes.add(id);
      if (typeof vote === 'string' && !this.isServerLog) votedFor.add(vote);
      const node = this.nodes.add((lanes[lane] as ImportedNodeTimeline).node);
      this.#inference.addEvent(node, i, reported);
      if (voters.length > 0 && canResolveVoters) this.#configurations.add(node, i, voters);
      if (log !== undefined) this.#entries.add(node, i, log.from, log.terms);
    });
    // A vote may name a node whose log is missing, unless the program spells its nodes differently in votes.
    if ([...votedFor].some((id) => this.nodes.has(id))) for (const id of votedFor) this.nodes.add(id);
    // Two nodes can't replace a leader. Like the report, the replay assumes at least three unless a line shows fewer.
    if (this.#report?.hasUnnamedMembers === true && this.#configurations.isEmpty)
      while (this.nodes.ids.length < MIN_CLUSTER_SIZE) this.assumedNodes.push(this.nodes.add(`unnamed-${this.assumedNodes.length + 1}`));
  }

  #forEachEvent(visit: (event: ImportedEvent, index: number) => void): Resumable<null, void> {
    const { events } = this.#trace;
    return forEachIndex(events.length, (i) => {
      if (this.#isInCluster[events.laneOf(i)] === true) visit(events.get(i) as ImportedEvent, i);
    });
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
  *terms(end: number): Resumable<null, TermWithVoters[]> {
    const found = new Map<Term, { candidacies: Map<LoggedNodeIndex, number>; wins: Map<LoggedNodeIndex, number> }>();
    const add = (what: 'candidacies' | 'wins', term: Term, node: LoggedNodeIndex, at: number): void => {
      if (at >= end || term === 0) return;
      const report = found.get(term) ?? { candidacies: new Map(), wins: new Map() };
      found.set(term, report);
      if (!report[what].has(node)) report[what].set(node, at);
    };
    const falseCandidacies = findFalseCandidacies(this.#trace.events, this.isServerLog ? [] : this.nodes.lanes);
    this.nodes.lanes.forEach((lane, node) => {
      lane.spans.forEach(({ role, term, from }) => {
        if (term !== null && role === 'leader') add('wins', term, node, from);
        if (term !== null && role === 'candidate' && !falseCandidacies.has(from)) add('candidacies', term, node, from);
      });
    });
    // A leader whose own log is missing or ends too early can still be known from its followers.
    yield* this.#forEachEvent(({ reported: { leader } }, i) => {
      if (typeof leader !== 'string') return;
      const [node, term] = [this.nodes.find(leader), this.#terms[i] ?? -1];
      if (node !== undefined && term > 0 && (found.get(term)?.wins.size ?? 0) === 0) add('wins', term, node, i);
    });
    const reports: TermReport[] = [];
    let laterTermBegan = Infinity;
    for (const [term, { candidacies, wins }] of [...found].toSorted(([a], [b]) => b - a)) {
      if (reports.length % TERMS_PER_YIELD === 0) yield null;
      const began = Math.min(...candidacies.values(), ...wins.values());
      // A node that is cut off counts up its terms at its own pace, so the other candidates say when the election was.
      const connected = [...candidacies].filter(([node, at]) => this.#report?.isCutOff(node, at) !== true);
      const at = [...wins.values()][0] ?? (connected.length > 0 ? Math.min(...connected.map(([, event]) => event)) : began);
      // A node that returns may campaign in a term that the others have long left.
      for (const [node, own] of candidacies) {
        const isLate = this.#report?.isLateCampaign(node, at, own) ?? own > Math.max(at, laterTermBegan);
        if (isLate) candidacies.delete(node);
      }
      laterTermBegan = Math.min(laterTermBegan, began);
      reports.push({ term, candidacies, wins, began, at });
    }
    return yield* this.#configurations.assignVoters(reports.toReversed(), end);
  }

  get showsNonVoters(): boolean {
    return this.#configurations.showsNonVoters;
  }

  /** @param until the event at which the next election starts */
  voterEvidence(report: TermWithVoters, until: number, isFirst: boolean): VoterEvidence {
    return this.#configurations.evidence(report, until, {
      isFirst,
      wasForced: this.#report?.hasForcedRecoveryBy(report.at) === true,
      joinedLater: this.#report?.nodesJoinedAfter(report.at) ?? [],
    });
  }

  election(report: TermWithVoters, members: ElectionVoters): Omit<LoggedElection, keyof ElectionAbsences> {
    const { term, wins, began, at } = report;
    const candidates = candidatesOf(report);
    const change = this.#report?.changeOf(report);
    const isReported = change?.term === term && change.went.some(({ kind }) => kind === 'handedOver');
    const isHandedOver = wins.size > 0 && (isReported || this.#wasTransferTarget(candidates[0] ?? -1, began));
    const writes = this.isServerLog ? this.#entries.ofServers(term) : this.#entries.ofProgram(term, members.nextVoters ?? members.voters);
    const hasCutLink = candidates.some((node) => faultAt(this.nodes.lanes[node] ?? { faults: [] }, at)?.state === 'linksCut');
    const isWinnerBehind =
      !this.isServerLog &&
      this.#clock.isOrdered &&
      [...wins.keys()].some((node) => this.#entries.isBehind(node, at, term, members.voters, this.#entries.nextShownAt(node, at)));
    return {
      ...members,
      ...writes,
      isWinnerBehind,
      hasCutLink,
      term,
      candidates,
      hasWinner: wins.size > 0,
      refusals: this.#refusals.of(term, candidates),
      at,
      isHandedOver,
      removedCandidates: [...report.removedCandidates],
    };
  }

  /** @param until the event at which the next election starts */
  timing(
    report: TermWithVoters,
    until: number,
    { voters, nextVoters, replicatedAt }: ElectionVoters & TermWrites,
  ): Pick<ElectionTiming, 'time' | 'lostAt' | 'behind' | 'campaignedAt' | 'lostCampaigns' | 'lastWriteAt' | 'inferred' | 'mayLackLines'> {
    const { term, at } = report;
    const [candidates, change] = [candidatesOf(report), this.#report?.changeOf(report)];
    // The report's times are finer than those of the events, which may be in whole seconds.
    const time =
      change?.term === term && report.wins.size > 0 ? change.until : Math.max(this.#clock.positionOf(at), change?.at ?? -Infinity);
    const inferred = this.#inferAbsences(report, until, voters);
    const lastWrite = nextVoters === null ? replicatedAt : (report.final?.at ?? at);
    const lastWriteAt = lastWrite === undefined ? undefined : this.#clock.positionOf(lastWrite);
    const losers = [...report.candidacies].filter(([node]) => !report.wins.has(node));
    const lostCampaigns = new Map(
      losers.map(([node, event]) => [node, this.#clock.positionOf(event) + (this.#report === undefined ? 0 : this.#clock.resolution)]),
    );
    const campaignedAt = this.#clock.positionOf(report.candidacies.get(candidates[0] ?? -1) ?? at);
    return {
      time,
      lostAt: change?.at ?? time,
      behind: this.isServerLog ? [] : voters.filter((node) => this.#entries.isBehind(node, at, term, voters)),
      campaignedAt,
      lostCampaigns,
      lastWriteAt,
      inferred,
      mayLackLines: this.#report !== undefined || !this.#clock.isOrdered,
    };
  }

  #inferAbsences(report: TermReport, until: number, voters: readonly LoggedNodeIndex[]): InferredAbsence[] {
    const election = { ...report, until, hasWinner: report.wins.size > 0 };
    const candidates = candidatesOf(report);
    if (this.#report?.isIgnored(report) === true) return candidates.map((node) => ({ node, kind: 'unheard', until: Infinity }));
    return [...this.nodes.ids.keys()]
      .filter((node) => !candidates.includes(node))
      .flatMap(
        (node) =>
          this.#inference.downAt(node, election) ?? (voters.includes(node) ? this.#inference.heardLate(node, election) : null) ?? [],
      )
      // Of the servers, only etcd logs every term. Other followers may log nothing about an election in which they vote.
      .filter(({ kind }) => this.#report === undefined || this.#isEtcd || kind === 'notStarted');
  }

  /** Returns the absences that the report or the lines state, from the position `from` to the event `end`. */
  reportedAbsences(from: number, end: number): NodeAbsence[] {
    if (this.#report !== undefined) return this.#report.absences(from, end);
    return this.nodes.lanes
      .flatMap((_, node) => [
        ...loggedAbsences(this.nodes.lanes, node, from, end, this.#clock.isOrdered),
        ...this.#inference.unloggedCrashes(node, from, end),
      ])
      .filter((absence) => absence.until >= from && absence.from < end);
  }

  /** Returns whether the winner received TimeoutNow just before the election. */
  #wasTransferTarget(winner: LoggedNodeIndex, began: number): boolean {
    return this.#trace.messages.some(
      ({ type, to, received }) =>
        type === 'TimeoutNow' &&
        to === this.nodes.ids[winner] &&
        received !== null &&
        received <= began &&
        this.#clock.timeOf(began) - this.#clock.timeOf(received) < LATE_MS,
    );
  }
}
