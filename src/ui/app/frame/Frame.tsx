// The frame that every mode fills: top bar, text column, stage, side panel and time bar. It only arranges them, at every width.

import { type CSSProperties, type ReactNode, useLayoutEffect } from 'react';
import { useWords } from '../../state/language.tsx';
import { useIsCramped, useLayoutState } from '../../state/layoutStore.ts';
import styles from './Frame.module.css';

/** The stage's default share of the width that it splits with the side panel, by the panel's width. */
export const STAGE_SHARES = { normal: 0.52, wide: 0.33 } as const;
export type SidePanelWidth = keyof typeof STAGE_SHARES;

interface FrameProps {
  readonly bar: ReactNode;
  /** The text column. It must be a landmark with its own accessible name. */
  readonly column: ReactNode;
  /** The playback buttons at the foot of the text column. Without them, the column extends to the bottom and brings its own buttons. */
  readonly foot?: ReactNode;
  readonly stage: ReactNode;
  /** The side panel, if it is open. On a phone it replaces the stage. */
  readonly side?: ReactNode;
  /** A line below the stage and the side panel. */
  readonly status?: ReactNode;
  readonly time?: ReactNode;
  /** The time bar's height in px while it is expanded. */
  readonly timeHeight?: number | null;
  /** A `wide` column has up to 448 px instead of 336, for the longer texts of lessons and stories. `medium` is between. */
  readonly columnWidth?: 'normal' | 'medium' | 'wide';
  /** A `wide` side panel, for code or terminals, has twice the stage's width. On a phone it also replaces the text. */
  readonly sideWidth?: SidePanelWidth;
  /** The stage's default share of the width, if it isn't the one that goes with `sideWidth`. */
  readonly stageShare?: number;
  /** The percentage of the height that the text column takes on a phone, if the stage has room. */
  readonly phoneTextShare?: number;
  /** Hides the dividing lines, for the screen before the first click. */
  readonly bare?: boolean;
}

/** The height of the closed time bar in px, which notices stay above. */
const TIME_BAR_HEIGHT = 80;

export function Frame({ bar, column, foot, stage, side, status, time, timeHeight, ...look }: FrameProps) {
  const { columnWidth = 'normal', sideWidth = 'normal', phoneTextShare = 44, bare } = look;
  const { regions } = useWords().app;
  const layout = useLayoutState((state) => (state.phone ? 'phone' : state.layout));
  const share = useLayoutState((state) => state.stageShare) ?? look.stageShare ?? STAGE_SHARES[sideWidth];
  const chosenWidth = useLayoutState((state) => state.inspector);
  const isCramped = useIsCramped();
  // Notices are rendered outside the frame, so the height is published on the document.
  useLayoutEffect(() => {
    const { style } = document.documentElement;
    style.setProperty('--timeline', `${timeHeight ?? TIME_BAR_HEIGHT}px`);
    return () => void style.removeProperty('--timeline');
  }, [timeHeight]);
  return (
    <div
      className={styles.frame}
      style={
        {
          '--stage-share': share,
          '--text-share': `${phoneTextShare}%`,
          '--chosen-column': chosenWidth && `${chosenWidth}px`,
        } as CSSProperties
      }
      data-frame={layout}
      data-column={columnWidth}
      data-side={side ? sideWidth : undefined}
      data-foot={foot ? '' : undefined}
      data-time={timeHeight ? 'open' : time || foot ? 'closed' : undefined}
      data-cramped={isCramped || undefined}
      data-bare={bare || undefined}
    >
      {bar}
      <div className={styles.column} data-part="column">
        {column}
      </div>
      <main className={styles.main}>
        <div className={styles.views} data-part="views">
          {!(side && layout === 'phone') && (
            <div className={styles.stage} data-part="stage">
              {stage}
            </div>
          )}
          {side}
        </div>
        {status}
      </main>
      {(time || foot) && (
        <section className={styles.timeRegion} aria-label={regions.time}>
          {foot && <div className={styles.foot}>{foot}</div>}
          <div className={styles.time} data-part="time">
            {time}
          </div>
        </section>
      )}
    </div>
  );
}
