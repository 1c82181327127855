// Dropdown menus, context menus and popovers. These components are thin wrappers: the implementations in OverlayParts.tsx are
// loaded lazily, because nothing of them is visible before the first click.

import { cloneElement, isValidElement, type ReactElement, type ReactNode, useState, useSyncExternalStore } from 'react';
import type { ContextMenuProps, MenuProps } from './menuEntry.ts';
import type { PopoverProps } from './OverlayParts.tsx';

/** Renders a button that opens a dropdown menu. */
export function Menu(props: MenuProps) {
  const parts = useOverlays();
  const [wanted, want] = useWanted();
  if (parts === null) return <EarlyTrigger trigger={props.trigger} opens="menu" onWant={want} />;
  return <parts.MenuParts {...props} defaultOpen={wanted} />;
}

/**
 * Renders a context menu at a point of the window (client px), for a right-click or a long press. The caller owns the open state:
 * the menu is closed while `at` is null.
 */
export function ContextMenu(props: ContextMenuProps) {
  const parts = useOverlays();
  const { at } = props;
  return parts === null || at === null ? null : <parts.ContextMenuParts {...props} at={at} />;
}

/** Renders a button that opens a popover. The popover closes on Esc and on a click outside it. */
export function Popover(props: PopoverProps) {
  const parts = useOverlays();
  const [wanted, want] = useWanted();
  if (parts !== null) return <parts.PopoverParts {...props} defaultOpen={wanted} />;
  const onWant = (): void => {
    want();
    props.onOpenChange?.(true);
  };
  return <EarlyTrigger trigger={props.trigger} opens="dialog" onWant={onWant} />;
}

// The implementations have their own chunk, because they are as large as all other dialogs and overlays together.

type Overlays = typeof import('./OverlayParts.tsx');

let overlays: Overlays | null = null;
let loading: Promise<void> | null = null;
const waiting = new Set<() => void>();

/** Loads the code for menus and popovers, once. If loading fails, the next call tries again. */
export async function loadOverlays(): Promise<void> {
  loading ??= import('./OverlayParts.tsx').then(
    ({ MenuParts, ContextMenuParts, PopoverParts }) => {
      overlays = { MenuParts, ContextMenuParts, PopoverParts };
      for (const tell of waiting) tell();
    },
    () => {
      loading = null;
    },
  );
  await loading;
}

function subscribe(tell: () => void): () => void {
  waiting.add(tell);
  return () => waiting.delete(tell);
}

/** Returns the menu and popover implementations, or null until they have been loaded. */
function useOverlays(): Overlays | null {
  return useSyncExternalStore(subscribe, () => overlays);
}

/**
 * Returns whether the trigger was clicked before the implementations were loaded, and a function that records such a click and
 * starts loading them.
 */
function useWanted(): readonly [wanted: boolean, want: () => void] {
  const [wanted, setWanted] = useState(false);
  return [
    wanted,
    () => {
      setWanted(true);
      void loadOverlays();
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
