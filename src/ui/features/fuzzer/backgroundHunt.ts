/**
 * Fuzzes the user's Raft in the background while the editor is open. The fuzzer restarts after each change to the code, pauses
 * while the tab is hidden, and stops when its budget is spent. A counterexample is replayed after each change, and stays until
 * its steps pass.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { type FuzzRunCounts, type FuzzCounterexample, type FuzzProgress, ZERO_RUN_COUNTS, addRunCounts } from '../../../fuzzer/huntFind.ts';
import { isCodeTrusted } from '../../../session/page/code/consent.ts';
import { startJob } from '../../../session/sandbox/jobs.ts';
import type { ClusterCode } from '../../../trace/run.ts';
import { type AboutText, useIsStale } from '../../state/editor/staleness.ts';
import { restage, sameFind } from './huntStore.ts';

/** The fuzzer works in rounds of a few seconds, each with its own seed, so that little work is lost when it is interrupted. */
const ROUND_EVENTS = 300_000;
const ROUNDS = 8;
/** The delay after a code change, which lets the visible run and the tests go first. */
const QUIET_MS = 700;
/** The fuzzer gives up after this many stuck rounds. One isn't enough, because on a busy machine a healthy round may be taken for stuck. */
const MOST_STUCK = 2;

/** The background fuzzer's results, together with the source code that they apply to. */
interface BackgroundState extends AboutText {
  /**
   * `checking`: the current or last fixed counterexample is being replayed with changed code. `resting`: the budget is spent, or
   * a counterexample was found.
   */
  readonly phase: 'waiting' | 'checking' | 'searching' | 'shrinking' | 'resting' | 'stuck';
  readonly evidence: FuzzRunCounts;
  readonly find: FuzzCounterexample | null;
  /** True if the counterexample was found before the last change to the code, and still fails. */
  readonly still: boolean;
  /** The previous counterexample, if a change to the code has fixed it. */
  readonly mended: FuzzCounterexample | null;
}

const fresh: BackgroundState = { text: null, phase: 'waiting', evidence: ZERO_RUN_COUNTS, find: null, still: false, mended: null };
export const backgroundStore = createStore<BackgroundState>(() => fresh);

/** Returns the background fuzzer's state. `isStale` is true if the editor's code has changed since these results. */
export function useBackground(): BackgroundState & { readonly isStale: boolean } {
  const state = useStore(backgroundStore);
  return { ...state, isStale: useIsStale(state) };
}

class BackgroundHunt {
  #name: string | null = null;
  #code: ClusterCode | null = null;
  /** The last source for which a whole round found no failure. Lines that differ from it are the first suspects for blame. */
  #clean: string | null = null;
  #round = 0;
  #rounds = 0;
  /** The totals of the rounds that have finished. */
  #evidence = ZERO_RUN_COUNTS;
  #work = new AbortController();

  constructor() {
    document.addEventListener('visibilitychange', () => {
      if (document.hidden) this.#work.abort();
      else this.#begin(0);
    });
  }

  /**
   * Sets the code to fuzz and restarts the fuzzer, or stops it if `code` is null. `name` identifies the saved source; a new name
   * clears the results. If `isUnchanged` is true, the code is still as the page provided it, so one round is enough.
   */
  follow(name: string | null, code: ClusterCode | null, isOurs: boolean): void {
    if (name === this.#name && JSON.stringify(code) === JSON.stringify(this.#code)) return;
    if (name !== null && name !== this.#name) {
      this.#name = name;
      this.#clean = null;
      backgroundStore.setState(fresh);
    }
    this.#code = code;
    [this.#round, this.#rounds, this.#evidence] = [0, isOurs ? 1 : ROUNDS, ZERO_RUN_COUNTS];
    backgroundStore.setState(({ text, find, mended }) => {
      if (code === null || code.text === text) return { phase: 'waiting', evidence: ZERO_RUN_COUNTS };
      return (find ?? mended) === null
        ? { text: code.text, phase: 'waiting', evidence: ZERO_RUN_COUNTS }
        : { phase: 'checking', evidence: ZERO_RUN_COUNTS };
    });
    this.#begin(QUIET_MS);
  }

  keepLooking(): void {
    this.#rounds = this.#round + ROUNDS;
    this.#begin(0);
  }

  #begin(afterMs: number): void {
    this.#work.abort();
    this.#work = new AbortController();
    const code = this.#code;
    if (code !== null && !document.hidden && isCodeTrusted(code.text)) void this.#hunt(code, afterMs, this.#work.signal);
  }

  async #hunt(code: ClusterCode, afterMs: number, signal: AbortSignal): Promise<void> {
    if (backgroundStore.getState().phase === 'checking') await this.#check(code, signal);
    await new Promise((resolve) => setTimeout(resolve, afterMs));
    let stuck = 0;
    while (!signal.aborted && backgroundStore.getState().find === null && this.#round < this.#rounds && stuck < MOST_STUCK) {
      const onProgress = (progress: FuzzProgress): void => this.#tell(progress);
      const order = { target: { code }, seed: this.#round + 1, budget: { events: ROUND_EVENTS }, clean: this.#clean };
      const end = await startJob('hunt', order, { signal, onProgress, queue: LANE });
      if (signal.aborted) return;
      this.#round += 1;
      if (end.is !== 'done') {
        stuck += 1;
        continue;
      }
      this.#tell(end.result);
      this.#evidence = addRunCounts(this.#evidence, end.result);
      if (end.result.counterexample === null) this.#clean = code.text;
    }
    if (!signal.aborted) backgroundStore.setState({ phase: stuck < MOST_STUCK ? 'resting' : 'stuck' });
  }

  #tell(progress: FuzzProgress): void {
    const { phase, counterexample } = progress;
    backgroundStore.setState((state) => ({
      phase: phase === 'searching' || counterexample !== null ? 'searching' : phase === 'shrinking' ? 'shrinking' : state.phase,
      evidence: addRunCounts(this.#evidence, progress),
      find: sameFind(state.find, counterexample),
      still: false,
    }));
  }

  async #check(code: ClusterCode, signal: AbortSignal): Promise<void> {
    const known = backgroundStore.getState();
    // Also replay a fixed counterexample, because a later change can break it again.
    const find = known.find ?? known.mended;
    if (find === null) return;
    const end = await startJob('findAgain', { kept: find.kept, origin: find.origin, code, clean: this.#clean }, { signal, queue: LANE });
    if (signal.aborted) return;
    const result = end.is === 'done' ? end.result : 'unknown';
    const again = result === 'unknown' ? null : result;
    // Steps that couldn't be checked to their end don't count as fixed. The search that follows will show what is wrong with the code.
    backgroundStore.setState({
      text: code.text,
      phase: 'waiting',
      find: again,
      still: again !== null && known.find !== null,
      mended: result === null ? find : null,
    });
    restage(again);
  }
}

/** A job lane of its own, so that a fuzz test started in the panel doesn't have to wait for the background fuzzer. */
const LANE = 'background hunt';

let one: BackgroundHunt | null = null;

export function backgroundHunt(): BackgroundHunt {
  return (one ??= new BackgroundHunt());
}
