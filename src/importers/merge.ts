// Merges the events of all log files into a single order, and builds each node's lane from the result.
//
// Sorting by timestamp isn't enough, because clocks differ between machines, step backwards, or have only whole seconds. The
// merged order therefore follows three rules, strongest first:
//
// 1. The events of one stream keep their order. A stream is usually one node's events: `buildNodeStream` joins its rotated files
//    and drops duplicate lines. A file that one process wrote for several nodes, such as a test's output, is a single stream.
// 2. A receive comes after its send. `pairMessageEndpoints` decides which two lines belong to the same message.
// 3. All other events are ordered by timestamp.
//
// `mergeStreams` visits the events in timestamp order. When it reaches a receive whose send hasn't been emitted yet, it first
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

import type { ForeignEvent, Lane, LaneSpan, Life } from './foreignTrace.ts';
import { KnownNode } from './known.ts';
import type { ForeignEventDraft, KeptLetter } from './recorder.ts';

/** A sequence of events whose order is known to be correct, and which merging never reorders. */
export type Strand = readonly ForeignEventDraft[];

/**
 * Combines one node's events into a single stream in the order in which the node logged them. The events may be spread over
 * rotated files, and may appear twice, either in overlapping files or within one file.
 * @param events the node's events file by file, in the order in which they were read
 * @param textOf returns an event's line without its wrapper
 * @param ageOf returns a file's rotation number; higher is older
 * @param onDuplicate is called for each event that is dropped as a duplicate
 */
export function strandOf(
  events: Strand,
  textOf: (event: ForeignEventDraft) => string,
  ageOf: (file: number) => number,
  repeated: (event: ForeignEventDraft) => void,
): Strand {
  const runs = cutWhere(events, (above, event) => above.file !== event.file || (event.time ?? 0) < (above.time ?? 0));
  if (runs.length < 2) return events;
  const copies = copiesIn(runs, textOf);
  for (const event of events) if (copies.has(event)) repeated(event);
  const files = cutWhere(
    events.filter((event) => !copies.has(event)),
    (above, event) => above.file !== event.file,
  );
  const ranked = files.map((strand) => ({
    strand,
    first: strand[0]?.time ?? 0,
    last: strand.at(-1)?.time ?? 0,
    age: ageOf(strand[0]?.file ?? 0),
    term: strand.find(({ says }) => typeof says.term === 'number')?.says.term ?? 0,
  }));
  ranked.sort((a, b) => a.first - b.first || a.last - b.last || b.age - a.age || a.term - b.term);
  return byTime(
    ranked.map(({ strand }) => strand),
    () => 0,
  ).map(({ event }) => event);
}

/** Splits `events` into runs, starting a new run wherever `isCut` is true for two neighbours. */
function cutWhere(events: Strand, isCut: (above: ForeignEventDraft, event: ForeignEventDraft) => boolean): Strand[] {
  const runs: ForeignEventDraft[][] = [];
  events.forEach((event, i) => {
    const above = events[i - 1];
    if (above === undefined || isCut(above, event)) runs.push([event]);
    else runs.at(-1)?.push(event);
  });
  return runs;
}

/**
 * Returns the events that duplicate a line of another run, that is, have the same time and text. A node can really log the same
 * line twice within a second, so a line is kept as many times as any single run has it. The longest run loses no events.
 */
function copiesIn(runs: readonly Strand[], textOf: (event: ForeignEventDraft) => string): ReadonlySet<ForeignEventDraft> {
  // Compare the text only of lines whose time occurs in several runs, because fetching the text means decoding the line again.
  const onlyRun = new Map<number | null, Strand | null>();
  for (const run of runs) for (const { time } of run) onlyRun.set(time, onlyRun.has(time) && onlyRun.get(time) !== run ? null : run);
  const copies = new Set<ForeignEventDraft>();
  const kept = new Map<string, number>();
  for (const run of runs.toSorted((a, b) => b.length - a.length)) {
    const seen = new Map<string, number>();
    for (const event of run) {
      if (onlyRun.get(event.time) !== null) continue;
      const key = `${event.time} ${textOf(event)}`;
      const count = (seen.get(key) ?? 0) + 1;
      seen.set(key, count);
      if (count > (kept.get(key) ?? 0)) kept.set(key, count);
      else copies.add(event);
    }
  }
  return copies;
}

interface PlacedEvent {
  readonly event: ForeignEventDraft;
  readonly strand: number;
  readonly at: number;
  readonly time: number;
}

/**
 * Sorts the events of all streams by time. Each event counts with the highest time so far in its stream, so a clock that steps
 * backwards can't move a line in front of earlier lines.
 */
function byTime(strands: readonly Strand[], tie: (a: ForeignEventDraft, b: ForeignEventDraft) => number): PlacedEvent[] {
  const placed: PlacedEvent[] = [];
  strands.forEach((events, strand) => {
    let time = -Number.MAX_VALUE;
    events.forEach((event, at) => {
      time = Math.max(time, event.time ?? time);
      placed.push({ event, strand, at, time });
    });
  });
  return placed.sort((a, b) => a.time - b.time || tie(a.event, b.event));
}

/**
 * Merges the streams into one list by the rules in the file header.
 * @param messageOf the result of `pairMessageEndpoints`
 * @param tie orders events that have equal times
 */
export function mergeEvents(
  strands: readonly Strand[],
  messageOf: Int32Array,
  tie: (a: ForeignEventDraft, b: ForeignEventDraft) => number,
): ForeignEventDraft[] {
  if (strands.length < 2) return [...(strands[0] ?? [])];
  const placed = byTime(strands, tie);
  const sendings = new Map<number, PlacedEvent>();
  for (const each of placed) for (const letter of each.event.sends) sendings.set(letter, each);
  const merged: ForeignEventDraft[] = [];
  const next = new Int32Array(strands.length);
  const isWaiting = new Uint8Array(strands.length);
  const isDone = ({ strand, at }: PlacedEvent): boolean => at < (next[strand] ?? 0);
  const wanted: PlacedEvent[] = [];
  for (const each of placed) {
    wanted.push(each);
    for (let goal = wanted.at(-1); goal !== undefined; goal = wanted.at(-1)) {
      const { strand } = goal;
      const event = isDone(goal) ? undefined : strands[strand]?.[next[strand] ?? 0];
      isWaiting[strand] = event === undefined ? 0 : 1;
      if (event === undefined) {
        wanted.pop();
        continue;
      }
      const sending = event.receives === null ? undefined : sendings.get(messageOf[event.receives] ?? -1);
      // Emit the send first, unless its stream is already waiting. That would be a cycle, which only a wrong line can cause.
      if (sending !== undefined && !isDone(sending) && isWaiting[sending.strand] === 0) wanted.push(sending);
      else {
        merged.push(event);
        next[strand] = (next[strand] ?? 0) + 1;
      }
    }
  }
  return merged;
}

/**
 * Matches each receive with its send. Endpoints with equal keys are paired in order, the oldest first. Returns an array that maps
 * each endpoint's index to the endpoint that represents its message: the matching send if there is one, else the endpoint itself.
 */
export function pairLetters(strands: readonly Strand[], letters: readonly KeptLetter[]): Int32Array {
  const messageOf = new Int32Array(letters.length).map((_, i) => i);
  const strandAt = new Int32Array(letters.length);
  const alike = new Map<string, { readonly sent: number[]; readonly arrived: number[] }>();
  const add = (letter: number, strand: number, end: 'sent' | 'arrived'): void => {
    const key = letters[letter]?.key ?? '';
    let ends = alike.get(key);
    if (ends === undefined) alike.set(key, (ends = { sent: [], arrived: [] }));
    ends[end].push(letter);
    strandAt[letter] = strand;
  };
  strands.forEach((events, strand) => {
    for (const { sends, receives } of events) {
      for (const letter of sends) add(letter, strand, 'sent');
      if (receives !== null) add(receives, strand, 'arrived');
    }
  });
  for (const { sent, arrived } of alike.values()) {
    if (letters[sent[0] ?? arrived[0] ?? 0]?.isVague === true && (sent.length !== 1 || arrived.length !== 1)) continue;
    let next = 0;
    for (const arrival of arrived) {
      const first = sent[next];
      // A send that is logged later in the same stream can't have caused this receive.
      if (first !== undefined && (strandAt[first] !== strandAt[arrival] || first < arrival)) next += 1;
      // Surplus receives share the last send, since a network may deliver a message twice.
      const sending = sent[next - 1];
      if (sending !== undefined) messageOf[arrival] = sending;
    }
  }
  return messageOf;
}

/** The working state of a lane while `buildLanes` divides it into process lifetimes, and those into spans of one role and term. */
interface OpenLane {
  readonly node: KnownNode;
  readonly spans: LaneSpan[];
  readonly lives: Life[];
  life: number | null;
  span: { readonly from: number; readonly role: LaneSpan['role']; readonly term: LaneSpan['term'] } | null;
  last: ForeignEvent | null;
}

/**
 * Builds each node's lane from the merged events, by working out its process lifetimes and its spans of one role and term.
 * @param named the lanes without `spans` and `lives`
 * @param endOf returns the last line that a process logged after its event `last`, and before the next process started at line
 * `start` (null if none did)
 */
export function makeLanes(
  named: readonly Omit<Lane, 'spans' | 'lives'>[],
  events: readonly ForeignEvent[],
  endOf: (last: ForeignEvent, start: number | null) => Life['until'],
): Lane[] {
  const lanes = named.map((): OpenLane => ({ node: new KnownNode(), spans: [], lives: [], life: null, span: null, last: null }));
  events.forEach((event, i) => {
    const lane = lanes[event.lane];
    if (lane === undefined) return;
    if (event.kind === 'start' && lane.last !== null) {
      const isSameFile = lane.last.file === event.file;
      endLife(lane, 'restart', endOf(lane.last, isSameFile ? event.line : null));
    }
    lane.node.add(event);
    lane.last = event;
    if (event.kind === 'stop') {
      endSpan(lane, i);
      endLife(lane, 'stop', { file: event.file, line: event.line, time: event.time });
      return;
    }
    lane.life ??= i;
    const { role, term } = lane.node;
    if (lane.span !== null && lane.span.role === role && lane.span.term === term) return;
    endSpan(lane, i);
    lane.span = { from: i, role, term };
  });
  for (const lane of lanes) if (lane.last !== null) endLife(lane, 'file', endOf(lane.last, null));
  return named.map((name, i) => ({ ...name, spans: lanes[i]?.spans ?? [], lives: lanes[i]?.lives ?? [] }));
}

function endSpan(lane: OpenLane, to: number | null): void {
  if (lane.span !== null) lane.spans.push({ role: lane.span.role, term: lane.span.term, from: lane.span.from, to });
  lane.span = null;
}

function endLife(lane: OpenLane, end: Life['end'], until: Life['until']): void {
  endSpan(lane, null);
  if (lane.life !== null) lane.lives.push({ from: lane.life, until, end });
  lane.life = null;
}
