/**
 * A short run for the tests of the time bar and the side panels. Every message takes 10 ms, and terms differ from log indexes, so
 * expected values follow from this table. All three nodes start in term 6, with a no-op of term 2 and x = apple of term 4.
 *
 * | ms | what happens |
 * |---|---|
 * | 20, 30, 40 | S2 campaigns for term 7; S1 and S3 vote; S2 leads, and appends a no-op at index 3 |
 * | 50, 60 | S1 and S3 append it; S2 commits it |
 * | 90, 100 | S2 sends a heartbeat; S1 and S3 commit index 3 |
 * | 115 | S3 is cut off, and y = pear is sent to S2 |
 * | 125, 135 | S1 appends it at index 4; S2 commits it |
 * | 140, 150 | S2 sends a heartbeat; S1 commits index 4 |
 * | 165, 175 | z = plum is sent to S2; S1 appends it at index 5 |
 * | 178 | the run ends, with the reply of S1 still in flight |
 */
import { expect } from 'vitest';
import type { Entry } from '../../../raft/types.ts';
import type { ClusterState } from '../../../session/contract/cluster.ts';
import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { EventId, VirtualMs } from '../../../trace/ids.ts';
import { showPanel } from '../../../ui/state/uiStore.ts';
import { type OpenPage, openPage, type PageOptions, settle, settleAfter } from './page.tsx';

interface SampleRun extends OpenPage {
  readonly state: () => ClusterState;
  /** Returns the first event of `node` at `time`. */
  readonly eventOf: (node: string, time: VirtualMs) => EventId;
}

async function recordSampleRun({ page, cluster }: OpenPage): Promise<SavedRun> {
  const { setup } = page.first.store.getState();
  const voters = ['S1', 'S2', 'S3'];
  const log: Entry[] = [
    { index: 1, term: 2, command: null },
    { index: 2, term: 4, command: { set: ['x', 'apple'] } },
  ];
  // `cluster.open` would open a scenario, which lacks some controls of free play, such as *Back to now*.
  await settleAfter(
    page.newRun({
      ...setup,
      cluster: { ...setup.cluster, voters, nodes: voters.map((id) => ({ id, term: 6, votedFor: null, log, commitIndex: 0, up: true })) },
      network: { ...setup.network, latencyMs: [10, 10] },
      disk: { ...setup.disk, fsyncMs: [0, 0] },
    }),
  );
  await cluster.step({
    repeat: 1,
    steps: [
      { run: 20 },
      { campaign: 'S2' },
      { run: 95 },
      { partition: [['S1', 'S2'], ['S3']] },
      { propose: { to: 'S2', set: ['y', 'pear'] } },
      { run: 50 },
      { propose: { to: 'S2', set: ['z', 'plum'] } },
      { run: 13 },
    ],
  });
  const run = page.toSavedRun();
  if (run === null) throw new Error('No run is open');
  return run;
}

/** The page renders after every step of the recording, so opening the saved run is several times faster. */
let savedRun: SavedRun | undefined;

/** Opens the page at the end of the run. `panel` is the ID of a tab of the side panel to show. */
export async function openSampleRun({ panel, ...options }: PageOptions & { readonly panel?: string } = {}): Promise<SampleRun> {
  const { page, cluster } = await openPage(options);
  const state = (): ClusterState => page.first.store.getState();
  savedRun ??= await recordSampleRun({ page, cluster });
  expect(await settleAfter(page.openSavedRun(savedRun)), 'reason why the run failed to open').toBeNull();
  if (panel !== undefined) {
    showPanel(panel);
    await settle();
  }
  const eventOf = (node: string, time: VirtualMs): EventId => {
    const event = state().events.find((each) => each.node === node && each.time === time);
    if (event === undefined) throw new Error(`${node} has no event at ${time} ms`);
    return event.id;
  };
  return { page, cluster, state, eventOf };
}
