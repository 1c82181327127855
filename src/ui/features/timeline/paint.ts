/** One whole drawing of the timeline, back to front. */
import { paintRole } from '../../viz/lanePicture.ts';
import { paintAxis, paintGrid, paintPlayhead } from '../../viz/timeAxis.ts';
import { paintChapters } from './paintChapters.ts';
import { paintDropLines, paintFlags, paintTouches } from './paintFlags.ts';
import { axisTicks, paintForgotten, paintSunk, playheadOf } from './paintGround.ts';
import { paintArmed } from './paintArmed.ts';
import { paintMarks } from './paintMarks.ts';
import { paintMessages } from './paintMessages.ts';
import { paintPath } from './paintPath.ts';
import { paintRuled } from './paintRuled.ts';
import { laneY, type TimelineBrush, type TimelineScene } from './timelineScene.ts';

export function paint(brush: TimelineBrush, scene: TimelineScene): void {
  const { ctx } = brush;
  const { layout } = scene;
  ctx.clearRect(0, 0, layout.width, layout.height);
  const places = axisTicks(scene);
  ctx.save();
  ctx.beginPath();
  // Marks at the very edge keep their outer half; names and axis stay free of lines.
  ctx.rect(layout.left - 5, 0, layout.right - layout.left + 10, layout.lanesBottom + 1);
  ctx.clip();
  ctx.save();
  ctx.beginPath();
  ctx.rect(layout.left, 0, layout.right - layout.left, layout.lanesBottom + 1);
  ctx.clip();
  paintSunk(brush, scene, 1);
  paintGrid(brush, layout, places);
  paintSelectedLane(brush, scene);
  paintDropLines(brush, scene);
  paintMessages(brush, scene);
  ctx.restore();
  paintLanes(brush, scene);
  paintMarks(brush, scene);
  // Over what is known of the future, so that it is there but weak.
  paintSunk(brush, scene, 0.64);
  paintForgotten(brush, scene);
  paintArmed(brush, scene);
  ctx.restore();
  paintChapters(brush, scene);
  paintTouches(brush, scene);
  paintFlags(brush, scene);
  paintPlayhead(brush, layout, playheadOf(scene));
  ctx.save();
  ctx.beginPath();
  ctx.rect(layout.left - 5, 0, layout.width - layout.left + 5, layout.lanesBottom + 1);
  ctx.clip();
  paintPath(brush, scene);
  paintRuled(brush, scene);
  ctx.restore();
  paintAxis(brush, layout, places, playheadOf(scene));
}

function paintLanes(brush: TimelineBrush, scene: TimelineScene): void {
  const { layout, view, timeline } = scene;
  for (const segments of timeline.segments) {
    for (const { role, old, paused, term, from, to, lane } of segments) {
      const form = role === 'leader' && old ? 'oldLeader' : role;
      brush.ctx.globalAlpha = paused ? 0.35 : 1;
      if (!paintRole(brush, layout, { form, term, from: view.applyX(from), to: view.applyX(to ?? scene.lanesEnd), y: laneY(scene, lane) }))
        continue;
      if (paused) brush.seen.add('paused');
      if (form !== null) brush.seen.add(form);
    }
  }
  brush.ctx.globalAlpha = 1;
}

function paintSelectedLane({ ctx, palette }: TimelineBrush, scene: TimelineScene): void {
  if (scene.selectedLane === null) return;
  const { left, right, pitch } = scene.layout;
  const y = laneY(scene, scene.selectedLane);
  ctx.fillStyle = palette.soft;
  ctx.fillRect(left, y - pitch / 2 + 1, right - left, pitch - 2);
}
