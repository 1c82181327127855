/**
 * Draws a thumbnail of a whole run: its timeline reduced to a few SVG paths. The paths carry no colours, so that the page's theme
 * can supply them.
 */
import type { Term } from '../../raft/types.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { NodeRoleSegment, Timeline, TimelineMessage } from './timeline/timelineData.ts';
import { LOST_MESSAGE_PATH_FRACTION } from './timeline/timelineCauses.ts';

/** The layers of a run's thumbnail, from bottom to top. Each node role has its own layer, and each layer has one line width and opacity. */
export const thumbnailLayers = [
  'routine',
  'message',
  'gone',
  'follower',
  'learner',
  'preCandidate',
  'candidate',
  'oldLeader',
  'leader',
  'commit',
  'cut',
  'heal',
  'crash',
] as const;
export type ThumbnailLayer = (typeof thumbnailLayers)[number];

/** The SVG path data for all marks of one layer and one Raft term in a run's thumbnail. Term 0 is drawn without a term colour. */
export type ThumbnailSvgPath = readonly [mark: ThumbnailLayer, term: Term, path: string];

/** The duration and thumbnail that are shown for a run before it is opened. */
export interface RunPreview {
  /** The estimated time to play and read the run's story. */
  readonly minutes: number;
  readonly paths: readonly ThumbnailSvgPath[];
}

/** The size of a thumbnail in SVG units. At the usual display size, four units are one pixel. */
export const thumbnailSize = { width: 480, height: 224 } as const;

/**
 * The vertical band that one cluster's timeline occupies in a run's thumbnail. When two clusters are compared, each cluster gets
 * half of the height.
 */
export interface ThumbnailVerticalBand {
  readonly top: number;
  readonly height: number;
}

/** If a run has more messages than this, its thumbnail omits them all. */
const MAX_DRAWN_MESSAGES = 300;
const HATCH_STEP = 14;
const LEADER_BAR_HEIGHT = 20;

/** Draws `timeline` as thumbnail paths, from its start to the axis position `end`. */
export function drawThumbnail(timeline: Timeline, end: number, { top, height }: ThumbnailVerticalBand): ThumbnailSvgPath[] {
  const { lanes, axis, start } = timeline;
  const margin = height / 8;
  const pitch = (height - 2 * margin) / Math.max(1, lanes.length - 1);
  const half = Math.min(LEADER_BAR_HEIGHT, pitch * 0.7) / 2;
  const last = Math.max(end, start + (axis === 'time' ? 1 : 2));
  const x = (at: number): number => Math.round((Math.max(0, Math.min(at, last) - start) / (last - start)) * thumbnailSize.width);
  const y = (lane: number): number => Math.round(top + margin + lane * pitch);
  const paths = new PathCollector();

  if (timeline.messages.length <= MAX_DRAWN_MESSAGES) {
    for (const message of timeline.messages) drawMessage(paths, message, x, y, last);
  }
  for (const segments of timeline.segments) {
    for (const segment of segments)
      drawSegment(paths, segment, { from: x(segment.from), to: x(segment.to ?? last), y: y(segment.lane), half });
  }
  const reach = Math.round(half + 8);
  for (const { lane, at } of timeline.commits) paths.add('commit', 0, `M${x(at)} ${y(lane) - reach}v${2 * reach}`);
  for (const { kind, lane, at } of timeline.status) {
    if (kind === 'crash' || kind === 'stopped') paths.add('crash', 0, `M${x(at) - 9} ${y(lane) - 9}l18 18m0-18l-18 18`);
  }
  for (const { command, at, refused } of timeline.flags) {
    const mark = refused ? null : layerOfCommand(command);
    if (mark !== null) paths.add(mark, 0, `M${x(at)} ${top + 6}v${height - 12}`);
  }
  return paths.all();
}

function layerOfCommand({ type }: RunCommand): 'cut' | 'heal' | null {
  if (type === 'partition' || type === 'cut') return 'cut';
  return type === 'heal' ? 'heal' : null;
}

function drawMessage(
  paths: PathCollector,
  message: TimelineMessage,
  x: (at: number) => number,
  y: (lane: number) => number,
  last: number,
): void {
  const { category, term, from, fromLane, toLane, share, end } = message;
  const to = message.to ?? last;
  const way = end === 'lost' ? LOST_MESSAGE_PATH_FRACTION : share;
  const [x0, y0] = [x(from), y(fromLane)];
  const dx = Math.round((x(to) - x0) * way);
  const dy = Math.round((y(toLane) - y0) * way);
  paths.add(category === 'heartbeat' || category === 'heartbeatAck' ? 'routine' : 'message', term, `M${x0} ${y0}l${dx} ${dy}`);
}

interface ThumbnailBar {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly half: number;
}

function drawSegment(paths: PathCollector, { role, term, paused, old }: NodeRoleSegment, { from, to, y, half }: ThumbnailBar): void {
  if (to <= from) return;
  const line = `M${from} ${y}H${to}`;
  if (paused || role === null) paths.add('gone', term, line);
  else if (old) paths.add('oldLeader', term, hatchedBar(from, to, y, Math.round(half) - 2));
  else paths.add(role, term, line);
}

/** Returns the path of a hatched bar, which marks a stale leader. */
function hatchedBar(from: number, to: number, y: number, half: number): string {
  const lines = [`M${from} ${y - half}H${to}V${y + half}H${from}z`];
  for (let at = from; at + 2 * half <= to; at += HATCH_STEP) lines.push(`M${at} ${y + half}l${2 * half}-${2 * half}`);
  return lines.join('');
}

class PathCollector {
  readonly #pieces = new Map<string, { mark: ThumbnailLayer; term: Term; pieces: Set<string> }>();

  /** Adds a path fragment. Duplicates are drawn only once. */
  add(mark: ThumbnailLayer, term: Term, piece: string): void {
    const key = `${mark} ${term}`;
    const known = this.#pieces.get(key) ?? { mark, term, pieces: new Set() };
    this.#pieces.set(key, known);
    known.pieces.add(piece);
  }

  all(): ThumbnailSvgPath[] {
    const found = [...this.#pieces.values()].map(({ mark, term, pieces }): ThumbnailSvgPath => [mark, term, [...pieces].join('')]);
    return found.sort(([a], [b]) => thumbnailLayers.indexOf(a) - thumbnailLayers.indexOf(b));
  }
}
