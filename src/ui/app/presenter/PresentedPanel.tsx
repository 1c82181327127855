import { lazy, useMemo, useRef } from 'react';
import type { Cluster } from '../../../session/contract/cluster.ts';
import { SideHead } from '../../features/compare/SideHead.tsx';
import { useSides } from '../../features/compare/useSides.ts';
import { useLesson } from '../../features/lesson/useLesson.ts';
import type { MatrixSizes } from '../../features/logs/geometry.ts';
import { ClusterProvider } from '../../state/PageProvider.tsx';
import { useBox } from '../../state/useBox.ts';
import { useNodesFrame } from '../../state/useNodesFrame.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { docked, type Panel } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import styles from './Presenter.module.css';

/** The ring under its headline; styles take its tools away. */
export function PresentedStage({ panels }: { panels: readonly Panel[] }) {
  const words = useWords();
  return docked(panels, 'stage').map((panel) => (
    <section key={panel.id} className={styles.stage} aria-label={panel.words(words).label}>
      <PanelView panel={panel} />
    </section>
  ));
}

/** Both clusters of a comparison: their headlines say what came of the difference. */
export function PresentedSides({ second, panels }: { second: Cluster; panels: readonly Panel[] }) {
  const sides = useSides(second);
  return (
    <>
      <Side side="A" title={sides.a} panels={panels} />
      <ClusterProvider cluster={second}>
        <Side side="B" title={sides.b} panels={panels} />
      </ClusterProvider>
    </>
  );
}

function Side({ side, title, panels }: { side: 'A' | 'B'; title: string; panels: readonly Panel[] }) {
  const { regions } = useWords().app;
  return (
    <section className={styles.side} aria-label={regions.cluster(side, title)}>
      <SideHead side={side} title={title} />
      {docked(panels, 'stage').map((panel) => (
        <div key={panel.id} className={styles.stage}>
          <PanelView panel={panel} half />
        </div>
      ))}
    </section>
  );
}

/** What a lesson has beside the stage; without one, the logs. */
export function PresentedPanel({ panels }: { panels: readonly Panel[] }) {
  const words = useWords();
  const wanted = useLesson()?.step.panel ?? 'logs';
  const panel = panels.find(({ id }) => id === wanted);
  if (wanted === 'logs' || panel === undefined) return <PresentedLogs />;
  return (
    <section className={styles.panel} aria-label={panel.words(words).label} data-scrolls={panel.scrolls || undefined}>
      <PanelView panel={panel} />
    </section>
  );
}

type LogParts = typeof import('../LogsView.tsx');

const PresentedLogs = lazy(async () => {
  const parts = await import('../LogsView.tsx');
  return { default: () => <Logs parts={parts} /> };
});

const PADDING = 14;
/** So many rows have room for two lines each. */
const TWO_LINES = 6;
/** px for a term alone; for the rows’ heads, and between cells. */
const [TERM, HEAD, GAP] = [20, 92, 3];

/** The logs as they are on the disks: what a leader knows of them is for a smaller round. */
function Logs({ parts: { axisOf, cellWidth, sizesFor, LogMatrix } }: { parts: LogParts }) {
  const words = useWords().app.panels.logs;
  const frame = useNodesFrame();
  const place = useRef<HTMLElement>(null);
  const { base, last, hasSnapshot } = axisOf(frame.nodes);
  const count = frame.nodes.length;
  const width = (useBox(place)?.width ?? 0) - 2 * PADDING;
  const columns = last - base + (hasSnapshot ? 1 : 0);
  const dense = count > TWO_LINES;
  const wide = cellWidth(width, columns, false);
  // A term alone needs little: Figure 7 has twelve columns.
  const cell = dense ? Math.max(TERM, Math.min(wide, Math.floor((width - HEAD) / columns) - GAP)) : wide;
  const sizes = useMemo(
    (): MatrixSizes => ({ ...sizesFor(count, cell, 'usual'), ...(dense ? { heads: 26, pitch: 28, cellHeight: 24 } : { pitch: 42 }) }),
    [sizesFor, count, cell, dense],
  );
  return (
    <section ref={place} className={styles.logs} aria-label={words.label} data-dense={dense || undefined}>
      <LogMatrix frame={frame} sizes={sizes} view="disks" />
    </section>
  );
}
