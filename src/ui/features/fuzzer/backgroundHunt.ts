/**
 * The hunt that goes on while somebody reads or writes their Raft. It starts again with each change, rests while the tab
 * is hidden, and ends after its budget. A find stays until its steps break nothing any more.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { type HuntEvidence, type HuntFind, type HuntProgress, NO_EVIDENCE, sumOfEvidence } from '../../../fuzzer/huntFind.ts';
import { isTrusted } from '../../../session/page/code/consent.ts';
import { startJob } from '../../../session/sandbox/jobs.ts';
import type { ClusterCode } from '../../../trace/run.ts';
import { type AboutText, useIsStale } from '../../state/editor/staleness.ts';
import { restage, sameFind } from './huntStore.ts';

/** The hunt goes in rounds, each with a seed of its own, so that little is lost when it has to rest. A round takes some seconds. */
const ROUND_EVENTS = 300_000;
const ROUNDS = 8;
/** After a change, the run on show and the tests come first. */
const QUIET_MS = 700;
/** On a busy machine even a run that would have ended may be taken for stuck. */
const MOST_STUCK = 2;

/** `text`: what `evidence`, `find` and `mended` are true of. */
interface BackgroundState extends AboutText {
  /** `checking`: the steps of the find, or of the mended one, run with a changed text. `resting`: the budget is used up, or something is found. */
  readonly phase: 'waiting' | 'checking' | 'searching' | 'shrinking' | 'resting' | 'stuck';
  readonly evidence: HuntEvidence;
  readonly find: HuntFind | null;
  /** The find is older than the last change. */
  readonly still: boolean;
  /** The last find, if a change has mended it. */
  readonly mended: HuntFind | null;
}

const fresh: BackgroundState = { text: null, phase: 'waiting', evidence: NO_EVIDENCE, find: null, still: false, mended: null };
export const backgroundStore = createStore<BackgroundState>(() => fresh);

export function useBackground(): BackgroundState & { readonly isStale: boolean } {
  const state = useStore(backgroundStore);
  return { ...state, isStale: useIsStale(state) };
}

class BackgroundHunt {
  #name: string | null = null;
  #code: ClusterCode | null = null;
  /** The last text in which a whole round found nothing. What differs from it is the first suspect. */
  #clean: string | null = null;
  #round = 0;
  #rounds = 0;
  /** Of the rounds that have ended. */
  #evidence = NO_EVIDENCE;
  #work = new AbortController();

  constructor() {
    document.addEventListener('visibilitychange', () => {
      if (document.hidden) this.#work.abort();
      else this.#begin(0);
    });
  }

  /** `name`: of the kept text. `isOurs`: it's as the page gave it, so a short look will do. Null: nothing is to be hunted now. */
  follow(name: string | null, code: ClusterCode | null, isOurs: boolean): void {
    if (name === this.#name && JSON.stringify(code) === JSON.stringify(this.#code)) return;
    if (name !== null && name !== this.#name) {
      this.#name = name;
      this.#clean = null;
      backgroundStore.setState(fresh);
    }
    this.#code = code;
    [this.#round, this.#rounds, this.#evidence] = [0, isOurs ? 1 : ROUNDS, NO_EVIDENCE];
    backgroundStore.setState(({ text, find, mended }) => {
      if (code === null || code.text === text) return { phase: 'waiting', evidence: NO_EVIDENCE };
      return (find ?? mended) === null
        ? { text: code.text, phase: 'waiting', evidence: NO_EVIDENCE }
        : { phase: 'checking', evidence: NO_EVIDENCE };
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
    if (code !== null && !document.hidden && isTrusted(code.text)) void this.#hunt(code, afterMs, this.#work.signal);
  }

  async #hunt(code: ClusterCode, afterMs: number, signal: AbortSignal): Promise<void> {
    if (backgroundStore.getState().phase === 'checking') await this.#check(code, signal);
    await new Promise((resolve) => setTimeout(resolve, afterMs));
    let stuck = 0;
    while (!signal.aborted && backgroundStore.getState().find === null && this.#round < this.#rounds && stuck < MOST_STUCK) {
      const onProgress = (progress: HuntProgress): void => this.#tell(progress);
      const order = { target: { code }, seed: this.#round + 1, budget: { events: ROUND_EVENTS }, clean: this.#clean };
      const end = await startJob('hunt', order, { signal, onProgress, lane: LANE });
      if (signal.aborted) return;
      this.#round += 1;
      if (end.is !== 'done') {
        stuck += 1;
        continue;
      }
      this.#tell(end.result);
      this.#evidence = sumOfEvidence(this.#evidence, end.result);
      if (end.result.find === null) this.#clean = code.text;
    }
    if (!signal.aborted) backgroundStore.setState({ phase: stuck < MOST_STUCK ? 'resting' : 'stuck' });
  }

  #tell(progress: HuntProgress): void {
    const { phase, find } = progress;
    backgroundStore.setState((state) => ({
      phase: phase === 'searching' || find !== null ? 'searching' : phase === 'shrinking' ? 'shrinking' : state.phase,
      evidence: sumOfEvidence(this.#evidence, progress),
      find: sameFind(state.find, find),
      still: false,
    }));
  }

  async #check(code: ClusterCode, signal: AbortSignal): Promise<void> {
    const known = backgroundStore.getState();
    // A later change can break again what an earlier one has mended.
    const find = known.find ?? known.mended;
    if (find === null) return;
    const end = await startJob('findAgain', { kept: find.kept, origin: find.origin, code, clean: this.#clean }, { signal, lane: LANE });
    if (signal.aborted) return;
    const result = end.is === 'done' ? end.result : 'unknown';
    const again = result === 'unknown' ? null : result;
    // Steps that weren't checked to their end don't count as fixed. The hunt will tell what is wrong with the text.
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

/** Not that of the panel's hunt, which would have to wait for this one. */
const LANE = 'background hunt';

let one: BackgroundHunt | null = null;

export function backgroundHunt(): BackgroundHunt {
  return (one ??= new BackgroundHunt());
}
