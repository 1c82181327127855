/** Calling the page as a program needs it: wait until it is idle, throw its notices, and draw only the last of many steps. */
import type { StoreApi } from 'zustand/vanilla';
import type { Page } from '../../../session/contract/page.ts';
import { whileBusy } from '../../../session/page/busy.ts';
import { frameLoop } from '../../../session/page/frameLoop.ts';
import { loadWords } from '../../state/language.tsx';
import { isIdle } from '../App.tsx';
import { noticeText } from '../noticeText.ts';

/** Waits for what the page does of its own accord, such as starting; not for the end of playing. */
export function settled({ store }: Page): Promise<void> {
  const owesNothing = (): boolean => isIdle({ ...store.getState(), playing: false });
  return new Promise((resolve) => {
    if (owesNothing()) return resolve();
    const stop = store.subscribe(() => {
      if (!owesNothing()) return;
      stop();
      resolve();
    });
  });
}

/** What the page would tell a person about why it can't be, a program is thrown. */
export async function said(page: Page, act: () => Promise<unknown>, otherwise = 'The page refused, and gave no reason.'): Promise<void> {
  const before = new Set(page.store.getState().notices.map(({ id }) => id));
  const outcome = await act();
  await settled(page);
  if (outcome !== false && outcome !== null) return;
  const notices = await loadWords('notices');
  const [why] = page.store.getState().notices.filter(({ id }) => !before.has(id));
  throw new Error(why === undefined ? otherwise : noticeText(why, notices));
}

/** A program can't be asked whether code may run, so it has said that beforehand. */
export async function answering<T>({ store }: Page, runs: boolean, act: () => Promise<T>): Promise<T> {
  const stop = store.subscribe(({ codeAwaitingConsent }) => (runs ? codeAwaitingConsent?.run() : codeAwaitingConsent?.drop()));
  try {
    return await act();
  } finally {
    stop();
  }
}

// Many steps, of which the page shows where they end: drawing each costs more than playing a hundred.

export function unseen<T>(page: Page, work: () => Promise<T>): Promise<T> {
  return whileBusy(page.store, async () => {
    frameLoop.hold(1);
    try {
      return await heardOnce(page.first.store, work);
    } finally {
      frameLoop.hold(-1);
    }
  });
}

/** Whoever listens to `store` hears of all changes in `work` as one, when it is done. Whoever asks it is told how it stands. */
export async function heardOnce<State, Result>(store: StoreApi<State>, work: () => Promise<Result>): Promise<Result> {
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
