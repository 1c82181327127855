/** Assembles the Logs panel: the nodes' Raft logs, and below them the key-value data that results from applying them. */
import { Suspense } from 'react';
import { lastLogIndex } from '../../session/facts/clusterFacts.ts';
import { LazyBoundary, lazyComponent } from '../components/lazyComponent.tsx';
import { KeyValueDataPanel } from '../features/dict/KeyValueDataPanel.tsx';
import { LogsPanel } from '../features/logs/LogsPanel.tsx';
import { useLayoutState } from '../state/layoutStore.ts';
import { useMode } from '../state/mode.ts';
import { useClusterState, usePageState } from '../state/PageProvider.tsx';

// These re-exports serve views that draw the logs at their own size: exported images, embedded pages and the presenter. As a
// separate chunk they would add to every visitor's download.
export { visibleLegendItems, termsForLegendSwatches, encodeLogCellStatuses } from '../features/logs/matrixModel.ts';
export { logColumnRangeOf, chooseCellWidth, matrixSizesFor } from '../features/logs/geometry.ts';
export { LogLegend } from '../features/logs/LogLegend.tsx';
export { LogMatrix } from '../features/logs/LogMatrix.tsx';
export { LogIndexHeaderRow } from '../features/logs/LogMatrixOverlay.tsx';
export { buildLogMatrixModel } from '../features/logs/matrixModel.ts';
export { LogMatrixOverlay } from '../features/logs/LogMatrixOverlay.tsx';
export { MatrixRow } from '../features/logs/MatrixRow.tsx';

const BeforeEntries = lazyComponent(async () => (await import('./EmptyRaftLogsPlaceholder.tsx')).EmptyRaftLogsPlaceholder);

/**
 * Returns true if a placeholder should replace the logs. In the full layout without a story, empty logs would leave half the page
 * blank.
 */
function useShowsPlaceholder(): boolean {
  const presenting = useMode() === 'room';
  const whole = useLayoutState(({ everything, layout }) => everything && layout !== 'mobile') && !presenting;
  const alone = usePageState(({ second }) => second === null);
  const empty = useClusterState(({ story, frame }) => story === null && frame.nodes.every((node) => lastLogIndex(node) === 0));
  // Keep showing the logs when the user has only rewound to before the first entry.
  const newest = useClusterState(({ frame }) => frame.eventCount === frame.endEvents && frame.branches.length <= 1);
  return whole && alone && empty && newest;
}

/** Renders the nodes' Raft logs and their key-value data, or a placeholder while all logs are empty. */
export function LogsView() {
  if (useShowsPlaceholder())
    return (
      <LazyBoundary>
        <BeforeEntries />
      </LazyBoundary>
    );
  return (
    <>
      <LogsPanel />
      <Suspense>
        <KeyValueDataPanel />
      </Suspense>
    </>
  );
}
