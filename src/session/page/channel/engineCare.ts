/** Looks after the page's engine: keeps what decides its run, says when it is silent or dead, replaces it by a fresh one. */
import type { StoreApi } from 'zustand/vanilla';
import { BEAT_MS } from '../../../hosts/worker/pulse.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import type { ClusterState } from '../../contract/cluster.ts';
import type { EngineLine, EngineUpdate, KeptCommandsOfRun, KeptRun } from '../../contract/engineProtocol.ts';
import type { PageState } from '../../contract/pageState.ts';
import { createEngineClient, type EngineClient, type EngineEvents } from './engineClient.ts';
import { RunKeeper } from './keptRun.ts';

export class EngineCare {
  readonly #store: StoreApi<PageState>;
  #start: () => EngineLine;
  readonly #takesLong: EngineEvents['takesLong'];
  readonly #idleLoss: () => void;
  readonly #keeper = new RunKeeper();
  #engine: EngineClient;

  /** `takesLong`: see EngineEvents. `idleLoss`: the engine says that a process was lost that nothing was asked of. */
  constructor(store: StoreApi<PageState>, start: () => EngineLine, takesLong: EngineEvents['takesLong'], idleLoss: () => void) {
    this.#store = store;
    this.#start = start;
    this.#takesLong = takesLong;
    this.#idleLoss = idleLoss;
    this.#engine = this.beside(start());
  }

  get engine(): EngineClient {
    return this.#engine;
  }

  /** It is silent or dead, and nobody has said yet what to do. */
  get isTroubled(): boolean {
    return this.#store.getState().trouble !== null;
  }

  /** Takes in an update; `branch` is the one that is shown now. */
  take(update: EngineUpdate, branch: number): void {
    this.#keeper.take(update, branch);
  }

  /** The engine has opened this kept run. */
  opened(run: KeptCommandsOfRun): void {
    this.#keeper.opened(run);
  }

  /** The run with all its branches, after the event that is shown and at virtual time `now`; null: no run was opened yet. */
  kept(shown: Pick<ClusterState, 'frame' | 'story'>, now: VirtualMs): KeptRun | null {
    return this.#keeper.kept(shown, now);
  }

  died(reason: string): void {
    // With no run there is nothing to go back to.
    const isUp = this.#store.getState().phase === 'ready';
    this.#store.setState({ playing: false, ...(isUp ? { trouble: { is: 'died', reason } } : { phase: 'failed', failure: reason }) });
  }

  /** Ends the engine, whatever it is doing, and starts another, which has no run yet. */
  replace(): void {
    this.use(this.beside(this.#start()), this.#start);
  }

  /** Ends the engine, and goes on with this one. `start` starts another of its kind. */
  use(engine: EngineClient, start: () => EngineLine): void {
    this.#engine.close();
    this.#engine = engine;
    this.#start = start;
    this.#store.setState({ trouble: null });
  }

  /** Another engine, which may come to be used. */
  beside(line: EngineLine): EngineClient {
    return createEngineClient(line, {
      silent: (beats) => {
        this.#store.setState({ trouble: beats === null ? null : { is: 'silent', seconds: (beats * BEAT_MS) / 1000 } });
      },
      died: (reason) => {
        this.died(reason);
      },
      lost: this.#idleLoss,
      takesLong: this.#takesLong,
    });
  }
}
