import { ALargeSmall, CircleHelp, Download, Search } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../components/Button.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { IconMenu } from '../components/IconMenu.tsx';
import { Kbd } from '../components/Kbd.tsx';
import { Menu } from '../components/Menu.tsx';
import { InvariantsPill } from '../features/invariants/InvariantsPill.tsx';
import type { OverRun } from '../state/address/historyEntry.ts';
import { textSizes } from '../state/pageRoom.ts';
import { setRoom, useRoom } from '../state/roomStore.ts';
import { openDialog, showOverRun } from '../state/uiStore.ts';
import { useClusterState } from '../state/useClusterState.ts';
import { usePageState } from '../state/usePageState.ts';
import { useWords } from '../state/WordsProvider.tsx';
import { BugChip } from './BugChip.tsx';
import { EverythingSwitch } from './EverythingSwitch.tsx';
import { Facts } from './Facts.tsx';
import { Logo } from './Logo.tsx';
import { ThemeMenu } from './ThemeMenu.tsx';
import styles from './TopBar.module.css';
import { useActionMenu } from './useActionMenu.ts';

function RunButtons({ compact }: { compact: boolean }) {
  const { bar: words } = useWords().app;
  const menu = useActionMenu('wide');
  const all = [...menu('runs'), ...menu('export')];
  if (compact) {
    return (
      <Menu
        label={words.run}
        trigger={
          <Button look="quiet" data-anchor="newRun">
            {words.run}
          </Button>
        }
        entries={[...menu('runs'), 'separator', ...menu('export')]}
      />
    );
  }
  return (
    <>
      {all.map(({ action, run }) => {
        if (action.icon === undefined) return null;
        const { Icon, px, alone } = action.icon;
        const { label, title } = words.buttons[action.id];
        return (
          <Button key={action.id} data-anchor={action.id} look="quiet" icon={<Icon size={px} />} title={title} onClick={run}>
            {alone === true ? <span className={styles.word}>{label}</span> : label}
          </Button>
        );
      })}
      <Menu
        label={words.export}
        trigger={
          <Button look="quiet" icon={<Download size={15} />}>
            <span className={styles.word}>{words.export}</span>
          </Button>
        }
        entries={all.filter(({ action }) => action.icon === undefined)}
      />
    </>
  );
}

/**
 * 44 px: whose page this is, which run, the facts, whether everything holds, and what can be done with the run.
 * Above what is on show in its place nothing is said of the run, but how to get back to it; `children` say what that is, where its name isn't enough.
 */
export function TopBar({ compact, over = null, children }: { compact: boolean; over?: OverRun | null; children?: ReactNode }) {
  const words = useWords();
  const { name, bar } = words.app;
  const run = useClusterState((state) => state.title);
  const title = over === null ? run : words.app.over[over];
  // Two clusters have their facts side by side below.
  const alone = usePageState((state) => state.second === null) && over === null;
  return (
    <header className={styles.bar}>
      <Logo />
      <h1 className={styles.name}>{name}</h1>
      {children ??
        (title !== null && (
          <p className={`${styles.title} clip`} title={title}>
            {title}
          </p>
        ))}
      {over === null && <BugChip />}
      <div className={styles.space} />
      {alone && <Facts />}
      {alone && <InvariantsPill />}
      {over !== null && (
        <Button onClick={() => showOverRun(null)}>
          {words.app.bar.back} <Kbd>Esc</Kbd>
        </Button>
      )}
      <nav className={styles.actions} aria-label={bar.label}>
        <RunButtons compact={compact} />
        <IconButton data-anchor="palette" label={words.calm.find} shortcut="Ctrl+K" onClick={() => openDialog('palette')}>
          <Search size={15} />
        </IconButton>
        <TextSizeMenu />
        <ThemeMenu />
        <IconButton label={bar.help} shortcut="?" onClick={() => openDialog('help')}>
          <CircleHelp size={16} />
        </IconButton>
        {alone && <EverythingSwitch />}
      </nav>
    </header>
  );
}

/** Larger type, for a projector or for tired eyes. */
function TextSizeMenu() {
  const { textSize: words } = useWords().app;
  const size = useRoom((state) => state.textSize);
  return (
    <IconMenu
      label={words.label}
      icon={<ALargeSmall size={17} />}
      entries={textSizes.map((choice) => ({
        label: words.choices[choice],
        checked: choice === size,
        run: () => setRoom({ textSize: choice }),
      }))}
    />
  );
}
