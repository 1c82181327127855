// What the clusters of a page have in common: an engine whose updates go into a store, and questions that change nothing.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Supposition } from '../../simulation/suppose.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { StoryMoment } from '../../trace/scenario.ts';
import type { Cluster, ClusterState, Selection } from '../contract/cluster.ts';
import type { CommandResult, EngineUpdate } from '../contract/engineProtocol.ts';
import type { Foresight } from '../contract/foresight.ts';
import type { Frame, RunStory } from '../contract/frame.ts';
import { applyOperations } from '../contract/operations.ts';
import type { Page } from '../contract/page.ts';
import type { HandlerQuestion, HandlerRun } from '../contract/pageCode.ts';
import { emptyFrame } from '../contract/pageState.ts';
import { applyEvents, applyNodeDelta, type RunSegment } from '../contract/runUpdates.ts';
import { isAsked, isUntold, playsOutcome, stoppedAt, toldSoFar } from '../facts/story/storyMoments.ts';
import { whileBusy } from './busy.ts';
import type { EngineClient } from './channel/engineClient.ts';

export abstract class EngineCluster implements Cluster {
  readonly store: StoreApi<ClusterState>;
  protected readonly page: Page;

  constructor(page: Page, state: ClusterState) {
    this.page = page;
    this.store = createStore<ClusterState>(() => state);
  }

  protected abstract get engine(): EngineClient;
  abstract command(command: RunCommand): Promise<CommandResult | null>;
  abstract seekEvent(event: EventId, time?: VirtualMs): void;

  foresee(what: readonly Supposition[]): Promise<readonly (Foresight | null)[]> {
    const { store, clock } = this.page;
    const ask = (): Promise<readonly (Foresight | null)[]> => this.engine.foreseen(what, clock.now());
    // While time moves the page isn't idle anyway, and every frame asks.
    return store.getState().playing ? ask() : whileBusy(store, ask);
  }

  eventWith(event: EventId, bug: string): Promise<TraceEvent | null> {
    return whileBusy(this.page.store, () => this.engine.eventWith(event, bug));
  }

  handlerRun(of: HandlerQuestion): Promise<HandlerRun | null> {
    return whileBusy(this.page.store, () => this.engine.handlerRun(of));
  }

  exportScenario(): Promise<string> {
    return this.engine.exported(toldSoFar(this.store.getState()));
  }

  exportSchedule(event: EventId | null): Promise<string> {
    return this.engine.schedule(event);
  }

  select(selection: Selection | null): void {
    for (const other of [this.page.first, this.page.store.getState().second]) {
      if (other !== this && other !== null) other.store.setState({ selection: null });
    }
    this.store.setState({ selection });
  }

  /** Who asks about the event at the playhead asks about the next one, once another is there. */
  #askOn({ selection, frame }: ClusterState): void {
    const { eventCount } = this.store.getState().frame;
    if (
      this.page.store.getState().playing ||
      selection?.kind !== 'event' ||
      selection.event !== frame.eventCount ||
      eventCount === frame.eventCount
    )
      return;
    this.store.setState({ selection: eventCount === 0 ? null : { kind: 'event', event: eventCount } });
  }

  /**
   * Shows what has changed. Gives where playing stops by itself, and then has: a property was found broken, or a
   * chapter of the story ends. Null: it goes on.
   */
  protected show(update: EngineUpdate): StoryMoment | null {
    const before = this.store.getState();
    this.store.setState(mergeUpdate(before, update));
    this.#askOn(before);
    const stop = this.page.store.getState().playing ? stoppedAt(before, this.store.getState().frame) : null;
    if (stop !== null) this.page.pause();
    return stop;
  }
}

// Puts what the engine says has changed into the state that the page shows.

/** What updates change of a cluster on show. */
type ShownCluster = RunSegment & {
  readonly setup: RunSetup;
  readonly openedAs?: RunSetup;
  readonly title: string | null;
  readonly story: RunStory | null;
  readonly frame: Frame;
};

/** The fields that `update` changes. What didn't change keeps its identity. */
export function mergeUpdate(state: ShownCluster, update: EngineUpdate): Partial<ShownCluster> {
  const another = update.setup !== undefined;
  const before = another ? emptyFrame : state.frame;
  const changed = update.nodes.length !== before.nodes.length || update.nodes.some((delta) => delta !== null);
  const nodes = changed
    ? update.nodes.map((delta, i) => {
        const known = before.nodes[i] ?? null;
        if (delta !== null) return applyNodeDelta(known, delta);
        if (known === null) throw new Error(`the engine says nothing of node ${i + 1}`);
        return known;
      })
    : before.nodes;
  const operations = update.operations === undefined ? before.operations : applyOperations(before.operations, update.operations);
  const judged = update.frame.invariants ?? before.judged ?? before.invariants;
  const { bugs, code } = (update.setup ?? state.setup).cluster;
  const frame = { ...before, bugs, hasCode: code && true, ...update.frame, invariants: judged, nodes, operations };
  const story = toldBy(frame, another ? (update.story ?? null) : state.story);
  return {
    frame: isUntold({ story, frame }) ? quiet(frame, isAsked({ story, frame })) : { ...frame, asked: false, judged },
    ...(story === state.story ? {} : { story }),
    ...(update.events === null ? {} : applyEvents(state, update.events)),
    ...(update.setup === undefined ? {} : { setup: update.setup }),
    ...(update.setup && !update.isSameRun && { openedAs: update.setup }),
    ...(update.title === undefined ? {} : { title: update.title }),
  };
}

/** Once the picture of a lesson's outcome has got to its end, that stays told, wherever somebody goes in the run. */
function toldBy(frame: Frame, story: RunStory | null): RunStory | null {
  const mark = story?.lesson;
  if (story === null || mark?.outcome !== true || mark.told === true || playsOutcome({ story, frame })) return story;
  return { ...story, lesson: { ...mark, told: true } };
}

/**
 * Without what was judged of the run, so that no view can show it: a lesson's question isn't answered yet. While it `waits` for
 * the answer, these are nodes like any others.
 */
function quiet(frame: Frame, waits: boolean): Frame {
  const { invariants: judged } = frame;
  return { ...frame, asked: true, judged, invariants: [], leaderlessSince: null, ...(waits ? { bugs: [] } : null) };
}
