// Sentences of the page, to be seen and to be heard.

import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { TextReference, ReferencePart, RichText, TextPart } from '../../i18n/text.ts';
import { useCluster } from '../state/PageProvider.tsx';
import { placeOf, useGoTo, usePointOut } from '../state/pointing.ts';
import { termColours } from './termInk.ts';
import styles from './Said.module.css';

/**
 * A sentence in which every term stands in its ink and what is named can be
 * clicked. `still`: inside something that is itself clicked, so only coloured.
 */
export function Said({ text, still = false }: { text: RichText; still?: boolean }) {
  return text.map((part, i) => <SaidPart key={i} part={part} still={still} />);
}

function SaidPart({ part, still }: { part: TextPart; still: boolean }): ReactNode {
  if (typeof part === 'string') return part;
  if ('term' in part.names) {
    return (
      <strong className={styles.term} style={{ color: termColours(part.names.term).ink }}>
        {part.text}
      </strong>
    );
  }
  return still ? part.text : <Link part={part} names={part.names} />;
}

/**
 * Out of the tab order: sentences change while they are read, and what they name has a place of its own on the page.
 * No button element: a line could break between it and the comma behind it.
 */
function Link({ part, names }: { part: ReferencePart; names: Exclude<TextReference, { term: number }> }) {
  const goTo = useGoTo();
  const { store } = useCluster();
  const ringing = usePointOut(() => placeOf(store.getState().frame, names));
  return (
    <span role="button" className={styles.link} tabIndex={-1} onClick={() => goTo(names)} {...ringing}>
      {part.text}
    </span>
  );
}

/** Says a changing text aloud, at most once in `quietMs`; not to be seen. The `first` text is there from the start, to be read. */
export function Spoken({ text, quietMs, first = '' }: { text: string; quietMs: number; first?: string }) {
  const [said, setSaid] = useState(first);
  const last = useRef(0);
  useEffect(() => {
    const wait = Math.max(0, quietMs - (performance.now() - last.current));
    const timer = setTimeout(() => {
      last.current = performance.now();
      setSaid(text);
    }, wait);
    return () => clearTimeout(timer);
  }, [text, quietMs]);
  return (
    <p className="spoken" aria-live="polite">
      {said}
    </p>
  );
}
