// The labels' solver. Each label has some places it may take; it gets the one
// that covers least and is liked best, with regard to the others. Nothing in it
// is random, and it begins from the liked places: equal input gives equal places,
// so labels stand still from frame to frame.

import { type Box, lengthIn, outside, type Segment, shared } from '../plane.ts';

/** A place that a label may take. */
export interface CandidateSpot {
  readonly box: Box;
  /** What speaks against it when nothing is in the way. */
  readonly dislike: number;
}

/** What was there before. */
export interface Ground {
  readonly stage: Box;
  readonly taken: readonly Box[];
  /** Lines that had better not run through words. */
  readonly lines: readonly Segment[];
}

/** For meeting something at all, for a px² that is covered, one that is off the stage, and a px of line under words. */
const MEETS = 500;
const COVERS = 10;
const LOST = 40;
const CROSSED = 0.6;
const PASSES = 6;

export function costOf(spot: CandidateSpot, { stage, taken, lines }: Ground): number {
  const crossed = lines.reduce((sum, line) => sum + lengthIn(line, spot.box), 0);
  return spot.dislike + covered(spot.box, taken) + LOST * outside(spot.box, stage) + CROSSED * crossed;
}

function covered(box: Box, others: readonly Box[]): number {
  return others.reduce((sum, other) => {
    const area = shared(box, other);
    return area === 0 ? sum : sum + MEETS + COVERS * area;
  }, 0);
}

/** One spot for each label: which of its own. All are moved in turn until nobody can do better. */
export function settle<T extends CandidateSpot>(labels: readonly (readonly T[])[], ground: Ground): T[] {
  const own = labels.map((spots) => spots.map((spot) => costOf(spot, ground)));
  const chosen = own.map(cheapest);
  for (let pass = 0; pass < PASSES; pass += 1) {
    let moved = false;
    for (const [i, spots] of labels.entries()) {
      const others = labels.flatMap((those, j) => (j === i ? [] : [those[chosen[j] ?? 0]?.box])).filter((box) => box !== undefined);
      const costs = spots.map(({ box }, k) => (own[i]?.[k] ?? 0) + covered(box, others));
      const best = cheapest(costs);
      if ((costs[best] ?? 0) >= (costs[chosen[i] ?? 0] ?? 0)) continue;
      chosen[i] = best;
      moved = true;
    }
    if (!moved) break;
  }
  return labels.map((spots, i) => spots[chosen[i] ?? 0]).filter((spot) => spot !== undefined);
}

/** The first of the least. */
function cheapest(costs: readonly number[]): number {
  return costs.reduce((best, cost, i) => (cost < (costs[best] ?? Infinity) ? i : best), 0);
}

// How wide words are, without asking a font: a little more than in any of the page's.

const DATA = 0.61;
const classes: readonly (readonly [RegExp, number])[] = [
  [/[ijl.,:;|!’'()[\]]/, 0.29],
  [/[frt /-]/, 0.36],
  [/[mwMW%@…]/, 0.92],
  [/[A-Z]/, 0.71],
];
const OTHERS = 0.575;
const STRONG = 1.06;

export interface Type {
  /** px */
  readonly size: number;
  readonly strong?: boolean;
  readonly data?: boolean;
}

export function textWidth(text: string, { size, strong = false, data = false }: Type): number {
  const ems = data ? text.length * DATA : [...text].reduce((sum, letter) => sum + letterWidth(letter), 0) * (strong ? STRONG : 1);
  return ems * size;
}

function letterWidth(letter: string): number {
  // Letters of other scripts may be as wide as high.
  if (letter > '\u02ff' && letter !== '’' && letter !== '…' && letter !== '←') return 1;
  return classes.find(([these]) => these.test(letter))?.[1] ?? OTHERS;
}

/** As much of `text` as `width` px have room for, its end left out. */
export function fitted(text: string, width: number, type: Type): string {
  if (textWidth(text, type) <= width) return text;
  const letters = [...text];
  while (letters.length > 1 && textWidth(`${letters.join('')}…`, type) > width) letters.pop();
  return `${letters.join('').trimEnd()}…`;
}

/** The same of a name, whose middle is left out: names of one family differ at their ends. */
export function fittedName(name: string, width: number, type: Type): string {
  if (textWidth(name, type) <= width) return name;
  const letters = [...name];
  for (let kept = letters.length - 1; kept > 2; kept -= 1) {
    const short = `${letters.slice(0, Math.floor(kept / 2)).join('')}…${letters.slice(-Math.ceil(kept / 2)).join('')}`;
    if (textWidth(short, type) <= width) return short;
  }
  return `…${letters.slice(-2).join('')}`;
}
