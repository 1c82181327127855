/** Positions the captions of the lines that mark cut network links in the cluster diagram. */
import { lerpPoint, segmentLengthInsideBox, type Point, type Segment } from '../geometry.ts';
import { type LabelCandidate, placementCost, type LabelObstacles } from './labelSolver.ts';

/**
 * The size, in px, of the two-line caption of a line that marks a network cut. The caption says when the cut was made and how
 * many links it affects.
 */
export const LINK_CUT_CAPTION_SIZE = { width: 86, height: 28 } as const;
/** The cost per px of a cut line that runs through a caption, which would make it unreadable. */
const CUT_LINE_OVERLAP_COST = 50;

/**
 * Returns the top left corner of the caption of each line that marks cut network links, preferably near one of the line's ends.
 * An entry is null if every position would cover something.
 */
export function placeLinkCutCaptions(lines: readonly Segment[], obstacles: LabelObstacles): (Point | null)[] {
  const taken = [...obstacles.taken];
  return lines.map((line) => {
    const spots = captionCandidates(line, obstacles.stage.right);
    const costs = spots.map(
      (spot) =>
        placementCost(spot, { ...obstacles, lines: [], taken }) +
        lines.reduce((sum, each) => sum + CUT_LINE_OVERLAP_COST * segmentLengthInsideBox(each, spot.box), 0),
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
  const { width: wide, height: high } = LINK_CUT_CAPTION_SIZE;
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
