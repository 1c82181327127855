// Menus and popovers at a button. Their surfaces are fetched later: nothing of them is seen before somebody clicks.

import { cloneElement, isValidElement, type ReactElement, type ReactNode, useState, useSyncExternalStore } from 'react';
import type { ContextMenuProps, MenuProps } from './menuEntry.ts';
import type { PopoverProps } from './OverlayParts.tsx';

/** A menu at a button. */
export function Menu(props: MenuProps) {
  const parts = useOverlays();
  const [wanted, want] = useWanted();
  if (parts === null) return <EarlyTrigger trigger={props.trigger} opens="menu" onWant={want} />;
  return <parts.MenuParts {...props} defaultOpen={wanted} />;
}

/**
 * A menu at a point of the window (client px): right-click or long press.
 * The owner keeps `at`; null is closed.
 */
export function ContextMenu(props: ContextMenuProps) {
  const parts = useOverlays();
  const { at } = props;
  return parts === null || at === null ? null : <parts.ContextMenuParts {...props} at={at} />;
}

/** A small surface at a button. Closes on Esc and on a click elsewhere. */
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

// Menus and popovers are in a file of their own: nothing of them is seen before somebody clicks, and they are as large as everything else
// that opens.

type Overlays = typeof import('./OverlayParts.tsx');

let overlays: Overlays | null = null;
let loading: Promise<void> | null = null;
const waiting = new Set<() => void>();

/** Fetches them once; what can't be fetched now is asked for again. */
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

/** Menus and popovers; null: not there yet. */
function useOverlays(): Overlays | null {
  return useSyncExternalStore(subscribe, () => overlays);
}

/** Whether somebody clicked before they were there, and how to say so. */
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

/** A button whose surface isn't loaded yet: a click on it is kept, and the surface opens as soon as it is there. */
function EarlyTrigger({ trigger, opens, onWant }: { trigger: ReactNode; opens: 'menu' | 'dialog'; onWant: () => void }) {
  if (!isValidElement(trigger)) return null;
  return cloneElement(trigger as ReactElement<TriggerProps>, {
    'aria-haspopup': opens,
    'aria-expanded': false,
    onClick: onWant,
  });
}
