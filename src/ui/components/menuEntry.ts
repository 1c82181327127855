/** The types that describe a menu's contents. Dropdown menus and context menus take the same entries. */
import type { ReactNode } from 'react';
import type { CommandType } from '../../trace/command.ts';
import type { Point } from '../viz/geometry.ts';

/** One selectable item of a menu. */
export interface MenuAction {
  readonly label: string;
  /** Identifies the item in a menu whose labels may repeat. */
  readonly id?: number;
  readonly run: () => void;
  /** A description of the action, shown under the label. */
  readonly detail?: string;
  /** The keyboard shortcut for the same action. */
  readonly shortcut?: string;
  /** Disables the item. The reason is shown in place of the shortcut. */
  readonly disabledReason?: string | null;
  /** The type of command that the item sends to the cluster. The item is disabled if the open homework task forbids that type. */
  readonly gives?: CommandType | undefined;
  /** Shows a check mark before the label, for the choice that is currently active. */
  readonly checked?: boolean;
  /** Marks a destructive action, such as crashing a node or dropping a message. The item is shown in red. */
  readonly bad?: boolean;
}

export type MenuEntry = MenuAction | 'separator';

export interface MenuProps {
  /** The button that opens the menu. Must be a single element. */
  trigger: ReactNode;
  /** The menu's accessible name. */
  label: string;
  /**
   * The entries, or a React hook that returns them. The hook runs only while the menu is open, so a closed menu doesn't re-render
   * as the run advances.
   */
  entries: readonly MenuEntry[] | (() => readonly MenuEntry[]);
  align?: 'start' | 'end';
}

export interface ContextMenuProps {
  at: Point | null;
  label: string;
  entries: MenuProps['entries'];
  onClose: () => void;
}
