/**
 * Operations on the simulation worker that only the automation API (`window.playground`) needs. They are separate from `Cluster`
 * so that the initial page load does not include them.
 */
import { assert } from '../../base/assert.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { EngineQuery, EngineQueryTable } from '../contract/inspection.ts';
import type { PageController } from '../contract/page.ts';
import { runAsPendingOperation } from '../page/busy.ts';
import { PrimaryCluster } from '../page/primaryCluster.ts';

/**
 * Sends a read-only query to the main cluster's simulation worker. The page counts as busy until the result arrives.
 * @throws `RefusedError`, `CancelledError` or `EngineFailure`
 */
export function queryEngine<Of extends keyof EngineQueryTable>(
  page: PageController,
  of: Of,
  given: EngineQueryTable[Of]['given'],
): Promise<EngineQueryTable[Of]['answer']> {
  return runAsPendingOperation(page.store, () => firstClusterOf(page).engine.inspect({ of, given } as EngineQuery));
}

/**
 * If the current playback position is in the past, starts a new branch of the run there, without the recorded future. If messages
 * are delivered by hand (manual mode), `time` then advances the virtual clock to that time.
 */
export async function branchAtCursor(page: PageController, time?: VirtualMs): Promise<void> {
  await runAsPendingOperation(page.store, () => firstClusterOf(page).sendRequest({ op: 'part', ...(time !== undefined && { time }) }));
}

function firstClusterOf({ first }: PageController): PrimaryCluster {
  assert(first instanceof PrimaryCluster, 'the first cluster has the engine');
  return first;
}
