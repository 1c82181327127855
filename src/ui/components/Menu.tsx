// Dropdown menus, context menus and popovers. These components are thin wrappers: the implementations in OverlayParts.tsx are
// loaded lazily, because nothing of them is visible before the first click.

import { cloneElement, isValidElement, type ReactElement, type ReactNode, useState, useSyncExternalStore } from 'react';
import type { ContextMenuProps, MenuProps } from './menuEntry.ts';
import type { PopoverProps } from './OverlayParts.tsx';

/** Renders a button that opens a dropdown menu. */
export function Menu(props: MenuProps) {
  const parts = useOverlays();
  const [wasClicked, recordClick] = useEarlyClick();
  if (parts === null) return <EarlyTrigger trigger={props.trigger} opens="menu" onWant={recordClick} />;
  return <parts.MenuImpl {...props} defaultOpen={wasClicked} />;
}

/**
 * Renders a context menu at a point of the window (client px), for a right-click or a long press. The caller owns the open state:
 * the menu is closed while `at` is null.
 */
export function ContextMenu(props: ContextMenuProps) {
  const parts = useOverlays();
  const { at } = props;
  return parts === null || at === null ? null : <parts.ContextMenuImpl {...props} at={at} />;
}

/** Renders a button that opens a popover. The popover closes on Esc and on a click outside it. */
export function Popover(props: PopoverProps) {
  const parts = useOverlays();
  const [wasClicked, recordClick] = useEarlyClick();
  if (parts !== null) return <parts.PopoverImpl {...props} defaultOpen={wasClicked} />;
  const onWant = (): void => {
    recordClick();
    props.onOpenChange?.(true);
  };
  return <EarlyTrigger trigger={props.trigger} opens="dialog" onWant={onWant} />;
}

// The implementations have their own chunk, because they are as large as all other dialogs and overlays together.

type Overlays = typeof import('./OverlayParts.tsx');

let overlays: Overlays | null = null;
let loading: Promise<void> | null = null;
const listeners = new Set<() => void>();

/** Loads the code for menus and popovers, once. If loading fails, the next call tries again. */
export async function loadPopupComponents(): Promise<void> {
  loading ??= import('./OverlayParts.tsx').then(
    ({ MenuImpl, ContextMenuImpl, PopoverImpl }) => {
      overlays = { MenuImpl, ContextMenuImpl, PopoverImpl };
      for (const listener of listeners) listener();
    },
    () => {
      loading = null;
    },
  );
  await loading;
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** Returns the menu and popover implementations, or null until they have been loaded. */
function useOverlays(): Overlays | null {
  return useSyncExternalStore(subscribe, () => overlays);
}

/**
 * Returns whether the trigger was clicked before the implementations were loaded, and a function that records such a click and
 * starts loading them.
 */
function useEarlyClick(): readonly [wanted: boolean, want: () => void] {
  const [wasClicked, setWanted] = useState(false);
  return [
    wasClicked,
    () => {
      setWanted(true);
      void loadPopupComponents();
    },
  ];
}

interface TriggerProps {
  'aria-haspopup': 'menu' | 'dialog';
  'aria-expanded': boolean;
  onClick: () => void;
}

/**
 * Renders the trigger button while the implementations are still loading. A click is remembered, and the menu or popover opens as
 * soon as they arrive.
 */
function EarlyTrigger({ trigger, opens, onWant }: { trigger: ReactNode; opens: 'menu' | 'dialog'; onWant: () => void }) {
  if (!isValidElement(trigger)) return null;
  return cloneElement(trigger as ReactElement<TriggerProps>, {
    'aria-haspopup': opens,
    'aria-expanded': false,
    onClick: onWant,
  });
}
