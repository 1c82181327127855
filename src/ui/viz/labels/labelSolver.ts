// Chooses label positions that overlap as little as possible, and estimates the width of text.
//
// Each label offers a list of candidate positions. A candidate's cost is its own penalty, plus costs for covering obstacles,
// leaving the stage and being crossed by lines. Every label starts at its cheapest candidate. Then each label in turn moves to
// the candidate that is cheapest given where the others are, for up to six passes. If two labels prefer the same position, for
// example, the first one moves to its next best. Nothing is random, so equal input gives equal output and labels don't jump
// between frames.

import { type Box, lengthInsideBox, areaOutside, type Segment, overlapArea } from '../geometry.ts';

/** A position that a label could take. */
export interface LabelCandidate {
  readonly box: Box;
  /** The cost of this position when nothing is in the way. The preferred position has the lowest. */
  readonly penalty: number;
}

/** The fixed surroundings in which labels are placed: the stage's bounds, the boxes that are already occupied, and lines to avoid. */
export interface LabelObstacles {
  readonly stage: Box;
  readonly taken: readonly Box[];
  /** Lines that should not run through a label. */
  readonly lines: readonly Segment[];
}

/** The cost weights, in order: per box overlapped, per px² overlapped, per px² off the stage, and per px of line through the label. */
const OVERLAP_COST = 500;
const OVERLAP_AREA_COST = 10;
const OFF_STAGE_AREA_COST = 40;
const LINE_CROSSING_COST = 0.6;
const MAX_PASSES = 6;

/** Returns the cost of a candidate position among fixed obstacles, where lower is better. */
export function placementCost(spot: LabelCandidate, { stage, taken, lines }: LabelObstacles): number {
  const crossed = lines.reduce((sum, line) => sum + lengthInsideBox(line, spot.box), 0);
  return spot.penalty + overlapCost(spot.box, taken) + OFF_STAGE_AREA_COST * areaOutside(spot.box, stage) + LINE_CROSSING_COST * crossed;
}

function overlapCost(box: Box, others: readonly Box[]): number {
  return others.reduce((sum, other) => {
    const area = overlapArea(box, other);
    return area === 0 ? sum : sum + OVERLAP_COST + OVERLAP_AREA_COST * area;
  }, 0);
}

/** Chooses one of its candidates for each label. Labels move in turn until none can improve, or until the pass limit is reached. */
export function solveLabelPlacement<T extends LabelCandidate>(labels: readonly (readonly T[])[], obstacles: LabelObstacles): T[] {
  const baseCosts = labels.map((spots) => spots.map((spot) => placementCost(spot, obstacles)));
  const chosen = baseCosts.map(indexOfMin);
  for (let pass = 0; pass < MAX_PASSES; pass += 1) {
    let moved = false;
    for (const [i, spots] of labels.entries()) {
      const others = labels.flatMap((those, j) => (j === i ? [] : [those[chosen[j] ?? 0]?.box])).filter((box) => box !== undefined);
      const costs = spots.map(({ box }, k) => (baseCosts[i]?.[k] ?? 0) + overlapCost(box, others));
      const best = indexOfMin(costs);
      if ((costs[best] ?? 0) >= (costs[chosen[i] ?? 0] ?? 0)) continue;
      chosen[i] = best;
      moved = true;
    }
    if (!moved) break;
  }
  return labels.map((spots, i) => spots[chosen[i] ?? 0]).filter((spot) => spot !== undefined);
}

/** Returns the index of the lowest cost, or the first such index if there is a tie. */
function indexOfMin(costs: readonly number[]): number {
  return costs.reduce((best, cost, i) => (cost < (costs[best] ?? Infinity) ? i : best), 0);
}

// Text widths are estimated from character classes, in ems, without measuring a font. The estimates are slightly wider than any
// of the page's fonts.

const MONOSPACE_WIDTH_EM = 0.61;
const widthClasses: readonly (readonly [RegExp, number])[] = [
  [/[ijl.,:;|!’'()[\]]/, 0.29],
  [/[frt /-]/, 0.36],
  [/[mwMW%@…]/, 0.92],
  [/[A-Z]/, 0.71],
];
const DEFAULT_WIDTH_EM = 0.575;
const BOLD_FACTOR = 1.06;

/** The font properties that affect the estimated width of text. `strong` is bold, and `data` is the monospaced font. */
export interface FontSpec {
  /** The font size in px. */
  readonly size: number;
  readonly strong?: boolean;
  readonly data?: boolean;
}

/** Estimates the width of `text` in px without measuring it, erring on the wide side. */
export function estimateTextWidth(text: string, { size, strong = false, data = false }: FontSpec): number {
  const ems = data
    ? text.length * MONOSPACE_WIDTH_EM
    : Array.from(text).reduce((sum, letter) => sum + letterWidth(letter), 0) * (strong ? BOLD_FACTOR : 1);
  return ems * size;
}

function letterWidth(letter: string): number {
  // Characters of other scripts can be a full em wide.
  if (letter > '\u02ff' && letter !== '’' && letter !== '…' && letter !== '←') return 1;
  return widthClasses.find(([these]) => these.test(letter))?.[1] ?? DEFAULT_WIDTH_EM;
}

/** Truncates `text` with an ellipsis at the end, so that it fits into `width` px. */
export function truncateToWidth(text: string, width: number, font: FontSpec): string {
  if (estimateTextWidth(text, font) <= width) return text;
  const letters = Array.from(text);
  while (letters.length > 1 && estimateTextWidth(`${letters.join('')}…`, font) > width) letters.pop();
  return `${letters.join('').trimEnd()}…`;
}

/** Truncates a name with an ellipsis in the middle, so that it fits into `width` px. Related names usually differ at their ends. */
export function truncateMiddleToWidth(name: string, width: number, font: FontSpec): string {
  if (estimateTextWidth(name, font) <= width) return name;
  const letters = Array.from(name);
  for (let kept = letters.length - 1; kept > 2; kept -= 1) {
    const short = `${letters.slice(0, Math.floor(kept / 2)).join('')}…${letters.slice(-Math.ceil(kept / 2)).join('')}`;
    if (estimateTextWidth(short, font) <= width) return short;
  }
  return `…${letters.slice(-2).join('')}`;
}
