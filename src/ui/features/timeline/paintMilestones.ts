/** Marks of a node's own upon its lane: snapshots, configurations, pre-votes, handing over. */
import type { MilestoneMark } from '../../../session/facts/timeline/timeline.ts';
import { paintMilestone } from '../../viz/lanePicture.ts';
import type { MarkKind } from '../../state/timelineStore.ts';
import { inSight, laneY, type TimelineBrush, type TimelineScene } from './timelineScene.ts';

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
export function paintMilestones(brush: TimelineBrush, scene: TimelineScene): void {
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
