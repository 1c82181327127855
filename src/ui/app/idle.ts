import type { PageState } from '../../session/contract/pageState.ts';

/** Nothing is under way: browser tests wait for this instead of sleeping. */
export function isIdle(state: Pick<PageState, 'phase' | 'playing' | 'pending'> & Partial<PageState>): boolean {
  if (state.heldCode) return !state.playing;
  return state.phase !== 'boot' && !state.playing && (state.pending ?? 0) === 0;
}
