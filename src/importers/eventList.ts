/** Reads the events of imported logs, which are stored in typed columns with one row per event. */
import { EVENT_KINDS, type ImportedEvent, type ImportedEventKind, type LoggedNodeState, type SourcePositions } from './importedEvent.ts';
import { NumberColumn, sortedIndexes } from './numberColumn.ts';

/** The fields of all events of an import, in the order in which they were parsed. */
export interface EventColumns {
  file: Int32Array;
  line: Int32Array;
  /** NaN stands for null. */
  time: Float64Array;
  lane: Int32Array;
  /** Indexes into `EVENT_KINDS`. */
  kind: Uint8Array;
  /** Indexes into `details`. */
  detail: Int32Array;
  /** -1 stands for null. */
  receives: Int32Array;
  /** Where each row's part of `sends` ends. It starts where that of the previous row ends. */
  sendsEnd: Int32Array;
  sends: Int32Array;
  readonly details: EventDetails[];
}

/** The fields of an event that aren't numbers. Many events share one such object. */
export interface EventDetails {
  readonly reported: LoggedNodeState;
  readonly source: SourcePositions | undefined;
}

type EventTest = (event: ImportedEvent, index: number) => unknown;

const NO_SENDS: readonly number[] = [];

/** Builds the event in one row. */
function eventInRow(columns: EventColumns, row: number): ImportedEvent {
  const { reported, source } = columns.details[columns.detail[row] as number] as EventDetails;
  const time = columns.time[row] as number;
  const receives = columns.receives[row] as number;
  return {
    file: columns.file[row] as number,
    line: columns.line[row] as number,
    time: Number.isNaN(time) ? null : time,
    lane: columns.lane[row] as number,
    kind: EVENT_KINDS[columns.kind[row] as number] as ImportedEventKind,
    reported,
    sends: sendsInRow(columns, row),
    receives: receives < 0 ? null : receives,
    source,
  };
}

export const firstSendOfRow = ({ sendsEnd }: EventColumns, row: number): number => (row === 0 ? 0 : (sendsEnd[row - 1] as number));

function sendsInRow(columns: EventColumns, row: number): readonly number[] {
  const from = firstSendOfRow(columns, row);
  const count = (columns.sendsEnd[row] as number) - from;
  if (count === 0) return NO_SENDS;
  const sends = [columns.sends[from] as number];
  for (let i = 1; i < count; i += 1) sends.push(columns.sends[from + i] as number);
  return sends;
}

/**
 * A read-only list of events. Its methods work like an array's, with `get(i)` for `[i]`. Each access builds a new object, so compare
 * events by index, and keep indexes or lists rather than many events.
 */
export class EventList {
  readonly columns: EventColumns;
  /** The row of each event of this list. */
  readonly rows: Int32Array;

  constructor(columns: EventColumns, rows: Int32Array) {
    this.columns = columns;
    this.rows = rows;
  }

  get length(): number {
    return this.rows.length;
  }

  /** Returns undefined for an index outside the list, including a negative one. */
  get(index: number): ImportedEvent | undefined {
    return index >= 0 && index < this.rows.length ? this.#event(index) : undefined;
  }

  at(index: number): ImportedEvent | undefined {
    return this.get(index < 0 ? index + this.length : index);
  }

  /** Returns an event's line without building the event. `laneOf` does the same for its lane. */
  lineOf(index: number): number {
    return this.columns.line[this.rows[index] as number] as number;
  }

  laneOf(index: number): number {
    return this.columns.lane[this.rows[index] as number] as number;
  }

  [Symbol.iterator](): Iterator<ImportedEvent, undefined> {
    // A generator would be several times slower.
    let index = 0;
    return { next: () => (index < this.length ? { done: false, value: this.#event(index++) } : { done: true, value: undefined }) };
  }

  forEach(visit: (event: ImportedEvent, index: number) => void): void {
    for (let i = 0; i < this.length; i += 1) visit(this.#event(i), i);
  }

  map<T>(convert: (event: ImportedEvent, index: number) => T): T[] {
    return Array.from(this, convert);
  }

  flatMap<T>(convert: (event: ImportedEvent, index: number) => T | readonly T[]): T[] {
    return this.map(convert).flat() as T[];
  }

  findIndex(passes: EventTest): number {
    for (let i = 0; i < this.length; i += 1) if (passes(this.#event(i), i)) return i;
    return -1;
  }

  findLastIndex(passes: EventTest): number {
    for (let i = this.length - 1; i >= 0; i -= 1) if (passes(this.#event(i), i)) return i;
    return -1;
  }

  find(passes: EventTest): ImportedEvent | undefined {
    return this.get(this.findIndex(passes));
  }

  findLast(passes: EventTest): ImportedEvent | undefined {
    return this.get(this.findLastIndex(passes));
  }

  some(passes: EventTest): boolean {
    return this.findIndex(passes) >= 0;
  }

  every(passes: EventTest): boolean {
    return !this.some((event, i) => !passes(event, i));
  }

  filter(passes: EventTest): EventList {
    const rows = new Int32Array(this.length);
    let count = 0;
    for (let i = 0; i < this.length; i += 1) if (passes(this.#event(i), i)) rows[count++] = this.rows[i] as number;
    return count === this.length ? this : this.withRows(rows.slice(0, count));
  }

  slice(from: number, to?: number): EventList {
    return this.withRows(this.rows.subarray(from, to));
  }

  concat(others: readonly EventList[]): EventList {
    const rows = new Int32Array(others.reduce((sum, { length }) => sum + length, this.length));
    let at = 0;
    for (const list of [this, ...others]) {
      rows.set(list.rows, at);
      at += list.length;
    }
    return this.withRows(rows);
  }

  groupBy<K>(keyOf: (event: ImportedEvent) => K): Map<K, EventList> {
    const groups = new Map<K, NumberColumn<Int32Array>>();
    for (let i = 0; i < this.length; i += 1) {
      const key = keyOf(this.#event(i));
      let rows = groups.get(key);
      if (rows === undefined) groups.set(key, (rows = new NumberColumn(Int32Array)));
      rows.push(this.rows[i] as number);
    }
    return new Map(Array.from(groups, ([key, rows]) => [key, groups.size === 1 ? this : this.withRows(rows.trim())]));
  }

  /** Returns the events by ascending line number, or descending if `step` is -1. */
  sortedByLine(step: 1 | -1): EventList {
    const { line } = this.columns;
    return this.withRows(sortedIndexes(this.rows, (a, b) => step * ((line[a] as number) - (line[b] as number))));
  }

  withLineNumbers(lineOf: (event: ImportedEvent) => number): EventList {
    const line = this.columns.line.map((_, row) => lineOf(eventInRow(this.columns, row)));
    return new EventList({ ...this.columns, line }, this.rows);
  }

  /** Returns a list of other events of the same import. */
  withRows(rows: Int32Array): EventList {
    return new EventList(this.columns, rows);
  }

  #event(index: number): ImportedEvent {
    return eventInRow(this.columns, this.rows[index] as number);
  }
}
