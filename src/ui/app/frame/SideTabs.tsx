// The box of the frame's side panel: a row of tabs, and the selected tab's contents below it.

import { X } from 'lucide-react';
import { Tabs } from 'radix-ui';
import type { ReactNode } from 'react';
import { IconButton, TextMenu } from '../../components/Controls.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { useAllWords } from '../../state/language.tsx';
import { useLayoutState } from '../../state/layoutStore.ts';
import { SplitHandle } from './SplitHandle.tsx';
import styles from './SidePanel.module.css';

interface SideTabsProps<Id extends string> {
  readonly tabs: readonly { readonly id: Id; readonly label: string }[];
  readonly selected: Id;
  readonly onSelect: (id: Id) => void;
  /** The stage's default share of the width. Must equal the frame's. */
  readonly stageShare: number;
  /** Replaces the tabs with one menu, in which these entries follow them. For a phone, which has room for few controls. */
  readonly menu?: readonly MenuEntry[] | undefined;
  /** Rendered to the right of the tabs. */
  readonly actions?: ReactNode;
  /** Adds a button that closes the panel. */
  readonly onClose?: (() => void) | undefined;
  readonly closeShortcut?: string;
  /** The panel scrolls its contents. Otherwise they fill it. */
  readonly scrolls?: boolean | undefined;
  readonly footer?: ReactNode;
  readonly children: ReactNode;
}

export function SideTabs<Id extends string>(props: SideTabsProps<Id>) {
  const { tabs, selected, onSelect, stageShare, menu, actions, onClose, closeShortcut, scrolls, footer, children } = props;
  const words = useAllWords().frame.side;
  const isBesideStage = useLayoutState(({ phone, layout }) => !phone && layout !== 'tablet');
  const title = tabs.find(({ id }) => id === selected)?.label;
  const choices = tabs.map(({ id, label }) => ({ label, checked: id === selected, run: () => onSelect(id) }));
  return (
    <>
      {isBesideStage && <SplitHandle of="stageShare" usual={stageShare} />}
      <Tabs.Root asChild value={selected} onValueChange={(id) => onSelect(id as Id)}>
        <section className={styles.side} data-region="right" aria-label={words.label}>
          <div className={styles.head}>
            {menu === undefined ? (
              <Tabs.List className={styles.list} aria-label={words.tabs}>
                {tabs.map(({ id, label }) => (
                  <Tabs.Trigger key={id} value={id} className={styles.tab} data-label={label}>
                    <span className="clip">{label}</span>
                  </Tabs.Trigger>
                ))}
              </Tabs.List>
            ) : (
              <TextMenu
                className={styles.menu}
                label={words.tabs}
                align="start"
                entries={menu.length === 0 ? choices : [...choices, 'separator', ...menu]}
              >
                {title}
              </TextMenu>
            )}
            {actions}
            {/* The button that opens the panel has the same position, so ignore the second click of a double click. */}
            {onClose !== undefined && (
              <IconButton
                label={words.close}
                {...(closeShortcut && { shortcut: closeShortcut })}
                onClick={({ detail }) => detail < 2 && onClose()}
              >
                <X size={16} aria-hidden />
              </IconButton>
            )}
          </div>
          <Tabs.Content
            value={selected}
            aria-label={title}
            {...(menu && { 'aria-labelledby': undefined })}
            className={scrolls ? styles.scroll : styles.fill}
            tabIndex={-1}
          >
            {children}
          </Tabs.Content>
          {footer}
        </section>
      </Tabs.Root>
    </>
  );
}
