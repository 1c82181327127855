/** What lies under the pointer. */
import type { Pointed } from '../../../session/facts/timeline/timelineTips.ts';
import type { TimelineMessage } from '../../../session/facts/timeline/timeline.ts';
import { TRIANGLE_UP } from '../../viz/lanePicture.ts';
import { LABEL_GAP } from './flagRows.ts';
import { TOUCH } from './paintFlags.ts';
import { commitHalf, commitLabel } from './paintMarks.ts';
import { milestoneUp } from './paintMilestones.ts';
import { isShown, lineOf } from './paintMessages.ts';
import { laneY, violationAt, type TimelineScene } from './timelineScene.ts';

const NEAR = 6;
/** Closer to a lane's middle than this, the lane is meant and not a message that ends there. */
const ON_LANE = 4;
const NEAR_LINE = 4;

/** The topmost thing at a point of the timeline's box; null: none. */
export function hitTest(scene: TimelineScene, x: number, y: number): Pointed | null {
  const { layout } = scene;
  if (x < layout.left - NEAR || x > layout.width || y > layout.lanesBottom) return null;
  const chapter = hitChapter(scene, x, y);
  if (chapter !== null) return chapter;
  if (y < layout.lanesTop) return hitFlag(scene, x, y) ?? hitTouch(scene, x, y);
  return (
    hitPath(scene, x, y) ??
    hitMark(scene, x, y) ??
    hitViolation(scene, x) ??
    hitLane(scene, x, y, ON_LANE) ??
    hitMessage(scene, x, y) ??
    hitLane(scene, x, y, layout.pitch / 2)
  );
}

function hitChapter({ layout, chapters }: TimelineScene, x: number, y: number): Pointed | null {
  if (layout.chapters === null || Math.abs(y - layout.chapters) > 11) return null;
  const placed = chapters.find((each) => x >= each.x && x < each.to);
  return placed === undefined ? null : { kind: 'chapter', chapter: placed.chapter };
}

function hitFlag(scene: TimelineScene, x: number, y: number): Pointed | null {
  for (const { flag, row, room } of scene.flags) {
    const px = scene.view.applyX(flag.at);
    const to = px + Math.max(8, LABEL_GAP + room);
    const middle = scene.layout.flagRows[row] ?? 9;
    if (x >= px - 4 && x <= to + 2 && Math.abs(y - middle) <= 8) return { kind: 'event', event: flag.event };
  }
  return null;
}

function hitTouch(scene: TimelineScene, x: number, y: number): Pointed | null {
  if (y < scene.layout.lanesTop - 2 * TOUCH) return null;
  const near = scene.timeline.touches.find(({ at }) => Math.abs(scene.view.applyX(at) - x) <= 3);
  return near === undefined ? null : { kind: 'event', event: near.event };
}

function hitPath(scene: TimelineScene, x: number, y: number): Pointed | null {
  const point = scene.path.points.find(
    ({ at, lane, event }) => event !== null && Math.hypot(scene.view.applyX(at) - x, laneY(scene, lane) - y) <= NEAR,
  );
  return point === undefined || point.event === null ? null : { kind: 'event', event: point.event };
}

function hitMark(scene: TimelineScene, x: number, y: number): Pointed | null {
  const { commits, elections, milestones, status } = scene.timeline;
  const near = (at: number, lane: number, up: number, reach: number): boolean =>
    Math.abs(scene.view.applyX(at) - x) <= reach && Math.abs(laneY(scene, lane) - up - y) <= NEAR;
  const commit = commits.findLast(({ at, lane, from, to }) => near(at, lane, 0, commitHalf(commitLabel(from, to)) + 1));
  const election = elections.findLast(({ at, lane }) => near(at, lane, TRIANGLE_UP, NEAR));
  const change = status.findLast(({ at, lane }) => near(at, lane, 0, NEAR));
  const own = milestones.findLast(({ at, lane, kind }) => near(at, lane, milestoneUp(kind), NEAR));
  const found = change ?? election ?? own ?? commit;
  return found === undefined ? null : { kind: 'event', event: found.event };
}

function hitViolation(scene: TimelineScene, x: number): Pointed | null {
  const violation = [...scene.violations, ...scene.violationsAhead].find(
    (each) => Math.abs(scene.view.applyX(violationAt(scene, each)) - x) <= 4,
  );
  return violation === undefined ? null : { kind: 'violation', violation };
}

function hitMessage(scene: TimelineScene, x: number, y: number): Pointed | null {
  let best: TimelineMessage | null = null;
  let least = NEAR_LINE;
  const from = scene.view.invertX(x - NEAR_LINE);
  for (const message of scene.timeline.messages) {
    if ((message.to !== null && message.to < from) || scene.view.applyX(message.from) > x + NEAR_LINE) continue;
    if (!isShown(message, scene.filter)) continue;
    const line = lineOf(scene, message);
    if (line === null) continue;
    const distance = toSegment(x, y, line.x0, line.y0, line.x1, line.y1);
    if (distance > least) continue;
    least = distance;
    best = message;
  }
  return best === null ? null : { kind: 'message', message: best };
}

/** The distance of a point from a stretch of a line. */
export function toSegment(x: number, y: number, x0: number, y0: number, x1: number, y1: number): number {
  const dx = x1 - x0;
  const dy = y1 - y0;
  const length = dx * dx + dy * dy;
  const along = length === 0 ? 0 : Math.min(1, Math.max(0, ((x - x0) * dx + (y - y0) * dy) / length));
  return Math.hypot(x - x0 - along * dx, y - y0 - along * dy);
}

function hitLane(scene: TimelineScene, x: number, y: number, reach: number): Pointed | null {
  const lane = scene.layout.lanes.findIndex((middle) => Math.abs(middle - y) <= reach);
  if (lane < 0) return null;
  const at = scene.view.invertX(x);
  if (at < scene.timeline.start || at > scene.lanesEnd) return null;
  const segments = scene.timeline.segments[lane] ?? [];
  const segment = segments.findLast((each) => each.from <= at && at < (each.to ?? scene.lanesEnd)) ?? null;
  return { kind: 'lane', lane, segment };
}
