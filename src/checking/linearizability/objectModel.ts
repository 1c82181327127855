// Sequential specifications for the linearizability checker: one key of the replicated dictionary, and the register of Jepsen's
// tests. Also defines the limits on the cost of a check.

import { unreachable } from '../../base/assert.ts';
import { createHash, hashDigest, addTextToHash } from '../../base/hash.ts';
import type { DictCommand, DictValue } from '../../raft/types.ts';
import type { KeyContentSummary } from '../../trace/verdict.ts';

/**
 * Limits on the cost of checking one key for linearizability. Exceeding a limit can make the verdict "unknown", but never causes
 * a false violation.
 */
export interface LinearizabilityCostLimits {
  /** The maximum number of positions that one search for a valid order may visit. */
  readonly search: number;
  /** The maximum number of positions to visit per return when moving the frontier forward. */
  readonly frontier: number;
  /** The maximum number of returned operations to store. Beyond it, only one possible order of the older half is kept. */
  readonly window: number;
  /** The maximum number of operations of unknown outcome to track. */
  readonly unknown: number;
}

export const defaultLinearizabilityLimits: LinearizabilityCostLimits = { search: 100_000, frontier: 2_000, window: 4_096, unknown: 64 };

/** The value that an operation returns. Only primitives, because answers are compared with `===`. */
export type OperationReturnValue = string | number | boolean | null;

/**
 * The sequential specification of an object, such as one key, against which a concurrent history is checked. States are encoded
 * as strings that are equal exactly when the states are; null means that the object doesn't exist.
 */
export interface SequentialSpecification<Call> {
  readonly start: string | null;
  /** Returns the next state and the answer when `call` runs in `state`. Must be deterministic. */
  apply(state: string | null, call: Call): NextStateAndAnswer;
  /** Returns a string that is the same for calls that behave identically. */
  fingerprint(call: Call): string;
  /** Returns true if a call that gave this answer can't have changed the state, such as a failed compare-and-set. */
  changesNothing(call: Call, answer: OperationReturnValue): boolean;
  /** Returns true if the call never changes the state, so it can be ignored if its outcome is unknown. */
  isReadOnly(call: Call): boolean;
}

/** The result of running one operation on the linearizability checker's sequential model: the next state and the call's answer. */
export interface NextStateAndAnswer {
  readonly next: string | null;
  readonly answer: OperationReturnValue;
}

// A single register with read, write and compare-and-set, as used in Jepsen's tests. It starts as nil.

export type RegisterCall =
  | { readonly op: 'read' }
  | { readonly op: 'write'; readonly value: string }
  | { readonly op: 'cas'; readonly expected: string; readonly next: string };

/**
 * The sequential specification of a register. A read returns the value (null for nil), a write returns null, and a
 * compare-and-set returns whether it swapped.
 */
export const registerModel: SequentialSpecification<RegisterCall> = {
  start: null,
  apply: applyToRegister,
  fingerprint(call) {
    if (call.op === 'read') return 'read';
    return call.op === 'write' ? `write ${call.value}` : `cas ${call.expected} ${call.next}`;
  },
  changesNothing: (call, answer) => call.op === 'read' || (call.op === 'cas' && answer === false),
  isReadOnly: (call) => call.op === 'read',
};

function applyToRegister(state: string | null, call: RegisterCall): NextStateAndAnswer {
  switch (call.op) {
    case 'read':
      return { next: state, answer: state };
    case 'write':
      return { next: call.value, answer: null };
    case 'cas':
      return state === call.expected ? { next: call.next, answer: true } : { next: state, answer: false };
    default:
      return unreachable(call);
  }
}

// One key of the replicated dictionary, with the same answers as `raft/replicatedState.ts`. Its state is encoded as null if the
// key is absent, as `s<text>` for a string, and as `l<length>:<hash>` for a list. The 64-bit hash of the items makes an append
// cost the same however long the list is.

/** An operation on one key of the key-value store: a write command or a read. */
export type KeyValueOperation = DictCommand | { readonly read: string };

/** Returns the key that a call reads or writes. Keys are independent, so each is checked separately (P-compositionality, see Lowe). */
export function keyOfCall(call: KeyValueOperation): string {
  if ('set' in call) return call.set[0];
  if ('delete' in call) return call.delete;
  if ('cas' in call) return call.cas[0];
  if ('append' in call) return call.append[0];
  if ('read' in call) return call.read;
  return unreachable(call);
}

/**
 * Encodes the value of one key as a state of `dictSequentialSpec`, the linearizability checker's model of the key-value store.
 * The same encoding is the result of a read that finds the value.
 */
export function encodeKeyState(value: DictValue | null): string | null {
  if (value === null) return null;
  if (typeof value === 'string') return `s${value}`;
  return value.reduce<string>((state, item) => appendToList(state, item), emptyList);
}

const emptyList = 'l0:';

/** The sequential specification of one key of the replicated dictionary. */
export const dictSequentialSpec: SequentialSpecification<KeyValueOperation> = {
  start: null,
  apply: applyToKey,
  fingerprint: (call) => JSON.stringify(call),
  changesNothing: (call, answer) =>
    'read' in call || (('cas' in call || 'delete' in call) && answer === false) || ('append' in call && answer === null),
  isReadOnly: (call) => 'read' in call,
};

function applyToKey(state: string | null, call: KeyValueOperation): NextStateAndAnswer {
  if ('set' in call) return { next: `s${call.set[1]}`, answer: null };
  if ('delete' in call) return { next: null, answer: state !== null };
  if ('cas' in call) {
    const [, expected, next] = call.cas;
    const swaps = state === encodeKeyState(expected);
    return { next: swaps ? `s${next}` : state, answer: swaps };
  }
  if ('append' in call) {
    if (state?.startsWith('s') === true) return { next: state, answer: null };
    return { next: appendToList(state ?? emptyList, call.append[1]), answer: lengthOf(state ?? emptyList) + 1 };
  }
  if ('read' in call) return { next: state, answer: state };
  return unreachable(call);
}

function lengthOf(list: string): number {
  return Number(list.slice(1, list.indexOf(':')));
}

function appendToList(list: string, item: string): string {
  const hash = createHash();
  addTextToHash(hash, list);
  addTextToHash(hash, item);
  return `l${lengthOf(list) + 1}:${hashDigest(hash)}`;
}

/** Decodes a state of `dictSequentialSpec` for a violation report: absent, a string, or the length of a list. */
export function decodeKeyState(state: string | null): KeyContentSummary {
  if (state === null) return { absent: true };
  return state.startsWith('s') ? { text: state.slice(1) } : { items: lengthOf(state) };
}
