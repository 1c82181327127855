// A read-only field that shows a shareable link and copies it to the clipboard.

import { Check, Copy, Send } from 'lucide-react';
import { type RefObject, useEffect, useRef, useState } from 'react';
import { isLoopbackHost } from '../../base/loopback.ts';
import { copyToClipboard } from '../state/files.ts';
import { useLazyDialogWords, useWords } from '../state/language.tsx';
import { useClusterState } from '../state/PageProvider.tsx';
import { useLayoutBreakpoint } from '../state/layoutStore.ts';
import { Button, type ButtonProps } from './Button.tsx';
import styles from './CopyableLinkField.module.css';

interface CopyButtonProps extends ButtonProps {
  readonly text: string;
  /** The field that shows `text`. If the clipboard is unavailable, its contents are selected, so that the user can copy them. */
  readonly field: RefObject<{ select(): void } | null>;
  /** Also copies the text as soon as it appears. */
  readonly copiesAtOnce?: boolean;
}

/** Renders a button that copies `text` to the clipboard, and says whether that worked. */
export function CopyButton({ text, field, copiesAtOnce = false, ...button }: CopyButtonProps) {
  const { share: words } = useLazyDialogWords();
  const [last, setLast] = useState<{ readonly text: string; readonly copied: boolean } | null>(null);
  const copy = async (): Promise<void> => {
    try {
      await copyToClipboard(text);
      setLast({ text, copied: true });
    } catch {
      setLast({ text, copied: false });
      field.current?.select();
    }
  };
  // The last result doesn't count if the text has changed since.
  const done = last?.text === text ? last : null;
  // oxlint-disable-next-line react/exhaustive-deps -- `copy` depends only on `text`
  useEffect(() => void (copiesAtOnce && copy()), [text, copiesAtOnce]);
  return (
    <Button {...button} icon={done?.copied === true ? <Check size={14} /> : <Copy size={14} />} onClick={() => void copy()}>
      <span aria-live="polite">{done === null ? words.copy : done.copied ? words.copied : words.select}</span>
    </Button>
  );
}

/** Shows a link with a copy button. By default it copies the link and takes the focus as soon as it appears. */
export function CopyableLinkField({ link, copiesAtOnce = true }: { link: string; copiesAtOnce?: boolean }) {
  const { app } = useWords();
  const { share: words } = useLazyDialogWords();
  const title = useClusterState((state) => state.title);
  const onPhone = useLayoutBreakpoint() === 'mobile';
  const field = useRef<HTMLInputElement>(null);
  // Not every browser has the Web Share API.
  const canSend = onPhone && 'share' in navigator;
  return (
    <div className={styles.row}>
      {canSend && (
        <Button
          look="strong"
          icon={<Send size={14} />}
          onClick={() => void navigator.share({ title: title ?? app.name, url: link }).catch(() => undefined)}
        >
          {words.send}
        </Button>
      )}
      <input ref={field} className={styles.link} value={link} readOnly aria-label={words.link} onFocus={(event) => event.target.select()} />
      <CopyButton look={canSend ? 'plain' : 'strong'} autoFocus={copiesAtOnce} text={link} field={field} copiesAtOnce={copiesAtOnce} />
      {isLoopbackHost(location.hostname) && <p className={styles.note}>{words.localOnly}</p>}
    </div>
  );
}
