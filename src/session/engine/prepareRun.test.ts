import { expect, it } from 'vitest';
import { startSameThreadRun, applyCommandNow, type SameThreadHost, runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import { defaultAutoClientSettings } from '../../trace/client.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../../trace/run.ts';
import { currentMoment, advanceToMoment, type SteppableRun } from './moments.ts';
import { RunMetricsCounter } from './runMetricsCounter.ts';

const cluster = emptyClusterSetup(3);
const setup = { seed: 5, cluster, network: defaultNetworkSettings, disk: defaultDiskSettings };

function walker(commands: readonly RecordedCommand[] = []): SteppableRun & { readonly host: SameThreadHost } {
  const { simulation, host } = startSameThreadRun(setup, commands);
  const tally = new RunMetricsCounter();
  simulation.onEvent((event) => tally.add(event, simulation));
  return { simulation, tally, host, runOne: (until) => runOneEvent(simulation, host, until) };
}

it('advanceToMoment reaches the exact event, even when a client’s requests and replies share a timestamp', async () => {
  const a = walker();
  // Its requests arrive, and their answers, at the moment they are sent.
  const settings = { ...defaultAutoClientSettings, latencyMs: [0, 0] as const };
  applyCommandNow(a.simulation, a.host, { type: 'startClient', client: 'c1', settings });
  for (let i = 0; i < 400; i += 1) {
    await a.runOne(Infinity);
    if (i % 7 !== 0 && i < 380) continue;
    const b = walker(a.simulation.toRun().commands);
    await advanceToMoment(b, currentMoment(a), a.simulation.toRun().commands);
    expect([b.simulation.eventCount, b.simulation.now]).toEqual([a.simulation.eventCount, a.simulation.now]);
  }
  expect(a.simulation.operations.length).toBeGreaterThan(2);
});
