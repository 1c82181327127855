// The phone layout, which shows one panel at a time and a tab bar to switch between them.

import type { ReactNode } from 'react';
import { isLessonRun, isHomeworkRun, hasStoryToShow } from '../../session/facts/story/storyMoments.ts';
import { LazyBoundary } from '../components/lazyComponent.tsx';
import { MobilePlaybackBar } from '../features/transport/PlaybackBar.tsx';
import { useWords } from '../state/language.tsx';
import { ClusterProvider, useClusterState, usePage, usePageState } from '../state/PageProvider.tsx';
import { showTab, useUiState } from '../state/uiStore.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { ComparisonSideSwitch, GuidedLayout } from './lazyParts.ts';
import { type PhonePanel, phoneTabPanels, phonePanelLabels } from './phonePanels.ts';
import { findPanelOrFirst, type PanelDefinition } from './panel.ts';
import { panelDefinitions as all } from './panels.ts';
import { PanelView } from './PanelView.tsx';
import { MobileHeader } from './TopBar.tsx';
import styles from './MobileLayout.module.css';

/** Renders the tab bar. Panels that are reached through the menu get no tab. */
function MobileTabs({ tabs, current }: { tabs: readonly PhonePanel[]; current: PhonePanel | null }) {
  const words = useWords();
  return (
    <nav className={styles.tabs} aria-label={words.app.regions.views}>
      {tabs
        .filter(({ phone }) => phone.inMenu !== true)
        .map((panel) => (
          <button
            key={panel.id}
            type="button"
            className={styles.tab}
            aria-current={panel === current ? 'page' : undefined}
            onClick={() => showTab('phone', panel.id)}
          >
            {panel.phone.Icon !== null && <panel.phone.Icon size={18} aria-hidden />}
            {phonePanelLabels(panel, words).label}
          </button>
        ))}
    </nav>
  );
}

/** Renders the current tab's panel and the components below it. */
function TabContent({ panel, panels }: { panel: PhonePanel; panels: readonly PanelDefinition[] }) {
  const { Below } = panel.phone;
  const { name } = phonePanelLabels(panel, useWords());
  // Actions such as *Why?* move the focus to this region, as in the wide layouts.
  const focusTarget = panel.dock === 'over' ? { 'data-region': panel.id, tabIndex: -1 } : {};
  return (
    <>
      <section className={panel.scrolls ? styles.scroll : styles.stage} aria-label={name} {...focusTarget}>
        <PanelView panel={panel} />
      </section>
      {Below !== undefined && <Below />}
      <PanelsBelow tab={panel.id} panels={panels} />
    </>
  );
}

/** Renders the panels that belong below this tab's panel, once they have content. */
function PanelsBelow({ tab, panels }: { tab: string; panels: readonly PanelDefinition[] }) {
  const under = useClusterState(
    (state) => panels.filter(({ phone }) => phone !== null && 'under' in phone && phone.under === tab && phone.when(state)),
    'shallow',
  );
  const words = useWords();
  return under.map((panel) => (
    <section key={panel.id} className={styles.under} aria-label={panel.words(words).label}>
      <PanelView panel={panel} />
    </section>
  ));
}

/** Renders the layout for widths below 768 px: one panel at a time, with the playback controls always visible. */
export function MobileLayout({ panels = all, chip, foot }: { panels?: readonly PanelDefinition[]; chip?: ReactNode; foot?: ReactNode }) {
  const { app: words } = useWords();
  const { first } = usePage();
  const second = usePageState((state) => state.second);
  const side = useUiState((state) => state.compareSide);
  const tabs = phoneTabPanels(panels);
  const tab = findPanelOrFirst(
    tabs,
    useUiState((state) => state.tabs.phone),
  );
  const ofBoth = second === null ? undefined : phoneTabPanels(panels, 'comparison').find(({ id }) => id === side);
  const shown = side === 'b' ? (second ?? first) : first;
  const isGuided = useClusterState((state) => hasStoryToShow(state) || isLessonRun(state) || isHomeworkRun(state)) && second === null;
  if (isGuided) return <GuidedLayout layout="mobile" panels={panels} />;
  const view = ofBoth ?? tab;
  return (
    <div className={styles.page}>
      <ClusterProvider cluster={shown}>
        <MobileHeader tabs={tabs} chip={chip} />
      </ClusterProvider>
      <main className={styles.main}>
        <LazyBoundary>{second !== null && <ComparisonSideSwitch second={second} panels={panels} />}</LazyBoundary>
        {view !== null && (
          <ErrorBoundary key={view.id + side} part={words.parts.view}>
            <ClusterProvider cluster={ofBoth === undefined ? shown : first}>
              <TabContent panel={view} panels={panels} />
            </ClusterProvider>
          </ErrorBoundary>
        )}
        {foot}
      </main>
      <section className={styles.transport} aria-label={words.regions.time}>
        <MobilePlaybackBar />
      </section>
      <MobileTabs tabs={tabs} current={tab} />
    </div>
  );
}
