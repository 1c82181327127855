// Merges the events of all log files into a single order.
//
// Sorting by timestamp isn't enough, because clocks differ between machines, step backwards, or have only whole seconds. The
// merged order therefore follows three rules, strongest first:
//
// 1. The events of one stream keep their order. A stream is usually one node's events: `orderNodeEvents` joins its rotated files
//    and drops duplicate lines. A file that one process wrote for several nodes, such as a test's output, is a single stream.
// 2. A receive comes after its send. `pairSendsWithReceives` decides which two lines belong to the same message.
// 3. All other events are ordered by timestamp.
//
// `mergeEventStreams` visits the events in timestamp order. When it reaches a receive whose send hasn't been emitted yet, it first
// emits the sender's stream up to that send, which may in turn pull other sends forward. In this example, n2's clock is 50 ms
// behind:
//
//   n1:  100 becomes candidate   110 sends RequestVote   130 receives the vote
//   n2:   70 receives RequestVote   72 sends its vote
//
//   by timestamp:   70   72  100  110  130    n2 answers a request that hasn't been sent
//   merged:        100  110   70   72  130
//
// Only the order changes: timestamps are never corrected. If streams wait for each other in a cycle, some line must be wrong, and
// the receive that closes the cycle is emitted before its send.

import { partitionPoint } from '../base/partitionPoint.ts';
import { type EventList, firstSendOfRow } from './eventList.ts';
import type { ImportedEvent } from './importedTrace.ts';
import { sortedIndexes } from './numberColumn.ts';
import type { KeyedSendOrReceive } from './recorder.ts';

/** A sequence of events whose order is known to be correct, and which merging never reorders. */
export type EventStream = EventList;

/**
 * Combines one node's events into a single stream in the order in which the node logged them. The events may be spread over
 * rotated files, and may appear twice, either in overlapping files or within one file.
 * @param events the node's events file by file, in the order in which they were read
 * @param textOf returns an event's line without its wrapper, such as a journald prefix
 * @param ageOf returns a file's rotation number; higher is older
 * @param onDuplicate is called for each event that is dropped as a duplicate
 */
export function orderNodeEvents(
  events: EventStream,
  textOf: (event: ImportedEvent) => string,
  ageOf: (file: number) => number,
  onDuplicate: (event: ImportedEvent) => void,
): EventStream {
  const runs = splitWhere(events, (previous, event) => previous.file !== event.file || (event.time ?? 0) < (previous.time ?? 0));
  if (runs.length < 2) return events;
  const duplicates = findDuplicates(runs, textOf);
  const isDuplicate = (_: ImportedEvent, i: number): boolean => duplicates.has(events.rows[i] ?? -1);
  events.filter(isDuplicate).forEach(onDuplicate);
  const files = splitWhere(
    events.filter((event, i) => !isDuplicate(event, i)),
    (previous, event) => previous.file !== event.file,
  );
  const ranked = files.map((stream) => ({
    strand: stream,
    first: stream.get(0)?.time ?? 0,
    last: stream.at(-1)?.time ?? 0,
    age: ageOf(stream.get(0)?.file ?? 0),
    term: stream.find(({ reported }) => typeof reported.term === 'number')?.reported.term ?? 0,
  }));
  ranked.sort((a, b) => a.first - b.first || a.last - b.last || b.age - a.age || a.term - b.term);
  const { rows, order } = sortByTime(
    ranked.map(({ strand }) => strand),
    () => 0,
  );
  return events.withRows(order.map((place) => rows[place] as number));
}

/** Splits `events` into runs, starting a new run wherever `isCut` is true for two neighbours. */
function splitWhere(events: EventStream, isCut: (previous: ImportedEvent, event: ImportedEvent) => boolean): EventStream[] {
  const runs: EventStream[] = [];
  let previous: ImportedEvent | undefined;
  let from = 0;
  events.forEach((event, i) => {
    if (previous !== undefined && isCut(previous, event)) {
      runs.push(events.slice(from, i));
      from = i;
    }
    previous = event;
  });
  if (from < events.length) runs.push(events.slice(from));
  return runs;
}

/**
 * Returns the rows that duplicate a line of another run, that is, have the same time and text. A node can really log the same
 * line twice within a second, so a line is kept as many times as any single run has it. The longest run loses no events.
 */
function findDuplicates(runs: readonly EventStream[], textOf: (event: ImportedEvent) => string): ReadonlySet<number> {
  // Compare the text only of lines whose time occurs in several runs, because fetching the text means decoding the line again.
  const onlyRun = new Map<number | null, EventStream | null>();
  for (const run of runs) for (const { time } of run) onlyRun.set(time, onlyRun.has(time) && onlyRun.get(time) !== run ? null : run);
  const duplicates = new Set<number>();
  const keptCounts = new Map<string, number>();
  for (const run of runs.toSorted((a, b) => b.length - a.length)) {
    const seen = new Map<string, number>();
    run.forEach((event, i) => {
      if (onlyRun.get(event.time) !== null) return;
      const key = `${event.time} ${textOf(event)}`;
      const count = (seen.get(key) ?? 0) + 1;
      seen.set(key, count);
      if (count > (keptCounts.get(key) ?? 0)) keptCounts.set(key, count);
      else duplicates.add(run.rows[i] as number);
    });
  }
  return duplicates;
}

/** The events of several streams. An event's place is its index when the streams are put one after another. */
interface PlacedEvents {
  /** By place. */
  readonly rows: Int32Array;
  readonly streamAt: Int32Array;
  /** The first place of each stream. */
  readonly starts: Int32Array;
  /** The places, sorted by time. */
  readonly order: Int32Array;
}

type RowComparison = (a: number, b: number) => number;

/**
 * Sorts the events of all streams by time. Each event counts with the highest time so far in its stream, so a clock that steps
 * backwards can't move a line in front of earlier lines.
 */
function sortByTime(streams: readonly EventStream[], tie: RowComparison): PlacedEvents {
  const count = streams.reduce((sum, { length }) => sum + length, 0);
  const [rows, streamAt, times, starts] = [
    new Int32Array(count),
    new Int32Array(count),
    new Float64Array(count),
    new Int32Array(streams.length),
  ];
  let place = 0;
  streams.forEach((events, stream) => {
    starts[stream] = place;
    rows.set(events.rows, place);
    streamAt.fill(stream, place, place + events.length);
    let latest = -Number.MAX_VALUE;
    for (const row of events.rows) {
      const time = events.columns.time[row] as number;
      if (time > latest) latest = time;
      times[place++] = latest;
    }
  });
  const order = sortedIndexes(
    rows.map((_, i) => i),
    (a, b) => (times[a] as number) - (times[b] as number) || tie(rows[a] as number, rows[b] as number),
  );
  return { rows, streamAt, starts, order };
}

/**
 * Merges streams of imported events (usually one per node) and returns their rows. Each stream keeps its order, a receive comes
 * after its send, and all other events are ordered by timestamp.
 * @param messageOf the result of `pairSendsWithReceives`
 * @param tie orders events that have equal times
 */
export function mergeEventStreams(streams: readonly EventStream[], messageOf: Int32Array, tie: RowComparison): Int32Array {
  const [first] = streams;
  if (first === undefined || streams.length === 1) return first?.rows ?? new Int32Array();
  const { columns } = first;
  const { rows, streamAt, starts: next, order } = sortByTime(streams, tie);
  const placeOfSend = new Int32Array(messageOf.length).fill(-1);
  rows.forEach((row, place) => {
    for (let i = firstSendOfRow(columns, row); i < (columns.sendsEnd[row] as number); i += 1)
      placeOfSend[columns.sends[i] as number] = place;
  });
  const merged = new Int32Array(rows.length);
  let count = 0;
  const isWaiting = new Uint8Array(streams.length);
  const isDone = (place: number): boolean => place < (next[streamAt[place] as number] as number);
  const pending: number[] = [];
  for (const place of order) {
    pending.push(place);
    for (let goal = pending.at(-1); goal !== undefined; goal = pending.at(-1)) {
      const stream = streamAt[goal] as number;
      isWaiting[stream] = isDone(goal) ? 0 : 1;
      if (isWaiting[stream] === 0) {
        pending.pop();
        continue;
      }
      const row = rows[next[stream] as number] as number;
      const receives = columns.receives[row] as number;
      const sending = receives < 0 ? -1 : (placeOfSend[messageOf[receives] as number] as number);
      // Emit the send first, unless its stream is already waiting. That would be a cycle, which only a wrong line can cause.
      if (sending >= 0 && !isDone(sending) && isWaiting[streamAt[sending] as number] === 0) pending.push(sending);
      else {
        merged[count++] = row;
        next[stream] = (next[stream] as number) + 1;
      }
    }
  }
  return merged;
}

/**
 * Matches each logged receipt of a message with its logged send. Endpoints (sends and receipts) with equal keys are paired in
 * order, the oldest first. Returns an array that maps each endpoint's index to the endpoint that represents its message: the
 * matching send if there is one, else the endpoint itself.
 * @param resetTimesOf returns the times at which a stream's server lost its term
 */
export function pairSendsWithReceives(
  streams: readonly EventStream[],
  endpoints: readonly KeyedSendOrReceive[],
  resetTimesOf: (stream: EventStream) => readonly number[],
): Int32Array {
  const messageOf = new Int32Array(endpoints.length).map((_, i) => i);
  const streamAt = new Int32Array(endpoints.length);
  const [timeOf, startedAt] = [new Float64Array(endpoints.length), new Float64Array(endpoints.length)];
  const byKey = new Map<string, { readonly sent: number[]; readonly arrived: number[] }>();
  const add = (endpoint: number, stream: number, end: 'sent' | 'arrived', time: number | null): void => {
    const key = endpoints[endpoint]?.key ?? '';
    let ends = byKey.get(key);
    if (ends === undefined) byKey.set(key, (ends = { sent: [], arrived: [] }));
    ends[end].push(endpoint);
    streamAt[endpoint] = stream;
    timeOf[endpoint] = time ?? NaN;
  };
  streams.forEach((events, stream) => {
    let started = NaN;
    for (const { sends, receives, kind, time } of events) {
      if (kind === 'start') started = time ?? NaN;
      for (const endpoint of sends) add(endpoint, stream, 'sent', time);
      if (receives === null) continue;
      add(receives, stream, 'arrived', time);
      startedAt[receives] = started;
    }
  });
  // A restored cluster repeats its terms. A send from before the receiver started gives way to a later one that fits.
  const isSuperseded = (arrival: number, send = -1, later = -1): boolean =>
    streamAt[send] !== streamAt[arrival] &&
    (timeOf[send] ?? NaN) < (startedAt[arrival] ?? NaN) &&
    (timeOf[later] ?? NaN) <= (timeOf[arrival] ?? NaN);
  // If the send before a restore isn't logged, an equal one after the restore must not stand in for it.
  const resetTimes: (readonly number[])[] = [];
  const isAfterReset = (arrival: number, send = -1): boolean => {
    const [stream, arrivedAt, sentAt] = [streamAt[arrival] ?? 0, timeOf[arrival] ?? NaN, timeOf[send] ?? NaN];
    const times = sentAt > arrivedAt ? (resetTimes[stream] ??= resetTimesOf(streams[stream] as EventStream)) : [];
    return (times[partitionPoint(times, (time) => time <= arrivedAt)] ?? Infinity) <= sentAt;
  };
  for (const { sent, arrived } of byKey.values()) {
    if (endpoints[sent[0] ?? arrived[0] ?? 0]?.isAmbiguous === true && (sent.length !== 1 || arrived.length !== 1)) continue;
    let next = 0;
    for (const arrival of arrived) {
      while (next + 1 < sent.length && isSuperseded(arrival, sent[next], sent[next + 1])) next += 1;
      const first = sent[next];
      if (isAfterReset(arrival, first)) continue;
      // A send that is logged later in the same stream can't have caused this receive.
      if (first !== undefined && (streamAt[first] !== streamAt[arrival] || first < arrival)) next += 1;
      // Surplus receives share the last send, since a network may deliver a message twice.
      const sending = sent[next - 1];
      if (sending !== undefined) messageOf[arrival] = sending;
    }
  }
  return messageOf;
}
