// Exhaustive breadth-first search of a space whose states are rows of whole
// numbers, so that millions of them fit in memory and equal states are equal
// rows. Every state keeps where it came from; as the search goes level by
// level, the schedule to the first violation is a shortest one.

import { present } from '../base/assert.ts';

/** Is told a successor. The row is read at once and may be overwritten afterwards; `broken` says what the step itself violates. */
export type Visit = (next: Int32Array, label: string, broken: string | null) => void;

export interface StateSpace {
  /** How many numbers make a state. */
  readonly width: number;
  initial(): Int32Array;
  /** Tells every state that one action leads to from `state`, with the action's name; always in the same order. */
  next(state: Int32Array, visit: Visit): void;
  /** What doesn't hold in `state`; null when everything does. */
  check(state: Int32Array): string | null;
  /**
   * Rewrites `state` to the one that stands for all that differ from it only in names, and says how many those are.
   * Without it, every state stands for itself.
   */
  canonical?(state: Int32Array): number;
}

/** How a violation comes about: the actions in order, from the initial state. */
export interface Counterexample {
  readonly violation: string;
  readonly schedule: readonly string[];
}

export interface SearchResult {
  /** Different states found; with `canonical`, one for each set that differs only in names. */
  readonly states: number;
  /** How many states those stand for; the same without `canonical`. */
  readonly represented: number;
  /** Steps from a state to another one. */
  readonly transitions: number;
  /** Actions to the farthest state. */
  readonly depth: number;
  /** True when no state was left out. */
  readonly complete: boolean;
  readonly counterexample: Counterexample | null;
}

export interface SearchLimits {
  /** Stops, incomplete, after this many states. */
  readonly maxStates?: number;
  /** Is told after each level how far the search is. */
  readonly onLevel?: (depth: number, states: number) => void;
}

/** Visits every state of `space`, or stops at the first violation. */
export function search(space: StateSpace, limits: SearchLimits = {}): SearchResult {
  const { maxStates = Infinity } = limits;
  const table = new RowTable(space.width);
  const canonical = (state: Int32Array): number => space.canonical?.(state) ?? 1;
  const current = space.initial();
  const found = { represented: canonical(current), transitions: 0, broken: null as string | null, last: 0 };
  table.add(current, -1);
  found.broken = space.check(current);

  let from = 0;
  const visit: Visit = (next, _label, broken) => {
    if (found.broken !== null) return;
    found.transitions += 1;
    if (broken !== null) {
      found.broken = broken;
      found.last = -1;
      return;
    }
    const alike = canonical(next);
    if (!table.add(next, from)) return;
    found.represented += alike;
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

/** The states from the initial one to `state`, as their numbers. */
function pathTo(table: RowTable, state: number): number[] {
  const path: number[] = [];
  for (let at = state; at >= 0; at = table.parentOf(at)) path.push(at);
  return path.reverse();
}

/**
 * Names the actions along `path`. States on the path may be renamed ones, so the walk is made again with the true
 * names: of the successors, the one that the next state on the path stands for. Its end violates something, or the
 * next action does.
 */
function replay(space: StateSpace, table: RowTable, path: readonly number[]): Counterexample {
  const schedule: string[] = [];
  const wanted = new Int32Array(space.width);
  const renamed = new Int32Array(space.width);
  let state = space.initial();
  for (const at of path.slice(1)) {
    table.read(at, wanted);
    const found: { label: string; next: Int32Array }[] = [];
    space.next(state, (next, label, broken) => {
      if (found.length > 0 || broken !== null) return;
      renamed.set(next);
      space.canonical?.(renamed);
      if (renamed.every((value, i) => value === wanted[i])) found.push({ label, next: next.slice() });
    });
    const { label, next } = present(found[0], 'an action that leads along the path');
    schedule.push(label);
    state = next;
  }
  const violation = space.check(state);
  if (violation !== null) return { violation, schedule };
  const steps: Counterexample[] = [];
  space.next(state, (_next, label, broken) => {
    if (broken !== null) steps.push({ violation: broken, schedule: [...schedule, label] });
  });
  return present(steps[0], 'an action that violates something');
}

/**
 * A set of rows of whole numbers, numbered in the order they came, each with
 * the number of the row it came from. Open addressing over typed arrays: a row
 * of seven costs about forty bytes, where a Map of strings would take hundreds.
 */
const ROWS_PER_CHUNK = 1 << 16;

export class RowTable {
  readonly #width: number;
  #chunks: Int32Array[] = [];
  #parents: Int32Array[] = [];
  /** Row number + 1 by hash; 0 is free. Its length is a power of two. */
  #slots = new Int32Array(1 << 12);
  size = 0;

  constructor(width: number) {
    this.#width = width;
  }

  /** Takes `row` in, as found from row `parent` (−1: from nowhere); false when it is there already. */
  add(row: Int32Array, parent: number): boolean {
    if (this.size * 3 > this.#slots.length * 2) this.#grow();
    const mask = this.#slots.length - 1;
    let at = hashOf(row) & mask;
    for (let held = this.#slots[at] as number; held !== 0; held = this.#slots[at] as number) {
      if (this.#equals(held - 1, row)) return false;
      at = (at + 1) & mask;
    }
    const within = this.size % ROWS_PER_CHUNK;
    if (within === 0) {
      this.#chunks.push(new Int32Array(ROWS_PER_CHUNK * this.#width));
      this.#parents.push(new Int32Array(ROWS_PER_CHUNK));
    }
    (this.#chunks.at(-1) as Int32Array).set(row, within * this.#width);
    (this.#parents.at(-1) as Int32Array)[within] = parent;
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

  /** The row from which row `at` was found first; −1 for the first. */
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
