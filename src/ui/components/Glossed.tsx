// Words of Raft that explain themselves in a text.

import { type ReactNode, Suspense, useEffect, useMemo, useRef, useState } from 'react';
import type { OnDemandWords } from '../../i18n/catalogue.ts';
import { reachedByKeyboard } from '../state/focus.ts';
import { useAskedWords } from '../state/language.tsx';
import { Late, lazyPart } from './lazyPart.tsx';
import { Popover } from './Menu.tsx';
import styles from './Explained.module.css';

// What words mean is read when somebody asks.
const Meaning = lazyPart(async () => (await import('./Meaning.tsx')).Meaning);

/** A pointer that only passes opens nothing, and may go from the word to what it opened. */
const HOVER_MS = 300;
const LEAVE_MS = 200;

interface ExplainedProps {
  readonly what: keyof OnDemandWords['glossary']['terms'];
  /** Its value at this moment. */
  readonly now?: string | null;
  /** Within a text that is read: fainter, and no stop for the Tab key. */
  readonly inText?: boolean;
  readonly children: ReactNode;
}

/** A word of Raft’s that says what it means, on hover, focus and tap. */
export function Explained({ what, now = null, inText = false, children }: ExplainedProps) {
  const [open, setOpen] = useState(false);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const soon = (next: boolean, ms: number) => () => {
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setOpen(next), ms);
  };
  const at = (next: boolean) => {
    clearTimeout(timer.current);
    setOpen(next);
  };
  return (
    <Popover
      label={typeof children === 'string' ? children : what}
      align="center"
      // Over what was read already.
      side={inText ? 'top' : 'bottom'}
      open={open}
      onOpenChange={at}
      quiet
      className={styles.surface ?? ''}
      trigger={
        <button
          type="button"
          className={styles.word}
          data-in-text={inText || undefined}
          tabIndex={inText ? -1 : 0}
          onPointerEnter={({ pointerType }) => {
            if (pointerType === 'mouse') soon(true, HOVER_MS)();
          }}
          onPointerLeave={({ pointerType }) => {
            if (pointerType === 'mouse') soon(false, LEAVE_MS)();
          }}
          onFocus={({ currentTarget }) => {
            if (reachedByKeyboard(currentTarget)) at(true);
          }}
          onBlur={() => at(false)}
        >
          {children}
        </button>
      }
    >
      <Late>
        <div className={styles.meaning} onPointerEnter={() => clearTimeout(timer.current)} onPointerLeave={soon(false, LEAVE_MS)}>
          <Meaning what={what} now={now} />
        </div>
      </Late>
    </Popover>
  );
}

/** A text whose words of Raft’s explain themselves, as soon as their meanings are there. */
export function Glossed({ text }: { text: string }) {
  return (
    <Suspense fallback={text}>
      <Parts text={text} />
    </Suspense>
  );
}

function Parts({ text }: { text: string }) {
  const { terms } = useAskedWords().glossary;
  const parts = useMemo(() => glossedParts(text, terms), [text, terms]);
  return parts.map(({ text: part, what }, i) =>
    what === null ? (
      part
    ) : (
      <Explained key={i} what={what} inText>
        {part}
      </Explained>
    ),
  );
}

// Finds the glossary's words in a text.

/** A piece of a text; with `what` it is a word of the glossary. */
export interface GlossedPart<T extends string> {
  readonly text: string;
  readonly what: T | null;
}

/** `text` in pieces. Each word is found where it comes first, whole, and with a capital or without. */
export function glossedParts<T extends string>(
  text: string,
  terms: Readonly<Record<T, { readonly forms?: readonly string[] }>>,
): GlossedPart<T>[] {
  const byForm = new Map(
    (Object.keys(terms) as T[]).flatMap((what) => (terms[what].forms ?? []).map((form) => [form.toLowerCase(), what] as const)),
  );
  // The longest first: an old leader is no leader.
  const forms = [...byForm.keys()].sort((a, b) => b.length - a.length);
  const parts: GlossedPart<T>[] = [];
  const found = new Set<T>();
  let from = 0;
  for (const match of text.matchAll(new RegExp(`(?<![\\p{L}\\d-])(?:${forms.join('|')})(?![\\p{L}\\d-])`, 'giu'))) {
    const what = byForm.get(match[0].toLowerCase());
    if (what === undefined || found.has(what)) continue;
    found.add(what);
    if (match.index > from) parts.push({ text: text.slice(from, match.index), what: null });
    parts.push({ text: match[0], what });
    from = match.index + match[0].length;
  }
  return from < text.length ? [...parts, { text: text.slice(from), what: null }] : parts;
}
