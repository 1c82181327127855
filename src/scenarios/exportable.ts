/** Checks that a command can be written to a scenario document and read back, so that every run stays exportable. */
import type { NodeId } from '../raft/types.ts';
import type { NetworkSettings, RunCommand } from '../trace/command.ts';
import type { Json } from '../trace/scenario.ts';
import { readScenarioStep } from './decode/readStep.ts';
import { ScenarioError } from './decode/reader.ts';
import { commandToScenarioStep } from './export/writeRun.ts';

/**
 * Returns the error message that reading `command` back from a scenario document would give, or null if there is none. A run with
 * such a command couldn't be reopened.
 */
export function whyCommandNotExportable(command: RunCommand, ids: readonly NodeId[], mode: NetworkSettings['mode']): string | null {
  const value = JSON.parse(JSON.stringify(commandToScenarioStep(command))) as Json;
  try {
    readScenarioStep({ path: '', value }, { ids: ids.slice(), mode, time: 0 });
    return null;
  } catch (error) {
    if (error instanceof ScenarioError) return `${error.message}.`;
    throw error;
  }
}
