/** Collects the lists of voters that a cluster's nodes logged, and finds those that apply to an election. */
import { partitionPoint } from '../../../base/partitionPoint.ts';
import type { ImportedTrace } from '../../../importers/importedTrace.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { ClusterNodes, LoggedNodeIndex } from './clusterNodes.ts';
import type { VoterEvidence } from './loggedVoters.ts';
import { candidatesOf, type TermReport } from './termReport.ts';

/** A configuration that `node` logged at the event `at`, in the process whose first event is `startedAt`. */
export interface LoggedConfiguration {
  readonly node: LoggedNodeIndex;
  readonly at: number;
  readonly startedAt: number;
  readonly voters: readonly NodeId[];
}

export class LoggedConfigurations {
  /** In the order of their events. */
  readonly all: LoggedConfiguration[] = [];
  readonly #trace: ImportedTrace;
  readonly #nodes: ClusterNodes;
  readonly #isEtcd: boolean;

  constructor(trace: ImportedTrace, nodes: ClusterNodes, isEtcd: boolean) {
    this.#trace = trace;
    this.#nodes = nodes;
    this.#isEtcd = isEtcd;
  }

  add(node: LoggedNodeIndex, at: number, voters: readonly NodeId[]): void {
    const lives = this.#nodes.lanes[node]?.lives ?? [];
    this.all.push({ node, at, startedAt: lives[partitionPoint(lives, ({ from }) => from <= at) - 1]?.from ?? 0, voters });
  }

  /** Returns the last configuration before the event `end` that applies to an election's first candidate. */
  lastBefore(report: TermReport, end: number): LoggedConfiguration | undefined {
    const [first = -1] = candidatesOf(report);
    const hasOwnLog = this.#nodes.lanes[first] !== undefined;
    const nextCandidate = this.#nodes.find(this.#trace.lanes[this.#trace.events.laneOf(end)]?.node ?? '');
    // An etcd that starts replays all earlier configurations. One that campaigns has finished that.
    const isCurrent = ({ node, startedAt }: LoggedConfiguration): boolean =>
      startedAt <= report.at || (this.#isEtcd && node === nextCandidate);
    const found = this.all.findLast((each) => each.at < end && (each.node === first || (this.#isEtcd && !hasOwnLog)) && isCurrent(each));
    // etcd logs every change on every member. hashicorp/raft doesn't, so its lists from before the term may be outdated.
    return this.#isEtcd || end === report.at || (found?.at ?? -1) > report.at ? found : undefined;
  }

  /** @param until the event at which the next election starts */
  evidence(report: TermReport, until: number, { isFirst, wasForced }: { isFirst: boolean; wasForced: boolean }): VoterEvidence {
    const nodes = this.#nodes;
    const candidates = candidatesOf(report);
    const [first = -1] = candidates;
    const votersAt = (end: number): LoggedNodeIndex[] | undefined =>
      this.lastBefore(report, end)
        ?.voters.map((id) => nodes.add(id))
        .toSorted((a, b) => a - b);
    const requests = this.#trace.messages.filter(
      ({ type, term, from, sent }) =>
        type === 'RequestVote' && term === report.term && from === nodes.ids[first] && (sent ?? Infinity) < until,
    );
    const asked = requests.flatMap(({ to }) => nodes.find(to) ?? []);
    const logged = this.#isEtcd || isFirst || wasForced ? votersAt(report.at) : undefined;
    const before = logged ?? (isFirst && !this.#isEtcd ? [...nodes.ids.keys()] : undefined);
    return { candidates, hasWinner: report.wins.size > 0, before, after: votersAt(until), asked };
  }
}
