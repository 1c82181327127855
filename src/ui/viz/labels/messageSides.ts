// Positions the label that travels beside a message in the cluster diagram.

import { type Box, type Point, boxAround, overlapArea } from '../geometry.ts';
import { pointOnTrack, messageProgressAt, type MessageTrack } from '../messageTracks.ts';

/** A message in flight that has a label, with what is needed to choose on which side of the message's path to draw the label. */
export interface LabelledMessage {
  readonly id: number;
  readonly track: MessageTrack;
  readonly sentAt: number;
  /** The virtual time of delivery. Null if the message awaits manual delivery, half-way along its track. */
  readonly deliverAt: number | null;
  /** The message's position as a fraction of its track, if it doesn't move. */
  readonly fixedProgress?: number | undefined;
  /** The side of the track that faces away from the ring's centre: 1 is right of the direction of travel, and -1 is left. */
  readonly outward: 1 | -1;
  /** The label's width, in px. */
  readonly wide: number;
  readonly lines: 1 | 2;
}

const SAMPLES = 8;
const INNER_SIDE_PENALTY = 400;
/** In px². A label's box is a little larger than its letters. */
const TOLERATED_OVERLAP = 50;
const SYMBOL_RADIUS = 6;
const LABEL_DISTANCE = 19;
const LINE_HEIGHT = 13.5;

/**
 * Returns the offset of a label from its message in the cluster diagram, on the given side of the message's path. `y` is the
 * baseline of the first line.
 */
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
 * Chooses, by message id, on which side of its path in the cluster diagram each message carries its label. The outer side is
 * preferred, unless the label would cover much more there during the flight. Earlier messages choose first, and sides in
 * `decided` are retained, so a label never flips in flight.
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

interface PausedDiagram {
  readonly now: number;
  readonly selected: number | null;
  readonly symbols: readonly Point[];
  readonly taken: readonly Box[];
  /** The areas beyond the diagram's edges, where a label would be cut off. */
  readonly outside: readonly Box[];
}

/**
 * Adjusts `sides` for a diagram that is paused at `now`. A label that overlaps a symbol, an earlier label or the area `outside` the
 * diagram moves to its other side if that is free, and is otherwise left out of the result. The selected message's label comes first,
 * and is never left out.
 */
export function resolveMessageLabelOverlaps(
  messages: readonly LabelledMessage[],
  sides: ReadonlyMap<number, 1 | -1>,
  { now, selected, symbols, taken, outside }: PausedDiagram,
): ReadonlyMap<number, 1 | -1> {
  const drawn = [...outside, ...symbols.map((at) => boxAround(at, SYMBOL_RADIUS))];
  const resolved = new Map<number, 1 | -1>();
  for (const message of messages.toSorted((a, b) => Number(b.id === selected) - Number(a.id === selected))) {
    const isFree = (side: 1 | -1, of: readonly Box[]): boolean =>
      of.every((box) => overlapArea(labelBoxAt(message, side, now), box) <= TOLERATED_OVERLAP);
    const usual = sides.get(message.id) ?? message.outward;
    const other = usual === 1 ? -1 : 1;
    const side = !isFree(usual, drawn) && isFree(other, [...drawn, ...taken]) ? other : usual;
    if (message.id !== selected && !isFree(side, drawn)) continue;
    resolved.set(message.id, side);
    drawn.push(labelBoxAt(message, side, now));
  }
  return resolved;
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
  const at: Point = pointOnTrack(message.track, message.fixedProgress ?? messageProgressAt(message, now, message.track));
  const { x, y, anchor } = messageLabelOffset(message.track, side, message.lines);
  const left = at.x + x - (anchor === 'start' ? 0 : anchor === 'end' ? message.wide : message.wide / 2);
  const top = at.y + y - 11;
  return { left, top, right: left + message.wide, bottom: top + 2 + message.lines * LINE_HEIGHT };
}
