/** Infers that a node was down or cut off from the lines that its log lacks. Nodes are indexes into the cluster's lanes. */
import type { ImportedNodeTimeline, ImportedTrace, LoggedNodeState, ProcessLifetime } from '../../../importers/importedTrace.ts';
import type { Term } from '../../../raft/types.ts';
import type { EventClock } from './eventClock.ts';
import { BETWEEN_EVENTS, type NodeAbsence } from './nodeAbsence.ts';
import type { ElectionTiming } from './placeAbsences.ts';

/** A node that hears of a leader later than this is assumed to have been partitioned. A heartbeat interval is a tenth of it. */
export const LATE_MS = 1000;
/** In a program's tests a vote request takes less than this, since the paper's shortest election timeout is 150 ms. */
const VOTE_REQUEST_MS = 100;

export type InferredAbsence = ElectionTiming['inferred'][number];

/** An election, with the events at which it `began`, was decided (`at`), and gave way to the next (`until`). */
interface ElectionEvents {
  readonly term: Term;
  readonly hasWinner: boolean;
  readonly began: number;
  readonly at: number;
  readonly until: number;
}

export class AbsenceInference {
  readonly #events: ImportedTrace['events'];
  readonly #lanes: readonly ImportedNodeTimeline[];
  readonly #clock: EventClock;
  readonly #hasReport: boolean;
  /** For each node, the last event of each of its process lifetimes. */
  readonly #lastEventOfLifetime: number[][] = [];
  /** For each node, the last event at which another node received a message from it. */
  readonly #lastHeard: number[] = [];
  /** Whether any line reports a `cut`. If so, a node without such a line was connected. */
  #logsCuts = false;

  /** @param hasReport true for a server's logs, whose report on the leaders has the members' states */
  constructor(events: ImportedTrace['events'], lanes: readonly ImportedNodeTimeline[], clock: EventClock, hasReport: boolean) {
    this.#events = events;
    this.#lanes = lanes;
    this.#clock = clock;
    this.#hasReport = hasReport;
  }

  /** Records the cluster's events, in order. */
  addEvent(node: number, at: number, { cut }: LoggedNodeState): void {
    this.#logsCuts ||= cut !== undefined;
    const last = (this.#lastEventOfLifetime[node] ??= []);
    if (this.#lanes[node]?.lives[last.length]?.from === at) last.push(at);
    else last[last.length - 1] = at;
  }

  addReceipt(sender: number, at: number): void {
    this.#lastHeard[sender] = Math.max(this.#lastHeard[sender] ?? -1, at);
  }

  /** Returns a program's crashes between two events that only a restart shows. Each is taken to follow the last sign of life. */
  unloggedCrashes(node: number, from: number, to: number): NodeAbsence[] {
    const lives = this.#lanes[node]?.lives ?? [];
    return lives.flatMap(({ end }, life) => {
      const [last, until] = [this.#lastEventOfLifetime[node]?.[life] ?? 0, lives[life + 1]?.from ?? -1];
      if (end !== 'restart' || until < from || last > to) return [];
      return { node, kind: 'down', certain: false, from: this.#lastSignOfLife(node, last, until) + BETWEEN_EVENTS, until };
    });
  }

  /** A node was alive when the term began in which it restarts. A leader was alive whenever another node joined its term. */
  #lastSignOfLife(node: number, lastEvent: number, restart: number): number {
    const own = this.#lanes[node]?.spans.findLast(({ from }) => from <= lastEvent);
    const savedTerm = this.#events.get(restart)?.reported.term;
    const isSign = ({ role, term, from }: ImportedNodeTimeline['spans'][number]): boolean =>
      from < restart &&
      term !== null &&
      (role === 'leader' ? term === savedTerm : own?.role === 'leader' && role === 'follower' && term === own.term) &&
      this.#events.get(from)?.kind !== 'start';
    return this.#lanes.reduce((last, { spans }) => Math.max(last, spans.findLast(isSign)?.from ?? 0), lastEvent);
  }

  /** Returns how a node was down during an election, or null if it was up or that is unknown. */
  downAt(node: number, { began, at, until }: ElectionEvents): InferredAbsence | null {
    const lives = this.#lanes[node]?.lives ?? [];
    const lastOf = (life: number): number => this.#lastEventOfLifetime[node]?.[life] ?? -1;
    const isOver = ({ until: end }: ProcessLifetime, life: number): boolean =>
      lastOf(life) < began && (!this.#clock.isTimed || end.time === null || end.time < this.#clock.timeOf(began));
    // A node that merely has no line yet may be up. Also, whole-second timestamps can't order events within a second.
    const isAhead = ({ from }: ProcessLifetime): boolean =>
      from > at && this.#events.get(from)?.kind === 'start' && this.#clock.timeOf(from) - this.#clock.timeOf(at) >= this.#clock.resolution;
    if (lives.length === 0 || lives.some((life, i) => !isOver(life, i) && !isAhead(life))) return null;
    const before = lives.findLastIndex((life) => !isAhead(life));
    const end = lives[before]?.end;
    // Its log ends, but others still hear from it, or it may be running without logging.
    if (end === 'file' && ((this.#lastHeard[node] ?? -1) > began || !this.#logsFollowerRole(node))) return null;
    // A program's stops and restarts are listed separately. If it logs its faults, a log that merely ends isn't one.
    const isCovered = end === 'file' ? this.#lanes.some(({ faults }) => faults.length > 0) : end !== undefined;
    if (!this.#hasReport && isCovered) return null;
    const next = lives[before + 1]?.from ?? Infinity;
    const kind = end === undefined ? 'notStarted' : end === 'file' ? 'logEnds' : 'down';
    return { node, kind, until: next < until ? this.#clock.positionOf(next) : Infinity };
  }

  /** Returns when a node heard of a term, if that was late or never. Returns null if it heard in time or that is unknown. */
  heardLate(node: number, { term, at, until, hasWinner }: ElectionEvents): InferredAbsence | null {
    const spans = this.#lanes[node]?.spans ?? [];
    if (this.#logsCuts || !this.#logsFollowerRole(node) || spans.some((span) => span.term === null)) return null;
    // A server's log may have been rotated since.
    if (this.#hasReport && (spans[0]?.from ?? 0) > at) return null;
    const span = spans.find((each) => (each.term ?? 0) >= term);
    const heard = span?.from ?? Infinity;
    if (heard >= until && span?.term !== term) return { node, kind: 'neverHears', until: Infinity };
    const limit = !this.#hasReport && !hasWinner ? VOTE_REQUEST_MS : LATE_MS;
    return this.#clock.isTimed && this.#clock.timeOf(heard) - this.#clock.timeOf(at) > limit + this.#clock.resolution
      ? { node, kind: 'hearsLate', until: this.#clock.positionOf(heard) }
      : null;
  }

  /** Returns whether a node ever logs being a follower. Some programs don't, and their silence then proves nothing. */
  #logsFollowerRole(node: number): boolean {
    return this.#lanes[node]?.spans.some(({ role }) => role === 'follower') === true;
  }
}
