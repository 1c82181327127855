// What one drawing of the timeline is made of.

import { ZoomTransform } from 'd3';
import type { Cluster, ClusterState } from '../../../session/contract/cluster.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { type ChapterSpan, chapterSpans } from '../../../session/facts/story/chapterSpans.ts';
import { isOnStoryBranch } from '../../../session/facts/story/storyMoments.ts';
import { type CausePath, buildCausePath } from '../../../session/facts/timeline/timelineCauses.ts';
import {
  type InitialElectionTimer,
  initialElectionTimers,
  type CommandMark,
  recordedEndPosition,
  axisPositionOf,
  type Timeline,
  type TimelineAxis,
  type TimelineMessage,
} from '../../../session/facts/timeline/timelineData.ts';
import { ruleFiredIn } from '../../../trace/reasonRanks.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { Words } from '../../../i18n/catalogue.ts';
import { type MarkKind, type ShownMessages, timelineOf, timelineStore } from '../../state/timelineStore.ts';
import type { LanePaintContext, LaneLayout } from '../../viz/lanePicture.ts';

export interface TimelineScene {
  readonly timeline: Timeline;
  readonly layout: LaneLayout;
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
  readonly armed: readonly InitialElectionTimer[];
  /** The moments of a hunt's find, in order. */
  readonly numbered: readonly { readonly at: number; readonly lane: number }[];
  /** Where the rule that somebody asked about has decided something. */
  readonly ruled: readonly { readonly at: number; readonly lane: number }[];
  /** The lane of a selected node; null: none. */
  readonly selectedLane: number | null;
}

export interface TimelineBrush extends LanePaintContext {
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

// Places the flags' labels in rows so that none covers another.

export interface PlacedFlag {
  readonly flag: CommandMark;
  /** With how many more stand at the same place: `crash S1 +2`. */
  label: string;
  readonly row: number;
  /** Px for the label; it is cut with an ellipsis when it is longer, and left out when there is hardly any. */
  room: number;
  labelWidth: number;
  /** Flags at the same place that are not drawn. */
  more: number;
}

/** From the pole to the label's first letter. */
export const LABEL_GAP = 10;
const FLAG_GAP = 10;
/** Flags closer than this can't be told apart. */
const SAME = 9;
/** Less room than this shows no letter worth reading. */
export const FLAG_LEAST_ROOM = 22;

/**
 * In order of time, each flag goes to the first row that is free; if none is,
 * the label before it is cut. `k` is px per unit of the axis: the places depend
 * on the scale alone, so labels don't jump while the picture slides.
 */
export function placeFlags(
  flags: readonly CommandMark[],
  k: number,
  rows: number,
  labelOf: (flag: CommandMark) => string,
  widthOf: (label: string) => number,
): PlacedFlag[] {
  const last: (PlacedFlag | undefined)[] = Array.from({ length: rows }, () => undefined);
  const placed: PlacedFlag[] = [];
  for (const flag of flags) {
    const px = flag.at * k;
    const poleOf = (row: number): number => (last[row]?.flag.at ?? -Infinity) * k;
    const endOf = (row: number): number => poleOf(row) + LABEL_GAP + (last[row]?.room ?? 0) + FLAG_GAP;
    const all = last.map((_, row) => row);
    const row = all.find((each) => px >= endOf(each)) ?? all.reduce((a, b) => (poleOf(b) < poleOf(a) ? b : a));
    const before = last[row];
    if (before !== undefined && px < poleOf(row) + SAME) {
      before.more += 1;
      before.label = `${labelOf(before.flag)} +${before.more}`;
      before.room = before.labelWidth = widthOf(before.label);
      continue;
    }
    if (before !== undefined) before.room = Math.min(before.room, px - poleOf(row) - LABEL_GAP - FLAG_GAP);
    const label = labelOf(flag);
    const labelWidth = widthOf(label);
    const made: PlacedFlag = { flag, label, row, room: labelWidth, labelWidth, more: 0 };
    last[row] = made;
    placed.push(made);
  }
  return placed;
}

/** As much of `label` as fits, with an ellipsis; empty when that is hardly anything. */
export function fitLabel({ label, room, labelWidth }: PlacedFlag): string {
  if (room >= labelWidth) return label;
  if (room < FLAG_LEAST_ROOM) return '';
  const letters = Math.floor((label.length * room) / labelWidth) - 1;
  return `${label.slice(0, Math.max(1, letters)).trimEnd()}…`;
}

// Which stretch of the axis is in view: `applyX` gives the px of a place on it, `invertX` the place. These are the moves that the timeline
// makes by itself.

export type TimelineView = ZoomTransform;

export function viewAt(k: number, x: number): TimelineView {
  return new ZoomTransform(k, x, 0);
}

/** From where to where the page shows each cluster's axis, so that a picture can show the same. */
export const spansInView = new WeakMap<Cluster, readonly [from: number, to: number]>();

/** Where the playhead stands while time runs, as a share of the width. */
const PLAYHEAD = 0.92;

/** Smallest and largest px per unit of the axis. */
export function scaleLimits(axis: TimelineAxis, layout: LaneLayout): [number, number] {
  const width = Math.max(1, layout.right - layout.left);
  return axis === 'time' ? [width / 300_000, 80] : [width / 6000, 90];
}

/**
 * A scale that suits the speed: some election timeouts across the picture, and
 * at high speeds no less than what passes in four seconds.
 */
export function usualScale(axis: TimelineAxis, layout: LaneLayout, speed: number, electionTimeoutMs: number): number {
  if (axis === 'events') return 22;
  const passing = Number.isFinite(speed) ? speed * 4000 : 20_000;
  const span = Math.min(120_000, Math.max(4 * electionTimeoutMs, passing));
  return Math.max(600, layout.right - layout.left) / span;
}

/** The scale at which a story ends at the right, unless it is too long to be read like that. Events never stand wider than usual. */
export function storyScale(axis: TimelineAxis, usual: number, layout: LaneLayout, end: number): number {
  const whole = (0.97 * (layout.right - layout.left)) / Math.max(1e-6, end);
  if (whole < usual / 16) return usual;
  return Math.min(axis === 'events' ? usual : 8 * usual, whole);
}

/** With `cursor` at a share of the width. */
export function placed(view: TimelineView, layout: LaneLayout, cursor: number, share = PLAYHEAD): TimelineView {
  const px = layout.left + share * (layout.right - layout.left);
  return viewAt(view.k, px - cursor * view.k);
}

/** The view of a run that has just been opened: its beginning at the left, or the cursor in sight. */
export function opened(k: number, layout: LaneLayout, start: number, cursor: number): TimelineView {
  const atStart = viewAt(k, layout.left - start * k);
  return follow(atStart, layout, cursor);
}

/** Slides on so that the playhead goes no further than its place. */
export function follow(view: TimelineView, layout: LaneLayout, cursor: number): TimelineView {
  const px = view.applyX(cursor);
  const most = layout.left + PLAYHEAD * (layout.right - layout.left);
  return px > most || px < layout.left ? placed(view, layout, cursor) : view;
}

/** Brings a cursor that has jumped out of sight back, with more of what lies ahead of the jump in view. */
export function reveal(view: TimelineView, layout: LaneLayout, cursor: number): TimelineView {
  const px = view.applyX(cursor);
  if (px > layout.right) return placed(view, layout, cursor, 0.8);
  if (px < layout.left) return placed(view, layout, cursor, 0.2);
  return view;
}

/** Keeps the known run in reach: its end not left of the picture, and nothing blank before its beginning. */
export function bounded(view: TimelineView, layout: LaneLayout, knownEnd: number): TimelineView {
  const width = layout.right - layout.left;
  const most = layout.left;
  const least = layout.left + 0.08 * width - knownEnd * view.k;
  return viewAt(view.k, Math.min(most, Math.max(Math.min(least, most), view.x)));
}

/** Everything from `start` to `end` in view. */
export function fitted(layout: LaneLayout, start: number, end: number, limits: readonly [number, number]): TimelineView {
  const width = 0.94 * (layout.right - layout.left);
  const k = Math.min(limits[1], Math.max(limits[0], width / Math.max(1e-6, end - start)));
  return viewAt(k, layout.left - start * k + 0.02 * width);
}

/** Zoomed by `factor` around a px. */
export function zoomed(view: TimelineView, factor: number, px: number, [low, high]: readonly [number, number]): TimelineView {
  const k = Math.min(high, Math.max(low, view.k * factor));
  return viewAt(k, px - view.invertX(px) * k);
}

// Places a story's chapters in their row: a disc with the letter where one begins, and as much of its name as fits.

export interface PlacedChapter {
  readonly chapter: ChapterSpan;
  /** Left edge of the disc. */
  readonly x: number;
  /** Where the chapter ends, or the next one's disc begins. */
  readonly to: number;
  /** The name, cut to its room; empty when there is hardly any. */
  readonly label: string;
}

export const DISC = 15;
const GAP = 5;
const CHAPTER_GAP = 6;
/** The current chapter's name is bold, and so much wider than it was measured. */
const BOLD = 1.09;
/** Less room than this shows no letter worth reading. */
const CHAPTER_LEAST_ROOM = 26;

/**
 * The chapters in view. One that began before what is in view has its name at the left edge, and discs of chapters
 * that end in nearly the same moment stand beside each other.
 */
export function placeChapters(
  chapters: readonly ChapterSpan[],
  view: TimelineView,
  layout: LaneLayout,
  widthOf: (label: string) => number,
): PlacedChapter[] {
  const inView = chapters.filter(({ from, to }) => view.applyX(to) >= layout.left && view.applyX(from) <= layout.right - DISC);
  let free = layout.left;
  const starts = inView.map(({ from }) => {
    const x = Math.max(free, view.applyX(from));
    free = x + DISC + 2;
    return x;
  });
  return inView.map((chapter, i) => {
    const x = starts[i] ?? layout.left;
    const to = Math.min(starts[i + 1] ?? Math.max(view.applyX(chapter.to), x + DISC), layout.right);
    return { chapter, x, to, label: fittedName(chapter.name, (to - CHAPTER_GAP - x - DISC - GAP) / (chapter.current ? BOLD : 1), widthOf) };
  });
}

function fittedName(name: string, room: number, widthOf: (label: string) => number): string {
  const width = widthOf(name);
  if (width <= room) return name;
  if (room < CHAPTER_LEAST_ROOM) return '';
  return `${name.slice(0, Math.max(1, Math.floor((name.length * room) / width) - 1)).trimEnd()}…`;
}

// Puts together what a drawing needs, and makes again only what has changed.

/** A value that is made again when one of its reasons changes. */
class Memo<T> {
  #reasons: readonly unknown[] = [];
  #value: T | null = null;

  get(reasons: readonly unknown[], make: () => T): T {
    const same = reasons.length === this.#reasons.length && reasons.every((each, i) => Object.is(each, this.#reasons[i]));
    if (this.#value === null || !same) {
      this.#value = make();
      this.#reasons = reasons;
    }
    return this.#value;
  }
}

export class SceneMaker {
  readonly #cluster: Cluster;
  readonly #words: Words['timeline'];
  readonly #flags = new Memo<readonly PlacedFlag[]>();
  readonly #path = new Memo<{ path: CausePath; ahead: string | null }>();
  readonly #violations = new Memo<readonly Violation[]>();
  readonly #ruled = new Memo<TimelineScene['ruled']>();
  readonly #chapters = new Memo<readonly ChapterSpan[]>();

  constructor(cluster: Cluster, words: Words['timeline']) {
    this.#cluster = cluster;
    this.#words = words;
  }

  make(layout: LaneLayout, view: TimelineView, cursor: number, widthOf: (label: string) => number): TimelineScene {
    const state = this.#cluster.store.getState();
    const timeline = timelineOf(this.#cluster);
    const { filter, stretch, rule, numbered } = timelineStore.getState();
    const { revision } = timeline;
    const knownEnd = Math.max(recordedEndPosition(state), cursor);
    const complete = (state.events.at(-1)?.id ?? 0) >= state.frame.endEvents;
    const flags = this.#flags.get([timeline, revision, view.k, layout.flagRows.length, stretch], () =>
      placeFlags(
        timeline.flags.filter(({ at }) => stretch === null || at > 0),
        view.k,
        layout.flagRows.length,
        this.#words.flag,
        widthOf,
      ),
    );
    const violations = this.#violations.get([state.frame.invariants], () =>
      state.frame.invariants.flatMap(({ violation }) => (violation === null ? [] : [violation])),
    );
    const { story, frame } = state;
    const chapters = this.#chapters.get([story, frame.branch, frame.eventCount, frame.time], () => chapterSpans(state));
    return {
      timeline,
      layout,
      view,
      cursor,
      knownEnd,
      filter,
      flags,
      violations,
      violationsAhead:
        story !== null && isOnStoryBranch(story, frame) ? story.violations.filter(({ event }) => event > frame.eventCount) : [],
      chapters: placeChapters(chapters, view, layout, widthOf),
      armed: initialElectionTimers(state),
      ruled: this.#ruled.get([timeline, state.events, rule], () =>
        rule === null
          ? []
          : state.events
              .filter((event) => ruleFiredIn(event, rule))
              .map((event) => ({ at: axisPositionOf(timeline.axis, event), lane: timeline.lanes.indexOf(event.node ?? '') })),
      ),
      // On another branch they're other events.
      numbered: (frame.branch === 0 ? numbered : []).map((event) => ({
        at: axisPositionOf(timeline.axis, event),
        lane: timeline.lanes.indexOf(event.node ?? ''),
      })),
      lanesEnd: complete ? knownEnd : Math.max(cursor, timeline.lastEvent),
      ...this.#selected(state, timeline),
      selectedLane: laneOf(state, timeline),
    };
  }

  #selected(state: ClusterState, timeline: Timeline): { path: CausePath; ahead: string | null } {
    const { selection, events } = state;
    return this.#path.get([timeline, timeline.revision, selection], () => {
      const path = buildCausePath(timeline, events, selection);
      const chosen: TimelineMessage | undefined =
        selection?.kind === 'message' ? timeline.messages.find(({ envelope }) => envelope.id === selection.message) : undefined;
      const ahead = chosen === undefined ? null : this.#words.ahead(eventAt(events, chosen.endEvent), timeline.lanes[chosen.toLane] ?? '');
      return { path, ahead };
    });
  }
}

function laneOf({ selection }: ClusterState, timeline: Timeline): number | null {
  const id = selection?.kind === 'node' || selection?.kind === 'entry' ? selection.node : null;
  const lane = id === null ? -1 : timeline.lanes.indexOf(id);
  return lane < 0 ? null : lane;
}
