// Starts and ends the second cluster of a side-by-side comparison, and decides which of the two clusters has the next event.

import type { VirtualMs } from '../../../trace/ids.ts';
import type { ComparisonSetupChange } from '../../contract/comparison.ts';
import type { EngineChannel } from '../../contract/engineProtocol.ts';
import type { PageController } from '../../contract/page.ts';
import type { RefusalOrErrorMessage } from '../../contract/refusalReason.ts';
import { createEngineClient, type EngineClient, type EngineListener, errorToFailure } from '../channel/engineClient.ts';
import type { ComparisonClusterDelegate, ComparisonCluster } from './comparisonCluster.ts';

/** Owns the page's second cluster and its simulation worker while two clusters are being compared. */
export class ClusterComparisonController {
  readonly #page: PageController;
  readonly #start: () => EngineChannel;
  readonly #onLongCall: EngineListener['onLongCall'];
  /** Null if there is no comparison, and while the second cluster is still starting. */
  #second: ComparisonCluster | null = null;
  #engine: EngineClient | null = null;
  /** Increases whenever a comparison ends, so that its late results and errors can be ignored. */
  #generation = 0;

  constructor(page: PageController, start: () => EngineChannel, onLongCall: EngineListener['onLongCall']) {
    this.#page = page;
    this.#start = start;
    this.#onLongCall = onLongCall;
  }

  get second(): ComparisonCluster | null {
    return this.#second;
  }

  /** The second cluster if its next event comes before the first cluster's, otherwise null. */
  get secondIfDueFirst(): ComparisonCluster | null {
    return this.#second?.isDueFirst() === true ? this.#second : null;
  }

  /** The virtual time of the next event in either cluster. Null if neither has one scheduled. */
  get nextEventAt(): VirtualMs | null {
    return (this.secondIfDueFirst ?? this.#page.first).store.getState().frame.nextEventAt;
  }

  /**
   * Starts the second cluster with `change` applied, and brings it to the first cluster's current moment. Returns false if that
   * failed, which a notice explains, or if the comparison was ended or replaced in the meantime.
   */
  async open(delegate: Omit<ComparisonClusterDelegate, 'lost'>, change: ComparisonSetupChange): Promise<boolean> {
    const { first, store } = this.#page;
    this.end();
    const generation = this.#generation;
    const isCurrent = (): boolean => generation === this.#generation;
    const lost = (reason: RefusalOrErrorMessage): void => {
      if (isCurrent() && this.#second !== null) this.#fail('twinLost', reason);
    };
    store.setState({ compared: change });
    try {
      // Loaded on demand, when the user first starts a comparison.
      const { ComparisonCluster, createSecondEngineListener } = await import('./comparisonCluster.ts');
      if (!isCurrent()) return false;
      const since = first.store.getState().frame;
      this.#engine = createEngineClient(
        this.#start(),
        createSecondEngineListener(this.#page, this.#onLongCall, () => void this.#second?.crashLostNodes(), lost),
      );
      const second = new ComparisonCluster({ ...delegate, lost }, this.#engine, change);
      await second.open();
      if (!isCurrent()) return false;
      this.#second = second;
      first.select(null);
      store.setState({ second });
      const { frame } = first.store.getState();
      if (frame.branch !== since.branch || frame.endEvents !== since.endEvents) await second.open();
    } catch (error) {
      if (isCurrent()) this.#fail('twinNotStarted', errorToFailure(error));
    }
    return isCurrent();
  }

  end(): void {
    this.#generation += 1;
    this.#engine?.close();
    this.#second = null;
    this.#engine = null;
    if (this.#page.store.getState().compared !== null) this.#page.store.setState({ second: null, compared: null });
  }

  /** Forwards one beat of the page's watchdog timer to the second engine's client. */
  beat(inTime: boolean): void {
    this.#engine?.beat(inTime);
  }

  #fail(kind: 'twinLost' | 'twinNotStarted', reason: RefusalOrErrorMessage): void {
    this.#page.notify('bad', { kind, reason });
    this.end();
  }
}
