/**
 * Positions the callouts of the help overlay, which name the symbols on screen. Each callout is placed near one instance of its
 * symbol, and never overlaps another callout.
 */
import { around, type Box, crossing, distance, lengthIn, outside, overlap, type Point, type Segment, shared } from '../plane.ts';

/** The size of a callout's box, in px. */
export const NOTE = { width: 232, height: 68 } as const;

/** A positioned callout: the symbol that it names, its box and its pointer line. */
export interface MarkNote<Mark> {
  readonly mark: Mark;
  readonly box: Box;
  /** The pointer line from the symbol to the callout's box. */
  readonly line: Segment;
}

interface NotesRoom {
  readonly page: Box;
  /** Areas that callouts should avoid: strongly for `marks`, the symbols being explained, and weakly for `rest`, other content. */
  readonly marks: readonly Box[];
  readonly rest: readonly Box[];
}

const DIRECTIONS = 16;
const REACHES = [40, 90, 150, 230, 320];

/**
 * Places one callout for each symbol, in order, next to the best of the positions `at` where that symbol appears. A callout for
 * which there is no room is omitted.
 */
export function markNotes<Mark>(wanted: readonly { mark: Mark; at: readonly Point[] }[], room: NotesRoom): MarkNote<Mark>[] {
  const notes: MarkNote<Mark>[] = [];
  for (const { mark, at } of wanted) {
    const [best] = at
      .flatMap((point) => spotsAround(mark, point))
      .filter((spot) => outside(spot.box, room.page) < 1 && notes.every((other) => areApart(spot, other)))
      .map((spot) => ({ spot, cost: costOf(spot, notes, room) }))
      .sort((a, b) => a.cost - b.cost);
    if (best !== undefined) notes.push(best.spot);
  }
  return notes;
}

function spotsAround<Mark>(mark: Mark, a: Point): MarkNote<Mark>[] {
  return REACHES.flatMap((reach) =>
    Array.from({ length: DIRECTIONS }, (_, i) => {
      const angle = (2 * Math.PI * i) / DIRECTIONS;
      const left = Math.round(a.x + Math.cos(angle) * (reach + NOTE.width / 2) - NOTE.width / 2);
      const top = Math.round(a.y + Math.sin(angle) * (reach + NOTE.height / 2) - NOTE.height / 2);
      const box = { left, top, right: left + NOTE.width, bottom: top + NOTE.height };
      const b = { x: Math.min(box.right, Math.max(left, a.x)), y: Math.min(box.bottom - 6, Math.max(top + 6, a.y)) };
      return { mark, box, line: { a, b } };
    }),
  );
}

function areApart(one: MarkNote<unknown>, other: MarkNote<unknown>): boolean {
  const { left, top, right, bottom } = one.box;
  const wider = { left: left - 8, top: top - 8, right: right + 8, bottom: bottom + 8 };
  return !overlap(wider, other.box) && lengthIn(one.line, other.box) === 0 && lengthIn(other.line, wider) === 0;
}

/** Scores a callout's position, where lower is better. The unit is one px of pointer line. */
function costOf({ box, line }: MarkNote<unknown>, notes: readonly MarkNote<unknown>[], { marks, rest }: NotesRoom): number {
  const onMarks = marks.reduce((sum, mark) => sum + shared(box, mark) + 2 * lengthIn(line, mark), 0);
  const onRest = rest.reduce((sum, other) => sum + shared(box, other) / 20, 0);
  const tangled = notes.filter((other) => crossing(line, other.line) !== null || overlap(around(line.a, 35), around(other.line.a, 35)));
  return distance(line.a, line.b) + onMarks + onRest + 300 * tangled.length;
}
