/** Looks up the replay's nodes and events in the report on a cluster's leaders, which has its own names and uses times. */
import type { ImportedTrace, ProcessLifetime } from '../../../importers/importedTrace.ts';
import { isMissing, type LeaderChange, type LeaderChangeReport, type MemberState } from '../../../importers/why/leaderReport.ts';
import { MAX_MEMBERS, MemberStateIndex } from '../../../importers/why/stateIndex.ts';
import { LATE_MS } from './absenceInference.ts';
import type { ClusterNodes, LoggedNodeIndex } from './clusterNodes.ts';
import type { EventClock } from './eventClock.ts';
import type { NodeAbsence } from './nodeAbsence.ts';
import { reportedAbsences } from './reportedAbsences.ts';
import type { TermReport } from './termReport.ts';

export class ReportLookup {
  readonly #report: LeaderChangeReport;
  readonly #events: ImportedTrace['events'];
  readonly #lanes: ClusterNodes['lanes'];
  readonly #clock: EventClock;
  readonly #states: MemberStateIndex;
  readonly #memberNames: ReadonlyMap<LoggedNodeIndex, string>;

  /** Adds the report's members to `nodes`. */
  constructor(report: LeaderChangeReport, events: ImportedTrace['events'], nodes: ClusterNodes, clock: EventClock) {
    this.#report = report;
    this.#events = events;
    this.#lanes = nodes.lanes;
    this.#clock = clock;
    this.#states = MemberStateIndex.of([], report.memberStates);
    this.#memberNames = new Map(
      report.members.slice(0, MAX_MEMBERS).map(({ name, label, ids }) => [nodes.addWithAliases(label, ids), name]),
    );
  }

  get hasUnnamedMembers(): boolean {
    return this.#report.coverage.hasUnnamed && !this.#report.isSingleServer;
  }

  hasForcedRecoveryBy(event: number): boolean {
    return this.#report.remarks.some(({ kind, at }) => kind === 'forcedMembers' && at <= this.#clock.timeOf(event));
  }

  /** Returns the nodes that joined the cluster only after an event. */
  nodesJoinedAfter(event: number): LoggedNodeIndex[] {
    const later = this.#report.members.filter(({ joinedAt = -Infinity }) => joinedAt > this.#clock.timeOf(event));
    return [...this.#memberNames].flatMap(([node, member]) => (later.some(({ name }) => name === member) ? node : []));
  }

  isCutOff(node: LoggedNodeIndex, event: number): boolean {
    return this.#missingStates(node, event, event).includes('unreachable');
  }

  /** Returns whether a node's campaign is long after the election, and the node wasn't running in between. */
  isLateCampaign(node: LoggedNodeIndex, election: number, campaign: number): boolean {
    return (
      this.#clock.timeOf(campaign) - this.#clock.timeOf(election) > LATE_MS &&
      this.#missingStates(node, election, campaign).some((state) => state !== 'unreachable')
    );
  }

  /** Returns the change of leader that an election is a part of. */
  changeOf({ term, at }: TermReport): LeaderChange | undefined {
    const [{ changes }, time] = [this.#report, this.#clock.timeOf(at)];
    // A leader that was frozen may go on in its old term, which is a change without an election.
    const isEndedByIt = (change: LeaderChange): boolean => change.term === term && change.at <= time + this.#clock.resolution;
    return changes.find(isEndedByIt) ?? changes.find((change) => change.at <= time && time <= change.until);
  }

  /** Returns whether a server kept leading through a later term's election. By the paper's rules, a vote request would depose it. */
  isIgnored(election: TermReport): boolean {
    const { term, at, wins } = election;
    if (wins.size > 0 || this.changeOf(election) !== undefined) return false;
    return this.#lanes.some(({ spans }, node) => {
      const span = spans.findLast(({ from }) => from <= at);
      return span?.role === 'leader' && (span.term ?? term) < term && this.#missingStates(node, at, at).length === 0;
    });
  }

  /** Returns all members' absences from the time `from` to the event `end`. */
  absences(from: number, end: number): NodeAbsence[] {
    const startOf = (life: ProcessLifetime): number =>
      this.#events.get(life.from)?.kind === 'start' ? this.#clock.timeOf(life.from) : -Infinity;
    return [...this.#memberNames].flatMap(([node, member]) => {
      const starts = this.#lanes[node]?.lives.map(startOf) ?? [];
      return reportedAbsences(this.#report, member, starts, from, this.#clock.timeOf(end)).map((absence) => ({ ...absence, node }));
    });
  }

  /** Returns the states in which a node was missing between two events. */
  #missingStates(node: LoggedNodeIndex, from: number, to: number): MemberState[] {
    const spans = this.#states.spansOf(this.#memberNames.get(node) ?? '', this.#clock.timeOf(from), this.#clock.timeOf(to));
    return spans.filter(isMissing).map(({ state }) => state);
  }
}
