import { Ellipsis } from 'lucide-react';
import { IconMenu } from '../components/IconMenu.tsx';
import type { MenuEntry } from '../components/menuEntry.ts';
import { InvariantsPill } from '../features/invariants/InvariantsPill.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { useWords } from '../state/WordsProvider.tsx';
import { textSizes } from '../state/pageRoom.ts';
import { setRoom, useRoom } from '../state/roomStore.ts';
import { showTab } from '../state/uiStore.ts';
import { useClusterState } from '../state/useClusterState.ts';
import { usePageState } from '../state/usePageState.ts';
import { BugChip } from './BugChip.tsx';
import { Facts } from './Facts.tsx';
import styles from './MobileHeader.module.css';
import { themes } from './ThemeMenu.tsx';
import { type PhonePanel, phoneWords } from './panel.ts';
import { useActionMenu } from './useActionMenu.ts';

/** `own`: the lines of a lesson or a story, which come first. */
export function MoreMenu({ tabs = [], own = [] }: { tabs?: readonly PhonePanel[]; own?: readonly MenuEntry[] }) {
  const page = usePage();
  const theme = usePageState((state) => state.theme);
  const comparing = usePageState((state) => state.second !== null);
  const textSize = useRoom((state) => state.textSize);
  const menu = useActionMenu('phone');
  const all = useWords();
  const { app: words } = all;
  return (
    <IconMenu
      label={words.bar.more}
      icon={<Ellipsis size={18} />}
      entries={[
        ...own,
        ...(own.length > 0 ? ['separator' as const] : []),
        ...menu('runs').filter(({ action }) => comparing || action.id !== 'endComparison'),
        ...menu('export'),
        ...(tabs.length > 0 ? ['separator' as const] : []),
        ...tabs
          .filter(({ phone }) => phone.inMenu)
          .map((panel) => ({ label: phoneWords(panel, all).label, run: () => showTab('phone', panel.id) })),
        'separator',
        ...menu('cluster'),
        'separator',
        ...menu('page'),
        ...themes.map((choice) => ({
          label: words.theme.named[choice],
          checked: theme === choice,
          run: () => page.setTheme(choice),
        })),
        ...textSizes.map((choice) => ({
          label: words.textSize.named[choice],
          checked: textSize === choice,
          run: () => setRoom({ textSize: choice }),
        })),
      ]}
    />
  );
}

/** 48 px of name and state, 27 px of facts. */
export function MobileHeader({ tabs }: { tabs: readonly PhonePanel[] }) {
  const { name } = useWords().app;
  const title = useClusterState((state) => state.title);
  // There isn't room for both, and the bug says more.
  const buggy = useClusterState((state) => state.setup.cluster.bugs.length > 0);
  return (
    <header className={styles.header}>
      <div className={styles.bar}>
        <h1 className={styles.name}>{name}</h1>
        <InvariantsPill short />
        <MoreMenu tabs={tabs} />
      </div>
      <div className={styles.facts}>
        <Facts short />
        <BugChip />
        {title !== null && !buggy && (
          <p className={`${styles.title} clip`} title={title}>
            {title}
          </p>
        )}
      </div>
    </header>
  );
}
