/** Before the first event: how far each election timer has to run. These are timers that are set, no predictions. */
import { haloText, paintTriangle, TRIANGLE_UP } from '../../viz/lanePicture.ts';
import { laneY, type TimelineBrush, type TimelineScene } from './timelineScene.ts';

export function paintArmed(brush: TimelineBrush, scene: TimelineScene): void {
  const { ctx, palette, words } = brush;
  const { left } = scene.layout;
  const from = Math.max(left, scene.view.applyX(scene.cursor));
  for (const timer of scene.armed) {
    const x = scene.view.applyX(timer.at);
    const y = laneY(scene, timer.lane);
    ctx.strokeStyle = palette.dots;
    ctx.lineWidth = 1.5;
    ctx.setLineDash([1.5, 4]);
    ctx.beginPath();
    ctx.moveTo(from, y);
    ctx.lineTo(x, y);
    ctx.stroke();
    ctx.setLineDash([]);
    paintTriangle(brush, x, y + TRIANGLE_UP / 4, timer.first ? palette.ink : palette.mute, timer.first ? 2 : 1.25);
    if (!timer.first) continue;
    brush.seen.add('election');
    ctx.font = `11px ${palette.fontUi}`;
    ctx.textAlign = 'left';
    ctx.textBaseline = 'middle';
    haloText(brush, words.firstTimer(scene.timeline.lanes[timer.lane] ?? '', timer.at), x + 11, y, palette.ink);
  }
}
