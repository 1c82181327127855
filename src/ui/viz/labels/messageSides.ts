// Where words stand that belong to a line of the stage: beside a message on its way, and beside a cut.

import { between, type Box, lengthIn, type Point, type Segment, shared } from '../plane.ts';
import { pointOn, progressAt, type Track } from '../ring.ts';
import { type CandidateSpot, costOf, type Ground } from './settle.ts';

// On which side of its way a message carries its words, so that they pass nobody else’s on it.

export interface WordedMessage {
  readonly id: number;
  readonly track: Track;
  readonly sentAt: number;
  /** null: it waits, half-way. */
  readonly deliverAt: number | null;
  /** Which side looks out of the ring: 1 is right of travel. */
  readonly outward: 1 | -1;
  readonly wide: number;
  readonly lines: 1 | 2;
}

const SAMPLES = 8;
const INSIDE = 400;
const AWAY = 19;
const LINE = 13.5;

/** Where words stand on a side of a way, from the message; `y` is the first baseline. */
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
 * The outer side, but where the words would pass over more there. Earlier messages
 * choose first, and who has chosen (`decided`) stays: words never change sides on their way.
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
    // Inside are the links and the other messages.
    const side = decided.get(message.id) ?? (over(inner) + INSIDE < over(message.outward) ? inner : message.outward);
    sides.set(message.id, side);
    before.push({ message, side });
  }
  return sides;
}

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

// Where it stands beside a cut line when it was cut, and how many links.

/** px that have room for the words: two lines of a label. */
export const CUT_NOTE = { width: 86, height: 28 } as const;
/** Words on their own line can't be read. */
const OWN_LINE = 50;

/** The upper left corner of each line's note, beside one of its ends; null: nowhere without covering something. */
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

/** Around both ends, the left one’s lower side first; and beside the line where the ends are crowded. */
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
