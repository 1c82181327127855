/**
 * Adapts the page's interactive API for browser tests that drive the page: waits until the page is idle, turns notices (toasts)
 * into exceptions, answers prompts for consent to run code, and skips rendering during long sequences of steps.
 */
import type { StoreApi } from 'zustand/vanilla';
import type { PageController } from '../../../session/contract/page.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { animationFrameLoop } from '../../../session/page/animationFrameLoop.ts';
import { loadWords } from '../../state/language.tsx';
import { isPageIdle } from '../App.tsx';
import { noticeText } from '../../components/noticeText.ts';

/** Resolves when the page has finished starting and has no pending work. It doesn't wait for playback to stop. */
export function waitUntilIdle({ store }: PageController): Promise<void> {
  const hasNoPendingWork = (): boolean => isPageIdle({ ...store.getState(), playing: false });
  return new Promise((resolve) => {
    if (hasNoPendingWork()) return resolve();
    const stop = store.subscribe(() => {
      if (!hasNoPendingWork()) return;
      stop();
      resolve();
    });
  });
}

/**
 * Runs `act` and waits until the page is idle. If `act` returns false or null, throws the first notice (pop-up message) that the
 * page showed meanwhile, or `otherwise` if there was none.
 */
export async function runThrowingIfRefused(
  page: PageController,
  act: () => Promise<unknown>,
  otherwise = 'The page refused, and gave no reason.',
): Promise<void> {
  const before = new Set(page.store.getState().notices.map(({ id }) => id));
  const outcome = await act();
  await waitUntilIdle(page);
  if (outcome !== false && outcome !== null) return;
  const notices = await loadWords('notices');
  const [why] = page.store.getState().notices.filter(({ id }) => !before.has(id));
  throw new Error(why === undefined ? otherwise : noticeText(why, notices));
}

/** Runs `act` and answers any prompt for consent to run user code: accepts it if `runs` is true, and declines it otherwise. */
export async function withConsentPromptAnswered<T>({ store }: PageController, runs: boolean, act: () => Promise<T>): Promise<T> {
  let declined = 0;
  const stop = store.subscribe(({ codeAwaitingConsent }) => {
    if (runs || codeAwaitingConsent === null) return codeAwaitingConsent?.run();
    declined += 1;
    codeAwaitingConsent.drop();
  });
  try {
    return await act();
  } catch (error) {
    if (declined === 0 || !(error instanceof Error)) throw error;
    throw new Error(`${error.message} To run it, use open({ link, runCode: true }).`, { cause: error });
  } finally {
    stop();
  }
}

/** Runs `work` and renders only its final state. Rendering one step costs more than simulating a hundred. */
export function withoutRendering<T>(page: PageController, work: () => Promise<T>): Promise<T> {
  return runAsPendingOperation(page.store, async () => {
    animationFrameLoop.hold(1);
    try {
      return await batchStoreUpdates(page.first.store, work);
    } finally {
      animationFrameLoop.hold(-1);
    }
  });
}

/**
 * Runs `work` and notifies the subscribers of `store` only once, at the end. In the meantime, `getState()` still returns the
 * latest state.
 */
export async function batchStoreUpdates<State, Result>(store: StoreApi<State>, work: () => Promise<Result>): Promise<Result> {
  const { getState, setState } = store;
  let state = getState();
  store.getState = () => state;
  store.setState = (change: State | Partial<State> | ((state: State) => State | Partial<State>)) => {
    const changed = typeof change === 'function' ? (change as (state: State) => State | Partial<State>)(state) : change;
    state = { ...state, ...changed };
  };
  try {
    return await work();
  } finally {
    Object.assign(store, { getState, setState });
    if (state !== getState()) setState(state, true);
  }
}
