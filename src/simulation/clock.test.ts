import { describe, expect, it } from 'vitest';
import { createPrng, nextIntBelow, nextDurationMs } from '../base/prng.ts';
import { chooseByTestTier } from '../testing/sweep.ts';
import type { DiskSettings, RunCommand } from '../trace/command.ts';
import { emptyClusterSetup } from '../trace/run.ts';
import { jumpClockForward, floorToMicros, toLocalTime, setClockRate, createDriftFreeClock, toVirtualTime } from './clock.ts';
import { SimulationDriver, testRunSetup } from './driver.testkit.ts';

describe('a clock', () => {
  it('shows virtual time at first', () => {
    expect([toLocalTime(createDriftFreeClock(), 12.345), toVirtualTime(createDriftFreeClock(), 12.345)]).toEqual([12.345, 12.345]);
  });

  it('stays monotonic and converts deadlines within rounding error, under random rate changes and jumps', () => {
    for (let seed = 1; seed <= chooseByTestTier(20, 200); seed += 1) {
      const prng = createPrng(seed);
      const clock = createDriftFreeClock();
      let now = 0;
      let shown = 0;
      for (let i = 0; i < 30; i += 1) {
        now += nextDurationMs(prng, 0, 200);
        const kind = nextIntBelow(prng, 3);
        if (kind === 0) setClockRate(clock, now, nextDurationMs(prng, 0.1, 4));
        if (kind === 1) jumpClockForward(clock, nextDurationMs(prng, 0, 50));
        const local = toLocalTime(clock, now);
        expect(local).toBeGreaterThanOrEqual(shown - 0.0011);
        shown = local;
        const deadline = local + nextDurationMs(prng, 0, 300);
        const at = toVirtualTime(clock, deadline);
        expect(at).toBeGreaterThanOrEqual(now - 0.0011);
        expect(Math.abs(toLocalTime(clock, at) - deadline)).toBeLessThan(0.01);
      }
    }
  });
});

it('floorToMicros rounds down to a whole microsecond, even very close to a boundary', () => {
  const prng = createPrng(1);
  const wrong: { time: number; expected: number }[] = [];
  // `expect` is too slow to call for each case.
  const check = (time: number, expected: number): void => {
    if (!Object.is(floorToMicros(time), expected)) wrong.push({ time, expected });
  };
  for (let i = 0; i < chooseByTestTier(1000, 20_000); i += 1) {
    const micros = nextIntBelow(prng, 2 ** (1 + nextIntBelow(prng, 24)));
    const whole = micros / 1000;
    check(whole, whole);
    for (const after of [1e-10, 0.0004999, 0.0005, 0.0009]) {
      check(whole + after, whole);
      check(whole - after, (micros - 1) / 1000);
    }
  }
  expect(wrong).toEqual([]);
});

it('advancing to just before the next event does not run it, however small the gap', () => {
  const driver = new SimulationDriver(testRunSetup());
  for (let i = 0; i < 200; i += 1) {
    const { simulation } = driver;
    const due = simulation.nextEventAt() ?? 0;
    if (due > simulation.now) {
      for (const missing of [0.0015, 0.0005, 0.0004999, 1e-10]) {
        expect(simulation.next(due - missing)).toBeNull();
        expect(simulation.now).toBeLessThan(due);
      }
    }
    driver.step(Infinity);
  }
});

it('virtual time stays on whole microseconds, whatever the target time', () => {
  const driver = new SimulationDriver(testRunSetup());
  for (let i = 0; i < 100; i += 1) {
    driver.runFor(1 / 3);
    const { now } = driver.simulation;
    expect(now).toBe(Math.round(now * 1000) / 1000);
  }
  expect(driver.simulation.now).toBeCloseTo(33.3, 6);
});

describe('a node’s clock rate', () => {
  it('makes its timers run that much faster or slower in virtual time', () => {
    for (const rate of [0.5, 1, 2, 3]) {
      const driver = new SimulationDriver(testRunSetup({ cluster: emptyClusterSetup(1) }));
      const timeout = driver.node('S1').electionTimeoutMs;
      driver.apply({ type: 'clockRate', node: 'S1', rate });
      expect(driver.simulation.timersOf('S1').electionAt).toBeCloseTo(timeout / rate, 2);
      const [fired] = driver.runUntil(2000);
      expect(fired?.kind).toBe('timer');
      expect(fired?.time).toBeCloseTo(timeout / rate, 2);
      expect(driver.observed('S1').clockRate).toBe(rate);
    }
  });

  it('applies from the moment it is changed', () => {
    const driver = new SimulationDriver(testRunSetup({ cluster: emptyClusterSetup(1) }));
    const timeout = driver.node('S1').electionTimeoutMs;
    driver.runFor(100);
    driver.apply({ type: 'clockRate', node: 'S1', rate: 2 });
    expect(driver.runFor(2000)[0]?.time).toBeCloseTo(100 + (timeout - 100) / 2, 2);
  });

  it('gives a leader with a fast clock more heartbeats', () => {
    const beats = (rate: number): number => {
      const driver = new SimulationDriver(testRunSetup());
      const leader = driver.runUntilLeader();
      driver.apply({ type: 'clockRate', node: leader, rate });
      return driver.runFor(1000).filter(({ kind, node }) => kind === 'timer' && node === leader).length;
    };
    expect(beats(1)).toBe(20);
    expect(beats(2)).toBe(40);
  });

  it('has to be positive', () => {
    const driver = new SimulationDriver(testRunSetup());
    const refused = driver.simulation.checkCommand({ type: 'clockRate', node: 'S1', rate: 0 });
    expect(refused).toEqual({ kind: 'belowLeast', setting: 'clockRate', value: 0, least: 0.01 });
  });
});

// A disk completes writes in order, whether a random delay or a command completes them (paper, Figure 2).

const slow: DiskSettings = { fsyncMs: [100, 100] };
const byHand: DiskSettings = { fsyncMs: [100, 100], mode: 'manual' };
const disk = (settings: DiskSettings): RunCommand => ({ type: 'disk', settings });
const write: RunCommand = { type: 'write', node: 'S1' };
const value = (text: string): RunCommand => ({ type: 'propose', to: 'S1', command: { set: ['x', text] } });

/** A single-node leader with a 100 ms write that started at 20 ms. */
function writing(): SimulationDriver {
  const driver = new SimulationDriver(testRunSetup({ size: 1 }));
  driver.apply({ type: 'campaign', node: 'S1' });
  driver.runUntil(20);
  driver.apply(disk(slow));
  driver.apply(value('1'));
  return driver;
}

/** Runs to 1000 ms and returns when each further entry became durable. Asserts that no step failed and no write is pending. */
function durable(driver: SimulationDriver): [index: number, time: number][] {
  const found: [number, number][] = [];
  const before = driver.observed('S1').disk.log.entries.length;
  driver.simulation.onEvent(({ time }) => {
    const { length } = driver.observed('S1').disk.log.entries;
    if (length > before + found.length) found.push([length, time]);
  });
  driver.runUntil(1000);
  expect(driver.events.filter(({ error }) => error !== null)).toEqual([]);
  expect(driver.node('S1').writes).toEqual([]);
  return found;
}

describe('the writes of one disk', () => {
  it('wait for an earlier slow write when the disk leaves manual mode', () => {
    const driver = writing();
    for (const command of [disk(byHand), value('2'), value('3'), disk(slow), value('4')]) driver.apply(command);
    expect(durable(driver)).toEqual([
      [2, 120],
      [3, 120],
      [4, 120],
      [5, 120],
    ]);
  });

  it('complete immediately on leaving manual mode if no slow write is ahead, while new ones take fsyncMs', () => {
    const driver = writing();
    for (const command of [disk(byHand), value('2'), write, disk(slow), value('3')]) driver.apply(command);
    expect(durable(driver)).toEqual([
      [2, 20],
      [3, 20],
      [4, 120],
    ]);
  });

  it('complete oldest first in manual mode, one per write command', () => {
    const driver = writing();
    for (const command of [disk(byHand), value('2'), value('3'), write, write]) driver.apply(command);
    driver.runUntil(500);
    expect(driver.observed('S1').disk.log.entries).toHaveLength(3);
    driver.apply(write);
    expect(durable(driver)).toEqual([[4, 500]]);
  });

  it('all complete in order when a write command targets one that is already due', () => {
    const driver = writing();
    for (const command of [disk(byHand), value('2'), write, disk({ fsyncMs: [0, 0] }), value('3'), write, value('4')])
      driver.apply(command);
    expect(durable(driver)).toEqual([
      [2, 20],
      [3, 20],
      [4, 20],
      [5, 20],
    ]);
  });
});
