/** Positions each node's label in the cluster diagram, outside the ring of nodes where possible and clear of other nodes and labels. */
import type { NodeId } from '../../../raft/types.ts';
import { boxAround, type Box, boxAreaOutsideBounds, boxesOverlap, type Point, type Segment, overlapArea } from '../geometry.ts';
import { type LabelCandidate, solveLabelPlacement } from './labelSolver.ts';
import { estimateTextWidth } from './textWidth.ts';

/** The horizontal alignment of text, as in SVG's `text-anchor`. */
export type TextAnchor = 'start' | 'middle' | 'end';

/**
 * The number of rows in a node's label. Three rows show the name and role, what the node is waiting for, and its log. Two omit
 * the log, and one shows only the name.
 */
export type LabelRowCount = 1 | 2 | 3;

/** The position of a node's label and of each of its rows. */
export interface NodeLabelPlacement {
  readonly x: number;
  readonly anchor: TextAnchor;
  /** The baselines of the name and detail rows. `stripY` is the vertical centre of the row of log entries. */
  readonly nameY: number;
  readonly detailY: number;
  readonly stripY: number;
  /** The area that the label may fill. `room` is the width of that area. */
  readonly box: Box;
  readonly room: number;
}

/** A node's position on the ring of nodes in the cluster diagram. */
export interface NodePositionOnCircle extends Point {
  readonly id: NodeId;
  /** The node's angle on the ring in radians, clockwise from the top. */
  readonly angle: number;
}

/** The constraints for placing node labels: node radius, number of text rows, name width and the size of the cluster diagram. */
export interface NodeLabelConstraints {
  readonly disc: number;
  readonly rows: LabelRowCount;
  /** The maximum width of a name, in px. A longer name is truncated. */
  readonly widest: number;
  /** The width to keep free for the role beside the name, in px. */
  readonly roleWidth: number;
  readonly width: number;
  readonly height: number;
  /** Prefers the outer side of each node to the space above and below it. */
  readonly beside: boolean;
}

interface NodeLabelCandidate extends LabelCandidate {
  readonly anchor: TextAnchor;
}

/** The width, in px, that a typical node label doesn't exceed in any of the page's fonts. */
export const TYPICAL_LABEL_WIDTH = 114;
/** The width, in px, of the longest plain role, "pre-candidate". */
export const ROLE_WIDTH = 84;
const LABEL_HEIGHTS: Record<LabelRowCount, number> = { 1: 17, 2: 33, 3: 47 };
/** Gaps between a node's disc and its label. They leave room for a leader's notches above, and for the timer arc elsewhere. */
const GAP_ABOVE = 18;
const GAP_BELOW = 14;
const GAP_BESIDE = 14;
/** The margin from the edge of the stage: on a normal stage, and on a phone. */
const EDGE_MARGINS = [14, 6] as const;
/** A cluster diagram narrower than this many px is laid out for a phone. */
export const NARROW_STAGE_WIDTH = 460;
const MAX_EXTRA_WIDTH = 30;
/** With more nodes than this, links are everywhere, so labels no longer try to avoid them. */
const MAX_NODES_AVOIDING_LINKS = 12;
/** The font of a node's name in a label with two or three rows. */
export const NODE_NAME_FONT = { size: 15, strong: true } as const;
/** The font of a node's name in a one-row label. */
export const COMPACT_NODE_NAME_FONT = { size: 12, strong: true } as const;

/** The positions of all node labels, and whether they fit. */
export interface NodeLabelLayout {
  readonly places: readonly NodeLabelPlacement[];
  /** True if no label overlaps a node or another label, and none leaves the stage. */
  readonly clear: boolean;
}

/** Finds a position for the label of each node, in the order of `nodes`. */
export function placeNodeLabels(nodes: readonly NodePositionOnCircle[], constraints: NodeLabelConstraints): NodeLabelLayout {
  const discs = nodes.map((node) => boxAround(node, constraints.disc + 9));
  const stage = { left: 0, top: 0, right: constraints.width, bottom: constraints.height };
  const spots = nodes.map((node) => labelCandidates(node, constraints));
  const chosen = solveLabelPlacement(spots, {
    stage,
    taken: discs,
    lines: nodes.length > MAX_NODES_AVOIDING_LINKS ? [] : linkSegments(nodes),
  });
  const boxes = chosen.map(({ box }) => box);
  const clear = boxes.every(
    (box, i) => boxAreaOutsideBounds(box, stage) < 1 && [...discs, ...boxes.slice(i + 1)].every((other) => overlapArea(box, other) < 1),
  );
  const places = chosen.map((spot, i) =>
    finalizePlacement(
      spot,
      constraints,
      discs,
      boxes.filter((_, j) => j !== i),
    ),
  );
  return { places, clear };
}

/** Returns whether a role that is `width` px wide belongs in the second row, because a long name leaves only `left` px beside it. */
export function isRoleCrowdedOut(width: number, left: number): boolean {
  return left < Math.min(width, ROLE_WIDTH);
}

/** Returns a segment for each pair of nodes. */
export function linkSegments(nodes: readonly NodePositionOnCircle[]): Segment[] {
  return nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => ({ a, b })));
}

/**
 * Returns the candidate positions of a node's label. The preferred one has no penalty: above the node in the ring's upper half
 * and below it in the lower half, with the text running outwards.
 */
function labelCandidates(
  { id, x, y, angle }: NodePositionOnCircle,
  { disc, rows, widest, roleWidth, width, height, beside }: NodeLabelConstraints,
): NodeLabelCandidate[] {
  const wide =
    rows === 1
      ? estimateTextWidth(id, COMPACT_NODE_NAME_FONT) + 4
      : Math.max(TYPICAL_LABEL_WIDTH, estimateTextWidth(id, NODE_NAME_FONT) + 6 + roleWidth);
  const edge = EDGE_MARGINS[width < NARROW_STAGE_WIDTH ? 1 : 0];
  const size = { wide: Math.min(wide, widest, width - 2 * edge), high: LABEL_HEIGHTS[rows], edge, width };
  const side = Math.sin(angle);
  const up = Math.cos(angle) > -0.05;
  const central = Math.abs(side) < (up ? 0.25 : 0.7);
  const preferredAnchor: TextAnchor = central ? 'middle' : side > 0 ? 'start' : 'end';
  const spots: NodeLabelCandidate[] = [];
  for (const above of [up, !up]) {
    const top = above ? y - disc - GAP_ABOVE - size.high : y + disc + GAP_BELOW;
    for (const anchor of ['middle', 'start', 'end'] as const) {
      const penalty = (above === up ? 0 : 400) + (anchor === preferredAnchor ? 0 : anchor === 'middle' || central ? 60 : 200);
      const tilt = central && Math.abs(side) > 0.05 ? 8 * Math.sign(side) : 0;
      const at = anchor === 'middle' ? x + tilt : anchor === 'start' ? x - 20 : x + 20;
      spots.push(candidateAt(at, anchor, top, { ...size, penalty }));
    }
  }
  // A one-row label prefers the outer side of its node. A larger label goes there only when the ring is crowded.
  const besidePenalty = (rows === 1 || beside) && Math.abs(side) > 0.3 ? -50 : 120;
  for (const shift of [0, -0.4, 0.4]) {
    const top = Math.min(Math.max(y - size.high * (0.5 - shift), 2), height - size.high - 2);
    const [anchor, at] = side < 0 ? (['end', x - disc - GAP_BESIDE] as const) : (['start', x + disc + GAP_BESIDE] as const);
    spots.push(candidateAt(at, anchor, top, { ...size, penalty: besidePenalty + Math.abs(shift) * 50 }));
  }
  return spots;
}

/** Builds one candidate position. A label that would leave the stage is moved back and aligned to the edge. */
function candidateAt(
  at: number,
  anchor: TextAnchor,
  top: number,
  { wide, high, penalty, edge, width }: { wide: number; high: number; penalty: number; edge: number; width: number },
): NodeLabelCandidate {
  const left = anchor === 'start' ? at : anchor === 'end' ? at - wide : at - wide / 2;
  const clampedLeft = Math.min(Math.max(left, edge), width - edge - wide);
  const set = clampedLeft === left ? anchor : clampedLeft < left ? 'end' : 'start';
  return {
    anchor: set,
    penalty: penalty + Math.abs(clampedLeft - left) * 0.5,
    box: { left: clampedLeft, top, right: clampedLeft + wide, bottom: top + high },
  };
}

/**
 * Computes a label's final position, widening it into free space so that unusually long text fits. It takes at most half of the
 * gap to a neighbouring label, which may widen too.
 */
function finalizePlacement(
  { box, anchor }: NodeLabelCandidate,
  { rows, width }: NodeLabelConstraints,
  discs: readonly Box[],
  otherLabels: readonly Box[],
): NodeLabelPlacement {
  const level = { ...box, left: 0, right: width };
  const spare = (gapTo: (other: Box) => number): number => {
    const gaps = [...discs.map((other) => [other, 1] as const), ...otherLabels.map((other) => [other, 0.5] as const)]
      .filter(([other]) => boxesOverlap(level, other))
      .map(([other, part]) => gapTo(other) * part)
      .filter((gap) => gap >= 0);
    return Math.max(0, Math.min(MAX_EXTRA_WIDTH, ...gaps) - 1);
  };
  const right = spare((other) => other.left - box.right);
  const left = spare((other) => box.left - other.right);
  const atLeft = Math.min(left, box.left);
  const atRight = Math.min(right, width - box.right);
  const both = Math.min(atLeft, atRight);
  const grown = {
    ...box,
    left: box.left - (anchor === 'end' ? atLeft : anchor === 'middle' ? both : 0),
    right: box.right + (anchor === 'start' ? atRight : anchor === 'middle' ? both : 0),
  };
  const nameY = box.top + 13;
  return {
    x: anchor === 'start' ? box.left : anchor === 'end' ? box.right : (box.left + box.right) / 2,
    anchor,
    nameY,
    detailY: rows === 1 ? nameY : nameY + 15,
    stripY: rows === 1 ? nameY : nameY + 27,
    box: grown,
    room: grown.right - grown.left,
  };
}
