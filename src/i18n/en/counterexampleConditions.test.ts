import { expect, it } from 'vitest';
import type { RunCommand } from '../../trace/command.ts';
import { type ClusterSetup, defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup, RUN_VERSION } from '../../trace/run.ts';
import { describeRunConditions } from './counterexampleConditions.ts';

function conditionsOf(cluster: ClusterSetup, ...commands: RunCommand[]): string {
  const recorded = commands.map((command) => ({ time: 0, afterEvents: 0, command }));
  const setup = { seed: 1, cluster, network: defaultNetworkSettings, disk: defaultDiskSettings };
  return describeRunConditions({ version: RUN_VERSION, ...setup, commands: recorded });
}

it('describeRunConditions lists the options and each fault once, and omits restarts', () => {
  expect(
    conditionsOf(
      emptyClusterSetup(3, { checkQuorum: true }),
      { type: 'clockRate', node: 'S2', rate: 4 },
      { type: 'drop', message: 1 },
      { type: 'crash', node: 'S1' },
      { type: 'restart', node: 'S1' },
      { type: 'drop', message: 2 },
    ),
  ).toBe('It starts with 3 nodes, checkQuorum = true. Faults: S2’s clock runs at 4 times the normal speed; 2 lost messages; S1 crashes.');
});

it('leaves out options that a user’s Raft ignores', () => {
  expect(conditionsOf({ ...emptyClusterSetup(2, { noOpOnElection: false }), code: { text: '' } })).toBe('It starts with 2 nodes.');
});
