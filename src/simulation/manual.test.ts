/**
 * Tests the manual network mode, in which no timer fires and no message arrives until a command says so. See "Network modes" in
 * docs/reference/scenario-format.md.
 */
import { describe, expect, it } from 'vitest';
import type { Envelope } from '../trace/event.ts';
import { SimulationDriver, testRunSetup } from './driver.testkit.ts';

const manual = (): SimulationDriver =>
  new SimulationDriver(testRunSetup({ network: { mode: 'manual', loss: 1, duplicate: 1 }, disk: { fsyncMs: [20, 30] } }));

/** Delivers what is in flight now. */
function deliverAll(driver: SimulationDriver, wanted: (envelope: Envelope) => boolean = () => true): void {
  for (const envelope of driver.inFlight().filter(wanted)) {
    driver.apply({ type: 'deliver', message: envelope.id });
    driver.runUntil(Infinity);
  }
}

describe('manual mode', () => {
  it('fires no timer and lets no time pass', () => {
    const driver = manual();
    expect(driver.runUntil(1_000_000)).toEqual([]);
    expect([driver.simulation.now, driver.simulation.nextEventAt()]).toEqual([0, null]);
  });

  it('holds messages without random loss or duplication, and completes writes immediately', () => {
    const driver = manual();
    driver.apply({ type: 'campaign', node: 'S1' });
    expect(driver.runUntil(Infinity)).toMatchObject([{ kind: 'disk', node: 'S1', time: 0 }]);
    expect(driver.inFlight()).toMatchObject([
      { deliverAt: null, lost: null, copyOf: null, message: { to: 'S2' } },
      { deliverAt: null, lost: null, copyOf: null, message: { to: 'S3' } },
    ]);
    driver.runUntil(Infinity);
    expect(driver.inFlight()).toHaveLength(2);
  });

  it('elects a leader and commits through explicit deliveries', () => {
    const driver = manual();
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.runUntil(Infinity);
    for (let round = 0; round < 4; round += 1) deliverAll(driver);
    expect(driver.node('S1')).toMatchObject({ role: 'leader', commitIndex: 1 });
    expect(driver.node('S2').commitIndex).toBe(0);
    driver.apply({ type: 'heartbeat', node: 'S1' });
    deliverAll(driver);
    expect(driver.node('S2').commitIndex).toBe(1);
  });

  it('moves clocks on command, and still fires no timer', () => {
    const driver = manual();
    driver.apply({ type: 'advance', node: 'S1', byMs: 5000 });
    driver.apply({ type: 'advance', node: null, byMs: 100 });
    expect(driver.runUntil(Infinity)).toEqual([]);
    driver.apply({ type: 'campaign', node: 'S1' });
    expect(driver.node('S1').electionDeadline).toBe(5100 + driver.node('S1').electionTimeoutMs);
    expect(driver.simulation.now).toBe(0);
  });

  it('loses messages that are sent or delivered across a partition', () => {
    const driver = manual();
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.runUntil(Infinity);
    driver.apply({ type: 'partition', groups: [['S1'], ['S2', 'S3']] });
    deliverAll(driver);
    expect(driver.events.filter(({ kind }) => kind === 'lost')).toHaveLength(2);
    driver.apply({ type: 'campaign', node: 'S1' });
    const [write] = driver.runUntil(Infinity);
    expect(write?.sent.map(({ lost }) => lost)).toEqual(['cut', 'cut']);
    expect(driver.inFlight()).toEqual([]);
  });

  it('holds a duplicated message like the original', () => {
    const driver = manual();
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.runUntil(Infinity);
    const [first] = driver.inFlight();
    driver.apply({ type: 'duplicate', message: first?.id ?? 0 });
    expect(driver.inFlight().map(({ copyOf, deliverAt }) => [copyOf, deliverAt])).toEqual([
      [null, null],
      [null, null],
      [first?.id, null],
    ]);
  });

  it('advanceManualTime advances virtual time and node clocks without events, and the run can be replayed', () => {
    const driver = manual();
    driver.apply({ type: 'clockRate', node: 'S2', rate: 2 });
    driver.simulation.advanceManualTime(5000);
    expect([driver.runUntil(Infinity), driver.simulation.now]).toEqual([[], 5000]);
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.apply({ type: 'campaign', node: 'S2' });
    expect(driver.node('S1').electionDeadline).toBe(5000 + driver.node('S1').electionTimeoutMs);
    expect(driver.node('S2').electionDeadline).toBe(10_000 + driver.node('S2').electionTimeoutMs);
    driver.runUntil(Infinity);
    const { commands, ...setup } = driver.simulation.toRun();
    expect(commands.map(({ time }) => time)).toEqual([0, 5000, 5000]);
    const again = new SimulationDriver(setup, commands);
    again.runUntil(Infinity);
    expect([again.simulation.now, again.node('S2')]).toEqual([5000, driver.node('S2')]);
  });

  it('the timer command fires the due timers, or the named one', () => {
    const driver = manual();
    const { electionDeadline } = driver.node('S1');
    driver.apply({ type: 'timer', node: 'S1', which: 'due' });
    expect(driver.node('S1').role).toBe('follower');
    driver.simulation.advanceManualTime(Number(electionDeadline));
    driver.apply({ type: 'timer', node: 'S1', which: 'due' });
    expect(driver.node('S1').role).toBe('candidate');
    driver.apply({ type: 'timer', node: 'S2', which: 'heartbeat' });
    expect(driver.node('S2').role).toBe('follower');
    driver.apply({ type: 'timer', node: 'S2', which: 'election' });
    expect(driver.node('S2').role).toBe('candidate');
  });

  it('a manual disk completes writes on command, oldest first', () => {
    const driver = manual();
    driver.apply({ type: 'disk', settings: { fsyncMs: [0, 0], mode: 'manual' } });
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.apply({ type: 'campaign', node: 'S1' });
    expect([driver.runUntil(Infinity), driver.inFlight()]).toEqual([[], []]);
    driver.apply({ type: 'write', node: 'S1' });
    expect(driver.runUntil(Infinity)).toMatchObject([{ kind: 'disk', node: 'S1', cause: 2 }]);
    expect(driver.simulation.observed[0]?.disk.currentTerm).toBe(1);
    driver.apply({ type: 'disk', settings: { fsyncMs: [0, 0] } });
    expect(driver.runUntil(Infinity)).toMatchObject([{ kind: 'disk', node: 'S1', cause: 3 }]);
    expect(driver.simulation.observed[0]?.disk.currentTerm).toBe(2);
    expect(driver.simulation.checkCommand({ type: 'write', node: 'S1' })).toEqual({ kind: 'writesNothing', node: 'S1' });
  });

  it('the write command also completes a write early in timed mode, only once', () => {
    const driver = new SimulationDriver(testRunSetup({ disk: { fsyncMs: [50, 50] } }));
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.apply({ type: 'write', node: 'S1' });
    expect(driver.runUntil(0)).toMatchObject([{ kind: 'disk', node: 'S1', time: 0 }]);
    expect(driver.runUntil(60).filter(({ kind, node }) => kind === 'disk' && node === 'S1')).toEqual([]);
  });

  it('a node resumed with keepInbox handles one queued message per take command', () => {
    const driver = manual();
    driver.apply({ type: 'pause', node: 'S3' });
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.apply({ type: 'campaign', node: 'S2' });
    driver.runUntil(Infinity);
    deliverAll(driver, ({ message }) => message.to === 'S3');
    driver.apply({ type: 'resume', node: 'S3', keepInbox: true });
    expect([driver.runUntil(Infinity), driver.node('S3').votedFor]).toEqual([[], null]);
    driver.apply({ type: 'take', node: 'S3', nth: 2 });
    expect(driver.runUntil(Infinity)).toMatchObject([{ kind: 'deliver', message: { message: { from: 'S2' } } }, { kind: 'disk' }]);
    expect(driver.node('S3').votedFor).toBe('S2');
    expect(driver.simulation.checkCommand({ type: 'take', node: 'S3', nth: 2 })).toEqual({
      kind: 'nothingWaits',
      node: 'S3',
      length: 1,
      nth: 2,
    });
    driver.apply({ type: 'take', node: 'S3', nth: 1 });
    driver.runUntil(Infinity);
    expect(driver.simulation.checkCommand({ type: 'take', node: 'S3', nth: 1 })).toEqual({
      kind: 'nothingWaits',
      node: 'S3',
      length: 0,
      nth: 1,
    });
  });
});
