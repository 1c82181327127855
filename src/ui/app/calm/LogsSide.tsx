import { Plus, X } from 'lucide-react';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { Menu } from '../../components/Menu.tsx';
import { choosePart, useCalmPart } from '../../state/calmParts.ts';
import { showTab, useUi } from '../../state/uiStore.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { chosen, docked, type Panel } from '../panel.ts';
import { PanelView } from '../PanelView.tsx';
import { usePresent } from '../usePresent.ts';
import styles from './LogsSide.module.css';

/** One panel of the right side, under its name; the others are in a menu. */
export function LogsSide({ panels }: { panels: readonly Panel[] }) {
  const all = useWords();
  const { calm: words } = all;
  const present = usePresent(docked(panels, 'right'));
  const shown = chosen(
    present,
    useUi((state) => state.tabs.right),
  );
  const knows = useCalmPart('knows');
  if (shown === null) return null;
  const { label } = shown.words(all);
  return (
    <section className={styles.side} data-region="right" aria-label={label}>
      <header className={styles.head}>
        <h2>{label}</h2>
        {shown.id === 'logs' && !knows && <p className="clip">{words.logs.detail}</p>}
        <span className={styles.space} />
        <Menu
          label={words.views}
          entries={[
            ...present.map((panel) => ({
              label: panel.words(all).label,
              checked: panel === shown,
              run: () => showTab('right', panel.id),
            })),
            'separator',
            {
              ...words.knows,
              checked: knows,
              run: () => {
                choosePart('knows', !knows);
                showTab('right', 'logs');
              },
            },
          ]}
          trigger={
            <Button look="quiet" icon={<Plus size={15} aria-hidden />}>
              {words.views}
            </Button>
          }
        />
        <IconButton label={words.logs.close} shortcut="Shift+L" onClick={({ detail }) => detail < 2 && choosePart('logs', false)}>
          <X size={16} aria-hidden />
        </IconButton>
      </header>
      <div className={shown.scrolls ? styles.scroll : styles.fill}>
        <PanelView key={shown.id} panel={shown} />
      </div>
    </section>
  );
}
