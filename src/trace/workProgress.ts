/** The progress report of long-running work, such as running a scenario. */

/** The progress of a long-running simulation task. */
import type { EventId, VirtualMs } from './ids.ts';

export interface WorkProgress {
  /** The fraction that is done, from 0 to 1. Null if the total is unknown. */
  readonly share: number | null;
  /** The scenario step in progress, counted from 1, and the total number of steps. Null if the work has no steps. */
  readonly step: { readonly number: number; readonly of: number } | null;
  /** The number of events simulated so far. `time` is the virtual time that they have reached. */
  readonly events: EventId;
  readonly time: VirtualMs;
}
