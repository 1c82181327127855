/**
 * Works out how to draw cut network links in the cluster diagram: as few long lines as represent the cuts accurately, plus a
 * short stroke across each remaining cut link.
 *
 * Lines that the user drew are used first, as long as they still match the cuts. Next come lines that separate a group of
 * neighbours on the ring from the rest, chosen greedily. For example, partitioning S1 and S2 from the other three nodes cuts six
 * links but draws one line. If one of those links is then healed, the line stays and gets a gap there.
 */
import type { NodeId } from '../../raft/types.ts';
import type { LinkEnd } from '../../trace/command.ts';
import { lerpPoint, segmentIntersection, distance, boxesOverlap, type Point, type Segment } from './geometry.ts';
import { nodeAndLabelBoxes, type StageGeometry } from './ring.ts';

/** The link between two nodes, covering both directions. `a` comes before `b` in the cluster's list of nodes. */
export interface LinkedNodePair {
  readonly key: string;
  readonly a: NodeId;
  readonly b: NodeId;
  /** The segment between the centres of the two nodes. */
  readonly line: Segment;
}

/** Which directions of a link are cut: both, only from `a` to `b`, or only from `b` to `a`. */
export type LinkCutDirection = 'both' | 'ab' | 'ba';

/** A line in the cluster diagram that marks the network links it crosses as cut. */
export interface CutLine extends Segment {
  /** The keys of the links that the line crosses, in cluster order. */
  readonly crosses: readonly string[];
}

/**
 * The shapes that show all cut network links in the cluster diagram: lines drawn across the links, and a short stroke on each cut
 * link that no line crosses.
 */
export interface NetworkCutDrawing {
  readonly lines: readonly CutLine[];
  /** The keys of the cut links that no line crosses. Each gets a short stroke. */
  readonly strokes: readonly string[];
}

/** Returns the key that identifies the link from `a` to `b`, such as "S1-S2". */
export function linkKey(a: NodeId, b: NodeId): string {
  return `${a}-${b}`;
}

/** Returns one link for every pair of nodes in the cluster diagram. */
export function allLinks(geometry: StageGeometry): LinkedNodePair[] {
  const { nodes } = geometry;
  return nodes.flatMap((a, i) => nodes.slice(i + 1).map((b) => ({ key: linkKey(a.id, b.id), a: a.id, b: b.id, line: { a, b } })));
}

/** Returns the cut directions of each cut link, by link key. Intact links are omitted. */
export function cutDirectionsByLink(
  links: readonly Omit<LinkedNodePair, 'line'>[],
  cuts: readonly LinkEnd[],
): Map<string, LinkCutDirection> {
  const ends = new Set(cuts.map(({ from, to }) => linkKey(from, to)));
  const states = new Map<string, LinkCutDirection>();
  for (const { key, a, b } of links) {
    const there = ends.has(linkKey(a, b));
    const back = ends.has(linkKey(b, a));
    if (there || back) states.set(key, there && back ? 'both' : there ? 'ab' : 'ba');
  }
  return states;
}

/** Returns the keys of the network links that `line` crosses in the cluster diagram. */
export function linksCrossedBy(line: Segment, links: readonly LinkedNodePair[]): string[] {
  return links.filter((link) => segmentIntersection(link.line, line) !== null).map((link) => link.key);
}

/**
 * Chooses how to draw the network links that are cut. It uses first the lines that the user has `drawn` and that still match
 * (newest first), then lines between groups of nodes, and finally a short stroke across each remaining link.
 */
export function layoutNetworkCuts(
  geometry: StageGeometry,
  cut: ReadonlyMap<string, LinkCutDirection>,
  drawn: readonly Segment[],
): NetworkCutDrawing {
  if (cut.size === 0) return { lines: [], strokes: [] };
  const links = allLinks(geometry);
  const left = new Set(cut.keys());
  const userLines: CutLine[] = [];
  for (const segment of drawn.toReversed()) {
    const line = { ...segment, crosses: linksCrossedBy(segment, links) };
    if (!line.crosses.some((key) => left.has(key)) || !matchesCuts(line, cut)) continue;
    userLines.push(line);
    for (const key of line.crosses) left.delete(key);
  }
  if (left.size === 0) return { lines: userLines, strokes: [] };
  const candidates = groupLines(geometry, links);
  const { lines, strokes } = coverWithLines(candidates, cut, left);
  if (strokes.length === 0 || userLines.length > 0) return { lines: [...userLines, ...lines], strokes };
  // If the cuts are one partition with a few links healed, keep its line. It is drawn with gaps.
  const partlyHealed = candidates.filter((line) => line.crosses.length > 2 && isPartlyHealedPartition(line, cut));
  const best = partlyHealed.sort((x, y) => x.crosses.length - y.crosses.length)[0];
  return best === undefined ? { lines, strokes } : { lines: [best], strokes: [] };
}

/** Returns whether a user's line still matches the cuts: at most one of its links has been healed, and at least half are still cut. */
function matchesCuts(line: CutLine, cut: ReadonlyMap<string, LinkCutDirection>): boolean {
  const cutCount = line.crosses.filter((key) => cut.has(key)).length;
  return cutCount >= 1 && cutCount >= line.crosses.length - 1 && cutCount * 2 >= line.crosses.length;
}

/** Returns whether the line crosses every cut link, and at least 60 % of the links that it crosses are cut. */
function isPartlyHealedPartition(line: CutLine, cut: ReadonlyMap<string, LinkCutDirection>): boolean {
  return cut.size >= 0.6 * line.crosses.length && [...cut.keys()].every((key) => line.crosses.includes(key));
}

/**
 * Greedily picks lines whose links are all cut in both directions, while a line covers at least two more links. The remaining
 * links become strokes.
 */
function coverWithLines(
  candidates: readonly CutLine[],
  cut: ReadonlyMap<string, LinkCutDirection>,
  uncovered: ReadonlySet<string>,
): NetworkCutDrawing {
  const left = new Set(uncovered);
  const lines: CutLine[] = [];
  for (;;) {
    const best = candidates
      .filter((line) => line.crosses.length > 1 && line.crosses.every((key) => cut.get(key) === 'both'))
      .map((line) => ({ line, gain: line.crosses.filter((key) => left.has(key)).length }))
      .sort((x, y) => y.gain - x.gain || x.line.crosses.length - y.line.crosses.length)[0];
    if (best === undefined || best.gain < 2) return { lines, strokes: [...left] };
    lines.push(best.line);
    for (const key of best.line.crosses) left.delete(key);
  }
}

/** Returns one line for every way to split the ring into two groups of adjacent nodes. */
function groupLines(geometry: StageGeometry, links: readonly LinkedNodePair[]): CutLine[] {
  const n = geometry.nodes.length;
  const lines: CutLine[] = [];
  for (let size = 1; size <= n / 2; size += 1) {
    // Splitting an even ring in half finds each line twice, so try only half of the starting points.
    const starts = size * 2 === n ? n / 2 : n;
    for (let first = 0; first < starts; first += 1) {
      const line = groupLine(geometry, links, first, size);
      if (line !== null) lines.push(line);
    }
  }
  return lines;
}

/**
 * Returns the line that separates the `size` nodes starting at index `first` from the others. Null if no such line crosses all
 * the links between them.
 */
function groupLine(geometry: StageGeometry, links: readonly LinkedNodePair[], first: number, size: number): CutLine | null {
  const { nodes, centre, rx, ry } = geometry;
  const n = nodes.length;
  const group = new Set(Array.from({ length: size }, (_, i) => nodes[(first + i) % n]?.id));
  const crosses = links.filter((link) => group.has(link.a) !== group.has(link.b)).map((link) => link.key);
  if (crosses.length === 0) return null;
  // On the unit circle, the line is perpendicular to the group's direction and half-way between the two groups.
  const step = (2 * Math.PI) / n;
  const direction = step * (first + (size - 1) / 2);
  const inner = Math.cos((step * (size - 1)) / 2);
  const outer = Math.cos((step * (size + 1)) / 2);
  const depth = (inner + outer) / 2;
  const at = (along: number): Point => ({
    x: centre.x + rx * (Math.sin(direction) * depth + Math.cos(direction) * along),
    y: centre.y - ry * (Math.cos(direction) * depth - Math.sin(direction) * along),
  });
  const long = { a: at(-4), b: at(4) };
  const shares = links
    .filter((link) => crosses.includes(link.key))
    .map((link) => segmentIntersection(long, link.line)?.t)
    .filter((t) => t !== undefined);
  if (shares.length < crosses.length) return null;
  const length = distance(long.a, long.b);
  const outermost = [Math.min(...shares), Math.max(...shares)].map((t) => lerpPoint(long.a, long.b, t));
  const [a = centre, b = centre] = long.a.x <= long.b.x ? outermost : outermost.toReversed();
  const along = { x: (long.b.x - long.a.x) / length, y: (long.b.y - long.a.y) / length };
  const sign = along.x >= 0 ? 1 : -1;
  const out = (from: Point, way: number) => extendLineEnd(from, { x: along.x * sign * way, y: along.y * sign * way }, geometry);
  return { a: out(a, -1), b: out(b, 1), crosses };
}

/** Candidate lengths by which a line extends beyond its last link. The longest one whose end is clear of labels and nodes is used. */
const OVERHANG_LENGTHS: readonly number[] = [92, 70, 46, 28];

function extendLineEnd(from: Point, direction: Point, geometry: StageGeometry): Point {
  const taken = nodeAndLabelBoxes(geometry);
  const ends = OVERHANG_LENGTHS.map((run) => clampToStage({ x: from.x + direction.x * run, y: from.y + direction.y * run }, geometry));
  const free = ends.find(
    ({ x, y }) => !taken.some((box) => boxesOverlap(box, { left: x - 10, top: y - 10, right: x + 10, bottom: y + 10 })),
  );
  return free ?? ends.at(-1) ?? from;
}

function clampToStage({ x, y }: Point, { width, height }: StageGeometry): Point {
  const edge = 14;
  return { x: Math.min(width - edge, Math.max(edge, x)), y: Math.min(height - edge, Math.max(edge, y)) };
}

/**
 * Splits `line`, which depicts a network partition, into segments, leaving a gap of `gap` px wherever it crosses one of the
 * working links `openLinks`.
 */
export function splitLineAroundLinks(line: Segment, openLinks: readonly Segment[], gap: number): Segment[] {
  const length = distance(line.a, line.b);
  if (length === 0) return [];
  const half = gap / 2 / length;
  const gapPositions = openLinks
    .map((link) => segmentIntersection(line, link)?.t)
    .filter((t) => t !== undefined)
    .sort((x, y) => x - y);
  const segments: Segment[] = [];
  let from = 0;
  for (const t of gapPositions) {
    if (t - half > from) segments.push({ a: lerpPoint(line.a, line.b, from), b: lerpPoint(line.a, line.b, t - half) });
    from = Math.max(from, t + half);
  }
  if (from < 1) segments.push({ a: lerpPoint(line.a, line.b, from), b: line.b });
  return segments;
}

/** Returns both directions of the link between two nodes. */
export function bothLinkDirections(a: NodeId, b: NodeId): LinkEnd[] {
  return [
    { from: a, to: b },
    { from: b, to: a },
  ];
}
