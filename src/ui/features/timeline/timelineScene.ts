// Builds the timeline's scene, the data needed to paint the timeline once.
//
// Positions "on the axis" are virtual ms or, in a run whose messages are delivered by hand, event numbers. A
// `TimelineZoomTransform` maps them to px: with k = 2 and x = 100, position 50 is drawn at 2 × 50 + 100 = 200 px. Painting and
// hit testing use the same scene, so they agree on where things are.

import type { ClusterHandle, ClusterState } from '../../../session/contract/cluster.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { type ChapterSpan, chapterSpans } from '../../../session/facts/story/chapterSpans.ts';
import { isRunFollowingStory } from '../../../session/facts/story/storyMoments.ts';
import { type CausePath, buildCausePath } from '../../../session/facts/timeline/timelineCauses.ts';
import {
  type InitialElectionTimer,
  initialElectionTimers,
  getSimulationEndPosition,
  eventAxisPosition,
  type Timeline,
  type TimelineMessage,
} from '../../../session/facts/timeline/timelineData.ts';
import { didRuleAffectEvent } from '../../../trace/ruleFirings.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import { type TimelineMarkKind, type TimelineMessageFilter, timelineOf, timelineStore } from '../../state/timelineStore.ts';
import type { LanePaintContext, LaneLayout } from '../../viz/lanePainting.ts';
import type { TimelineZoomTransform } from './timelineView.ts';
import { type PlacedCommandFlag, placeCommandFlags } from '../../viz/commandFlags.ts';
import { type PlacedChapter, placeChapters } from './timelineLabels.ts';

/** Everything needed to paint one frame of the timeline, and to find what lies under the pointer. */
export interface TimelineScene {
  readonly timeline: Timeline;
  readonly layout: LaneLayout;
  readonly view: TimelineZoomTransform;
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
  readonly flags: readonly PlacedCommandFlag[];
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
  readonly words: CoreUiWords['timeline'];
  /** Collects the kinds of mark that were painted, for the legend. */
  readonly seen: Set<TimelineMarkKind>;
}

/** Returns the y of the centre of a lane (one node's row of the timeline). A lane that isn't in the layout gets a y outside the canvas. */
export function laneY(scene: TimelineScene, lane: number): number {
  return scene.layout.lanes[lane] ?? -100;
}

/** Returns whether a position on the timeline's axis is visible, or within `marginPx` of the visible range. */
export function isInView(scene: TimelineScene, at: number, marginPx = 8): boolean {
  const px = scene.view.applyX(at);
  return px >= scene.layout.left - marginPx && px <= scene.layout.right + marginPx;
}

/** Returns a violation's position on the timeline's axis: its time, or its event number in manual mode, where time stands still. */
export function violationPosition(scene: Pick<TimelineScene, 'timeline'>, violation: Violation): number {
  return scene.timeline.axis === 'time' ? violation.time : violation.event;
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
 * Builds the data to draw (`TimelineScene`) for each repaint of one cluster's timeline. Caches the expensive parts, such as the
 * layout of command markers, between repaints.
 */
export class TimelineSceneBuilder {
  readonly #cluster: ClusterHandle;
  readonly #words: CoreUiWords['timeline'];
  readonly #flags = new Memo<readonly PlacedCommandFlag[]>();
  readonly #path = new Memo<{ path: CausePath; ahead: string | null }>();
  readonly #violations = new Memo<readonly Violation[]>();
  readonly #ruleEvents = new Memo<TimelineScene['ruleEvents']>();
  readonly #chapters = new Memo<readonly ChapterSpan[]>();

  constructor(cluster: ClusterHandle, words: CoreUiWords['timeline']) {
    this.#cluster = cluster;
    this.#words = words;
  }

  build(layout: LaneLayout, view: TimelineZoomTransform, cursor: number, widthOf: (label: string) => number): TimelineScene {
    const state = this.#cluster.store.getState();
    const timeline = timelineOf(this.#cluster);
    const { filter, stretch, rule, numbered } = timelineStore.getState();
    const { revision } = timeline;
    const knownEnd = Math.max(getSimulationEndPosition(state), cursor);
    const complete = (state.events.at(-1)?.id ?? 0) >= state.frame.endEvents;
    const flags = this.#flags.get([timeline, revision, view.k, layout.flagRows.length, stretch], () =>
      placeCommandFlags(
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
        story !== null && isRunFollowingStory(story, frame) ? story.violations.filter(({ event }) => event > frame.eventCount) : [],
      chapters: placeChapters(chapters, view, layout, widthOf),
      initialTimers: initialElectionTimers(state),
      ruleEvents: this.#ruleEvents.get([timeline, state.events, rule], () =>
        rule === null
          ? []
          : state.events
              .filter((event) => didRuleAffectEvent(event, rule))
              .map((event) => ({ at: eventAxisPosition(timeline.axis, event), lane: timeline.lanes.indexOf(event.node ?? '') })),
      ),
      // The numbered events belong to the first branch. On another branch, the same ids mean different events.
      numbered: (frame.branch === 0 ? numbered : []).map((event) => ({
        at: eventAxisPosition(timeline.axis, event),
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
