// What the top bar of every layout has: the logo, the bugs that are on, and the switch between the two pages.

import { PanelsTopLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { showsLesson } from '../../session/facts/story/storyMoments.ts';
import { Late, lazyPart } from '../components/lazyPart.tsx';
import { useFresh } from '../components/useFresh.ts';
import { useWords } from '../state/language.tsx';
import { useClusterState } from '../state/PageProvider.tsx';
import { useRoom } from '../state/roomStore.ts';
import { toggleEverything } from './partKeys.ts';
import styles from './BarParts.module.css';

/** Five nodes' ring and the leader in it. */
export function Logo() {
  return (
    <svg width="18" height="18" viewBox="0 0 32 32" aria-hidden style={{ flex: 'none' }}>
      <path d="M16 3.5 29 13 24 28.5H8L3 13Z" fill="none" stroke="currentColor" strokeWidth="3" strokeLinejoin="round" />
      <circle cx="16" cy="17" r="5" fill="currentColor" />
    </svg>
  );
}

/** The bar of the calm page, of a lesson and of a story: whose page this is, `title`, and at the far end `children`. */
export function PlainBar({ title, phone, children }: { title?: ReactNode; phone?: true; children: ReactNode }) {
  const { name } = useWords().app;
  return (
    <header className={styles.bar} data-phone={phone}>
      {!phone && <Logo />}
      <h1 className={styles.product}>{name}</h1>
      {title}
      {!phone && <BugChip />}
      <span className={styles.space} />
      {children}
    </header>
  );
}

const Chip = lazyPart(async () => (await import('../features/zoo/BugList.tsx')).EnabledBugsChip);

/** Says that this run breaks rules on purpose; loaded only where it does. */
export function BugChip() {
  // A lesson may ask which.
  const any = useClusterState((state) => state.setup.cluster.bugs.length > 0 && !showsLesson(state));
  if (!any) return null;
  return (
    <Late>
      <Chip />
    </Late>
  );
}

/** In the same corner of both pages, so that a second click undoes the first. */
export function EverythingSwitch() {
  const { everything: words } = useWords().calm;
  const on = useRoom((state) => state.everything);
  const { fresh, guarded } = useFresh(String(on));
  return (
    <button
      type="button"
      role="switch"
      className={styles.switch}
      aria-checked={on}
      aria-label={words.label}
      title={on ? words.on : words.off}
      data-fresh={fresh || undefined}
      onClick={guarded(toggleEverything)}
    >
      {!on && <span className={styles.word}>{words.label}</span>}
      <PanelsTopLeft size={16} aria-hidden />
    </button>
  );
}
