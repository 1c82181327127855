// Gives a file's lines their times. A line that has only a wrapper's time, such as systemd's, is put on the program's clock. If just one
// of the two clocks follows daylight saving time, the program's next line is the first to show a change, so such a line waits for it.

import { skippedHoursBetween } from '../skippedHours.ts';
import { type LogTimeMs, MAX_CLOCK_SKEW_MS, type Timestamp } from '../timestamps.ts';
import type { LogFileLayout } from './fileLayout.ts';
import type { UnwrappedLine } from './storeRecords.ts';

export interface StampedLine {
  readonly found: UnwrappedLine;
  readonly line: number;
  stamp: Timestamp | null;
}

/** A line with two times: the program's, and the offset to it from the wrapper's. */
interface Anchor {
  readonly own: LogTimeMs;
  readonly shift: number;
}

const MAX_HELD_LINES = 10_000;

/** Passes on lines with their times, in the order in which they were added. */
export class LineStamper {
  readonly #layout: LogFileLayout;
  readonly #handle: (line: StampedLine) => void;
  readonly #held: StampedLine[] = [];
  /** By writer: the held lines whose times may yet change. */
  readonly #waiting = new Map<string, { readonly above: Anchor; readonly lines: StampedLine[] }>();

  constructor(layout: LogFileLayout, handle: (line: StampedLine) => void) {
    this.#layout = layout;
    this.#handle = handle;
  }

  add(found: UnwrappedLine, line: number): void {
    const layout = this.#layout;
    const before = layout.lastTimesOf(found.writer);
    const stamped = { found, line, stamp: layout.stampOf(found) };
    if (before !== undefined && stamped.stamp !== null && found.time !== '') {
      if (layout.lastTimesOf(found.writer) === before) this.#wait(stamped, before[0]);
      else this.#settle(found.writer, stamped.stamp.ms);
    }
    if (this.#waiting.size + this.#held.length === 0) this.#handle(stamped);
    else if (this.#held.push(stamped) >= MAX_HELD_LINES || this.#waiting.size === 0) this.flush();
  }

  /** Passes on the held lines as they are. Call it after the last line. */
  flush(): void {
    this.#waiting.clear();
    for (const line of this.#held.splice(0)) this.#handle(line);
  }

  #wait(line: StampedLine, own: LogTimeMs): void {
    const { writer } = line.found;
    if (!this.#waiting.has(writer)) this.#waiting.set(writer, { above: { own, shift: this.#layout.shiftOf(writer) }, lines: [] });
    this.#waiting.get(writer)?.lines.push(line);
  }

  #settle(writer: string, own: LogTimeMs): void {
    const waiting = this.#waiting.get(writer);
    if (waiting === undefined) return;
    this.#waiting.delete(writer);
    const [above, below] = [waiting.above, { own, shift: this.#layout.shiftOf(writer) }];
    if (above.shift === below.shift) return;
    for (const line of waiting.lines)
      if (line.stamp !== null && isAfterChange(line.stamp.ms - above.shift, above, below))
        line.stamp = { ...line.stamp, ms: line.stamp.ms - above.shift + below.shift };
  }
}

/** Decides by the order of the lines, else by the hours that clocks skip, else by which of the program's lines is nearer. */
function isAfterChange(outer: LogTimeMs, above: Anchor, below: Anchor): boolean {
  const [sinceAbove, untilBelow] = [outer + above.shift - above.own, below.own - outer - below.shift];
  if (Math.min(sinceAbove, untilBelow) < -2 * MAX_CLOCK_SKEW_MS) return sinceAbove < untilBelow;
  const skipsBefore = skippedHoursBetween(outer - sinceAbove, outer).length > 0;
  const skipsAfter = skippedHoursBetween(outer, outer + untilBelow).length > 0;
  return below.shift < above.shift && skipsBefore !== skipsAfter ? skipsBefore : untilBelow < sinceAbove;
}
