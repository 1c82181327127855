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

import type { UnmergedImportedEvent, KeyedSendOrReceive } from './recorder.ts';

/** A sequence of events whose order is known to be correct, and which merging never reorders. */
export type EventStream = readonly UnmergedImportedEvent[];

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
  textOf: (event: UnmergedImportedEvent) => string,
  ageOf: (file: number) => number,
  onDuplicate: (event: UnmergedImportedEvent) => void,
): EventStream {
  const runs = splitWhere(events, (previous, event) => previous.file !== event.file || (event.time ?? 0) < (previous.time ?? 0));
  if (runs.length < 2) return events;
  const duplicates = findDuplicates(runs, textOf);
  for (const event of events) if (duplicates.has(event)) onDuplicate(event);
  const files = splitWhere(
    events.filter((event) => !duplicates.has(event)),
    (previous, event) => previous.file !== event.file,
  );
  const ranked = files.map((stream) => ({
    strand: stream,
    first: stream[0]?.time ?? 0,
    last: stream.at(-1)?.time ?? 0,
    age: ageOf(stream[0]?.file ?? 0),
    term: stream.find(({ reported }) => typeof reported.term === 'number')?.reported.term ?? 0,
  }));
  ranked.sort((a, b) => a.first - b.first || a.last - b.last || b.age - a.age || a.term - b.term);
  return sortByTime(
    ranked.map(({ strand }) => strand),
    () => 0,
  ).map(({ event }) => event);
}

/** Splits `events` into runs, starting a new run wherever `isCut` is true for two neighbours. */
function splitWhere(events: EventStream, isCut: (previous: UnmergedImportedEvent, event: UnmergedImportedEvent) => boolean): EventStream[] {
  const runs: UnmergedImportedEvent[][] = [];
  events.forEach((event, i) => {
    const previous = events[i - 1];
    if (previous === undefined || isCut(previous, event)) runs.push([event]);
    else runs.at(-1)?.push(event);
  });
  return runs;
}

/**
 * Returns the events that duplicate a line of another run, that is, have the same time and text. A node can really log the same
 * line twice within a second, so a line is kept as many times as any single run has it. The longest run loses no events.
 */
function findDuplicates(
  runs: readonly EventStream[],
  textOf: (event: UnmergedImportedEvent) => string,
): ReadonlySet<UnmergedImportedEvent> {
  // Compare the text only of lines whose time occurs in several runs, because fetching the text means decoding the line again.
  const onlyRun = new Map<number | null, EventStream | null>();
  for (const run of runs) for (const { time } of run) onlyRun.set(time, onlyRun.has(time) && onlyRun.get(time) !== run ? null : run);
  const duplicates = new Set<UnmergedImportedEvent>();
  const keptCounts = new Map<string, number>();
  for (const run of runs.toSorted((a, b) => b.length - a.length)) {
    const seen = new Map<string, number>();
    for (const event of run) {
      if (onlyRun.get(event.time) !== null) continue;
      const key = `${event.time} ${textOf(event)}`;
      const count = (seen.get(key) ?? 0) + 1;
      seen.set(key, count);
      if (count > (keptCounts.get(key) ?? 0)) keptCounts.set(key, count);
      else duplicates.add(event);
    }
  }
  return duplicates;
}

interface PlacedEvent {
  readonly event: UnmergedImportedEvent;
  readonly stream: number;
  readonly at: number;
  readonly time: number;
}

/**
 * Sorts the events of all streams by time. Each event counts with the highest time so far in its stream, so a clock that steps
 * backwards can't move a line in front of earlier lines.
 */
function sortByTime(streams: readonly EventStream[], tie: (a: UnmergedImportedEvent, b: UnmergedImportedEvent) => number): PlacedEvent[] {
  const placed: PlacedEvent[] = [];
  streams.forEach((events, stream) => {
    let time = -Number.MAX_VALUE;
    events.forEach((event, at) => {
      time = Math.max(time, event.time ?? time);
      placed.push({ event, stream, at, time });
    });
  });
  return placed.sort((a, b) => a.time - b.time || tie(a.event, b.event));
}

/**
 * Merges streams of imported events (usually one per node) into one list. Each stream keeps its order, a receive comes after its
 * send, and all other events are ordered by timestamp.
 * @param messageOf the result of `pairSendsWithReceives`
 * @param tie orders events that have equal times
 */
export function mergeEventStreams(
  streams: readonly EventStream[],
  messageOf: Int32Array,
  tie: (a: UnmergedImportedEvent, b: UnmergedImportedEvent) => number,
): UnmergedImportedEvent[] {
  if (streams.length < 2) return [...(streams[0] ?? [])];
  const placed = sortByTime(streams, tie);
  const sendings = new Map<number, PlacedEvent>();
  for (const each of placed) for (const endpoint of each.event.sends) sendings.set(endpoint, each);
  const merged: UnmergedImportedEvent[] = [];
  const next = new Int32Array(streams.length);
  const isWaiting = new Uint8Array(streams.length);
  const isDone = ({ stream, at }: PlacedEvent): boolean => at < (next[stream] ?? 0);
  const pending: PlacedEvent[] = [];
  for (const each of placed) {
    pending.push(each);
    for (let goal = pending.at(-1); goal !== undefined; goal = pending.at(-1)) {
      const { stream } = goal;
      const event = isDone(goal) ? undefined : streams[stream]?.[next[stream] ?? 0];
      isWaiting[stream] = event === undefined ? 0 : 1;
      if (event === undefined) {
        pending.pop();
        continue;
      }
      const sending = event.receives === null ? undefined : sendings.get(messageOf[event.receives] ?? -1);
      // Emit the send first, unless its stream is already waiting. That would be a cycle, which only a wrong line can cause.
      if (sending !== undefined && !isDone(sending) && isWaiting[sending.stream] === 0) pending.push(sending);
      else {
        merged.push(event);
        next[stream] = (next[stream] ?? 0) + 1;
      }
    }
  }
  return merged;
}

/**
 * Matches each logged receipt of a message with its logged send. Endpoints (sends and receipts) with equal keys are paired in
 * order, the oldest first. Returns an array that maps each endpoint's index to the endpoint that represents its message: the
 * matching send if there is one, else the endpoint itself.
 */
export function pairSendsWithReceives(streams: readonly EventStream[], endpoints: readonly KeyedSendOrReceive[]): Int32Array {
  const messageOf = new Int32Array(endpoints.length).map((_, i) => i);
  const streamAt = new Int32Array(endpoints.length);
  const byKey = new Map<string, { readonly sent: number[]; readonly arrived: number[] }>();
  const add = (endpoint: number, stream: number, end: 'sent' | 'arrived'): void => {
    const key = endpoints[endpoint]?.key ?? '';
    let ends = byKey.get(key);
    if (ends === undefined) byKey.set(key, (ends = { sent: [], arrived: [] }));
    ends[end].push(endpoint);
    streamAt[endpoint] = stream;
  };
  streams.forEach((events, stream) => {
    for (const { sends, receives } of events) {
      for (const endpoint of sends) add(endpoint, stream, 'sent');
      if (receives !== null) add(receives, stream, 'arrived');
    }
  });
  for (const { sent, arrived } of byKey.values()) {
    if (endpoints[sent[0] ?? arrived[0] ?? 0]?.isAmbiguous === true && (sent.length !== 1 || arrived.length !== 1)) continue;
    let next = 0;
    for (const arrival of arrived) {
      const first = sent[next];
      // A send that is logged later in the same stream can't have caused this receive.
      if (first !== undefined && (streamAt[first] !== streamAt[arrival] || first < arrival)) next += 1;
      // Surplus receives share the last send, since a network may deliver a message twice.
      const sending = sent[next - 1];
      if (sending !== undefined) messageOf[arrival] = sending;
    }
  }
  return messageOf;
}
