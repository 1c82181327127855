// The layout that lessons, narrated runs and homework tasks share: a top bar with progress, the text, the cluster diagram, and
// the panels that the current step needs.

import { CircleDot, Ellipsis, PanelBottom, PanelRight, X } from 'lucide-react';
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { LessonStepUiNeeds } from '../../../session/lessons/stepUiNeeds.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton, IconMenu } from '../../components/Controls.tsx';
import { Menu } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { ClientBar } from '../../features/client/ClientBar.tsx';
import { LogsPanel } from '../../features/logs/LogsPanel.tsx';
import { type OptionalLayoutSection, isLayoutSectionShown, showLayoutSection, useLayoutSectionShown } from '../../state/calmParts.ts';
import { useAllWords } from '../../state/language.tsx';
import { usePage, usePageState } from '../../state/PageProvider.tsx';
import { setPresenting } from '../../state/mode.ts';
import { type LayoutBreakpoint, useMediaQuery } from '../../state/layoutStore.ts';
import { openDialog, showTab, uiStore, useUiState } from '../../state/uiStore.ts';
import { MinimalTopBar } from '../TopBarParts.tsx';
import { CalmLayoutGrid } from '../calm/CalmLayoutGrid.tsx';
import { SelectionExplanation } from '../calm/SelectionExplanation.tsx';
import { ErrorBoundary } from '../ErrorBoundary.tsx';
import { findPanelOrFirst, panelsInDock, type PanelDefinition, useAvailablePanels } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import { toggleFullLayout } from '../layoutToggles.ts';
import { MobileMoreMenu } from '../TopBar.tsx';
import { useActionMenu } from '../useActionMenu.ts';
import { RunPlaybackBar, GuidedStage } from './GuidedStage.tsx';
import styles from './GuidedLayoutGrid.module.css';

/** The title, progress and menu entries of a lesson, narrated run or homework task. */
export interface GuidedHeader {
  /** The label before the name, such as `Lesson 3` or `Story`. */
  readonly kind: string;
  readonly name: string;
  /** The current step, from 0. It is -1 before the first step, and equal to `of` after the last. */
  readonly at: number;
  readonly of: number;
  /** Menu entries that jump to each chapter. */
  readonly chapters?: readonly MenuEntry[];
  /** Extra entries for the overflow menu. */
  readonly more?: readonly MenuEntry[];
}

/** Renders the top bar: title, progress, overflow menu and the Leave button. */
function GuidedTopBar({ head, more }: { head: GuidedHeader; more: readonly MenuEntry[] }) {
  const page = usePage();
  const { app, calm, told } = useAllWords();
  const menu = useActionMenu('wide');
  return (
    <MinimalTopBar
      title={
        <p className={`${styles.name} clip`} title={head.name}>
          <span>{head.kind}</span> <strong>{head.name}</strong>
        </p>
      }
    >
      <StepProgress head={head} />
      <IconMenu
        label={app.bar.more}
        icon={<Ellipsis size={16} />}
        entries={[
          ...more,
          'separator',
          ...menu('runs'),
          ...menu('export').filter(({ action }) => action.id === 'share'),
          { label: app.bar.present, shortcut: 'Shift P', run: () => setPresenting(true) },
          'separator',
          { label: calm.find, shortcut: 'Ctrl K', run: () => openDialog('palette') },
          { label: calm.everything.label, shortcut: 'Shift E', run: toggleFullLayout },
        ]}
      />
      <Button look="quiet" title={told.leaveTitle} onClick={() => void page.newRun(firstVisitSetup)}>
        {told.leave}
        <X size={15} aria-hidden />
      </Button>
    </MinimalTopBar>
  );
}

/** Renders the top bar on a phone. `side` names the panel that can replace the stage, and is null while a panel has replaced it. */
function PhoneBar({ more, side }: { more: readonly MenuEntry[]; side: string | null }) {
  const page = usePage();
  const { told } = useAllWords();
  const other = side ?? told.nodes;
  return (
    <MinimalTopBar phone>
      <Button look="quiet" aria-label={told.show(other)} onClick={() => showTab('phone', side === null ? 'stage' : 'logs')}>
        {other}
        {side === null ? <CircleDot size={17} aria-hidden /> : <PanelBottom size={17} aria-hidden />}
      </Button>
      <MobileMoreMenu own={more} />
      <IconButton label={told.leave} onClick={() => void page.newRun(firstVisitSetup)}>
        <X size={18} />
      </IconButton>
    </MinimalTopBar>
  );
}

/** Renders the title and progress above the text, as phones show them. */
function PhoneHead({ head }: { head: GuidedHeader }) {
  return (
    <div className={styles.head}>
      <p className="clip">{head.name}</p>
      <StepProgress head={head} />
    </div>
  );
}

function StepProgress({ head: { at, of, chapters } }: { head: GuidedHeader }) {
  const { told, story } = useAllWords();
  if (of < 2) return null;
  const steps = (
    <span className={styles.steps}>
      <span className={styles.ticks} aria-hidden>
        {Array.from({ length: of }, (_, i) => (
          <i key={i} data-is={i < at ? 'done' : i === at ? 'now' : 'ahead'} />
        ))}
      </span>
      {at < 0 ? story.chapters : told.place(Math.min(at + 1, of), of)}
    </span>
  );
  if (chapters === undefined) return steps;
  return (
    <Menu
      label={story.chapters}
      entries={chapters}
      trigger={
        <Button look="quiet" title={story.chapters}>
          {steps}
        </Button>
      }
    />
  );
}

export interface GuidedLayoutProps {
  readonly layout: LayoutBreakpoint;
  readonly panels: readonly PanelDefinition[];
}

interface GuidedFrameProps extends GuidedLayoutProps {
  /** The accessible name of the text's region. */
  readonly label: string;
  /** Identifies the current step. Panels that the user opens or closes, and typed input, are reset when it changes. */
  readonly scene: string;
  readonly head: GuidedHeader;
  /** The panels and tools that the step needs. Defaults to all of them. */
  readonly needs?: LessonStepUiNeeds | undefined;
  /** Whether the logs start with the leader's view of them (nextIndex and matchIndex) shown. */
  readonly knows?: boolean;
  readonly time: ReactNode;
  /** The step's text and buttons. */
  readonly children: ReactNode;
}

const allNeeds: LessonStepUiNeeds = { side: 'logs', data: true, acts: true, client: true, tools: true };

/**
 * Renders the step-by-step (guided) layout: the explanatory text, the cluster diagram and the panels that the current step needs.
 * In windows at least 1024 px wide the text is on the left; in narrower ones it is under the diagram.
 */
export function GuidedLayoutGrid({
  layout,
  panels,
  label,
  scene,
  head,
  needs = allNeeds,
  knows = false,
  time,
  children,
}: GuidedFrameProps) {
  const words = useAllWords();
  // Treat a phone in landscape as a phone, whatever its width.
  const isLandscapePhone = useMediaQuery('(max-height: 560px) and (max-width: 1023px) and (orientation: landscape)');
  const phone = layout === 'mobile' || isLandscapePhone;
  const { free, setFree, open } = useScene(scene, needs.side, phone);
  const { acts, tools, client, data } = free ? allNeeds : needs;
  const known = useTemporaryPart('knows', knows, head.name);
  const lanes = useTemporaryPart('timeline', false, head.name) && !phone;
  const views = [...useAvailablePanels(panelsInDock(panels, 'right')), ...(phone ? panelsInDock(panels, 'time') : [])];
  const tab = useUiState(({ tabs }) => (phone && open && tabs.phone !== 'logs' ? tabs.phone : tabs.right));
  const view = findPanelOrFirst(views, tab);
  const viewName = view?.words(words).label ?? '';
  const more: MenuEntry[] = [
    ...(head.more ?? []),
    ...(needs.client && needs.tools ? [] : [{ label: words.told.allTools, checked: free, run: () => setFree(!free) }]),
    ...views.map((panel) => ({ label: panel.words(words).label, checked: open && panel === view, run: () => showSide(panel.id, phone) })),
    ...(open && view?.id === 'logs' ? [{ ...words.calm.knows, checked: known, run: () => showLayoutSection('knows', !known) }] : []),
    ...(phone ? [] : [{ label: words.app.panels.timeline.label, checked: lanes, run: () => showLayoutSection('timeline', !lanes) }]),
  ];
  const opener = (
    <Button look="quiet" onClick={() => showLayoutSection('logs')}>
      {viewName}
      <PanelRight size={15} aria-hidden />
    </Button>
  );
  const stage = (
    <GuidedStage
      acts={acts}
      tools={tools}
      onWrite={client && !open ? () => showSide(view?.id ?? 'logs', phone) : null}
      corner={!phone && !open && opener}
    />
  );
  const side = open && view !== null ? <SidePanelView key={scene} view={view} data={data} client={client} closes={!phone} /> : null;
  const clock = (
    <div className={styles.times} data-lanes={lanes || undefined}>
      {free ? <RunPlaybackBar /> : time}
      {lanes &&
        panelsInDock(panels, 'time').map((panel) => (
          <div key={panel.id}>
            <PanelView panel={panel} />
          </div>
        ))}
    </div>
  );
  const text = (
    <TextOrInspector label={label} panels={panels} acts={acts} size={phone ? 'phone' : open || layout !== 'desktop' ? 'narrow' : 'wide'}>
      {phone && head.of > 1 && <PhoneHead head={head} />}
      {children}
    </TextOrInspector>
  );
  const bar = phone ? <PhoneBar more={more} side={open ? null : viewName} /> : <GuidedTopBar head={head} more={more} />;
  if (layout !== 'desktop')
    return (
      <div
        className={styles.stack}
        data-beside={isLandscapePhone || layout === 'laptop' || undefined}
        data-lanes={lanes || undefined}
        data-share={acts ? 'less' : head.chapters === undefined ? 'more' : undefined}
      >
        {bar}
        <main className={styles.pictures}>
          {!(phone && open) && <section aria-label={words.app.panels.stage.label}>{stage}</section>}
          {side}
        </main>
        <section className={styles.clock} aria-label={words.app.regions.time}>
          {clock}
        </section>
        {text}
      </div>
    );
  return <CalmLayoutGrid layout={layout} wide lanes={lanes} bar={bar} column={text} foot={null} stage={stage} logs={side} time={clock} />;
}

function showSide(panel: string, phone: boolean): void {
  showTab('right', panel);
  if (phone) showTab('phone', 'logs');
  showLayoutSection('logs', !phone);
}

/**
 * Returns whether a part of the calm page is visible. Each lesson or story (`name`) starts with it set to `shown`, and the
 * previous state is restored afterwards.
 */
function useTemporaryPart(part: OptionalLayoutSection, shown: boolean, name: string): boolean {
  useLayoutEffect(() => {
    const before = isLayoutSectionShown(part);
    showLayoutSection(part, shown);
    return () => showLayoutSection(part, before);
  }, [part, shown, name]);
  return useLayoutSectionShown(part);
}

/**
 * Resets the tool, tabs and side panel whenever `scene` changes. Returns whether the side panel is `open`, and whether the user
 * has asked for all tools (`free`).
 */
function useScene(scene: string, side: LessonStepUiNeeds['side'], phone: boolean) {
  const page = usePage();
  const [freeIn, setFreeIn] = useState<string | null>(null);
  const beside = useLayoutSectionShown('logs');
  const instead = useUiState(({ tabs }) => ![null, 'stage', 'inspector'].includes(tabs.phone));
  const writes = usePageState((state) => state.tool === 'client');
  useLayoutEffect(() => {
    const { title } = page.first.store.getState();
    const special = side !== null && side !== 'logs';
    page.setTool('select');
    showTab('phone', 'stage');
    if (special) showTab('right', side);
    // A link may have asked for a particular panel.
    showLayoutSection('logs', !phone && (side !== null || (uiStore.getState().tabs.right ?? 'logs') !== 'logs'));
    return () => {
      // Don't leave a special panel, such as the RaftOS lab's console, open for the next run.
      if (special && page.first.store.getState().title !== title) showTab('right', 'logs');
      showLayoutSection('logs', false);
    };
  }, [page, scene, side, phone]);
  useLayoutEffect(() => {
    if (!writes) return;
    if (phone) showTab('phone', 'logs');
    else showLayoutSection('logs');
  }, [writes, phone]);
  return { open: phone ? instead : beside, free: freeIn === scene, setFree: (free: boolean) => setFreeIn(free ? scene : null) };
}

/** Renders the logs or another panel, with the form for writes and reads below it. */
function SidePanelView({ view, data, client, closes }: { view: PanelDefinition; data: boolean; client: boolean; closes: boolean }) {
  const words = useAllWords();
  const writes = usePageState((state) => state.tool === 'client');
  const { label, part } = view.words(words);
  return (
    <section className={styles.side} data-region="right" aria-label={words.app.regions.right}>
      {closes && (
        <header>
          <h2>{label}</h2>
          <IconButton label={words.told.closeSide(label)} onClick={() => showLayoutSection('logs', false)}>
            <X size={16} aria-hidden />
          </IconButton>
        </header>
      )}
      <div className={styles.view} data-scrolls={view.scrolls || undefined}>
        <ErrorBoundary key={view.id} part={part}>
          {view.id === 'logs' && !data ? <LogsPanel /> : <PanelView panel={view} />}
        </ErrorBoundary>
      </div>
      {(client || writes) && (
        <div className={styles.client} data-region="client">
          <ClientBar />
        </div>
      )}
    </section>
  );
}

interface TextProps extends Pick<GuidedFrameProps, 'label' | 'panels' | 'children'> {
  readonly acts: boolean;
  readonly size: 'wide' | 'narrow' | 'phone';
}

/**
 * Renders the text, or the inspector over it while something is selected. In steps where the user acts on the cluster (`acts`), a
 * click only selects, and the inspector waits for *Why?*.
 */
function TextOrInspector({ label, panels, acts, size, children }: TextProps) {
  const words = useAllWords();
  const [inspector] = useAvailablePanels(panelsInDock(panels, 'over'));
  const wanted = useUiState((state) => state.tabs.phone === 'inspector');
  useEffect(() => {
    if (wanted && inspector === undefined) showTab('phone', 'stage');
  }, [wanted, inspector]);
  const why = acts && !wanted ? undefined : inspector;
  const text = useRef<HTMLElement>(null);
  useEffect(() => {
    // The inspector's Back button had the focus and has been removed.
    if (why === undefined && document.activeElement === document.body)
      text.current?.querySelector<HTMLElement>('[data-heading]')?.focus({ preventScroll: true });
  }, [why]);
  return (
    <div className={styles.words}>
      <section ref={text} className={styles.text} data-told={size} data-region="left" aria-label={label} inert={why !== undefined}>
        <ErrorBoundary part={words.app.parts.view}>{children}</ErrorBoundary>
      </section>
      {why !== undefined && (
        <aside className={styles.why}>
          <SelectionExplanation panel={why} back={label} />
        </aside>
      )}
    </div>
  );
}
