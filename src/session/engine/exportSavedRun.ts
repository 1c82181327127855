/**
 * Exports a saved run as a scenario document without using the simulation worker, so that exporting works even when that worker
 * is dead.
 */
import { runToCompletion } from '../../base/resumable.ts';
import { assertDefined } from '../../base/assert.ts';
import { startSameThreadRun } from '../../hosts/inline/sameThreadHost.ts';
import { runToScenarioDocument, formatScenarioJson } from '../../scenarios/export/export.ts';
import { captureRunForExport } from '../../scenarios/export/exportedRun.ts';
import type { SavedRun } from '../contract/engineProtocol.ts';
import { replayResumably } from './replay.ts';

/** Replays a saved run on this thread up to its saved playback position, and returns it as the text of a scenario document. */
export function savedRunToScenarioText({ setup, title, branches, branch, time, events }: SavedRun): string {
  const { commands } = assertDefined(
    branches.find(({ id }) => id === branch),
    `branch ${branch}`,
  );
  const { simulation, host } = startSameThreadRun(setup, commands);
  runToCompletion(replayResumably(simulation, host, { events, time: Infinity }));
  runToCompletion(replayResumably(simulation, host, { events, time }));
  return formatScenarioJson(runToScenarioDocument(captureRunForExport(simulation, title)));
}
