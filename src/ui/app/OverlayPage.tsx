// Chooses among the overlay pages, which replace the run on screen: Explore, homework, experiments and imported logs. Their names
// are listed in state/address/historyEntry.ts.

import { useEffect, useRef } from 'react';
import { lazyComponent } from '../components/lazyComponent.tsx';
import type { OverlayPageName } from '../state/address/historyEntry.ts';
import { focusWithoutRing } from '../state/focus.ts';
import { useWords } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { screenStore } from '../state/mode.ts';
import { isPreviewOpening } from '../state/runPreview.ts';
import { uiStore } from '../state/uiStore.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { ExplorePage } from './ExplorePage.tsx';
import { HomeworkPage } from './HomeworkPage.tsx';
import { navigationStore, revealOpenedRun } from '../state/navigation.ts';

// These pages are loaded on demand, together with their texts.
const ExperimentsPage = lazyComponent(async () => (await import('./ExperimentsPage.tsx')).ExperimentsPage);
const ImportedLogsPage = lazyComponent(async () => (await import('./ImportedLogsPage.tsx')).ImportedLogsPage);

/** Closes the overlay page, unless the new run is an experiment's trial, follows an edit of the code, or appears beside imported logs. */
function closeForNewRun(): void {
  const isBesideLogs = screenStore.getState() === 'foreign' && uiStore.getState().showsRunBeside;
  const followsEdit = isPreviewOpening('editor') && navigationStore.getState().current?.phase !== 'open';
  if (!isBesideLogs && !followsEdit && !isPreviewOpening('experiment')) revealOpenedRun();
}

/**
 * Renders one of the pages that cover the simulator and pauses the run behind it. Opening another run or
 * starting a comparison closes the overlay page, unless it shows the run beside its own content.
 */
export function OverlayPage({ shows }: { shows: OverlayPageName }) {
  const page = usePage();
  const { parts } = useWords().app;
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The button that opened this page is gone, so take the focus, unless the page's content already has.
    if (root.current?.contains(document.activeElement) === false) focusWithoutRing(root.current);
    page.pause();
  }, [page, shows]);
  useEffect(() => {
    const stops = [
      page.first.store.subscribe((now, before) => now.openedAs !== before.openedAs && closeForNewRun()),
      page.store.subscribe(
        (now, before) => now.compared !== before.compared && (now.compared === null ? closeForNewRun() : revealOpenedRun()),
      ),
    ];
    return () => stops.forEach((stop) => stop());
  }, [page]);
  return (
    <div ref={root} data-over tabIndex={-1}>
      {shows === 'homework' ? (
        <HomeworkPage />
      ) : shows === 'numbers' || shows === 'foreign' ? (
        <ErrorBoundary key={shows} part={parts[shows]}>
          {shows === 'numbers' ? <ExperimentsPage /> : <ImportedLogsPage />}
        </ErrorBoundary>
      ) : (
        <ExplorePage shows={shows} />
      )}
    </div>
  );
}
