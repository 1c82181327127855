// Simulates a node's local clock, which may run fast or slow, and rounds times to microseconds.

import type { LocalMs } from '../raft/types.ts';
import type { VirtualMs } from '../trace/ids.ts';

/** A node's local clock. It shows `localBase` at virtual time `virtualBase`, and from there runs `rate` times as fast as virtual time. */
export interface NodeClock {
  rate: number;
  virtualBase: VirtualMs;
  localBase: LocalMs;
}

/** Returns a clock that shows virtual time exactly, with no drift or offset. */
export function createDriftFreeClock(): NodeClock {
  return { rate: 1, virtualBase: 0, localBase: 0 };
}

function isExact(clock: NodeClock): boolean {
  return clock.rate === 1 && clock.localBase - clock.virtualBase === 0;
}

/** Rounds milliseconds to a whole microsecond, so that sums of times print cleanly and compare exactly. */
export function roundToMicros(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/** Rounds milliseconds down to a whole microsecond, so that advancing to `ms` never reaches an event that is due later. */
export function floorToMicros(ms: number): number {
  const nearest = roundToMicros(ms);
  return nearest <= ms ? nearest : (Math.round(ms * 1000) - 1) / 1000;
}

/** Converts virtual time `now` to the time that `clock` shows. */
export function toLocalTime(clock: NodeClock, now: VirtualMs): LocalMs {
  if (isExact(clock)) return now as number;
  return roundToMicros(clock.localBase + (now - clock.virtualBase) * clock.rate);
}

/** Returns the virtual time at which `clock` shows `local`, rounded up to the microsecond. */
export function toVirtualTime(clock: NodeClock, local: LocalMs): VirtualMs {
  if (isExact(clock)) return roundToMicros(local);
  const ms = clock.virtualBase + (local - clock.localBase) / clock.rate;
  return Math.ceil(ms * 1000 - 1e-6) / 1000;
}

/** Changes the speed of `clock` from virtual time `now` on, without making it jump. */
export function setClockRate(clock: NodeClock, now: VirtualMs, rate: number): void {
  clock.localBase = toLocalTime(clock, now);
  clock.virtualBase = now;
  clock.rate = rate;
}

/** Makes `clock` jump forward by `ms`. */
export function jumpClockForward(clock: NodeClock, ms: number): void {
  clock.localBase = roundToMicros(clock.localBase + ms);
}
