/** Applies the light or dark theme to the document, and saves the user's choice in the browser. */
import { useLayoutEffect, useRef } from 'react';
import type { ThemeChoice } from '../../session/contract/pageState.ts';
import { createLocalStorageItem } from '../../session/page/storage/deviceStorage.ts';
import { usePage, usePageState } from '../state/PageProvider.tsx';
import { useMediaQuery } from '../state/layoutStore.ts';

/** Keeps the document's theme in step with the user's choice and the system's setting. */
export function useTheme(): void {
  const page = usePage();
  const choice = usePageState((state) => state.theme);
  const systemIsDark = useMediaQuery('(prefers-color-scheme: dark)');
  // High-contrast mode sets the background, so only the system's theme is visible on it.
  const isForced = useMediaQuery('(forced-colors: active)');
  const recalled = useRef(false);
  useLayoutEffect(() => {
    // Before the first paint, restore the saved theme. After that, save every change.
    if (!recalled.current) {
      recalled.current = true;
      const remembered = loadTheme();
      if (choice === 'system' && remembered !== choice) {
        page.setTheme(remembered);
        applyTheme(isForced ? 'system' : remembered, systemIsDark);
        return;
      }
    }
    saveTheme(choice);
    applyTheme(isForced ? 'system' : choice, systemIsDark);
  }, [page, choice, systemIsDark, isForced]);
}

/** The theme choice is saved in the browser's storage. */
const storage = createLocalStorageItem('theme');

/** Returns the saved theme, or `system` if none is saved or storage is unavailable. */
function loadTheme(): ThemeChoice {
  const stored = storage.read();
  return stored === 'light' || stored === 'dark' ? stored : 'system';
}

function saveTheme(choice: ThemeChoice): void {
  storage.write(choice);
}

/** Sets the theme on the document. */
function applyTheme(choice: ThemeChoice, systemIsDark: boolean): void {
  const dark = choice === 'dark' || (choice === 'system' && systemIsDark);
  const page = document.documentElement;
  page.dataset['theme'] = dark ? 'dark' : 'light';
  // `theme-color` colours the browser's own toolbars.
  const colour = getComputedStyle(page).getPropertyValue('--bg');
  for (const meta of document.querySelectorAll<HTMLMetaElement>('[name=theme-color]')) meta.content = colour;
}
