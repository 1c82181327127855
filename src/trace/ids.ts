/** The types that identify events, messages and points in time within a run. */
import type { Flavor } from '../base/typeLevel.ts';

/** A time in virtual milliseconds since the start of the run, with a resolution of one microsecond. */
export type VirtualMs = Flavor<number, 'VirtualMs'>;
/** The number of an event within its run, starting at 1. */
export type EventId = Flavor<number, 'EventId'>;
/** The id of a message in flight, unique within a run. A duplicate gets its own id. */
export type MessageId = Flavor<number, 'MessageId'>;
