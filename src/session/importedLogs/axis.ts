/** Where the events of a foreign trace stand on an axis. */
import type { ForeignTrace } from '../../importers/foreignTrace.ts';

export interface TimeAxis {
  /** `order`: not every event has a time, or the files' times can't be compared, so the axis counts events. */
  readonly of: 'time' | 'order';
  /** For each event: ms, or its number. */
  readonly at: Float64Array;
  /** Within a stretch of so many ms places are order, not time. */
  readonly resolution: number;
}

/** Finer differences are none on a picture. */
const FINEST = 0.001;

/** Events whose clock can't tell them apart stand side by side in their order. */
export function axisOf({ events, files }: Pick<ForeignTrace, 'events' | 'files'>): TimeAxis {
  const told = files.filter(({ told: lines }) => lines > 0);
  const isTimed = new Set(told.map(({ clock }) => clock)).size === 1 && events.every(({ time }) => time !== null);
  if (!isTimed) return { of: 'order', at: Float64Array.from(events, (_, i) => i), resolution: 1 };
  const resolution = Math.max(FINEST, ...told.map((file) => file.resolution));
  const cellOf = (time: number | null): number => Math.floor((time ?? 0) / resolution);
  const counts = new Map<number, number>();
  for (const { time } of events) counts.set(cellOf(time), (counts.get(cellOf(time)) ?? 0) + 1);
  const placed = new Map<number, number>();
  const at = Float64Array.from(events, ({ time }) => {
    const cell = cellOf(time);
    const before = placed.get(cell) ?? 0;
    placed.set(cell, before + 1);
    return (cell + (before + 0.5) / (counts.get(cell) ?? 1)) * resolution;
  });
  return { of: 'time', at, resolution };
}
