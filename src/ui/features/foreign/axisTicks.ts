/** Round places of the lanes' axis, and times as their logs write them. */
import { scaleUtc, ticks } from 'd3';
import { clockOf } from '../../../importers/stamps.ts';
import type { ForeignLogs } from '../../../session/foreign/logs.ts';
import type { AxisView } from './laneScene.ts';

export interface AxisTick {
  readonly at: number;
  /** In full, or only what differs from the one before. */
  readonly label: string;
  readonly isStrong: boolean;
}

const SECOND = 1000;
const MINUTE = 60 * SECOND;

export function ticksOf(logs: ForeignLogs, { from, to }: AxisView, count: number): AxisTick[] {
  const { axis } = logs.read;
  if (axis.of === 'order')
    return ticks(from, to, count)
      .filter((at) => Number.isInteger(at) && at >= 0)
      .map((at) => ({ at, label: `#${at + 1}`, isStrong: false }));
  if (!isDated(logs)) {
    const places = ticks(from, to, count).filter((at) => at >= 0);
    const isFine = (places[1] ?? 0) - (places[0] ?? 0) < SECOND;
    return places.map((at) => ({ at, label: timeText(logs, at, isFine), isStrong: false }));
  }
  const scale = scaleUtc([from, to], [0, 1]);
  const near = scale.ticks(2 * count);
  // Round steps may be far more than were asked for: then labels would touch.
  const places = (near.length > 1.75 * count ? scale.ticks(count) : near).map(Number);
  const step = (places[1] ?? 0) - (places[0] ?? 0);
  if (step >= MINUTE || step < SECOND)
    return places.filter((_, i) => i % 2 === 0).map((at) => ({ at, label: timeText(logs, at, step < SECOND), isStrong: false }));
  return places.map((at) => {
    const isStrong = at % (5 * step) === 0;
    return { at, label: timeText(logs, at, false).slice(isStrong ? 0 : 6), isStrong };
  });
}

/** `17:44:34`, or seconds since the log began. */
export function timeText(logs: ForeignLogs, ms: number, isFine: boolean): string {
  if (isDated(logs) || clockOf(ms) !== 'run') return new Date(ms).toISOString().slice(11, isFine ? 23 : 19);
  return `${(ms / SECOND).toFixed(isFine ? 3 : 0)} s`;
}

function isDated({ read }: ForeignLogs): boolean {
  return read.trace.files.some(({ clock }) => clock !== null && clock !== 'run');
}
