// The frame's top bar. Its left side says what is open, and its right side is the same in every mode.

import { CircleHelp, Code, Compass, GraduationCap, PanelsTopLeft, Search } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button, Kbd } from '../../components/Button.tsx';
import { useAccidentalClickGuard } from '../../components/useAccidentalClickGuard.ts';
import { toggleEverything, useShowsEverything } from '../../state/frameParts.ts';
import { useWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { isOverlayPageShown, showOverlayPage, useMode } from '../../state/mode.ts';
import { openDialog } from '../../state/uiStore.ts';
import { platformShortcut } from '../../state/keyboard.ts';
import styles from './TopBar.module.css';

/** The overlay pages that have a button. */
const places = [
  { page: 'course', Icon: GraduationCap },
  { page: 'write', Icon: Code },
  { page: 'explore', Icon: Compass },
] as const;

/** Draws the logo: a pentagon for five nodes, with a dot for the leader. */
export function Logo() {
  return (
    <svg className={styles.logo} width="18" height="18" viewBox="0 0 32 32" aria-hidden>
      <path d="M16 3.5 29 13 24 28.5H8L3 13Z" fill="none" stroke="currentColor" strokeWidth="3" strokeLinejoin="round" />
      <circle cx="16" cy="17" r="5" fill="currentColor" />
    </svg>
  );
}

/** Renders the top bar. `children` say what is open (see `OpenRunTitle`), and `actions` replace the buttons on the right. */
export function TopBar({ children, actions }: { children?: ReactNode; actions?: ReactNode }) {
  const { name, bar } = useWords().app;
  const phone = useLayoutState((state) => state.phone);
  return (
    <header className={styles.bar} data-phone={phone || undefined}>
      <Logo />
      <h1 className={styles.product}>{name}</h1>
      <div className={styles.open}>{children}</div>
      <nav className={styles.actions} aria-label={bar.label}>
        {actions ?? <CommonActions phone={phone} />}
      </nav>
    </header>
  );
}

function CommonActions({ phone }: { phone: boolean }) {
  const { bar } = useWords().app;
  const mode = useMode();
  return (
    <>
      {places.slice(phone ? -1 : 0).map(({ page, Icon }) => (
        <Button
          key={page}
          look="quiet"
          icon={<Icon size={16} aria-hidden />}
          title={bar.places[page].title}
          data-anchor={page}
          aria-current={mode === page ? 'page' : undefined}
          onClick={() => showOverlayPage(page)}
        >
          {bar.places[page].label}
        </Button>
      ))}
      {!phone && (
        <button type="button" className={styles.find} data-anchor="palette" aria-haspopup="dialog" onClick={() => openDialog('palette')}>
          <Search size={15} aria-hidden />
          <span className={styles.word}>{bar.find}</span>
          <Kbd>{platformShortcut(bar.findKeys)}</Kbd>
        </button>
      )}
      <Button
        look="quiet"
        icon={<CircleHelp size={16} aria-hidden />}
        title={bar.helpTitle}
        onClick={() => openDialog(isOverlayPageShown() ? 'help' : 'marks')}
      >
        <span className={styles.word}>{bar.help}</span>
      </Button>
      {!phone && <EverythingSwitch />}
    </>
  );
}

function EverythingSwitch() {
  const { everything: words } = useWords().app.bar;
  const on = useShowsEverything();
  const { ignoresClicks, guardClick } = useAccidentalClickGuard(String(on));
  return (
    <Button
      look="quiet"
      role="switch"
      icon={<PanelsTopLeft size={16} aria-hidden />}
      aria-checked={on}
      title={on ? words.on : words.off}
      data-fresh={ignoresClicks || undefined}
      onClick={guardClick(toggleEverything)}
    >
      <span className={styles.word}>{words.label}</span>
    </Button>
  );
}
