// Where everything stands on the stage. The nodes stand on a ring, S1 on top,
// clockwise. The drawing is never scaled below 1, or its text would be too
// small to read: with little height the ring becomes an ellipse instead, and
// where words would meet, nodes have fewer of them.

import type { NodeId } from '../../raft/types.ts';
import type { Envelope } from '../../trace/event.ts';
import type { VirtualMs } from '../../trace/names.ts';
import { type LabelPlace, nodeLabels, type RingNode, type Rows, SHORT_NAME, USUAL } from './labels/nodeLabels.ts';
import { textWidth } from './labels/settle.ts';
import { around, between, type Box, distance, type Point, project, type Segment } from './plane.ts';

export interface NodePlace extends RingNode {
  readonly label: LabelPlace;
}

export interface StageGeometry {
  /** The view box; one unit is `scale` px. */
  readonly width: number;
  readonly height: number;
  readonly scale: number;
  readonly centre: Point;
  readonly rx: number;
  readonly ry: number;
  /** Radius of a node's disc. */
  readonly disc: number;
  /** How many rows of words each node has. */
  readonly rows: Rows;
  /** A phone: no key, shorter words. */
  readonly narrow: boolean;
  readonly nodes: readonly NodePlace[];
}

const BASE = 520;
const LARGEST_SCALE = 2;
const NARROW = 460;

/** The stage of `ids` in an area of this many px. `squares`: nodes show their logs, where there is room. */
export function stageGeometry(widthPx: number, heightPx: number, ids: readonly NodeId[], squares = true): StageGeometry {
  const scale = Math.min(LARGEST_SCALE, Math.max(1, Math.min(widthPx / BASE, heightPx / BASE)));
  const area = { width: widthPx / scale, height: heightPx / scale, scale };
  const most: Rows = squares && ids.length < 8 ? 3 : ids.length <= 14 ? 2 : 1;
  const rings = LEVELS.filter(({ rows }) => rows <= most);
  for (const level of rings) {
    const ring = ringOf(area, ids, level);
    if (ring.clear) return ring.geometry;
  }
  return ringOf(area, ids, SMALLEST).geometry;
}

interface Level {
  readonly rows: Rows;
  /** px for a name of many letters. */
  readonly widest: number;
}

const SMALLEST: Level = { rows: 1, widest: 50 };
/** What nodes have of words, from all to the least: long names are shortened before rows go. */
const LEVELS: readonly Level[] = [
  { rows: 3, widest: 190 },
  { rows: 3, widest: USUAL },
  { rows: 2, widest: 190 },
  { rows: 2, widest: USUAL },
  { rows: 1, widest: 120 },
  { rows: 1, widest: 80 },
];

interface Area {
  readonly width: number;
  readonly height: number;
  readonly scale: number;
}

/** The ring with so many words, and whether it has room for them. */
function ringOf(
  area: Area,
  ids: readonly NodeId[],
  { rows, widest: letters }: Level,
): { readonly geometry: StageGeometry; readonly clear: boolean } {
  const { width, height } = area;
  const narrow = width < NARROW;
  const angles = ids.map((_, i) => (2 * Math.PI * i) / ids.length);
  const lowest = Math.max(...angles.map((angle) => -Math.cos(angle)), -1);
  const widest = Math.max(...angles.map((angle) => Math.abs(Math.sin(angle))), 0.3);
  const wish = narrow ? 132 : 166;
  const full = discRadius(ids.length, narrow);
  const disc = rows === 3 ? full : Math.min(full, rows === 2 ? 27 : 20);
  const high = (height - above(disc, rows) - below(disc, rows)) / Math.max(0.5, 1 + lowest);
  const ry = Math.max(36, Math.min(wish, high));
  // Of many nodes, those at the sides have their words beside them.
  const margin =
    rows === 1
      ? disc + 30 + Math.min(letters, Math.max(...ids.map((id) => textWidth(id, SHORT_NAME) + 4)))
      : ids.length > 9
        ? disc + 136
        : narrow
          ? 68
          : 88;
  // Many nodes, or little height, take what width there is.
  const stretch = ids.length > 9 ? 1.7 : ids.length > 7 || ry < wish * 0.85 ? 1.3 : ids.length > 5 ? 1.15 : 1;
  const rx = Math.max(44, Math.min((width / 2 - margin) / widest, wish * stretch));
  const alone = ids.length === 1;
  const spare = height - above(disc, rows) - below(disc, rows) - ry * (1 + lowest);
  const centre = { x: width / 2, y: alone ? height / 2 : above(disc, rows) + Math.max(0, spare) * 0.35 + ry };
  const ring = ids.map((id, i): RingNode => {
    const angle = angles[i] ?? 0;
    return { id, angle, x: centre.x + (alone ? 0 : rx * Math.sin(angle)), y: centre.y - (alone ? 0 : ry * Math.cos(angle)) };
  });
  const { places, clear } = nodeLabels(ring, { disc, rows, widest: letters, width, height });
  const nodes = ring.flatMap((node, i) => {
    const label = places[i];
    return label === undefined ? [] : [{ ...node, label }];
  });
  const apart = ring.every((node, i) => i === 0 || distance(node, ring[i - 1] ?? node) > 2 * disc + 18);
  // Squares are the first to go where the ring would be flat for them.
  const roomy = rows < 3 || alone || ry >= wish * 0.6;
  return { geometry: { ...area, centre, rx, ry, disc, rows, narrow, nodes }, clear: clear && apart && roomy };
}

/** Where labels and discs are, so that other words keep clear of them. */
export function occupied({ nodes, disc }: StageGeometry): Box[] {
  return nodes.flatMap((node) => [node.label.box, around(node, disc + 9)]);
}

function discRadius(count: number, narrow: boolean): number {
  if (count > 16) return 11;
  if (count > 12) return 15;
  if (count > 9) return narrow ? 16 : 18;
  if (count > 7) return 22;
  if (count > 5) return narrow ? 24 : 26;
  return narrow ? 27 : 30;
}

/** What the top node and its label need above the node's centre. */
function above(disc: number, rows: Rows): number {
  return disc + { 1: 37, 2: 52, 3: 66 }[rows];
}

function below(disc: number, rows: Rows): number {
  return disc + { 1: 33, 2: 50, 3: 62 }[rows];
}

// The way of a message from one disc to another, and how far it has come. Linear in virtual time, never eased.

/** How far right of the link a message travels, so that both directions stay apart. */
export const LANE_OFFSET = 6.5;
/** Lost messages get this far. */
export const LOST_AT = 0.55;
/** Farther off its link than this a dragged message is dropped. */
export const DROP_DISTANCE = 40;

/** A straight way; a mark on it is at `start` plus `length` times its progress, along `angle`. */
export interface Track extends Segment {
  readonly length: number;
  /** Direction of travel in degrees, clockwise from the right. */
  readonly angle: number;
}

/** The way from the disc at `from` to the one at `to`, both left free by `gap`, shifted to the right of travel. */
export function trackBetween(from: Point, to: Point, gap: number): Track {
  const full = distance(from, to) || 1;
  const ux = (to.x - from.x) / full;
  const uy = (to.y - from.y) / full;
  const free = Math.min(gap, full * 0.45);
  const at = (along: number): Point => ({
    x: from.x + ux * along - uy * LANE_OFFSET,
    y: from.y + uy * along + ux * LANE_OFFSET,
  });
  return {
    a: at(free),
    b: at(full - free),
    length: full - 2 * free,
    angle: (Math.atan2(uy, ux) * 180) / Math.PI,
  };
}

export function pointOn(track: Track, progress: number): Point {
  return between(track.a, track.b, progress);
}

/** How far a message has come at `now`, 0…1; one that waits for a hand stands half-way. */
export function progressAt({ sentAt, deliverAt }: Pick<Envelope, 'sentAt' | 'deliverAt'>, now: VirtualMs): number {
  if (deliverAt === null) return 0.5;
  if (deliverAt <= sentAt) return now < sentAt ? 0 : 1;
  return Math.min(1, Math.max(0, (now - sentAt) / (deliverAt - sentAt)));
}

/** How fast a message travels, in stage units per virtual ms. */
export function paceOn(track: Track, { sentAt, deliverAt }: Pick<Envelope, 'sentAt' | 'deliverAt'>): number {
  return deliverAt === null || deliverAt <= sentAt ? 0 : track.length / (deliverAt - sentAt);
}

/** Where the `index`th of `count` messages that wait on one link stands: side by side, so that each can be grasped. */
export function waitingProgress(index: number, count: number, length: number): number {
  const pitch = Math.min(24, (length - 16) / Math.max(1, count));
  const progress = 0.5 + ((index - (count - 1) / 2) * pitch) / length;
  return Math.min(1, Math.max(0, progress));
}

export type DragOutcome = { readonly kind: 'none' } | { readonly kind: 'drop' } | { readonly kind: 'delay'; readonly byMs: number };

/** What letting go of a dragged message at `point` means: off the link drops it, back along the link delays it. */
export function dragOutcome(envelope: Pick<Envelope, 'sentAt' | 'deliverAt'>, track: Track, point: Point, now: VirtualMs): DragOutcome {
  const { t, off } = project(point, track);
  if (Math.abs(off) > DROP_DISTANCE) return { kind: 'drop' };
  const { sentAt, deliverAt } = envelope;
  const progress = progressAt(envelope, now);
  if (deliverAt === null || now <= sentAt || t > progress - 0.02) return { kind: 'none' };
  // With the new arrival, the message is at `t` now.
  const wanted = Math.max(0.05, t);
  return { kind: 'delay', byMs: Math.max(1, Math.round((now - sentAt) / wanted - (deliverAt - sentAt))) };
}
