import { Search } from 'lucide-react';
import { Button } from '../../components/Button.tsx';
import { Kbd } from '../../components/Kbd.tsx';
import { openDialog } from '../../state/uiStore.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import type { BarAction } from '../actions.ts';
import { BugChip } from '../BugChip.tsx';
import { EverythingSwitch } from '../EverythingSwitch.tsx';
import { Logo } from '../Logo.tsx';
import { useActionMenu } from '../useActionMenu.ts';
import styles from './CalmBar.module.css';

/** In their order. What comes later comes at the left end, so that nothing that is there moves. */
const shown: readonly BarAction['id'][] = ['share', 'course', 'open', 'newRun'];

/** Whose page this is, the ways to other runs, and the way to everything else. */
export function CalmBar() {
  const words = useWords();
  const { name, bar } = words.app;
  const title = useClusterState((state) => state.title);
  const begun = useClusterState((state) => state.frame.eventCount > 0);
  const menu = useActionMenu('wide');
  const all = [...menu('runs'), ...menu('export')];
  return (
    <header className={styles.bar}>
      <Logo />
      <h1 className={styles.name}>{name}</h1>
      {title !== null && (
        <p className={`${styles.title} clip`} title={title}>
          {title}
        </p>
      )}
      <BugChip />
      <div className={styles.space} />
      <nav className={styles.actions} aria-label={bar.label}>
        {shown.map((id) => {
          const entry = all.find(({ action }) => action.id === id);
          if (entry?.action.icon === undefined || (id === 'share' && !begun)) return null;
          const { Icon, px } = entry.action.icon;
          const { label, title: tip } = bar.buttons[id];
          return (
            <Button key={id} data-anchor={id} look="quiet" icon={<Icon size={px} />} title={tip} onClick={entry.run}>
              {label}
            </Button>
          );
        })}
        <button type="button" className={styles.find} data-anchor="palette" aria-haspopup="dialog" onClick={() => openDialog('palette')}>
          <Search size={15} aria-hidden />
          <span>{words.calm.find}</span>
          <Kbd>Ctrl K</Kbd>
        </button>
        <EverythingSwitch />
      </nav>
    </header>
  );
}
