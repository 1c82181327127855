// Shows glossary definitions for Raft words such as "term" or "commit index" in a popover, and finds those words in running text.

import { type PointerEvent, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import type { LazyDialogWords } from '../../i18n/catalogue.ts';
import { wasFocusedByKeyboard } from '../state/focus.ts';
import { useLazyDialogWords } from '../state/language.tsx';
import { LazyBoundary, lazyComponent } from './lazyComponent.tsx';
import { Popover } from './Menu.tsx';
import { RetryingSuspense } from './RetryingSuspense.tsx';
import styles from './Explained.module.css';

// The popover's content is loaded the first time that a definition is opened.
const GlossaryDefinition = lazyComponent(async () => (await import('./GlossaryDefinition.tsx')).GlossaryDefinition);

/**
 * The delays before the popover opens and closes. They keep a passing pointer from opening it, and give the pointer time to move
 * from the word into the popover.
 */
const HOVER_MS = 300;
const LEAVE_MS = 200;

interface GlossaryWordProps {
  readonly entry: keyof LazyDialogWords['glossary']['terms'];
  /** The current value of the thing that the word names, such as the current term number. */
  readonly currentValue?: string | null;
  /** Set this for a word inside running text. It is then marked more faintly, and the Tab key skips it. */
  readonly inText?: boolean;
  readonly children: ReactNode;
}

/** Renders a word that shows its glossary definition in a popover on hover, focus or tap. */
export function GlossaryWord({ entry, currentValue = null, inText = false, children }: GlossaryWordProps) {
  const [open, setOpen] = useState(false);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const isHovered = useRef(false);
  useEffect(() => () => clearTimeout(timer.current), []);
  // Only a mouse hovers. A tap also fires pointerleave, which would close the definition.
  const onHover =
    (next: boolean, ms: number) =>
    ({ pointerType }: PointerEvent) => {
      if (pointerType !== 'mouse') return;
      isHovered.current = next;
      clearTimeout(timer.current);
      timer.current = setTimeout(() => setOpen(next), ms);
    };
  const setOpenNow = (next: boolean) => {
    clearTimeout(timer.current);
    setOpen(next);
  };
  return (
    <Popover
      label={typeof children === 'string' ? children : entry}
      align="center"
      // Open upwards, so that the popover covers only text that has been read already.
      side={inText ? 'top' : 'bottom'}
      open={open}
      onOpenChange={setOpenNow}
      leavesFocus
      className={styles.surface ?? ''}
      trigger={
        <button
          type="button"
          className={styles.word}
          data-glossary
          data-in-text={inText || undefined}
          tabIndex={inText ? -1 : 0}
          onPointerEnter={onHover(true, HOVER_MS)}
          onPointerLeave={onHover(false, LEAVE_MS)}
          // The hover before a click may already have opened the definition, which the click would then close.
          onClick={(event) => open && isHovered.current && event.preventDefault()}
          onFocus={({ currentTarget }) => {
            if (wasFocusedByKeyboard(currentTarget)) setOpenNow(true);
          }}
          onBlur={({ relatedTarget }) => {
            if (!relatedTarget?.closest(`.${styles.surface}`)) setOpenNow(false);
          }}
        >
          {children}
        </button>
      }
    >
      <LazyBoundary>
        <div className={styles.meaning} onPointerEnter={() => clearTimeout(timer.current)} onPointerLeave={onHover(false, LEAVE_MS)}>
          <GlossaryDefinition what={entry} now={currentValue} />
        </div>
      </LazyBoundary>
    </Popover>
  );
}

/** Renders a text in which glossary words open their definitions. Shows the plain text until the glossary has been loaded. */
export function GlossaryText({ text }: { text: string }) {
  return (
    <RetryingSuspense fallback={text}>
      <GlossarySegments text={text} />
    </RetryingSuspense>
  );
}

function GlossarySegments({ text }: { text: string }) {
  const { terms } = useLazyDialogWords().glossary;
  const parts = useMemo(() => splitByGlossaryWords(text, terms), [text, terms]);
  // Browsers may break a line after any button, which would start the next line with a comma.
  const punctuationAfter = (i: number) => (parts[i]?.entry ? (/^[,.:;?!)]+/.exec(parts[i + 1]?.text ?? '')?.[0] ?? '') : '');
  return parts.map(({ text: part, entry }, i) =>
    entry === null ? (
      part.slice(punctuationAfter(i - 1).length)
    ) : (
      <span key={i} className={styles.unbroken}>
        <GlossaryWord entry={entry} inText>
          {part}
        </GlossaryWord>
        {punctuationAfter(i)}
      </span>
    ),
  );
}

/** A piece of a text. `entry` is the key of its glossary entry, or null for ordinary text. */
export interface GlossarySegment<T extends string> {
  readonly text: string;
  readonly entry: T | null;
}

/**
 * Splits a text into glossary words and the ordinary text between them. Only the first occurrence of each glossary entry is
 * marked. Matches whole words and ignores case.
 */
export function splitByGlossaryWords<T extends string>(
  text: string,
  terms: Readonly<Record<T, { readonly forms?: readonly string[] }>>,
): GlossarySegment<T>[] {
  const byForm = new Map(
    (Object.keys(terms) as T[]).flatMap((entry) => (terms[entry].forms ?? []).map((form) => [form.toLowerCase(), entry] as const)),
  );
  // Try the longest forms first, so that "old leader" isn't matched as "leader".
  const forms = [...byForm.keys()].sort((a, b) => b.length - a.length);
  const parts: GlossarySegment<T>[] = [];
  const found = new Set<T>();
  let from = 0;
  for (const match of text.matchAll(new RegExp(`(?<![\\p{L}\\d-])(?:${forms.join('|')})(?![\\p{L}\\d-])`, 'giu'))) {
    const entry = byForm.get(match[0].toLowerCase());
    if (entry === undefined || found.has(entry)) continue;
    found.add(entry);
    if (match.index > from) parts.push({ text: text.slice(from, match.index), entry: null });
    parts.push({ text: match[0], entry });
    from = match.index + match[0].length;
  }
  return from < text.length ? [...parts, { text: text.slice(from), entry: null }] : parts;
}
