import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chooseByTestTier } from '../testing/sweep.ts';
import { defaultAutoClientSettings } from '../trace/client.ts';
import { IN_FLIGHT_MAX } from '../trace/inputLimits.ts';
import { LimitReached } from './limits.ts';
import { Simulation } from './simulation.ts';
import { SimulationDriver, testRunSetup } from './driver.testkit.ts';

/** Derives the in-flight message IDs from the events alone: sent, and neither removed nor delivered since. */
function sentAndNotArrived({ events }: SimulationDriver): number[] {
  const under = new Set<number>();
  for (const { kind, message, sent, removed } of events) {
    for (const id of removed) under.delete(id);
    if (message !== null && kind !== 'command') under.delete(message.id);
    for (const { id, lost } of sent) if (lost === null) under.add(id);
  }
  return [...under].sort((a, b) => a - b);
}

const touched = (driver: SimulationDriver, nth: number): number | undefined => {
  const flying = driver.simulation.inFlight();
  return flying[nth % Math.max(1, flying.length)]?.id;
};

describe('in-flight messages', () => {
  it('are exactly those sent and not yet delivered or removed, under random commands', async () => {
    const act = fc.tuple(
      fc.constantFrom('deliver', 'drop', 'delay', 'hold', 'duplicate', 'pass', 'pass', 'crash', 'restart', 'pause', 'resume'),
      fc.nat(40),
    );
    await fc.assert(
      fc.property(fc.array(act, { minLength: 10, maxLength: 120 }), fc.constantFrom('timed', 'manual'), (acts, mode) => {
        const driver = new SimulationDriver(testRunSetup({ network: { mode, latencyMs: [0, 30], duplicate: mode === 'timed' ? 0.2 : 0 } }));
        driver.apply({ type: 'campaign', node: 'S1' });
        for (const [what, nth] of acts) {
          const node = `S${1 + (nth % 3)}`;
          const message = touched(driver, nth);
          if (what === 'pass') driver.runFor(nth);
          else if (what === 'crash' || what === 'restart' || what === 'pause' || what === 'resume') {
            if (driver.simulation.checkCommand({ type: what, node }) === null) driver.apply({ type: what, node });
          } else if (message !== undefined && !(mode === 'manual' && what === 'delay')) {
            driver.apply(what === 'delay' ? { type: what, message, byMs: nth } : { type: what, message });
          }
          expect(driver.simulation.inFlight().map(({ id }) => id)).toEqual(sentAndNotArrived(driver));
          for (const { id } of driver.simulation.inFlight())
            expect(driver.simulation.checkCommand({ type: 'drop', message: id })).toBe(null);
        }
        // A restored checkpoint has the same next event time and in-flight messages.
        const next = driver.simulation.nextEventAt();
        expect(Simulation.restore(driver.simulation.checkpoint()).nextEventAt()).toBe(next);
        expect(Simulation.restore(driver.simulation.checkpoint()).inFlight()).toEqual(driver.simulation.inFlight());
      }),
      { seed: 1, numRuns: chooseByTestTier(40, 150) },
    );
  });

  it('do not bloat the event queue when rescheduled thousands of times', () => {
    const driver = new SimulationDriver(testRunSetup({ network: { latencyMs: [50, 50] } }));
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.runFor(0);
    const message = touched(driver, 0) ?? 0;
    for (let i = 0; i < 3000; i += 1) driver.apply({ type: 'delay', message, byMs: 0.001 });
    expect(driver.simulation.checkpoint().queue.length).toBeLessThan(200);
    driver.runFor(60);
    expect(driver.events.filter(({ kind, message: arrived }) => kind === 'deliver' && arrived?.id === message)).toHaveLength(1);
  });
});

describe('limits', () => {
  /** A manual run with one more message in flight than the limit. */
  function full(): SimulationDriver {
    const driver = new SimulationDriver(testRunSetup({ network: { mode: 'manual' } }));
    driver.apply({ type: 'campaign', node: 'S1' });
    driver.runFor(0);
    const message = touched(driver, 0) ?? 0;
    while (driver.simulation.checkCommand({ type: 'duplicate', message }) === null) driver.apply({ type: 'duplicate', message });
    return driver;
  }

  it('above the in-flight limit, duplicate is refused but drop still works', () => {
    const driver = full();
    expect(driver.simulation.inFlight()).toHaveLength(IN_FLIGHT_MAX + 1);
    const copy = { type: 'duplicate', message: touched(driver, 0) ?? 0 } as const;
    expect(driver.simulation.checkCommand(copy)).toEqual({ kind: 'tooManyInFlight', now: 0, inFlight: 20001, most: 20000 });
    driver.simulation.recordCommand({ type: 'drop', message: copy.message });
    driver.step(0);
    expect(driver.simulation.inFlight()).toHaveLength(IN_FLIGHT_MAX);
  });

  it('too many events at one instant throw LimitReached, and a command resets the count', () => {
    const driver = new SimulationDriver(testRunSetup({ network: { latencyMs: [0, 0] } }));
    driver.apply({ type: 'campaign', node: 'S1' });
    const state = driver.simulation.checkpoint();
    expect(driver.simulation.nextEventAt()).toBe(state.now);
    const stuck = Simulation.restore({ ...state, instantEvents: 100_000 });
    expect(() => stuck.next(Infinity)).toThrow(new LimitReached({ kind: 'timeStandsStill', now: 0, events: 100000 }));
    expect(stuck.eventCount).toBe(state.eventCount);
    stuck.recordCommand({ type: 'heal', links: null });
    expect(stuck.next(Infinity)).not.toBe(null);
    stuck.complete(null, null);
    expect(stuck.checkpoint().instantEvents).toBe(1);
  });

  it('a new client is refused once there are 1,000', () => {
    const driver = new SimulationDriver(testRunSetup());
    const start = (client: string) => ({ type: 'startClient', client, settings: defaultAutoClientSettings }) as const;
    for (let i = 0; i < 1000; i += 1) driver.apply(start(`c${i}`));
    expect(driver.simulation.checkCommand(start('c1000'))).toEqual({ kind: 'clientsFull', most: 1000 });
    expect(driver.simulation.checkCommand(start('c7'))).toBe(null);
  });

  it('more than 200,000 client requests throw LimitReached', () => {
    const driver = new SimulationDriver(testRunSetup());
    driver.runFor(1000);
    const state = driver.simulation.checkpoint();
    const [request] = (driver.propose('S1', { set: ['x', '1'] }), driver.simulation.requests);
    const many = Simulation.restore({ ...state, requests: Array.from({ length: 200_001 }, () => request as NonNullable<typeof request>) });
    expect(() => many.next(Infinity)).toThrow(new LimitReached({ kind: 'tooManyRequests', now: 1000, most: 200_000 }));
  });
});
