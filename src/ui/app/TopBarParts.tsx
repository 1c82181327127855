// Components that the top bars of all layouts share: the logo, the chip that lists enabled bugs, and the switch between the
// default, simplified layout and the full layout.

import { PanelsTopLeft } from 'lucide-react';
import type { ReactNode } from 'react';
import { isLessonRun } from '../../session/facts/story/storyMoments.ts';
import { LazyBoundary, lazyComponent } from '../components/lazyComponent.tsx';
import { useAccidentalClickGuard } from '../components/useAccidentalClickGuard.ts';
import { useWords } from '../state/language.tsx';
import { useClusterState } from '../state/PageProvider.tsx';
import { useLayoutState } from '../state/layoutStore.ts';
import { toggleFullLayout } from './layoutToggles.ts';
import styles from './TopBarParts.module.css';

/** Draws the logo: a pentagon for five nodes, with a dot for the leader. */
export function Logo() {
  return (
    <svg width="18" height="18" viewBox="0 0 32 32" aria-hidden style={{ flex: 'none' }}>
      <path d="M16 3.5 29 13 24 28.5H8L3 13Z" fill="none" stroke="currentColor" strokeWidth="3" strokeLinejoin="round" />
      <circle cx="16" cy="17" r="5" fill="currentColor" />
    </svg>
  );
}

/**
 * Renders the reduced top bar for the default, simplified layout, for lessons and for narrated runs: the product name, then
 * `title`, then `children` at the far end.
 */
export function MinimalTopBar({ title, phone, children }: { title?: ReactNode; phone?: true; children: ReactNode }) {
  const { name } = useWords().app;
  return (
    <header className={styles.bar} data-phone={phone}>
      {!phone && <Logo />}
      <h1 className={styles.product}>{name}</h1>
      {title}
      {!phone && <LazyEnabledBugsChip />}
      <span className={styles.space} />
      {children}
    </header>
  );
}

const Chip = lazyComponent(async () => (await import('../features/zoo/EnabledBugsChip.tsx')).EnabledBugsChip);

/** Lists the bugs that are enabled in this run. The list's code is loaded only if there are any. */
export function LazyEnabledBugsChip() {
  // Hide the chip in lessons, which may ask the user to find the bug.
  const any = useClusterState((state) => state.setup.cluster.bugs.length > 0 && !isLessonRun(state));
  if (!any) return null;
  return (
    <LazyBoundary>
      <Chip />
    </LazyBoundary>
  );
}

/**
 * Switches between the default, simplified layout and the full layout (*Show everything*). The switch has the same position in
 * both, so a second click switches back.
 */
export function FullLayoutSwitch() {
  const { everything: words } = useWords().calm;
  const on = useLayoutState((state) => state.everything);
  const { ignoresClicks, guardClick } = useAccidentalClickGuard(String(on));
  return (
    <button
      type="button"
      role="switch"
      className={styles.switch}
      aria-checked={on}
      aria-label={words.label}
      title={on ? words.on : words.off}
      data-fresh={ignoresClicks || undefined}
      onClick={guardClick(toggleFullLayout)}
    >
      {!on && <span className={styles.word}>{words.label}</span>}
      <PanelsTopLeft size={16} aria-hidden />
    </button>
  );
}
