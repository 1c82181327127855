import { expect, it } from 'vitest';
import type { RunCommand } from '../../trace/command.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../../trace/run.ts';
import { createSameThreadSimulation } from './inlineWorld.ts';
import { NodeRoleChangeTracker } from './nodeChanges.ts';

it('a partition command alone marks a leader as stale, and reconnecting it clears the mark', () => {
  const { simulation, runOne } = createSameThreadSimulation({
    seed: 7,
    cluster: emptyClusterSetup(5),
    network: defaultNetworkSettings,
    disk: defaultDiskSettings,
  });
  const watch = new NodeRoleChangeTracker(simulation);
  const told: string[] = [];
  simulation.onEvent((event) => {
    const changes = watch.changesAfter(event);
    if (event.kind === 'command') told.push(`${event.command?.type}: ${changes.map(({ node, old }) => `${node} ${old}`).join()}`);
  });
  const does = (command: RunCommand, ms: number): void => {
    simulation.recordCommand(command);
    const until = simulation.now + ms;
    while (runOne(until));
  };
  does({ type: 'campaign', node: 'S4' }, 300);
  does(
    {
      type: 'partition',
      groups: [
        ['S1', 'S4', 'S5'],
        ['S2', 'S3'],
      ],
    },
    1000,
  );
  does({ type: 'partition', groups: [['S1', 'S5'], ['S4'], ['S2', 'S3']] }, 1);
  does(
    {
      type: 'partition',
      groups: [
        ['S1', 'S4', 'S5'],
        ['S2', 'S3'],
      ],
    },
    1,
  );
  expect(told).toEqual(['campaign: S4 false', 'partition: ', 'partition: S4 true', 'partition: S4 false']);
});
