/**
 * The default, simplified layout that new visitors see. It starts with the cluster diagram, a short text and a Start button, and
 * adds the logs and the timeline when the user first needs them.
 */
import { PanelRight, Pause, Play, RotateCcw, Search } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button, Kbd } from '../../components/Button.tsx';
import { LazyBoundary, lazyComponent, MountWhenIdle } from '../../components/lazyComponent.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { useAccidentalClickGuard } from '../../components/useAccidentalClickGuard.ts';
import { AutoSizedStage } from '../../features/stage/StagePanel.tsx';
import { usePlayButtonAction } from '../../features/transport/usePlayButtonAction.ts';
import { CalmPageContext, setLayoutSectionPreference, resetLogsOnNewRun, useLayoutSectionShown } from '../../state/calmParts.ts';
import { useWords } from '../../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import type { LayoutBreakpoint } from '../../state/layoutStore.ts';
import { togglePlayOrRestart } from '../../state/storyNavigation.ts';
import { openDialog } from '../../state/uiStore.ts';
import type { TopBarAction } from '../actions.ts';
import { FullLayoutSwitch, MinimalTopBar } from '../TopBarParts.tsx';
import { GuidedLayout } from '../lazyParts.ts';
import { panelsInDock, type PanelDefinition, useAvailablePanels } from '../panel.ts';
import { useActionMenu } from '../useActionMenu.ts';
import { CalmLayoutGrid } from './CalmLayoutGrid.tsx';
import styles from './CalmLayout.module.css';
import nowColumnStyles from './NowColumn.module.css';

/** The top bar's buttons, from left to right. Share appears later, so it is leftmost, where it doesn't shift the others. */
const barButtonIds: readonly TopBarAction['id'][] = ['share', 'write', 'course', 'open', 'newRun'];

/** Renders the calm page's top bar: buttons that open other runs, the command palette, and the switch to the full layout. */
function CalmBar() {
  const words = useWords();
  const { bar } = words.app;
  const title = useClusterState((state) => state.title);
  const begun = useClusterState((state) => state.frame.eventCount > 0);
  const menu = useActionMenu('wide');
  const all = [...menu('runs'), ...menu('export')];
  return (
    <MinimalTopBar
      title={
        title !== null && (
          <p className={`${styles.title} clip`} title={title}>
            {title}
          </p>
        )
      }
    >
      <nav className={styles.actions} aria-label={bar.label}>
        {barButtonIds.map((id) => {
          const entry = all.find(({ action }) => action.id === id);
          if (entry?.action.icon === undefined || (id === 'share' && !begun)) return null;
          const { Icon, px } = entry.action.icon;
          const { label, title: tip } = bar.buttons[id];
          return (
            <Button key={id} data-anchor={id} look="quiet" icon={<Icon size={px} />} title={tip} onClick={entry.run}>
              {label}
            </Button>
          );
        })}
        <button type="button" className={styles.find} data-anchor="palette" aria-haspopup="dialog" onClick={() => openDialog('palette')}>
          <Search size={15} aria-hidden />
          <span>{words.calm.find}</span>
          <Kbd>Ctrl K</Kbd>
        </button>
        <FullLayoutSwitch />
      </nav>
    </MinimalTopBar>
  );
}

// The first screen doesn't need these. They are prefetched after it is painted, so that they are ready by the first click.

const Narration = lazyComponent(async () => (await import('./Narration.tsx')).Narration);
const SuggestedActions = lazyComponent(async () => (await import('./SuggestedActions.tsx')).SuggestedActions);
const CalmSidePanel = lazyComponent(async () => (await import('./CalmSides.tsx')).CalmSidePanel);
const CalmTimeStrip = lazyComponent(async () => (await import('./CalmSides.tsx')).CollapsedTimelineStrip);
const CalmTimeline = lazyComponent(async () => (await import('./CalmSides.tsx')).CalmTimeline);
const StepAndSpeedControls = lazyComponent(async () => (await import('./CalmSides.tsx')).StepAndSpeedControls);

function PreloadCalmParts(): null {
  useEffect(() => {
    void Promise.allSettled([Narration, CalmSidePanel, CalmTimeStrip, CalmTimeline, StepAndSpeedControls].map(({ preload }) => preload()));
  }, []);
  return null;
}

/** Renders the playback controls. Before the run has started (`first`), there is only the Start button. */
function PlaybackFooter({ first }: { first: boolean }) {
  return (
    <div className={styles.foot}>
      <PrimaryPlayButton first={first} />
      <LazyBoundary>{!first && <StepAndSpeedControls />}</LazyBoundary>
    </div>
  );
}

const icons = {
  play: <Play size={16} fill="currentColor" />,
  off: <Play size={16} fill="currentColor" />,
  pause: <Pause size={16} fill="currentColor" strokeWidth={1} />,
  again: <RotateCcw size={16} />,
};

/** Renders the primary button, which reads *Start* before the run has started (`first`), and then *Pause* or *Play*. */
function PrimaryPlayButton({ first }: { first: boolean }) {
  const page = usePage();
  const { transport, calm } = useWords();
  const does = usePlayButtonAction();
  const { ignoresClicks, guardClick } = useAccidentalClickGuard(does);
  const label = { play: first ? calm.start : transport.play, off: transport.play, pause: transport.pause, again: calm.again }[does];
  const title = {
    play: first ? calm.startTitle : transport.playTitle(false),
    off: undefined,
    pause: transport.playTitle(true),
    again: transport.again,
  };
  return (
    <Button
      look="strong"
      icon={icons[does]}
      className={styles.play}
      data-fresh={(ignoresClicks && !first) || undefined}
      title={title[does]}
      disabledReason={does === 'off' ? transport.atEnd : null}
      // Start needs no guard against stray clicks, because it didn't replace another button.
      onClick={first ? () => page.play() : guardClick(() => togglePlayOrRestart(page))}
    >
      {label}
    </Button>
  );
}

/**
 * Renders the text column, which describes the cluster's current state, or introduces Raft before the run has started (`first`).
 * The panel `answer`, which explains the selection, replaces that text.
 */
function NarrationColumn({ first, answer }: { first: boolean; answer: PanelDefinition | null }) {
  const { now, first: words } = useWords().calm;
  const computers = useClusterState((state) => state.frame.nodes.length);
  const introduction = first ? `${words.sentence(computers)} ${words.then}` : '';
  return (
    <section className={nowColumnStyles.column} aria-label={now} data-region="now">
      {first && answer === null ? (
        <div className={nowColumnStyles.first}>
          <h2 className={nowColumnStyles.sentence}>{words.sentence(computers)}</h2>
          <p className={nowColumnStyles.then}>{words.then}</p>
        </div>
      ) : (
        <LazyBoundary fallback={<div className={nowColumnStyles.now} />}>
          <Narration answer={answer} />
        </LazyBoundary>
      )}
      <MountWhenIdle>
        <LazyBoundary>
          <SuggestedActions away={answer !== null} />
        </LazyBoundary>
      </MountWhenIdle>
      <LiveAnnouncement text={introduction} minIntervalMs={0} initialText={introduction} />
    </section>
  );
}

interface CalmProps {
  readonly layout: Exclude<LayoutBreakpoint, 'mobile'>;
  readonly panels: readonly PanelDefinition[];
}

/**
 * Renders the default, simplified layout: its guided variant for a lesson, narrated run or homework task, and its free-play
 * variant otherwise.
 */
export function CalmLayout(props: CalmProps) {
  const page = usePage();
  const isGuided = useAvailablePanels(panelsInDock(props.panels, 'left')).length > 0;
  // Lessons and stories open the parts that they need themselves.
  useEffect(() => (isGuided ? undefined : resetLogsOnNewRun(page)), [page, isGuided]);
  return (
    <CalmPageContext value>
      {isGuided ? <GuidedLayout {...props} /> : <FreePlay {...props} />}
      <MountWhenIdle>
        <PreloadCalmParts />
      </MountWhenIdle>
    </CalmPageContext>
  );
}

/** Renders the calm page when no lesson, story or task is open. */
function FreePlay({ layout, panels }: CalmProps) {
  const first = useFirstScreen();
  // While the request form is open, clicking a node picks the request's target and doesn't open the inspector.
  const typing = usePageState((state) => state.tool === 'client');
  const [over = null] = useAvailablePanels(panelsInDock(panels, 'over'));
  const answer = typing ? null : over;
  const logs = useLayoutSectionShown('logs');
  const lanes = useLayoutSectionShown('timeline');
  return (
    <CalmLayoutGrid
      layout={layout}
      bare={first && !logs && !lanes && answer === null}
      lanes={lanes}
      bar={<CalmBar />}
      column={<NarrationColumn first={first} answer={answer} />}
      foot={<PlaybackFooter first={first} />}
      stage={
        <>
          <AutoSizedStage />
          {!logs && !first && <LogsButton />}
        </>
      }
      logs={
        logs ? (
          <LazyBoundary>
            <CalmSidePanel panels={panels} />
          </LazyBoundary>
        ) : null
      }
      time={<LazyBoundary>{lanes ? <CalmTimeline panels={panels} /> : !first && <CalmTimeStrip />}</LazyBoundary>}
    />
  );
}

/** Returns true for a fresh cluster that the user hasn't started yet. Pausing afterwards doesn't make it true again. */
function useFirstScreen(): boolean {
  const setup = useClusterState((state) => state.setup);
  const playing = usePageState((state) => state.playing);
  const untouched = useClusterState(
    ({ frame }) => frame.endEvents === 0 && frame.nextEventAt !== null && frame.nodes.every(({ currentTerm }) => currentTerm === 0),
  );
  const [started, setStarted] = useState<typeof setup | null>(null);
  if (playing && started !== setup) setStarted(setup);
  return untouched && !playing && started !== setup;
}

function LogsButton() {
  const { logs: words } = useWords().calm;
  return (
    <Button
      look="quiet"
      className={styles.logs}
      title={words.openTitle}
      onClick={({ detail }) => detail < 2 && setLayoutSectionPreference('logs', true)}
    >
      {words.open}
      <PanelRight size={15} aria-hidden />
    </Button>
  );
}
