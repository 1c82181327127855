// What floats over the page: notices, and how far long work is.

import { AnimatePresence } from 'framer-motion';
import { Check, CircleAlert, Info, X } from 'lucide-react';
import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react';
import type { Notice, LongWorkStatus } from '../../session/contract/pageState.ts';
import { type StyleChange, useComeAndGo } from '../components/Animated.tsx';
import { anchorOf } from '../components/AtButton.tsx';
import { Button, Kbd } from '../components/Button.tsx';
import { IconButton } from '../components/Controls.tsx';
import { Spoken } from '../components/Said.tsx';
import { NoneAhead } from '../features/transport/NoneAhead.tsx';
import { useNoticeWords, useWords } from '../state/language.tsx';
import { usePage, usePageState } from '../state/PageProvider.tsx';
import { noticeText } from './noticeText.ts';
import styles from './Notices.module.css';

/** How long a notice stays that says `text`, in ms: time to read it, more when something can be done about it; null until closed. */
export function noticeLifeMs({ tone, action }: Pick<Notice, 'tone' | 'action'>, text: string): number | null {
  if (tone === 'bad' || (typeof action === 'object' && action?.kind === 'takeNewer')) return null;
  const reading = 2500 + 50 * text.length;
  return action === null ? reading : Math.max(10_000, reading);
}

const icons = { info: Info, good: Check, bad: CircleAlert };
const RISE: StyleChange = { styles: { opacity: ['0', '1'], transform: ['translateY(8px)', 'none'] }, seconds: 0.18 };
const FADE: StyleChange = { styles: { opacity: ['1', '0'] }, seconds: 0.18 };

function NoticeLine({ notice }: { notice: Notice }) {
  const words = useNoticeWords();
  const page = usePage();
  const text = noticeText(notice, words);
  const life = noticeLifeMs(notice, text);
  useEffect(() => {
    if (life === null) return;
    const timer = setTimeout(() => page.dismissNotice(notice.id), life);
    return () => clearTimeout(timer);
  }, [page, notice.id, life]);
  const line = useComeAndGo<HTMLLIElement>(RISE, FADE);
  const Icon = icons[notice.tone];
  return (
    <li ref={line} className={styles.notice} data-tone={notice.tone}>
      <Icon size={15} aria-hidden className={styles.icon} />
      <p className={styles.text}>{text}</p>
      {notice.action !== null && (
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

/** A step that found nothing answers at its button, where there is one. */
function PlacedNotice({ notice }: { notice: Notice }) {
  const words = useNoticeWords();
  const { id, message } = notice;
  if (typeof message !== 'string' && message.kind === 'refused' && message.reason.kind === 'noneAhead' && anchorOf('step') !== null)
    return <NoneAhead notice={id} grain={message.reason.grain} searched={noticeText(notice, words)} />;
  return <NoticeLine notice={notice} />;
}

/** What notices keep clear of, by the name that Notices.module.css has for it. */
const PLACES = {
  left: '[data-region=left]',
  folded: '[data-region=left] [data-folded]',
  calm: '[data-region=now]',
  embed: '[data-embed]',
  over: '[data-over=true][tabindex], [data-over][role=dialog]',
};

/**
 * Writes into `data-place` which of `PLACES` the page has, as long as there are notices. `body:has()` could say the same, but the
 * browser would then search the whole page for styles to update whenever an element comes or goes, as messages do all the time.
 */
function usePlace(shown: boolean): RefObject<HTMLUListElement | null> {
  const list = useRef<HTMLUListElement>(null);
  useLayoutEffect(() => {
    const element = list.current;
    if (!shown || element === null) return undefined;
    const look = (): void => {
      const place = Object.entries(PLACES).flatMap(([name, selector]) => (document.querySelector(selector) === null ? [] : [name]));
      if (element.dataset['place'] !== place.join(' ')) element.dataset['place'] = place.join(' ');
    };
    look();
    const observer = new MutationObserver(look);
    observer.observe(document.body, { childList: true, subtree: true, attributeFilter: ['data-region', 'data-folded', 'data-over'] });
    return () => observer.disconnect();
  }, [shown]);
  return list;
}

/** Short messages, above the timeline; told politely to those who listen. */
export function Notices() {
  const words = useNoticeWords();
  const notices = usePageState((state) => state.notices);
  const working = usePageState((state) => (state.work ?? null) !== null);
  const list = usePlace(notices.length > 0);
  return (
    <div role="status" aria-label={words.label}>
      <ul ref={list} className={styles.list} data-raised={working || undefined}>
        <AnimatePresence>
          {notices.map((notice) => (
            <PlacedNotice key={notice.id} notice={notice} />
          ))}
        </AnimatePresence>
      </ul>
    </div>
  );
}

/** A screen reader hears of it this often. */
const SAID_EVERY_MS = 5000;

/** What takes long, how far it is, and the way to call it off: by its button or by Escape. */
export function WorkStrip() {
  const work = usePageState((state) => state.work ?? null);
  return work === null ? null : <Strip {...work} />;
}

function Strip({ op, progress, cancelling }: LongWorkStatus) {
  const page = usePage();
  useEffect(() => {
    // Before anything else on the page: the key means this, and not the window under it.
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      event.stopImmediatePropagation();
      page.cancelWork();
    };
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, [page]);
  const { work: words } = useWords();
  const title = words.title(op);
  const { share } = progress;
  return (
    <section className={styles.strip} aria-label={words.label}>
      <div className={styles.words}>
        <p className={styles.title}>
          {title}
          {share !== null && <span className={styles.percent}>{words.percent(share)}</span>}
        </p>
        <p className={styles.detail}>{words.progress(progress)}</p>
      </div>
      <Button onClick={() => page.cancelWork()} disabledReason={cancelling ? words.cancelling : null}>
        {words.cancel} <Kbd>Esc</Kbd>
      </Button>
      {share !== null && (
        <div className={styles.track} role="progressbar" aria-label={title} aria-valuenow={Math.floor(share * 100)}>
          <div className={styles.done} style={{ width: `${share * 100}%` }} />
        </div>
      )}
      <Spoken text={words.spoken(title, share)} quietMs={SAID_EVERY_MS} />
    </section>
  );
}
