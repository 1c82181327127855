// Chooses label positions in the cluster diagram that overlap as little as possible.
//
// Each label offers a list of candidate positions. A candidate's cost is its own penalty, plus costs for covering obstacles,
// leaving the diagram and being crossed by lines. Every label starts at its cheapest candidate. Then each label in turn moves to
// the candidate that is cheapest given where the others are, for up to six passes. If two labels prefer the same position, for
// example, the first one moves to its next best. Nothing is random, so equal input gives equal output and labels don't jump
// between frames.

import { type Box, segmentLengthInsideBox, boxAreaOutsideBounds, type Segment, overlapArea } from '../geometry.ts';

/** A position that a label could take. */
export interface LabelCandidate {
  readonly box: Box;
  /** The cost of this position when nothing is in the way. The preferred position has the lowest. */
  readonly penalty: number;
}

/**
 * The fixed surroundings in which labels are placed: the bounds of the cluster diagram, the boxes that are already occupied, and
 * lines to avoid.
 */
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

/** Returns the cost of a possible position for a label among fixed obstacles, where lower is better. */
export function placementCost(spot: LabelCandidate, { stage, taken, lines }: LabelObstacles): number {
  const crossed = lines.reduce((sum, line) => sum + segmentLengthInsideBox(line, spot.box), 0);
  return (
    spot.penalty + overlapCost(spot.box, taken) + OFF_STAGE_AREA_COST * boxAreaOutsideBounds(spot.box, stage) + LINE_CROSSING_COST * crossed
  );
}

function overlapCost(box: Box, others: readonly Box[]): number {
  return others.reduce((sum, other) => {
    const area = overlapArea(box, other);
    return area === 0 ? sum : sum + OVERLAP_COST + OVERLAP_AREA_COST * area;
  }, 0);
}

/**
 * Chooses a position for each label from that label's candidate positions. Labels move in turn until none can improve, or until
 * the pass limit is reached.
 */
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
