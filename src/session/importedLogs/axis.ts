/** Computes the position of each event of an imported trace on the time axis that the page draws. */
import type { ImportedTrace } from '../../importers/importedTrace.ts';

export interface TimeAxis {
  /** `order` means that the axis counts events, because some event has no time or the files' times can't be compared. */
  readonly of: 'time' | 'order';
  /** The position of each event: a time in ms, or the event's index. */
  readonly at: Float64Array;
  /** The precision of the timestamps in ms. Within an interval of this length, positions show only the order of events. */
  readonly resolution: number;
}

/** The finest resolution in ms. Smaller differences wouldn't be visible. */
const MIN_RESOLUTION_MS = 0.001;

/**
 * Builds the time axis for imported logs. Events whose timestamps fall into the same interval of the logs' clock `resolution` are
 * spread evenly across that interval, in order.
 */
export function buildTimeAxis({ events, files }: Pick<ImportedTrace, 'events' | 'files'>): TimeAxis {
  const parsedFiles = files.filter(({ told: lines }) => lines > 0);
  const isTimed = new Set(parsedFiles.map(({ clock }) => clock)).size === 1 && events.every(({ time }) => time !== null);
  if (!isTimed) return { of: 'order', at: Float64Array.from(events, (_, i) => i), resolution: 1 };
  const resolution = Math.max(MIN_RESOLUTION_MS, ...parsedFiles.map((file) => file.resolution));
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
