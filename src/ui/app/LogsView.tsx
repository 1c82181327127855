/** Assembles the Logs panel: the nodes' Raft logs, and below them the key-value data that results from applying them. */
import { KeyValueDataPanel } from '../features/dict/KeyValueDataPanel.tsx';
import { LogsPanel } from '../features/logs/LogsPanel.tsx';
import { useLayoutState } from '../state/layoutStore.ts';
import { useClusterState } from '../state/PageProvider.tsx';
import { offStageSubject } from './storySubject.ts';

// These re-exports serve views that draw the logs at their own size: exported images, embedded pages and the presenter. As a
// separate chunk they would add to every visitor's download.
export { logColumnRangeOf, chooseCellWidth, matrixSizesFor } from '../features/logs/geometry.ts';
export { useColumnsToFit } from '../features/logs/removedEntriesLayout.ts';
export { LogsPanel };
export { LogMatrix } from '../features/logs/LogMatrix.tsx';
export { LogsPicture } from '../features/logs/LogsPicture.tsx';
import { RetryingSuspense } from '../components/RetryingSuspense.tsx';

export function LogsView() {
  const phone = useLayoutState((state) => state.phone);
  const isDataFirst = useClusterState(offStageSubject) === 'data' && phone;
  return (
    <>
      {!isDataFirst && <LogsPanel />}
      <RetryingSuspense>
        <KeyValueDataPanel />
      </RetryingSuspense>
      {isDataFirst && <LogsPanel />}
    </>
  );
}
