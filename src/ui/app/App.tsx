/**
 * The root component. It provides the language and the `Page` object to the React tree, and keeps the document's theme and title
 * up to date. It shows a skeleton while the simulation worker starts, or an error if that fails.
 */
import { type ReactNode, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { PageController } from '../../session/contract/page.ts';
import type { PageState } from '../../session/contract/pageState.ts';
import { documentTitleFacts } from '../../session/facts/clusterFacts.ts';
import { mergeTermColorSlots } from '../../session/facts/termColorSlots.ts';
import { animationFrameLoop } from '../../session/page/animationFrameLoop.ts';
import { describesFailedImport } from '../../base/downloadError.ts';
import type { FirstRenderWords } from '../../i18n/catalogue.ts';
import { ForbiddenCommandsContext } from '../components/forbiddenCommands.ts';
import { LazyBoundary, lazyComponent } from '../components/lazyComponent.tsx';
import { useTermColors } from '../components/termColors.ts';
import { useWords, WordsProvider } from '../state/language.tsx';
import { PageProvider, useClusterState, usePage, usePageState, useGivenClusterState } from '../state/PageProvider.tsx';
import { useLayoutState, watchWindowSize } from '../state/layoutStore.ts';
import { useMode } from '../state/mode.ts';
import { ErrorBoundary, ErrorPanel } from './ErrorBoundary.tsx';
import { Shell } from './Shell.tsx';
import styles from './App.module.css';
import { useTheme } from './useTheme.ts';

/** A download may stall without an error, so after this time the page suggests a reload. */
const SLOW_START_MS = 20_000;

/** Says that the page is loading. The text appears only if that takes longer than usual. */
function BootMessage() {
  const { app: words } = useWords();
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), SLOW_START_MS);
    return () => clearTimeout(timer);
  }, []);
  return <p className={styles.late}>{isSlow ? words.stillLoading : words.loading}</p>;
}

/** Shows the outline of the layout until the first run is open, usually for about 100 ms. */
function BootSkeleton() {
  const { app: words } = useWords();
  const isWaitingForUser = usePageState((state) => state.codeAwaitingConsent !== null);
  // The first screen has no dividing lines, so its skeleton has none either.
  const bare = useLayoutState(({ everything }) => !everything);
  return (
    <main className={styles.page} aria-busy="true" data-bare={bare || undefined}>
      <h1 className="spoken">{words.name}</h1>
      <div className={styles.top} />
      <div className={styles.middle}>{!isWaitingForUser && <BootMessage />}</div>
      <div className={styles.bottom} />
    </main>
  );
}

/** Returns true if the page isn't starting, playing or waiting for work. Browser tests wait for this instead of sleeping. */
export function isPageIdle(state: Pick<PageState, 'phase' | 'playing' | 'pending'> & Partial<PageState>): boolean {
  if (state.codeAwaitingConsent) return !state.playing;
  return state.phase !== 'boot' && !state.playing && (state.pending ?? 0) === 0;
}

/**
 * Keeps the document's theme, text scale, title, term colours and idle attribute in step with the page. The parts that change
 * with every step are separate components, so that nothing else re-renders with them.
 */
function DocumentEffects() {
  useTheme();
  useLayoutEffect(watchWindowSize, []);
  return (
    <>
      <Title />
      <TermColors />
      <IdleAttribute />
    </>
  );
}

function Title(): null {
  const { app: words } = useWords();
  const phase = usePageState((state) => state.phase);
  const trouble = usePageState((state) => state.trouble);
  // Imported logs are about another cluster than the run behind them.
  const showsLogs = useMode() === 'foreign';
  const title = useClusterState(({ frame }) =>
    showsLogs ? words.logsTitle : words.documentTitle(documentTitleFacts({ phase, trouble, frame })),
  );
  useEffect(() => {
    document.title = title;
  }, [title]);
  return null;
}

function TermColors(): null {
  const { first } = usePage();
  const second = usePageState((state) => state.second);
  const ofFirst = useGivenClusterState(first, ({ frame }) => frame.termsByColor ?? []);
  const ofSecond = useGivenClusterState(second ?? first, ({ frame }) => frame.termsByColor ?? []);
  // Imported logs have their own terms and assign the colours themselves.
  const foreign = useMode() === 'foreign';
  useTermColors(foreign ? null : mergeTermColorSlots(ofFirst, ofSecond));
  return null;
}

function IdleAttribute(): null {
  const idle = usePageState(isPageIdle);
  useEffect(() => {
    const mark = () => {
      document.documentElement.dataset['idle'] = String(idle);
    };
    // Report "busy" at once, but "idle" only after the latest state has been painted.
    if (idle) return animationFrameLoop.onFrame('paint', mark);
    mark();
    return undefined;
  }, [idle]);
  return null;
}

/** Maximum characters of the engine's error in the summary. The details show all of it. */
const MAX_ERROR_LENGTH = 300;

function AppContent({ children }: { children: ReactNode }) {
  const phase = usePageState((state) => state.phase);
  const failure = usePageState((state) => state.failure);
  const { failure: words, ui } = useWords();
  const types = useClusterState(({ story }) => story?.task?.forbidden);
  const forbidden = useMemo(() => (types === undefined ? null : { types, reason: ui.forbiddenByTask }), [types, ui]);
  if (phase === 'failed') {
    const reason = escapeAndTruncate(failure?.split('\n')[0] ?? words.noReason, MAX_ERROR_LENGTH);
    const sentence = describesFailedImport(reason) ? words.missing : reason;
    return <ErrorPanel what={words.noStart} sentence={sentence} details={failure} words={words} />;
  }
  return (
    <ForbiddenCommandsContext value={forbidden}>{children ?? (phase === 'boot' ? <BootSkeleton /> : <Shell />)}</ForbiddenCommandsContext>
  );
}

const CodeConsentDialog = lazyComponent(async () => (await import('../features/editor/CodeConsentDialog.tsx')).CodeConsentDialog);

/** Asks for consent before untrusted code runs. It is mounted in every layout, even before the first run has opened. */
function CodeConsentPrompt() {
  const held = usePageState((state) => state.codeAwaitingConsent);
  return <LazyBoundary>{held !== null && <CodeConsentDialog held={held} />}</LazyBoundary>;
}

/**
 * Renders the whole application in one language. A render error shows a message, never a blank page. `children` replaces the
 * usual layouts, as in an embedded page.
 */
export function App({ page, words, children }: { page: PageController; words: FirstRenderWords; children?: ReactNode }) {
  return (
    <WordsProvider words={words}>
      <ErrorBoundary>
        <PageProvider page={page}>
          <DocumentEffects />
          <AppContent>{children}</AppContent>
          <CodeConsentPrompt />
        </PageProvider>
      </ErrorBoundary>
    </WordsProvider>
  );
}
