/** The headline of views that show a run without the page's text column and cards: embeds, pictures, clips and slides. */
import { useRef } from 'react';
import type { NarrationText } from '../../i18n/en/narration.ts';
import { plainText } from '../../i18n/text.ts';
import { latestViolation } from '../../session/facts/brokenInvariants.ts';
import { isFreePlayRun } from '../../session/facts/story/storyMoments.ts';
import { RichTextView, RunAnnouncement } from '../components/RichTextView.tsx';
import { HeadlineTitle, useClusterHeadline } from '../features/stage/StageHeadline.tsx';
import { useClusterState } from '../state/PageProvider.tsx';
import { useElementSize } from '../state/useElementSize.ts';
import { useNarration } from './freePlay/Narration.tsx';
import styles from './StandaloneHeadline.module.css';

/** In free play, returns what has become of the user's latest action. After a violation, or in a story, returns the cluster's state. */
export function useStandaloneNarration({ asIfPlaying = false } = {}): NarrationText & {
  readonly cluster: ReturnType<typeof useClusterHeadline>;
} {
  const cluster = useClusterHeadline({ asIfPlaying, standsAlone: true });
  const narration = useNarration(cluster);
  const isNarrated = useClusterState((state) => isFreePlayRun(state) && latestViolation(state.frame) === null);
  return { ...(isNarrated ? narration : { title: cluster.title, paragraphs: [cluster.detail], status: null }), cluster };
}

/** A title taller than this many px has wrapped to a second line. */
const LINE_PX = 36;

/** Renders a title and one paragraph in a box of fixed height, and announces changes to screen readers. */
export function StandaloneHeadline() {
  const narration = useStandaloneNarration();
  // Append the cluster's title rather than the longer `status.title`, which would leave no line for the paragraph on a phone.
  const title = [...narration.title, ...(narration.status === null ? [] : narration.cluster.title)];
  const [detail = []] = narration.paragraphs;
  const titleText = title.map(({ text }) => plainText(text)).join(' ');
  const fullText = `${titleText} ${plainText(detail)}`;
  const heading = useRef<HTMLHeadingElement>(null);
  const long = (useElementSize(heading)?.height ?? 0) > LINE_PX;
  return (
    <div className={styles.caption}>
      <h2 ref={heading} data-long={long || undefined} className={styles.title} title={titleText}>
        <HeadlineTitle title={title} />
      </h2>
      <p className={styles.detail} title={plainText(detail)}>
        <RichTextView text={detail} />
      </p>
      <RunAnnouncement text={fullText} initialText={fullText} />
    </div>
  );
}
