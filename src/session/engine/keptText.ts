/** A kept run as a document, without an engine: made again on this thread up to the moment that it stands at. */
import { finish } from '../../base/pieces.ts';
import { present } from '../../base/assert.ts';
import { beginInline } from '../../hosts/inline/inlineHost.ts';
import { exportScenario, printScenario } from '../../scenarios/export/export.ts';
import { exportedRun } from '../../scenarios/export/exportedRun.ts';
import type { KeptRun } from '../contract/engineProtocol.ts';
import { replayPieces } from './replay.ts';

export function keptText({ setup, title, branches, branch, time, events }: KeptRun): string {
  const { commands } = present(
    branches.find(({ id }) => id === branch),
    `branch ${branch}`,
  );
  const { simulation, host } = beginInline(setup, commands);
  finish(replayPieces(simulation, host, { events, time: Infinity }));
  finish(replayPieces(simulation, host, { events, time }));
  return printScenario(exportScenario(exportedRun(simulation, title)));
}
