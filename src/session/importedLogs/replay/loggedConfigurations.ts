/** Collects the lists of voters that a cluster's nodes logged, and finds those that apply to an election. */
import { partitionPoint } from '../../../base/partitionPoint.ts';
import type { Resumable } from '../../../base/resumable.ts';
import type { ImportedTrace } from '../../../importers/importedTrace.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import type { ClusterNodes, LoggedNodeIndex } from './clusterNodes.ts';
import { isSameSet, type VoterEvidence } from './loggedVoters.ts';
import { candidatesOf, TERMS_PER_YIELD, type TermReport, type TermWithVoters } from './termReport.ts';

/** A configuration that `node` logged at the event `at`, in the process whose first event is `startedAt`. */
interface LoggedConfiguration {
  readonly node: LoggedNodeIndex;
  readonly at: number;
  readonly startedAt: number;
  readonly voters: readonly NodeId[];
}

/** etcd logs every change on every member, and so does a program. Of other servers, only the leader may log it. */
type LogSource = 'etcd' | 'otherServer' | 'program';

export class LoggedConfigurations {
  /** In the order of their events. */
  readonly #all: LoggedConfiguration[] = [];
  readonly #byNode: LoggedConfiguration[][] = [];
  /** The first event that lists each id as a voter. */
  readonly #firstListed = new Map<NodeId, number>();
  /** The nodes that ever list themselves. A program may list only a node's peers. */
  readonly #listsItself = new Set<LoggedNodeIndex>();
  /** By term: the earlier voters that were still in force, although its winner had printed a change. */
  readonly #votersWhilePending = new Map<Term, readonly NodeId[]>();
  readonly #trace: ImportedTrace;
  readonly #nodes: ClusterNodes;
  readonly #source: LogSource;

  constructor(trace: ImportedTrace, nodes: ClusterNodes, source: LogSource) {
    this.#trace = trace;
    this.#nodes = nodes;
    this.#source = source;
  }

  get isEmpty(): boolean {
    return this.#all.length === 0;
  }

  /** True if the last list lacks a node. */
  get showsNonVoters(): boolean {
    return this.#listsItself.size > 0 && (this.#all.at(-1)?.voters.length ?? 0) < this.#nodes.ids.length;
  }

  add(node: LoggedNodeIndex, at: number, voters: readonly NodeId[]): void {
    const own = (this.#byNode[node] ??= []);
    // A program may repeat its voters in every line, or list them by other names than those of its lines.
    if (this.#source === 'program' && (own.at(-1)?.voters === voters || !voters.some((id) => this.#nodes.has(id)))) return;
    const lives = this.#nodes.lanes[node]?.lives ?? [];
    const configuration = { node, at, startedAt: lives[partitionPoint(lives, ({ from }) => from <= at) - 1]?.from ?? 0, voters };
    own.push(configuration);
    this.#all.push(configuration);
    if (this.#includes(voters, node)) this.#listsItself.add(node);
    for (const id of voters) if (!this.#firstListed.has(id)) this.#firstListed.set(id, at);
  }

  /**
   * Adds the voters to each term. A leader may change them after a node that is cut off has begun later terms, but the replay makes
   * the change first. It leaves out the campaigns of removed nodes, since a simulated node that knows of its removal doesn't campaign.
   * @param end the event at which the last term ends
   */
  *assignVoters(terms: readonly TermReport[], end: number): Resumable<null, TermWithVoters[]> {
    const won = terms.filter(({ wins }) => wins.size > 0);
    if (this.#source === 'program') this.#findPendingChanges(won);
    const successors = new Map(won.map((report, i) => [report, won[i + 1]]));
    const kept: (TermWithVoters & { removedCandidates: Set<LoggedNodeIndex> })[] = [];
    let inherited: readonly NodeId[] | undefined;
    for (const [i, report] of terms.entries()) {
      if (i % TERMS_PER_YIELD === 0) yield null;
      const removed = [...report.candidacies].filter(([node, at]) => !report.wins.has(node) && this.#isRemoved(node, at, inherited));
      const candidacies = new Map(report.candidacies);
      for (const [node] of removed) candidacies.delete(node);
      const final = report.wins.size > 0 ? this.#finalVoters(report, terms[i + 1], successors.get(report), end) : undefined;
      if (candidacies.size + report.wins.size > 0) {
        const began = removed.length === 0 ? report.began : Math.min(...candidacies.values(), ...report.wins.values());
        kept.push({ ...report, candidacies, began, at: Math.max(began, report.at), inherited, final, removedCandidates: new Set() });
      }
      for (const [node] of removed) kept.at(-1)?.removedCandidates.add(node);
      if (report.wins.size > 0) inherited = final?.voters;
    }
    return kept;
  }

  /** @param until the event at which the next election starts */
  evidence(
    report: TermWithVoters,
    until: number,
    { isFirst, wasForced, joinedLater }: { isFirst: boolean; wasForced: boolean; joinedLater: readonly LoggedNodeIndex[] },
  ): VoterEvidence {
    const nodes = this.#nodes;
    const candidates = candidatesOf(report);
    const [first = -1] = candidates;
    const indexesOf = (voters: readonly NodeId[] | undefined): LoggedNodeIndex[] | undefined =>
      voters?.map((id) => nodes.add(id)).toSorted((a, b) => a - b);
    const requests = this.#trace.messages.filter(
      ({ type, term, from, sent }) =>
        type === 'RequestVote' && term === report.term && from === nodes.ids[first] && (sent ?? Infinity) < until,
    );
    // A program may also ask learners or outgoing voters, so its requests don't contradict its list.
    const asked = this.#source === 'program' ? [] : requests.flatMap(({ to }) => nodes.find(to) ?? []);
    const isEtcd = this.#source === 'etcd';
    const own = this.#source === 'program' ? this.#programVotersAt(report) : this.#lastOfServer(report, report.at)?.voters;
    // A candidate that loses may have missed a change.
    const known = report.wins.size > 0 ? own : (report.inherited ?? own);
    const logged = isEtcd || isFirst || wasForced ? indexesOf(known) : undefined;
    const before = logged ?? (isFirst && !isEtcd ? [...nodes.ids.keys()].filter((node) => !joinedLater.includes(node)) : undefined);
    return { candidates, hasWinner: report.wins.size > 0, before, after: indexesOf(report.final?.voters), asked };
  }

  #includes(voters: readonly NodeId[], node: LoggedNodeIndex): boolean {
    return voters.some((id) => this.#nodes.find(id) === node);
  }

  /** A server that no earlier line lists shows instead that an excerpt lacks a change. */
  #isRemoved(node: LoggedNodeIndex, at: number, voters: readonly NodeId[] | undefined): boolean {
    if (voters === undefined || this.#includes(voters, node)) return false;
    return this.#source === 'program' || (this.#firstListed.get(this.#nodes.ids[node] ?? '') ?? Infinity) <= at;
  }

  #finalVoters(
    report: TermReport,
    nextTerm: TermReport | undefined,
    successor: TermReport | undefined,
    end: number,
  ): TermWithVoters['final'] {
    const until = successor?.began ?? end;
    if (this.#source !== 'program') {
      // A leader that restarts and campaigns may have forgotten that its last change was committed.
      const lists = [nextTerm?.began ?? end, until].flatMap((at) => this.#lastOfServer(report, at) ?? []);
      return lists.toSorted((a, b) => b.at - a.at)[0];
    }
    const [winner = -1] = candidatesOf(report);
    const tookEffect = (each: LoggedConfiguration): boolean => each.startedAt <= report.at && this.#reachedMajority(each, until);
    const own = this.#listsItself.has(winner) ? lastBefore(this.#byNode[winner], until, tookEffect) : undefined;
    // A program prints a change that may never commit, so the next winner's list decides.
    const voters = (successor && this.#programVotersAt(successor)) ?? own?.voters;
    return voters && { voters, at: Math.max(own?.at ?? 0, report.at) };
  }

  /** Returns whether most of a list's voters had it too, before the event `end`. A node that logs no list is taken to have had it. */
  #reachedMajority({ voters, at }: LoggedConfiguration, end: number): boolean {
    const holders = voters.filter((id) => {
      const last = lastBefore(this.#byNode[this.#nodes.find(id) ?? -1], end, (each) => each.at < at || isSameSet(each.voters, voters));
      return last === undefined || isSameSet(last.voters, voters);
    });
    return 2 * holders.length > voters.length;
  }

  /** A node may win until its removal commits (thesis §4.2.2). Such a win shows that the change was pending at earlier wins too. */
  #findPendingChanges(won: readonly TermReport[]): void {
    let pending: { printed: readonly NodeId[]; inForce: readonly NodeId[] } | undefined;
    for (const report of won.toReversed()) {
      const printed = this.#programVotersAt(report);
      if (printed === undefined) continue;
      const [winner = -1] = candidatesOf(report);
      if (!this.#includes(printed, winner)) {
        const earlier = lastBefore(this.#byNode[winner], report.at, ({ voters }) => this.#includes(voters, winner));
        pending = earlier && { printed, inForce: earlier.voters };
      } else if (pending !== undefined && !(isSameSet(pending.printed, printed) && this.#includes(pending.inForce, winner)))
        pending = undefined;
      if (pending !== undefined) this.#votersWhilePending.set(report.term, pending.inForce);
    }
  }

  /** Returns the voters of an election, as its first candidate knew them. */
  #programVotersAt(report: TermReport): readonly NodeId[] | undefined {
    const [first = -1] = candidatesOf(report);
    if (!this.#listsItself.has(first)) return undefined;
    return this.#votersWhilePending.get(report.term) ?? lastBefore(this.#byNode[first], report.at + 1, () => true)?.voters;
  }

  /** Returns the last configuration before the event `end` that applies to an election's first candidate. */
  #lastOfServer(report: TermReport, end: number): LoggedConfiguration | undefined {
    const [first = -1] = candidatesOf(report);
    const isEtcd = this.#source === 'etcd';
    const nextCandidate = this.#nodes.find(this.#trace.lanes[this.#trace.events.laneOf(end)]?.node ?? '');
    // An etcd that starts replays all earlier configurations. One that campaigns has finished that.
    const isCurrent = ({ node, startedAt }: LoggedConfiguration): boolean => startedAt <= report.at || (isEtcd && node === nextCandidate);
    const found = lastBefore(isEtcd && this.#nodes.lanes[first] === undefined ? this.#all : this.#byNode[first], end, isCurrent);
    // hashicorp/raft's lists from before the term may be outdated.
    return isEtcd || end === report.at || (found?.at ?? -1) > report.at ? found : undefined;
  }
}

function lastBefore(
  list: readonly LoggedConfiguration[] | undefined,
  end: number,
  isWanted: (each: LoggedConfiguration) => boolean,
): LoggedConfiguration | undefined {
  for (let i = partitionPoint(list ?? [], ({ at }) => at < end) - 1; i >= 0; i -= 1) {
    const each = list?.[i];
    if (each !== undefined && isWanted(each)) return each;
  }
  return undefined;
}
