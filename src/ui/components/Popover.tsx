import { EarlyTrigger, useOverlays, useWanted } from './overlays.tsx';
import type { PopoverProps } from './OverlayParts.tsx';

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
