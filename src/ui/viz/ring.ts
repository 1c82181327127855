// Computes the geometry of the cluster diagram: the positions of the nodes and their labels.
//
// The nodes are placed clockwise on a ring, with S1 at the top; four nodes form a square. The drawing is never scaled below 1, because
// its text would become unreadable. Instead, a diagram with little height flattens the ring into an ellipse, and labels lose detail until
// they no longer collide: long names are truncated first, then the log row is dropped, then everything but the name.

import type { NodeId } from '../../raft/types.ts';
import {
  type NodeLabelPlacement,
  placeNodeLabels,
  type NodePositionOnCircle,
  type LabelRowCount,
  COMPACT_NODE_NAME_FONT,
  ROLE_WIDTH,
  TYPICAL_LABEL_WIDTH,
  NARROW_STAGE_WIDTH,
} from './labels/nodeLabels.ts';
import { estimateTextWidth } from './labels/textWidth.ts';
import { boxAround, type Box, distance, type Point } from './geometry.ts';

/** A node's position in the cluster diagram, together with the position of its label. */
export interface PlacedNode extends NodePositionOnCircle {
  readonly label: NodeLabelPlacement;
}

/** The size of the cluster diagram and the positions of its nodes, in SVG view box units. */
export interface StageGeometry {
  /** The size of the SVG view box. One unit is `scale` px. */
  readonly width: number;
  readonly height: number;
  readonly scale: number;
  readonly centre: Point;
  readonly rx: number;
  readonly ry: number;
  /** The radius of a node's disc. */
  readonly disc: number;
  /** The number of rows in each node's label. */
  readonly rows: LabelRowCount;
  /** True on a phone-sized stage, which has no legend and uses shorter labels. */
  readonly narrow: boolean;
  readonly nodes: readonly PlacedNode[];
}

const BASE_SIZE = 520;
const MAX_SCALE = 2;
const MIN_WIDTH_FOR_LABELS_BESIDE = 560;

/**
 * Lays out the nodes `ids` for a cluster diagram of the given size in px, with the most detailed labels that fit. `showLogs` adds
 * a row of log entries to each label if there is room.
 */
export function layoutStage(widthPx: number, heightPx: number, ids: readonly NodeId[], showLogs = true): StageGeometry {
  const scale = Math.min(MAX_SCALE, Math.max(1, Math.min(widthPx / BASE_SIZE, heightPx / BASE_SIZE)));
  const area = { width: widthPx / scale, height: heightPx / scale, scale };
  const maxRows: LabelRowCount = showLogs && ids.length < 8 ? 3 : ids.length <= 14 ? 2 : 1;
  const rings = LABEL_DETAIL_LEVELS.filter(({ rows }) => rows <= maxRows);
  for (const level of rings) {
    const ring = layoutRing(area, ids, level);
    if (ring.clear) return ring.geometry;
  }
  return layoutRing(area, ids, MIN_LABEL_DETAIL).geometry;
}

interface LabelDetail {
  readonly rows: LabelRowCount;
  /** The maximum width of a node's name, in px. */
  readonly widest: number;
  readonly roleWidth?: number;
}

const MIN_LABEL_DETAIL: LabelDetail = { rows: 1, widest: 50 };
/** The levels of label detail to try, from most to least. Long names are truncated before a row is dropped. */
const LABEL_DETAIL_LEVELS: readonly LabelDetail[] = [
  { rows: 3, widest: 190, roleWidth: ROLE_WIDTH },
  { rows: 3, widest: 190 },
  { rows: 3, widest: TYPICAL_LABEL_WIDTH },
  { rows: 2, widest: 190, roleWidth: ROLE_WIDTH },
  { rows: 2, widest: 190 },
  { rows: 2, widest: TYPICAL_LABEL_WIDTH },
  { rows: 1, widest: 120 },
  { rows: 1, widest: 80 },
];

interface Area {
  readonly width: number;
  readonly height: number;
  readonly scale: number;
}

/** Lays out the ring at one level of label detail. `clear` says whether everything fits without overlapping. */
function layoutRing(
  area: Area,
  ids: readonly NodeId[],
  { rows, widest: maxNameWidth, roleWidth = 0 }: LabelDetail,
): { readonly geometry: StageGeometry; readonly clear: boolean } {
  const { width, height } = area;
  const narrow = width < NARROW_STAGE_WIDTH;
  const isSquare = ids.length === 4;
  const firstAngle = isSquare ? -Math.PI / 4 : 0;
  const angles = ids.map((_, i) => firstAngle + (2 * Math.PI * i) / ids.length);
  const highest = Math.cos(firstAngle);
  const lowest = Math.max(...angles.map((angle) => -Math.cos(angle)), -1);
  const widest = Math.max(...angles.map((angle) => Math.abs(Math.sin(angle))), 0.3);
  const preferredRadius = (narrow ? 132 : 166) * (isSquare ? 1.15 : 1);
  const full = discRadius(ids.length, narrow);
  const disc = rows === 3 ? full : Math.min(full, rows === 2 ? 27 : 20);
  // A square in a wide diagram has its labels beside the nodes, and needs little space above and below.
  const beside = isSquare && width >= MIN_WIDTH_FOR_LABELS_BESIDE;
  const [above, below] = beside ? [disc + 22, disc + 40] : [spaceAbove(disc, rows), spaceBelow(disc, rows)];
  const high = (height - above - below) / Math.max(0.5, highest + lowest);
  const ry = Math.max(36, Math.min(preferredRadius, high));
  // With many nodes, those at the sides have their labels beside them and need a wider margin.
  const margin =
    rows === 1
      ? disc + 30 + Math.min(maxNameWidth, Math.max(...ids.map((id) => estimateTextWidth(id, COMPACT_NODE_NAME_FONT) + 4)))
      : ids.length > 9 || beside
        ? disc + (beside ? 144 : 136)
        : narrow
          ? Math.min(68, Math.max(disc + 16, 0.19 * width))
          : 88;
  // With many nodes or little height, stretch the ring to use the available width.
  const stretch = ids.length > 9 ? 1.7 : ids.length > 7 || ry < preferredRadius * 0.85 ? 1.3 : ids.length > 5 ? 1.15 : 1;
  const rx = Math.max(44, Math.min((width / 2 - margin) / widest, isSquare ? Math.max(ry, 130) : preferredRadius * stretch));
  const alone = ids.length === 1;
  const spare = height - above - below - ry * (highest + lowest);
  const centre = { x: width / 2, y: alone ? height / 2 : above + Math.max(0, spare) * 0.35 + ry * highest };
  const ring = ids.map((id, i): NodePositionOnCircle => {
    const angle = angles[i] ?? 0;
    return { id, angle, x: centre.x + (alone ? 0 : rx * Math.sin(angle)), y: centre.y - (alone ? 0 : ry * Math.cos(angle)) };
  });
  const { places, clear } = placeNodeLabels(ring, { disc, rows, widest: maxNameWidth, roleWidth, width, height, beside });
  const nodes = ring.flatMap((node, i) => {
    const label = places[i];
    return label === undefined ? [] : [{ ...node, label }];
  });
  // If even the least detail leaves the nodes too close, their discs shrink.
  const spacing = Math.min(...ring.slice(1).map((node, i) => distance(node, ring[i] ?? node)));
  const apart = spacing > 2 * disc + 18;
  // Drop the log row first if it would flatten the ring too much.
  const roomy = rows < 3 || alone || ry >= preferredRadius * 0.6;
  return {
    geometry: { ...area, centre, rx, ry, disc: Math.max(11, Math.min(disc, Math.floor(spacing / 2) - 9)), rows, narrow, nodes },
    clear: clear && apart && roomy && ring.every(({ y }) => y + disc + 6 <= height),
  };
}

/** Returns the boxes covered by the nodes and their labels, which other text should avoid. */
export function nodeAndLabelBoxes({ nodes, disc }: StageGeometry): Box[] {
  return nodes.flatMap((node) => [node.label.box, boxAround(node, disc + 9)]);
}

function discRadius(count: number, narrow: boolean): number {
  if (count > 16) return 11;
  if (count > 12) return 15;
  if (count > 9) return narrow ? 16 : 18;
  if (count > 7) return 22;
  if (count > 5) return narrow ? 24 : 26;
  return narrow ? 27 : 30;
}

/** Returns the space that the top node and its label need above the node's centre. */
function spaceAbove(disc: number, rows: LabelRowCount): number {
  return disc + { 1: 37, 2: 52, 3: 66 }[rows];
}

function spaceBelow(disc: number, rows: LabelRowCount): number {
  return disc + { 1: 33, 2: 50, 3: 62 }[rows];
}
