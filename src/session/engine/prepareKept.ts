/** A kept run, every branch made again on this thread before anything of it is shown. */
import { present } from '../../base/assert.ts';
import { partingOf, type Parting } from '../../trace/traceMarks.ts';
import type { KeptRun } from '../contract/engineProtocol.ts';
import { History } from './history.ts';
import { Cancelled, type LongWork, Refusal } from './longWork.ts';
import { playKnown, prepare } from './prepare.ts';

export interface PreparedBranches {
  readonly histories: History[];
  /** The one that was on show. */
  readonly shown: History;
  /** Where that goes differently from how it was kept; null: nowhere, as far as anybody can tell. */
  readonly parting: Parting | null;
}

/** @throws Refusal when it can't be made: it may come from a link, or from before the core was changed */
export async function prepareKept({ setup, branches, branch }: KeptRun, work: LongWork): Promise<PreparedBranches> {
  try {
    const histories: History[] = [];
    for (const { id, partedAt, partedAfter, begunBy, endTime, endEvents, commands } of branches) {
      const prepared = prepare(setup, commands, new History(id, partedAt, partedAfter, begunBy));
      await work.all(playKnown(prepared, { time: endTime, events: endEvents }));
      histories.push(prepared.history);
    }
    const shown = present(
      histories.find(({ id }) => id === branch),
      `branch ${branch}`,
    );
    const marks = branches.find(({ id }) => id === branch)?.marks;
    return { histories, shown, parting: marks === undefined ? null : partingOf(marks, shown.marker.marks) };
  } catch (error) {
    if (error instanceof Cancelled) throw error;
    throw new Refusal({ kind: 'notMade', error: error instanceof Error ? error.message : String(error) });
  }
}
