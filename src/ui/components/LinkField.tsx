// A link to copy.

import { Check, Copy, Send } from 'lucide-react';
import { type RefObject, useEffect, useRef, useState } from 'react';
import { toClipboard } from '../state/files.ts';
import { useAskedWords, useWords } from '../state/language.tsx';
import { useClusterState } from '../state/PageProvider.tsx';
import { useLayout } from '../state/roomStore.ts';
import { Button } from './Button.tsx';
import styles from './LinkField.module.css';

/** Copies `text`; where that can't be, selects the field that has it, to be copied by key. `said`: what the button says. */
export function useCopying(text: string, field: RefObject<HTMLInputElement | HTMLTextAreaElement | null>) {
  const { share: words } = useAskedWords();
  const [last, setLast] = useState<{ readonly text: string; readonly copied: boolean } | null>(null);
  const copy = async (): Promise<void> => {
    try {
      await toClipboard(text);
      setLast({ text, copied: true });
    } catch {
      setLast({ text, copied: false });
      field.current?.select();
    }
  };
  // Of another text nothing is copied yet.
  const done = last?.text === text ? last : null;
  return { copy, copied: done?.copied === true, said: done === null ? words.copy : done.copied ? words.copied : words.select };
}

/** The link, copied at once; where that can't be, selected to be copied by key. */
export function LinkField({ link }: { link: string }) {
  const { app } = useWords();
  const { share: words } = useAskedWords();
  const title = useClusterState((state) => state.title);
  const onPhone = useLayout() === 'mobile';
  const field = useRef<HTMLInputElement>(null);
  const { copied, copy, said } = useCopying(link, field);
  useEffect(() => {
    void copy();
    // oxlint-disable-next-line react/exhaustive-deps -- `copy` is of this very link
  }, [link]);
  // A browser without it has no such function.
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
        <span aria-live="polite">{said}</span>
      </Button>
    </div>
  );
}
