// Checks that each win and each commit in `@raft` lines had a majority of the voters (paper §5.2, §5.3). A check holds only if the
// lines show every such majority, and is violated only if they rule one out. Anything between has no verdict.

import type { NodeId, Term } from '../../../raft/types.ts';
import type { ImportedTrace } from '../../importedTrace.ts';
import { MAX_CLOCK_SKEW_MS } from '../../timestamps.ts';
import type { LogCheckVerdict, MajorityViolation, MissingSupport, SuspectedViolation, UnconfirmedMajority } from '../checkVerdict.ts';
import { LogCheckAccumulator } from '../findings.ts';
import { highestKnownTerm } from '../knownTerms.ts';
import type { LeaderDecisionCollector, LoggedLeaderDecision } from './leaderDecisions.ts';
import type { TimedEventIndex } from './voterHistory.ts';

type Voters = readonly NodeId[];
/** When a voter's support shows, relative to the leader's decision. `sameTime` is in another file, so either may have been first. */
type SupportOrder = 'earlier' | 'sameTime' | 'receivedLater' | 'laterOrNever';

/** Returns no verdicts for other formats, which don't log enough of each voter. */
export function checkMajorities(trace: ImportedTrace, collected: LeaderDecisionCollector): LogCheckVerdict[] {
  if (!trace.files.some(({ format }) => format === 'raftLine')) return [];
  const counter = new SupportCounter(trace, collected);
  const wins = collected.decisions.filter(({ index }) => index === null);
  const commits = collected.decisions.filter(({ index }) => index !== null);
  return [checkDecisions('electionMajority', wins, trace, counter), checkDecisions('commitMajority', commits, trace, counter)];
}

function checkDecisions(
  check: 'electionMajority' | 'commitMajority',
  decisions: readonly LoggedLeaderDecision[],
  trace: ImportedTrace,
  counter: SupportCounter,
): LogCheckVerdict {
  const findings = new LogCheckAccumulator(check, trace);
  findings.asked = decisions.length;
  findings.uncheckedReason = check === 'commitMajority' ? 'needsOwnCommit' : 'notSaid';
  const unproven = decisions.filter((decision) => !counter.hasMajority(decision, ['earlier']));
  const open = unproven.filter((decision) => !counter.hasMajority(decision, ['earlier', 'sameTime']));
  let suspected: SuspectedViolation | undefined;
  for (const decision of open) {
    const found = counter.refute(decision);
    if (found === undefined) continue;
    const fileOf = (at: number): number | undefined => trace.events.get(at)?.file;
    const mayHaveRestarted = found.against.filter(({ reason, at }) => reason === 'stopped' && fileOf(at) !== fileOf(decision.at));
    if (decision.voters === null) suspected ??= { found, unless: 'notVoters' };
    else if (2 * (found.against.length - mayHaveRestarted.length) < found.voters) suspected ??= { found, unless: 'restarted' };
    else findings.add(`${decision.leadership.lane} ${found.term}`, found);
  }
  const { verdict } = findings;
  if (verdict.result !== 'holds') return verdict;
  if (open.length === 0 && unproven.length > 0) return { check, result: 'unasked', why: 'needsFinerTimes' };
  if (open.length === 0) return counter.hasUnloggedLeader() ? { check, result: 'unasked', why: 'leaderNotShown' } : verdict;
  const first = open.find(({ voters }) => voters !== null);
  if (suspected === undefined && Number.isNaN(first?.time)) return { check, result: 'unasked', why: 'needsTimes' };
  const why = first === undefined || suspected?.unless === 'notVoters' ? 'needsVoters' : 'majorityNotShown';
  const unconfirmed = first && { ...counter.describeSupport(first), count: open.length, of: decisions.length };
  return { check, result: 'unasked', why, ...(suspected ? { suspected } : unconfirmed && { unconfirmed }) };
}

class SupportCounter {
  readonly #trace: ImportedTrace;
  readonly #collected: LeaderDecisionCollector;
  /** By cluster and node. */
  readonly #lanes: readonly Map<NodeId, number>[];
  /** By lane: the time from which the node is taken for a voter if no line lists the voters. */
  readonly #assumedVoterFrom: readonly number[];

  constructor(trace: ImportedTrace, collected: LeaderDecisionCollector) {
    this.#trace = trace;
    this.#collected = collected;
    this.#lanes = trace.clusters.map(() => new Map<NodeId, number>());
    trace.lanes.forEach(({ cluster, node }, lane) => this.#lanes[cluster]?.set(node, lane));
    this.#assumedVoterFrom = trace.lanes.map(
      ({ spans }) => trace.events.get(spans[spans.findLastIndex(({ role }) => role === 'learner') + 1]?.from ?? -1)?.time ?? Infinity,
    );
  }

  hasUnloggedLeader(): boolean {
    const keyOf = (lane: number, term: Term): string => `${this.#trace.lanes[lane]?.cluster} ${term}`;
    const wins = new Set(
      this.#collected.decisions.filter(({ index }) => index === null).map(({ leadership, term }) => keyOf(leadership.lane, term)),
    );
    return this.#collected.histories.some(({ termsWithEntries }, lane) => termsWithEntries.some((term) => !wins.has(keyOf(lane, term))));
  }

  hasMajority(decision: LoggedLeaderDecision, counted: readonly SupportOrder[]): boolean {
    const isMajorityOf = (voters: Voters | null): boolean =>
      voters !== null && 2 * voters.filter((node) => counted.includes(this.#orderOfSupport(decision, node))).length > voters.length;
    return isMajorityOf(decision.voters) || isMajorityOf(decision.previousVoters);
  }

  describeSupport(decision: LoggedLeaderDecision): Omit<UnconfirmedMajority, 'count' | 'of'> {
    const { leader, term, index, at, voters } = decision;
    const unseen = voters?.filter((node) => !this.#supports(decision, node)) ?? [];
    const unlogged = unseen.filter((node) => !this.#lanesOf(decision).has(node));
    const receivedLater = unseen.filter((node) => this.#orderOfSupport(decision, node) === 'receivedLater');
    const later = unseen.flatMap((node) => this.#firstSupport(decision, node)?.time ?? []).toSorted((a, b) => a - b);
    const majorityAt = later[unseen.length - Math.ceil((voters?.length ?? 0) / 2)] ?? NaN;
    const delayMs = Number.isNaN(majorityAt) || receivedLater.length > 0 ? null : majorityAt - decision.time;
    return { leader, term, index, at, unseen, unlogged, receivedLater, delayMs, isVoter: voters?.includes(leader) === true };
  }

  /**
   * Returns the proof that no majority supported a decision. It has to hold for every list of voters that the leader had in its term,
   * because programs differ in when a change takes effect. It also has to hold if a list names only the leader's peers.
   */
  refute(decision: LoggedLeaderDecision): MajorityViolation | undefined {
    const { leadership, leader, term, index, at } = decision;
    if (decision.isFirstLine) return undefined;
    // Most decisions end here, without a list of voters being built.
    if (![...this.#lanesOf(decision).keys()].some((node) => this.#missingSupport(decision, node))) return undefined;
    const voters = decision.voters ?? this.#assumedVoters(decision);
    const againstIn = (list: Voters): MissingSupport[] => list.flatMap((node) => this.#missingSupport(decision, node) ?? []);
    const isBlocked = (list: Voters): boolean => 2 * againstIn(list).length >= list.length + Number(!list.includes(leader));
    if (!isBlocked(voters) || ![...leadership.voterLists].every(isBlocked)) return undefined;
    // A leader that has heard from a later one may have taken its commit index.
    if (index !== null && highestKnownTerm(this.#trace, at) > term) return undefined;
    const against = againstIn(voters);
    const events = [...against.map((each) => each.at), at];
    return { kind: 'noMajority', leader, term, index, voters: voters.length, against, events };
  }

  /** Returns the nodes that were running or are named by others. Two are taken for an incomplete set of logs. */
  #assumedVoters(decision: LoggedLeaderDecision): Voters {
    const lanes = this.#lanesOf(decision);
    const logged = [...lanes].flatMap(([node, lane]) => ((this.#assumedVoterFrom[lane] ?? 0) > decision.time ? [] : node));
    const named = [...lanes.values()].flatMap((lane) => [...(this.#collected.peers[lane] ?? [])]);
    const voters = [...new Set([...logged, ...named.filter((node) => !lanes.has(node))])];
    return voters.length > 2 ? voters : [];
  }

  #lanesOf({ leadership }: LoggedLeaderDecision): ReadonlyMap<NodeId, number> {
    return this.#lanes[this.#trace.lanes[leadership.lane]?.cluster ?? -1] ?? new Map<NodeId, number>();
  }

  #firstSupport(decision: LoggedLeaderDecision, node: NodeId): TimedEventIndex | undefined {
    return this.#collected.histories[this.#lanesOf(decision).get(node) ?? -1]?.supportFor(decision);
  }

  #supports(decision: LoggedLeaderDecision, node: NodeId): boolean {
    const order = this.#orderOfSupport(decision, node);
    return order === 'earlier' || order === 'sameTime';
  }

  #orderOfSupport(decision: LoggedLeaderDecision, node: NodeId): SupportOrder {
    const { leader, index, leadership, at, time } = decision;
    const receivedAt = index === null ? leadership.receivedVotes.get(node) : undefined;
    if (node === leader || (receivedAt ?? Infinity) <= at) return 'earlier';
    if (receivedAt !== undefined && this.#collected.printsReceiptsFirst) return 'receivedLater';
    const support = this.#firstSupport(decision, node);
    if (support?.time !== time) return (support?.time ?? NaN) < time ? 'earlier' : 'laterOrNever';
    const { events } = this.#trace;
    if (events.get(support.at)?.file !== events.get(at)?.file) return 'sameTime';
    return support.at < at ? 'earlier' : 'laterOrNever';
  }

  #missingSupport(decision: LoggedLeaderDecision, node: NodeId): MissingSupport | undefined {
    const { leadership, time, pendingAt } = decision;
    const lane = this.#lanesOf(decision).get(node) ?? -1;
    const [own, leader] = [this.#collected.histories[lane], this.#collected.histories[leadership.lane]];
    if (own === undefined || leader === undefined || this.#supports(decision, node)) return undefined;
    const found = own.contradictionOf(decision, leader);
    if (found?.candidate !== undefined && !(leadership.namesMatch && this.#lanesOf(decision).has(found.candidate))) return undefined;
    if (found !== undefined) return { node, ...found };
    const fault = this.#trace.lanes[lane]?.faults.at(-1);
    if (fault?.state !== 'down' || fault.to !== null || !own.endsBefore(decision) || !own.sharesClockWith(leader)) return undefined;
    const stop = this.#trace.events.get(fault.from);
    const stoppedAt = stop !== undefined && this.#collected.firstUnread[stop.file] === Infinity ? (stop.time ?? NaN) : NaN;
    return stoppedAt < pendingAt || stoppedAt < time - MAX_CLOCK_SKEW_MS ? { node, reason: 'stopped', at: fault.from } : undefined;
  }
}
