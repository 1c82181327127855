/**
 * The layout for a run with user code (Write Raft): a sidebar, the cluster diagram and the editor side by side, above the
 * timeline. It reuses the panels of the other layouts.
 */
import { Code as CodeIcon, ListChecks } from 'lucide-react';
import { type ComponentType, type CSSProperties, useEffect, useLayoutEffect, useMemo } from 'react';
import { LazyBoundary } from '../../components/lazyComponent.tsx';
import { ClientBar } from '../../features/client/ClientBar.tsx';
import { SwitchCodeNowMenu, RunningCodeStatus } from '../../features/editor/CodeStatus.tsx';
import { UserCodeEditor } from '../../features/editor/UserCodeEditor.tsx';
import { PhoneEditor } from '../../features/editor/PhoneEditor.tsx';
import { CodeFileMenu } from '../../features/editor/CodeFileMenu.tsx';
import { StagePanel } from '../../features/stage/StagePanel.tsx';
import { useEditorState } from '../../state/editor/editorStore.ts';
import { getEditorRunSync } from '../../state/editor/editorSync.ts';
import { useEditorWords, useWords } from '../../state/language.tsx';
import { useClusterState, usePage } from '../../state/PageProvider.tsx';
import { type LayoutBreakpoint, useMediaQuery, useLayoutState } from '../../state/layoutStore.ts';
import { showTab, useUiState } from '../../state/uiStore.ts';
import { dismissFirstVisitInvitation } from '../../state/statusLineStore.ts';
import { DockedPanelColumn, TimelineRegion } from '../WideLayout.tsx';
import { OverlayPanel } from '../lazyParts.ts';
import { MobileLayout } from '../MobileLayout.tsx';
import { panelsInDock, DEFAULT_INSPECTOR_WIDTH, type PanelDefinition } from '../panel.ts';
import { panelDefinitions as usual } from '../panels.ts';
import { PanelView } from '../PanelView.tsx';
import { SplitHandle } from '../SplitHandle.tsx';
import { TopBar } from '../TopBar.tsx';
import wide from '../WideLayout.module.css';
import { editorSidePanels, editorStatusLines } from './slots.tsx';
import styles from './EditorLayout.module.css';

/** The stage's default share of the width beside the rail. */
const DEFAULT_STAGE_SHARE = 0.42;

function useRail() {
  return useEditorState(({ rail }) => (rail === null ? undefined : editorSidePanels[rail]));
}

function WideCode() {
  const Code = useRail()?.Code ?? UserCodeEditor;
  return <Code />;
}

function CodeUnderStage() {
  const Code = useRail()?.Code;
  const stage = <StagePanel hideToolbar />;
  if (Code === undefined) return <PhoneEditor stage={stage} />;
  return (
    <div className={styles.phone}>
      <div className={styles.phoneStage}>{stage}</div>
      <div className={styles.phoneCode}>
        <Code />
      </div>
    </div>
  );
}

function usePanels(phone: boolean): readonly PanelDefinition[] {
  const words = useEditorWords();
  const rail = useRail();
  return useMemo(() => {
    const panel = (id: string, View: ComponentType) => ({ id, of: 'cluster', scrolls: false, content: { View } }) as const;
    const code: PanelDefinition = {
      ...panel('code', phone ? CodeUnderStage : WideCode),
      words: () => words.panel,
      dock: 'right',
      phone: { Icon: CodeIcon },
    };
    // A phone has space for four tabs, and its Code tab already includes the stage.
    const hidden = rail === undefined ? ['inspector'] : ['inspector', 'stage'];
    const others = usual.map((each): PanelDefinition =>
      phone && hidden.includes(each.id) ? { ...each, phone: { Icon: null, inMenu: true } } : each,
    );
    const first: PanelDefinition[] =
      rail === undefined
        ? []
        : [{ ...panel('rail', rail.Rail), words: () => words.rails[rail.labelKey], dock: 'left', phone: { Icon: ListChecks } }];
    return [...first, ...others.slice(0, 1), code, ...others.slice(1)];
  }, [words, rail, phone]);
}

function Statuses() {
  return (
    <div className={styles.statuses}>
      {editorStatusLines.map((Status, i) => (
        <LazyBoundary key={i}>
          <Status />
        </LazyBoundary>
      ))}
      <SwitchCodeNowMenu />
    </div>
  );
}

export function EditorLayout({ layout }: { layout: LayoutBreakpoint }) {
  const page = usePage();
  const panels = usePanels(layout === 'mobile');
  useLayoutEffect(() => void getEditorRunSync(page), [page]);
  // A user who has opened the editor no longer needs the invitation to get started.
  useEffect(dismissFirstVisitInvitation, []);
  if (layout === 'mobile') return <MobileLayout panels={panels} chip={<CodeFileMenu />} foot={<Statuses />} />;
  return <WideEditorLayout layout={layout} panels={panels} />;
}

/**
 * Returns true if the inspector should open for a selection. Beside the editor, a selection only highlights its lines until the
 * user asks *Why?*. That action selects the phone's inspector tab in every layout, so the tab serves as the flag.
 */
function useShowsInspector(): boolean {
  const selected = useClusterState(({ selection }) => selection !== null);
  const { right, phone } = useUiState((state) => state.tabs);
  useEffect(() => {
    if (!selected && phone === 'inspector') showTab('phone', 'code');
  }, [selected, phone]);
  return phone === 'inspector' || (right !== null && right !== 'code');
}

function WideEditorLayout({ layout, panels }: { layout: Exclude<LayoutBreakpoint, 'mobile'>; panels: readonly PanelDefinition[] }) {
  const words = useWords();
  const share = useLayoutState((state) => state.stageShare) ?? DEFAULT_STAGE_SHARE;
  const inspector = useLayoutState((state) => state.inspector) ?? DEFAULT_INSPECTOR_WIDTH;
  const folded = useLayoutState((state) => state.rightFolded);
  const inspects = useShowsInspector();
  // On a laptop screen, use a lower timeline to leave the height to the editor.
  const isLow = useMediaQuery('(max-height: 800px)');
  const stacked = layout === 'tablet';
  return (
    <div className={`${wide.page} ${styles.page}`} data-layout={layout}>
      <TopBar compact={layout !== 'desktop'} chip={<CodeFileMenu />} />
      <DockedPanelColumn side="left" panels={panels} />
      <main className={wide.main} style={{ '--stage-share': share, '--inspector': `${inspector}px` } as CSSProperties}>
        {panelsInDock(panels, 'stage').map((panel) => (
          <section key={panel.id} className={wide.stage} aria-label={panel.words(words).label}>
            <PanelView panel={panel} />
          </section>
        ))}
        {!stacked && !folded && <SplitHandle of="stageShare" usual={DEFAULT_STAGE_SHARE} />}
        <DockedPanelColumn
          side="right"
          panels={panels}
          status={<RunningCodeStatus />}
          beside={<LazyBoundary>{!stacked && inspects && <OverlayPanel place="beside" panels={panels} />}</LazyBoundary>}
        >
          <Statuses />
          <div className={wide.client} data-region="client">
            <ClientBar />
          </div>
        </DockedPanelColumn>
        <LazyBoundary>
          {(folded || (stacked && inspects)) && <OverlayPanel place={stacked ? 'sheet' : 'over'} panels={panels} />}
        </LazyBoundary>
      </main>
      <TimelineRegion panels={panels} tight={isLow} />
    </div>
  );
}
