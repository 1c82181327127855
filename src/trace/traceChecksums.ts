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
import type { EventId } from './ids.ts';
import type { TraceEvent } from './event.ts';

/** Checksums of a run's trace, taken at regular intervals. */
export interface TraceChecksums {
  /** The number of events between two checksums. Always a power of two. */
  readonly every: number;
  /** `marks[i]` is the checksum of the first `(i + 1) × every` events. */
  readonly marks: readonly number[];
}

/** The range in which two runs first differ: after event `after`, and no later than event `by`. */
export interface TraceDivergence {
  readonly after: EventId;
  readonly by: EventId;
}

const INITIAL_INTERVAL = 16;
/** Beyond this number, every other checksum is dropped. */
const MAX_CHECKSUMS = 32;

/** Computes a run's `TraceChecksums` incrementally, one event at a time. */
export class TraceChecksummer {
  /** The checksum of all events so far. */
  checksum = 0;
  /** The checksums taken so far. The object is replaced on every change, never mutated. */
  checksums: TraceChecksums = { every: INITIAL_INTERVAL, marks: [] };

  add({ id, time, node, cause, message, sent, persist, replies, notes }: TraceEvent): void {
    const nodeCode = node === null ? 0 : node.charCodeAt(node.length - 1);
    const effectCounts = sent.length + 32 * (persist.length + 8 * (replies.length + 8 * notes.length));
    this.checksum = mix(mix(mix(this.checksum, time * 1000), (cause ?? 0) + 256 * (message?.message.term ?? 0) + nodeCode), effectCounts);
    const { every, marks } = this.checksums;
    if (id % every !== 0) return;
    const more = [...marks, this.checksum >>> 0];
    this.checksums = more.length > MAX_CHECKSUMS ? { every: 2 * every, marks: more.filter((_, i) => i % 2 === 1) } : { every, marks: more };
  }

  /** Returns an independent copy that continues from the same point. */
  clone(): TraceChecksummer {
    return Object.assign(new TraceChecksummer(), this);
  }
}

/**
 * Compares the `saved` checksums of a run with those of its replay. Returns the first range of events in which they differ, or
 * null if they agree as far as both go.
 */
export function findTraceDivergence(saved: TraceChecksums, replayed: TraceChecksums): TraceDivergence | null {
  const every = Math.max(saved.every, replayed.every);
  const at = ({ every: interval, marks }: TraceChecksums, event: EventId): number | undefined => marks[event / interval - 1];
  for (let by = every; at(saved, by) !== undefined && at(replayed, by) !== undefined; by += every) {
    if (at(saved, by) !== at(replayed, by)) return { after: by - every, by };
  }
  return null;
}

function mix(checksum: number, value: number): number {
  const mixed = Math.imul(checksum ^ value, 0x9e3779b1);
  return mixed ^ (mixed >>> 15);
}
