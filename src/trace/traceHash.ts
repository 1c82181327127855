/** Hashes all events of a run into one short digest, so that two runs can be compared at a glance. */
import { createHash, hashDigest, hashText, type RunningHash } from '../base/hash.ts';
import type { TraceEvent } from './event.ts';

/** Returns the hash state of an empty trace. */
export function createTraceHash(): RunningHash {
  return createHash();
}

/** Adds the JSON of `event` to the hash. Renaming or reordering any field of an event changes the result. */
export function hashEvent(hash: RunningHash, event: TraceEvent): void {
  hashText(hash, JSON.stringify(event));
}

/** Returns the hash of the events so far, as 16 hexadecimal digits. */
export function traceDigest(hash: RunningHash): string {
  return hashDigest(hash);
}
