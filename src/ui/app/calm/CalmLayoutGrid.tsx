// The grid of the default, simplified layout that new visitors see: a text column, the cluster diagram and an optional side
// panel, with the playback controls below.

import { type ReactNode, useLayoutEffect } from 'react';
import { useWords } from '../../state/language.tsx';
import type { LayoutBreakpoint } from '../../state/layoutStore.ts';
import styles from './CalmLayoutGrid.module.css';

/**
 * Publishes the timeline region's height as the CSS variable `--timeline` on the document. Notices are rendered outside the
 * layout and need it to sit above that region.
 */
export function useTimelineHeightCss(px: number): void {
  useLayoutEffect(() => {
    const { style } = document.documentElement;
    style.setProperty('--timeline', `${px}px`);
    return () => void style.removeProperty('--timeline');
  }, [px]);
}

/** Height of the region below the stage in px, with the one-line strip and with the full timeline. */
const HEIGHTS = { strip: 80, lanes: 196 } as const;

export interface CalmLayoutGridProps {
  readonly layout: Exclude<LayoutBreakpoint, 'mobile'>;
  readonly bar: ReactNode;
  /** The text column. It must be a landmark with its own accessible name. */
  readonly column: ReactNode;
  /** Controls at a fixed position below the text column. If null, the column extends to the bottom and brings its own. */
  readonly foot: ReactNode;
  readonly stage: ReactNode;
  /** The side panel, or null if it is closed. */
  readonly logs: ReactNode;
  /** The timeline or its strip, to the right of `foot`. */
  readonly time: ReactNode;
  /** Gives `time` the height of the full timeline instead of a strip. */
  readonly lanes?: boolean;
  /** Widens the text column from 336 px to 448 px, for the longer texts of lessons and stories. */
  readonly wide?: boolean;
  /** Hides the dividing lines, for the screen before the first click. */
  readonly bare?: boolean;
}

/**
 * The grid of the default, simplified layout: text and buttons on the left, the cluster diagram and logs on the right, and the
 * timeline below. Free play, lessons and narrated runs all use it.
 */
export function CalmLayoutGrid({
  layout,
  bar,
  column,
  foot,
  stage,
  logs,
  time,
  lanes = false,
  wide = false,
  bare = false,
}: CalmLayoutGridProps) {
  const { panels, regions } = useWords().app;
  useTimelineHeightCss(lanes ? HEIGHTS.lanes : HEIGHTS.strip);
  return (
    <div
      className={styles.page}
      data-layout={layout}
      data-wide={wide || undefined}
      data-bare={bare || undefined}
      data-logs={logs !== null || undefined}
      data-lanes={lanes || undefined}
    >
      {bar}
      <div className={styles.column} style={foot === null ? { gridRowEnd: 'foot' } : undefined}>
        {column}
      </div>
      <main className={styles.main}>
        <section className={styles.stage} aria-label={panels.stage.label}>
          {stage}
        </section>
        {logs !== null && <div className={styles.logs}>{logs}</div>}
      </main>
      <section className={styles.timeRegion} aria-label={regions.time}>
        {foot !== null && <div className={styles.foot}>{foot}</div>}
        <div className={styles.time}>{time}</div>
      </section>
    </div>
  );
}
