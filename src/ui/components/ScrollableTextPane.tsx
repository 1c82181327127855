/**
 * A scrolling text pane with a fixed footer, used by lessons and narrated runs. Its primary button scrolls to any unread text
 * before it lets the user move on.
 */
import { createContext, type ReactNode, useContext, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { nextScrollStep } from '../../base/scrollStep.ts';
import { isInPopup } from '../state/focus.ts';
import { useWords } from '../state/language.tsx';
import { Button, type ButtonProps } from './Button.tsx';
import { LiveAnnouncement } from './RichTextView.tsx';
import styles from './ScrollableTextPane.module.css';

/** The blank space under the last line, in px. The text counts as read without scrolling to it. */
const BOTTOM_SLACK_PX = 16;

/** Provides a function that scrolls towards the unread text. Null once all of the text has been visible. */
const ScrollToUnread = createContext<(() => void) | null>(null);

interface ReadingPaneProps {
  /** Identifies the page of text. When it changes, the pane scrolls back to the top. */
  readonly page: string;
  /** Moves the focus to the element marked `data-heading` on each new page, for keyboard and screen reader users. */
  readonly focused?: boolean;
  /** Leaves the margins to the contents, for rows that span the pane's whole width. */
  readonly edgeToEdge?: boolean;
  readonly footer: ReactNode;
  readonly onClick?: () => void;
  readonly children: ReactNode;
}

/** Renders one page of text in a scrolling area above a fixed footer, and tracks whether the user has scrolled to its end. */
export function ScrollableTextPane({ page, focused = false, edgeToEdge = false, footer, onClick, children }: ReadingPaneProps) {
  const body = useRef<HTMLDivElement>(null);
  const inner = useRef<HTMLDivElement>(null);
  const [unread, setUnread] = useState(false);
  useLayoutEffect(() => {
    const element = body.current;
    if (element === null) return undefined;
    inner.current?.style.removeProperty('margin-bottom');
    element.scrollTo({ top: 0, behavior: 'instant' });
    let seen = 0;
    const updateUnread = (): void => {
      seen = Math.min(element.scrollHeight, Math.max(seen, element.scrollTop + element.clientHeight));
      setUnread(seen < element.scrollHeight - BOTTOM_SLACK_PX);
    };
    updateUnread();
    // Render synchronously, so that the button changes in the same frame as the text.
    const measure = (): void => flushSync(updateUnread);
    const observer = new ResizeObserver(measure);
    for (const each of [element, ...element.children]) observer.observe(each);
    element.addEventListener('scroll', measure);
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', measure);
    };
  }, [page]);
  useEffect(() => {
    // A page can appear by itself during playback, while the user is in a menu.
    if (focused && !isInPopup(document.activeElement))
      body.current?.querySelector<HTMLElement>('[data-heading]')?.focus({ preventScroll: true });
  }, [page, focused]);
  const readOn = (): void => {
    if (body.current === null) return;
    const { scrollHeight, scrollTop, clientHeight } = body.current;
    const remaining = scrollHeight - scrollTop - clientHeight;
    const top = nextScrollStep(remaining, clientHeight);
    if (top > remaining) inner.current?.style.setProperty('margin-bottom', `${top - remaining}px`);
    body.current.scrollBy({ top });
  };
  return (
    <>
      <div ref={body} className={styles.body} tabIndex={0} onClick={onClick}>
        <div ref={inner} className={edgeToEdge ? undefined : styles.inner}>
          {children}
        </div>
      </div>
      <div className={styles.foot}>
        <ScrollToUnread value={unread ? readOn : null}>{footer}</ScrollToUnread>
      </div>
    </>
  );
}

/**
 * Renders the primary button in the footer of a scrolling text pane (`ScrollableTextPane`). While part of the text hasn't been visible
 * yet, the button scrolls down instead of performing its action, unless `ready` is set.
 */
export function ContinueButton({ ready = false, ...button }: ButtonProps & { ready?: boolean }) {
  const readOn = useContext(ScrollToUnread);
  const { story: words } = useWords();
  const props = readOn === null || ready ? button : { onClick: readOn, children: words.readOn };
  return <Button look="strong" className={styles.primary} data-primary {...props} />;
}

/** Renders a sentence of feedback on the user's click, such as a hint. It is scrolled into view and announced by screen readers. */
export function AnswerFeedbackText({ className, children }: { className: string | undefined; children: string }) {
  const line = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    line.current?.scrollIntoView({ block: 'nearest' });
  }, [children]);
  return (
    <>
      {/* Screen readers find the same text in the live region. */}
      <p ref={line} className={className} aria-hidden>
        {children}
      </p>
      <LiveAnnouncement text={children} minIntervalMs={0} />
    </>
  );
}
