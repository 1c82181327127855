// The standard text button, and the key cap that displays a keyboard shortcut.

import type { ButtonHTMLAttributes, ReactNode, Ref } from 'react';
import type { CommandType } from '../../trace/command.ts';
import { useCommandForbiddenReason } from './forbiddenCommands.ts';
import styles from './Button.module.css';

export interface ButtonProps extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'disabled'> {
  /** The visual style: `plain` has a thin border, `quiet` has none, and `strong` is filled. Use at most one `strong` button per view. */
  look?: 'plain' | 'quiet' | 'strong';
  icon?: ReactNode;
  /** Disables the button and shows this reason as its tooltip. The button stays focusable, so that the reason can be read. */
  disabledReason?: string | null;
  /** The type of command that a click sends to the cluster. The button disables itself if the open homework task forbids that type. */
  gives?: CommandType | undefined;
  /** Don't combine this with a `title`, which a tap would show as the reason. */
  disabled?: boolean;
  ref?: Ref<HTMLButtonElement>;
}

/** Renders a button with a text label and an optional icon. */
export function Button({
  look = 'plain',
  icon,
  disabledReason = null,
  gives,
  disabled = false,
  className,
  children,
  onClick,
  title,
  ...rest
}: ButtonProps) {
  const reason = useCommandForbiddenReason(gives) ?? disabledReason;
  const isDisabled = disabled || reason !== null;
  return (
    <button
      type="button"
      {...rest}
      className={[styles.button, styles[look], className].filter(Boolean).join(' ')}
      aria-disabled={isDisabled || undefined}
      title={reason ?? title}
      onClick={isDisabled ? (event) => event.preventDefault() : onClick}
    >
      {icon}
      {children}
    </button>
  );
}

/** Renders the name of a keyboard key as a key cap. */
export function Kbd({ children }: { children: string }) {
  return <kbd className={styles.kbd}>{children}</kbd>;
}
