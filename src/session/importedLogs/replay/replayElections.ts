/**
 * Builds a scenario that replays the elections from imported logs on simulated nodes. The same nodes campaign in the same terms,
 * and nodes that were down or partitioned in the logs are crashed or partitioned here too.
 *
 * The scenario only sets up each election. The playground's own Raft decides every vote, so the result can differ from the logs.
 * The scenario is therefore run, and each result is compared with the logs. For example, if the logged winner of the third
 * election gets no majority here, the scenario is rebuilt with only the first two, and the reason is reported.
 */
import { runToCompletion } from '../../../base/resumable.ts';
import { isJoint } from '../../../raft/configAt.ts';
import { lastIndex, lastTerm } from '../../../raft/log.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import { isLogUpToDate } from '../../../raft/upToDate.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { runScenarioResumable } from '../../../scenarios/runner.ts';
import { minimalFailureReasonFormatter } from '../../../scenarios/decodedScenario.ts';
import type { ReadonlyNodeView } from '../../../trace/event.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import { SCENARIO_VERSION, type ScenarioDocument, type StepDocument } from '../../../trace/scenario.ts';
import { createSameThreadSimulation } from '../../engine/inlineWorld.ts';
import type { LoggedNodeIndex, LoggedElection, LoggedElectionHistory } from './electionsFromLogs.ts';

/** A scenario that replays logged elections, with the positions of those elections in it. */
export interface ElectionReplay {
  /** The scenario, without any narration. */
  readonly document: ScenarioDocument;
  /** For each replayed election, the number of steps after which it is over, including its writes and the return of absent nodes. */
  readonly ends: readonly number[];
  /** For each election, a time at which its votes have arrived and nothing else has happened yet. */
  readonly counted: readonly VirtualMs[];
  /**
   * For each election, the candidates that were still leaders here, but had stepped down by themselves in the logs, as with
   * CheckQuorum. In the paper's Raft a leader continues until it sees a higher term, so they are restarted instead, which keeps
   * their term and log.
   */
  readonly resigned: readonly (readonly LoggedNodeIndex[])[];
  /** The maximum number of entries that the scenario writes per term. */
  readonly writes: number;
  /** The reason why the next election couldn't be replayed. Null if all elections were. */
  readonly stopped: ElectionReplayDeviation | null;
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
  let count = history.elections.length;
  let stopped: ElectionReplay['stopped'] = null;
  for (;;) {
    const { document, checks, unwritten, ...logged } = writeScenario(history, count);
    const found = unwritten ?? firstDeviation(document, history, checks, logged.ends);
    if (found === null) return { document, ...logged, writes: MAX_WRITES_PER_TERM, stopped };
    stopped = found.why;
    count = found.election;
  }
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

interface DraftScenario extends Pick<ElectionReplay, 'document' | 'ends' | 'counted' | 'resigned'> {
  /** For each election, the step after which its result is checked. */
  readonly checks: readonly number[];
  /** The first election that couldn't even be set up. */
  readonly unwritten: DeviatingElection | null;
}

interface DeviatingElection {
  readonly election: number;
  readonly why: ElectionReplayDeviation;
}

function writeScenario(history: LoggedElectionHistory, count: number): DraftScenario {
  const writer = new ScenarioWriter(history);
  const elections = history.elections.slice(0, count);
  let unwritten: DeviatingElection | null = null;
  for (const [i, election] of elections.entries()) {
    const why = writer.addElection(election);
    if (why !== null) {
      unwritten = { election: i, why };
      break;
    }
  }
  const { steps, checks, ends, counted, resigned } = writer;
  // Make the election timeout longer than the scenario, so that only the logged elections happen.
  const timeout = 500 * Math.ceil(writer.time / 500 + 1);
  const before = (history.elections[0]?.term ?? 1) - 1;
  const voters = history.nodes.filter((_, node) => history.elections[0]?.voters.includes(node) ?? true);
  const document: ScenarioDocument = {
    version: SCENARIO_VERSION,
    seed: 1,
    cluster: {
      nodes: history.nodes.map((id) => (before === 0 ? id : { id, term: before })),
      ...(voters.length < history.nodes.length && { voters }),
      options: { electionTimeoutMs: [timeout, 2 * timeout], heartbeatMs: HEARTBEAT_MS },
    },
    network: { mode: 'timed', latencyMs: [LATENCY_MS, LATENCY_MS] },
    steps,
  };
  return { document, checks, ends, counted, resigned, unwritten };
}

class ScenarioWriter {
  readonly steps: StepDocument[] = [];
  readonly checks: number[] = [];
  readonly ends: number[] = [];
  readonly counted: VirtualMs[] = [];
  readonly resigned: LoggedNodeIndex[][] = [];
  time: VirtualMs = 0;
  readonly #ids: readonly NodeId[];
  readonly #terms: Term[];
  #voters: readonly LoggedNodeIndex[] = [];
  #down = new Set<LoggedNodeIndex>();
  #partitioned = new Set<LoggedNodeIndex>();
  /** The nodes that consider themselves leader. */
  readonly #leaders = new Set<LoggedNodeIndex>();

  constructor({ nodes, elections }: LoggedElectionHistory) {
    this.#ids = nodes;
    this.#terms = nodes.map(() => (elections[0]?.term ?? 1) - 1);
  }

  /** Appends the steps for one election. Returns null on success, or the reason why its candidates can't campaign in that term. */
  addElection(election: LoggedElection): ElectionReplayDeviation | null {
    const { term, candidates, hasWinner, isHandedOver, isForced, down, unheard, written } = election;
    this.#voters = election.voters;
    const from = this.steps.length;
    this.#setDown(new Set(down.map(({ node }) => node)));
    this.#setPartitioned(new Set(unheard.map(({ node }) => node)));
    const resigned = candidates.filter((node) => this.#leaders.delete(node));
    for (const node of resigned) this.steps.push({ crash: this.#id(node) }, { restart: this.#id(node) });
    const [winner = -1] = candidates;
    const id = this.#id(winner);
    if (isForced) this.steps.push({ crash: id }, { recover: { node: id, voters: [id] } }, { restart: id });
    if (this.steps.length > from) this.#wait('change');
    if (candidates.some((node) => this.#termOf(node) >= term)) return 'laterTerm';
    if (candidates.some((node) => term - this.#termOf(node) > MAX_TERM_GAP)) return 'gap';
    const leader = [...this.#leaders].find((node) => this.#isReachable(node));
    if (isHandedOver && leader !== undefined && this.#termOf(winner) === term - 1)
      this.steps.push({ transfer: { from: this.#id(leader), to: this.#id(winner) } });
    else
      for (const node of candidates) for (let own = this.#termOf(node); own < term; own += 1) this.steps.push({ campaign: this.#id(node) });
    this.#wait('asked');
    const voters = this.#ids.flatMap((_, node) => (this.#isReachable(node) && !candidates.includes(node) ? [node] : []));
    if (!hasWinner && voters.length > 0)
      this.steps.push({ drop: { type: 'RequestVoteReply', from: voters.map((node) => this.#id(node)) } });
    this.#wait('counted');
    this.checks.push(this.steps.length);
    this.counted.push(this.time - ELECTION_MARGIN_MS);
    this.resigned.push(resigned);
    this.#spreadTerm(term);
    if (hasWinner) {
      this.#leaders.add(winner);
      for (let i = 1; i <= Math.min(written, MAX_WRITES_PER_TERM); i += 1) {
        this.steps.push({ propose: { to: this.#id(winner), set: ['x', `${term}.${i}`] } });
        this.#wait('written');
      }
    }
    const [wasDown, wasCut] = [this.#down.size, this.#partitioned.size];
    this.#setDown(new Set(down.flatMap(({ node, back }) => (back === null ? [node] : []))));
    this.#setPartitioned(new Set(unheard.flatMap(({ node, heard }) => (heard === null ? [node] : []))));
    if (this.#down.size < wasDown || this.#partitioned.size < wasCut) {
      this.#wait('back');
      if (hasWinner) this.#spreadTerm(term, winner);
    }
    this.#changeVoters(election);
    this.ends.push(this.steps.length);
    return null;
  }

  #changeVoters(election: LoggedElection): void {
    const { nextVoters, term } = election;
    const [leader = -1] = election.candidates;
    if (nextVoters === null) return;
    const down = this.#down;
    // etcd adds a voter that isn't running yet, but here it has to catch up first.
    this.#setDown(new Set([...down].filter((node) => this.#voters.includes(node) || !nextVoters.includes(node))));
    this.steps.push({ change: { via: this.#id(leader), voters: nextVoters.map((node) => this.#id(node)) } });
    this.#wait('voters');
    this.#voters = nextVoters;
    this.#spreadTerm(term, leader);
    if (!nextVoters.includes(leader)) this.#leaders.delete(leader);
    this.#setDown(down);
  }

  /** Crashes and restarts nodes so that exactly these are down. */
  #setDown(down: Set<LoggedNodeIndex>): void {
    for (const node of this.#down) if (!down.has(node)) this.steps.push({ restart: this.#id(node) });
    for (const node of down) {
      if (!this.#down.has(node)) this.steps.push({ crash: this.#id(node) });
      this.#leaders.delete(node);
    }
    this.#down = down;
  }

  /** Partitions exactly these nodes from the others. */
  #setPartitioned(cut: Set<LoggedNodeIndex>): void {
    if (cut.size === this.#partitioned.size && [...cut].every((node) => this.#partitioned.has(node))) return;
    const groups = [false, true].map((isCut) => this.#ids.filter((_, node) => cut.has(node) === isCut));
    this.steps.push(cut.size === 0 ? { heal: true } : { partition: groups });
    this.#partitioned = cut;
  }

  #isReachable(node: LoggedNodeIndex): boolean {
    return this.#voters.includes(node) && !this.#down.has(node) && !this.#partitioned.has(node);
  }

  /**
   * Notes that all reachable nodes have moved to `term`.
   * @param leader the only reachable node that remains leader
   */
  #spreadTerm(term: Term, leader?: LoggedNodeIndex): void {
    this.#terms.forEach((_, node) => {
      if (!this.#isReachable(node)) return;
      this.#terms[node] = term;
      if (node !== leader) this.#leaders.delete(node);
    });
  }

  #termOf(node: LoggedNodeIndex): Term {
    return this.#terms[node] ?? 0;
  }

  #id(node: LoggedNodeIndex): NodeId {
    return this.#ids[node] ?? '';
  }

  #wait(what: keyof typeof WAITS): void {
    this.steps.push({ run: WAITS[what] });
    this.time += WAITS[what];
  }
}

/** Runs the scenario, and returns the first election whose result differs from the logs, or null if none does. */
function firstDeviation(
  document: ScenarioDocument,
  history: LoggedElectionHistory,
  checks: readonly number[],
  ends: readonly number[],
): DeviatingElection | null {
  const scenario = decodeScenario(JSON.stringify(document));
  const world = createSameThreadSimulation(scenario.setup);
  let found: DeviatingElection | null = null;
  const checkStep = (step: number): void => {
    const ended = history.elections[ends.indexOf(step)];
    if (ended !== undefined && !hasChangedVoters(ended, history.nodes, world.simulation.observed))
      found ??= { election: ends.indexOf(step), why: 'votersUnchanged' };
    const election = checks.indexOf(step);
    const logged = history.elections[election];
    if (logged === undefined || found !== null) return;
    const why = compareElection(logged, history.nodes, world.simulation.observed);
    if (why !== null) found = { election, why };
  };
  runToCompletion(runScenarioResumable(scenario, world, minimalFailureReasonFormatter, checkStep));
  return found;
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

function compareElection(
  { term, candidates, hasWinner, down, unheard }: LoggedElection,
  nodes: readonly NodeId[],
  observed: readonly ReadonlyNodeView[],
): ElectionReplayDeviation | null {
  if (!hasWinner) return observed.some(({ node }) => node?.role === 'leader' && node.currentTerm === term) ? 'wins' : null;
  const first = observed.find(({ id }) => id === nodes[candidates[0] ?? -1])?.node;
  if (first?.role === 'leader' && first.currentTerm === term) return null;
  const away = [...down, ...unheard].map(({ node }) => nodes[node]);
  const refuses = ({ id, node }: ReadonlyNodeView): boolean =>
    node !== null &&
    first !== null &&
    first !== undefined &&
    !away.includes(id) &&
    lastTerm(node.log) < term &&
    !isLogUpToDate(lastTerm(first.log), lastIndex(first.log), lastTerm(node.log), lastIndex(node.log));
  return observed.some(refuses) ? 'refused' : 'noMajority';
}
