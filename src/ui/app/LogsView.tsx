import { Suspense } from 'react';
import { lastLogIndex } from '../../session/facts/clusterFacts.ts';
import { Late, lazyPart } from '../components/lazyPart.tsx';
import { DictPanel } from '../features/dict/DictPanel.tsx';
import { LogsPanel } from '../features/logs/LogsPanel.tsx';
import { useRoom } from '../state/roomStore.ts';
import { useClusterState, usePageState } from '../state/PageProvider.tsx';

// For those that draw the same logs in a size of their own: pictures, and pages that are embedded or in front of a class. In a file by themselves
// these parts would cost every visitor.
export { keyItems, keyTerms, rowFates } from '../features/logs/matrixModel.ts';
export { axisOf, cellWidth, sizesFor } from '../features/logs/geometry.ts';
export { LogKey } from '../features/logs/LogKey.tsx';
export { LogMatrix } from '../features/logs/LogMatrix.tsx';
export { MatrixHeads } from '../features/logs/MatrixOverlay.tsx';
export { matrixModel } from '../features/logs/matrixModel.ts';
export { MatrixOverlay } from '../features/logs/MatrixOverlay.tsx';
export { MatrixRow } from '../features/logs/MatrixRow.tsx';

const BeforeEntries = lazyPart(async () => (await import('./BeforeEntries.tsx')).BeforeEntries);

/** In free play with everything shown, empty logs would leave half of the page blank. */
function useBlank(): boolean {
  const whole = useRoom(({ everything, layout, presenting }) => everything && layout !== 'mobile' && !presenting);
  const alone = usePageState(({ second }) => second === null);
  const empty = useClusterState(({ story, frame }) => story === null && frame.nodes.every((node) => lastLogIndex(node) === 0));
  // A reader who goes back in time keeps the logs.
  const newest = useClusterState(({ frame }) => frame.eventCount === frame.endEvents && frame.branches.length <= 1);
  return whole && alone && empty && newest;
}

/** The logs, and under them what they make. */
export function LogsView() {
  if (useBlank())
    return (
      <Late>
        <BeforeEntries />
      </Late>
    );
  return (
    <>
      <LogsPanel />
      <Suspense>
        <DictPanel />
      </Suspense>
    </>
  );
}
