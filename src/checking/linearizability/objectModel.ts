// The objects whose histories are judged (one key of the dict, Jepsen's register), and how much that may cost.

import { unreachable } from '../../base/assert.ts';
import { createHash, hashDigest, hashText } from '../../base/hash.ts';
import type { DictCommand, DictValue } from '../../raft/types.ts';
import type { KeyState } from '../../trace/verdict.ts';

/** How much one key's history may cost. Where a limit is reached, the verdict can only be "linearizable" or "unknown". */
export interface HistoryLimits {
  /** Configurations that one search for an order may look at. */
  readonly search: number;
  /** Configurations between two returns when the history before is to be forgotten. */
  readonly frontier: number;
  /** Operations that have returned and can't be forgotten yet; beyond it only one possible past is kept. */
  readonly window: number;
  /** Operations of unknown outcome that may still take effect. */
  readonly unknown: number;
}

export const defaultLimits: HistoryLimits = { search: 100_000, frontier: 2_000, window: 4_096, unknown: 64 };

// What a linearizability check has to know of the object whose history it judges.

/** An answer, as far as answers are compared: by `===`. */
export type CallAnswer = string | number | boolean | null;

/**
 * The sequential specification of one object (of one key). A state is a text
 * that is equal exactly when the states are; null is the state of an object
 * that doesn't exist yet.
 */
export interface Model<Call> {
  readonly start: string | null;
  /** What the call does to `state`, and what it answers. Deterministic. */
  apply(state: string | null, call: Call): CallEffect;
  /** Equal for calls that do the same. */
  keyOf(call: Call): string;
  /** True if the call has changed nothing when it gave this answer, whatever the state was. */
  changesNothing(call: Call, answer: CallAnswer): boolean;
  /** True if the call never changes a state, so that it is nothing when its answer is unknown. */
  readsOnly(call: Call): boolean;
}

export interface CallEffect {
  readonly next: string | null;
  readonly answer: CallAnswer;
}

// A single register with read, write and compare-and-set, as Jepsen's tests use it. It starts as nil.

export type RegisterCall =
  | { readonly op: 'read' }
  | { readonly op: 'write'; readonly value: string }
  | { readonly op: 'cas'; readonly expected: string; readonly next: string };

/** A read answers the value (nil: null), a write null, a compare-and-set whether it swapped. */
export const registerModel: Model<RegisterCall> = {
  start: null,
  apply: applyToRegister,
  keyOf(call) {
    if (call.op === 'read') return 'read';
    return call.op === 'write' ? `write ${call.value}` : `cas ${call.expected} ${call.next}`;
  },
  changesNothing: (call, answer) => call.op === 'read' || (call.op === 'cas' && answer === false),
  readsOnly: (call) => call.op === 'read',
};

function applyToRegister(state: string | null, call: RegisterCall): CallEffect {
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

// One key of the replicated dict, with the answers of `raft/replicatedState.ts`. A key holds nothing, text, or a list; as a state that is null, `s`
// and the text, or `l`, the length, and a hash of 64 bits over the items, so that an append costs the same however long the list is.

/** What is asked of one key. A read isn't a log entry; everything else is a command of the dict. */
export type DictCall = DictCommand | { readonly read: string };

/** The key that a call is about. Keys don't influence each other, so each has a history of its own (Lowe: P-compositionality). */
export function keyOfCall(call: DictCall): string {
  if ('set' in call) return call.set[0];
  if ('delete' in call) return call.delete;
  if ('cas' in call) return call.cas[0];
  if ('append' in call) return call.append[0];
  if ('read' in call) return call.read;
  return unreachable(call);
}

/** The state of a key that holds `value`; also the answer of a read that found it. */
export function stateOfValue(value: DictValue | null): string | null {
  if (value === null) return null;
  if (typeof value === 'string') return `s${value}`;
  return value.reduce<string>((state, item) => appended(state, item), emptyList);
}

const emptyList = 'l0:';

export const dictModel: Model<DictCall> = {
  start: null,
  apply: applyToKey,
  keyOf: (call) => JSON.stringify(call),
  changesNothing: (call, answer) =>
    'read' in call || (('cas' in call || 'delete' in call) && answer === false) || ('append' in call && answer === null),
  readsOnly: (call) => 'read' in call,
};

function applyToKey(state: string | null, call: DictCall): CallEffect {
  if ('set' in call) return { next: `s${call.set[1]}`, answer: null };
  if ('delete' in call) return { next: null, answer: state !== null };
  if ('cas' in call) {
    const [, expected, next] = call.cas;
    const swaps = state === stateOfValue(expected);
    return { next: swaps ? `s${next}` : state, answer: swaps };
  }
  if ('append' in call) {
    if (state?.startsWith('s') === true) return { next: state, answer: null };
    return { next: appended(state ?? emptyList, call.append[1]), answer: lengthOf(state ?? emptyList) + 1 };
  }
  if ('read' in call) return { next: state, answer: state };
  return unreachable(call);
}

function lengthOf(list: string): number {
  return Number(list.slice(1, list.indexOf(':')));
}

function appended(list: string, item: string): string {
  const hash = createHash();
  hashText(hash, list);
  hashText(hash, item);
  return `l${lengthOf(list) + 1}:${hashDigest(hash)}`;
}

/** What a key in `state` holds. */
export function keyState(state: string | null): KeyState {
  if (state === null) return { absent: true };
  return state.startsWith('s') ? { text: state.slice(1) } : { items: lengthOf(state) };
}
