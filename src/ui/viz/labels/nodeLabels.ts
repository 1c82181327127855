/** Where the words of each node stand: outside of the ring if they can, and on nobody else’s. */
import type { NodeId } from '../../../raft/types.ts';
import { around, type Box, outside, overlap, type Point, type Segment, shared } from '../plane.ts';
import { type CandidateSpot, settle, textWidth } from './settle.ts';

export type Anchor = 'start' | 'middle' | 'end';

/** 3: name and role, what it waits for, its log. 2: without the log. 1: a name. */
export type Rows = 1 | 2 | 3;

export interface LabelPlace {
  readonly x: number;
  readonly anchor: Anchor;
  /** Baselines of name and detail, and the middle of the row of log squares. */
  readonly nameY: number;
  readonly detailY: number;
  readonly stripY: number;
  /** What the words may take, and how wide that is. */
  readonly box: Box;
  readonly room: number;
}

export interface RingNode extends Point {
  readonly id: NodeId;
  /** Clockwise from the top, in radians. */
  readonly angle: number;
}

export interface LabelRoom {
  readonly disc: number;
  readonly rows: Rows;
  /** px that a name may take; a longer one is shortened. */
  readonly widest: number;
  readonly width: number;
  readonly height: number;
}

interface LabelSpot extends CandidateSpot {
  readonly anchor: Anchor;
}

/** Usual words are no wider, in any of the fonts. */
export const USUAL = 114;
const HEIGHTS: Record<Rows, number> = { 1: 17, 2: 33, 3: 47 };
/** From the disc: above are a leader’s notches, elsewhere the timer’s arc. */
const ABOVE = 18;
const BELOW = 14;
const BESIDE = 14;
/** From the stage’s edge; the second on a phone. */
const EDGES = [14, 6] as const;
const PHONE = 460;
const RUN_ON = 30;
/** With more nodes links are everywhere. */
const LINKED = 12;
export const NAME = { size: 15, strong: true } as const;
export const SHORT_NAME = { size: 12, strong: true } as const;

export interface Labels {
  readonly places: readonly LabelPlace[];
  /** Nothing covers anything, and nothing leaves the stage. */
  readonly clear: boolean;
}

export function nodeLabels(nodes: readonly RingNode[], room: LabelRoom): Labels {
  const discs = nodes.map((node) => around(node, room.disc + 9));
  const stage = { left: 0, top: 0, right: room.width, bottom: room.height };
  const spots = nodes.map((node) => spotsOf(node, room));
  const settled = settle(spots, { stage, taken: discs, lines: nodes.length > LINKED ? [] : linesOf(nodes) });
  const boxes = settled.map(({ box }) => box);
  const clear = boxes.every(
    (box, i) => outside(box, stage) < 1 && [...discs, ...boxes.slice(i + 1)].every((other) => shared(box, other) < 1),
  );
  const places = settled.map((spot, i) =>
    placeOf(
      spot,
      room,
      discs,
      boxes.filter((_, j) => j !== i),
    ),
  );
  return { places, clear };
}

function linesOf(nodes: readonly RingNode[]): Segment[] {
  return nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => ({ a, b })));
}

/** The liked spot costs nothing: above in the upper half of the ring, below in the lower, beginning at the disc and running outward. */
function spotsOf({ id, x, y, angle }: RingNode, { disc, rows, widest, width, height }: LabelRoom): LabelSpot[] {
  const wide = rows === 1 ? textWidth(id, SHORT_NAME) + 4 : Math.max(USUAL, textWidth(id, NAME) + 6);
  const edge = EDGES[width < PHONE ? 1 : 0];
  const size = { wide: Math.min(wide, widest, width - 2 * edge), high: HEIGHTS[rows], edge, width };
  const side = Math.sin(angle);
  const up = Math.cos(angle) > -0.05;
  const central = Math.abs(side) < (up ? 0.25 : 0.7);
  const liked: Anchor = central ? 'middle' : side > 0 ? 'start' : 'end';
  const spots: LabelSpot[] = [];
  for (const above of [up, !up]) {
    const top = above ? y - disc - ABOVE - size.high : y + disc + BELOW;
    for (const anchor of ['middle', 'start', 'end'] as const) {
      const dislike = (above === up ? 0 : 400) + (anchor === liked ? 0 : anchor === 'middle' || central ? 60 : 200);
      const tilt = central && Math.abs(side) > 0.05 ? 8 * Math.sign(side) : 0;
      const at = anchor === 'middle' ? x + tilt : anchor === 'start' ? x - 20 : x + 20;
      spots.push(spotAt(at, anchor, top, { ...size, dislike }));
    }
  }
  // A name alone stands outward of its disc; more words do where there are many discs.
  const beside = rows === 1 && Math.abs(side) > 0.3 ? -50 : 120;
  for (const shift of [0, -0.4, 0.4]) {
    const top = Math.min(Math.max(y - size.high * (0.5 - shift), 2), height - size.high - 2);
    const [anchor, at] = side < 0 ? (['end', x - disc - BESIDE] as const) : (['start', x + disc + BESIDE] as const);
    spots.push(spotAt(at, anchor, top, { ...size, dislike: beside + Math.abs(shift) * 50 }));
  }
  return spots;
}

/** Where the words would leave the stage they stand against its edge. */
function spotAt(
  at: number,
  anchor: Anchor,
  top: number,
  { wide, high, dislike, edge, width }: { wide: number; high: number; dislike: number; edge: number; width: number },
): LabelSpot {
  const left = anchor === 'start' ? at : anchor === 'end' ? at - wide : at - wide / 2;
  const within = Math.min(Math.max(left, edge), width - edge - wide);
  const set = within === left ? anchor : within < left ? 'end' : 'start';
  return {
    anchor: set,
    dislike: dislike + Math.abs(within - left) * 0.5,
    box: { left: within, top, right: within + wide, bottom: top + high },
  };
}

/** Unusual words may run on a little, as far as there is nobody: half-way to the words beside them, which may do so too. */
function placeOf({ box, anchor }: LabelSpot, { rows, width }: LabelRoom, discs: readonly Box[], words: readonly Box[]): LabelPlace {
  const level = { ...box, left: 0, right: width };
  const spare = (gapTo: (other: Box) => number): number => {
    const gaps = [...discs.map((other) => [other, 1] as const), ...words.map((other) => [other, 0.5] as const)]
      .filter(([other]) => overlap(level, other))
      .map(([other, part]) => gapTo(other) * part)
      .filter((gap) => gap >= 0);
    return Math.max(0, Math.min(RUN_ON, ...gaps) - 1);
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
