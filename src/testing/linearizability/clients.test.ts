import { describe, expect, it } from 'vitest';
import { paperRules } from '../../raft/rules.ts';
import { emptyClusterSetup } from '../../trace/run.ts';
import { ManualDeliveryCluster } from '../manualDeliveryCluster.ts';

/** S1 and S2 both campaign, and each is asked to compare-and-set x from null. */
function twoLeaders(quorumSize: (voters: number) => number): ManualDeliveryCluster {
  const world = new ManualDeliveryCluster(emptyClusterSetup(2, { noOpOnElection: false }), { quorumSize });
  const ask = (to: string): void => {
    world.apply({ type: 'propose', to, command: { cas: ['x', null, to] } });
  };
  world.do('campaign', 'S1', 'S2');
  ask('S1');
  ask('S2');
  world.do('heartbeat', 'S1', 'S2');
  return world;
}

describe('Linearizability (invariant 15) on simulated nodes', () => {
  it('is violated when each node is a quorum by itself, and names the operation and its result', () => {
    const { checker } = twoLeaders(() => 1);
    expect(checker.linearizable).toBe('not');
    const violation = checker.violations.find(({ property }) => property === 'Linearizability');
    expect(violation).toMatchObject({
      detail: {
        kind: 'noOrder',
        operation: { call: { cas: ['x', null, 'S2'] }, by: { request: 2, to: 'S2' } },
        answer: { returned: true },
        states: [{ text: 'S1' }],
      },
      nodes: ['S2'],
    });
  });

  it('holds with the paper’s quorum size', () => {
    const { checker } = twoLeaders((voters) => paperRules.quorumSize(voters));
    expect(checker.linearizable).toBe('linearizable');
    expect(checker.violations).toEqual([]);
  });
});
