import { Check, CircleAlert, Info, X } from 'lucide-react';
import { AnimatePresence } from 'framer-motion';
import { useEffect } from 'react';
import type { Notice } from '../../session/contract/pageState.ts';
import { type StyleChange, useComeAndGo } from '../components/Animated.tsx';
import { anchorOf } from '../components/AtButton.tsx';
import { Button } from '../components/Button.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { NoneAhead } from '../features/transport/NoneAhead.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { usePageState } from '../state/usePageState.ts';
import { useWords } from '../state/WordsProvider.tsx';
import { noticeLifeMs } from './noticeLife.ts';
import { noticeText } from './noticeText.ts';
import styles from './Notices.module.css';

const icons = { info: Info, good: Check, bad: CircleAlert };
const RISE: StyleChange = { styles: { opacity: ['0', '1'], transform: ['translateY(8px)', 'none'] }, seconds: 0.18 };
const FADE: StyleChange = { styles: { opacity: ['1', '0'] }, seconds: 0.18 };

function NoticeLine({ notice }: { notice: Notice }) {
  const words = useWords().notices;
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
        <Button onClick={() => page.noticeAction(notice.id)}>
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
  const words = useWords().notices;
  const { id, told } = notice;
  if (typeof told !== 'string' && told.kind === 'refused' && told.reason.kind === 'noneAhead' && anchorOf('step') !== null)
    return <NoneAhead notice={id} grain={told.reason.grain} searched={noticeText(notice, words)} />;
  return <NoticeLine notice={notice} />;
}

/** Short messages, above the timeline; told politely to those who listen. */
export function Notices() {
  const words = useWords().notices;
  const notices = usePageState((state) => state.notices);
  const working = usePageState((state) => (state.work ?? null) !== null);
  return (
    <div role="status" aria-label={words.label}>
      <ul className={styles.list} data-raised={working || undefined}>
        <AnimatePresence>
          {notices.map((notice) => (
            <PlacedNotice key={notice.id} notice={notice} />
          ))}
        </AnimatePresence>
      </ul>
    </div>
  );
}
