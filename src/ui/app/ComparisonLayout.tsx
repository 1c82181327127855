// Lays out two clusters side by side, with the panels that show both. Loaded when the user starts a comparison.

import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import type { ClusterHandle } from '../../session/contract/cluster.ts';
import { Button } from '../components/Button.tsx';
import { SegmentedControl } from '../components/Controls.tsx';
import { ClientBar } from '../features/client/ClientBar.tsx';
import { ComparePanel, ComparisonSideHeader, useComparisonLabels } from '../features/compare/ComparePanel.tsx';
import { CompareLegend, CompareTimeline } from '../features/compare/CompareTimeline.tsx';
import { InvariantsStatusBadge } from '../features/invariants/InvariantsStatusBadge.tsx';
import { useRunFiles } from './useRunFiles.ts';
import { StatusLine } from '../features/statusLine/StatusLine.tsx';
import { PlayButtons } from '../features/transport/PlayButtons.tsx';
import { BranchMenu, VirtualTimeDisplay, BackToNowButton } from '../features/transport/PlaybackBar.tsx';
import { SpeedControl } from '../features/transport/SpeedControl.tsx';
import { useWords } from '../state/language.tsx';
import { ClusterProvider, usePage, usePageState, useGivenClusterState } from '../state/PageProvider.tsx';
import type { LayoutBreakpoint } from '../state/layoutStore.ts';
import { openDialog, uiStore, useUiState } from '../state/uiStore.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { OverlayPanel } from './OverlayPanel.tsx';
import { phoneTabPanels, phonePanelLabels } from './phonePanels.ts';
import { panelsInDock, isPanelAvailable, type PanelDefinition } from './panel.ts';
import { PanelView } from './PanelView.tsx';
import styles from './ComparisonLayout.module.css';

/** Renders the playback controls that both clusters share, and the timeline's legend. */
function CompareTransport() {
  return (
    <div className={styles.compareTransport}>
      <PlayButtons />
      <VirtualTimeDisplay />
      <SpeedControl />
      <BackToNowButton />
      <BranchMenu />
      <div className={styles.space} />
      <CompareLegend />
    </div>
  );
}

interface CompareProps {
  readonly second: ClusterHandle;
  readonly layout: Exclude<LayoutBreakpoint, 'mobile'>;
  readonly panels: readonly PanelDefinition[];
}

/**
 * Renders everything below the top bar while two clusters are compared side by side: both clusters, their metrics and a shared
 * timeline.
 */
export function ComparisonLayout({ second, layout, panels }: CompareProps) {
  const sides = useComparisonLabels(second);
  const { first } = usePage();
  const { app: words } = useWords();
  // Only one cluster has a selection at a time, and the inspector shows that cluster.
  const inB = useGivenClusterState(second, (state) => panelsInDock(panels, 'over').some((panel) => isPanelAvailable(panel, state)));
  return (
    <>
      <main className={styles.main} data-layout={layout}>
        <ClusterSide panels={panels} side="A" title={sides.a} />
        <ClusterProvider cluster={second}>
          <ClusterSide panels={panels} side="B" title={sides.b} />
        </ClusterProvider>
        <aside className={styles.column} aria-label={words.regions.comparison}>
          <div className={styles.scroll}>
            {panelsInDock(panels, 'right', 'comparison').map((panel) => (
              <PanelView key={panel.id} panel={panel} />
            ))}
          </div>
        </aside>
        <div className={styles.client} data-region="client">
          <ClientBar />
        </div>
        <ClusterProvider cluster={inB ? second : first}>
          <OverlayPanel
            place={layout === 'tablet' ? 'sheet' : 'over'}
            panels={panels}
            head={inB ? <ComparisonSideHeader side="B" title={sides.b} /> : <ComparisonSideHeader side="A" title={sides.a} />}
          />
        </ClusterProvider>
      </main>
      <section className={styles.time} aria-label={words.regions.bothTimes}>
        <div className={styles.transport}>
          <ErrorBoundary part={words.parts.transport}>
            <CompareTransport />
          </ErrorBoundary>
        </div>
        <div className={styles.timeline}>
          {panelsInDock(panels, 'time', 'comparison').map((panel) => (
            <PanelView key={panel.id} panel={panel} />
          ))}
        </div>
      </section>
    </>
  );
}

/** Renders one of the two clusters, with its heading and status line. */
function ClusterSide({ side, title, panels }: { side: 'A' | 'B'; title: string; panels: readonly PanelDefinition[] }) {
  const { regions } = useWords().app;
  return (
    <section className={styles.side} aria-label={regions.cluster(side, title)}>
      <ComparisonSideHeader side={side} title={title}>
        <InvariantsStatusBadge short />
      </ComparisonSideHeader>
      {panelsInDock(panels, 'stage').map((panel) => (
        <div key={panel.id} className={styles.stage}>
          <PanelView panel={panel} half />
        </div>
      ))}
      <StatusLine place="half" />
    </section>
  );
}

/** Lets a phone user switch between the two clusters and the panels that compare them. */
export function ComparisonSideSwitch({ second, panels }: { second: ClusterHandle; panels: readonly PanelDefinition[] }) {
  const words = useWords();
  const side = useUiState((state) => state.compareSide);
  const { a, b } = useComparisonLabels(second);
  return (
    <div className={styles.switch}>
      <SegmentedControl
        label={words.app.whichCluster}
        value={side}
        options={[
          { value: 'a', label: `A ${a}`, title: a },
          { value: 'b', label: `B ${b}`, title: b },
          ...phoneTabPanels(panels, 'comparison').map((panel) => ({ value: panel.id, label: phonePanelLabels(panel, words).label })),
        ]}
        onChange={(compareSide) => uiStore.setState({ compareSide })}
      />
    </div>
  );
}

// Panels that show both clusters.

/** Width of the labels of the timeline's two rows, in px. */
const GUTTER = 168;

/** Shows which settings differ between the two clusters of a side-by-side comparison, and compares their metrics. */
export function ComparisonMetricsView() {
  const { downloadB } = useWords().app;
  const second = usePageState((state) => state.second);
  if (second === null) return null;
  return (
    <ComparePanel
      second={second}
      onChange={() => openDialog('compare')}
      exports={
        <ClusterProvider cluster={second}>
          <ExportButton>{downloadB}</ExportButton>
        </ClusterProvider>
      }
    />
  );
}

/** Shows both runs on one time axis. */
export function ComparisonTimelineView() {
  const second = usePageState((state) => state.second);
  return second === null ? null : <CompareTimeline second={second} gutter={GUTTER} />;
}

/** Downloads the run of the enclosing cluster as a scenario file. */
function ExportButton({ children }: { children: ReactNode }) {
  const files = useRunFiles();
  return (
    <Button icon={<Download size={15} />} onClick={files.download}>
      {children}
    </Button>
  );
}
