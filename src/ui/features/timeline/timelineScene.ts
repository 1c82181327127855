// Builds the timeline's scene, the data needed to paint one frame. Also lays out the labels of commands and chapters, and
// computes how the view zooms and pans.
//
// Positions "on the axis" are virtual ms in a timed run and event numbers in a manual run. A `TimelineView` maps them to px: with
// k = 2 and x = 100, position 50 is drawn at 2 × 50 + 100 = 200 px. Painting and hit testing use the same scene, so they agree on
// where things are.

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
import { ruleFiredIn } from '../../../trace/noteRanking.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { Words } from '../../../i18n/catalogue.ts';
import { type TimelineMarkKind, type TimelineMessageFilter, timelineOf, timelineStore } from '../../state/timelineStore.ts';
import type { LanePaintContext, LaneLayout } from '../../viz/lanePainting.ts';

/** Everything needed to paint one frame of the timeline, and to find what lies under the pointer. */
export interface TimelineScene {
  readonly timeline: Timeline;
  readonly layout: LaneLayout;
  readonly view: TimelineView;
  /** The playhead's position on the axis. */
  readonly cursor: number;
  /** The furthest position on the axis to which the run has been simulated. */
  readonly knownEnd: number;
  /** The position up to which a role that hasn't ended is drawn. */
  readonly lanesEnd: number;
  readonly filter: TimelineMessageFilter;
  readonly path: CausePath;
  /** The label for the selected message's arrival, shown while that is after the playhead. Null if there is none. */
  readonly ahead: string | null;
  readonly flags: readonly PlacedFlag[];
  readonly violations: readonly Violation[];
  /** The violations that the open story is known to reach after the playhead. */
  readonly violationsAhead: readonly Violation[];
  readonly chapters: readonly PlacedChapter[];
  /** The times at which the election timers will fire. Shown only before the first event. */
  readonly initialTimers: readonly InitialElectionTimer[];
  /** The key events of a fuzzer's counterexample, in order. They are drawn as numbered discs. */
  readonly numbered: readonly { readonly at: number; readonly lane: number }[];
  /** The events that were decided by the rule that the user has highlighted. */
  readonly ruleEvents: readonly { readonly at: number; readonly lane: number }[];
  /** The lane of the selected node, or null if no node is selected. */
  readonly selectedLane: number | null;
}

/** The drawing context, colours and texts that the timeline's paint functions share. */
export interface TimelinePaintContext extends LanePaintContext {
  readonly words: Words['timeline'];
  /** Collects the kinds of mark that were painted, for the legend. */
  readonly seen: Set<TimelineMarkKind>;
}

/** Returns the y of a lane's centre. A lane that isn't in the layout gets a y outside the canvas. */
export function laneY(scene: TimelineScene, lane: number): number {
  return scene.layout.lanes[lane] ?? -100;
}

/** Returns whether a position on the axis is visible, or within `marginPx` of the visible range. */
export function isInView(scene: TimelineScene, at: number, marginPx = 8): boolean {
  const px = scene.view.applyX(at);
  return px >= scene.layout.left - marginPx && px <= scene.layout.right + marginPx;
}

/** Returns a violation's position on the axis: its time, or its event number in a manual run. */
export function violationPosition(scene: Pick<TimelineScene, 'timeline'>, violation: Violation): number {
  return scene.timeline.axis === 'time' ? violation.time : violation.event;
}

// A command's flag above the timeline, with its row and the space available for its label.

export interface PlacedFlag {
  readonly flag: CommandMark;
  /** The label, followed by the number of flags merged into this one, if any: `crash S1 +2`. */
  label: string;
  readonly row: number;
  /** The width available for the label, in px. A longer label is shortened with an ellipsis, or omitted if there is hardly any space. */
  room: number;
  labelWidth: number;
  /** The number of other flags at the same position, which aren't drawn. */
  more: number;
}

/** The distance from a flag's pole to the start of its label, in px. */
export const FLAG_LABEL_GAP = 10;
const FLAG_GAP = 10;
/** Flags closer together than this many px are merged. */
const FLAG_MERGE_PX = 9;
/** The narrowest space in which a flag's label is still worth showing, in px. */
export const MIN_FLAG_LABEL_WIDTH = 22;

/**
 * Assigns the flags of commands to rows so that their labels don't overlap. In time order, each flag takes the first free row. If
 * no row is free, it takes the row whose last flag is oldest, and that flag's label is shortened. `k` is the scale in px per unit
 * of the axis. The result depends only on the scale, so labels don't jump while the timeline pans.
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
    const endOf = (row: number): number => poleOf(row) + FLAG_LABEL_GAP + (last[row]?.room ?? 0) + FLAG_GAP;
    const all = last.map((_, row) => row);
    const row = all.find((each) => px >= endOf(each)) ?? all.reduce((a, b) => (poleOf(b) < poleOf(a) ? b : a));
    const before = last[row];
    if (before !== undefined && px < poleOf(row) + FLAG_MERGE_PX) {
      before.more += 1;
      before.label = `${labelOf(before.flag)} +${before.more}`;
      before.room = before.labelWidth = widthOf(before.label);
      continue;
    }
    if (before !== undefined) before.room = Math.min(before.room, px - poleOf(row) - FLAG_LABEL_GAP - FLAG_GAP);
    const label = labelOf(flag);
    const labelWidth = widthOf(label);
    const made: PlacedFlag = { flag, label, row, room: labelWidth, labelWidth, more: 0 };
    last[row] = made;
    placed.push(made);
  }
  return placed;
}

/** Returns a flag's label, shortened with an ellipsis to fit its space. Returns an empty string if there is hardly any space. */
export function truncateFlagLabel({ label, room, labelWidth }: PlacedFlag): string {
  if (room >= labelWidth) return label;
  if (room < MIN_FLAG_LABEL_WIDTH) return '';
  const letters = Math.floor((label.length * room) / labelWidth) - 1;
  return `${label.slice(0, Math.max(1, letters)).trimEnd()}…`;
}

// The timeline's zoom and pan, as a d3 transform. `applyX` converts a position on the axis to px, and `invertX` converts back.

export type TimelineView = ZoomTransform;

/** Creates a timeline view with a scale of `k` px per unit of the axis, and with position 0 at `x` px. */
export function createTimelineView(k: number, x: number): TimelineView {
  return new ZoomTransform(k, x, 0);
}

/** The range of the axis that each cluster's timeline is showing, so that an exported image can show the same range. */
export const visibleTimelineRanges = new WeakMap<Cluster, readonly [from: number, to: number]>();

/** The playhead's position during playback, as a fraction of the timeline's width. */
const PLAYHEAD_FRACTION = 0.92;

/** Returns the minimum and maximum zoom, in px per unit of the axis. */
export function scaleLimits(axis: TimelineAxis, layout: LaneLayout): [number, number] {
  const width = Math.max(1, layout.right - layout.left);
  return axis === 'time' ? [width / 300_000, 80] : [width / 6000, 90];
}

/**
 * Returns the default zoom for a playback speed, in px per unit of the axis. A time axis spans four election timeouts or four
 * real seconds of playback, whichever is longer, up to two virtual minutes.
 */
export function defaultTimelineScale(axis: TimelineAxis, layout: LaneLayout, speed: number, electionTimeoutMs: number): number {
  if (axis === 'events') return 22;
  const passing = Number.isFinite(speed) ? speed * 4000 : 20_000;
  const span = Math.min(120_000, Math.max(4 * electionTimeoutMs, passing));
  return Math.max(600, layout.right - layout.left) / span;
}

/**
 * Returns the zoom at which a whole story fits the width, or `baseScale` if the story is too long to be readable that way. A
 * short story is magnified at most eightfold, and not at all on an axis of events.
 */
export function scaleToFitStory(axis: TimelineAxis, baseScale: number, layout: LaneLayout, end: number): number {
  const whole = (0.97 * (layout.right - layout.left)) / Math.max(1e-6, end);
  if (whole < baseScale / 16) return baseScale;
  return Math.min(axis === 'events' ? baseScale : 8 * baseScale, whole);
}

/** Pans the view so that `cursor` is at the given fraction of the timeline's width. */
export function panToCursor(view: TimelineView, layout: LaneLayout, cursor: number, share = PLAYHEAD_FRACTION): TimelineView {
  const px = layout.left + share * (layout.right - layout.left);
  return createTimelineView(view.k, px - cursor * view.k);
}

/** Returns the view for a newly opened run. The run's start is at the left edge, unless the view has to pan to show the cursor. */
export function initialView(k: number, layout: LaneLayout, start: number, cursor: number): TimelineView {
  const atStart = createTimelineView(k, layout.left - start * k);
  return followPlayhead(atStart, layout, cursor);
}

/** Pans the view, if necessary, so that the playhead is visible and no further right than its playback position. */
export function followPlayhead(view: TimelineView, layout: LaneLayout, cursor: number): TimelineView {
  const px = view.applyX(cursor);
  const maxX = layout.left + PLAYHEAD_FRACTION * (layout.right - layout.left);
  return px > maxX || px < layout.left ? panToCursor(view, layout, cursor) : view;
}

/** Pans the view if the cursor has jumped out of sight, leaving some space beyond it in the direction of the jump. */
export function revealCursor(view: TimelineView, layout: LaneLayout, cursor: number): TimelineView {
  const px = view.applyX(cursor);
  if (px > layout.right) return panToCursor(view, layout, cursor, 0.8);
  if (px < layout.left) return panToCursor(view, layout, cursor, 0.2);
  return view;
}

/** Limits panning, so that the end of the recorded run can't leave the view on the left and no blank space appears before its start. */
export function clampView(view: TimelineView, layout: LaneLayout, knownEnd: number): TimelineView {
  const width = layout.right - layout.left;
  const maxX = layout.left;
  const minX = layout.left + 0.08 * width - knownEnd * view.k;
  return createTimelineView(view.k, Math.min(maxX, Math.max(Math.min(minX, maxX), view.x)));
}

/** Returns a view that shows everything from `start` to `end`, as far as the zoom limits allow. */
export function viewForRange(layout: LaneLayout, start: number, end: number, limits: readonly [number, number]): TimelineView {
  const width = 0.94 * (layout.right - layout.left);
  const k = Math.min(limits[1], Math.max(limits[0], width / Math.max(1e-6, end - start)));
  return createTimelineView(k, layout.left - start * k + 0.02 * width);
}

/** Zooms a view by `factor` within the given limits, keeping the point at `px` fixed. */
export function zoomView(view: TimelineView, factor: number, px: number, [low, high]: readonly [number, number]): TimelineView {
  const k = Math.min(high, Math.max(low, view.k * factor));
  return createTimelineView(k, px - view.invertX(px) * k);
}

// A story's chapter, positioned in the timeline's row of chapters. It is drawn as a disc with its letter, followed by its name.

export interface PlacedChapter {
  readonly chapter: ChapterSpan;
  /** The left edge of the disc, in px. */
  readonly x: number;
  /** The x at which the chapter ends or the next chapter's disc begins. */
  readonly to: number;
  /** The chapter's name, shortened to fit. Empty if there is hardly any space. */
  readonly label: string;
}

export const CHAPTER_DISC_SIZE = 15;
const GAP = 5;
const CHAPTER_GAP = 6;
/** The current chapter's name is bold, which makes it wider than measured by this factor. */
const BOLD_WIDTH_FACTOR = 1.09;
/** The narrowest space in which a chapter's name is still worth showing, in px. */
const MIN_CHAPTER_LABEL_WIDTH = 26;

/**
 * Positions the visible chapters of a story. A chapter that began before the visible range is labelled at the left edge. Discs
 * that would overlap are moved next to each other.
 */
export function placeChapters(
  chapters: readonly ChapterSpan[],
  view: TimelineView,
  layout: LaneLayout,
  widthOf: (label: string) => number,
): PlacedChapter[] {
  const inView = chapters.filter(({ from, to }) => view.applyX(to) >= layout.left && view.applyX(from) <= layout.right - CHAPTER_DISC_SIZE);
  let free = layout.left;
  const starts = inView.map(({ from }) => {
    const x = Math.max(free, view.applyX(from));
    free = x + CHAPTER_DISC_SIZE + 2;
    return x;
  });
  return inView.map((chapter, i) => {
    const x = starts[i] ?? layout.left;
    const to = Math.min(starts[i + 1] ?? Math.max(view.applyX(chapter.to), x + CHAPTER_DISC_SIZE), layout.right);
    return {
      chapter,
      x,
      to,
      label: fittedName(
        chapter.name,
        (to - CHAPTER_GAP - x - CHAPTER_DISC_SIZE - GAP) / (chapter.current ? BOLD_WIDTH_FACTOR : 1),
        widthOf,
      ),
    };
  });
}

function fittedName(name: string, room: number, widthOf: (label: string) => number): string {
  const width = widthOf(name);
  if (width <= room) return name;
  if (room < MIN_CHAPTER_LABEL_WIDTH) return '';
  return `${name.slice(0, Math.max(1, Math.floor((name.length * room) / width) - 1)).trimEnd()}…`;
}

/** Caches one value, and recomputes it when any of its dependencies changes. */
class Memo<T> {
  #dependencies: readonly unknown[] = [];
  #value: T | null = null;

  get(dependencies: readonly unknown[], make: () => T): T {
    const same =
      dependencies.length === this.#dependencies.length && dependencies.every((each, i) => Object.is(each, this.#dependencies[i]));
    if (this.#value === null || !same) {
      this.#value = make();
      this.#dependencies = dependencies;
    }
    return this.#value;
  }
}

/**
 * Builds the `TimelineScene` for each repaint of one cluster's timeline. Caches the expensive parts, such as the layout of flags,
 * between frames.
 */
export class TimelineSceneBuilder {
  readonly #cluster: Cluster;
  readonly #words: Words['timeline'];
  readonly #flags = new Memo<readonly PlacedFlag[]>();
  readonly #path = new Memo<{ path: CausePath; ahead: string | null }>();
  readonly #violations = new Memo<readonly Violation[]>();
  readonly #ruleEvents = new Memo<TimelineScene['ruleEvents']>();
  readonly #chapters = new Memo<readonly ChapterSpan[]>();

  constructor(cluster: Cluster, words: Words['timeline']) {
    this.#cluster = cluster;
    this.#words = words;
  }

  build(layout: LaneLayout, view: TimelineView, cursor: number, widthOf: (label: string) => number): TimelineScene {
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
      initialTimers: initialElectionTimers(state),
      ruleEvents: this.#ruleEvents.get([timeline, state.events, rule], () =>
        rule === null
          ? []
          : state.events
              .filter((event) => ruleFiredIn(event, rule))
              .map((event) => ({ at: axisPositionOf(timeline.axis, event), lane: timeline.lanes.indexOf(event.node ?? '') })),
      ),
      // The numbered events belong to the first branch. On another branch, the same ids mean different events.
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
