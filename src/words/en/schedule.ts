/** A run as a schedule: every delivery, loss, timer and write by hand. */
import type { Failure } from '../../session/contract/refused.ts';
import type { EventId } from '../../trace/names.ts';
import { failed } from './refusals.ts';

export const schedule = {
  ledTo: 'Only what led to this',
  ledToTitle: 'Download a scenario with only the steps that lead to this event',
  /** What the file is called, before it becomes a file's name. */
  fileTitle: (title: string | null, seed: number, event: EventId | null) =>
    `${title ?? `run seed ${seed}`} ${event === null ? 'by hand' : `event ${event}`}`,
  failed: (why: Failure) => `The schedule couldn’t be written: ${failed(why)}`,
};
