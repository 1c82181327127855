// Positions the labels that belong to lines on the stage: the label that travels beside a message, and the caption of a cut line.

import { between, type Box, lengthIn, type Point, type Segment, shared } from '../plane.ts';
import { pointOn, progressAt, type Track } from '../ring.ts';
import { type CandidateSpot, costOf, type Ground } from './settle.ts';

/** A message in flight that has a label, with what is needed to choose the label's side. */
export interface WordedMessage {
  readonly id: number;
  readonly track: Track;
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
const INSIDE = 400;
const AWAY = 19;
const LINE = 13.5;

/** Returns the offset of a label from its message, on the given side of the track. `y` is the baseline of the first line. */
export function wordsBeside(
  { angle }: Track,
  side: 1 | -1,
  lines: 1 | 2,
): { readonly x: number; readonly y: number; readonly anchor: 'start' | 'middle' | 'end' } {
  const radians = (angle * Math.PI) / 180;
  const nx = -Math.sin(radians) * side;
  const ny = Math.cos(radians) * side;
  if (Math.abs(nx) > 0.35) return { x: nx * AWAY, y: ny * AWAY + 4 - (lines - 1) * 5, anchor: nx > 0 ? 'start' : 'end' };
  return { x: nx * AWAY, y: ny < 0 ? ny * 20 - (lines - 1) * LINE + 3 : ny * 20 + 8, anchor: 'middle' };
}

/**
 * Chooses the side of its track on which each message carries its label, by message id. The outer side is preferred, unless the
 * label would cover much more there during the flight. Earlier messages choose first, and sides in `decided` are retained, so a
 * label never flips in flight.
 */
export function messageSides(
  messages: readonly WordedMessage[],
  taken: readonly Box[],
  decided: ReadonlyMap<number, 1 | -1>,
): ReadonlyMap<number, 1 | -1> {
  const sides = new Map<number, 1 | -1>();
  const before: { readonly message: WordedMessage; readonly side: 1 | -1 }[] = [];
  for (const message of [...messages].sort((a, b) => a.id - b.id)) {
    const inner = message.outward === 1 ? -1 : 1;
    const over = (side: 1 | -1): number => passed(message, side, taken, before);
    // The inner side has a penalty, because the links and the other messages are there.
    const side = decided.get(message.id) ?? (over(inner) + INSIDE < over(message.outward) ? inner : message.outward);
    sides.set(message.id, side);
    before.push({ message, side });
  }
  return sides;
}

/** Sums the area that a message's label would cover on this side, sampled along its flight. */
function passed(
  message: WordedMessage,
  side: 1 | -1,
  taken: readonly Box[],
  before: readonly { readonly message: WordedMessage; readonly side: 1 | -1 }[],
): number {
  const { sentAt, deliverAt } = message;
  let sum = 0;
  for (let i = 0; i < SAMPLES; i += 1) {
    const now = sentAt + (((deliverAt ?? sentAt) - sentAt) * (i + 0.5)) / SAMPLES;
    const box = boxAt(message, side, now);
    for (const other of taken) sum += shared(box, other);
    for (const other of before)
      if (now >= other.message.sentAt && now <= (other.message.deliverAt ?? Infinity))
        sum += 2 * shared(box, boxAt(other.message, other.side, now));
  }
  return sum;
}

function boxAt(message: WordedMessage, side: 1 | -1, now: number): Box {
  const at: Point = pointOn(message.track, progressAt(message, now));
  const { x, y, anchor } = wordsBeside(message.track, side, message.lines);
  const left = at.x + x - (anchor === 'start' ? 0 : anchor === 'end' ? message.wide : message.wide / 2);
  const top = at.y + y - 11;
  return { left, top, right: left + message.wide, bottom: top + 2 + message.lines * LINE };
}

/** The size, in px, of the two-line caption of a cut line, which says when it was cut and how many links it cuts. */
export const CUT_NOTE = { width: 86, height: 28 } as const;
/** The cost per px of a cut line that runs through a caption, which would make it unreadable. */
const OWN_LINE = 50;

/**
 * Returns the top left corner of each cut line's caption, preferably near one of the line's ends. An entry is null if every
 * position would cover something.
 */
export function cutNotes(lines: readonly Segment[], ground: Ground): (Point | null)[] {
  const taken = [...ground.taken];
  return lines.map((line) => {
    const spots = spotsOf(line, ground.stage.right);
    const costs = spots.map(
      (spot) => costOf(spot, { ...ground, lines: [], taken }) + lines.reduce((sum, each) => sum + OWN_LINE * lengthIn(each, spot.box), 0),
    );
    const least = Math.min(...costs);
    const best = spots[costs.indexOf(least)];
    if (best === undefined || least > 100) return null;
    taken.push(best.box);
    return { x: best.box.left, y: best.box.top };
  });
}

/**
 * Returns the candidate positions of a caption, best first: around the line's two ends, starting below the left one, then beside
 * the line in case the ends are crowded.
 */
function spotsOf({ a, b }: Segment, width: number): CandidateSpot[] {
  const { width: wide, height: high } = CUT_NOTE;
  const spots: CandidateSpot[] = [];
  const add = (x: number, y: number, dislike: number): void => {
    const left = Math.max(6, Math.min(width - wide - 6, x));
    spots.push({ dislike, box: { left, top: y, right: left + wide, bottom: y + high } });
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
    const { x, y } = between(a, b, t);
    for (const away of [12, 30]) for (const left of [x + away, x - away - wide]) add(left, y - high / 2, 50 + away);
  }
  return spots;
}
