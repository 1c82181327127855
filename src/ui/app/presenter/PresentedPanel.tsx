// The presenter's side panel: the logs in a simplified form, or the panel that a lesson's step asks for.

import { lazy, useMemo, useRef } from 'react';
import { LazyBoundary } from '../../components/lazyComponent.tsx';
import type { MatrixSizes } from '../../features/logs/geometry.ts';
import { useWords } from '../../state/language.tsx';
import { useFrameIgnoringHeartbeats } from '../../state/timelineStore.ts';
import { useElementSize } from '../../state/useElementSize.ts';
import { logsPanel, sidePanels } from '../panels.ts';
import { PanelView } from '../PanelView.tsx';
import styles from './PresentedPanel.module.css';

export function PresentedPanel({ id }: { id: string }) {
  const words = useWords();
  const panel = sidePanels.find((each) => each.id === id) ?? logsPanel;
  return (
    <section className={styles.panel} aria-label={panel.words(words).label} data-scrolls={panel.scrolls}>
      <LazyBoundary fallback={<div aria-busy="true" />}>
        {panel === logsPanel ? <PresentedLogs /> : <PanelView panel={panel} />}
      </LazyBoundary>
    </section>
  );
}

type LogParts = typeof import('../LogsView.tsx');

const PresentedLogs = lazy(async () => {
  const parts = await import('../LogsView.tsx');
  return { default: () => <Logs parts={parts} /> };
});

const PADDING = 14;
/** The most nodes, and the most columns, for which log cells have space for a term and a command. */
const MAX_DETAILED = { nodes: 6, columns: 7 } as const;
/** Widths in px when cells show only their term: the narrowest cell, the row headers, and the gap between cells. */
const DENSE = { cell: 18, rowHeader: 62, gap: 3 } as const;

/** Renders the logs as stored on disk. The leader's view of them is too much detail for a lecture. */
function Logs({ parts: { logColumnRangeOf, chooseCellWidth, matrixSizesFor, useColumnsToFit, LogMatrix } }: { parts: LogParts }) {
  const frame = useFrameIgnoringHeartbeats();
  const place = useRef<HTMLDivElement>(null);
  const { base, last, hasSnapshot } = logColumnRangeOf(frame.nodes);
  const count = frame.nodes.length;
  const width = (useElementSize(place)?.width ?? 0) - 2 * PADDING;
  const columns = last - base + (hasSnapshot ? 1 : 0);
  const dense = count > MAX_DETAILED.nodes || columns > MAX_DETAILED.columns;
  const toFit = useColumnsToFit(frame);
  const wide = chooseCellWidth(width - toFit.extraPx, toFit.columns, true);
  // Cells that show only a term can be narrow, which the twelve columns of Figure 7 need.
  const cell = dense ? Math.max(DENSE.cell, Math.min(wide, Math.floor((width - DENSE.rowHeader) / columns) - DENSE.gap)) : wide;
  const sizes = useMemo(
    (): MatrixSizes => ({
      ...matrixSizesFor(count, cell, 'usual'),
      ...(dense && { rowHeaderWidth: DENSE.rowHeader, columnHeaderHeight: 26, rowPitch: 36, cellHeight: 28 }),
    }),
    [matrixSizesFor, count, cell, dense],
  );
  return (
    <div ref={place} className={styles.logs} data-dense={dense || undefined}>
      <LogMatrix frame={frame} sizes={sizes} view="disks" />
    </div>
  );
}
