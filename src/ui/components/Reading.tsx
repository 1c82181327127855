/** A text that is read page by page, over buttons that stay where they are. */
import { createContext, type ReactNode, useContext, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useWords } from '../state/language.tsx';
import { Button, type ButtonProps } from './Button.tsx';
import styles from './Reading.module.css';

/** px under the last line's letters, which the reader needn't scroll to. */
const SLACK = 16;
/** How much of the height one press scrolls: the last lines stay in view. */
const TURN = 0.8;

/** Scrolls to what hasn't been in view yet; null: all has. */
const ReadOn = createContext<(() => void) | null>(null);

interface ReadingProps {
  /** Another page starts at its top. */
  readonly page: string;
  /** Its `data-heading` takes the focus, for keys and screen readers. */
  readonly focused?: boolean;
  readonly foot: ReactNode;
  readonly onClick?: () => void;
  readonly children: ReactNode;
}

export function Reading({ page, focused = false, foot, onClick, children }: ReadingProps) {
  const body = useRef<HTMLDivElement>(null);
  const [unread, setUnread] = useState(false);
  useLayoutEffect(() => {
    const element = body.current;
    if (element === null) return undefined;
    element.scrollTo({ top: 0, behavior: 'instant' });
    let seen = 0;
    const look = (): void => {
      seen = Math.min(element.scrollHeight, Math.max(seen, element.scrollTop + element.clientHeight));
      setUnread(seen < element.scrollHeight - SLACK);
    };
    look();
    // The button changes in the same frame as the text.
    const measure = (): void => flushSync(look);
    const observer = new ResizeObserver(measure);
    for (const each of [element, ...element.children]) observer.observe(each);
    element.addEventListener('scroll', measure);
    return () => {
      observer.disconnect();
      element.removeEventListener('scroll', measure);
    };
  }, [page]);
  useEffect(() => {
    if (focused) body.current?.querySelector<HTMLElement>('[data-heading]')?.focus({ preventScroll: true });
  }, [page, focused]);
  const readOn = (): void => body.current?.scrollBy({ top: body.current.clientHeight * TURN });
  return (
    <>
      <div ref={body} className={styles.body} tabIndex={0} onClick={onClick}>
        <div className={styles.inner}>{children}</div>
      </div>
      <div className={styles.foot}>
        <ReadOn value={unread ? readOn : null}>{foot}</ReadOn>
      </div>
    </>
  );
}

/** The black button. While some of the text hasn't been in view it scrolls there first, unless the reader is `ready`. */
export function OnButton({ ready = false, ...button }: ButtonProps & { ready?: boolean }) {
  const readOn = useContext(ReadOn);
  const { story: words } = useWords();
  const props = readOn === null || ready ? button : { onClick: readOn, children: words.readOn };
  return <Button look="strong" className={styles.ink} data-ink {...props} />;
}

/** A sentence that answers a click. It's read out, and scrolled into view. */
export function Reply({ className, children }: { className: string | undefined; children: string }) {
  const line = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => void line.current?.scrollIntoView({ block: 'nearest' }), [children]);
  return (
    <p ref={line} role="status" className={className}>
      {children}
    </p>
  );
}
