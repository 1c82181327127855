/** Marks upon the lanes: elections, commits, crashes and restarts, violations. */
import { paintMilestones } from './paintMilestones.ts';
import { paintOf } from '../../viz/canvasPalette.ts';
import { box, haloText, paintStatusMark, paintTriangle, paintViolation, TRIANGLE_UP } from '../../viz/lanePicture.ts';
import { inSight, laneY, violationAt, type TimelineBrush, type TimelineScene } from './timelineScene.ts';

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
    const { fill, on } = paintOf(palette, commit.term);
    const y = laneY(scene, commit.lane);
    ctx.fillStyle = palette.ground;
    box(ctx, px - wide - 1.25, y - half - 1.25, 2 * wide + 2.5, 2 * half + 2.5, 3);
    ctx.fillStyle = fill;
    box(ctx, px - wide, y - half, 2 * wide, 2 * half, 2);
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
    const top = laneY(scene, lane) - TRIANGLE_UP;
    paintTriangle({ ctx, palette }, px, top, palette.ink);
    if (!labelled) continue;
    ctx.textAlign = 'left';
    haloText({ ctx, palette }, label, from, top - (onRight ? 2.5 : 1), paintOf(palette, term).ink);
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
  ctx.strokeStyle = palette.bad;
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
