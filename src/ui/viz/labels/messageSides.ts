// Positions the labels that belong to lines on the stage: the label that travels beside a message, and the caption of a cut line.

import { lerpPoint, type Box, lengthInsideBox, type Point, type Segment, overlapArea } from '../geometry.ts';
import { pointOnTrack, messageProgressAt, type MessageTrack } from '../ring.ts';
import { type LabelCandidate, placementCost, type LabelObstacles } from './labelSolver.ts';

/** A message in flight that has a label, with what is needed to choose the label's side. */
export interface LabelledMessage {
  readonly id: number;
  readonly track: MessageTrack;
  readonly sentAt: number;
  /** The virtual time of delivery. Null if the message awaits manual delivery, half-way along its track. */
  readonly deliverAt: number | null;
  /** The side of the track that faces away from the ring's centre: 1 is right of the direction of travel, and -1 is left. */
  readonly outward: 1 | -1;
  /** The label's width, in px. */
  readonly wide: number;
  readonly lines: 1 | 2;
}

const SAMPLES = 8;
const INNER_SIDE_PENALTY = 400;
const LABEL_DISTANCE = 19;
const LINE_HEIGHT = 13.5;

/** Returns the offset of a label from its message, on the given side of the track. `y` is the baseline of the first line. */
export function messageLabelOffset(
  { angle }: MessageTrack,
  side: 1 | -1,
  lines: 1 | 2,
): { readonly x: number; readonly y: number; readonly anchor: 'start' | 'middle' | 'end' } {
  const radians = (angle * Math.PI) / 180;
  const nx = -Math.sin(radians) * side;
  const ny = Math.cos(radians) * side;
  if (Math.abs(nx) > 0.35)
    return { x: nx * LABEL_DISTANCE, y: ny * LABEL_DISTANCE + 4 - (lines - 1) * 5, anchor: nx > 0 ? 'start' : 'end' };
  return { x: nx * LABEL_DISTANCE, y: ny < 0 ? ny * 20 - (lines - 1) * LINE_HEIGHT + 3 : ny * 20 + 8, anchor: 'middle' };
}

/**
 * Chooses the side of its track on which each message carries its label, by message id. The outer side is preferred, unless the
 * label would cover much more there during the flight. Earlier messages choose first, and sides in `decided` are retained, so a
 * label never flips in flight.
 */
export function chooseMessageLabelSides(
  messages: readonly LabelledMessage[],
  taken: readonly Box[],
  decided: ReadonlyMap<number, 1 | -1>,
): ReadonlyMap<number, 1 | -1> {
  const sides = new Map<number, 1 | -1>();
  const before: { readonly message: LabelledMessage; readonly side: 1 | -1 }[] = [];
  for (const message of [...messages].sort((a, b) => a.id - b.id)) {
    const inner = message.outward === 1 ? -1 : 1;
    const over = (side: 1 | -1): number => coveredAreaInFlight(message, side, taken, before);
    // The inner side has a penalty, because the links and the other messages are there.
    const side = decided.get(message.id) ?? (over(inner) + INNER_SIDE_PENALTY < over(message.outward) ? inner : message.outward);
    sides.set(message.id, side);
    before.push({ message, side });
  }
  return sides;
}

/** Sums the area that a message's label would cover on this side, sampled along its flight. */
function coveredAreaInFlight(
  message: LabelledMessage,
  side: 1 | -1,
  taken: readonly Box[],
  before: readonly { readonly message: LabelledMessage; readonly side: 1 | -1 }[],
): number {
  const { sentAt, deliverAt } = message;
  let sum = 0;
  for (let i = 0; i < SAMPLES; i += 1) {
    const now = sentAt + (((deliverAt ?? sentAt) - sentAt) * (i + 0.5)) / SAMPLES;
    const box = labelBoxAt(message, side, now);
    for (const other of taken) sum += overlapArea(box, other);
    for (const other of before)
      if (now >= other.message.sentAt && now <= (other.message.deliverAt ?? Infinity))
        sum += 2 * overlapArea(box, labelBoxAt(other.message, other.side, now));
  }
  return sum;
}

function labelBoxAt(message: LabelledMessage, side: 1 | -1, now: number): Box {
  const at: Point = pointOnTrack(message.track, messageProgressAt(message, now));
  const { x, y, anchor } = messageLabelOffset(message.track, side, message.lines);
  const left = at.x + x - (anchor === 'start' ? 0 : anchor === 'end' ? message.wide : message.wide / 2);
  const top = at.y + y - 11;
  return { left, top, right: left + message.wide, bottom: top + 2 + message.lines * LINE_HEIGHT };
}

/** The size, in px, of the two-line caption of a cut line, which says when it was cut and how many links it cuts. */
export const CUT_CAPTION_SIZE = { width: 86, height: 28 } as const;
/** The cost per px of a cut line that runs through a caption, which would make it unreadable. */
const CUT_LINE_OVERLAP_COST = 50;

/**
 * Returns the top left corner of each cut line's caption, preferably near one of the line's ends. An entry is null if every
 * position would cover something.
 */
export function placeCutCaptions(lines: readonly Segment[], obstacles: LabelObstacles): (Point | null)[] {
  const taken = [...obstacles.taken];
  return lines.map((line) => {
    const spots = captionCandidates(line, obstacles.stage.right);
    const costs = spots.map(
      (spot) =>
        placementCost(spot, { ...obstacles, lines: [], taken }) +
        lines.reduce((sum, each) => sum + CUT_LINE_OVERLAP_COST * lengthInsideBox(each, spot.box), 0),
    );
    const minCost = Math.min(...costs);
    const best = spots[costs.indexOf(minCost)];
    if (best === undefined || minCost > 100) return null;
    taken.push(best.box);
    return { x: best.box.left, y: best.box.top };
  });
}

/**
 * Returns the candidate positions of a caption, best first: around the line's two ends, starting below the left one, then beside
 * the line in case the ends are crowded.
 */
function captionCandidates({ a, b }: Segment, width: number): LabelCandidate[] {
  const { width: wide, height: high } = CUT_CAPTION_SIZE;
  const spots: LabelCandidate[] = [];
  const add = (x: number, y: number, penalty: number): void => {
    const left = Math.max(6, Math.min(width - wide - 6, x));
    spots.push({ penalty, box: { left, top: y, right: left + wide, bottom: y + high } });
  };
  for (const [end, later] of [
    [a, 0],
    [b, 10],
  ] as const) {
    for (let step = 0; step <= 4; step += 1) {
      const x = end === a ? end.x - 4 - step * 20 : end.x + 4 - wide + step * 20;
      for (const [i, y] of [end.y + 9, end.y - 9 - high, end.y + 24, end.y - 24 - high].entries()) add(x, y, later + 4 * step + 6 * i);
    }
    for (const x of [end.x + 10, end.x - 10 - wide]) add(x, end.y - high / 2, later + 15);
  }
  for (const t of [0.2, 0.8, 0.35, 0.65, 0.5]) {
    const { x, y } = lerpPoint(a, b, t);
    for (const away of [12, 30]) for (const left of [x + away, x - away - wide]) add(left, y - high / 2, 50 + away);
  }
  return spots;
}
