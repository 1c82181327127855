/** Whatever is done to a run has to fit into the document that it is exported as. */
import type { NodeId } from '../raft/types.ts';
import type { NetworkSettings, RunCommand } from '../trace/command.ts';
import type { Json } from '../trace/scenario.ts';
import { readStep } from './decode/readStep.ts';
import { ScenarioDefect } from './decode/reader.ts';
import { stepOf } from './export/writeRun.ts';

/** Why no document could say `command`, which would keep its run from being opened again; null: one can. */
export function whyUntellable(command: RunCommand, ids: readonly NodeId[], mode: NetworkSettings['mode']): string | null {
  const value = JSON.parse(JSON.stringify(stepOf(command))) as Json;
  try {
    readStep({ path: '', value }, { ids: ids.slice(), mode, time: 0 });
    return null;
  } catch (error) {
    if (error instanceof ScenarioDefect) return `${error.message}.`;
    throw error;
  }
}
