// Exhaustive breadth-first search of a state space, independent of Raft.
//
// States are fixed-width rows of integers, so millions fit in memory and equal states are equal rows. The table of visited states
// doubles as the queue: states are numbered in order of discovery and expanded in that order. Each state records its parent, and
// the search proceeds level by level, so the path to the first violation is a shortest counterexample.

import { assertDefined } from '../base/assert.ts';

/**
 * Receives one successor state. `next` is a reused buffer, so read or copy it at once. `violation` is set if the transition
 * itself violates an invariant.
 */
export type SuccessorVisitor = (next: Int32Array, label: string, violation: string | null) => void;

/** A transition system with invariants, whose states are rows of `width` integers. */
export interface StateSpace {
  /** The number of integers in one state. */
  readonly width: number;
  initial(): Int32Array;
  /** Calls `visit` for each successor of `state`, with the label of the action. The order must be deterministic. */
  next(state: Int32Array, visit: SuccessorVisitor): void;
  /** Returns the invariant violation in `state`, or null if there is none. */
  check(state: Int32Array): string | null;
  /**
   * Rewrites `state` to the canonical representative of all states that differ from it only in node names, and returns the size
   * of that class. If this method is absent, no states are merged.
   */
  canonical?(state: Int32Array): number;
}

/** An invariant violation, with the sequence of actions that leads to it from the initial state. */
export interface Counterexample {
  readonly violation: string;
  readonly schedule: readonly string[];
}

export interface SearchResult {
  /** The number of distinct states found. With `canonical`, symmetric states count once. */
  readonly states: number;
  /** The number of states before symmetry reduction. Equals `states` without `canonical`. */
  readonly represented: number;
  /** The number of transitions followed. */
  readonly transitions: number;
  /** The number of actions needed to reach the farthest state. */
  readonly depth: number;
  /** True if every reachable state was explored, without a violation. */
  readonly complete: boolean;
  readonly counterexample: Counterexample | null;
}

export interface SearchLimits {
  /** The search stops, incomplete, after finding this many states. */
  readonly maxStates?: number;
  /** Called after each breadth-first level, to report progress. */
  readonly onLevel?: (depth: number, states: number) => void;
}

/** Explores `space` breadth first until every state is visited, a violation is found, or `maxStates` is reached. */
export function searchStateSpace(space: StateSpace, limits: SearchLimits = {}): SearchResult {
  const { maxStates = Infinity } = limits;
  const table = new VisitedStateTable(space.width);
  const canonical = (state: Int32Array): number => space.canonical?.(state) ?? 1;
  const current = space.initial();
  const found = { represented: canonical(current), transitions: 0, broken: null as string | null, last: 0 };
  table.add(current, -1);
  found.broken = space.check(current);

  let from = 0;
  const visit: SuccessorVisitor = (next, _label, violation) => {
    if (found.broken !== null) return;
    found.transitions += 1;
    if (violation !== null) {
      found.broken = violation;
      found.last = -1;
      return;
    }
    const classSize = canonical(next);
    if (!table.add(next, from)) return;
    found.represented += classSize;
    found.broken = space.check(next);
    found.last = table.size - 1;
  };

  let depth = 0;
  let levelEnd = 1;
  while (from < table.size && found.broken === null && table.size < maxStates) {
    if (from === levelEnd) {
      depth += 1;
      levelEnd = table.size;
      limits.onLevel?.(depth, table.size);
    }
    table.read(from, current);
    space.next(current, visit);
    if (found.broken === null) from += 1;
  }

  const { represented, transitions, broken, last } = found;
  const complete = broken === null && from === table.size;
  const path = last < 0 ? pathTo(table, from) : pathTo(table, last);
  const counterexample = broken === null ? null : replay(space, table, path);
  return { states: table.size, represented, transitions, depth, complete, counterexample };
}

/** Returns the ids of the states on the path from the initial state to `state`. */
function pathTo(table: VisitedStateTable, state: number): number[] {
  const path: number[] = [];
  for (let at = state; at >= 0; at = table.parentOf(at)) path.push(at);
  return path.reverse();
}

/**
 * Reconstructs the action labels along `path`. The stored states are canonical, so nodes may be renamed from one to the next. To
 * get consistent names, this walks from the initial state again and picks at each step the successor whose canonical form is the
 * next state on the path. The violation is in the last state, or in an action that leaves it.
 */
function replay(space: StateSpace, table: VisitedStateTable, path: readonly number[]): Counterexample {
  const schedule: string[] = [];
  const wanted = new Int32Array(space.width);
  const renamed = new Int32Array(space.width);
  let state = space.initial();
  for (const at of path.slice(1)) {
    table.read(at, wanted);
    const found: { label: string; next: Int32Array }[] = [];
    space.next(state, (next, label, violation) => {
      if (found.length > 0 || violation !== null) return;
      renamed.set(next);
      space.canonical?.(renamed);
      if (renamed.every((value, i) => value === wanted[i])) found.push({ label, next: next.slice() });
    });
    const { label, next } = assertDefined(found[0], 'an action that leads along the path');
    schedule.push(label);
    state = next;
  }
  const violation = space.check(state);
  if (violation !== null) return { violation, schedule };
  const steps: Counterexample[] = [];
  space.next(state, (_next, label, violation) => {
    if (violation !== null) steps.push({ violation, schedule: [...schedule, label] });
  });
  return assertDefined(steps[0], 'an action that violates something');
}

const ROWS_PER_CHUNK = 1 << 16;

/**
 * The set of visited states, numbered in insertion order, each with the id of its parent. Uses open addressing over typed arrays:
 * a state of seven integers costs about 40 bytes, where a Map of strings would need hundreds.
 */
export class VisitedStateTable {
  readonly #width: number;
  #chunks: Int32Array[] = [];
  #parents: Int32Array[] = [];
  /** The hash table. Each slot holds a row id + 1, or 0 if it is empty. The length is a power of two. */
  #slots = new Int32Array(1 << 12);
  size = 0;

  constructor(width: number) {
    this.#width = width;
  }

  /** Adds `row` with the id of its `parent` (−1 for none). Returns false if the row is already present. */
  add(row: Int32Array, parent: number): boolean {
    if (this.size * 3 > this.#slots.length * 2) this.#grow();
    const mask = this.#slots.length - 1;
    let at = hashOf(row) & mask;
    for (let stored = this.#slots[at] as number; stored !== 0; stored = this.#slots[at] as number) {
      if (this.#equals(stored - 1, row)) return false;
      at = (at + 1) & mask;
    }
    const offset = this.size % ROWS_PER_CHUNK;
    if (offset === 0) {
      this.#chunks.push(new Int32Array(ROWS_PER_CHUNK * this.#width));
      this.#parents.push(new Int32Array(ROWS_PER_CHUNK));
    }
    (this.#chunks.at(-1) as Int32Array).set(row, offset * this.#width);
    (this.#parents.at(-1) as Int32Array)[offset] = parent;
    this.size += 1;
    this.#slots[at] = this.size;
    return true;
  }

  /** Copies row `at` into `row`. */
  read(at: number, row: Int32Array): void {
    const chunk = this.#chunks[Math.floor(at / ROWS_PER_CHUNK)] as Int32Array;
    const start = (at % ROWS_PER_CHUNK) * this.#width;
    for (let i = 0; i < this.#width; i += 1) row[i] = chunk[start + i] as number;
  }

  /** Returns the id of the row from which row `at` was first reached, or −1 for the initial row. */
  parentOf(at: number): number {
    return (this.#parents[Math.floor(at / ROWS_PER_CHUNK)] as Int32Array)[at % ROWS_PER_CHUNK] as number;
  }

  #equals(at: number, row: Int32Array): boolean {
    const chunk = this.#chunks[Math.floor(at / ROWS_PER_CHUNK)] as Int32Array;
    const start = (at % ROWS_PER_CHUNK) * this.#width;
    for (let i = 0; i < this.#width; i += 1) if (chunk[start + i] !== row[i]) return false;
    return true;
  }

  #grow(): void {
    const slots = new Int32Array(this.#slots.length * 2);
    const mask = slots.length - 1;
    const row = new Int32Array(this.#width);
    for (let number = 0; number < this.size; number += 1) {
      this.read(number, row);
      let at = hashOf(row) & mask;
      while (slots[at] !== 0) at = (at + 1) & mask;
      slots[at] = number + 1;
    }
    this.#slots = slots;
  }
}

function hashOf(row: Int32Array): number {
  let hash = 0x9e3779b9 | 0;
  for (let i = 0; i < row.length; i += 1) {
    hash = Math.imul(hash ^ (row[i] as number), 0x85ebca6b);
    hash ^= hash >>> 13;
  }
  hash = Math.imul(hash, 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
