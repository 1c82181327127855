import { Suspense } from 'react';
import { DictPanel } from '../features/dict/DictPanel.tsx';
import { LogsPanel } from '../features/logs/LogsPanel.tsx';

// For those that draw the same logs in a size of their own: pictures, and pages that are embedded or in front of a class. In a file by themselves
// these parts would cost every visitor.
export { keyItems, keyTerms, rowFates } from '../features/logs/fates.ts';
export { axisOf, cellWidth, sizesFor } from '../features/logs/geometry.ts';
export { LogKey } from '../features/logs/LogKey.tsx';
export { LogMatrix } from '../features/logs/LogMatrix.tsx';
export { MatrixHeads } from '../features/logs/MatrixHeads.tsx';
export { matrixModel } from '../features/logs/matrixModel.ts';
export { MatrixOverlay } from '../features/logs/MatrixOverlay.tsx';
export { MatrixRow } from '../features/logs/MatrixRow.tsx';

/** The logs, and under them what they make. */
export function LogsView() {
  return (
    <>
      <LogsPanel />
      <Suspense>
        <DictPanel />
      </Suspense>
    </>
  );
}
