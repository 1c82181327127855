// Free play, which new visitors see. It starts with the nodes, a short text and a Start button, and adds the other parts of the
// frame when the user first needs them.

import { useEffect, useState } from 'react';
import { LazyBoundary, lazyComponent, MountWhenIdle } from '../../components/lazyComponent.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { PlayButton } from '../../features/transport/PlayButton.tsx';
import { resetSidePanelOnNewRun, usePartShown, useShowsEverything, useTimeBarHeight } from '../../state/frameParts.ts';
import { loadWords, useWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { useUiState } from '../../state/uiStore.ts';
import { Frame } from '../frame/Frame.tsx';
import { StageArea } from '../frame/StageArea.tsx';
import { TopBar } from '../frame/TopBar.tsx';
import { useHasInspector } from '../panels.ts';
import styles from './FreePlay.module.css';

// The first screen doesn't need these. They are prefetched after it is painted, so that they are ready by the first click.
const Narration = lazyComponent(async () => (await import('./Narration.tsx')).Narration);
const SuggestedActions = lazyComponent(async () => (await import('./SuggestedActions.tsx')).SuggestedActions);
const SkipToActionsButton = lazyComponent(async () => (await import('./SuggestedActions.tsx')).SkipToActionsButton);
const OpenRunTitle = lazyComponent(async () => (await import('../frame/OpenRunTitle.tsx')).OpenRunTitle);
const SidePanel = lazyComponent(async () => (await import('../frame/SidePanel.tsx')).SidePanel);
const OpenSidePanelButton = lazyComponent(async () => (await import('../frame/SidePanel.tsx')).OpenSidePanelButton);
const TimeBar = lazyComponent(async () => (await import('../frame/TimeBar.tsx')).TimeBar);
const StepAndSpeedControls = lazyComponent(async () => (await import('../frame/TimeBar.tsx')).StepAndSpeedControls);

/** Loads the parts that follow the first screen. A failure is reported when the part is rendered. */
export async function preloadFreePlay(): Promise<void> {
  const parts = [Narration, OpenRunTitle, SidePanel, OpenSidePanelButton, TimeBar, StepAndSpeedControls];
  await Promise.allSettled([...parts.map(({ preload }) => preload()), loadWords('narration')]);
}

export function FreePlay() {
  const page = usePage();
  const { freePlay: words } = useWords();
  const phone = useLayoutState((state) => state.phone);
  const title = useClusterState((state) => state.title);
  const first = useFirstScreen();
  const showsSide = usePartShown('side');
  const timeHeight = useTimeBarHeight();
  const isSelected = useHasInspector();
  const bare = !useShowsEverything() && first && !showsSide && timeHeight === null && !isSelected;
  // A fact isn't shown twice, so the nodes show their logs only if the user has closed the Logs tab or chosen another.
  const hasOtherTab = useUiState(({ panel }) => (panel ?? 'logs') !== 'logs');
  const miniLogs = useLayoutState((state) => (showsSide ? hasOtherTab : state.everything || state.calmLogs === false));
  useEffect(() => resetSidePanelOnNewRun(page), [page]);
  return (
    <Frame
      bare={bare}
      bar={
        <TopBar>
          <LazyBoundary>{!bare && <OpenRunTitle name={phone ? null : (title ?? words.name)} />}</LazyBoundary>
        </TopBar>
      }
      column={<NarrationColumn first={first} />}
      foot={<PlaybackFooter first={first} bare={bare} />}
      stage={<StageArea narrated bare={bare} miniLogs={miniLogs} corner={!showsSide && <OpenSidePanelButton savesOpening />} />}
      side={
        showsSide && (
          <LazyBoundary fallback={<section />}>
            <SidePanel savesClosing />
          </LazyBoundary>
        )
      }
      time={<LazyBoundary>{!bare && <TimeBar narrated />}</LazyBoundary>}
      timeHeight={timeHeight}
      phoneTextShare={39}
    />
  );
}

/** Renders the playback buttons at the foot of the text column. The `bare` first screen has only the Start button. */
export function PlaybackFooter({ first = false, bare = false }: { first?: boolean; bare?: boolean }) {
  const phone = useLayoutState((state) => state.phone);
  return (
    <div className={styles.foot}>
      <PlayButton variant="primary" className={styles.play} isFirst={first} />
      <LazyBoundary>{!bare && !phone && <SkipToActionsButton />}</LazyBoundary>
      <LazyBoundary>{!bare && !phone && <StepAndSpeedControls />}</LazyBoundary>
    </div>
  );
}

/**
 * Renders the text column, which describes the cluster's current state, or introduces Raft before the run has started (`first`).
 * The explanation of the selection replaces that text.
 */
export function NarrationColumn({ first = false }: { first?: boolean }) {
  const { now, first: words } = useWords().freePlay;
  const computers = useClusterState((state) => state.frame.nodes.length);
  // While the request form is open, clicking a node picks the request's target and doesn't open the inspector.
  const picksTarget = usePageState((state) => state.tool === 'client');
  const inspects = useHasInspector() && !picksTarget;
  const introduction = first ? `${words.sentence(computers)} ${words.then}` : '';
  return (
    <section className={styles.column} aria-label={now} data-region="now">
      {first && !inspects ? (
        <div className={styles.first}>
          <h2 className={styles.sentence}>{words.sentence(computers)}</h2>
          <p className={styles.then}>{words.then}</p>
        </div>
      ) : (
        <LazyBoundary fallback={<div className={styles.loading} />}>
          <Narration inspects={inspects} />
        </LazyBoundary>
      )}
      <MountWhenIdle>
        <LazyBoundary>
          <SuggestedActions away={inspects} />
        </LazyBoundary>
      </MountWhenIdle>
      <LiveAnnouncement text={introduction} minIntervalMs={0} initialText={introduction} />
    </section>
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
