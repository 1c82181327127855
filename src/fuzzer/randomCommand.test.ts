import { expect, it } from 'vitest';
import { createPrng } from '../base/prng.ts';
import { paperRules } from '../raft/rules.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../trace/run.ts';
import { randomFault, randomForcedTimingCommand, randomClientRequest, randomSlowNodeCommand } from './randomCommand.ts';
import { swarmCommandPolicy } from './swarm.ts';
import { CheckedRun } from './checkedRun.ts';

it('random commands cover exactly the command types that swarmCommandPolicy enables', () => {
  const run = new CheckedRun(
    { seed: 1, cluster: emptyClusterSetup(3), network: defaultNetworkSettings, disk: defaultDiskSettings },
    paperRules,
  );
  run.injectFault({ type: 'crash', node: 'S1' });
  const prng = createPrng(1);
  const drawn = [randomFault, randomClientRequest, randomForcedTimingCommand, randomSlowNodeCommand].flatMap((draw) =>
    Array.from({ length: 500 }, () => draw(prng, run.simulation).type),
  );
  const wanted = Object.entries(swarmCommandPolicy).flatMap(([kind, when]) => (when === 'never' ? [] : [kind]));
  expect(new Set(drawn)).toEqual(new Set(wanted));
});
