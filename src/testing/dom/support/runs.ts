/** Opens the page with a given run, and reads what the user did to the run. */
import { vi } from 'vitest';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import type { PageController } from '../../../session/contract/page.ts';
import * as initialRun from '../../../session/page/initialRun.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { ScenarioDocument } from '../../../trace/scenario.ts';
import { openPage, type PageOptions } from './page.tsx';

/**
 * Opens the page at the end of a scenario. With `cluster.open`, the nodes would still be gliding from their places in the first run.
 * `commands` is the result of `watchCommands`.
 */
export async function openRun(scenario: Omit<ScenarioDocument, 'version'>, options?: PageOptions) {
  const text = JSON.stringify({ version: 1, ...scenario });
  // This throws the reason why a scenario is invalid. The page would only wait for a run.
  decodeScenario(text);
  vi.spyOn(initialRun, 'openInitialRun').mockImplementation(async (page) => {
    await page.openScenario(text, 'the run');
  });
  const { cluster, page } = await openPage(options);
  await cluster.playToEnd();
  return { cluster, page, commands: watchCommands(page) };
}

export const THREE_NODES = ['S1', 'S2', 'S3'];

/** Returns the directions of links that are cut, sorted, such as `S1>S2`. */
export function cutsOf(page: PageController): string[] {
  const { cuts } = page.first.store.getState().frame;
  return cuts.map(({ from, to }) => `${from}>${to}`).toSorted();
}

/** Returns a function that gives the commands that the run has accepted since its previous call. */
export function watchCommands(page: PageController): () => RunCommand[] {
  const spy = vi.spyOn(page.first, 'command');
  return () => {
    const accepted = spy.mock.calls.filter((_, i) => spy.mock.settledResults[i]?.value !== null).map(([command]) => command);
    spy.mockClear();
    return accepted;
  };
}
