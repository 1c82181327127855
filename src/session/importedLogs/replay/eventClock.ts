import type { ImportedTrace } from '../../../importers/importedTrace.ts';

/** Converts the index of an imported event to the units that the replay compares. */
export class EventClock {
  readonly isTimed: boolean;
  /** False for several files without times, where the order of different nodes' events is a guess. */
  readonly isOrdered: boolean;
  /** The coarsest resolution of the files' timestamps. */
  readonly resolution: number;
  readonly #events: ImportedTrace['events'];
  readonly #hasReport: boolean;

  /** @param hasReport true if absences come from the report on the leaders, which has times */
  constructor({ events, files }: ImportedTrace, isTimed: boolean, hasReport: boolean) {
    this.isTimed = isTimed;
    this.isOrdered = isTimed || files.length === 1;
    this.resolution = isTimed ? Math.max(...files.map((file) => file.resolution)) : 1;
    this.#events = events;
    this.#hasReport = hasReport;
  }

  /** In logs without times, the index stands in for the time. */
  timeOf(event: number): number {
    return this.isTimed && event < Infinity ? (this.#events.get(event)?.time ?? 0) : event;
  }

  /** Returns the unit of absences: the report's times, or else event indexes, which also order lines of the same time. */
  positionOf(event: number): number {
    return this.#hasReport ? this.timeOf(event) : event;
  }
}
