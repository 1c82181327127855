/** How fast short runs go, as a hunt makes them: few nodes, commands and faults, every invariant after every event. */
import { createPrng } from '../../base/prng.ts';
import { rulesWith } from '../../bugs/registry.ts';
import { randomSetup } from '../../hunt/randomSetup.ts';
import { FEW_NODES, randomMixture, someOf, swarm } from '../../hunt/swarm.ts';
import { WatchedRun } from '../../hunt/watchedRun.ts';

export interface ShortRunFigures {
  readonly runs: number;
  readonly events: number;
  readonly eventsPerSecond: number;
}

/** The swarm arm's runs of these seeds, 150 to 300 events each, no end after them. @throws if one of them finds something */
export function benchShortRuns(firstSeed: number, runs: number): ShortRunFigures {
  const began = performance.now();
  let events = 0;
  for (let seed = firstSeed; seed < firstSeed + runs; seed += 1) {
    const prng = createPrng(seed, 2);
    const run = new WatchedRun(randomSetup(prng, seed, FEW_NODES), rulesWith([]));
    swarm(run, prng, randomMixture(prng), someOf(prng, 150, 300));
    if (run.finding !== null) throw new Error(`seed ${seed}, while measuring: ${run.finding.property}`);
    events += run.simulation.eventCount;
  }
  return { runs, events, eventsPerSecond: events / ((performance.now() - began) / 1000) };
}
