/** Hashes all events of a run into one short digest, so that two runs can be compared at a glance. */
import { createHash, hashDigest, addTextToHash, type IncrementalHashState } from '../base/hash.ts';
import type { TraceEvent } from './event.ts';

/** Returns the hash state of an empty trace. */
export function createTraceHash(): IncrementalHashState {
  return createHash();
}

/**
 * Adds the JSON of `event` to the hash. Renaming or reordering any field of an event changes the result. `isJoint` and
 * `lacksCheckQuorum` are left out, because the hashes in existing links and scenarios don't include them.
 */
export function hashEvent(hash: IncrementalHashState, event: TraceEvent): void {
  const hashed = event.isJoint || event.lacksCheckQuorum ? { ...event, isJoint: undefined, lacksCheckQuorum: undefined } : event;
  addTextToHash(hash, JSON.stringify(hashed));
}

/** Returns the hash of the events so far, as 16 hexadecimal digits. */
export function traceDigest(hash: IncrementalHashState): string {
  return hashDigest(hash);
}
