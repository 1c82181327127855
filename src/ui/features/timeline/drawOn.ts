/** The timeline as a picture has it, drawn once and with any pen. */
import type { Cluster } from '../../../session/contract/cluster.ts';
import { cursorOf, knownEndOf } from '../../../session/facts/timeline/timeline.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import type { Words } from '../../../words/catalogue.ts';
import { timelineOf } from '../../state/timelineModel.ts';
import type { Palette } from '../../viz/canvasPalette.ts';
import type { Pen } from '../../viz/pen.ts';
import { type Layout, layoutOf } from '../../viz/laneLayout.ts';
import { paint } from './paint.ts';
import { SceneMaker } from './sceneMaker.ts';
import { spansInView, type TimelineView, viewAt } from './timelineView.ts';

/** The least share of what the page shows: a run that has just begun isn't stretched over the whole picture. */
const LEAST = 0.3;

export function pictureLayout(cluster: Cluster, width: number, height: number): Layout {
  const { story } = cluster.store.getState();
  return layoutOf(width, height, timelineOf(cluster).lanes.length, story !== null && !story.changed && story.chapters.length > 0);
}

/** Draws the stretch that the page shows at `now`; where it shows none, the whole run. */
export function drawOn(pen: Pen, palette: Palette, cluster: Cluster, layout: Layout, now: VirtualMs, words: Words['timeline']): void {
  const cursor = cursorOf(cluster.store.getState(), now);
  const widthOf = (label: string): number => {
    pen.font = `11px ${palette.fontUi}`;
    return pen.measureText(label).width;
  };
  paint(
    { ctx: pen, palette, seen: new Set(), words },
    new SceneMaker(cluster, words).make(layout, viewOf(cluster, layout, cursor), cursor, widthOf),
  );
}

/** A picture has no future to leave room for. */
function viewOf(cluster: Cluster, layout: Layout, cursor: number): TimelineView {
  const end = Math.max(knownEndOf(cluster.store.getState()), cursor);
  const start = timelineOf(cluster).start;
  const [from, latest] = spansInView.get(cluster) ?? [start, Math.max(end, start + 1)];
  const to = Math.min(latest, from + Math.max(LEAST * (latest - from), 1.04 * (end - from)));
  const k = (layout.right - layout.left) / (to - from);
  return viewAt(k, layout.left - from * k);
}
