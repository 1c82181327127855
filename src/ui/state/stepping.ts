/** How far one step goes, and the steps themselves: for buttons, keys and playheads alike. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Page } from '../../session/contract/page.ts';
import { type Grain, grains } from '../../trace/grain.ts';
import { bringPart } from './calmParts.ts';
import { isFreePlay } from '../../session/facts/story/moments.ts';

const stepStore = createStore<{ readonly grain: Grain }>(() => ({ grain: 'auto' }));

export function useGrain(): Grain {
  return useStore(stepStore, ({ grain }) => grain);
}

export function setGrain(grain: Grain): void {
  stepStore.setState({ grain });
}

/** By the length of their steps: `auto` lies between an event and a decision. */
const byLength = [...new Set<Grain>(['event', ...grains])];

/** The next coarser (1) or finer (−1) grain; the ends stay. */
export function changeGrain(direction: -1 | 1): void {
  const grain = byLength[byLength.indexOf(stepStore.getState().grain) + direction];
  if (grain !== undefined) setGrain(grain);
}

export function stepOn(page: Page): void {
  const { grain } = stepStore.getState();
  if (grain === 'event') page.stepForward();
  else void page.stepTo(grain);
}

export function stepBack(page: Page): void {
  const state = page.first.store.getState();
  if (isFreePlay(state) && state.frame.eventCount > 0) bringPart('timeline');
  const { grain } = stepStore.getState();
  if (grain === 'event') page.stepBack();
  else page.stepBackTo(grain);
}
