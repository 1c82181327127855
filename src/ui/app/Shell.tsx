import { Activity, Suspense, useEffect } from 'react';
import { Fetching } from '../components/Fetching.tsx';
import { Late } from '../components/Late.tsx';
import { keepBookmarks } from '../state/bookmarks.ts';
import { usePage } from '../state/PageProvider.tsx';
import { useLayout, useRoom } from '../state/roomStore.ts';
import { useUi } from '../state/uiStore.ts';
import { useClusterState } from '../state/useClusterState.ts';
import { usePageState } from '../state/usePageState.ts';
import { useWords } from '../state/WordsProvider.tsx';
import { CalmLayout } from './calm/CalmLayout.tsx';
import { Dialogs } from './Dialogs.tsx';
import { DropZone } from './DropZone.tsx';
import { EngineTrouble } from './EngineTrouble.tsx';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { followRuns, followVersions, Handout, Notices, preloadParts, Presenter, WorkStrip, WriteFrame } from './lazyParts.ts';
import { MobileLayout, OverRunPage, WideLayout } from './layouts.ts';
import { panels } from './panels.ts';
import { useKeyboard } from './useKeyboard.ts';
import { useUncaughtErrors } from './useUncaughtErrors.ts';

/** The page once the cluster runs: one of its layouts or the library, and what floats above each. */
export function Shell() {
  const page = usePage();
  const layout = useLayout();
  const over = useUi((state) => state.over);
  const presenting = useRoom((state) => state.presenting);
  // Two clusters need the whole page.
  const compared = usePageState((state) => state.second !== null);
  const calm = useRoom((state) => !state.everything) && !compared;
  const hasCode = useClusterState(({ setup }) => setup.cluster.code !== undefined);
  const words = useWords();
  useKeyboard();
  useUncaughtErrors();
  useEffect(() => preloadParts(words), [words]);
  useEffect(() => keepBookmarks(page), [page]);
  useEffect(() => followRuns(page), [page]);
  useEffect(() => followVersions(page), [page]);
  return (
    <DropZone>
      <Suspense fallback={<Fetching />}>{over !== null && <OverRunPage shows={over} panels={panels} />}</Suspense>
      {presenting && (
        <ErrorBoundary part={words.app.parts.presentation}>
          <Late>
            <Presenter panels={panels} />
          </Late>
        </ErrorBoundary>
      )}
      {/* What was typed, opened and scrolled is there again afterwards. */}
      <Activity mode={over !== null || presenting ? 'hidden' : 'visible'}>
        <Suspense fallback={<Fetching />}>
          {hasCode && !compared ? (
            <WriteFrame layout={layout} />
          ) : layout === 'mobile' ? (
            <MobileLayout />
          ) : calm ? (
            <CalmLayout layout={layout} panels={panels} />
          ) : (
            <WideLayout layout={layout} />
          )}
        </Suspense>
      </Activity>
      <Suspense>
        <Notices />
      </Suspense>
      <Late>
        <Handout />
      </Late>
      <EngineTrouble />
      <Late>
        <WorkStrip />
      </Late>
      <ErrorBoundary part={words.app.parts.window}>
        <Dialogs />
      </ErrorBoundary>
    </DropZone>
  );
}
