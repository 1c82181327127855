import { PanelRightClose, PanelRightOpen } from 'lucide-react';
import { Tabs } from 'radix-ui';
import type { ReactNode } from 'react';
import { IconButton } from '../components/IconButton.tsx';
import { useWords } from '../state/WordsProvider.tsx';
import { setRoom, useRoom } from '../state/roomStore.ts';
import { showTab, useUi } from '../state/uiStore.ts';
import styles from './Column.module.css';
import { PanelView } from './PanelView.tsx';
import { chosen, docked, type Panel } from './panel.ts';
import { usePresent } from './usePresent.ts';

interface ColumnProps {
  readonly side: 'left' | 'right';
  readonly panels: readonly Panel[];
  /** Shares the room with the panels. */
  readonly beside?: ReactNode;
  /** Stays under each. */
  readonly children?: ReactNode;
}

/** The panels of one side, each with a tab. Nothing where the side has none; a rail when the right side is folded. */
export function Column({ side, panels, beside, children }: ColumnProps) {
  const words = useWords();
  const present = usePresent(docked(panels, side));
  const shown = chosen(
    present,
    useUi((state) => state.tabs[side]),
  );
  const folded = useRoom((state) => side === 'right' && state.rightFolded);
  if (shown === null) return null;
  if (folded) return <Rail panels={present} />;
  if (side === 'left' && present.length === 1) {
    // Alone it needs no tab.
    return (
      <section className={styles.column} data-region={side} aria-label={shown.words(words).label}>
        <PanelView panel={shown} />
      </section>
    );
  }
  return (
    <section className={styles.column} data-region={side} aria-label={words.app.regions[side]}>
      <div className={styles.upper}>
        <Tabs.Root className={styles.tabs} value={shown.id} onValueChange={(id) => showTab(side, id)}>
          <div className={styles.heads}>
            <Tabs.List className={styles.list} aria-label={words.app.regions[`${side}Tabs`]}>
              {present.map((panel) => {
                const { label } = panel.words(words);
                return (
                  <Tabs.Trigger key={panel.id} value={panel.id} className={styles.tab} data-label={label}>
                    {label}
                  </Tabs.Trigger>
                );
              })}
            </Tabs.List>
            {side === 'right' && (
              <IconButton
                label={words.app.fold.right}
                className={styles.fold}
                // The inspector's × was here a moment ago: a double click on that folds nothing.
                onClick={({ detail }) => detail < 2 && setRoom({ rightFolded: true })}
              >
                <PanelRightClose size={15} />
              </IconButton>
            )}
          </div>
          {present.map((panel) => (
            <Tabs.Content key={panel.id} value={panel.id} className={panel.scrolls ? styles.scroll : styles.fill} tabIndex={-1}>
              <PanelView panel={panel} />
            </Tabs.Content>
          ))}
        </Tabs.Root>
        {beside}
      </div>
      {children}
    </section>
  );
}

/** What is left of a folded column: the names of its panels, each of which opens it again. */
function Rail({ panels }: { panels: readonly Panel[] }) {
  const words = useWords();
  return (
    <section className={styles.rail} data-region="right" data-folded aria-label={words.app.regions.right}>
      <IconButton label={words.app.fold.rightBack} onClick={() => setRoom({ rightFolded: false })}>
        <PanelRightOpen size={15} />
      </IconButton>
      {panels.map((panel) => (
        <button key={panel.id} type="button" className={styles.railTab} onClick={() => showTab('right', panel.id)}>
          {panel.words(words).label}
        </button>
      ))}
    </section>
  );
}
