/** Other systems' logs, once they are read: lines, what each tells, and what was known by then. */
import { type Known, KnownNode } from '../../importers/known.ts';
import type { LogViolation } from '../../importers/checks/checkVerdict.ts';
import { textOf } from '../../importers/lines.ts';
import type { ForeignEvent, ForeignMessage, ForeignTrace } from '../../importers/trace.ts';
import type { LineRef } from '../../importers/lineRef.ts';
import { decodeBytes } from './decodeBytes.ts';
import type { ReadLogs } from './readerProtocol.ts';

export class ForeignLogs {
  readonly read: ReadLogs;
  /** For each file its events, in the order of its lines. */
  readonly eventsOf: readonly Int32Array[];
  /** The same in the order in which they happened. */
  readonly #happened: readonly Int32Array[];
  /** For each file the lines that tell something, ascending. */
  readonly #told: readonly Int32Array[];
  readonly #violated: ReadonlyMap<string, LineOfViolation>;
  #known: { readonly nodes: KnownNode[]; count: number };

  constructor(read: ReadLogs) {
    this.read = read;
    const lists = read.trace.files.map((): number[] => []);
    read.trace.events.forEach(({ file }, i) => lists[file]?.push(i));
    this.#happened = lists.map((list) => Int32Array.from(list));
    this.eventsOf = lists.map((list) => Int32Array.from(list.sort((a, b) => (this.event(a)?.line ?? 0) - (this.event(b)?.line ?? 0))));
    this.#told = toldLines(read.trace);
    this.#violated = violatedLines(read);
    this.#known = this.#nothing();
  }

  event(at: number | null): ForeignEvent | null {
    return this.read.trace.events[at ?? -1] ?? null;
  }

  lineCount(file: number): number {
    return Math.max(0, (this.read.trace.files[file]?.lineStarts.length ?? 1) - 1);
  }

  /** The number of the first line that was read. */
  firstLine(file: number): number {
    return this.read.trace.files[file]?.firstLine ?? 1;
  }

  lastLine(file: number): number {
    return this.firstLine(file) + this.lineCount(file) - 1;
  }

  /** As it stands in the file. */
  text({ file, line }: LineRef): string {
    const [info, bytes] = [this.read.trace.files[file], this.read.texts[file]];
    return info === undefined || bytes === undefined ? '' : textOf(info, bytes, line, decodeBytes);
  }

  /** The first event that the line tells of; null: none. */
  eventAt({ file, line }: LineRef): number | null {
    const events = this.eventsOf[file];
    const at = events?.[this.#firstFrom(file, line)];
    return at !== undefined && this.event(at)?.line === line ? at : null;
  }

  toldLines(file: number): Int32Array {
    return this.#told[file] ?? new Int32Array();
  }

  /** How many lines before `line` tell something. */
  toldBefore(file: number, line: number): number {
    return countBelow(this.toldLines(file), line, (each) => each);
  }

  tells({ file, line }: LineRef): boolean {
    return this.toldLines(file)[this.toldBefore(file, line)] === line;
  }

  /** What a violation has to do with the line: it is broken there, or rests on it; null: nothing. */
  violationAt({ file, line }: LineRef): LineOfViolation | null {
    return this.#violated.get(`${file} ${line}`) ?? null;
  }

  /** null: unknown. */
  termAt(event: number | null): number | null {
    const term = this.read.terms[event ?? -1] ?? -1;
    return term < 0 ? null : term;
  }

  /** The message that a line is about: the one that came, or the first that left. */
  messageOf({ receives, sends }: ForeignEvent): ForeignMessage | null {
    // A node that decides on a request tells of its answer.
    return this.read.trace.messages[sends[0] ?? receives ?? -1] ?? null;
  }

  /** The line of another file that was the last to tell something by then; its first if none had. */
  placeIn(file: number, place: LineRef): LineRef {
    if (file === place.file) return place;
    const events = this.#happened[file] ?? new Int32Array();
    const before = countBelow(events, this.momentAt(place) + 1, (each) => each);
    return { file, line: this.event(events[before - 1] ?? null)?.line ?? this.firstLine(file) };
  }

  /** The last event up to and with the line: in the order of all files, what is known at the line goes up to there. -1: none. */
  momentAt({ file, line }: LineRef): number {
    return this.eventsOf[file]?.[this.#firstFrom(file, line + 1) - 1] ?? -1;
  }

  /** The event next to a line, in the order of all files; null: there is none. */
  nextTo(place: LineRef, step: -1 | 1): number | null {
    const at = this.eventAt(place);
    const from = at ?? this.momentAt(place) + (step < 0 ? 1 : 0);
    const line = this.event(at);
    // Several events of one line are one step.
    for (let next = from + step; ; next += step) {
      const event = this.event(next);
      if (event === null) return null;
      if (event.file !== line?.file || event.line !== line.line) return this.eventAt(event);
    }
  }

  /** What is known of every lane once event `moment` has been read. */
  knownAt(moment: number): readonly Known[] {
    if (moment + 1 < this.#known.count) this.#known = this.#nothing();
    const { nodes } = this.#known;
    for (; this.#known.count <= moment; this.#known.count += 1) {
      const event = this.event(this.#known.count);
      if (event !== null) nodes[event.lane]?.add(event);
    }
    return nodes.map(({ role, term, vote, commit, leader, voters, tally, log }) => ({
      role,
      term,
      vote,
      commit,
      leader,
      voters,
      tally,
      log: { last: log.last, terms: new Map(log.terms) },
    }));
  }

  #nothing(): { readonly nodes: KnownNode[]; count: number } {
    return { nodes: this.read.trace.lanes.map(() => new KnownNode()), count: 0 };
  }

  /** Among a file's events, the place of the first at `line` or later. */
  #firstFrom(file: number, line: number): number {
    return countBelow(this.eventsOf[file] ?? new Int32Array(), line, (event) => this.event(event)?.line ?? 0);
  }
}

/** How many of an ascending list are below `limit`. */
function countBelow(list: Int32Array, limit: number, valueOf: (each: number) => number): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (valueOf(list[middle] ?? 0) < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

function toldLines({ files, events, operations }: ForeignTrace): Int32Array[] {
  const lists = files.map(() => new Set<number>());
  const add = (place: LineRef | null): void => void (place === null || lists[place.file]?.add(place.line));
  events.forEach(add);
  for (const { asked, answered } of operations) [asked, answered].forEach(add);
  return lists.map((list) => Int32Array.from(list).toSorted());
}

type LineOfViolation = 'breaks' | 'supports';

/** Of those violations that were kept. An answer that no order explains is broken by itself, two votes by each other. */
function violatedLines({ trace, verdicts }: Pick<ReadLogs, 'trace' | 'verdicts'>): Map<string, LineOfViolation> {
  const lines = new Map<string, LineOfViolation>();
  for (const found of verdicts.flatMap((verdict) => (verdict.result === 'violated' ? verdict.found : []))) {
    const places = linesOf(trace, found);
    places.forEach(({ file, line }, i) => {
      const breaks = found.kind !== 'notLinearizable' || i === places.length - 1;
      if (breaks || !lines.has(`${file} ${line}`)) lines.set(`${file} ${line}`, breaks ? 'breaks' : 'supports');
    });
  }
  return lines;
}

/** The lines that a violation rests on, in the order of what happened. */
export function linesOf({ events, operations }: ForeignTrace, found: LogViolation): LineRef[] {
  if (found.kind !== 'notLinearizable') return found.events.flatMap((event) => events[event] ?? []);
  return found.history.part
    .flatMap((id) => operations[id] ?? [])
    .flatMap(({ asked, answered }) => (answered === null ? [asked] : [asked, answered]));
}
