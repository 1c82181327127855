/** Where one rule has decided something: the bar that it has in its list, on the lane of each event. */
import { box } from '../../viz/lanePicture.ts';
import { inSight, laneY, type TimelineBrush, type TimelineScene } from './timelineScene.ts';

const WIDE = 3;
const HIGH = 12;
/** Closer ones are one bar. */
const APART = 2;

export function paintRuled({ ctx, palette }: TimelineBrush, scene: TimelineScene): void {
  const last = new Map<number, number>();
  for (const { at, lane } of scene.ruled) {
    const px = scene.view.applyX(at);
    if (!inSight(scene, at) || px - (last.get(lane) ?? -Infinity) < APART) continue;
    last.set(lane, px);
    const y = laneY(scene, lane);
    ctx.fillStyle = palette.ground;
    box(ctx, px - WIDE / 2 - 1, y - HIGH / 2 - 1, WIDE + 2, HIGH + 2, 2);
    ctx.fillStyle = palette.ink;
    box(ctx, px - WIDE / 2, y - HIGH / 2, WIDE, HIGH, 1);
  }
}
