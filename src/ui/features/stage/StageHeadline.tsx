// The headline above the cluster diagram, which summarises the state of the cluster in a sentence or two.

import type { ComponentType } from 'react';
import { latestViolation, latestViolationBeforeCursor } from '../../../session/facts/brokenInvariants.ts';
import { clusterHeadlineFacts, type ClusterHeadlineFacts } from '../../../session/facts/headline/headlineFacts.ts';
import { failureAtPlayhead } from '../../../session/facts/story/storyMoments.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { FirstRenderWords } from '../../../i18n/catalogue.ts';
import type { RichText } from '../../../i18n/text.ts';
import { RichTextView } from '../../components/RichTextView.tsx';
import { termColors } from '../../components/termColors.ts';
import { useWords } from '../../state/language.tsx';
import { useClusterState, usePageState } from '../../state/PageProvider.tsx';
import styles from './StageHeadline.module.css';

/**
 * Renders the sentences of the status summary above the cluster diagram, each in the colour of its Raft term. `Text` renders the
 * words of one sentence.
 */
export function HeadlineTitle({
  title,
  Text = RichTextView,
}: Pick<ReturnType<FirstRenderWords['headline']>, 'title'> & { Text?: ComponentType<{ text: RichText }> }) {
  return title.map(({ text, term, tone }, i) => (
    <span key={i}>
      {i > 0 && ' '}
      <span className={styles.part} data-tone={tone} style={term === null ? undefined : { color: termColors(term).ink }}>
        <Text text={text} />
      </span>
    </span>
  ));
}

/**
 * Returns the headline above the cluster diagram: a title that summarises the cluster's current state, a line of detail, and their facts.
 * With `standsAlone` it also names a violation at the playhead, which the page otherwise shows on a card.
 */
export function useClusterHeadline({ asIfPlaying = false, standsAlone = false } = {}): ReturnType<FirstRenderWords['headline']> & {
  readonly facts: ClusterHeadlineFacts;
} {
  // Select the facts as a JSON string, so that the many frames with the same headline cause no render.
  const facts = useClusterState((state) =>
    JSON.stringify([
      clusterHeadlineFacts(state.frame, state.setup.cluster.options),
      (standsAlone ? latestViolation : latestViolationBeforeCursor)(state.frame),
    ]),
  );
  const isPaused = usePageState((state) => !state.playing && !asIfPlaying);
  const [now, broken] = JSON.parse(facts) as [ClusterHeadlineFacts, Violation | null];
  return { ...useWords().headline(now, broken, isPaused, useClusterState(failureAtPlayhead)), facts: now };
}
