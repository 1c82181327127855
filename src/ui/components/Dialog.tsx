import { X } from 'lucide-react';
import { Dialog as Radix } from 'radix-ui';
import type { ReactNode } from 'react';
import { useWords } from '../state/language.tsx';
import { leaveFocus } from '../state/focus.ts';
import { IconButton } from './Controls.tsx';
import styles from './Dialog.module.css';

export interface DialogProps {
  title: string;
  /** One sentence under the title. */
  detail?: ReactNode;
  onClose: () => void;
  children: ReactNode;
  /** Buttons at the bottom, right-aligned; they stay in view while the body scrolls. */
  footer?: ReactNode;
  width?: number;
  /** The body holds only text, so it takes the focus itself, to be scrolled by keys. */
  textOnly?: boolean;
  /** Over a part of the page at its right, so that the rest, of which it speaks, stays as clear as it is; or over all of it. */
  over?: DialogRoom | 'page';
}

/** In px of the page. */
export interface DialogRoom {
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** A window over the page, open as long as it is mounted. A bottom sheet on phones. */
export function Dialog({ title, detail, onClose, children, footer, width = 520, textOnly = false, over }: DialogProps) {
  const words = useWords().ui;
  return (
    <Radix.Root
      open
      onOpenChange={(open) => {
        if (!open) onClose();
      }}
    >
      <Radix.Portal>
        {typeof over !== 'object' && <Radix.Overlay className={styles.overlay} />}
        <Radix.Content
          className={`${styles.surface} scaled`}
          data-over={over === undefined ? undefined : over === 'page' ? 'page' : 'part'}
          style={over === undefined ? { maxWidth: width } : over === 'page' ? undefined : { ...over }}
          onOpenAutoFocus={(event) => {
            // The window itself, so that no button looks chosen; a field with autoFocus has it already.
            event.preventDefault();
            if (event.currentTarget instanceof HTMLElement) event.currentTarget.focus();
          }}
          onCloseAutoFocus={leaveFocus}
          {...(detail === undefined ? { 'aria-describedby': undefined } : {})}
        >
          <header className={styles.head}>
            <div>
              <Radix.Title className={styles.title}>{title}</Radix.Title>
              {detail !== undefined && <Radix.Description className={styles.detail}>{detail}</Radix.Description>}
            </div>
            <Radix.Close asChild>
              <IconButton label={words.close} shortcut="Esc">
                <X size={16} />
              </IconButton>
            </Radix.Close>
          </header>
          <div className={styles.body} {...(textOnly ? { tabIndex: 0, role: 'region', 'aria-label': title } : {})}>
            {children}
          </div>
          {footer !== undefined && <footer className={styles.foot}>{footer}</footer>}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
