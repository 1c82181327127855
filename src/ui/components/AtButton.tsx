/** Surfaces that belong to a button, but that a key or the palette can open too. The button carries `data-anchor="name"`. */
import { Popover as Radix } from 'radix-ui';
import { type ReactNode, useMemo } from 'react';
import { leaveFocus } from '../state/focus.ts';
import { useLayout } from '../state/roomStore.ts';
import { Dialog } from './Dialog.tsx';
import styles from './AtButton.module.css';

type AnchorName = 'newRun' | 'palette' | 'step';

/** Null: no such button is on show. */
export function anchorOf(name: AnchorName): Element | null {
  return [...document.querySelectorAll(`[data-anchor=${name}]`)].find((each) => each.getClientRects().length > 0) ?? null;
}

interface AtButtonProps extends Radix.PopoverContentProps {
  readonly anchor: AnchorName;
  /** It keeps the focus and the keys to itself. */
  readonly modal?: boolean;
  /** It lies over its button, and not beside it. */
  readonly covers?: boolean;
  readonly onClose: () => void;
}

/** Open as long as it's mounted. Without its button it hangs at the top of the window. */
export function AtButton({ anchor, modal = false, covers = false, onClose, className = '', ...content }: AtButtonProps) {
  const place = useMemo(() => {
    const getBoundingClientRect = (): DOMRect => {
      const box = anchorOf(anchor)?.getBoundingClientRect() ?? new DOMRect(innerWidth - 8, 8, 0, 32);
      return covers ? new DOMRect(box.x, box.y, box.width, 0) : box;
    };
    return { current: { getBoundingClientRect } };
  }, [anchor, covers]);
  return (
    <Radix.Root open modal={modal} onOpenChange={onClose}>
      <Radix.Anchor virtualRef={place} />
      <Radix.Portal>
        <Radix.Content
          className={`${styles.surface} ${className}`}
          sideOffset={covers ? -1 : 8}
          collisionPadding={8}
          onOpenAutoFocus={(event) => {
            // The surface itself, so that no control looks chosen. One with autoFocus has the focus already.
            event.preventDefault();
            if (modal && event.currentTarget instanceof HTMLElement) event.currentTarget.focus();
          }}
          onCloseAutoFocus={leaveFocus}
          {...content}
        />
      </Radix.Portal>
    </Radix.Root>
  );
}

interface BarWindowProps extends Pick<AtButtonProps, 'anchor' | 'covers' | 'onClose'> {
  readonly title: string;
  readonly width: number;
  readonly children: ReactNode;
}

/** A window at its button in the top bar; on a phone, a sheet. */
export function BarWindow({ title, width, children, ...at }: BarWindowProps) {
  return useLayout() === 'mobile' ? (
    <Dialog title={title} width={767} onClose={at.onClose}>
      {children}
    </Dialog>
  ) : (
    <AtButton {...at} modal aria-label={title} align={at.covers === true ? 'end' : 'center'} style={{ width }}>
      {children}
    </AtButton>
  );
}
