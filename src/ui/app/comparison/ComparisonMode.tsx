// Fills the frame for a comparison of two clusters. A built-in comparison is told as a story; one that the user has started is
// played freely.

import { ArrowLeft, ChevronDown, ChevronUp, PanelBottom } from 'lucide-react';
import { type ReactNode, useLayoutEffect, useState } from 'react';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import { Button } from '../../components/Button.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { ClientBar } from '../../features/client/ClientBar.tsx';
import { CompareLegend, CompareTimeline } from '../../features/compare/CompareTimeline.tsx';
import { MetricsTable } from '../../features/compare/ComparisonMetrics.tsx';
import { ComparisonVerdicts } from '../../features/compare/ComparisonVerdicts.tsx';
import { useComparisonLabels, useHasOwnSteps, useIsBuiltInComparison, useOpenAloneActions } from '../../features/compare/useComparison.ts';
import { type OpenStoryState, useStory } from '../../features/story/StoryParts.tsx';
import { MiniTimeline } from '../../features/transport/MiniTimeline.tsx';
import { BackToNowButton, BranchMenu, VirtualTimeDisplay } from '../../features/transport/TimeBarControls.tsx';
import { StepBackButton, StepForwardButton } from '../../features/transport/StepButtons.tsx';
import { SpeedControl } from '../../features/transport/SpeedControl.tsx';
import { usePartShown, useShowsEverything } from '../../state/frameParts.ts';
import { useAllWords, useLazyDialogWords, useWords } from '../../state/language.tsx';
import { useIsCramped, useLayoutState } from '../../state/layoutStore.ts';
import { ClusterProvider, usePage, usePageState } from '../../state/PageProvider.tsx';
import { openDialog } from '../../state/uiStore.ts';
import { ErrorBoundary } from '../ErrorBoundary.tsx';
import { Frame } from '../frame/Frame.tsx';
import { LoadingMode } from '../frame/LoadingMode.tsx';
import { OpenRunTitle } from '../frame/OpenRunTitle.tsx';
import { TimeBar, TimeBarPlayButton } from '../frame/TimeBar.tsx';
import timeBar from '../frame/TimeBar.module.css';
import { TopBar } from '../frame/TopBar.tsx';
import { PlaybackFooter } from '../freePlay/FreePlay.tsx';
import { storyProgress } from '../guided/storyFrame.ts';
import { useRunFiles } from '../useRunFiles.ts';
import { ComparisonColumn } from './ComparisonColumn.tsx';
import { ComparisonStages } from './ComparisonStages.tsx';
import { leaveComparison, useStoryRemovalOnClose } from './leaveComparison.ts';
import styles from './ComparisonMode.module.css';

/** The number of metrics shown until the user asks for all. */
const KEY_METRICS = { usual: 3, cramped: 2 } as const;

/** Returns the height of the time bar with its two lanes, in px. Separate steps need a second row of flags. */
function useTimeBarHeight(second: ClusterHandle): number {
  return useHasOwnSteps(second) ? 172 : 160;
}

/** Keeps playback from stopping at the chapters of a story while this mode is on screen without it. */
function useStoryHidden(isStoryHidden: boolean): void {
  const { store } = usePage().first;
  useLayoutEffect(() => {
    store.setState({ isStoryHidden });
    return () => store.setState({ isStoryHidden: false });
  }, [store, isStoryHidden]);
}

export function ComparisonMode() {
  const second = usePageState((state) => state.second);
  useStoryRemovalOnClose();
  if (second === null) return <LoadingMode />;
  return (
    <ClusterProvider cluster={second}>
      <WithDownloadOfB second={second} />
    </ClusterProvider>
  );
}

/** `useRunFiles` acts on the enclosing cluster, so this component is inside B's context, and returns to A's for the frame. */
function WithDownloadOfB({ second }: { second: ClusterHandle }) {
  const { download } = useRunFiles();
  return (
    <ClusterProvider cluster={usePage().first}>
      <ComparisonFrame second={second} onDownloadB={download} />
    </ClusterProvider>
  );
}

function ComparisonFrame({ second, onDownloadB }: { second: ClusterHandle; onDownloadB: () => void }) {
  const words = useLazyDialogWords().compare;
  const phone = useLayoutState((state) => state.phone);
  // A short page has too little height for everything. The stages then alternate with the lanes and the full table.
  const isCramped = useIsCramped();
  const everything = useShowsEverything();
  // *Show everything* keeps the request form open. It is usually in the side panel, which a comparison doesn't have.
  const hasForm = usePartShown('side') && everything;
  const view = useStory();
  const story = useIsBuiltInComparison(second) ? view : null;
  useStoryHidden(story === null);
  const [showsAllMetrics, setShowsAllMetrics] = useState(false);
  const toggleMetrics = (): void => setShowsAllMetrics(!showsAllMetrics);
  const showsVerdicts = useHasOwnSteps(second) && !showsAllMetrics;
  const timeBarHeight = useTimeBarHeight(second);
  const hidesLanes = isCramped && !showsAllMetrics;
  const more = [
    ...useOpenAloneActions(second),
    ...(phone ? [{ label: words.metrics.allWithTimeline, run: () => setShowsAllMetrics(true) }] : []),
    ...(showsVerdicts && !phone ? [{ label: words.metrics.all, run: toggleMetrics }] : []),
    { label: words.panel.change, run: () => openDialog('compare') },
    { label: words.panel.downloadB, run: onDownloadB },
  ];
  const Chevron = showsAllMetrics ? ChevronUp : ChevronDown;
  const phoneTime = (story === null || everything) && <TimeBar narrated={story === null} />;
  return (
    <Frame
      columnWidth={story === null ? 'normal' : 'medium'}
      phoneTextShare={36}
      bar={<ComparisonTopBar second={second} story={story} more={more} />}
      column={
        <ComparisonColumn
          second={second}
          story={story}
          hasPlayButton={phone && !everything && !showsAllMetrics}
          onDownloadB={onDownloadB}
        />
      }
      foot={story === null && <PlaybackFooter />}
      stage={
        isCramped && showsAllMetrics ? (
          <Details second={second} onClose={toggleMetrics} />
        ) : (
          <ComparisonStages second={second} detailed={everything}>
            {showsVerdicts ? (
              <ComparisonVerdicts second={second} />
            ) : (
              <>
                <MetricsTable second={second} limit={showsAllMetrics ? null : KEY_METRICS[isCramped ? 'cramped' : 'usual']} />
                <Button look="quiet" className={styles.allMetrics} aria-expanded={showsAllMetrics} onClick={toggleMetrics}>
                  {words.metrics.all}
                  <Chevron size={14} aria-hidden />
                </Button>
              </>
            )}
          </ComparisonStages>
        )
      }
      side={
        phone &&
        showsAllMetrics && (
          <Details second={second} onClose={toggleMetrics}>
            <div className={styles.lanes} style={{ height: timeBarHeight }}>
              <TwoLaneTimeBar second={second} hasPlayButton={story !== null} />
            </div>
          </Details>
        )
      }
      status={
        hasForm && (
          <div className={styles.form} data-region="client">
            <ClientBar />
          </div>
        )
      }
      time={
        phone ? (
          phoneTime
        ) : (
          <TwoLaneTimeBar second={second} hasPlayButton={story !== null} isOpen={!hidesLanes} onToggle={isCramped ? toggleMetrics : null} />
        )
      }
      timeHeight={phone || hidesLanes ? null : timeBarHeight}
    />
  );
}

interface ComparisonTopBarProps {
  readonly second: ClusterHandle;
  readonly story: OpenStoryState | null;
  readonly more: readonly MenuEntry[];
}

function ComparisonTopBar({ second, story, more }: ComparisonTopBarProps) {
  const page = usePage();
  const words = useAllWords();
  const { subject } = useComparisonLabels(second);
  return (
    <TopBar>
      <OpenRunTitle
        kind={words.app.regions.comparison}
        name={story?.story.name ?? subject}
        {...(story !== null && { progress: storyProgress(page, story, words) })}
        more={more}
        onLeave={() => leaveComparison(page)}
      />
    </TopBar>
  );
}

interface TwoLaneTimeBarProps {
  readonly second: ClusterHandle;
  /** False if the playback buttons are at the foot of the text column. */
  readonly hasPlayButton: boolean;
  /** If false, a strip of A's run replaces the lanes. */
  readonly isOpen?: boolean;
  /** Adds a button that opens and closes the lanes. */
  readonly onToggle?: (() => void) | null;
}

/** The width of the lanes' labels, in px. */
const GUTTER = { wide: 168, phone: 48 } as const;

function TwoLaneTimeBar({ second, hasPlayButton, isOpen = true, onToggle }: TwoLaneTimeBarProps) {
  const { parts, panels } = useWords().app;
  const phone = useLayoutState((state) => state.phone);
  const everything = useShowsEverything();
  return (
    <div className={timeBar.bar} data-open={isOpen || undefined}>
      <div className={timeBar.row}>
        <ErrorBoundary part={parts.transport}>
          {hasPlayButton && <TimeBarPlayButton />}
          {(phone || (hasPlayButton && everything)) && (
            <>
              <StepBackButton />
              <StepForwardButton />
            </>
          )}
          {(phone || hasPlayButton) && <SpeedControl />}
          {isOpen ? (
            <VirtualTimeDisplay />
          ) : (
            <div className={timeBar.strip} data-mark="time">
              <MiniTimeline />
            </div>
          )}
          {!hasPlayButton && <BackToNowButton />}
          <BranchMenu />
          {isOpen && <CompareLegend second={second} />}
          {onToggle && (
            <Button look="quiet" className={styles.lanesToggle} aria-expanded={isOpen} onClick={onToggle}>
              {panels.timeline.label}
              <PanelBottom size={15} aria-hidden />
            </Button>
          )}
        </ErrorBoundary>
      </div>
      {isOpen && (
        <div className={timeBar.lanes}>
          <ErrorBoundary part={parts.comparison}>
            <CompareTimeline second={second} gutter={GUTTER[phone ? 'phone' : 'wide']} />
          </ErrorBoundary>
        </div>
      )}
    </div>
  );
}

/** Shows all metrics in place of the stages, where there is no room for both. `children` go below them. */
function Details({ second, onClose, children }: { second: ClusterHandle; onClose: () => void; children?: ReactNode }) {
  const words = useLazyDialogWords().compare.metrics;
  return (
    <section className={styles.details} aria-label={words.allWithTimeline}>
      <Button look="quiet" icon={<ArrowLeft size={15} aria-hidden />} onClick={onClose}>
        {words.backToClusters}
      </Button>
      <MetricsTable second={second} limit={null} titled />
      {children}
    </section>
  );
}
