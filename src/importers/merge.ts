// One order for all events: each node's own, a receive after its send, and else by time.

import type { ForeignEvent, Lane, LaneSpan, Life } from './foreignTrace.ts';
import { KnownNode } from './known.ts';
import type { ForeignEventDraft, KeptLetter } from './recorder.ts';

/** Events whose order is trusted. */
export type Strand = readonly ForeignEventDraft[];

/**
 * The events of one node in its own order, though they stand in rotated files, in copies, or twice in one file.
 * @param events file by file, as they were read
 * @param textOf an event's line without its wrapper
 * @param ageOf a file's number in a rotation: the higher, the older
 * @param repeated hears of each event that is left out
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

function cutWhere(events: Strand, isCut: (above: ForeignEventDraft, event: ForeignEventDraft) => boolean): Strand[] {
  const runs: ForeignEventDraft[][] = [];
  events.forEach((event, i) => {
    const above = events[i - 1];
    if (above === undefined || isCut(above, event)) runs.push([event]);
    else runs.at(-1)?.push(event);
  });
  return runs;
}

/** A node may write the same line twice within a second, so a line counts as often as one run has it. The longest run stays whole. */
function copiesIn(runs: readonly Strand[], textOf: (event: ForeignEventDraft) => string): ReadonlySet<ForeignEventDraft> {
  // Only lines whose time is in several runs are read again.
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

/** A clock that steps back doesn't bring a line before those that stand above it. */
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
 * @param messageOf for each letter the one that stands for its message
 * @param tie the order of events with equal times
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
      // Strands that wait for each other in a circle have a line that is wrong: then time decides.
      if (sending !== undefined && !isDone(sending) && isWaiting[sending.strand] === 0) wanted.push(sending);
      else {
        merged.push(event);
        next[strand] = (next[strand] ?? 0) + 1;
      }
    }
  }
  return merged;
}

/** Which arrival is of which sending. For each letter the one that stands for its message: its sending, else itself. */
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
      // What is written later in one strand wasn't sent before.
      if (first !== undefined && (strandAt[first] !== strandAt[arrival] || first < arrival)) next += 1;
      // More arrivals than sendings: a network may deliver twice.
      const sending = sent[next - 1];
      if (sending !== undefined) messageOf[arrival] = sending;
    }
  }
  return messageOf;
}

// What a node was over time, from the events of all: lives, and in them stretches of one role and term.

interface OpenLane {
  readonly node: KnownNode;
  readonly spans: LaneSpan[];
  readonly lives: Life[];
  life: number | null;
  span: { readonly from: number; readonly role: LaneSpan['role']; readonly term: LaneSpan['term'] } | null;
  last: ForeignEvent | null;
}

/**
 * @param named lanes without what is worked out here
 * @param endOf the last line that a process wrote after its event `last` and before the next one began at `start`
 *   (null: none did)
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
