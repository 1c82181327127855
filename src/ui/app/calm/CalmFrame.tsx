// The calm page's frame: words, stage and side, with time under them.

import { type ReactNode, useLayoutEffect } from 'react';
import { useWords } from '../../state/language.tsx';
import type { LayoutName } from '../../state/roomStore.ts';
import styles from './CalmFrame.module.css';

/** Notices stand above the region of time, outside of the layout, so the whole page knows its height. */
export function useTimeHeight(px: number): void {
  useLayoutEffect(() => {
    const { style } = document.documentElement;
    style.setProperty('--timeline', `${px}px`);
    return () => void style.removeProperty('--timeline');
  }, [px]);
}

/** px of what stands under the stage: with a strip of time, and with the lanes. */
const HEIGHTS = { strip: 80, lanes: 196 } as const;

export interface CalmFrameProps {
  readonly layout: Exclude<LayoutName, 'mobile'>;
  readonly bar: ReactNode;
  /** The words: a landmark with a name of its own. */
  readonly column: ReactNode;
  /** Under the words, always in the same place. Null: the column has its own, and reaches down. */
  readonly foot: ReactNode;
  readonly stage: ReactNode;
  /** Null: closed. */
  readonly logs: ReactNode;
  /** Right of the foot. */
  readonly time: ReactNode;
  /** `time` has the height of lanes, not of a strip. */
  readonly lanes?: boolean;
  /** The words are read for long, as in a lesson or a story: they have 448 px in place of 336. */
  readonly wide?: boolean;
  /** Before the first click nothing is parted from anything by a line. */
  readonly bare?: boolean;
}

/** Words and buttons at the left, pictures at the right, time below. What stands where, for free play, lessons and stories alike. */
export function CalmFrame({ layout, bar, column, foot, stage, logs, time, lanes = false, wide = false, bare = false }: CalmFrameProps) {
  const { panels, regions } = useWords().app;
  useTimeHeight(lanes ? HEIGHTS.lanes : HEIGHTS.strip);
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
