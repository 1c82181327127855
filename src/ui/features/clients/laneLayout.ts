/** Lays out the chart of the simulated clients' operations: the bars, their labels and the ticks of the time axis. */
import type { ClientOperation } from '../../../trace/client.ts';
import type { VirtualMs } from '../../../trace/ids.ts';

/** The choices for how much virtual time the timeline of client operations shows, in ms. */
export const laneTimeSpansMs = [500, 2000, 5000, 20_000] as const;
export type LaneTimeSpan = (typeof laneTimeSpansMs)[number];

/** The position of one client operation's bar in that client's row of the chart, in px. */
export interface OperationBarLayout {
  readonly operation: ClientOperation;
  readonly x: number;
  /** The bar's width. A pending operation extends beyond the visible window. */
  readonly width: number;
  /** The longest label that fits before the next bar. Empty if none fits. */
  readonly label: string;
}

/** Maps the last `span` ms of virtual time to `width` px. */
export interface TimeScale {
  /** The time at the right edge of the window. */
  readonly now: VirtualMs;
  readonly span: number;
  readonly width: number;
}

/** An upper bound for the width of one label character, in px. */
const CHAR_WIDTH = 6.7;
const GAP = 5;
const MIN_BAR_WIDTH = 3;

export function timeToX(time: VirtualMs, { now, span, width }: TimeScale): number {
  return width - ((now - time) / span) * width;
}

/**
 * Lays out those operations of one client that fall in the visible window, oldest first. `labels` returns an operation's possible
 * labels, longest first.
 */
export function layOutOperationBars(
  operations: readonly ClientOperation[],
  scale: TimeScale,
  labels: (operation: ClientOperation) => readonly string[],
): OperationBarLayout[] {
  const from = scale.now - scale.span;
  const shown = operations.filter(({ endedAt }) => endedAt === null || endedAt >= from);
  return shown.map((operation, i) => {
    const x = timeToX(operation.begunAt, scale);
    // Extend a pending operation further than the lanes can scroll before the next render.
    const end = operation.endedAt === null ? scale.width * 2 : timeToX(operation.endedAt, scale);
    const next = shown[i + 1];
    const availableWidth = (next === undefined ? scale.width : timeToX(next.begunAt, scale)) - Math.max(0, x) - GAP;
    return { operation, x, width: Math.max(MIN_BAR_WIDTH, end - x), label: pickFittingLabel(labels(operation), availableWidth) };
  });
}

/** Returns the first of `labels` (ordered longest first) that fits in `availableWidth` px, or an empty string if none does. */
export function pickFittingLabel(labels: readonly string[], availableWidth: number): string {
  return labels.find((text) => Array.from(text).length * CHAR_WIDTH <= availableWidth) ?? '';
}

/** Returns the bar of the client operation under `x`, or else the nearest one. Null if there are no bars. */
export function findNearestOperationBar(bars: readonly OperationBarLayout[], x: number): OperationBarLayout | null {
  const away = (bar: OperationBarLayout): number => Math.max(bar.x - x, x - bar.x - bar.width, 0);
  return bars.reduce<OperationBarLayout | null>((best, bar) => (best === null || away(bar) <= away(best) ? bar : best), null);
}

/** Returns round times for the axis ticks, far enough apart that their labels don't touch. */
export function axisTicks({ now, span, width }: TimeScale): VirtualMs[] {
  const minStep = (span / width) * 64;
  const power = 10 ** Math.floor(Math.log10(minStep));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((each) => each >= minStep) ?? minStep;
  const first = Math.max(0, Math.ceil((now - span) / step) * step);
  const ticks: VirtualMs[] = [];
  // Include ticks beyond the right edge, because the window scrolls between renders.
  for (let time = first; time <= now + span; time += step) ticks.push(time);
  return ticks;
}
