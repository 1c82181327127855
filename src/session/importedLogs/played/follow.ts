/**
 * A scenario in which our nodes follow what logs tell: the same nodes stand in the same terms, the same win, and who was down
 * or cut off there is so here. Our core decides every vote, so each election is looked at when it is over: from the first on that
 * came out otherwise, nothing is followed.
 */
import { finish } from '../../../base/pieces.ts';
import { lastIndex, lastTerm } from '../../../raft/log.ts';
import type { NodeId, Term } from '../../../raft/types.ts';
import { isUpToDate } from '../../../raft/upToDate.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { scenarioPieces } from '../../../scenarios/runner.ts';
import { kindsOnly } from '../../../scenarios/decodedScenario.ts';
import type { ObservedNode } from '../../../trace/event.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import { SCENARIO_VERSION, type ScenarioDocument, type StepDocument } from '../../../trace/scenario.ts';
import { createInlineWorld } from '../../engine/inlineWorld.ts';
import type { NodeNumber, ToldElection, ToldStory } from './electionsFromLogs.ts';

export interface Followed {
  /** Without any text. */
  readonly document: ScenarioDocument;
  /** For each election that is followed the step with which it is over, writes and returns included. */
  readonly ends: readonly number[];
  /** For each election when its votes are in, and nothing has followed yet. */
  readonly counted: readonly VirtualMs[];
  /**
   * For each election those who led and had given up by themselves, as CheckQuorum has it. A leader of the paper leads on until
   * it hears of a later term, so here they restart, which leaves them with the same term and log.
   */
  readonly resigned: readonly (readonly NodeNumber[])[];
  /** Of the entries of a term so many are written here at most. */
  readonly writes: number;
  /** Why the next one isn't; null: all that the story has are followed. */
  readonly stopped: Deviation | null;
}

export type Deviation =
  /** Too few are up and in reach, or others are members than it seems. */
  | 'noMajority'
  /** Somebody whose vote was needed has the longer log. */
  | 'refused'
  /** Its term is past that one. */
  | 'laterTerm'
  /** No line tells of so many terms before it. */
  | 'gap'
  /** Somebody wins who didn't. */
  | 'wins';

export function followed(story: ToldStory): Followed {
  let count = story.elections.length;
  let stopped: Followed['stopped'] = null;
  for (;;) {
    const { document, checks, unwritten, ...told } = written(story, count);
    const found = unwritten ?? firstDeviation(document, story, checks);
    if (found === null) return { document, ...told, writes: WRITTEN_MAX, stopped };
    stopped = found.why;
    count = found.election;
  }
}

/** Virtual ms: to see what has changed; for the votes to be asked for, and to come; for an entry to be everywhere; for a heartbeat to reach who is back. */
const WAITS = { change: 60, asked: 15, counted: 65, written: 40, back: 160 } as const;
/** So long before the next step an election is over. */
const SEEN_MS = 20;
/** As etcd has it. */
const HEARTBEAT_MS = 100;
const LATENCY_MS = 10;
/** In terms of which nothing is told a candidate stands again and again, up to so many times. */
const GAP_MAX = 50;
/** More entries of a term show nothing new. */
const WRITTEN_MAX = 3;

interface WrittenScenario extends Pick<Followed, 'document' | 'ends' | 'counted' | 'resigned'> {
  /** For each election the step after which its votes are counted. */
  readonly checks: readonly number[];
  /** The first election that can't even begin. */
  readonly unwritten: Deviating | null;
}

interface Deviating {
  readonly election: number;
  readonly why: Deviation;
}

function written(story: ToldStory, count: number): WrittenScenario {
  const writer = new ScenarioWriter(story);
  const elections = story.elections.slice(0, count);
  let unwritten: Deviating | null = null;
  for (const [i, election] of elections.entries()) {
    const why = writer.election(election);
    if (why !== null) {
      unwritten = { election: i, why };
      break;
    }
  }
  const { steps, checks, ends, counted, resigned } = writer;
  // While the story lasts, nobody's timer runs out but those that it tells of.
  const timeout = 500 * Math.ceil(writer.time / 500 + 1);
  const before = (story.elections[0]?.term ?? 1) - 1;
  const document: ScenarioDocument = {
    version: SCENARIO_VERSION,
    seed: 1,
    cluster: {
      nodes: story.nodes.map((id) => (before === 0 ? id : { id, term: before })),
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
  readonly resigned: NodeNumber[][] = [];
  time: VirtualMs = 0;
  readonly #ids: readonly NodeId[];
  readonly #terms: Term[];
  #down = new Set<NodeNumber>();
  #cut = new Set<NodeNumber>();
  /** Who takes itself for the leader. */
  readonly #leaders = new Set<NodeNumber>();

  constructor({ nodes, elections }: ToldStory) {
    this.#ids = nodes;
    this.#terms = nodes.map(() => (elections[0]?.term ?? 1) - 1);
  }

  /** Gives why nobody can stand in this term as it is told; null: it is written. */
  election({ term, candidates, hasWinner, isHandedOver, down, unheard, written }: ToldElection): Deviation | null {
    const from = this.steps.length;
    this.#turn(new Set(down.map(({ node }) => node)));
    this.#separate(new Set(unheard.map(({ node }) => node)));
    const resigned = candidates.filter((node) => this.#leaders.delete(node));
    for (const node of resigned) this.steps.push({ crash: this.#id(node) }, { restart: this.#id(node) });
    if (this.steps.length > from) this.#wait('change');
    if (candidates.some((node) => this.#termOf(node) >= term)) return 'laterTerm';
    if (candidates.some((node) => term - this.#termOf(node) > GAP_MAX)) return 'gap';
    const [winner = -1] = candidates;
    const leader = [...this.#leaders].find((node) => this.#isInReach(node));
    if (isHandedOver && leader !== undefined && this.#termOf(winner) === term - 1)
      this.steps.push({ transfer: { from: this.#id(leader), to: this.#id(winner) } });
    else
      for (const node of candidates) for (let own = this.#termOf(node); own < term; own += 1) this.steps.push({ campaign: this.#id(node) });
    this.#wait('asked');
    const voters = this.#ids.flatMap((_, node) => (this.#isInReach(node) && !candidates.includes(node) ? [node] : []));
    if (!hasWinner && voters.length > 0)
      this.steps.push({ drop: { type: 'RequestVoteReply', from: voters.map((node) => this.#id(node)) } });
    this.#wait('counted');
    this.checks.push(this.steps.length);
    this.counted.push(this.time - SEEN_MS);
    this.resigned.push(resigned);
    this.#hear(term);
    if (hasWinner) {
      this.#leaders.add(winner);
      for (let i = 1; i <= Math.min(written, WRITTEN_MAX); i += 1) {
        this.steps.push({ propose: { to: this.#id(winner), set: ['x', `${term}.${i}`] } });
        this.#wait('written');
      }
    }
    const [wasDown, wasCut] = [this.#down.size, this.#cut.size];
    this.#turn(new Set(down.flatMap(({ node, back }) => (back === null ? [node] : []))));
    this.#separate(new Set(unheard.flatMap(({ node, heard }) => (heard === null ? [node] : []))));
    if (this.#down.size < wasDown || this.#cut.size < wasCut) {
      this.#wait('back');
      if (hasWinner) this.#hear(term, winner);
    }
    this.ends.push(this.steps.length);
    return null;
  }

  /** Crashes and restarts until just these are down. */
  #turn(down: Set<NodeNumber>): void {
    for (const node of this.#down) if (!down.has(node)) this.steps.push({ restart: this.#id(node) });
    for (const node of down) {
      if (!this.#down.has(node)) this.steps.push({ crash: this.#id(node) });
      this.#leaders.delete(node);
    }
    this.#down = down;
  }

  /** Cuts these off from the others. */
  #separate(cut: Set<NodeNumber>): void {
    if (cut.size === this.#cut.size && [...cut].every((node) => this.#cut.has(node))) return;
    const groups = [false, true].map((isCut) => this.#ids.filter((_, node) => cut.has(node) === isCut));
    this.steps.push(cut.size === 0 ? { heal: true } : { partition: groups });
    this.#cut = cut;
  }

  #isInReach(node: NodeNumber): boolean {
    return !this.#down.has(node) && !this.#cut.has(node);
  }

  /** @param leader the only one who leads on */
  #hear(term: Term, leader?: NodeNumber): void {
    this.#terms.forEach((_, node) => {
      if (!this.#isInReach(node)) return;
      this.#terms[node] = term;
      if (node !== leader) this.#leaders.delete(node);
    });
  }

  #termOf(node: NodeNumber): Term {
    return this.#terms[node] ?? 0;
  }

  #id(node: NodeNumber): NodeId {
    return this.#ids[node] ?? '';
  }

  #wait(what: keyof typeof WAITS): void {
    this.steps.push({ run: WAITS[what] });
    this.time += WAITS[what];
  }
}

/** Plays it, and holds every election against the story. */
function firstDeviation(document: ScenarioDocument, story: ToldStory, checks: readonly number[]): Deviating | null {
  const scenario = decodeScenario(JSON.stringify(document));
  const world = createInlineWorld(scenario.setup);
  let found: Deviating | null = null;
  const look = (step: number): void => {
    const election = checks.indexOf(step);
    const told = story.elections[election];
    if (told === undefined || found !== null) return;
    const why = deviation(told, story.nodes, world.simulation.observed);
    if (why !== null) found = { election, why };
  };
  finish(scenarioPieces(scenario, world, kindsOnly, look));
  return found;
}

function deviation(
  { term, candidates, hasWinner, down, unheard }: ToldElection,
  nodes: readonly NodeId[],
  observed: readonly ObservedNode[],
): Deviation | null {
  if (!hasWinner) return observed.some(({ node }) => node?.role === 'leader' && node.currentTerm === term) ? 'wins' : null;
  const first = observed.find(({ id }) => id === nodes[candidates[0] ?? -1])?.node;
  if (first?.role === 'leader' && first.currentTerm === term) return null;
  const away = [...down, ...unheard].map(({ node }) => nodes[node]);
  const refuses = ({ id, node }: ObservedNode): boolean =>
    node !== null &&
    first !== null &&
    first !== undefined &&
    !away.includes(id) &&
    lastTerm(node.log) < term &&
    !isUpToDate(lastTerm(first.log), lastIndex(first.log), lastTerm(node.log), lastIndex(node.log));
  return observed.some(refuses) ? 'refused' : 'noMajority';
}
