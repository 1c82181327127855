// The stage of a comparison: both clusters, side by side or, on a phone, one above the other.

import type { ReactNode } from 'react';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import type { RunStory } from '../../../session/contract/runStory.ts';
import { KeyMetric } from '../../features/compare/ComparisonMetrics.tsx';
import { AppliedValues } from '../../features/compare/ComparisonVerdicts.tsx';
import { useComparisonLabels, useHasOwnSteps, useIsBuiltInComparison } from '../../features/compare/useComparison.ts';
import { InvariantsStatusBadge } from '../../features/invariants/InvariantsStatusBadge.tsx';
import { CurrentEventLine } from '../../features/statusLine/CurrentEvent.tsx';
import { useWords } from '../../state/language.tsx';
import { useLayoutState, useMediaQuery } from '../../state/layoutStore.ts';
import { ClusterProvider, useClusterState, usePage } from '../../state/PageProvider.tsx';
import { StageArea } from '../frame/StageArea.tsx';
import styles from './ComparisonStages.module.css';

interface ComparisonStagesProps {
  readonly second: ClusterHandle;
  /** Adds what *Show everything* adds: each cluster's current event and miniature logs. */
  readonly detailed?: boolean;
  /** Shortens the status of the properties, for narrow stages. */
  readonly compact?: boolean;
  /** The metrics, which go below the stages. A phone shows one metric in each stage instead. */
  readonly children: ReactNode;
}

export function ComparisonStages({ second, detailed = false, compact = false, children }: ComparisonStagesProps) {
  const { first } = usePage();
  const { regions } = useWords().app;
  const phone = useLayoutState((state) => state.phone);
  const isRoomy = useLayoutState(({ layout }) => layout === 'desktop') && !compact;
  const scale = useLayoutState((state) => state.scale);
  const isShort = useMediaQuery(`(max-height: ${800 * scale}px)`);
  const titles = useComparisonLabels(second);
  const hasOwnSteps = useHasOwnSteps(second);
  const isSimplified = useIsBuiltInComparison(second) && !detailed;
  const miniLogs = useClusterState(({ story }) => story === null || isAboutLogs(story)) || !isSimplified;
  const stage = (cluster: ClusterHandle, side: 'a' | 'b', letter: 'A' | 'B') => (
    <ClusterProvider cluster={cluster}>
      <StageArea
        miniLogs={miniLogs}
        hidesProperties
        title={{
          label: regions.cluster(letter, titles[side]),
          heading: (
            <ClusterHeading letter={letter} title={titles[side]}>
              <InvariantsStatusBadge short={!isRoomy} passive={isSimplified} />
            </ClusterHeading>
          ),
        }}
        corner={phone && (hasOwnSteps ? <AppliedValues cluster={cluster} /> : <KeyMetric second={second} side={side} />)}
      >
        {detailed && !phone && !isShort && <CurrentEventLine showsViolation={false} />}
      </StageArea>
    </ClusterProvider>
  );
  return (
    <div className={styles.comparison}>
      <div className={styles.stages} data-own-steps={hasOwnSteps || undefined}>
        {stage(first, 'a', 'A')}
        {stage(second, 'b', 'B')}
      </div>
      {!phone && children}
    </div>
  );
}

function isAboutLogs({ chapters }: RunStory): boolean {
  return chapters.some(({ text }) => /\b(logs?|entry|entries|committed)\b/i.test(text.join(' ')));
}

/** Names one of the two clusters. `children` go at the far end. */
export function ClusterHeading({ letter, title, children }: { letter: 'A' | 'B'; title: string; children?: ReactNode }) {
  return (
    <div className={styles.heading}>
      <span className={styles.letter}>{letter}</span>
      <h2 className="clip" title={title}>
        {title}
      </h2>
      {children}
    </div>
  );
}
