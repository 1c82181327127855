/** The modal dialog used throughout the page, with a title, a scrolling body and an optional row of buttons. */
import { X } from 'lucide-react';
import { Dialog as Radix } from 'radix-ui';
import { type ReactNode, useState } from 'react';
import { useWords } from '../state/language.tsx';
import { preventAutoFocus } from '../state/focus.ts';
import { usePageState } from '../state/PageProvider.tsx';
import { IconButton } from './Controls.tsx';
import { NoticeLine } from './NoticeLine.tsx';
import { focusPopup } from './popupFocus.ts';
import styles from './Dialog.module.css';

export interface DialogProps {
  title: string;
  /** A one-sentence description shown under the title. */
  detail?: ReactNode;
  onClose: () => void;
  children: ReactNode;
  /** Buttons at the bottom, right-aligned; they stay in view while the body scrolls. */
  footer?: ReactNode;
  width?: number;
  /** Set this if the body contains no controls. The body then becomes focusable, so that it can be scrolled with the keyboard. */
  textOnly?: boolean;
  /**
   * Overrides the dialog's placement. `'page'` covers the whole page. An area covers only that part at the right of the page and
   * leaves the rest undimmed, for a dialog that refers to what is shown there.
   */
  over?: DialogCoveredArea | 'page';
}

/** The area at the right edge of the page that a dialog covers, in CSS px. */
export interface DialogCoveredArea {
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** Renders a modal dialog, open for as long as it is mounted. On a phone it is a bottom sheet. */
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
          onOpenAutoFocus={focusPopup}
          onCloseAutoFocus={preventAutoFocus}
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
          <NewNotices />
          {footer !== undefined && <footer className={styles.foot}>{footer}</footer>}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

/** Repeats the notices that arrive while the dialog is open, because the dialog covers the page's own list and traps the focus. */
function NewNotices() {
  const notices = usePageState((state) => state.notices);
  const [earlier] = useState(notices);
  return (
    <ul aria-live="polite" className={styles.notices}>
      {notices.map((notice) => !earlier.includes(notice) && <NoticeLine key={notice.id} notice={notice} />)}
    </ul>
  );
}
