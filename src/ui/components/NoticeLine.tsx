// Renders one notice (toast), with its buttons.

import { Check, CircleAlert, Info, X } from 'lucide-react';
import { useEffect } from 'react';
import type { Notice } from '../../session/contract/pageState.ts';
import { reloadIfSiteAnswers } from '../../session/offline/reload.ts';
import { useNoticeWords, useWords } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { Button } from './Button.tsx';
import { IconButton } from './Controls.tsx';
import { noticeText } from './noticeText.ts';
import { type StyleAnimation, useEnterExitAnimation } from './OneShotAnimation.tsx';
import styles from './NoticeLine.module.css';

/**
 * Returns how long a notice stays visible, in ms: long enough to read `text`, and at least 10 s if it has a button. Null for
 * errors and for the offer of a newer version, which stay until closed.
 */
export function noticeDurationMs({ tone, action }: Pick<Notice, 'tone' | 'action'>, text: string): number | null {
  if (tone === 'bad' || (typeof action === 'object' && action?.kind === 'takeNewer')) return null;
  const reading = 2500 + 50 * text.length;
  return action === null ? reading : Math.max(10_000, reading);
}

const icons = { info: Info, good: Check, bad: CircleAlert };
const RISE: StyleAnimation = { styles: { opacity: ['0', '1'], transform: ['translateY(8px)', 'none'] }, seconds: 0.18 };
const FADE: StyleAnimation = { styles: { opacity: ['1', '0'] }, seconds: 0.18 };

/** Offers the reload that `text` advises, if it reports a failed download. Many features quote that advice in a notice of their own. */
function ReloadButton({ text }: { text: string }) {
  const { failure: words } = useWords();
  const page = usePage();
  const reload = async () => {
    if (!(await reloadIfSiteAnswers())) page.notify('info', words.notReloaded);
  };
  return text.includes(words.missing) && <Button onClick={() => void reload()}>{words.reload}</Button>;
}

/** Renders a notice as a list item, and dismisses it when its time is up. */
export function NoticeLine({ notice }: { notice: Notice }) {
  const words = useNoticeWords();
  const page = usePage();
  const text = noticeText(notice, words);
  const life = noticeDurationMs(notice, text);
  useEffect(() => {
    if (life === null) return;
    const timer = setTimeout(() => page.dismissNotice(notice.id), life);
    return () => clearTimeout(timer);
  }, [page, notice.id, life]);
  const line = useEnterExitAnimation<HTMLLIElement>(RISE, FADE);
  const Icon = icons[notice.tone];
  return (
    <li ref={line} className={styles.notice} data-tone={notice.tone}>
      <Icon size={15} aria-hidden className={styles.icon} />
      <p className={styles.text}>{text}</p>
      {notice.action === null ? (
        <ReloadButton text={text} />
      ) : (
        <Button onClick={() => page.runNoticeAction(notice.id)}>
          {typeof notice.action === 'string' ? notice.action : words.actionLabel(notice.action)}
        </Button>
      )}
      <IconButton label={words.close} onClick={() => page.dismissNotice(notice.id)}>
        <X size={14} />
      </IconButton>
    </li>
  );
}
