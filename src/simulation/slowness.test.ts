import { describe, expect, it } from 'vitest';
import type { NodeSlownessSettings } from '../trace/command.ts';
import type { TraceEvent } from '../trace/event.ts';
import { Simulation } from './simulation.ts';
import { SimulationDriver, testRunSetup } from './driver.testkit.ts';

/** A cluster at rest whose leader has just become slow. */
function slowLeader(settings: NodeSlownessSettings): { readonly driver: SimulationDriver; readonly leader: string } {
  const driver = new SimulationDriver(testRunSetup());
  const leader = driver.runUntilLeader();
  driver.runFor(200);
  driver.apply({ type: 'slow', node: leader, settings });
  return { driver, leader };
}

const elections = (events: readonly TraceEvent[]): number =>
  events.filter(({ notes }) => notes.some(({ what }) => what === 'electionStarted')).length;

/** Returns the start and end time of each stall. */
function stalls(events: readonly TraceEvent[]): (readonly [number, number])[] {
  const times = events.filter(({ stall }) => stall !== undefined).map(({ time }) => time);
  return times.flatMap((time, i) => (i % 2 === 1 ? [[times[i - 1] ?? 0, time] as const] : []));
}

describe('a slow disk', () => {
  it('delays only that node’s writes, and causes no election', () => {
    const { driver, leader } = slowLeader({ fsyncMs: [900, 900] });
    const begun = driver.simulation.now;
    driver.propose(leader, null);
    const events = driver.runFor(1000);
    const writes = events.filter(({ kind }) => kind === 'disk');
    expect(writes.filter(({ time }) => time > begun + 100).map(({ node }) => node)).toEqual([leader]);
    expect(writes).toHaveLength(3);
    expect(elections(events)).toBe(0);
  });

  it('blocks the leader’s heartbeats with waitsForDisk', () => {
    const { driver, leader } = slowLeader({ fsyncMs: [900, 900], waitsForDisk: true });
    expect(stalls(driver.runFor(500))).toEqual([]);
    const begun = driver.simulation.now;
    driver.propose(leader, null);
    const wrote = driver.simulation.eventCount;
    const events = driver.runFor(899);
    expect(events[0]).toMatchObject({ command: { type: 'pause', node: leader }, stall: { by: 'disk' }, cause: wrote, time: begun });
    expect(events.filter(({ node, sent }) => node === leader && sent.length > 0)).toEqual([]);
    expect(elections(events)).toBeGreaterThan(0);
    expect(driver.runFor(2).find(({ stall }) => stall)?.command).toEqual({ type: 'resume', node: leader });
    expect(driver.node(leader).role).toBe('follower');
  });
});

describe('a process that pauses', () => {
  const PAUSES: NodeSlownessSettings = { pauses: { everyMs: [200, 400], forMs: [20, 60] } };

  it('stalls with the configured duration and interval', () => {
    const found = stalls(slowLeader(PAUSES).driver.runFor(5000));
    expect(found.length).toBeGreaterThan(10);
    for (const [i, [from, to]] of found.entries()) {
      expect(Math.abs(to - from - 40)).toBeLessThanOrEqual(20);
      if (i > 0) expect(Math.abs(from - (found[i - 1]?.[1] ?? 0) - 300)).toBeLessThanOrEqual(100);
    }
  });

  it('stays paused when somebody pauses it during a stall', () => {
    const { driver, leader } = slowLeader(PAUSES);
    while (driver.observed(leader).status === 'up') driver.step(Infinity);
    driver.apply({ type: 'pause', node: leader });
    driver.runFor(2000);
    expect(driver.observed(leader)).toMatchObject({ status: 'paused', slow: { stall: null } });
  });

  it('keeps stalling after a restart, and resumes immediately when the setting is cleared', () => {
    const { driver, leader } = slowLeader(PAUSES);
    while (driver.observed(leader).status === 'up') driver.step(Infinity);
    driver.apply({ type: 'crash', node: leader });
    expect(stalls(driver.runFor(1000))).toEqual([]);
    driver.apply({ type: 'restart', node: leader });
    expect(stalls(driver.runFor(1000)).length).toBeGreaterThan(1);
    while (driver.observed(leader).status === 'up') driver.step(Infinity);
    driver.apply({ type: 'slow', node: leader, settings: {} });
    driver.runFor(0);
    expect(driver.observed(leader).status).toBe('up');
    expect(stalls(driver.runFor(2000))).toEqual([]);
  });

  it('does not mutate an earlier checkpoint as the run continues', () => {
    const { driver } = slowLeader(PAUSES);
    const checkpoint = driver.simulation.checkpoint();
    const before = JSON.stringify(checkpoint.slots);
    driver.runFor(2000);
    expect(JSON.stringify(Simulation.restore(checkpoint).observed)).toBe(before);
  });

  it('produces the same events after a checkpoint is restored', () => {
    const { driver } = slowLeader(PAUSES);
    const checkpoint = driver.simulation.checkpoint();
    const events = driver.runFor(1000);
    expect(stalls(events).length).toBeGreaterThan(1);
    expect(new SimulationDriver(Simulation.restore(checkpoint)).runFor(1000)).toEqual(events);
  });
});

describe('a busy machine', () => {
  it('stalls its node for the configured share of time, in short bursts', () => {
    const found = stalls(slowLeader({ busy: 0.8 }).driver.runFor(20_000)).map(([from, to]) => to - from);
    expect(found.reduce((sum, ms) => sum + ms) / 20_000).toBeCloseTo(0.8, 1);
    expect(Math.max(...found)).toBeLessThanOrEqual(80);
  });

  it('still lets its node send heartbeats', () => {
    expect(elections(slowLeader({ busy: 0.9 }).driver.runFor(5000))).toBe(0);
  });
});

it('refuses pauses that would let no time pass', () => {
  const { driver, leader } = slowLeader({});
  const settings: NodeSlownessSettings = { pauses: { everyMs: [0, 0], forMs: [0, 0] } };
  expect(driver.simulation.checkCommand({ type: 'slow', node: leader, settings })).toMatchObject({ kind: 'belowLeast', setting: 'pauses' });
});
