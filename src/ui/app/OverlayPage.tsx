// Lists the overlay pages, which replace the run on screen (library, course, imported logs, homework and experiments), and
// renders the frame around them.

import { type ComponentType, Suspense, useEffect, useRef } from 'react';
import { Button } from '../components/Button.tsx';
import { LazyBoundary, lazyComponent } from '../components/lazyComponent.tsx';
import { InvariantsStatusBadge } from '../features/invariants/InvariantsStatusBadge.tsx';
import { useRunFiles } from './useRunFiles.ts';
import { MobilePlaybackBar } from '../features/transport/PlaybackBar.tsx';
import type { OverlayPageName } from '../state/address/historyEntry.ts';
import { focusWithoutRing } from '../state/focus.ts';
import { useWords } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { useLayoutBreakpoint } from '../state/layoutStore.ts';
import { screenStore, showOverlayPage } from '../state/mode.ts';
import { isPreviewOpening } from '../state/runPreview.ts';
import { uiStore } from '../state/uiStore.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import type { SimulationBesidePageProps } from './ImportedLogsPage.tsx';
import type { PanelDefinition } from './panel.ts';
import { TopBar } from './TopBar.tsx';
import styles from './OverlayPage.module.css';

/** Closes the overlay page, unless the new run is an experiment's trial or appears beside imported logs. */
function closeForNewRun(): void {
  const isBesideLogs = screenStore.getState() === 'foreign' && uiStore.getState().showsRunBeside;
  if (!isBesideLogs && !isPreviewOpening('experiment')) showOverlayPage(null);
}

/**
 * Renders one of the pages that cover the simulator (`overlayPages`) and pauses the run behind it. Opening another run or
 * starting a comparison closes the overlay page, unless it shows the run beside its own content.
 */
export function OverlayPage({ shows, panels }: { shows: OverlayPageName; panels: readonly PanelDefinition[] }) {
  const page = usePage();
  const layout = useLayoutBreakpoint();
  const words = useWords();
  const files = useRunFiles();
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The button that opened this page is hidden with the run, so take the focus, unless the page's content already has.
    if (root.current?.contains(document.activeElement) === false) focusWithoutRing(root.current);
    page.pause();
    const stops = [
      page.first.store.subscribe((now, before) => now.setup !== before.setup && closeForNewRun()),
      page.store.subscribe(
        (now, before) => now.second !== before.second && (now.second === null ? closeForNewRun() : showOverlayPage(null)),
      ),
    ];
    return () => stops.forEach((stop) => stop());
  }, [page]);
  const { View, Bar } = overlayPages[shows];
  const bar =
    Bar === undefined ? null : (
      <LazyBoundary>
        <Bar short={layout === 'mobile'} />
      </LazyBoundary>
    );
  return (
    <div ref={root} className={styles.page} data-over tabIndex={-1}>
      {layout === 'mobile' ? (
        <header className={styles.header}>
          <h1 className={bar === null ? styles.name : 'spoken'}>{words.app.over[shows]}</h1>
          {bar}
          <Button look="quiet" onClick={() => showOverlayPage(null)}>
            {words.app.bar.back}
          </Button>
        </header>
      ) : (
        <TopBar compact={layout !== 'desktop' || bar !== null || shows === 'numbers'} over={shows}>
          {bar}
        </TopBar>
      )}
      <ErrorBoundary key={shows} part={words.app.parts[shows]}>
        <Suspense
          fallback={
            <main aria-busy="true" className={styles.loading}>
              {words.app.loading}
            </main>
          }
        >
          <View onFile={files.open} panels={panels} pill={<InvariantsStatusBadge short />} transport={<MobilePlaybackBar />} />
        </Suspense>
      </ErrorBoundary>
    </div>
  );
}

// To add an overlay page, add an entry to `overlayPages` below and its name to state/address/historyEntry.ts. The compiler then
// asks for its texts.

/** Props of every overlay page: the components for showing the run, and a callback that opens the file picker. */
interface OverlayPageProps extends SimulationBesidePageProps {
  readonly onFile: () => void;
}

interface OverlayPageEntry {
  readonly View: ComponentType<OverlayPageProps>;
  /** Replaces the page's title in the top bar. */
  readonly Bar?: ComponentType<{ short: boolean }>;
}

// Each page is loaded on demand, together with its runs and texts.
const loadImportedLogsPage = () => import('./ImportedLogsPage.tsx');

const overlayPages: Readonly<Record<OverlayPageName, OverlayPageEntry>> = {
  library: { View: lazyComponent(async () => (await import('../features/library/LibraryPage.tsx')).LibraryPage) },
  course: { View: lazyComponent(async () => (await import('../features/course/CoursePage.tsx')).CoursePage) },
  homework: { View: lazyComponent(async () => (await import('./homeworkLoaders.ts')).lazyHomeworkLoaders.page()) },
  numbers: { View: lazyComponent(async () => (await import('./ExperimentsPage.tsx')).ExperimentsPage) },
  foreign: {
    View: lazyComponent(async () => (await loadImportedLogsPage()).ImportedLogsPage),
    Bar: lazyComponent(async () => (await loadImportedLogsPage()).ImportedLogsBar),
  },
};
