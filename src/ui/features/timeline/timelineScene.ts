/** What one drawing of the timeline is made of. */
import type { CausePath } from '../../../session/facts/timeline/timelineCauses.ts';
import type { ArmedTimer, Timeline } from '../../../session/facts/timeline/timeline.ts';
import type { Words } from '../../../words/catalogue.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { MarkKind, ShownMessages } from '../../state/timelineStore.ts';
import type { PlacedFlag } from './flagRows.ts';
import type { Layout } from '../../viz/laneLayout.ts';
import type { PlacedChapter } from './placeChapters.ts';
import type { LaneBrush } from '../../viz/lanePicture.ts';
import type { TimelineView } from './timelineView.ts';

export interface TimelineScene {
  readonly timeline: Timeline;
  readonly layout: Layout;
  readonly view: TimelineView;
  /** Where the playhead stands on the axis. */
  readonly cursor: number;
  /** How far the run has been played. */
  readonly knownEnd: number;
  /** How far lanes are drawn that nothing has ended. */
  readonly lanesEnd: number;
  readonly filter: ShownMessages;
  readonly path: CausePath;
  /** What the path's points that lie ahead are; null: unknown. */
  readonly ahead: string | null;
  readonly flags: readonly PlacedFlag[];
  readonly violations: readonly Violation[];
  /** What the run is told to violate, later than the playhead. */
  readonly violationsAhead: readonly Violation[];
  readonly chapters: readonly PlacedChapter[];
  /** Where timers fire while nothing has happened yet. */
  readonly armed: readonly ArmedTimer[];
  /** Where the rule that somebody asked about has decided something. */
  readonly ruled: readonly { readonly at: number; readonly lane: number }[];
  /** The lane of a selected node; null: none. */
  readonly selectedLane: number | null;
}

export interface TimelineBrush extends LaneBrush {
  readonly words: Words['timeline'];
  /** Collects which marks are in view. */
  readonly seen: Set<MarkKind>;
}

/** The middle of a lane; lanes that the layout doesn't know lie out of sight. */
export function laneY(scene: TimelineScene, lane: number): number {
  return scene.layout.lanes[lane] ?? -100;
}

/** Half of `at`'s own width may stick out of the picture. */
export function inSight(scene: TimelineScene, at: number, reach = 8): boolean {
  const px = scene.view.applyX(at);
  return px >= scene.layout.left - reach && px <= scene.layout.right + reach;
}

/** Where a violation stands on the axis. */
export function violationAt(scene: Pick<TimelineScene, 'timeline'>, violation: Violation): number {
  return scene.timeline.axis === 'time' ? violation.time : violation.event;
}
