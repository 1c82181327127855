// Tells screen readers the inspector's answer after the user has asked "Why?" or "What if?".

import { useState } from 'react';
import type { Explanation } from '../../../session/facts/why/whyQuestions.ts';
import { plainText } from '../../../i18n/text.ts';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { useInspectionWords } from '../../state/language.tsx';
import { useClusterState, usePageState } from '../../state/PageProvider.tsx';
import { useUiState } from '../../state/uiStore.ts';

interface WhyAnnouncementProps {
  /** The explanation, or a text in its place if the selection has none. */
  readonly why: Explanation | string;
}

/** Returns a number that changes each time that the user asks about the selection, or null if they have only selected it. */
export function useWhyRequest(): number | null {
  const selection = useClusterState((state) => state.selection);
  return useUiState(({ whyRequest }) => (whyRequest.about === selection ? whyRequest.count : null));
}

/** Announces the answer each time that the user asks about the selection. Selecting alone announces nothing. */
export function WhyAnnouncement({ why }: WhyAnnouncementProps) {
  const request = useWhyRequest();
  return request !== null && <AnswerAnnouncement key={request} why={why} />;
}

/** Announces an answer, and its changes while the run is paused. During playback it could change with every frame, so the last one stays. */
export function AnswerAnnouncement({ why }: WhyAnnouncementProps) {
  const words = useInspectionWords().why;
  const playing = usePageState((state) => state.playing);
  const format = (): string => {
    if (typeof why === 'string') return why;
    const { question, answer, remark } = words.format(why);
    return [question, answer, remark].map(plainText).join(' ');
  };
  const [text, setText] = useState(format);
  const current = playing ? text : format();
  if (current !== text) setText(current);
  return <LiveAnnouncement text={current} minIntervalMs={0} />;
}
