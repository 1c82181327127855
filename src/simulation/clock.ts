// Simulates the hardware of a node: a local clock that may run fast or slow, and a disk that survives crashes.

import type { DiskWrite } from '../raft/contract.ts';
import { cloneLog, compactLog, emptyLog, putEntry, truncateFrom } from '../raft/log.ts';
import type { Message } from '../raft/messages.ts';
import type { LocalMs } from '../raft/types.ts';
import type { Disk } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/ids.ts';
import type { PreparedNode } from '../trace/run.ts';

/** A node's local clock. It shows `localBase` at virtual time `virtualBase`, and from there runs `rate` times as fast as virtual time. */
export interface NodeClock {
  rate: number;
  virtualBase: VirtualMs;
  localBase: LocalMs;
}

/** Returns a clock that shows virtual time exactly, with no drift or offset. */
export function createExactClock(): NodeClock {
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
export function advanceClock(clock: NodeClock, ms: number): void {
  clock.localBase = roundToMicros(clock.localBase + ms);
}

// The disk is kept outside the node's process, so that it survives a crash. A write becomes durable when its fsync completes, and
// a crash loses the writes that haven't.

/** A disk write whose fsync hasn't completed, with the messages (`gated`) that may be sent only once it has. */
export interface InFlightWrite {
  readonly write: DiskWrite;
  /** The event that issued the write. */
  readonly cause: EventId;
  /** The time at which the write becomes durable, never before the previous write. Infinity if it waits for a command. */
  doneAt: VirtualMs;
  readonly gated: Message[];
}

/** Creates a node's disk from its initial state in the run's setup. All of that state counts as durable. */
export function createInitialDisk(node: PreparedNode): Disk {
  return {
    currentTerm: node.term,
    votedFor: node.votedFor,
    log: { ...emptyLog(), entries: node.log.slice() },
    snapshot: null,
  };
}

/** Returns a copy of `disk` that can be written to without affecting the original. */
export function cloneDisk(disk: Disk): Disk {
  return { ...disk, log: cloneLog(disk.log) };
}

/** Applies `write` to `disk`: first term and vote, then the truncation, the snapshot, and the new entries. */
export function applyDiskWrite(disk: Disk, write: DiskWrite): void {
  if (write.hardState !== null) {
    disk.currentTerm = write.hardState.currentTerm;
    disk.votedFor = write.hardState.votedFor;
  }
  if (write.truncateFrom !== null) truncateFrom(disk.log, write.truncateFrom);
  if (write.snapshot !== null) {
    disk.snapshot = write.snapshot;
    compactLog(disk.log, write.snapshot.lastIncludedIndex, write.snapshot.lastIncludedTerm);
  }
  for (const entry of write.append) putEntry(disk.log, entry);
  if (write.fields !== undefined) disk.fields = write.fields;
}
