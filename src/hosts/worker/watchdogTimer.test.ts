import { expect, it } from 'vitest';
import { WATCHDOG_TICK_INTERVAL_MS, WatchdogTimer } from './watchdogTimer.ts';

it('the watchdog counts punctual ticks, but not a tick after its own thread has stalled', () => {
  const pulse = new WatchdogTimer();
  let now = 0;
  const after = (ms: number): boolean => pulse.beat((now += ms));
  expect(after(0)).toBe(false);
  expect([after(WATCHDOG_TICK_INTERVAL_MS), after(WATCHDOG_TICK_INTERVAL_MS + 300), after(40)]).toEqual([true, true, true]);
  // The machine slept for an hour.
  expect(after(3_600_000)).toBe(false);
  expect(after(WATCHDOG_TICK_INTERVAL_MS)).toBe(true);
  expect(after(2 * WATCHDOG_TICK_INTERVAL_MS)).toBe(false);
});
