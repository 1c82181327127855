/**
 * Builds a scenario that replays the elections from imported logs on simulated nodes. The same nodes campaign in the same terms,
 * and nodes that were down, frozen or cut off in the logs are crashed, paused or partitioned here.
 *
 * The scenario only sets up each election. The playground's own Raft decides every vote, so the result can differ from the logs.
 * Each step is therefore run as it is added, and each result is compared with the logs. For example, if the logged winner of the third
 * election gets no majority here, the scenario ends with that election, and the reason is reported.
 */
import { isJoint } from '../../../raft/configAt.ts';
import { lastIndex, lastTerm } from '../../../raft/log.ts';
import type { NodeId } from '../../../raft/types.ts';
import { isLogUpToDate } from '../../../raft/upToDate.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { runScenario } from '../../../scenarios/runner.ts';
import { minimalFailureReasonFormatter } from '../../../scenarios/decodedScenario.ts';
import type { ReadonlyNodeView } from '../../../trace/event.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import { SCENARIO_VERSION, type ScenarioDocument, type StepDocument } from '../../../trace/scenario.ts';
import { createSameThreadSimulation } from '../../engine/inlineWorld.ts';
import type { LoggedElection } from './clusterLogs.ts';
import type { LoggedNodeIndex } from './clusterNodes.ts';
import type { LoggedElectionHistory } from './electionsFromLogs.ts';
import { FAULT_OF } from './nodeAbsence.ts';
import type { AbsenceChange } from './scheduleAbsences.ts';

/** A scenario that replays logged elections, with the positions of those elections in it. */
export interface ElectionReplay {
  /** The scenario, without any narration. */
  readonly document: ScenarioDocument;
  /** For each replayed election, the number of steps after which it is over, including its writes and the return of absent nodes. */
  readonly ends: readonly number[];
  /** For each election, a time at which its votes have arrived and nothing else has happened yet. */
  readonly counted: readonly VirtualMs[];
  /** For each election. */
  readonly details: readonly ReplayDetails[];
  /** The number of elections that end as in the logs. If the next one's logged winner loses, the scenario shows that too. */
  readonly followedCount: number;
  /** The reason why the next election couldn't be replayed. Null if all elections were. */
  readonly stopped: ElectionReplayDeviation | null;
}

/** What the scenario does for one election that the logs don't show. */
export interface ReplayDetails {
  /**
   * The candidates that were still leaders here, but had stepped down by themselves in the logs, as with CheckQuorum. In the paper's
   * Raft a leader continues until it sees a higher term, so they are restarted instead, which keeps their term and log.
   */
  readonly resigned: readonly LoggedNodeIndex[];
  /** Why no node wins here. Null if one does. */
  readonly failure: ElectionFailure | null;
  /** The number of entries that the scenario writes. */
  readonly writes: number;
  /** The absent nodes that are back only for the change of voters. */
  readonly backBriefly: readonly LoggedNodeIndex[];
}

/** The reason why a replayed election has no winner, and the nodes that it concerns. */
export interface ElectionFailure {
  /** `droppedReplies`: a candidate would win, so the scenario drops the votes for it. */
  readonly kind: 'tooFewReachable' | 'logBehind' | 'splitVote' | 'droppedReplies';
  readonly nodes: readonly LoggedNodeIndex[];
}

/** The reason why a logged election can't be reproduced in the simulation. */
export type ElectionReplayDeviation =
  /** Too few nodes are up and reachable, or the real membership differs from what the logs suggest. */
  | 'noMajority'
  /** A node whose vote was needed has a more up-to-date log. */
  | 'refused'
  /** A candidate has already reached the election's term. */
  | 'laterTerm'
  /** The logs skip too many terms before this election. */
  | 'gap'
  /** A candidate wins an election that had no winner in the logs. */
  | 'wins'
  /** The winner couldn't commit the change of voters that the logs show in its term. */
  | 'votersUnchanged';

/** Returns a scenario that replays the logged elections, up to the first one that the simulation can't reproduce. */
export function replayElections(history: LoggedElectionHistory): ElectionReplay {
  const writer = new ScenarioWriter(history);
  let stopped: ElectionReplay['stopped'] = null;
  for (const election of history.elections) stopped ??= writer.addElection(election);
  const { ends, counted, details, followedCount } = writer;
  const reduced = stopped === null ? null : withFewerWrites(history, followedCount);
  const retry = reduced && replayElections(reduced);
  if (retry !== null && retry.followedCount > followedCount) return retry;
  const steps = writer.steps.slice(0, ends.at(-1) ?? 0);
  // Make the election timeout longer than the scenario, so that only the logged elections happen.
  const document = scenarioOf(history, steps, 500 * Math.ceil(writer.endTime / 500 + 1));
  return { document, ends, counted, details, followedCount, stopped };
}

/**
 * Entries can spread differently here than they did in the logs. If only that makes the winner at `index` lose, this leaves out the
 * last entries before it. Returns null if there are none, or the lines show that the winner was behind.
 */
function withFewerWrites(history: LoggedElectionHistory, index: number): LoggedElectionHistory | null {
  const { elections, isServerLog } = history;
  const last = elections.slice(0, index).findLast(({ replicated }) => replicated > 0);
  if (isServerLog || last === undefined || elections[index]?.isWinnerBehind === true) return null;
  return { ...history, elections: elections.map((each) => (each === last ? { ...each, replicated: 0 } : each)) };
}

/**
 * The waits in virtual ms: `change` to show a crash or partition, `asked` for vote requests to arrive, `counted` for the votes to
 * return, `written` for an entry to replicate, `back` for a heartbeat to reach a returning node, and `voters` for
 * new voters to catch up and their configuration to commit.
 */
const WAITS = { change: 60, asked: 15, counted: 65, written: 40, back: 160, voters: 400 } as const;
/** An election is over at least this long before the next step. */
const ELECTION_MARGIN_MS = 20;
/** The same as etcd's default. */
const HEARTBEAT_MS = 100;
const LATENCY_MS = 10;
/** A candidate reaches its logged term by campaigning once for each skipped term, up to this many times. */
const MAX_TERM_GAP = 50;
/** Writing more entries per term would show nothing new. */
const MAX_WRITES_PER_TERM = 3;
/** The election timeout while the scenario's length is unknown. No scenario is that long. */
const DRAFT_TIMEOUT_MS = 300_000;

function scenarioOf(
  { nodes, isServerLog, elections: [first] }: LoggedElectionHistory,
  steps: readonly StepDocument[],
  timeout: VirtualMs,
): ScenarioDocument {
  const term = (first?.term ?? 1) - 1;
  const voters = nodes.filter((_, node) => first?.voters.includes(node) ?? true);
  return {
    version: SCENARIO_VERSION,
    seed: 1,
    cluster: {
      nodes: nodes.map((id) => (term === 0 ? id : { id, term })),
      ...(voters.length < nodes.length && { voters }),
      options: { electionTimeoutMs: [timeout, 2 * timeout], heartbeatMs: HEARTBEAT_MS, noOpOnElection: isServerLog },
    },
    network: { mode: 'timed', latencyMs: [LATENCY_MS, LATENCY_MS] },
    steps,
  };
}

type Fault = (typeof FAULT_OF)[keyof typeof FAULT_OF];

class ScenarioWriter {
  readonly steps: StepDocument[] = [];
  readonly ends: number[] = [];
  readonly counted: VirtualMs[] = [];
  readonly details: ReplayDetails[] = [];
  followedCount = 0;
  /** The time at which the last reproduced election is over. */
  endTime: VirtualMs = 0;
  readonly #history: LoggedElectionHistory;
  readonly #world: ReturnType<typeof createSameThreadSimulation>;
  readonly #faults = new Map<LoggedNodeIndex, Fault>();

  constructor(history: LoggedElectionHistory) {
    this.#history = history;
    this.#world = createSameThreadSimulation(this.#decode([]).setup);
  }

  /** Appends the steps for one election and its term. Returns null on success, or else the reason why the result differs. */
  addElection(election: LoggedElection): ElectionReplayDeviation | null {
    const { term, candidates, hasWinner, isForced, voters, replicated } = election;
    const { simulation } = this.#world;
    const winner = this.#id(candidates[0] ?? -1);
    this.#apply(election.before);
    const resigned = isForced ? [] : candidates.filter((node) => this.#state(node)?.role === 'leader');
    for (const node of resigned) this.#add({ crash: this.#id(node) }, { restart: this.#id(node) });
    if (isForced) this.#add({ crash: winner }, { recover: { node: winner, voters: [winner] } }, { restart: winner });
    if (isForced || resigned.length > 0) this.#wait('change');
    if (candidates.some((node) => this.#termOf(node) >= term)) return 'laterTerm';
    if (candidates.some((node) => term - this.#termOf(node) > MAX_TERM_GAP)) return 'gap';
    this.#startElection(election);
    // A paused node would vote when it resumes.
    const paused = voters.filter((node) => this.#faults.get(node) === 'pause').map((node) => this.#id(node));
    if (!hasWinner && paused.length > 0 && candidates.some((node) => !this.#faults.has(node)))
      this.#add({ drop: { type: 'RequestVote', to: paused } });
    this.#wait('asked');
    const failure = hasWinner ? null : this.#explainFailure(election);
    if (failure?.kind === 'droppedReplies' && failure.nodes.length > 0)
      this.#add({ drop: { type: 'RequestVoteReply', from: failure.nodes.map((node) => this.#id(node)) } });
    this.#wait('counted');
    const deviation = this.#compare(election);
    const counted = simulation.now - ELECTION_MARGIN_MS;
    if (deviation !== null) {
      if (hasWinner) this.#endChapter(counted, { resigned, failure, writes: 0, backBriefly: [] });
      return deviation;
    }
    // The winner has caught up here, but hadn't in the logs.
    if (election.isWinnerBehind) return 'refused';
    // A leader changes the voters only once it has committed an entry of its term.
    const leastWrites = election.nextVoters === null || this.#history.isServerLog ? 0 : 1;
    const total = hasWinner ? Math.min(Math.max(leastWrites, replicated), MAX_WRITES_PER_TERM) : 0;
    const early = this.#write(election, 0, election.hasEarlyWrites ? Math.floor(total / 2) : 0);
    this.#apply(election.beforeWrites);
    const writes = this.#write(election, early, total);
    const backBriefly = this.#changeVoters(election);
    if (!hasChangedVoters(election, this.#history.nodes, simulation.observed)) return 'votersUnchanged';
    this.#apply(election.afterWrites);
    if (!hasWinner && this.#compare(election) !== null) return 'wins';
    this.#endChapter(counted, { resigned, failure, writes, backBriefly });
    this.followedCount += 1;
    return null;
  }

  #endChapter(counted: VirtualMs, details: ReplayDetails): void {
    this.counted.push(counted);
    this.details.push(details);
    this.ends.push(this.steps.length);
    this.endTime = this.#world.simulation.now;
  }

  /** Writes a term's entries after the first `done`, up to `total` or until its winner no longer leads. Returns the new count. */
  #write({ term, candidates: [winner = -1] }: LoggedElection, done: number, total: number): number {
    let count = done;
    for (; count < total && this.#state(winner)?.role === 'leader'; count += 1) {
      this.#add({ propose: { to: this.#id(winner), set: ['x', `${term}.${count + 1}`] } });
      this.#wait('written');
    }
    return count;
  }

  #startElection({ term, candidates, isHandedOver, voters }: LoggedElection): void {
    const [winner = -1] = candidates;
    const leader = voters.find((node) => this.#state(node)?.role === 'leader' && this.#reaches(winner, node));
    if (isHandedOver && leader !== undefined && this.#termOf(winner) === term - 1)
      this.#add({ transfer: { from: this.#id(leader), to: this.#id(winner) } });
    else for (const node of candidates) for (let own = this.#termOf(node); own < term; own += 1) this.#campaign(node);
  }

  /** The only voter wins each term that it skips, and has to step down before the next. */
  #campaign(node: LoggedNodeIndex): void {
    const id = this.#id(node);
    if (this.#state(node)?.role === 'leader') this.#add({ crash: id }, { restart: id });
    this.#add({ campaign: id });
  }

  /** Call it when the vote requests of an election without a logged winner have arrived. */
  #explainFailure({ term, candidates, voters }: LoggedElection): ElectionFailure {
    const isMajority = ({ length }: readonly LoggedNodeIndex[]): boolean => 2 * length > voters.length;
    const reachable = voters.filter((node) => candidates.some((each) => this.#reaches(each, node)));
    if (!isMajority(reachable)) return { kind: 'tooFewReachable', nodes: [] };
    const votersFor = (id: NodeId | null): LoggedNodeIndex[] =>
      reachable.filter((node) => this.#termOf(node) === term && this.#state(node)?.votedFor === id);
    const majority = candidates.map((node) => votersFor(this.#id(node))).find(isMajority);
    if (majority !== undefined) return { kind: 'droppedReplies', nodes: majority.filter((node) => !candidates.includes(node)) };
    const refusing = votersFor(null);
    return { kind: refusing.length > 0 ? 'logBehind' : 'splitVote', nodes: refusing };
  }

  /** Returns the absent nodes that were brought back for the change. */
  #changeVoters(election: LoggedElection): LoggedNodeIndex[] {
    const { nextVoters, candidates } = election;
    if (nextVoters === null) return [];
    const faults = new Map(this.#faults);
    const needed = this.#neededForChange(election, nextVoters);
    for (const node of needed) this.#setFault(node, undefined);
    if (needed.some((node) => election.voters.includes(node))) this.#wait('back');
    this.#add({ change: { via: this.#id(candidates[0] ?? -1), voters: nextVoters.map((node) => this.#id(node)) } });
    this.#wait('voters');
    for (const node of needed) this.#setFault(node, faults.get(node));
    return needed;
  }

  /**
   * etcd adds a voter that isn't running yet, but here it has to catch up first. A program's change may have been made in
   * steps or committed later, but here it needs a majority of the old and of the new voters at once. The next winner has to know of it.
   */
  #neededForChange({ term, voters }: LoggedElection, nextVoters: readonly LoggedNodeIndex[]): LoggedNodeIndex[] {
    const added = nextVoters.filter((node) => !voters.includes(node));
    if (this.#history.isServerLog) return added.filter((node) => this.#faults.get(node) === 'crash');
    const successor = this.#history.elections.find((each) => each.hasWinner && each.term > term)?.candidates.slice(0, 1) ?? [];
    const needed = new Set([...added, ...successor].filter((node) => this.#faults.has(node)));
    for (const list of [nextVoters, voters]) {
      const absent = list.filter((node) => this.#faults.has(node) && !needed.has(node));
      for (const node of absent.slice(Math.ceil(list.length / 2) - 1)) needed.add(node);
    }
    return [...needed];
  }

  #apply(changes: readonly AbsenceChange[]): void {
    changes.forEach(({ node, kind, isReturn, catchesUp }, i) => {
      this.#setFault(node, isReturn ? undefined : FAULT_OF[kind]);
      const next = changes[i + 1];
      if (!isReturn && next?.isReturn !== false) this.#wait('change');
      if (catchesUp && next?.catchesUp !== true) this.#wait('back');
    });
  }

  #setFault(node: LoggedNodeIndex, fault: Fault | undefined): void {
    const [old, id] = [this.#faults.get(node), this.#id(node)];
    if (fault === undefined) this.#faults.delete(node);
    else this.#faults.set(node, fault);
    if (old === 'partition' || fault === 'partition') {
      const cut = this.#history.nodes.filter((_, each) => this.#faults.get(each) === 'partition');
      const groups = [this.#history.nodes.filter((each) => !cut.includes(each)), ...cut.map((each) => [each])].filter(
        ({ length }) => length > 0,
      );
      this.#add(groups.length === 1 ? { heal: true } : { partition: groups });
    }
    if (old === 'crash') this.#add({ restart: id });
    if (old === 'pause' && fault !== 'crash') this.#add({ resume: id });
    if (fault === 'crash') this.#add({ crash: id });
    if (fault === 'pause') this.#add({ pause: id });
  }

  /** Returns whether a node's messages get an answer from another node. */
  #reaches(from: LoggedNodeIndex, to: LoggedNodeIndex): boolean {
    return !this.#faults.has(from) && !this.#faults.has(to);
  }

  #compare({ term, candidates, hasWinner, voters }: LoggedElection): ElectionReplayDeviation | null {
    const leads = (node: LoggedNodeIndex): boolean => this.#state(node)?.role === 'leader' && this.#termOf(node) === term;
    if (!hasWinner) return candidates.some(leads) ? 'wins' : null;
    const [winner = -1] = candidates;
    if (leads(winner)) return null;
    const own = this.#state(winner)?.log;
    const refuses = (node: LoggedNodeIndex): boolean => {
      const log = this.#state(node)?.log;
      if (own === undefined || log === undefined || !this.#reaches(winner, node)) return false;
      return lastTerm(log) < term && !isLogUpToDate(lastTerm(own), lastIndex(own), lastTerm(log), lastIndex(log));
    };
    return voters.some(refuses) ? 'refused' : 'noMajority';
  }

  #state(node: LoggedNodeIndex): ReadonlyNodeView['node'] {
    return this.#world.simulation.observed.find(({ id }) => id === this.#id(node))?.node ?? null;
  }

  #termOf(node: LoggedNodeIndex): number {
    return this.#state(node)?.currentTerm ?? 0;
  }

  #id(node: LoggedNodeIndex): NodeId {
    return this.#history.nodes[node] ?? '';
  }

  #wait(what: keyof typeof WAITS): void {
    this.#add({ run: WAITS[what] });
  }

  #add(...steps: StepDocument[]): void {
    this.steps.push(...steps);
    runScenario(this.#decode(steps), this.#world, minimalFailureReasonFormatter);
  }

  #decode(steps: readonly StepDocument[]): ReturnType<typeof decodeScenario> {
    return decodeScenario(JSON.stringify(scenarioOf(this.#history, steps, DRAFT_TIMEOUT_MS)));
  }
}

function hasChangedVoters(
  { candidates, nextVoters }: LoggedElection,
  nodes: readonly NodeId[],
  observed: readonly ReadonlyNodeView[],
): boolean {
  if (nextVoters === null) return true;
  const leader = observed.find(({ id }) => id === nodes[candidates[0] ?? -1])?.node ?? null;
  if (leader === null || leader.configIndex > leader.commitIndex || isJoint(leader.config)) return false;
  return nodes.every((id, node) => leader.config.voters.includes(id) === nextVoters.includes(node));
}
