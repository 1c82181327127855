/** What the page says outside of React's tree: theme, colours of terms, title, and whether it is idle. */
import { useEffect, useLayoutEffect, useRef } from 'react';
import type { ThemeChoice } from '../../session/contract/pageState.ts';
import { colouredForBoth } from '../../session/facts/colouredTerms.ts';
import { documentTitle } from '../../session/facts/documentTitle.ts';
import { frameLoop } from '../../session/page/frameLoop.ts';
import { deviceStorage } from '../../session/page/keeping/deviceStorage.ts';
import { useTermColours } from '../components/useTermColours.ts';
import { usePage } from '../state/PageProvider.tsx';
import { watchWindow } from '../state/roomStore.ts';
import { useUi } from '../state/uiStore.ts';
import { useClusterState, useStateOf } from '../state/useClusterState.ts';
import { useMediaQuery } from '../state/useMediaQuery.ts';
import { usePageState } from '../state/usePageState.ts';
import { useWords } from '../state/WordsProvider.tsx';
import { isIdle } from './idle.ts';

function useTheme(): void {
  const page = usePage();
  const choice = usePageState((state) => state.theme);
  const systemIsDark = useMediaQuery('(prefers-color-scheme: dark)');
  const recalled = useRef(false);
  useLayoutEffect(() => {
    // Before the first paint the remembered choice wins; from then on every choice is remembered.
    if (!recalled.current) {
      recalled.current = true;
      const remembered = rememberedTheme();
      if (choice === 'system' && remembered !== choice) {
        page.setTheme(remembered);
        applyTheme(remembered, systemIsDark);
        return;
      }
    }
    rememberTheme(choice);
    applyTheme(choice, systemIsDark);
  }, [page, choice, systemIsDark]);
}

/** Theme, size of type, document title and the idle mark, kept in step with the page. Components of their own: they change with every step, and nothing else has to be drawn again for them. */
export function DocumentMarks() {
  useTheme();
  useLayoutEffect(watchWindow, []);
  return (
    <>
      <Title />
      <ColoursOfTerms />
      <IdleMark />
    </>
  );
}

function Title(): null {
  const { app: words } = useWords();
  const phase = usePageState((state) => state.phase);
  const trouble = usePageState((state) => state.trouble);
  const title = useClusterState(({ frame }) => words.documentTitle(documentTitle({ phase, trouble, frame })));
  useEffect(() => {
    document.title = title;
  }, [title]);
  return null;
}

function ColoursOfTerms(): null {
  const { first } = usePage();
  const second = usePageState((state) => state.second);
  const ofFirst = useStateOf(first, ({ frame }) => frame.colouredTerms ?? []);
  const ofSecond = useStateOf(second ?? first, ({ frame }) => frame.colouredTerms ?? []);
  // Another system's logs have terms of their own.
  const foreign = useUi((state) => state.over === 'foreign');
  useTermColours(foreign ? null : colouredForBoth(ofFirst, ofSecond));
  return null;
}

function IdleMark(): null {
  const idle = usePageState(isIdle);
  useEffect(() => {
    const mark = () => {
      document.documentElement.dataset['idle'] = String(idle);
    };
    // Idle is said when what came last is drawn, busy at once.
    if (idle) return frameLoop.onFrame('paint', mark);
    mark();
    return undefined;
  }, [idle]);
  return null;
}

// The theme choice in the browser's storage, and on the document.

const storage = deviceStorage('theme');

/** The remembered choice; `system` when there is none, or storage is forbidden. */
function rememberedTheme(): ThemeChoice {
  const stored = storage.read();
  return stored === 'light' || stored === 'dark' ? stored : 'system';
}

function rememberTheme(choice: ThemeChoice): void {
  storage.write(choice);
}

/** Puts the choice in force. */
function applyTheme(choice: ThemeChoice, systemIsDark: boolean): void {
  const dark = choice === 'dark' || (choice === 'system' && systemIsDark);
  const page = document.documentElement;
  page.dataset['theme'] = dark ? 'dark' : 'light';
  // What the browser draws around the page.
  const colour = getComputedStyle(page).getPropertyValue('--bg');
  for (const meta of document.querySelectorAll<HTMLMetaElement>('[name=theme-color]')) meta.content = colour;
}
