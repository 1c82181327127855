// Marks upon and above the lanes: elections, commits, crashes, violations, a node's milestones, and flags.

import type { MilestoneMark } from '../../../session/facts/timeline/timelineData.ts';
import type { MarkKind } from '../../state/timelineStore.ts';
import { canvasColorsOf } from '../../viz/canvasPalette.ts';
import {
  fillRoundedRect,
  paintOutlinedText,
  paintMilestone,
  paintStatusMark,
  paintElectionMark,
  paintViolation,
  ELECTION_MARK_OFFSET,
} from '../../viz/lanePicture.ts';
import {
  fitLabel,
  inSight,
  LABEL_GAP,
  laneY,
  type PlacedFlag,
  type TimelineBrush,
  type TimelineScene,
  violationAt,
} from './timelineScene.ts';

const COMMIT_ROOM = 3;

export function paintMarks(brush: TimelineBrush, scene: TimelineScene): void {
  paintCommits(brush, scene);
  paintMilestones(brush, scene);
  paintStatus(brush, scene);
  paintElections(brush, scene);
  paintViolations(brush, scene);
}

/** The label of a commit: `18`, `16–18`. */
export function commitLabel(from: number, to: number): string {
  return to - from > 1 ? `${from + 1}–${to}` : String(to);
}

/** Half the width of a commit's box. */
export function commitHalf(label: string): number {
  return label.length * 3.1 + 2.5;
}

function paintCommits({ ctx, palette, seen }: TimelineBrush, scene: TimelineScene): void {
  const ends = new Map<number, number>();
  const half = Math.min(7, scene.layout.pitch / 2 - 0.5);
  ctx.font = `600 10px ${palette.fontData}`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  for (const commit of scene.timeline.commits) {
    const label = commitLabel(commit.from, commit.to);
    const wide = commitHalf(label);
    const px = scene.view.applyX(commit.at);
    // Boxes that would cover the one before are left out: which ones must not depend on what is in view.
    if (px - wide < (ends.get(commit.lane) ?? -Infinity) + COMMIT_ROOM) continue;
    ends.set(commit.lane, px + wide);
    if (!inSight(scene, commit.at, wide)) continue;
    seen.add('commit');
    const { fill, on } = canvasColorsOf(palette, commit.term);
    const y = laneY(scene, commit.lane);
    ctx.fillStyle = palette.background;
    fillRoundedRect(ctx, px - wide - 1.25, y - half - 1.25, 2 * wide + 2.5, 2 * half + 2.5, 3);
    ctx.fillStyle = fill;
    fillRoundedRect(ctx, px - wide, y - half, 2 * wide, 2 * half, 2);
    ctx.fillStyle = on;
    ctx.fillText(label, px, y + 0.5);
  }
}

function paintStatus({ ctx, palette, seen }: TimelineBrush, scene: TimelineScene): void {
  for (const mark of scene.timeline.status) {
    if (!inSight(scene, mark.at)) continue;
    paintStatusMark({ ctx, palette }, mark.kind, scene.view.applyX(mark.at), laneY(scene, mark.lane));
    if (mark.kind === 'crash' || mark.kind === 'stopped') seen.add('crash');
    if (mark.kind === 'restart') seen.add('restart');
  }
}

function paintElections({ ctx, palette, seen, words }: TimelineBrush, scene: TimelineScene): void {
  const { elections } = scene.timeline;
  const ends = new Map<number, number>();
  ctx.font = `600 11px ${palette.fontUi}`;
  ctx.textBaseline = 'middle';
  ctx.lineJoin = 'miter';
  for (const [i, { at, lane, term }] of elections.entries()) {
    const px = scene.view.applyX(at);
    const label = words.term(term);
    const width = ctx.measureText(label).width;
    // Above the first lane there is room on the right; elsewhere the votes fan out there.
    const onRight = lane === 0 || (at - scene.timeline.start) * scene.view.k < width + 10;
    const from = onRight ? px + 8 : px - 7 - width;
    const labelled = from > (ends.get(lane) ?? -Infinity) + 4 && !(onRight && nextTriangle(scene, i, from + width + 7));
    ends.set(lane, labelled && onRight ? from + width : px + 5);
    if (!inSight(scene, at, width + 10)) continue;
    seen.add('election');
    const top = laneY(scene, lane) - ELECTION_MARK_OFFSET;
    paintElectionMark({ ctx, palette }, px, top, palette.foreground);
    if (!labelled) continue;
    ctx.textAlign = 'left';
    paintOutlinedText({ ctx, palette }, label, from, top - (onRight ? 2.5 : 1), canvasColorsOf(palette, term).ink);
  }
}

/** Does the lane of election `i` have another triangle before `px`? It would strike through a label that reaches there. */
function nextTriangle({ timeline: { elections }, view }: TimelineScene, i: number, px: number): boolean {
  for (let k = i + 1; view.applyX(elections[k]?.at ?? Infinity) < px; k += 1) {
    if (elections[k]?.lane === elections[i]?.lane) return true;
  }
  return false;
}

function paintViolations({ ctx, palette, seen }: TimelineBrush, scene: TimelineScene): void {
  for (const violation of scene.violations) {
    const at = violationAt(scene, violation);
    if (!inSight(scene, at)) continue;
    seen.add('violation');
    paintViolation({ ctx, palette }, scene.layout, scene.view.applyX(at));
  }
  paintViolationsAhead({ ctx, palette }, scene);
}

/** What the run will come to violate: a hollow tooth and dots. */
function paintViolationsAhead({ ctx, palette }: Pick<TimelineBrush, 'ctx' | 'palette'>, scene: TimelineScene): void {
  const { lanesTop, lanesBottom } = scene.layout;
  ctx.strokeStyle = palette.error;
  ctx.lineWidth = 1.25;
  for (const violation of scene.violationsAhead) {
    const at = violationAt(scene, violation);
    if (!inSight(scene, at)) continue;
    const px = Math.round(scene.view.applyX(at)) + 0.5;
    ctx.beginPath();
    ctx.moveTo(px - 4.5, lanesTop + 0.5);
    ctx.lineTo(px + 4.5, lanesTop + 0.5);
    ctx.lineTo(px, lanesTop + 7);
    ctx.closePath();
    ctx.stroke();
    ctx.setLineDash([1.5, 3]);
    ctx.beginPath();
    ctx.moveTo(px, lanesTop + 8);
    ctx.lineTo(px, lanesBottom);
    ctx.stroke();
    ctx.setLineDash([]);
  }
}

// Marks of a node's own upon its lane: snapshots, configurations, pre-votes, handing over.

/** From a lane up to the middle of what stands above it. */
const ABOVE = 8;
const ROOM = 3;

const keyOf: Record<MilestoneMark['kind'], MarkKind> = {
  preVote: 'preVote',
  snapshot: 'snapshot',
  installed: 'snapshot',
  config: 'members',
  joint: 'members',
  handover: 'handover',
};

/** How far above its lane a mark stands. */
export function milestoneUp(kind: MilestoneMark['kind']): number {
  return kind === 'preVote' || kind === 'handover' ? ABOVE : 0;
}

/** Marks that would cover the one before on their lane are left out. */
function paintMilestones(brush: TimelineBrush, scene: TimelineScene): void {
  const ends = new Map<number, number>();
  for (const mark of scene.timeline.milestones) {
    const px = scene.view.applyX(mark.at);
    if (px - 5 < (ends.get(mark.lane) ?? -Infinity) + ROOM) continue;
    ends.set(mark.lane, px + 5);
    if (!inSight(scene, mark.at)) continue;
    brush.seen.add(keyOf[mark.kind]);
    paintMilestone(brush, mark, px, laneY(scene, mark.lane) - milestoneUp(mark.kind));
  }
}

// Flags with what somebody did, in rows above the lanes; a dotted line drops from each.

/** Height of the stroke for something done by hand, in px. */
export const TOUCH = 4;

export function paintDropLines({ ctx, palette }: TimelineBrush, scene: TimelineScene): void {
  ctx.strokeStyle = palette.guideLine;
  ctx.lineWidth = 1;
  ctx.setLineDash([1, 3]);
  ctx.beginPath();
  for (const { flag, row } of scene.flags) {
    if (!inSight(scene, flag.at)) continue;
    const px = Math.round(scene.view.applyX(flag.at)) + 0.5;
    ctx.moveTo(px, (scene.layout.flagRows[row] ?? 9) + 5);
    ctx.lineTo(px, scene.layout.lanesBottom);
  }
  ctx.stroke();
  ctx.setLineDash([]);
}

export function paintFlags(brush: TimelineBrush, scene: TimelineScene): void {
  const { ctx } = brush;
  ctx.save();
  ctx.beginPath();
  ctx.rect(scene.layout.left - 2, 0, scene.layout.width - scene.layout.left + 2, scene.layout.height);
  ctx.clip();
  for (const placed of scene.flags) {
    if (inSight(scene, placed.flag.at, placed.labelWidth + LABEL_GAP)) paintFlag(brush, scene, placed);
  }
  ctx.restore();
  ctx.globalAlpha = 1;
}

function paintFlag({ ctx, palette }: TimelineBrush, scene: TimelineScene, placed: PlacedFlag): void {
  const { flag, row } = placed;
  const x = Math.round(scene.view.applyX(flag.at));
  const y = scene.layout.flagRows[row] ?? 9;
  const chosen = scene.path.flags.includes(flag.event);
  ctx.globalAlpha = flag.at > scene.cursor ? 0.5 : 1;
  ctx.fillStyle = flag.refused ? palette.guideLine : palette.foreground;
  ctx.beginPath();
  ctx.moveTo(x - 0.25, y - 5);
  ctx.lineTo(x + 7, y - 5);
  ctx.lineTo(x + 5, y - 2);
  ctx.lineTo(x + 7, y + 1);
  ctx.lineTo(x + 1.5, y + 1);
  ctx.lineTo(x + 1.5, y + 5.5);
  ctx.lineTo(x - 0.25, y + 5.5);
  ctx.fill();
  const label = fitLabel(placed);
  if (label === '') return;
  ctx.font = `${chosen ? 600 : 400} 11px ${palette.fontUi}`;
  ctx.textAlign = 'left';
  ctx.textBaseline = 'middle';
  ctx.fillStyle = chosen ? palette.foreground : palette.textSecondary;
  ctx.fillText(label, x + LABEL_GAP, y + 0.5);
}

/** Short strokes on the lanes' upper edge, so many that only their places are read; losses are red. */
export function paintTouches({ ctx, palette }: TimelineBrush, scene: TimelineScene): void {
  const { lanesTop } = scene.layout;
  for (const { at, command } of scene.timeline.manualSteps) {
    if (!inSight(scene, at)) continue;
    ctx.globalAlpha = at > scene.cursor ? 0.4 : 1;
    ctx.fillStyle = command.type === 'drop' ? palette.error : palette.guideLine;
    ctx.fillRect(Math.round(scene.view.applyX(at)), lanesTop - TOUCH, 1, TOUCH);
  }
  ctx.globalAlpha = 1;
}
