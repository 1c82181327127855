import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef } from 'react';
import { escapeAndTruncate } from '../../base/quote.ts';
import type { Page } from '../../session/contract/page.ts';
import type { PageState, ThemeChoice } from '../../session/contract/pageState.ts';
import { documentTitleFacts } from '../../session/facts/clusterFacts.ts';
import { mergeTermColorSlots } from '../../session/facts/colouredTerms.ts';
import { frameLoop } from '../../session/page/frameLoop.ts';
import { deviceStorage } from '../../session/page/storage/deviceStorage.ts';
import type { FirstWords } from '../../i18n/catalogue.ts';
import { ForbiddenCommands } from '../components/forbidden.ts';
import { Late, lazyPart } from '../components/lazyPart.tsx';
import { useTermColours } from '../components/termInk.ts';
import { useWords, WordsProvider } from '../state/language.tsx';
import { PageProvider, useClusterState, usePage, usePageState, useStateOf } from '../state/PageProvider.tsx';
import { useMediaQuery, useRoom, watchWindow } from '../state/roomStore.ts';
import { useUi } from '../state/uiStore.ts';
import { ErrorBoundary, Failure } from './ErrorBoundary.tsx';
import { Shell } from './Shell.tsx';
import styles from './App.module.css';

/** The page's lines while the workers start (a tenth of a second as a rule); words only when it takes longer. */
function BootSkeleton() {
  const { app: words } = useWords();
  // The calm page's first screen has none.
  const bare = useRoom(({ everything, layout }) => !everything && layout !== 'mobile');
  return (
    <main className={styles.page} aria-busy="true" data-bare={bare || undefined}>
      <h1 className="spoken">{words.name}</h1>
      <div className={styles.top} />
      <div className={styles.middle}>
        <p className={styles.late}>{words.starting}</p>
      </div>
      <div className={styles.bottom} />
    </main>
  );
}

/** Nothing is under way: browser tests wait for this instead of sleeping. */
export function isIdle(state: Pick<PageState, 'phase' | 'playing' | 'pending'> & Partial<PageState>): boolean {
  if (state.codeAwaitingConsent) return !state.playing;
  return state.phase !== 'boot' && !state.playing && (state.pending ?? 0) === 0;
}

// What the page says outside of React's tree: theme, colours of terms, title, and whether it is idle.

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
function DocumentMarks() {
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
  const title = useClusterState(({ frame }) => words.documentTitle(documentTitleFacts({ phase, trouble, frame })));
  useEffect(() => {
    document.title = title;
  }, [title]);
  return null;
}

function ColoursOfTerms(): null {
  const { first } = usePage();
  const second = usePageState((state) => state.second);
  const ofFirst = useStateOf(first, ({ frame }) => frame.termsByColor ?? []);
  const ofSecond = useStateOf(second ?? first, ({ frame }) => frame.termsByColor ?? []);
  // Another system's logs have terms of their own.
  const foreign = useUi((state) => state.over === 'foreign');
  useTermColours(foreign ? null : mergeTermColorSlots(ofFirst, ofSecond));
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

/** Most characters of why the engine stopped; the details have all of it. */
const SENTENCE_MAX = 300;

function Whole({ children }: { children: ReactNode }) {
  const phase = usePageState((state) => state.phase);
  const failure = usePageState((state) => state.failure);
  const { failure: words, ui } = useWords();
  const types = useClusterState(({ story }) => story?.task?.forbidden);
  const forbidden = useMemo(() => (types === undefined ? null : { types, reason: ui.forbiddenByTask }), [types, ui]);
  if (phase === 'failed') {
    const sentence = escapeAndTruncate(failure?.split('\n')[0] ?? words.noReason, SENTENCE_MAX);
    return <Failure what={words.engine} sentence={sentence} details={failure} words={words} />;
  }
  return <ForbiddenCommands value={forbidden}>{children ?? (phase === 'boot' ? <BootSkeleton /> : <Shell />)}</ForbiddenCommands>;
}

const HeldText = lazyPart(async () => (await import('../features/editor/HeldText.tsx')).CodeConsentDialog);

/** Code from outside waits for a click on every kind of page, also before the first run is there. */
function Held() {
  const held = usePageState((state) => state.codeAwaitingConsent);
  return <Late>{held !== null && <HeldText held={held} />}</Late>;
}

/** All that is seen, in one language. A thrown render ends in a sentence, never in a blank page. `children`: in place of the usual layouts. */
export function App({ page, words, children }: { page: Page; words: FirstWords; children?: ReactNode }) {
  return (
    <WordsProvider words={words}>
      <ErrorBoundary>
        <PageProvider page={page}>
          <DocumentMarks />
          <Whole>{children}</Whole>
          <Held />
        </PageProvider>
      </ErrorBoundary>
    </WordsProvider>
  );
}
