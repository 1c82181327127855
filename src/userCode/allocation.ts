/**
 * Estimates how much memory user code takes, since a browser has no memory limit for a worker.
 *
 * The instrumented code reports what `new`, a method call or a spread has produced. Only large values count: the loop budget
 * already bounds the small ones. Sizes are computed from lengths, never measured, so every engine stops at the same line.
 * This catches accidents. It doesn't see memory that one built-in call takes before it returns.
 */
import type { PackedValue } from '../raft/state.ts';

const MB = 1_000_000;
/** For the allocations of one step, and for the state of one node. */
export const MEMORY_LIMIT_MB = 16;
const SMALL_BYTES = 1024;
const ITEM_BYTES = 8;
const MAP_ENTRY_BYTES = 32;

let bytesLeft = 0;
/** The size that each large object has been charged for in this step. A method may return the same list many times. */
let charged: WeakMap<object, number> | null = null;

/** Starts the count for one step. Correct code may copy its log a few times for each entry, so the limit grows with `logLength`. */
export function resetAllocation(logLength: number): void {
  bytesLeft = MEMORY_LIMIT_MB * MB + 4 * ITEM_BYTES * logLength ** 2;
  charged = null;
}

function bytesOf(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  if (Array.isArray(value)) return value.length * ITEM_BYTES;
  if (value instanceof Map || value instanceof Set) return value.size * MAP_ENTRY_BYTES;
  return ArrayBuffer.isView(value) ? value.byteLength : 0;
}

/** Charges for a value that may be new, or may have grown. Returns whether the step is still within its limit. */
export function chargeValue(value: unknown): boolean {
  let bytes = bytesOf(value);
  if (bytes < SMALL_BYTES) return true;
  if (typeof value === 'object' && value !== null) {
    const before = (charged ??= new WeakMap()).get(value) ?? 0;
    if (bytes <= before) return true;
    charged.set(value, bytes);
    bytes -= before;
  }
  return (bytesLeft -= bytes) >= 0;
}

/** Charges for a list that is about to be made of the items of `source`. Returns whether the step is still within its limit. */
export function chargeCopy(source: unknown): boolean {
  const count = source instanceof Map || source instanceof Set ? source.size : (source as { length?: unknown } | null | undefined)?.length;
  return typeof count !== 'number' || !(count * ITEM_BYTES >= SMALL_BYTES) || (bytesLeft -= count * ITEM_BYTES) >= 0;
}

/** Whether a node's packed state is over the limit. This stops state that grows a little in every step. */
export function isStateTooLarge(state: PackedValue): boolean {
  let bytes = state.length * ITEM_BYTES;
  for (const item of state) if (typeof item === 'string') bytes += item.length;
  return bytes > MEMORY_LIMIT_MB * MB;
}
