import { expect, it } from 'vitest';
import { startSameThreadRun, applyCommandNow, runOneEvent } from '../hosts/inline/sameThreadHost.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../trace/run.ts';
import { findTraceDivergence, TraceChecksummer, type TraceChecksums } from '../trace/traceChecksums.ts';

/** The checksums of a run of `events` events, in which a node crashes after event `crash`. */
function marksOf(events: number, crash = Infinity): TraceChecksums {
  const { simulation, host } = startSameThreadRun({
    seed: 1,
    cluster: emptyClusterSetup(3),
    network: defaultNetworkSettings,
    disk: defaultDiskSettings,
  });
  const marker = new TraceChecksummer();
  simulation.onEvent((event) => marker.add(event));
  while (simulation.eventCount < events) {
    if (simulation.eventCount === crash) applyCommandNow(simulation, host, { type: 'crash', node: 'S1' });
    else runOneEvent(simulation, host, Infinity);
  }
  return marker.checksums;
}

it('a repeated run has the same checksums, at most 32 for 5,000 events', () => {
  expect(marksOf(5000)).toEqual(marksOf(5000));
  expect(marksOf(5000).marks.length).toBeLessThanOrEqual(32);
  expect(findTraceDivergence(marksOf(5000), marksOf(5000))).toBeNull();
});

it('findTraceDivergence locates a divergence to within 1/16 of the longer run', () => {
  for (const crash of [0, 100, 1777, 4000]) {
    for (const other of [5000, 9000]) {
      const { after, by } = findTraceDivergence(marksOf(5000), marksOf(other, crash)) ?? { after: NaN, by: NaN };
      expect(after).toBeLessThanOrEqual(crash);
      expect(by).toBeGreaterThan(crash);
      expect(by - after).toBeLessThanOrEqual(other / 16);
    }
  }
});
