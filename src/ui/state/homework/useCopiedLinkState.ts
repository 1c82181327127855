// Holds the state that decides whether a student's answer link is on show.

import { useLayoutEffect, useState } from 'react';
import { createSessionStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import { parseJsonOrNull } from '../persistentStore.ts';
import { useUiState } from '../uiStore.ts';

/**
 * Like `useState`, but saved as JSON under `key` until the tab is closed. `key` must not change while the component is mounted.
 * `isNew` is false for a restored state, whose link must not overwrite the clipboard.
 *
 * The state returns to null when the Share dialog opens. That dialog copies its own link, which isn't an answer, so a student who
 * still saw "Copied" would send the wrong one.
 */
export function useCopiedLinkState<State>(
  key: string,
): readonly [state: State | null, setState: (state: State | null) => void, isNew: boolean] {
  const [storage] = useState(() => createSessionStorageItem(`handedIn.${key}`));
  const [restored] = useState(() => parseJsonOrNull(storage.read()) as State | null);
  const [state, setState] = useState(restored);
  // Save before the link is shown, because a reload can come before a passive effect.
  useLayoutEffect(() => void storage.write(JSON.stringify(state)), [storage, state]);
  const isSharing = useUiState(({ dialog }) => dialog === 'share');
  if (isSharing && state !== null) setState(null);
  return [state, setState, state !== restored];
}
