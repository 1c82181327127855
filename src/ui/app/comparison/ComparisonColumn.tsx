// The text column of a comparison: the story of a built-in comparison, or else what differs and what the user can do.

import { Download, SlidersHorizontal } from 'lucide-react';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import { latestViolation } from '../../../session/facts/brokenInvariants.ts';
import { Button } from '../../components/Button.tsx';
import { DifferingSettings, RefusedCommands } from '../../features/compare/ComparisonSettings.tsx';
import { ComparisonVerdicts } from '../../features/compare/ComparisonVerdicts.tsx';
import { useComparisonLabels, useHasOwnSteps } from '../../features/compare/useComparison.ts';
import { ViolationBar } from '../../features/statusLine/CurrentEvent.tsx';
import type { OpenStoryState } from '../../features/story/StoryParts.tsx';
import { StoryPage } from '../../features/story/StoryPage.tsx';
import { PlayButton } from '../../features/transport/PlayButton.tsx';
import { useLazyDialogWords, useWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { ClusterProvider, useClusterState, useGivenClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { openDialog } from '../../state/uiStore.ts';
import { TextColumn } from '../frame/TextColumn.tsx';
import { ComparisonActions } from './ComparisonActions.tsx';
import { ClusterHeading } from './ComparisonStages.tsx';
import styles from './ComparisonMode.module.css';

interface ComparisonColumnProps {
  readonly second: ClusterHandle;
  /** Null if the user has started the comparison. */
  readonly story: OpenStoryState | null;
  /** True if a story needs a play button of its own, because no time bar is shown. */
  readonly hasPlayButton: boolean;
  readonly onDownloadB: () => void;
}

export function ComparisonColumn({ second, story, hasPlayButton, onDownloadB }: ComparisonColumnProps) {
  const { first } = usePage();
  const { regions } = useWords().app;
  const titles = useComparisonLabels(second);
  // Only one cluster has a selection at a time, and the inspector explains that cluster.
  const selectsInB = useGivenClusterState(second, ({ selection }) => selection !== null);
  // While the request form is open, clicking a node picks the request's target.
  const picksTarget = usePageState((state) => state.tool === 'client');
  return (
    <ClusterProvider cluster={selectsInB ? second : first}>
      <TextColumn
        label={regions.comparison}
        size="narrow"
        staysOnSelection={picksTarget}
        inspectorHeading={selectsInB ? <ClusterHeading letter="B" title={titles.b} /> : <ClusterHeading letter="A" title={titles.a} />}
      >
        <ClusterProvider cluster={first}>
          {story === null ? (
            <Description second={second} onDownloadB={onDownloadB} />
          ) : (
            <Story second={second} story={story} hasPlayButton={hasPlayButton} />
          )}
          {story === null && <ComparisonActions second={second} away={false} />}
        </ClusterProvider>
      </TextColumn>
    </ClusterProvider>
  );
}

function Story({ second, story, hasPlayButton }: { second: ClusterHandle; story: OpenStoryState; hasPlayButton: boolean }) {
  // A phone has no room for the verdicts below the stages.
  const phone = useLayoutState((state) => state.phone);
  const hasOwnSteps = useHasOwnSteps(second);
  return (
    <StoryPage view={story} clusterName="A" playButton={hasPlayButton && <PlayButton variant="plain" className={styles.play} />}>
      {phone && hasOwnSteps && story.ended && <ComparisonVerdicts second={second} />}
      <RefusedCommands second={second} />
      <div className={styles.actions} aria-live="off">
        <ComparisonActions second={second} away={!story.isUnscripted} />
      </div>
    </StoryPage>
  );
}

function Description({ second, onDownloadB }: Pick<ComparisonColumnProps, 'second' | 'onDownloadB'>) {
  const words = useLazyDialogWords().compare.panel;
  const titles = useComparisonLabels(second);
  return (
    <div className={styles.description}>
      <DifferingSettings second={second} />
      <Violation letter="A" title={titles.a} />
      <ClusterProvider cluster={second}>
        <Violation letter="B" title={titles.b} />
      </ClusterProvider>
      <RefusedCommands second={second} />
      <div className={styles.buttons}>
        <Button icon={<SlidersHorizontal size={15} aria-hidden />} onClick={() => openDialog('compare')}>
          {words.change}
        </Button>
        <Button icon={<Download size={15} aria-hidden />} onClick={onDownloadB}>
          {words.downloadB}
        </Button>
      </div>
    </div>
  );
}

/** Shows the latest violation in the enclosing cluster, if there is one. */
function Violation({ letter, title }: { letter: 'A' | 'B'; title: string }) {
  const { regions } = useWords().app;
  const isViolated = useClusterState(({ frame }) => latestViolation(frame) !== null);
  if (!isViolated) return null;
  return (
    <div className={styles.violation}>
      <h3>{regions.cluster(letter, title)}</h3>
      <ViolationBar />
    </div>
  );
}
