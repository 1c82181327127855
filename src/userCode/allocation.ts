/**
 * Estimates how much memory user code allocates, because a browser has no memory limit for a worker.
 *
 * The instrumented code reports the result of every `new`, method call and spread. Only large values count, since the loop budget
 * already bounds the small ones. Sizes are computed from lengths and never measured, so every JavaScript engine stops at the same
 * line. This only catches accidents: it doesn't see memory that a single built-in call allocates before it returns.
 */
import type { SerializedUserCodeValue } from '../raft/state.ts';

const MB = 1_000_000;
/** The memory limit for user code. It applies separately to the allocations of one step and to the state of one node. */
export const MEMORY_LIMIT_MB = 16;
const SMALL_BYTES = 1024;
const ITEM_BYTES = 8;
const MAP_ENTRY_BYTES = 32;

let bytesLeft = 0;
/**
 * The bytes already charged for each large object in this step, so that a method which returns the same array again isn't charged
 * twice.
 */
let chargedBytes: WeakMap<object, number> | null = null;

/**
 * Resets the limit on how much memory user code may allocate, at the start of a node's step. Correct code may copy its log a few
 * times per entry, so the budget grows with the square of `logLength`.
 */
export function resetAllocationBudget(logLength: number): void {
  bytesLeft = MEMORY_LIMIT_MB * MB + 4 * ITEM_BYTES * logLength ** 2;
  chargedBytes = null;
}

function estimateBytes(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  if (Array.isArray(value)) return value.length * ITEM_BYTES;
  if (value instanceof Map || value instanceof Set) return value.size * MAP_ENTRY_BYTES;
  return ArrayBuffer.isView(value) ? value.byteLength : 0;
}

/**
 * Deducts the size of a value that user code created, or the growth of one already counted, from the memory that the code may
 * allocate in one step. Returns false if that budget is exceeded.
 */
export function chargeAllocationBudget(value: unknown): boolean {
  let bytes = estimateBytes(value);
  if (bytes < SMALL_BYTES) return true;
  if (typeof value === 'object' && value !== null) {
    const before = (chargedBytes ??= new WeakMap()).get(value) ?? 0;
    if (bytes <= before) return true;
    chargedBytes.set(value, bytes);
    bytes -= before;
  }
  return (bytesLeft -= bytes) >= 0;
}

/**
 * Deducts the size of an array that is about to be built from the items of `source` from the memory that user code may still
 * allocate in this step. Returns false if that budget is exceeded.
 */
export function chargeArrayCopyAllocation(source: unknown): boolean {
  const count = source instanceof Map || source instanceof Set ? source.size : (source as { length?: unknown } | null | undefined)?.length;
  return typeof count !== 'number' || !(count * ITEM_BYTES >= SMALL_BYTES) || (bytesLeft -= count * ITEM_BYTES) >= 0;
}

/** Returns whether a node's packed state exceeds the memory limit. This catches state that grows a little in every step. */
export function isStateTooLarge(state: SerializedUserCodeValue): boolean {
  let bytes = state.length * ITEM_BYTES;
  for (const item of state) if (typeof item === 'string') bytes += item.length;
  return bytes > MEMORY_LIMIT_MB * MB;
}
