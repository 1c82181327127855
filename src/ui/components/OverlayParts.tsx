// The implementations of menus and popovers, built on Radix. Don't import the components directly: Menu.tsx loads them lazily.

import { Check } from 'lucide-react';
import { DropdownMenu, Popover as Radix } from 'radix-ui';
import { type MouseEvent, type ReactNode, useRef, useState } from 'react';
import { preventAutoFocus } from '../state/focus.ts';
import { useWords } from '../state/language.tsx';
import type { Point } from '../viz/geometry.ts';
import { useCommandForbiddenReason } from './forbiddenCommands.ts';
import type { ContextMenuProps, MenuEntry, MenuProps } from './menuEntry.ts';
import styles from './OverlayParts.module.css';
import { focusPopup } from './popupFocus.ts';
import popoverStyles from './Popover.module.css';

/** Renders one menu entry. `ticks` reserves a column for check marks, and is set if any entry of the menu can be checked. */
function MenuItem({ entry, ticks }: { entry: MenuEntry; ticks: boolean }) {
  const words = useWords().ui;
  const forbidden = useCommandForbiddenReason(entry === 'separator' ? undefined : entry.gives);
  if (entry === 'separator') return <DropdownMenu.Separator className={styles.separator} />;
  const reason = forbidden ?? entry.disabledReason ?? null;
  return (
    <DropdownMenu.Item className={styles.item} disabled={reason !== null} data-bad={entry.bad === true || undefined} onSelect={entry.run}>
      {ticks && <span className={styles.tick}>{entry.checked === true && <Check size={14} aria-label={words.inForce} />}</span>}
      <span className={styles.label}>
        {entry.label}
        {entry.detail !== undefined && <span className={styles.detail}> {entry.detail}</span>}
      </span>
      {reason !== null ? (
        <span className={styles.hint}>{reason}</span>
      ) : (
        entry.shortcut !== undefined && <kbd className={styles.hint}>{entry.shortcut}</kbd>
      )}
    </DropdownMenu.Item>
  );
}

function MenuItems({ entries }: Pick<MenuProps, 'entries'>) {
  const useEntries = typeof entries === 'function' ? entries : () => entries;
  const all = useEntries();
  const ticks = all.some((entry) => entry !== 'separator' && entry.checked !== undefined);
  return all.map((entry, i) => (
    <MenuItem key={entry === 'separator' ? `separator ${i}` : (entry.id ?? entry.label)} entry={entry} ticks={ticks} />
  ));
}

function MenuSurface({ label, entries, align, side = 'bottom' }: Required<Omit<MenuProps, 'trigger'>> & { side?: 'bottom' | 'right' }) {
  // A menu can open under a finger or pen that is still down. Lifting it must not choose an item.
  const pressed = useRef(false);
  const ignoreOpeningPress = (event: MouseEvent): void => {
    const { pointerType } = event.nativeEvent as PointerEvent;
    if (!pressed.current && (pointerType === 'touch' || pointerType === 'pen')) event.stopPropagation();
  };
  return (
    <DropdownMenu.Portal>
      <DropdownMenu.Content
        aria-label={label}
        className={styles.surface}
        side={side}
        align={align}
        sideOffset={6}
        collisionPadding={8}
        onCloseAutoFocus={(event) => {
          pressed.current = false;
          preventAutoFocus(event);
        }}
        onPointerDownCapture={() => (pressed.current = true)}
        onPointerUpCapture={ignoreOpeningPress}
        onClickCapture={ignoreOpeningPress}
      >
        <MenuItems entries={entries} />
      </DropdownMenu.Content>
    </DropdownMenu.Portal>
  );
}

/** Implements `Menu`, a dropdown menu at a button. */
export function MenuImpl({ trigger, label, entries, align = 'end', defaultOpen }: MenuProps & { defaultOpen: boolean }) {
  const [open, setOpen] = useState(defaultOpen);
  // Radix toggles the menu on a press, but a finger or pen may be starting to scroll. Wait for the release, which scrolling cancels.
  const openAfterRelease = useRef<boolean | null>(null);
  return (
    <DropdownMenu.Root modal={false} open={open} onOpenChange={setOpen}>
      <DropdownMenu.Trigger
        asChild
        onPointerDown={(event) => {
          const mayScroll = event.pointerType === 'touch' || event.pointerType === 'pen';
          openAfterRelease.current = mayScroll && event.button === 0 ? !open : null;
          if (mayScroll) event.preventDefault();
        }}
        onPointerUp={() => {
          if (openAfterRelease.current !== null) setOpen(openAfterRelease.current);
        }}
        onPointerLeave={() => (openAfterRelease.current = null)}
      >
        {trigger}
      </DropdownMenu.Trigger>
      <MenuSurface label={label} entries={entries} align={align} />
    </DropdownMenu.Root>
  );
}

/** A menu beside the pointer can use the window's whole height, but has to fit into half of its width. In px. */
const MIN_WIDTH_FOR_SIDE_MENU = 1000;

/** Implements `ContextMenu`, a menu at a point of the window. */
export function ContextMenuImpl({ at, label, entries, onClose }: ContextMenuProps & { at: Point }) {
  return (
    <DropdownMenu.Root
      open
      modal={false}
      onOpenChange={(open) => {
        if (!open) onClose();
      }}
    >
      <DropdownMenu.Trigger asChild>
        <span className={styles.anchor} style={{ left: at.x, top: at.y }} aria-hidden />
      </DropdownMenu.Trigger>
      <MenuSurface label={label} entries={entries} align="start" side={window.innerWidth >= MIN_WIDTH_FOR_SIDE_MENU ? 'right' : 'bottom'} />
    </DropdownMenu.Root>
  );
}

export interface PopoverProps {
  /** The button that opens the popover. Must be a single element. */
  trigger: ReactNode;
  /** The popover's accessible name. */
  label: string;
  children: ReactNode;
  side?: 'top' | 'bottom' | 'left' | 'right';
  align?: 'start' | 'center' | 'end';
  open?: boolean;
  onOpenChange?: (open: boolean) => void;
  className?: string;
  /** Leaves the focus where it is when the popover opens. Meant for popovers that open on hover or focus. */
  leavesFocus?: boolean;
}

/** Implements `Popover`, a small floating panel at a button. */
export function PopoverImpl(props: PopoverProps & { defaultOpen: boolean }) {
  const { trigger, label, children, side = 'bottom', align = 'end', className, leavesFocus = false } = props;
  return (
    <Radix.Root
      {...(props.open === undefined ? { defaultOpen: props.defaultOpen } : { open: props.open })}
      {...(props.onOpenChange === undefined ? {} : { onOpenChange: props.onOpenChange })}
    >
      <Radix.Trigger asChild>{trigger}</Radix.Trigger>
      <Radix.Portal>
        <Radix.Content
          aria-label={label}
          className={[popoverStyles.surface, className].filter(Boolean).join(' ')}
          side={side}
          align={align}
          sideOffset={6}
          collisionPadding={8}
          onCloseAutoFocus={preventAutoFocus}
          onOpenAutoFocus={leavesFocus ? preventAutoFocus : focusPopup}
        >
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
