// Menus and popovers are in a file of their own: nothing of them is seen before
// somebody clicks, and they are as large as everything else that opens.

import { cloneElement, isValidElement, type ReactElement, type ReactNode, useState, useSyncExternalStore } from 'react';

type Overlays = typeof import('./OverlayParts.tsx');

let overlays: Overlays | null = null;
let loading: Promise<void> | null = null;
const waiting = new Set<() => void>();

/** Fetches them once; what can't be fetched now is asked for again. */
export async function loadOverlays(): Promise<void> {
  loading ??= import('./OverlayParts.tsx').then(
    (parts) => {
      overlays = parts;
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
export function useOverlays(): Overlays | null {
  return useSyncExternalStore(subscribe, () => overlays);
}

/** Whether somebody clicked before they were there, and how to say so. */
export function useWanted(): readonly [wanted: boolean, want: () => void] {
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
export function EarlyTrigger({ trigger, opens, onWant }: { trigger: ReactNode; opens: 'menu' | 'dialog'; onWant: () => void }) {
  if (!isValidElement(trigger)) return null;
  return cloneElement(trigger as ReactElement<TriggerProps>, {
    'aria-haspopup': opens,
    'aria-expanded': false,
    onClick: onWant,
  });
}
