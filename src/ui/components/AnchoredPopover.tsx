/**
 * Popovers that appear at a toolbar button but can also be opened by a shortcut or from the command palette. The button is found
 * by its `data-anchor` attribute, so the popover needn't be rendered inside it.
 */
import { Popover as Radix } from 'radix-ui';
import { type ReactNode, useMemo } from 'react';
import { preventAutoFocus } from '../state/focus.ts';
import { useLayoutBreakpoint } from '../state/layoutStore.ts';
import { Dialog } from './Dialog.tsx';
import { focusPopup } from './popupFocus.ts';
import styles from './AnchoredPopover.module.css';

type AnchorName = 'newRun' | 'palette' | 'step';

/** Returns the visible button with this `data-anchor` name, or null if there is none. */
export function findAnchorButton(name: AnchorName): Element | null {
  return [...document.querySelectorAll(`[data-anchor=${name}]`)].find((each) => each.getClientRects().length > 0) ?? null;
}

interface AnchoredPopoverProps extends Radix.PopoverContentProps {
  readonly anchor: AnchorName;
  /** Traps the focus and keyboard input inside the popover. */
  readonly modal?: boolean;
  /** Places the popover on top of its button instead of next to it. */
  readonly coversButton?: boolean;
  readonly onClose: () => void;
}

/**
 * Renders a popover at the button named by `anchor`, open for as long as it is mounted. If that button isn't visible, the popover
 * appears at the top right of the window.
 */
export function AnchoredPopover({
  anchor,
  modal = false,
  coversButton = false,
  onClose,
  className = '',
  ...content
}: AnchoredPopoverProps) {
  const place = useMemo(() => {
    const getBoundingClientRect = (): DOMRect => {
      const box = findAnchorButton(anchor)?.getBoundingClientRect() ?? new DOMRect(innerWidth - 8, 8, 0, 32);
      return coversButton ? new DOMRect(box.x, box.y, box.width, 0) : box;
    };
    return { current: { getBoundingClientRect } };
  }, [anchor, coversButton]);
  return (
    <Radix.Root open modal={modal} onOpenChange={onClose}>
      <Radix.Anchor virtualRef={place} />
      <Radix.Portal>
        <Radix.Content
          className={`${styles.surface} ${className}`}
          sideOffset={coversButton ? -1 : 8}
          collisionPadding={8}
          onOpenAutoFocus={modal ? focusPopup : preventAutoFocus}
          onCloseAutoFocus={preventAutoFocus}
          {...content}
        />
      </Radix.Portal>
    </Radix.Root>
  );
}

interface TopBarPopoverProps extends Pick<AnchoredPopoverProps, 'anchor' | 'coversButton' | 'onClose'> {
  readonly title: string;
  readonly width: number;
  readonly children: ReactNode;
}

/** Renders a modal popover at a button of the top bar. On a phone it is a bottom sheet instead. */
export function TopBarPopover({ title, width, children, ...at }: TopBarPopoverProps) {
  return useLayoutBreakpoint() === 'mobile' ? (
    <Dialog title={title} width={767} onClose={at.onClose}>
      {children}
    </Dialog>
  ) : (
    <AnchoredPopover {...at} modal aria-label={title} align={at.coversButton === true ? 'end' : 'center'} style={{ width }}>
      {children}
    </AnchoredPopover>
  );
}
