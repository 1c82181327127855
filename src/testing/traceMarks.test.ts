import { expect, it } from 'vitest';
import { startSameThreadRun, applyCommandNow, runOneEvent } from '../hosts/inline/sameThreadHost.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../trace/run.ts';
import { findTraceDivergence, TraceChecksummer, type TraceChecksums } from '../trace/traceChecksums.ts';

/** Of a run of so many events, in which a node crashes after event `crash`. */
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

it('a run that is made again has the same marks, few however long it is', () => {
  expect(marksOf(5000)).toEqual(marksOf(5000));
  expect(marksOf(5000).marks.length).toBeLessThanOrEqual(32);
  expect(findTraceDivergence(marksOf(5000), marksOf(5000))).toBeNull();
});

it('where two runs part is known to a sixteenth of them, whatever their lengths', () => {
  for (const crash of [0, 100, 1777, 4000]) {
    for (const other of [5000, 9000]) {
      const { after, by } = findTraceDivergence(marksOf(5000), marksOf(other, crash)) ?? { after: NaN, by: NaN };
      expect(after).toBeLessThanOrEqual(crash);
      expect(by).toBeGreaterThan(crash);
      expect(by - after).toBeLessThanOrEqual(other / 16);
    }
  }
});
