/** Supervises the main cluster's simulation worker: reports when it is silent or dead, and replaces it with a new one. */
import type { StoreApi } from 'zustand/vanilla';
import { WATCHDOG_TICK_INTERVAL_MS } from '../../hosts/worker/watchdogTimer.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type { EngineChannel, EngineUpdate, SavedRunCommands, SavedRun } from '../contract/engineProtocol.ts';
import type { PageState } from '../contract/pageState.ts';
import { createEngineClient, type EngineClient, type EngineListener } from './channel/engineClient.ts';
import { RunRecorder } from './runRecorder.ts';

/**
 * Supervises the main cluster's simulation worker. It records everything needed to reproduce the run, reports when the worker is
 * silent or dead, and can replace it with a new one.
 */
export class EngineSupervisor {
  readonly #store: StoreApi<PageState>;
  #start: () => EngineChannel;
  readonly #onLongCall: EngineListener['onLongCall'];
  readonly #onIdleLoss: () => void;
  readonly #recorder = new RunRecorder();
  #engine: EngineClient;

  /**
   * @param onLongCall see `EngineListener`
   * @param onIdleLoss called when the engine reports that an idle node's process has died
   */
  constructor(store: StoreApi<PageState>, start: () => EngineChannel, onLongCall: EngineListener['onLongCall'], onIdleLoss: () => void) {
    this.#store = store;
    this.#start = start;
    this.#onLongCall = onLongCall;
    this.#onIdleLoss = onIdleLoss;
    this.#engine = this.createClient(start());
  }

  get engine(): EngineClient {
    return this.#engine;
  }

  /** True if the engine is silent or dead, and the user hasn't yet chosen what to do about it. */
  get isUnresponsive(): boolean {
    return this.#store.getState().trouble !== null;
  }

  /** Records the setup and commands in an update. `branch` is the branch being shown after it. */
  recordUpdate(update: EngineUpdate, branch: number): void {
    this.#recorder.recordUpdate(update, branch);
  }

  /** Records the commands of all branches of a saved run that the engine has just opened. */
  recordBranches(run: SavedRunCommands): void {
    this.#recorder.recordBranches(run);
  }

  /**
   * Returns the run with all its branches, positioned after the event being shown and at virtual time `now`. Null if no run has
   * been opened yet.
   */
  toSavedRun(shown: Pick<ClusterState, 'frame' | 'story'>, now: VirtualMs): SavedRun | null {
    return this.#recorder.toSavedRun(shown, now);
  }

  reportDeath(reason: string): void {
    // Before the first run is open there is nothing to recover, so the whole page fails.
    const isUp = this.#store.getState().phase === 'ready';
    this.#store.setState({ playing: false, ...(isUp ? { trouble: { is: 'died', reason } } : { phase: 'failed', failure: reason }) });
  }

  /** Terminates the engine, whatever it is doing, and starts a new one without a run. */
  replace(): void {
    this.switchTo(this.createClient(this.#start()), this.#start);
  }

  /**
   * Terminates the current engine and continues with `engine`. `start` is used for any later replacement, and must start the same
   * kind of engine.
   */
  switchTo(engine: EngineClient, start: () => EngineChannel): void {
    this.#engine.close();
    this.#engine = engine;
    this.#start = start;
    this.#store.setState({ trouble: null });
  }

  /** Creates a supervised client for an engine, without making it the current one. */
  createClient(line: EngineChannel): EngineClient {
    return createEngineClient(line, {
      onSilence: (beats) => {
        this.#store.setState({ trouble: beats === null ? null : { is: 'silent', seconds: (beats * WATCHDOG_TICK_INTERVAL_MS) / 1000 } });
      },
      onDeath: (reason) => {
        this.reportDeath(reason);
      },
      onProcessLost: this.#onIdleLoss,
      onLongCall: this.#onLongCall,
    });
  }
}
