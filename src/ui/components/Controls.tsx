// Small controls: a button with only a picture, a menu at one, and a choice of a few.

import { ToggleGroup } from 'radix-ui';
import type { ButtonHTMLAttributes, ReactNode, Ref } from 'react';
import { Menu } from './Menu.tsx';
import type { MenuProps } from './menuEntry.ts';
import styles from './Controls.module.css';

export interface IconButtonProps extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'disabled' | 'aria-label'> {
  /** What it does; read aloud and shown on hover. */
  label: string;
  /** A key that does the same, shown on hover. */
  shortcut?: string;
  children: ReactNode;
  disabledReason?: string | null;
  ref?: Ref<HTMLButtonElement>;
}

/** A button with only a picture on it. */
export function IconButton({ label, shortcut, disabledReason = null, className, children, onClick, ...rest }: IconButtonProps) {
  const off = disabledReason !== null;
  return (
    <button
      type="button"
      {...rest}
      className={[styles.button, className].filter(Boolean).join(' ')}
      aria-label={label}
      aria-disabled={off || undefined}
      title={disabledReason ?? (shortcut === undefined ? label : `${label} (${shortcut})`)}
      onClick={off ? (event) => event.preventDefault() : onClick}
    >
      {children}
    </button>
  );
}

/** A menu at a button with only a picture on it, which has the menu's name. */
export function IconMenu({ icon, ...menu }: Omit<MenuProps, 'trigger'> & { icon: ReactNode }) {
  return <Menu {...menu} trigger={<IconButton label={menu.label}>{icon}</IconButton>} />;
}

export interface SegmentedProps<T extends string> {
  label: string;
  /** Empty: none is chosen. */
  value: T | '';
  options: readonly { value: T; label: ReactNode; title?: string }[];
  onChange: (value: T) => void;
  /** The chosen one is clicked again; without it, that does nothing. */
  onClear?: () => void;
}

/** One choice of a few, all in view. */
export function Segmented<T extends string>({ label, value, options, onChange, onClear }: SegmentedProps<T>) {
  return (
    <ToggleGroup.Root
      type="single"
      aria-label={label}
      className={styles.root}
      value={value}
      onValueChange={(next) => {
        const found = options.find((option) => option.value === next);
        if (found !== undefined) onChange(found.value);
        else onClear?.();
      }}
    >
      {options.map((option) => (
        <ToggleGroup.Item key={option.value} value={option.value} title={option.title} className={styles.item}>
          {option.label}
        </ToggleGroup.Item>
      ))}
    </ToggleGroup.Root>
  );
}
