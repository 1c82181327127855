// Lets the user paste log lines into a field. Pasting anywhere on the page opens them too, but a phone can only paste into a field.

import { useState } from 'react';
import { Button } from '../../components/Button.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { useLazyDialogWords, useWords } from '../../state/language.tsx';
import { VERBATIM_INPUT } from '../../components/verbatimInput.ts';
import styles from './ExploreSections.module.css';

export function PasteLogsDialog({ onOpen, onClose }: { onOpen: (files: readonly File[]) => void; onClose: () => void }) {
  const { paste: words, entries } = useLazyDialogWords().explore;
  const { pasted } = useWords().files;
  const [text, setText] = useState('');
  const open = (): void => {
    onClose();
    // Without a line break, a single line wouldn't be taken for a log.
    onOpen([new File([`${text.trimEnd()}\n`], pasted)]);
  };
  return (
    <Dialog
      title={entries.pasteLogs}
      detail={words.detail}
      width={720}
      onClose={onClose}
      footer={
        <Button look="strong" disabledReason={text.trim() === '' ? words.empty : null} onClick={open}>
          {words.open}
        </Button>
      }
    >
      <textarea
        className={styles.paste}
        aria-label={words.field}
        rows={12}
        wrap="off"
        {...VERBATIM_INPUT}
        autoFocus
        value={text}
        onChange={({ target }) => setText(target.value)}
      />
    </Dialog>
  );
}
