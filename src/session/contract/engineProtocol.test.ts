import { expect, it } from 'vitest';
import { chooseByTestTier } from '../../testing/sweep.ts';
import { emptyClusterSetup } from '../../trace/run.ts';
import { TestPage, threeNodeSetup } from '../engine/page.testkit.ts';
import { RandomFaultAutopilot } from '../page/randomFaultAutopilot.ts';
import type { EngineUpdate, EncodedUpdate } from './engineProtocol.ts';
import { EngineUpdateCodec } from './updateCodec.ts';

const LENGTH_MS = chooseByTestTier(8000, 20_000);

/** Returns the updates of a run with random faults, followed by seeks backward and forward. */
async function updates(snapshotThreshold: number | null): Promise<EngineUpdate[]> {
  const setup = { ...threeNodeSetup, cluster: emptyClusterSetup(5, { snapshotThreshold }) };
  const page = new TestPage();
  const all = [page.applyUpdate(await page.engine.open({ setup }))];
  const pilot = new RandomFaultAutopilot(4, 'wild', 300);
  for (let time = 100; time <= LENGTH_MS; time += 100) {
    all.push(page.applyUpdate(await page.engine.advance(time, Infinity)));
    const given = pilot.commandsFor(page.state.frame).map((command) => ({ command, time: page.state.frame.time }));
    if (given.length > 0) all.push(page.applyUpdate(await page.engine.applyCommands(given)));
  }
  for (const time of [0.45, 0.7, 1].map((share) => Math.round(share * LENGTH_MS)))
    all.push(page.applyUpdate(await page.engine.seekTime(time)));
  return all;
}

const entriesIn = ({ events }: EngineUpdate | EncodedUpdate): number =>
  JSON.stringify(events).match(/\{"index":\d+,"term":\d+,"command":/g)?.length ?? 0;

it.each(chooseByTestTier([20], [null, 20]))(
  'updates round-trip, and encoding omits over 90 percent of their log entries (snapshots after %s entries)',
  async (threshold) => {
    const [engine, page] = [new EngineUpdateCodec(), new EngineUpdateCodec()];
    let whole = 0;
    let sent = 0;
    for (const update of await updates(threshold)) {
      const told = engine.encode(update);
      expect(page.decode(structuredClone(told))).toEqual(update);
      whole += entriesIn(update);
      sent += entriesIn(told);
    }
    expect(sent).toBeLessThan(whole / 10);
  },
);
