/**
 * The layout with all panels (chosen with *Show everything*), for widths from 768 px: top bar, cluster diagram, tabbed side
 * columns and timeline. The code editor's layout reuses its columns and its timeline region.
 */
import { ChevronDown, ChevronUp, PanelRightClose, PanelRightOpen } from 'lucide-react';
import { Tabs } from 'radix-ui';
import { type CSSProperties, type ReactNode, Suspense } from 'react';
import { IconButton } from '../components/Controls.tsx';
import { LoadingFallback, LazyBoundary } from '../components/lazyComponent.tsx';
import { ClientBar } from '../features/client/ClientBar.tsx';
import { StatusLine, useStatusLineKind } from '../features/statusLine/StatusLine.tsx';
import { MiniTimeline } from '../features/transport/MiniTimeline.tsx';
import { PlaybackBar } from '../features/transport/PlaybackBar.tsx';
import { useWords } from '../state/language.tsx';
import { usePageState } from '../state/PageProvider.tsx';
import { type LayoutBreakpoint, setLayoutPreferences, useLayoutState } from '../state/layoutStore.ts';
import { showTab, useUiState } from '../state/uiStore.ts';
import type { StatusLineKind } from '../state/statusLineStore.ts';
import { useTimelineHeightCss } from './calm/CalmLayoutGrid.tsx';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { ComparisonLayout, OverlayPanel } from './lazyParts.ts';
import { findPanelOrFirst, panelsInDock, DEFAULT_INSPECTOR_WIDTH, type PanelDefinition, useAvailablePanels } from './panel.ts';
import { panelDefinitions as all } from './panels.ts';
import { PanelView } from './PanelView.tsx';
import { SplitHandle } from './SplitHandle.tsx';
import { TopBar } from './TopBar.tsx';
import styles from './WideLayout.module.css';

interface ColumnProps {
  readonly side: 'left' | 'right';
  readonly panels: readonly PanelDefinition[];
  /** Rendered beside the panels, sharing their width. */
  readonly beside?: ReactNode;
  /** Rendered to the right of the tabs. */
  readonly status?: ReactNode;
  /** Rendered below the panels, whichever tab is open. */
  readonly children?: ReactNode;
}

/**
 * Renders the panels of the left or right column as tabs. Renders nothing if there are none, and a narrow strip if the right
 * column is collapsed.
 */
export function DockedPanelColumn({ side, panels, beside, status, children }: ColumnProps) {
  const words = useWords();
  const present = useAvailablePanels(panelsInDock(panels, side));
  const shown = findPanelOrFirst(
    present,
    useUiState((state) => state.tabs[side]),
  );
  const folded = useLayoutState((state) => side === 'right' && state.rightFolded);
  if (shown === null) return null;
  if (folded) return <CollapsedColumn panels={present} />;
  if (side === 'left' && present.length === 1) {
    // A single panel needs no tab.
    return (
      <section className={styles.column} data-region={side} aria-label={shown.words(words).label}>
        <PanelView panel={shown} />
      </section>
    );
  }
  return (
    <section className={styles.column} data-region={side} aria-label={words.app.regions[side]}>
      <div className={styles.upper}>
        <Tabs.Root className={styles.tabs} value={shown.id} onValueChange={(id) => showTab(side, id)}>
          <div className={styles.heads}>
            <Tabs.List className={styles.list} aria-label={words.app.regions[`${side}Tabs`]}>
              {present.map((panel) => {
                const { label } = panel.words(words);
                return (
                  <Tabs.Trigger key={panel.id} value={panel.id} className={styles.tab} data-label={label}>
                    {label}
                  </Tabs.Trigger>
                );
              })}
            </Tabs.List>
            {status}
            {side === 'right' && (
              <IconButton
                label={words.app.fold.right}
                className={styles.fold}
                // The inspector's close button has the same position, so ignore the second click of a double click.
                onClick={({ detail }) => detail < 2 && setLayoutPreferences({ rightFolded: true })}
              >
                <PanelRightClose size={15} />
              </IconButton>
            )}
          </div>
          {present.map((panel) => (
            <Tabs.Content key={panel.id} value={panel.id} className={panel.scrolls ? styles.scroll : styles.fill} tabIndex={-1}>
              <PanelView panel={panel} />
            </Tabs.Content>
          ))}
        </Tabs.Root>
        {beside}
      </div>
      {children}
    </section>
  );
}

/** Renders a collapsed column as a strip of panel names, each of which expands it again. */
function CollapsedColumn({ panels }: { panels: readonly PanelDefinition[] }) {
  const words = useWords();
  return (
    <section className={styles.rail} data-region="right" data-folded aria-label={words.app.regions.right}>
      <IconButton label={words.app.fold.rightBack} onClick={() => setLayoutPreferences({ rightFolded: false })}>
        <PanelRightOpen size={15} />
      </IconButton>
      {panels.map((panel) => (
        <button key={panel.id} type="button" className={styles.railTab} onClick={() => showTab('right', panel.id)}>
          {panel.words(words).label}
        </button>
      ))}
    </section>
  );
}

/** Default heights of the timeline with its playback controls, in px: on a tablet, on wider screens, and when collapsed. */
const HEIGHTS = { tablet: 180, wide: 224, folded: 78 } as const;

/** Height of the status line in px, by its content. In a short window it is capped at the height for a violation. */
const STATUS_LINE_HEIGHTS: Record<StatusLineKind, number> = { invitation: 80, violation: 44, happened: 36 };

/**
 * Renders the status line, the playback controls and the timeline. The timeline shrinks to a strip in a short window, or when the
 * user collapses it.
 */
export function TimelineRegion({ panels, tight = false }: { panels: readonly PanelDefinition[]; tight?: boolean }) {
  const { app: words } = useWords();
  const usual = useLayoutState((state) => (tight || state.layout === 'tablet' ? HEIGHTS.tablet : HEIGHTS.wide));
  const folded = useLayoutState((state) => state.timelineFolded ?? state.short);
  const height = useLayoutState((state) => state.timeline) ?? usual;
  const line = STATUS_LINE_HEIGHTS[useStatusLineKind()];
  const low = useLayoutState((state) => state.short);
  const top = low ? Math.min(line, STATUS_LINE_HEIGHTS.violation) : line;
  useTimelineHeightCss(top + (folded ? HEIGHTS.folded : height));
  return (
    <section className={styles.region} style={{ '--status-line': `${top}px` } as CSSProperties} aria-label={words.regions.time}>
      <StatusLine />
      <div className={styles.time}>
        {!folded && <SplitHandle of="timeline" usual={usual} />}
        <div className={styles.transport}>
          <ErrorBoundary part={words.parts.transport}>
            <PlaybackBar />
          </ErrorBoundary>
          <IconButton
            label={folded ? words.fold.timelineBack : words.fold.timeline}
            className={styles.regionFold}
            aria-expanded={!folded}
            onClick={() => setLayoutPreferences({ timelineFolded: !folded })}
          >
            {folded ? <ChevronUp size={16} /> : <ChevronDown size={16} />}
          </IconButton>
        </div>
        <div className={styles.timeline}>
          {folded ? <MiniTimeline /> : panelsInDock(panels, 'time').map((panel) => <PanelView key={panel.id} panel={panel} />)}
        </div>
      </div>
    </section>
  );
}

/** The stage's default share of the width. */
const DEFAULT_STAGE_SHARE = 0.55;

interface WideProps {
  readonly layout: Exclude<LayoutBreakpoint, 'mobile'>;
  readonly panels: readonly PanelDefinition[];
}

/** Renders the top bar, and below it one cluster or a comparison of two. */
export function WideLayout({ layout, panels = all }: { layout: WideProps['layout']; panels?: readonly PanelDefinition[] }) {
  const { parts } = useWords().app;
  const second = usePageState((state) => state.second);
  return (
    <div className={styles.page} data-layout={layout}>
      <TopBar compact={layout !== 'desktop'} />
      <DockedPanelColumn side="left" panels={panels} />
      {second === null ? (
        <OneCluster layout={layout} panels={panels} />
      ) : (
        <ErrorBoundary part={parts.comparison}>
          <Suspense
            fallback={
              <LoadingFallback>
                <main aria-busy="true" />
              </LoadingFallback>
            }
          >
            <ComparisonLayout second={second} layout={layout} panels={panels} />
          </Suspense>
        </ErrorBoundary>
      )}
    </div>
  );
}

/** Renders the stage, the right column with the inspector, and the timeline region. */
function OneCluster({ layout, panels }: WideProps) {
  const words = useWords();
  const share = useLayoutState((state) => state.stageShare) ?? DEFAULT_STAGE_SHARE;
  const inspector = useLayoutState((state) => state.inspector) ?? DEFAULT_INSPECTOR_WIDTH;
  const noColumn = useAvailablePanels(panelsInDock(panels, 'right')).length === 0;
  const folded = useLayoutState((state) => state.rightFolded) || noColumn;
  const stacked = layout === 'tablet';
  return (
    <>
      <main
        className={styles.main}
        style={{ '--stage-share': stacked ? undefined : share, '--inspector': `${inspector}px` } as CSSProperties}
      >
        {panelsInDock(panels, 'stage').map((panel) => (
          <section key={panel.id} className={styles.stage} aria-label={panel.words(words).label}>
            <PanelView panel={panel} />
          </section>
        ))}
        {!stacked && !folded && <SplitHandle of="stageShare" usual={DEFAULT_STAGE_SHARE} />}
        <DockedPanelColumn
          side="right"
          panels={panels}
          beside={
            !stacked && (
              <LazyBoundary>
                <OverlayPanel place="beside" panels={panels} />
              </LazyBoundary>
            )
          }
        >
          <div className={styles.client} data-region="client">
            <ClientBar />
          </div>
        </DockedPanelColumn>
        <LazyBoundary>{(stacked || folded) && <OverlayPanel place={stacked ? 'sheet' : 'over'} panels={panels} />}</LazyBoundary>
      </main>
      <TimelineRegion panels={panels} />
    </>
  );
}
