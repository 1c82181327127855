// Starts and ends the second cluster of a side-by-side comparison, and decides which of the two clusters has the next event.

import { WATCHDOG_TICK_INTERVAL_MS } from '../../../hosts/worker/watchdogTimer.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import type { ComparisonSetupChange } from '../../contract/comparison.ts';
import type { EngineChannel } from '../../contract/engineProtocol.ts';
import type { PageController } from '../../contract/page.ts';
import type { RefusalOrErrorMessage } from '../../contract/refusalReason.ts';
import { createEngineClient, type EngineClient, type EngineListener } from '../channel/engineClient.ts';
import type { ComparisonClusterDelegate, ComparisonCluster } from './comparisonCluster.ts';

/** Owns the page's second cluster and its simulation worker while two clusters are being compared. */
export class ClusterComparisonController {
  readonly #page: PageController;
  readonly #start: () => EngineChannel;
  readonly #onLongCall: EngineListener['onLongCall'];
  /** Null if there is no comparison, and while the second cluster is still starting. */
  #second: ComparisonCluster | null = null;
  #engine: EngineClient | null = null;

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
   * Starts the second cluster with `change` applied, and brings it to the first cluster's current moment.
   * @throws RefusedError, EngineFailure or EngineClosedError
   */
  async open(delegate: Omit<ComparisonClusterDelegate, 'lost'>, change: ComparisonSetupChange): Promise<void> {
    const { first, store } = this.#page;
    // Loaded on demand, when the user first starts a comparison.
    const { openComparisonCluster } = await import('./comparisonCluster.ts');
    const since = first.store.getState().frame;
    this.#engine = createEngineClient(
      this.#start(),
      createSecondEngineListener(this.#page, this.#onLongCall, () => void this.#second?.crashLostNodes(), this.#handleFailure),
    );
    const second = await openComparisonCluster({ ...delegate, lost: this.#handleFailure }, this.#engine, change);
    this.#second = second;
    first.select(null);
    store.setState({ second });
    const { frame } = first.store.getState();
    if (frame.branch !== since.branch || frame.endEvents !== since.endEvents) await second.open();
  }

  end(): void {
    this.#second?.close();
    this.#engine?.close();
    this.#second = null;
    this.#engine = null;
    if (this.#page.store.getState().second !== null) this.#page.store.setState({ second: null });
  }

  /** Forwards one beat of the page's watchdog timer to the second engine's client. */
  beat(inTime: boolean): void {
    this.#engine?.beat(inTime);
  }

  #handleFailure = (reason: RefusalOrErrorMessage): void => {
    if (this.#second === null) return;
    this.#page.notify('bad', { kind: 'twinLost', reason });
    this.end();
  };
}

/**
 * Returns the listener for the second engine. If it is silent the user is offered to end the comparison, and if it dies the
 * comparison ends. `crashLostNodes` and `onDeath` do nothing until the second cluster has started.
 */
function createSecondEngineListener(
  page: PageController,
  onLongCall: EngineListener['onLongCall'],
  crashLostNodes: () => void,
  onDeath: (reason: string) => void,
): EngineListener {
  return {
    onSilence: (beats) => {
      if (beats === null) return;
      page.notify(
        'bad',
        { kind: 'twinSilent', seconds: (beats * WATCHDOG_TICK_INTERVAL_MS) / 1000 },
        {
          label: { kind: 'endComparison' },
          run: () => {
            page.endComparison();
          },
        },
      );
    },
    onDeath,
    onProcessLost: crashLostNodes,
    onLongCall,
  };
}
