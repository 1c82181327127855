/** Puts together what a drawing needs, and makes again only what has changed. */
import type { Cluster, ClusterState } from '../../../session/contract/cluster.ts';
import { type ChapterSpan, chapterSpans } from '../../../session/facts/story/chapterSpans.ts';
import { eventAt } from '../../../session/facts/events.ts';
import { armedTimers, knownEndOf, positionOf, type Timeline, type TimelineMessage } from '../../../session/facts/timeline/timeline.ts';
import { causePath, type CausePath } from '../../../session/facts/timeline/timelineCauses.ts';
import { isTold } from '../../../session/facts/story/moments.ts';
import { fires } from '../../../trace/firedRules.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { Words } from '../../../words/catalogue.ts';
import { timelineOf } from '../../state/timelineModel.ts';
import { timelineStore } from '../../state/timelineStore.ts';
import { type PlacedFlag, placeFlags } from './flagRows.ts';
import type { Layout } from '../../viz/laneLayout.ts';
import { placeChapters } from './placeChapters.ts';
import type { TimelineScene } from './timelineScene.ts';
import type { TimelineView } from './timelineView.ts';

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

  make(layout: Layout, view: TimelineView, cursor: number, widthOf: (label: string) => number): TimelineScene {
    const state = this.#cluster.store.getState();
    const timeline = timelineOf(this.#cluster);
    const { filter, rule } = timelineStore.getState();
    const { revision } = timeline;
    const knownEnd = Math.max(knownEndOf(state), cursor);
    const complete = (state.events.at(-1)?.id ?? 0) >= state.frame.endEvents;
    const flags = this.#flags.get([timeline, revision, view.k, layout.flagRows.length], () =>
      placeFlags(timeline.flags, view.k, layout.flagRows.length, this.#words.flag, widthOf),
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
      violationsAhead: story !== null && isTold(story, frame) ? story.violations.filter(({ event }) => event > frame.eventCount) : [],
      chapters: placeChapters(chapters, view, layout, widthOf),
      armed: armedTimers(state),
      ruled: this.#ruled.get([timeline, state.events, rule], () =>
        rule === null
          ? []
          : state.events
              .filter((event) => fires(event, rule))
              .map((event) => ({ at: positionOf(timeline.axis, event), lane: timeline.lanes.indexOf(event.node ?? '') })),
      ),
      lanesEnd: complete ? knownEnd : Math.max(cursor, timeline.lastEvent),
      ...this.#selected(state, timeline),
      selectedLane: laneOf(state, timeline),
    };
  }

  #selected(state: ClusterState, timeline: Timeline): { path: CausePath; ahead: string | null } {
    const { selection, events } = state;
    return this.#path.get([timeline, timeline.revision, selection], () => {
      const path = causePath(timeline, events, selection);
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
