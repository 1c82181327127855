// Renders the page's generated sentences: as text with coloured terms and links, or as announcements for screen readers.

import { Fragment, type ReactNode, useEffect, useRef, useState } from 'react';
import type { RichTextLinkTarget, RichTextLink, RichText, RichTextPart } from '../../i18n/text.ts';
import { useCluster, usePageState } from '../state/PageProvider.tsx';
import { resolveTextLinkSelection, useTextLinkSelector, useHighlightOnHover } from '../state/highlights.ts';
import { termColors } from './termColors.ts';
import styles from './RichTextView.module.css';

/**
 * Renders a sentence in which each term number has its term's colour, and each mention of a node, message, entry or event is a
 * link to it. Set `noLinks` inside an element that is itself clickable.
 */
export function RichTextView({ text, noLinks = false }: { text: RichText; noLinks?: boolean }) {
  return text.map((part, i) => <RichTextPartView key={i} part={part} noLinks={noLinks} />);
}

function RichTextPartView({ part, noLinks }: { part: RichTextPart; noLinks: boolean }): ReactNode {
  if (typeof part === 'string') return withUnbrokenNumbers(part);
  if ('term' in part.names) {
    return (
      <strong className={styles.unbroken} style={{ color: termColors(part.names.term).ink }}>
        {part.text}
      </strong>
    );
  }
  return noLinks ? part.text : <Link part={part} names={part.names} />;
}

/** Prevents a line break inside "0.186 s" or "event 17". */
function withUnbrokenNumbers(text: string): ReactNode {
  return text.split(/([\d.]+ m?s\b|event \d+)/).map((piece, i) =>
    i % 2 === 0 ? (
      piece
    ) : (
      <span key={i} className={styles.unbroken}>
        {piece}
      </span>
    ),
  );
}

/**
 * Renders a link to something in the run. The Tab key skips it, because sentences change while they are being read and the target
 * can be reached elsewhere on the page. It is a span because a line could break between a button element and the comma after it.
 */
function Link({ part, names }: { part: RichTextLink; names: Exclude<RichTextLinkTarget, { term: number }> }) {
  const goTo = useTextLinkSelector();
  const { store } = useCluster();
  const highlightHandlers = useHighlightOnHover(() => resolveTextLinkSelection(store.getState().frame, names));
  return (
    <span role="button" className={styles.link} tabIndex={-1} onClick={() => goTo(names)} {...highlightHandlers}>
      {withUnbrokenNumbers(part.text)}
    </span>
  );
}

/** Screen readers announce only changes to a live region that they already know, so a new region stays as it is for this long. */
const NEW_REGION_DELAY_MS = 100;

interface LiveAnnouncementProps {
  readonly text: string;
  readonly minIntervalMs: number;
  /** The text that is in the region from the start. It can be read, but isn't announced. */
  readonly initialText?: string;
  /** Announces only the sentences that the previous text didn't have. */
  readonly onlyNewSentences?: boolean;
}

/**
 * Announces a text and its changes to screen readers through an invisible live region, at most once every `minIntervalMs`. Unlike
 * an element with `role="status"`, it may be mounted together with its text.
 */
export function LiveAnnouncement({ text, minIntervalMs, initialText = '', onlyNewSentences = false }: LiveAnnouncementProps) {
  const [announced, setAnnounced] = useState(initialText);
  const [mountedAt] = useState(() => performance.now());
  const last = useRef(0);
  useEffect(() => {
    const due = Math.max(mountedAt + NEW_REGION_DELAY_MS, last.current + minIntervalMs);
    const timer = setTimeout(
      () => {
        last.current = performance.now();
        setAnnounced(text);
      },
      Math.max(0, due - performance.now()),
    );
    return () => clearTimeout(timer);
  }, [text, minIntervalMs, mountedAt]);
  const parts = onlyNewSentences ? announced.split(/(?<=\.) /) : [announced];
  return (
    <p className="spoken" aria-live="polite">
      {/* Screen readers announce the text nodes that are added. A part that stays keeps its key, and so its node. */}
      {[...new Set(parts)].map((part) => part !== '' && <Fragment key={part}>{`${part} `}</Fragment>)}
    </p>
  );
}

const PLAYBACK_INTERVAL_MS = 1000;

/**
 * Announces the new sentences of a text that describes the run: once a second during playback, and otherwise at once, so that it is
 * never out of date.
 */
export function RunAnnouncement(props: { text: string; initialText?: string }) {
  const playing = usePageState((state) => state.playing);
  return <LiveAnnouncement {...props} minIntervalMs={playing ? PLAYBACK_INTERVAL_MS : 0} onlyNewSentences />;
}
