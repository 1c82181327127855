// Runs all Raft safety checks on an imported trace. The checks on leaders, votes, terms, commit indexes and messages are in this
// file. Those on Raft logs are in logRules.ts, those on majorities in majorities/, and linearizability is in histories.ts.
//
// Imported logs are incomplete, so a check reports a violation only if no correct cluster could have written the lines. For
// example, a node that logs term 7, crashes and restarts in term 6 may simply not have synced its disk. It violates a rule only
// if another line proves that term 7 was durable.

import type { Resumable } from '../../base/resumable.ts';
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { ImportedEvent, ImportedMessage, ImportedTrace, TermReset } from '../importedTrace.ts';
import { NodeStateTracker } from '../knownState.ts';
import { leaderProvenByEvent } from '../leaderTerms.ts';
import { MAX_CLOCK_SKEW_MS } from '../timestamps.ts';
import type { LogCheckVerdict } from './checkVerdict.ts';
import { limitVerdictsByTermResets, weakenVerdictsIfIncomplete } from './coverage.ts';
import { LogCheckAccumulator } from './findings.ts';
import { checkClientHistories } from './histories.ts';
import { type RaftLogCheckResults, createLogCheckResults, RaftLogSafetyChecker } from './logRules.ts';
import { checkMajorities } from './majorities/checkMajorities.ts';
import { LeaderDecisionCollector } from './majorities/leaderDecisions.ts';
import { NodeLogTracker } from './nodeLogs.ts';
import { SendCoverage } from './sendCoverage.ts';
import { TermZeroRestarts } from './termZeroRestarts.ts';
import type { TraceStateCheckResult } from './traceStates.ts';
import { VoteReader } from './voteReader.ts';
import { type ReportedVote, VoteRegistry } from './voteRegistry.ts';

/** The number of events between two yields. */
const EVENTS_PER_YIELD = 20_000;

/** Runs all checks on the trace parsed from imported logs and returns their verdicts. Yields the fraction of the work that is done. */
export function* checkImportedTrace(trace: ImportedTrace): Resumable<number, readonly LogCheckVerdict[]> {
  const checker = new EventChecker(trace);
  for (let i = 0; i < trace.events.length; i += 1) {
    const event = trace.events.get(i);
    if (event !== undefined) checker.add(event, i);
    if (i % EVENTS_PER_YIELD === 0) yield i / trace.events.length;
  }
  const histories = yield* checkClientHistories(trace);
  const verdicts = [...checker.verdicts(), histories, ...checker.logVerdicts(), ...checkMajorities(trace, checker.decisions)];
  return weakenVerdictsIfIncomplete(trace, limitVerdictsByTermResets(trace, trace.stateFindings.reduce(withStateFindings, verdicts)));
}

/**
 * Merges in a result that was found while one of the playground's own traces was parsed. A check that is already violated keeps
 * its violations.
 */
function withStateFindings(
  verdicts: readonly LogCheckVerdict[],
  { check, asked, count, found }: TraceStateCheckResult,
): readonly LogCheckVerdict[] {
  const known = verdicts.find((verdict) => verdict.check === check);
  if (known?.result === 'violated' || (count === 0 && (asked === 0 || known?.result === 'undecided'))) return verdicts;
  const all = asked + (known === undefined || known.result === 'unasked' ? 0 : known.asked);
  const merged: LogCheckVerdict =
    count === 0 ? { check, result: 'holds', asked: all } : { check, result: 'violated', asked: all, count, found };
  return known === undefined ? [...verdicts, merged] : verdicts.with(verdicts.indexOf(known), merged);
}

interface CheckedLane {
  readonly node: NodeStateTracker;
  /**
   * The term that the node last logged in this process lifetime, and the event that first logged it. `commit` is the same for the
   * commit index.
   */
  term: { readonly is: Term; readonly at: number } | null;
  commit: { readonly is: LogIndex; readonly at: number } | null;
  /** The highest term that is known to have been on the node's disk: another node received it, or the node won it or loaded it. */
  durableTerm: { readonly is: Term; readonly at: number } | null;
  /** The event that started the current process. */
  start: number | null;
  /** True if the process has started but hasn't logged its term yet. */
  awaitsTerm: boolean;
  isStopped: boolean;
  /** The number of process starts so far. */
  life: number;
  /** True once the node has lost its term and isn't known to have rejoined. */
  wasReset: boolean;
}

/** Runs the checks that look at one event at a time. Pass all events to `add` in order. */
class EventChecker {
  readonly decisions: LeaderDecisionCollector;
  readonly #trace: ImportedTrace;
  readonly #lanes: readonly CheckedLane[];
  readonly #laneOf: ReadonlyMap<string, number>;
  readonly #leaders = new Map<
    string,
    { readonly leader: NodeId; readonly lane: number; readonly at: number; readonly generation: number }
  >();
  /** By the index of their event. */
  readonly #termResets: ReadonlyMap<number, TermReset>;
  readonly #clustersWithReset: ReadonlySet<number | undefined>;
  /**
   * By cluster: how often it may have started again, as after a restore or in a test. Terms from different generations are unrelated.
   */
  readonly #generations: number[] = [];
  /** By lane: the last event with the node's highest term. */
  readonly #lastTerms = new Map<number, ImportedEvent>();
  /** By lane and term: true if the node learned of the term from a message, and false if it was a candidate in it. */
  readonly #learnedTerms = new Map<string, boolean>();
  readonly #voteReader: VoteReader;
  readonly #votes = new VoteRegistry();
  /** The clusters in which some line has named a leader. */
  readonly #clustersWithLeader = new Set<number>();
  /** By cluster: the number of nodes that log their role. */
  readonly #nodesWithRole: number[] = [];
  /** By cluster and voter: the event of the voter's first vote. */
  readonly #firstVotes = new Map<string, number>();
  /** The links (cluster, sender and receiver) that have delivered a message whose send is logged. */
  readonly #links = new Set<string>();
  readonly #electionSafety: LogCheckAccumulator;
  readonly #oneVote: LogCheckAccumulator;
  readonly #monotoneTerm: LogCheckAccumulator;
  readonly #termZeroRestarts: TermZeroRestarts;
  readonly #monotoneCommit: LogCheckAccumulator;
  readonly #commitWithinLog: LogCheckAccumulator;
  readonly #receiveHasSend: LogCheckAccumulator;
  #sendCoverage: SendCoverage | undefined;
  readonly #nodeLogs: NodeLogTracker;
  readonly #logFindings: RaftLogCheckResults;
  /** By cluster. Each generation gets a new checker. */
  readonly #logRules: (RaftLogSafetyChecker | undefined)[] = [];

  constructor(trace: ImportedTrace) {
    this.#trace = trace;
    this.#voteReader = new VoteReader(trace);
    this.#termResets = new Map(trace.termResets.map((reset) => [reset.at, reset]));
    this.#clustersWithReset = new Set(trace.termResets.map(({ lane }) => trace.lanes[lane]?.cluster));
    for (const event of trace.events) {
      const { lane, reported, receives, file } = event;
      if (typeof reported.term !== 'number' || trace.files[file]?.isServerLog !== true) continue;
      if (reported.term >= (this.#lastTerms.get(lane)?.reported.term ?? 0)) this.#lastTerms.set(lane, event);
      const receivedTerm = receives === null ? 0 : (trace.messages[receives]?.term ?? 0);
      if (reported.role === 'candidate') this.#learnedTerms.set(`${lane} ${reported.term}`, false);
      else if (receivedTerm > reported.term && !this.#learnedTerms.has(`${lane} ${receivedTerm}`))
        this.#learnedTerms.set(`${lane} ${receivedTerm}`, true);
    }
    for (const { cluster, spans } of trace.lanes)
      if (spans.some(({ role }) => role !== null)) this.#nodesWithRole[cluster] = (this.#nodesWithRole[cluster] ?? 0) + 1;
    this.#lanes = trace.lanes.map(() => ({
      node: new NodeStateTracker(),
      term: null,
      commit: null,
      durableTerm: null,
      start: null,
      awaitsTerm: false,
      isStopped: false,
      life: 0,
      wasReset: false,
    }));
    this.#laneOf = new Map(trace.lanes.map(({ cluster, node }, i) => [`${cluster} ${node}`, i]));
    this.#electionSafety = new LogCheckAccumulator('electionSafety', trace, { needsPair: true });
    this.#oneVote = new LogCheckAccumulator('oneVote', trace, { needsPair: true });
    this.#monotoneTerm = new LogCheckAccumulator('monotoneTerm', trace, { needsPair: true });
    this.#termZeroRestarts = new TermZeroRestarts(trace, this.#monotoneTerm);
    this.#monotoneCommit = new LogCheckAccumulator('monotoneCommit', trace, { needsPair: true });
    this.#commitWithinLog = new LogCheckAccumulator('commitWithinLog', trace);
    this.#receiveHasSend = new LogCheckAccumulator('receiveHasSend', trace);
    this.decisions = new LeaderDecisionCollector(trace);
    this.#nodeLogs = new NodeLogTracker(trace);
    this.#logFindings = createLogCheckResults(trace);
  }

  /** Returns the verdicts on leaders, votes, terms, commit indexes and messages. Call it after the last event. */
  verdicts(): LogCheckVerdict[] {
    this.#termZeroRestarts.end();
    for (const conflict of this.#votes.forgottenVotes()) this.#reportTwoVotes(...conflict);
    return [this.#electionSafety, this.#oneVote, this.#monotoneTerm, this.#monotoneCommit, this.#commitWithinLog, this.#receiveHasSend].map(
      ({ verdict }) => verdict,
    );
  }

  /** Returns the verdicts on Raft logs. Call it once, after the last event. */
  logVerdicts(): LogCheckVerdict[] {
    for (const rules of this.#logRules) rules?.end();
    return Object.values(this.#logFindings).map(({ verdict }) => verdict);
  }

  add(event: ImportedEvent, at: number): void {
    const lane = this.#lanes[event.lane];
    const cluster = this.#trace.lanes[event.lane]?.cluster ?? 0;
    if (lane === undefined) return;
    lane.node.add(event);
    // A program that logs `stop` may leave out `start`.
    const isUnmarkedStart = lane.isStopped && event.kind !== 'stop' && event.kind !== 'note';
    if (event.kind !== 'note') lane.isStopped = event.kind === 'stop' && this.#trace.files[event.file]?.format === 'raftLine';
    if (event.kind === 'start' || isUnmarkedStart) {
      // A crash may lose a term or vote that wasn't on disk yet. That is safe, because no other node had received it.
      lane.term = null;
      lane.commit = null;
      lane.start = at;
      lane.awaitsTerm = true;
      lane.life += 1;
      this.#termZeroRestarts.endProcess(event.lane);
    }
    if (lane.awaitsTerm) this.#checkRestart(event, lane, cluster, at);
    this.#termZeroRestarts.add(event);
    if (typeof event.reported.term === 'number') lane.awaitsTerm = false;
    this.#checkElectionSafety(event, lane, cluster, at);
    for (const vote of this.#voteReader.read(event, at, lane.node, lane.life)) this.#checkVote(cluster, vote);
    this.#checkMonotonicity(event, lane, at);
    this.#trackDurableTerms(event, lane, cluster, at);
    this.#checkReceiveHasSend(event, cluster, at);
    this.decisions.add(event, at, lane.node);
    this.#nodeLogs.add(event, at, (this.#logRules[cluster] ??= new RaftLogSafetyChecker(this.#trace, this.#logFindings)));
  }

  /**
   * Checks that the term survives a restart (Figure 2). Only a node that has lost its data or was restored from a backup may
   * start again.
   */
  #checkRestart({ reported, lane, file }: ImportedEvent, known: CheckedLane, cluster: number, at: number): void {
    const { term } = reported;
    const { durableTerm } = known;
    this.#monotoneTerm.hasPair ||= typeof term === 'number' && durableTerm !== null && this.#isLater(at, durableTerm.at);
    const reset = this.#termResets.get(at);
    if (reset !== undefined) {
      known.durableTerm = null;
      if (reset.hasRejoined) return;
      known.wasReset = true;
      this.#generations[cluster] = (this.#generations[cluster] ?? 0) + 1;
      this.#logRules[cluster]?.end();
      this.#logRules[cluster] = undefined;
    } else if (typeof term === 'number' && durableTerm !== null && term < durableTerm.is) {
      known.durableTerm = null;
      if (!this.#isLater(at, durableTerm.at)) return;
      const violation = { kind: 'termForgotten', lane, from: durableTerm.is, to: term, events: [durableTerm.at, at] } as const;
      if (term > 0) this.#monotoneTerm.add(String(at), violation);
      else if (this.#trace.files[file]?.format === 'raftLine') this.#termZeroRestarts.begin(violation);
    }
  }

  /** Records the terms that this event proves to have been on a node's disk. */
  #trackDurableTerms(event: ImportedEvent, own: CheckedLane, cluster: number, at: number): void {
    // Require a line from the node itself in that term. By another node's clock, a message from after its restart may appear to be earlier.
    const markDurable = (lane: CheckedLane | undefined, term: Term | null | undefined): void => {
      if (typeof term === 'number' && lane?.term?.is === term && term > (lane.durableTerm?.is ?? 0)) lane.durableTerm = lane.term;
    };
    const { reported, kind, receives } = event;
    const { format, isServerLog } = this.#trace.files[event.file] ?? {};
    if ((kind === 'log' && reported.commit !== undefined && format === 'etcd') || own.start === at) markDurable(own, reported.term);
    // An `@raft` line may leave out a term that hasn't changed.
    const wonTerm = format === 'raftLine' ? own.term?.is : isServerLog === true ? reported.term : null;
    if (reported.role === 'leader' && own.node.voters?.length !== 1) markDurable(own, wonTerm);
    const message = receives === null ? undefined : this.#trace.messages[receives];
    const isPromise = message?.type === 'RequestVoteReply' || (message?.type === 'AppendEntriesReply' && format === 'raftLine');
    if (message?.type === 'AppendEntries' || (isPromise && message.granted === true))
      markDurable(this.#lanes[this.#laneOf.get(`${cluster} ${message.from}`) ?? -1], message.term);
  }

  /** Returns whether event `at` certainly happened after event `before` of the same node. */
  #isLater(at: number, before: number): boolean {
    const { events, files, lanes } = this.#trace;
    const [now, then] = [events.get(at), events.get(before)];
    if (now === undefined || then === undefined || lanes[now.lane]?.isOnlyFile === true) return false;
    const [file, other] = [files[now.file], files[then.file]];
    if (now.time === null || then.time === null) return file === other;
    if (file !== other)
      return file?.clock === other?.clock && now.time - then.time >= Math.max(file?.resolution ?? 0, other?.resolution ?? 0);
    // If the time decreases, the file's lines aren't in the order in which they happened.
    return file?.isServerLog === true ? now.time > then.time : now.time >= then.time;
  }

  /** Checks Election Safety: a term has at most one leader (paper §5.2). */
  #checkElectionSafety(event: ImportedEvent, { node, start, wasReset }: CheckedLane, cluster: number, at: number): void {
    const { leader, term = null } = leaderProvenByEvent(this.#trace, event, node.term) ?? {};
    if (leader === undefined || term === null) return;
    const [key, generation] = [`${cluster} ${term}`, this.#generations[cluster] ?? 0];
    const known = this.#leaders.get(key);
    // The check is meaningful only with a second line that names a leader, or with a second node that logs its role.
    this.#electionSafety.hasPair ||= this.#clustersWithLeader.has(cluster) || (this.#nodesWithRole[cluster] ?? 0) > 1;
    this.#clustersWithLeader.add(cluster);
    // A process that has run since before the known election is still in the same cluster, unless it was restored first.
    if (known === undefined || (known.generation < generation && (wasReset || (start ?? Infinity) > known.at))) {
      this.#leaders.set(key, { leader, lane: event.lane, at, generation });
      this.#electionSafety.asked += 1;
    } else if (known.leader !== leader)
      this.#electionSafety.add(`${key} ${generation} ${leader}`, {
        kind: 'twoLeaders',
        term,
        leaders: [known.leader, leader],
        lanes: [known.lane, event.lane],
        events: [known.at, at],
      });
  }

  /** Checks that a node votes once per term (paper §5.2). */
  #checkVote(cluster: number, vote: ReportedVote): void {
    const { voter, term } = vote;
    const key = `${cluster} ${this.#generations[cluster] ?? 0} ${term} ${voter}`;
    if (this.#votes.isNew(key)) this.#oneVote.asked += 1;
    const first = this.#firstVotes.get(`${cluster} ${voter}`);
    if (first === undefined) this.#firstVotes.set(`${cluster} ${voter}`, vote.at);
    else this.#oneVote.hasPair ||= first !== vote.at;
    const other = this.#votes.add(key, vote);
    if (other !== null) this.#reportTwoVotes(key, other, vote);
  }

  #reportTwoVotes(key: string, other: ReportedVote, vote: ReportedVote): void {
    const { voter, term } = vote;
    this.#oneVote.add(`${key} ${vote.candidate}`, {
      kind: 'twoVotes',
      voter,
      term,
      candidates: [other.candidate, vote.candidate],
      events: [other.at, vote.at],
    });
  }

  /**
   * Checks that the term and the commit index never decrease within a process lifetime, and that the commit index never exceeds
   * the log (paper §5.1, Figure 2).
   */
  #checkMonotonicity({ reported: { term, commit, log }, lane }: ImportedEvent, known: CheckedLane, at: number): void {
    if (typeof term === 'number') {
      this.#monotoneTerm.asked += 1;
      const before = known.term;
      this.#monotoneTerm.hasPair ||= before !== null && this.#isLater(at, before.at);
      if (before !== null && term < before.is && this.#isLater(at, before.at))
        this.#monotoneTerm.add(String(at), { kind: 'termFell', lane, from: before.is, to: term, events: [before.at, at] });
      if (before === null || term !== before.is) known.term = { is: term, at };
    }
    if (commit === undefined) return;
    this.#monotoneCommit.asked += 1;
    const before = known.commit;
    this.#monotoneCommit.hasPair ||= before !== null && this.#isLater(at, before.at);
    if (before !== null && commit < before.is && this.#isLater(at, before.at))
      this.#monotoneCommit.add(String(at), { kind: 'commitFell', lane, from: before.is, to: commit, events: [before.at, at] });
    if (before === null || commit !== before.is) known.commit = { is: commit, at };
    // Compare the two only if one line reports both, since the log may have grown after an earlier line.
    if (log === undefined) return;
    this.#commitWithinLog.asked += 1;
    if (commit > log.last) this.#commitWithinLog.add(String(at), { kind: 'commitBeyondLog', lane, commit, last: log.last, events: [at] });
  }

  /** Checks that each received message was sent. A missing send counts only if the sender's log covers the time before and after it. */
  #checkReceiveHasSend({ receives, file, time }: ImportedEvent, cluster: number, at: number): void {
    const message = receives === null ? undefined : this.#trace.messages[receives];
    if (receives === null || message === undefined || message.received !== at) return;
    const link = `${cluster} ${message.from} ${message.to}`;
    if (message.sent !== null) {
      this.#links.add(link);
      this.#receiveHasSend.asked += 1;
      return;
    }
    const sender = this.#laneOf.get(`${cluster} ${message.from}`);
    if (!message.isTraced || sender === undefined) return;
    if (this.#trace.files[file]?.isServerLog === true) {
      const coversBefore = this.#lanes[sender]?.start !== null || this.#links.has(link);
      const coversAfter = (this.#trace.lanes[sender]?.lives.at(-1)?.until.time ?? -Infinity) > (time ?? Infinity);
      if (!coversBefore || !coversAfter || !this.#isSendImpossible(sender, message, cluster)) return;
    } else if (!(this.#sendCoverage ??= new SendCoverage(this.#trace)).covers(sender, message, { file, time })) return;
    this.#receiveHasSend.asked += 1;
    this.#receiveHasSend.add(String(at), { kind: 'noSend', message: receives, events: [at] });
  }

  /**
   * Returns whether the sender's own log proves that it can't have sent this message. Server logs are filtered, sampled and
   * truncated, so a missing line alone proves little. There are two proofs: the sender still logs an earlier term after the
   * message arrived, or the message is a RequestVote for a term that the sender learned of from another node.
   */
  #isSendImpossible(sender: number, { type, term, received }: ImportedMessage, cluster: number): boolean {
    const last = this.#lastTerms.get(sender);
    const arrival = this.#trace.events.get(received ?? -1)?.time ?? Infinity;
    if (this.#clustersWithReset.has(cluster)) return false;
    if (type === 'RequestVote' && this.#learnedTerms.get(`${sender} ${term}`) === true) return true;
    return (last?.reported.term ?? Infinity) < (term ?? 0) && (last?.time ?? 0) > arrival + MAX_CLOCK_SKEW_MS;
  }
}
