/**
 * What the logs of another system tell of its elections, so that a run here can follow them: term by term who stood, who won,
 * who was down and who didn't hear of it. What no line says outright is told apart as a guess.
 */
import type { NodeId, Term } from '../../../raft/types.ts';
import type { ForeignTrace, Lane, Life } from '../../../importers/foreignTrace.ts';
import { NODE_ID_MAX } from '../../../trace/inputLimits.ts';
import type { TimeAxis } from '../axis.ts';

/** A node by its place in `ToldStory.nodes`. */
export type NodeNumber = number;

export interface ToldElection {
  readonly term: Term;
  /** The winner first. */
  readonly candidates: readonly NodeNumber[];
  readonly hasWinner: boolean;
  /** The event that says so, or in which the first of them stood. */
  readonly at: number;
  /** The leader before has asked the winner to stand. */
  readonly isHandedOver: boolean;
  readonly down: readonly Down[];
  /** Those that heard nothing of this term, or only later. */
  readonly unheard: readonly { readonly node: NodeNumber; readonly heard: number | null }[];
  /** Entries that clients wrote in this term, as far as lines tell. */
  readonly written: number;
}

/** A node that was down when the term began. */
export interface Down {
  readonly node: NodeNumber;
  /** How its process ended; `file`: no line of it follows, and nobody heard of it again. */
  readonly end: Life['end'] | 'unborn';
  /** Where it started again within this term. */
  readonly back: number | null;
}

export interface ToldStory {
  readonly nodes: readonly NodeId[];
  /** By term. */
  readonly elections: readonly ToldElection[];
  /** Elections that are left out: more than can be told. */
  readonly before: number;
  readonly after: number;
  /** Two nodes lead this term, which no correct Raft does; later ones aren't told. */
  readonly twoLeaders: { readonly term: Term; readonly at: number } | null;
}

/** A story has no more chapters than somebody would read. */
const ELECTIONS_MAX = 20;
/** Who hears of a leader later than this was cut off. A heartbeat takes a tenth of it. */
const LATE_MS = 1000;

interface LogsRead {
  readonly trace: ForeignTrace;
  /** For each event the term of its node after it; -1: unknown. */
  readonly terms: Int32Array;
  readonly axis: TimeAxis;
}

/** @param moment the story is of the elections around this event. null: no line says who stood. */
export function toldStory({ trace, terms, axis }: LogsRead, cluster: number, moment: number): ToldStory | null {
  const logs = new ClusterLogs(trace, terms, axis.of === 'time', cluster);
  const all = logs.terms();
  const wrong = all.findIndex(({ led }) => led.size > 1);
  const lawful = wrong < 0 ? all : all.slice(0, wrong);
  if (all.length === 0) return null;
  const reached = lawful.filter(({ at }) => at <= moment).length;
  const to = Math.min(lawful.length, Math.max(ELECTIONS_MAX, reached));
  const from = Math.max(0, to - ELECTIONS_MAX);
  const twoLeaders = wrong >= 0 && to === wrong ? { term: all[wrong]?.term ?? 0, at: [...(all[wrong]?.led.values() ?? [])][1] ?? 0 } : null;
  return {
    nodes: logs.names(),
    elections: lawful.slice(from, to).map((report, i) => logs.election(report, all[from + i + 1]?.began ?? Infinity)),
    before: from,
    after: lawful.length - to,
    twoLeaders,
  };
}

/** Who stood in one term, and who led it, each since which event. */
interface TermReport {
  readonly term: Term;
  readonly stood: ReadonlyMap<NodeNumber, number>;
  readonly led: ReadonlyMap<NodeNumber, number>;
  readonly began: number;
  /** It was won; or else it began. */
  readonly at: number;
}

/** Of a long name its end, which differs sooner. */
function nameOf(called: string): NodeId {
  const name = called.replace(/\p{C}/gu, '').trim();
  return name.length > NODE_ID_MAX ? `…${name.slice(1 - NODE_ID_MAX).trim()}` : name;
}

/** One cluster's part of the logs. */
class ClusterLogs {
  readonly #trace: ForeignTrace;
  readonly #terms: Int32Array;
  readonly #isTimed: boolean;
  readonly #resolution: number;
  readonly #ids: NodeId[];
  readonly #numbers: ReadonlyMap<NodeId, NodeNumber>;
  /** For each node its lane; none: no file is its own. */
  readonly #lanes: readonly (Lane | undefined)[];
  readonly #events: readonly number[];
  /** For each node the last event of each of its lives. */
  readonly #lastOfLife: readonly (readonly number[])[];
  /** The highest index at which lines know an entry of each term; term 0: before the first. */
  readonly #ends = new Map<Term, number>();
  /** For each node when another heard of it last. */
  readonly #lastHeard: readonly number[];

  constructor(trace: ForeignTrace, terms: Int32Array, isTimed: boolean, cluster: number) {
    this.#trace = trace;
    this.#terms = terms;
    this.#isTimed = isTimed;
    this.#resolution = isTimed ? Math.max(...trace.files.map((file) => file.resolution)) : 1;
    const isOurs = trace.lanes.map((lane) => lane.cluster === cluster);
    this.#events = trace.events.flatMap(({ lane }, i) => (isOurs[lane] === true ? [i] : []));
    const messages = trace.messages.filter(({ sent, received }) => isOurs[trace.events[sent ?? received ?? -1]?.lane ?? -1] === true);
    this.#ids = [
      ...new Set([
        ...trace.lanes.flatMap(({ node }, i) => (isOurs[i] === true ? [node] : [])),
        ...messages.flatMap(({ from, to }) => [from, to]),
      ]),
    ];
    this.#numbers = new Map(this.#ids.map((id, node) => [id, node]));
    const lanes = new Map(trace.lanes.flatMap((lane, i) => (isOurs[i] === true ? [[lane.node, lane]] : [])));
    this.#lanes = this.#ids.map((id) => lanes.get(id));
    const lastOfLife = this.#lanes.map((): number[] => []);
    for (const i of this.#events) {
      const node = this.#numbers.get(trace.lanes[trace.events[i]?.lane ?? -1]?.node ?? '') ?? -1;
      const [lives, last] = [this.#lanes[node]?.lives, lastOfLife[node]];
      if (lives === undefined || last === undefined) continue;
      if (lives[last.length]?.from === i) last.push(i);
      else last[last.length - 1] = i;
    }
    this.#lastOfLife = lastOfLife;
    for (const i of this.#events) {
      const log = trace.events[i]?.says.log;
      if (log?.from === 1 && typeof log.terms[0] === 'number') this.#ends.set(0, 0);
      log?.terms.forEach((term, k) => {
        if (term !== null) this.#ends.set(term, Math.max(this.#ends.get(term) ?? 0, log.from + k));
      });
    }
    const lastHeard = new Map<NodeId, number>();
    for (const { from, received } of messages) if (received !== null) lastHeard.set(from, Math.max(lastHeard.get(from) ?? -1, received));
    this.#lastHeard = this.#ids.map((id) => lastHeard.get(id) ?? -1);
  }

  /** As the logs’ files are called, or the nodes in them, if that may be a name here and tells them apart. */
  names(): NodeId[] {
    const called = [this.#ids.map((id, i) => this.#lanes[i]?.label ?? id), this.#ids].map((names) => names.map(nameOf));
    return (
      called.find((names) => new Set(names).size === names.length && names.every((name) => name !== '' && !(name in {}))) ??
      this.#ids.map((_, i) => `S${i + 1}`)
    );
  }

  /** By term. */
  terms(): TermReport[] {
    const found = new Map<Term, { stood: Map<NodeNumber, number>; led: Map<NodeNumber, number> }>();
    const add = (what: 'stood' | 'led', term: Term, node: NodeNumber, at: number): void => {
      const report = found.get(term) ?? { stood: new Map(), led: new Map() };
      found.set(term, report);
      if (!report[what].has(node)) report[what].set(node, at);
    };
    this.#lanes.forEach((lane, node) => {
      for (const { role, term, from } of lane?.spans ?? []) {
        if (term !== null && (role === 'candidate' || role === 'leader')) add(role === 'leader' ? 'led' : 'stood', term, node, from);
      }
    });
    // Whose own file ends too soon, or isn't there, may be the leader in the eyes of others.
    for (const i of this.#events) {
      const { leader } = this.#trace.events[i]?.says ?? {};
      if (typeof leader !== 'string') continue;
      const [node, term] = [this.#numbers.get(leader), this.#terms[i] ?? -1];
      if (node !== undefined && term > 0 && (found.get(term)?.led.size ?? 0) === 0) add('led', term, node, i);
    }
    return [...found]
      .map(([term, { stood, led }]) => {
        const began = Math.min(...stood.values(), ...led.values());
        return { term, stood, led, began, at: [...led.values()][0] ?? began };
      })
      .toSorted((a, b) => a.term - b.term);
  }

  /** @param until where the next election begins */
  election({ term, stood, led, began, at }: TermReport, until: number): ToldElection {
    const candidates = [...new Set([...led.keys(), ...stood.keys()])];
    const others = this.#ids.flatMap((_, node) => (candidates.includes(node) ? [] : [node]));
    const down = others.flatMap((node) => this.#downAt(node, { began, at, until }) ?? []);
    const up = others.filter((node) => !down.some((each) => each.node === node));
    return {
      term,
      candidates,
      hasWinner: led.size > 0,
      at,
      isHandedOver: led.size > 0 && this.#isAsked(candidates[0] ?? -1, began),
      down,
      unheard: up.flatMap((node) => this.#unheard(node, term, at, until) ?? []),
      written: this.#written(term),
    };
  }

  /** How many entries of a term lines know of, but for the one that a leader begins with. */
  #written(term: Term): number {
    let before = -1;
    for (const [other, last] of this.#ends) if (other < term) before = Math.max(before, last);
    return before < 0 ? 0 : Math.max(0, (this.#ends.get(term) ?? 0) - before - 1);
  }

  /** Whether the winner was told to stand at once. */
  #isAsked(winner: NodeNumber, began: number): boolean {
    return this.#trace.messages.some(
      ({ type, to, received }) =>
        type === 'TimeoutNow' &&
        to === this.#ids[winner] &&
        received !== null &&
        received <= began &&
        this.#timeOf(began) - this.#timeOf(received) < LATE_MS,
    );
  }

  /** null: it was up, or nobody knows. */
  #downAt(node: NodeNumber, { began, at, until }: { readonly began: number; readonly at: number; readonly until: number }): Down | null {
    const lives = this.#lanes[node]?.lives ?? [];
    const lastOf = (life: number): number => this.#lastOfLife[node]?.[life] ?? -1;
    const isOver = ({ until: end }: Life, life: number): boolean =>
      lastOf(life) < began && (!this.#isTimed || end.time === null || end.time < this.#timeOf(began));
    // Who just has no line yet may be up. Whole seconds tell nothing of what happened within one.
    const isAhead = ({ from }: Life): boolean =>
      from > at && this.#trace.events[from]?.kind === 'start' && this.#timeOf(from) - this.#timeOf(at) >= this.#resolution;
    if (lives.length === 0 || lives.some((life, i) => !isOver(life, i) && !isAhead(life))) return null;
    const before = lives.findLastIndex((life) => !isAhead(life));
    const end = lives[before]?.end ?? 'unborn';
    // Its lines end, but it goes on, or may do so without a word.
    if (end === 'file' && ((this.#lastHeard[node] ?? -1) > began || !this.#writesAsFollower(node))) return null;
    const next = lives[before + 1]?.from ?? Infinity;
    return { node, end, back: next < until ? next : null };
  }

  /** null: it heard of the term as soon as others, or nobody knows. */
  #unheard(node: NodeNumber, term: Term, at: number, until: number): ToldElection['unheard'][number] | null {
    const spans = this.#lanes[node]?.spans ?? [];
    if (!this.#writesAsFollower(node) || spans.some((span) => span.term === null)) return null;
    const heard = spans.find((span) => (span.term ?? 0) >= term)?.from ?? Infinity;
    if (heard >= until) return { node, heard: null };
    return this.#isTimed && this.#timeOf(heard) - this.#timeOf(at) > LATE_MS + this.#resolution ? { node, heard } : null;
  }

  /** Some programs write nothing when they follow: then silence means nothing. */
  #writesAsFollower(node: NodeNumber): boolean {
    return this.#lanes[node]?.spans.some(({ role }) => role === 'follower') === true;
  }

  #timeOf(event: number): number {
    return this.#isTimed ? (this.#trace.events[event]?.time ?? 0) : event;
  }
}
