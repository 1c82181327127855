// What a node has outside of its process: a clock of its own, and a disk that survives it.

import type { DiskWrite } from '../raft/contract.ts';
import { cloneLog, compactLog, emptyLog, putEntry, truncateFrom } from '../raft/log.ts';
import type { Message } from '../raft/messages.ts';
import type { LocalMs } from '../raft/types.ts';
import type { Disk } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/names.ts';
import type { PreparedNode } from '../trace/run.ts';

// A node's own clock, which may run faster or slower than virtual time.

/** Local time is `localBase` at virtual time `virtualBase` and runs `rate` times as fast from there. */
export interface NodeClock {
  rate: number;
  virtualBase: VirtualMs;
  localBase: LocalMs;
}

/** A clock that shows virtual time. */
export function trueClock(): NodeClock {
  return { rate: 1, virtualBase: 0, localBase: 0 };
}

function isTrue(clock: NodeClock): boolean {
  return clock.rate === 1 && clock.localBase - clock.virtualBase === 0;
}

/** To the microsecond, so that sums of times print as they are meant and compare exactly. */
export function toMicros(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

/** The last whole microsecond that is not after `ms`: time that runs on never reaches what is due only later. */
export function lastMicro(ms: number): number {
  const nearest = toMicros(ms);
  return nearest <= ms ? nearest : (Math.round(ms * 1000) - 1) / 1000;
}

/** What the clock shows at virtual time `now`. */
export function localTime(clock: NodeClock, now: VirtualMs): LocalMs {
  if (isTrue(clock)) return now as number;
  return toMicros(clock.localBase + (now - clock.virtualBase) * clock.rate);
}

/** When the clock will show `local`, rounded up to the microsecond. */
export function virtualTime(clock: NodeClock, local: LocalMs): VirtualMs {
  if (isTrue(clock)) return toMicros(local);
  const ms = clock.virtualBase + (local - clock.localBase) / clock.rate;
  return Math.ceil(ms * 1000 - 1e-6) / 1000;
}

/** Changes how fast the clock runs, from virtual time `now` on. */
export function setRate(clock: NodeClock, now: VirtualMs, rate: number): void {
  clock.localBase = localTime(clock, now);
  clock.virtualBase = now;
  clock.rate = rate;
}

/** Moves the clock forward by `ms`. */
export function advanceClock(clock: NodeClock, ms: number): void {
  clock.localBase = toMicros(clock.localBase + ms);
}

// A node's disk: outside the node, so that it survives it. A write becomes
// durable after its fsync; a crash loses the writes that were not. P Figure 2

/** A write under way, with the messages that may leave only when it is durable. */
export interface WriteUnderWay {
  readonly write: DiskWrite;
  /** The event that wrote. */
  readonly cause: EventId;
  /** Infinity: when somebody says so. Never before that of the write before it. */
  doneAt: VirtualMs;
  readonly gated: Message[];
}

/** The disk of a prepared node: everything it has counts as durable. */
export function preparedDisk(node: PreparedNode): Disk {
  return {
    currentTerm: node.term,
    votedFor: node.votedFor,
    log: { ...emptyLog(), entries: node.log.slice() },
    snapshot: null,
  };
}

/** A copy that goes on by itself. */
export function cloneDisk(disk: Disk): Disk {
  return { ...disk, log: cloneLog(disk.log) };
}

/** Makes `write` durable. */
export function applyWrite(disk: Disk, write: DiskWrite): void {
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
