/** What the clusters of a page have in common: an engine whose updates go into a store, and questions that change nothing. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Supposition } from '../../simulation/suppose.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { StoryMoment } from '../../trace/storyText.ts';
import type { CommandResult, EngineUpdate } from '../contract/engineProtocol.ts';
import type { Foresight } from '../contract/foresight.ts';
import type { Page } from '../contract/page.ts';
import type { HandlerQuestion, HandlerRun } from '../contract/pageCode.ts';
import { stoppedAt, toldSoFar } from '../facts/story/moments.ts';
import type { Cluster, ClusterState, Selection } from '../contract/cluster.ts';
import type { EngineClient } from './channel/engineClient.ts';
import { mergeUpdate } from './mergeUpdate.ts';
import { whileBusy } from './busy.ts';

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
