// Components that float above the page: notices (toasts), and the progress bar for long operations.

import { AnimatePresence } from 'framer-motion';
import { Check, CircleAlert, Info, X } from 'lucide-react';
import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Notice, SlowRequestProgress } from '../../session/contract/pageState.ts';
import { type StyleAnimation, useEnterExitAnimation } from '../components/OneShotAnimation.tsx';
import { findAnchorButton } from '../components/AnchoredPopover.tsx';
import { Button, Kbd } from '../components/Button.tsx';
import { IconButton } from '../components/Controls.tsx';
import { LiveAnnouncement } from '../components/RichTextView.tsx';
import { NoNextEventNotice } from '../features/transport/NoNextEventNotice.tsx';
import { useNoticeWords, useWords } from '../state/language.tsx';
import { usePage, usePageState } from '../state/PageProvider.tsx';
import { noticeText } from './noticeText.ts';
import { cancelNavigation, navigationStore } from '../state/navigation.ts';
import styles from './Notices.module.css';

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

function NoticeLine({ notice }: { notice: Notice }) {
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

/** Renders a notice. If a step found no further event, the notice appears at the step button, where the layout has one. */
function PlacedNotice({ notice }: { notice: Notice }) {
  const words = useNoticeWords();
  const { id, message } = notice;
  if (typeof message !== 'string' && message.kind === 'refused' && message.reason.kind === 'noneAhead' && findAnchorButton('step') !== null)
    return <NoNextEventNotice notice={id} stepUnit={message.reason.grain} searched={noticeText(notice, words)} />;
  return <NoticeLine notice={notice} />;
}

/** Selectors of the layouts in which notices have a place of their own, by the name that Notices.module.css uses for each. */
const SPECIAL_PLACES = {
  embed: '[data-embed]',
  over: '[data-over=true][tabindex], [data-over][role=dialog]',
};

/**
 * While notices are visible, keeps them clear of the text column, and writes to the list's `data-place` attribute which of
 * `SPECIAL_PLACES` apply. `body:has()` could do that in CSS, but the browser would then recalculate styles for the whole page whenever
 * an element is added or removed, which happens with every message on the stage.
 */
function usePlacement(count: number): RefObject<HTMLUListElement | null> {
  const list = useRef<HTMLUListElement>(null);
  useLayoutEffect(() => {
    const element = list.current;
    if (count === 0 || element === null) return undefined;
    const look = (): void => {
      const place = Object.entries(SPECIAL_PLACES).flatMap(([name, selector]) => (document.querySelector(selector) === null ? [] : [name]));
      if (element.dataset['place'] !== place.join(' ')) element.dataset['place'] = place.join(' ');
    };
    look();
    element.style.setProperty('--left', `${document.querySelector<HTMLElement>('[data-part=views]')?.offsetLeft ?? 0}px`);
    const observer = new MutationObserver(look);
    observer.observe(document.body, { childList: true, subtree: true, attributeFilter: ['data-over'] });
    return () => observer.disconnect();
  }, [count]);
  return list;
}

/** Lists the current notices (short messages to the user) above the timeline, in a polite live region for screen readers. */
export function Notices() {
  const words = useNoticeWords();
  const notices = usePageState((state) => state.notices);
  const working = usePageState((state) => (state.work ?? null) !== null);
  const list = usePlacement(notices.length);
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

/** Minimum interval between progress announcements for screen readers. */
const ANNOUNCE_INTERVAL_MS = 5000;

/** Shows the progress of a long operation. The user can cancel it with the button or with Escape. */
export function WorkProgressBar() {
  const work = usePageState((state) => state.work ?? null);
  const navigation = useStore(navigationStore, ({ current }) => current);
  const waitsForUser = usePageState((state) => state.codeAwaitingConsent !== null);
  if (work !== null) return <ProgressStrip {...work} />;
  return navigation === null || waitsForUser ? null : <LoadingStrip canCancel={navigation.phase === 'download'} />;
}

/** A navigation that ends sooner shows no sign of loading. */
const LOADING_DELAY_MS = 500;

/** Shows that the user's choice is still loading. */
export function LoadingStrip({ canCancel = false }: { canCancel?: boolean }) {
  const { app, work } = useWords();
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), LOADING_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  useEffect(() => {
    const onKey = ({ key }: KeyboardEvent) => canCancel && key === 'Escape' && cancelNavigation();
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, [canCancel]);
  if (!isSlow) return null;
  return (
    <section className={styles.loading} aria-label={app.loading}>
      <p className={styles.title} aria-hidden>
        {app.loading}
      </p>
      {canCancel && <Button onClick={cancelNavigation}>{work.cancel}</Button>}
      <LiveAnnouncement text={app.loading} minIntervalMs={0} />
    </section>
  );
}

function ProgressStrip({ op, progress, cancelling }: SlowRequestProgress) {
  const page = usePage();
  useEffect(() => {
    // Listen in the capture phase, so that Escape cancels the work and doesn't close a dialog beneath it.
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
      <LiveAnnouncement text={words.spoken(title, share)} minIntervalMs={ANNOUNCE_INTERVAL_MS} />
    </section>
  );
}
