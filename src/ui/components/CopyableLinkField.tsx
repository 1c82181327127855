// A read-only field that shows a shareable link and copies it to the clipboard.

import { Check, Copy, Send } from 'lucide-react';
import { type RefObject, useEffect, useRef, useState } from 'react';
import { copyToClipboard } from '../state/files.ts';
import { useLazyDialogWords, useWords } from '../state/language.tsx';
import { useClusterState } from '../state/PageProvider.tsx';
import { useLayoutBreakpoint } from '../state/layoutStore.ts';
import { Button } from './Button.tsx';
import styles from './CopyableLinkField.module.css';

/**
 * Returns a function that copies `text` to the clipboard, whether it has been copied, and the label for the copy button. If the
 * clipboard is unavailable, the function selects the contents of `field` instead, so that the user can copy them with the
 * keyboard.
 */
export function useCopyToClipboard(text: string, field: RefObject<HTMLInputElement | HTMLTextAreaElement | null>) {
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
  return { copy, copied: done?.copied === true, buttonLabel: done === null ? words.copy : done.copied ? words.copied : words.select };
}

/**
 * Shows a link with a copy button, and copies the link as soon as it appears. If copying fails, the link is selected so that the
 * user can copy it with the keyboard.
 */
export function CopyableLinkField({ link }: { link: string }) {
  const { app } = useWords();
  const { share: words } = useLazyDialogWords();
  const title = useClusterState((state) => state.title);
  const onPhone = useLayoutBreakpoint() === 'mobile';
  const field = useRef<HTMLInputElement>(null);
  const { copied, copy, buttonLabel } = useCopyToClipboard(link, field);
  useEffect(() => {
    void copy();
    // oxlint-disable-next-line react/exhaustive-deps -- `copy` is of this very link
  }, [link]);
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
      <Button
        look={canSend ? 'plain' : 'strong'}
        autoFocus
        icon={copied ? <Check size={14} /> : <Copy size={14} />}
        onClick={() => void copy()}
      >
        <span aria-live="polite">{buttonLabel}</span>
      </Button>
    </div>
  );
}
