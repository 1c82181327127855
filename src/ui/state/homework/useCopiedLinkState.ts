// Holds the state that decides whether a student's answer link is on show.

import { useState } from 'react';
import { useUiState } from '../uiStore.ts';

/**
 * Like `useState`, but returns to null when the Share dialog opens. That dialog copies its own link, which isn't an answer, so a
 * student who still saw "Copied" would send the wrong one.
 */
export function useCopiedLinkState<State>(): readonly [State | null, (state: State | null) => void] {
  const [state, setState] = useState<State | null>(null);
  const isSharing = useUiState(({ dialog }) => dialog === 'share');
  if (isSharing && state !== null) setState(null);
  return [state, setState];
}
