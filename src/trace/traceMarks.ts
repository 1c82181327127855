/**
 * Computes cheap checksums along a run, which are saved with it. If a later version replays the run differently, they show
 * between which events the difference starts.
 *
 * A checksum is taken every 16 events at first. Whenever there are more than 32, every other one is dropped and the interval
 * doubles, so 1,000 events give 31 checksums, 32 events apart.
 *
 * Hashing whole events would take several times as long as simulating them. The checksums therefore cover only each event's time,
 * node, cause, term and number of effects. Any other difference soon changes one of those.
 */
import type { EventId } from './names.ts';
import type { TraceEvent } from './event.ts';

/** Checksums of a run's trace, taken at regular intervals. */
export interface TraceMarks {
  /** The number of events between two checksums. Always a power of two. */
  readonly every: number;
  /** `marks[i]` is the checksum of the first `(i + 1) × every` events. */
  readonly marks: readonly number[];
}

/** The range in which two runs first differ: after event `after`, and no later than event `by`. */
export interface Parting {
  readonly after: EventId;
  readonly by: EventId;
}

const FIRST_EVERY = 16;
/** Beyond this number, every other checksum is dropped. */
const MARKS_MOST = 32;

/** Computes a run's `TraceChecksums` incrementally, one event at a time. */
export class TraceMarker {
  /** The checksum of all events so far. */
  mark = 0;
  /** The checksums taken so far. The object is replaced on every change, never mutated. */
  marks: TraceMarks = { every: FIRST_EVERY, marks: [] };

  add({ id, time, node, cause, message, sent, persist, replies, notes }: TraceEvent): void {
    const who = node === null ? 0 : node.charCodeAt(node.length - 1);
    const came = sent.length + 32 * (persist.length + 8 * (replies.length + 8 * notes.length));
    this.mark = mix(mix(mix(this.mark, time * 1000), (cause ?? 0) + 256 * (message?.message.term ?? 0) + who), came);
    const { every, marks } = this.marks;
    if (id % every !== 0) return;
    const more = [...marks, this.mark >>> 0];
    this.marks = more.length > MARKS_MOST ? { every: 2 * every, marks: more.filter((_, i) => i % 2 === 1) } : { every, marks: more };
  }

  /** Returns an independent copy that continues from the same point. */
  clone(): TraceMarker {
    return Object.assign(new TraceMarker(), this);
  }
}

/**
 * Compares the `saved` checksums of a run with those of its replay. Returns the first range of events in which they differ, or
 * null if they agree as far as both go.
 */
export function partingOf(was: TraceMarks, is: TraceMarks): Parting | null {
  const every = Math.max(was.every, is.every);
  const at = ({ every: own, marks }: TraceMarks, event: EventId): number | undefined => marks[event / own - 1];
  for (let by = every; at(was, by) !== undefined && at(is, by) !== undefined; by += every) {
    if (at(was, by) !== at(is, by)) return { after: by - every, by };
  }
  return null;
}

function mix(mark: number, value: number): number {
  const mixed = Math.imul(mark ^ value, 0x9e3779b1);
  return mixed ^ (mixed >>> 15);
}
