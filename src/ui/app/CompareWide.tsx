// Two clusters side by side, and the panels that show both; loaded when somebody compares.

import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Cluster } from '../../session/contract/cluster.ts';
import { Button } from '../components/Button.tsx';
import { Segmented } from '../components/Controls.tsx';
import { ClientBar } from '../features/client/ClientBar.tsx';
import { ComparePanel, ComparisonSideHeader, useComparisonLabels } from '../features/compare/ComparePanel.tsx';
import { CompareLegend, CompareTimeline } from '../features/compare/CompareTimeline.tsx';
import { InvariantsPill } from '../features/invariants/InvariantsPill.tsx';
import { useRunFiles } from '../features/run/useRunFiles.ts';
import { StatusLine } from '../features/statusLine/StatusLine.tsx';
import { PlayButtons } from '../features/transport/PlayButtons.tsx';
import { BranchMenu, Clock, NewestButton, SpeedControl } from '../features/transport/Transport.tsx';
import { useWords } from '../state/language.tsx';
import { ClusterProvider, usePage, usePageState, useStateOf } from '../state/PageProvider.tsx';
import type { LayoutName } from '../state/roomStore.ts';
import { openDialog, showCompareSide, useUi } from '../state/uiStore.ts';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { OverPanel } from './OverPanel.tsx';
import { docked, isPresent, type Panel, phoneTabs, phoneWords } from './panel.ts';
import { PanelView } from './PanelView.tsx';
import styles from './CompareWide.module.css';

/** One time for both clusters, and the key of the timeline under it. */
function CompareTransport() {
  return (
    <div className={styles.compareTransport}>
      <PlayButtons />
      <Clock />
      <SpeedControl />
      <NewestButton />
      <BranchMenu />
      <div className={styles.space} />
      <CompareLegend />
    </div>
  );
}

interface CompareProps {
  readonly second: Cluster;
  readonly layout: Exclude<LayoutName, 'mobile'>;
  readonly panels: readonly Panel[];
}

/** Two clusters side by side, their figures, and one time for both. What is under the top bar. */
export function CompareWide({ second, layout, panels }: CompareProps) {
  const sides = useComparisonLabels(second);
  const { first } = usePage();
  const { app: words } = useWords();
  // One thing is selected on the page, in one of the clusters.
  const inB = useStateOf(second, (state) => docked(panels, 'over').some((panel) => isPresent(panel, state)));
  return (
    <>
      <main className={styles.main} data-layout={layout}>
        <Half panels={panels} side="A" title={sides.a} />
        <ClusterProvider cluster={second}>
          <Half panels={panels} side="B" title={sides.b} />
        </ClusterProvider>
        <aside className={styles.column} aria-label={words.regions.comparison}>
          <div className={styles.scroll}>
            {docked(panels, 'right', 'comparison').map((panel) => (
              <PanelView key={panel.id} panel={panel} />
            ))}
          </div>
        </aside>
        <div className={styles.client} data-region="client">
          <ClientBar />
        </div>
        <ClusterProvider cluster={inB ? second : first}>
          <OverPanel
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
          {docked(panels, 'time', 'comparison').map((panel) => (
            <PanelView key={panel.id} panel={panel} />
          ))}
        </div>
      </section>
    </>
  );
}

/** One of the two. */
function Half({ side, title, panels }: { side: 'A' | 'B'; title: string; panels: readonly Panel[] }) {
  const { regions } = useWords().app;
  return (
    <section className={styles.side} aria-label={regions.cluster(side, title)}>
      <ComparisonSideHeader side={side} title={title}>
        <InvariantsPill short />
      </ComparisonSideHeader>
      {docked(panels, 'stage').map((panel) => (
        <div key={panel.id} className={styles.stage}>
          <PanelView panel={panel} half />
        </div>
      ))}
      <StatusLine place="half" />
    </section>
  );
}

/** Which of the two clusters a phone shows, or a panel about both. */
export function CompareSwitch({ second, panels }: { second: Cluster; panels: readonly Panel[] }) {
  const words = useWords();
  const side = useUi((state) => state.compareSide);
  const { a, b } = useComparisonLabels(second);
  return (
    <div className={styles.switch}>
      <Segmented
        label={words.app.whichCluster}
        value={side}
        options={[
          { value: 'a', label: `A ${a}`, title: a },
          { value: 'b', label: `B ${b}`, title: b },
          ...phoneTabs(panels, 'comparison').map((panel) => ({ value: panel.id, label: phoneWords(panel, words).label })),
        ]}
        onChange={showCompareSide}
      />
    </div>
  );
}

// Panels that show both clusters of a comparison; loaded when somebody compares.

/** px for the names of the two rows. */
const GUTTER = 168;

/** What differs, and what came of it. */
export function FiguresView() {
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

/** Both runs under one axis. */
export function BothTimesView() {
  const second = usePageState((state) => state.second);
  return second === null ? null : <CompareTimeline second={second} gutter={GUTTER} />;
}

/** Saves the run of the cluster that is shown here as a scenario. */
function ExportButton({ children }: { children: ReactNode }) {
  const files = useRunFiles();
  return (
    <Button icon={<Download size={15} />} onClick={files.download}>
      {children}
    </Button>
  );
}
