/** Tests that a node whose step throws is treated as crashed, while the rest of the cluster keeps running. */
import { describe, expect, it } from 'vitest';
import { paperRules, type Rules } from '../raft/rules.ts';
import { SimulationDriver, testRunSetup } from './driver.testkit.ts';

/** Rules whose `matchesPrevious` throws once after `arm` is called. */
function throwing(): { rules: Rules; arm: () => void } {
  let armed = false;
  const rules: Rules = {
    ...paperRules,
    matchesPrevious: (have, previous) => {
      if (armed) {
        armed = false;
        throw new Error('the disk controller is on fire');
      }
      return paperRules.matchesPrevious(have, previous);
    },
  };
  return { rules, arm: () => (armed = true) };
}

describe('a node that throws', () => {
  it('is marked down with the error, and its step’s effects and its timers are discarded', () => {
    const { rules, arm } = throwing();
    const driver = new SimulationDriver(testRunSetup(), [], rules);
    const leader = driver.runUntilLeader();
    driver.runFor(100);
    arm();
    const event = driver.runFor(100).find(({ error }) => error !== null);
    expect(event).toMatchObject({ kind: 'deliver', error: 'the disk controller is on fire', sent: [], persist: [], notes: [] });
    const victim = event?.node ?? '';
    expect(victim).not.toBe(leader);
    expect(driver.observed(victim)).toMatchObject({ status: 'down', node: null, error: 'the disk controller is on fire' });
    expect(driver.simulation.timersOf(victim)).toEqual({ electionAt: null, heartbeatAt: null });
  });

  it('does not stop the others, and can be restarted', () => {
    const { rules, arm } = throwing();
    const driver = new SimulationDriver(testRunSetup(), [], rules);
    const leader = driver.runUntilLeader();
    driver.runFor(100);
    arm();
    driver.runFor(100);
    const victim = driver.simulation.observed.find(({ status }) => status === 'down')?.id ?? '';
    const request = driver.propose(leader, { set: ['x', '1'] });
    driver.runFor(100);
    expect(driver.simulation.requests[request - 1]).toMatchObject({ status: 'ok' });
    driver.apply({ type: 'restart', node: victim });
    driver.runFor(200);
    expect(driver.observed(victim)).toMatchObject({ status: 'up', error: null });
    expect(driver.node(victim).dict.get('x')).toBe('1');
  });

  it('ends pending client requests with status unknown if it was the leader', () => {
    let armed = false;
    const rules: Rules = {
      ...paperRules,
      matchAfterAck: (match, acked) => {
        if (armed) throw new Error('boom');
        return paperRules.matchAfterAck(match, acked);
      },
    };
    const driver = new SimulationDriver(testRunSetup(), [], rules);
    const leader = driver.runUntilLeader();
    driver.runFor(100);
    const request = driver.propose(leader, { set: ['x', '1'] });
    armed = true;
    const event = driver.runFor(40).find(({ error }) => error !== null);
    expect(event?.replies).toMatchObject([{ request, status: 'unknown', reason: { kind: 'stopped', node: leader, error: 'boom' } }]);
    armed = false;
    driver.runFor(2000);
    expect(driver.runUntilLeader()).not.toBe(leader);
  });

  it('during a restart stays down, and the event has the error', () => {
    const rules: Rules = { ...paperRules, mayCampaign: (config, id) => paperRules.mayCampaign(config, id) };
    const driver = new SimulationDriver(testRunSetup(), [], rules);
    driver.runUntilLeader();
    driver.apply({ type: 'crash', node: 'S1' });
    rules.mayCampaign = () => {
      throw new Error('no such file');
    };
    const event = driver.apply({ type: 'restart', node: 'S1' });
    expect(event).toMatchObject({ kind: 'command', node: 'S1', error: 'no such file' });
    expect(driver.observed('S1').status).toBe('down');
  });
});
