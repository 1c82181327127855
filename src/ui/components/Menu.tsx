import { EarlyTrigger, useOverlays, useWanted } from './overlays.tsx';
import type { ContextMenuProps, MenuProps } from './menuEntry.ts';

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
