// Lays out one frame of a clip: the headline, the stage beside the logs, and a caption. A `data-layer` is painted when it changes.

import { type ComponentType, type ReactNode, useLayoutEffect, useRef } from 'react';
import type { Term } from '../../../../raft/types.ts';
import { isRunFollowingStory } from '../../../../session/facts/story/storyMoments.ts';
import { cursorAxisPosition, timelineAxisOf } from '../../../../session/facts/timeline/timelineData.ts';
import { termColorDeclarations } from '../../../components/termColors.ts';
import { useAllWords, useLazyDialogWords } from '../../../state/language.tsx';
import { useClusterState, usePageState } from '../../../state/PageProvider.tsx';
import type { ExportableViews } from '../picture/OffscreenImageContent.tsx';
import styles from './ClipSheet.module.css';

export interface ClipViews extends Pick<ExportableViews, 'Stage' | 'Logs'> {
  /** Renders a `ClipHeadline`. */
  readonly Headline: ComponentType;
  /** In a comparison, the name of the cluster that is drawn. It replaces the chapters' names, which are about both clusters. */
  readonly comparedCluster?: string;
}

/** Heights in CSS px. At the smallest height of the sheet, a px is about a point on a slide. */
const HEIGHTS = { sheet: 576, headline: 100, caption: 32, logRow: 50, aroundLogRows: 130 };
/** The space beside the stage, and beside the logs, on both sides together. */
const MARGINS = 24;

interface ClipSheetProps {
  readonly views: ClipViews;
  /** The most nodes in any frame. More nodes get a larger sheet, so that every log has its row. */
  readonly nodeCount: number;
  /** The terms that have a colour on the page, which shows another moment. */
  readonly pageTerms: readonly Term[];
}

export function ClipSheet({ views: { Headline, Stage, Logs, comparedCluster }, nodeCount, pageTerms }: ClipSheetProps) {
  const sheet = useRef<HTMLDivElement>(null);
  const colors = useClusterState(({ frame }) => termColorDeclarations(frame.termsByColor ?? []));
  useLayoutEffect(() => {
    if (sheet.current !== null) sheet.current.style.cssText = termColorDeclarations(pageTerms).replace(/:[^;]+/g, ':initial') + colors;
  }, [colors, pageTerms]);
  const text = HEIGHTS.headline + HEIGHTS.caption;
  const height = Math.max(HEIGHTS.sheet - text, HEIGHTS.aroundLogRows + nodeCount * HEIGHTS.logRow);
  const width = Math.round(((height + text) * 16) / 9 / 2);
  return (
    <div ref={sheet} className={styles.sheet}>
      <div data-layer className={styles.headline} style={{ width: 2 * width, height: HEIGHTS.headline }}>
        <Headline />
      </div>
      <div data-layer style={{ width, height }}>
        <div className={styles.stage} style={{ insetInline: MARGINS / 2 }}>
          <Stage widthPx={width - MARGINS} heightPx={height} />
        </div>
      </div>
      <div data-layer className={styles.logs} style={{ width, height }}>
        <Logs width={width - MARGINS} />
      </div>
      <div data-layer className={styles.caption} style={{ width: 2 * width, height: HEIGHTS.caption }}>
        <Caption comparedCluster={comparedCluster} />
      </div>
    </div>
  );
}

/** The font size of the headline's detail, in px. The title's size follows it. */
const HEADLINE_FONT = { largest: 17, smallest: 10 };

/** Sets a headline as large as its space allows, so that a long one isn't cut off. */
export function ClipHeadline({ title, detail }: { title: ReactNode; detail: ReactNode }) {
  const block = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    for (let size = HEADLINE_FONT.largest; block.current !== null && size >= HEADLINE_FONT.smallest; size -= 1) {
      block.current.style.fontSize = `${size}px`;
      if (block.current.offsetTop + block.current.offsetHeight <= HEIGHTS.headline) break;
    }
  });
  return (
    <div ref={block}>
      <h2>{title}</h2>
      <p>{detail}</p>
    </div>
  );
}

function Caption({ comparedCluster }: { comparedCluster: string | undefined }) {
  const { app, ui } = useAllWords();
  const words = useLazyDialogWords().clip;
  const state = useClusterState((all) => all);
  const speed = usePageState((page) => page.speed);
  const { title, story, frame } = state;
  const axis = timelineAxisOf(state);
  const chapters = story !== null && isRunFollowingStory(story, frame) ? story.chapters : [];
  const remaining = chapters.filter(({ until }) => frame.eventCount <= until.event);
  const chapter = remaining.find(({ until }) => frame.time <= until.time) ?? remaining[0];
  return (
    <>
      <span className="clip">
        <strong>{title ?? app.name}</strong> {comparedCluster ?? chapter?.name}
      </span>
      {axis === 'time' && <span>{words.speedName(speed)}</span>}
      <span className={styles.time}>{ui.place(axis, cursorAxisPosition(state, frame.time))}</span>
    </>
  );
}
