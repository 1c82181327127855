/**
 * Positions the callouts of the help overlay, which name the symbols on screen. Each callout is placed near one instance of its
 * symbol, and never overlaps another callout.
 */
import {
  boxAround,
  type Box,
  segmentIntersection,
  distance,
  segmentLengthInsideBox,
  boxAreaOutsideBounds,
  boxesOverlap,
  type Point,
  type Segment,
  overlapArea,
} from '../geometry.ts';

/** A callout's size, and the lengths to try for its pointer line, in px. */
interface CalloutShape {
  readonly width: number;
  readonly height: number;
  readonly distances: readonly number[];
}

/** A box with the symbol's description. */
export const TEXT_CALLOUT: CalloutShape = { width: 232, height: 68, distances: [40, 90, 150, 230, 320] };
/** A number that refers to a list, where boxes with text would hide the symbols. */
export const NUMBER_CALLOUT: CalloutShape = { width: 20, height: 20, distances: [8, 16, 28, 44] };

/** A positioned callout: the symbol that it names, its box and its pointer line. */
export interface Callout<Mark> {
  readonly mark: Mark;
  readonly box: Box;
  /** The pointer line from the symbol to the callout's box. */
  readonly line: Segment;
}

interface CalloutSpace {
  readonly page: Box;
  /** Areas that callouts should avoid: strongly for `marks`, the symbols being explained, and weakly for `rest`, other content. */
  readonly marks: readonly Box[];
  readonly rest: readonly Box[];
}

const DIRECTIONS = 16;

/**
 * Places one callout (an explanatory label) for each symbol of a diagram, in order, next to the best of the positions `at` where
 * that symbol appears. A callout for which there is no room is omitted.
 */
export function placeCallouts<Mark>(
  wanted: readonly { mark: Mark; at: readonly Point[] }[],
  space: CalloutSpace,
  shape = TEXT_CALLOUT,
): Callout<Mark>[] {
  const callouts: Callout<Mark>[] = [];
  for (const { mark, at } of wanted) {
    const [best] = at
      .flatMap((point) => candidatesAround(mark, point, shape))
      .filter((spot) => boxAreaOutsideBounds(spot.box, space.page) < 1 && callouts.every((other) => areApart(spot, other)))
      .map((spot) => ({ spot, cost: costOf(spot, callouts, space) }))
      .sort((a, b) => a.cost - b.cost);
    if (best !== undefined) callouts.push(best.spot);
  }
  return callouts;
}

function candidatesAround<Mark>(mark: Mark, a: Point, { width, height, distances }: CalloutShape): Callout<Mark>[] {
  return distances.flatMap((reach) =>
    Array.from({ length: DIRECTIONS }, (_, i) => {
      const angle = (2 * Math.PI * i) / DIRECTIONS;
      const left = Math.round(a.x + Math.cos(angle) * (reach + width / 2) - width / 2);
      const top = Math.round(a.y + Math.sin(angle) * (reach + height / 2) - height / 2);
      const box = { left, top, right: left + width, bottom: top + height };
      const b = { x: Math.min(box.right, Math.max(left, a.x)), y: Math.min(box.bottom - 6, Math.max(top + 6, a.y)) };
      return { mark, box, line: { a, b } };
    }),
  );
}

function areApart(one: Callout<unknown>, other: Callout<unknown>): boolean {
  const { left, top, right, bottom } = one.box;
  const wider = { left: left - 8, top: top - 8, right: right + 8, bottom: bottom + 8 };
  return (
    !boxesOverlap(wider, other.box) && segmentLengthInsideBox(one.line, other.box) === 0 && segmentLengthInsideBox(other.line, wider) === 0
  );
}

/** Scores a callout's position, where lower is better. The unit is one px of pointer line. */
function costOf({ box, line }: Callout<unknown>, callouts: readonly Callout<unknown>[], { marks, rest }: CalloutSpace): number {
  const onMarks = marks.reduce((sum, mark) => sum + overlapArea(box, mark) + 2 * segmentLengthInsideBox(line, mark), 0);
  const onRest = rest.reduce((sum, other) => sum + overlapArea(box, other) / 20, 0);
  const tangled = callouts.filter(
    (other) => segmentIntersection(line, other.line) !== null || boxesOverlap(boxAround(line.a, 35), boxAround(other.line.a, 35)),
  );
  return distance(line.a, line.b) + onMarks + onRest + 300 * tangled.length;
}
