/**
 * Fuzzes the user's Raft in the background while the editor is open. The fuzzer restarts after each change to the code, pauses
 * while the tab is hidden, and stops when its budget is spent. A counterexample is replayed after each change, and stays until
 * its steps pass.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import {
  type FuzzRunCounts,
  type FuzzCounterexample,
  type FuzzProgress,
  ZERO_FUZZ_RUN_COUNTS,
  sumFuzzRunCounts,
} from '../../../fuzzer/fuzzTypes.ts';
import { isCodeTrusted } from '../../../session/page/code/consent.ts';
import { startJob } from '../../../session/sandbox/jobs.ts';
import type { SandboxFailure } from '../../../session/sandbox/sandboxThread.ts';
import type { ClusterUserCode } from '../../../trace/run.ts';
import { type ResultWithGradedCode, useIsResultStale } from '../../state/editor/staleness.ts';
import { updateShownCounterexample, reuseIfSameCounterexample } from './fuzzStore.ts';

/** The fuzzer works in rounds of a few seconds, each with its own seed, so that little work is lost when it is interrupted. */
const ROUND_EVENTS = 300_000;
const ROUNDS = 8;
/** The delay after a code change, which lets the visible run and the tests go first. */
const START_DELAY_MS = 700;
/** The fuzzer gives up after this many rounds that hung or failed. One isn't enough, because on a busy machine a healthy round may be taken for stuck. */
const MAX_FAILED_ROUNDS = 2;

/** The background fuzzer's results, together with the source code that they apply to. */
interface BackgroundFuzzState extends ResultWithGradedCode {
  /**
   * `checking`: the current or last fixed counterexample is being replayed with changed code. `resting`: the budget is spent, or
   * a counterexample was found. `stopped`: the fuzzer gave up, and `failure` says why.
   */
  readonly phase: 'waiting' | 'checking' | 'searching' | 'shrinking' | 'resting' | 'stopped';
  readonly failure: SandboxFailure | null;
  readonly runCounts: FuzzRunCounts;
  readonly counterexample: FuzzCounterexample | null;
  /** True if the counterexample was found before the last change to the code, and still fails. */
  readonly stillFails: boolean;
  /** The previous counterexample, if a change to the code has fixed it. */
  readonly fixed: FuzzCounterexample | null;
}

const initialState: BackgroundFuzzState = {
  text: null,
  phase: 'waiting',
  failure: null,
  runCounts: ZERO_FUZZ_RUN_COUNTS,
  counterexample: null,
  stillFails: false,
  fixed: null,
};
export const backgroundFuzzStore = createStore<BackgroundFuzzState>(() => initialState);

/** Returns the background fuzzer's state. `isStale` is true if the editor's code has changed since these results. */
export function useBackgroundFuzz(): BackgroundFuzzState & { readonly isStale: boolean } {
  const state = useStore(backgroundFuzzStore);
  return { ...state, isStale: useIsResultStale(state) };
}

class BackgroundFuzzer {
  #name: string | null = null;
  #code: ClusterUserCode | null = null;
  /** The last source for which a whole round found no failure. Lines that differ from it are the first suspects for blame. */
  #lastPassingSource: string | null = null;
  #round = 0;
  #rounds = 0;
  /** The totals of the rounds that have finished. */
  #runCounts = ZERO_FUZZ_RUN_COUNTS;
  #controller = new AbortController();

  constructor() {
    document.addEventListener('visibilitychange', () => {
      if (document.hidden) this.#controller.abort();
      else this.#restart(0);
    });
  }

  /**
   * Sets the code to fuzz and restarts the fuzzer, or stops it if `code` is null. `name` identifies the saved source; a new name
   * clears the results. If `isUnchanged` is true, the code is still as the page provided it, so one round is enough.
   */
  setCode(name: string | null, code: ClusterUserCode | null, isUnchanged: boolean): void {
    if (name === this.#name && JSON.stringify(code) === JSON.stringify(this.#code)) return;
    if (name !== null && name !== this.#name) {
      this.#name = name;
      this.#lastPassingSource = null;
      backgroundFuzzStore.setState(initialState);
    }
    this.#code = code;
    [this.#round, this.#rounds, this.#runCounts] = [0, isUnchanged ? 1 : ROUNDS, ZERO_FUZZ_RUN_COUNTS];
    backgroundFuzzStore.setState(({ text, counterexample, fixed }) => {
      if (code === null || code.text === text) return { phase: 'waiting', runCounts: ZERO_FUZZ_RUN_COUNTS };
      return (counterexample ?? fixed) === null
        ? { text: code.text, phase: 'waiting', runCounts: ZERO_FUZZ_RUN_COUNTS }
        : { phase: 'checking', runCounts: ZERO_FUZZ_RUN_COUNTS };
    });
    this.#restart(START_DELAY_MS);
  }

  keepLooking(): void {
    this.#rounds = this.#round + ROUNDS;
    this.#restart(0);
  }

  #restart(afterMs: number): void {
    this.#controller.abort();
    this.#controller = new AbortController();
    const code = this.#code;
    if (code !== null && !document.hidden && isCodeTrusted(code.text)) void this.#fuzz(code, afterMs, this.#controller.signal);
  }

  async #fuzz(code: ClusterUserCode, afterMs: number, signal: AbortSignal): Promise<void> {
    if (backgroundFuzzStore.getState().phase === 'checking') await this.#recheck(code, signal);
    await new Promise((resolve) => setTimeout(resolve, afterMs));
    const failures: SandboxFailure[] = [];
    while (
      !signal.aborted &&
      backgroundFuzzStore.getState().counterexample === null &&
      this.#round < this.#rounds &&
      failures.length < MAX_FAILED_ROUNDS
    ) {
      const onProgress = (progress: FuzzProgress): void => this.#publishProgress(progress);
      const order = { target: { code }, seed: this.#round + 1, budget: { events: ROUND_EVENTS }, clean: this.#lastPassingSource };
      const end = await startJob('hunt', order, { signal, onProgress, queue: LANE });
      if (signal.aborted || end.is === 'cancelled') return;
      this.#round += 1;
      if (end.is !== 'done') {
        failures.push(end);
        // A failed round has tested nothing, so another takes its place.
        this.#rounds += 1;
        continue;
      }
      this.#publishProgress(end.result);
      this.#runCounts = sumFuzzRunCounts(this.#runCounts, end.result);
      if (end.result.counterexample === null) this.#lastPassingSource = code.text;
    }
    const failure = failures[MAX_FAILED_ROUNDS - 1] ?? null;
    if (!signal.aborted) backgroundFuzzStore.setState({ phase: failure === null ? 'resting' : 'stopped', failure });
  }

  #publishProgress(progress: FuzzProgress): void {
    const { phase, counterexample } = progress;
    backgroundFuzzStore.setState((state) => ({
      phase: phase === 'searching' || counterexample !== null ? 'searching' : phase === 'shrinking' ? 'shrinking' : state.phase,
      runCounts: sumFuzzRunCounts(this.#runCounts, progress),
      counterexample: reuseIfSameCounterexample(state.counterexample, counterexample),
      stillFails: false,
    }));
  }

  async #recheck(code: ClusterUserCode, signal: AbortSignal): Promise<void> {
    const known = backgroundFuzzStore.getState();
    // Also replay a fixed counterexample, because a later change can break it again.
    const counterexample = known.counterexample ?? known.fixed;
    if (counterexample === null) return;
    const end = await startJob(
      'findAgain',
      { kept: counterexample.kept, origin: counterexample.origin, code, clean: this.#lastPassingSource },
      { signal, queue: LANE },
    );
    if (signal.aborted) return;
    const result = end.is === 'done' ? end.result : 'unknown';
    const rechecked = result === 'unknown' ? null : result;
    // Steps that couldn't be checked to their end don't count as fixed. The search that follows will show what is wrong with the code.
    backgroundFuzzStore.setState({
      text: code.text,
      phase: 'waiting',
      counterexample: rechecked,
      stillFails: rechecked !== null && known.counterexample !== null,
      fixed: result === null ? counterexample : null,
    });
    updateShownCounterexample(rechecked);
  }
}

/** A job lane of its own, so that a fuzz test started in the panel doesn't have to wait for the background fuzzer. */
const LANE = 'background hunt';

let instance: BackgroundFuzzer | null = null;

export function getBackgroundFuzzer(): BackgroundFuzzer {
  return (instance ??= new BackgroundFuzzer());
}
