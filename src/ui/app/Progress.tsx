// Shows what the user is waiting for: a long operation of the engine, or a choice that is still loading.

import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { SlowRequestProgress } from '../../session/contract/pageState.ts';
import { Button, Kbd } from '../components/Button.tsx';
import { LiveAnnouncement } from '../components/RichTextView.tsx';
import { useWords } from '../state/language.tsx';
import { cancelNavigation, navigationStore } from '../state/navigation.ts';
import { usePage, usePageState } from '../state/PageProvider.tsx';
import styles from './Progress.module.css';

/** Minimum interval between progress announcements for screen readers. */
const ANNOUNCE_INTERVAL_MS = 5000;

/** Shows the progress of a long operation. The user can cancel it with the button or with Escape. */
export function WorkProgressBar() {
  const work = usePageState((state) => state.work ?? null);
  const navigation = useStore(navigationStore, ({ current }) => current);
  const waitsForUser = usePageState((state) => state.codeAwaitingConsent !== null);
  if (work !== null) return <ProgressStrip {...work} />;
  return navigation === null || waitsForUser ? null : <LoadingNavigation canCancel={navigation.phase === 'download'} />;
}

function LoadingNavigation({ canCancel }: { canCancel: boolean }) {
  useEffect(() => {
    const onKey = ({ key }: KeyboardEvent) => canCancel && key === 'Escape' && cancelNavigation();
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, [canCancel]);
  return <LoadingStrip onCancel={canCancel ? cancelNavigation : null} />;
}

/** A download that ends sooner shows no sign of loading. */
const LOADING_DELAY_MS = 500;

/** Shows that the user's choice is still loading. The caller handles Escape. */
export function LoadingStrip({ onCancel }: { onCancel: (() => void) | null }) {
  const { app, work } = useWords();
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSlow(true), LOADING_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  if (!isSlow) return null;
  return (
    <section className={styles.loading} aria-label={app.loading}>
      <p className={styles.title} aria-hidden>
        {app.loading}
      </p>
      {onCancel !== null && <Button onClick={onCancel}>{work.cancel}</Button>}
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
