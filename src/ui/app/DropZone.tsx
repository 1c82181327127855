// Accepts files that are dropped, pasted or named on the command line.

import { type ReactNode, useEffect, useState } from 'react';
import { useWords } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { openDialog, uiStore } from '../state/uiStore.ts';
import { type RunFileActions, useRunFiles } from './useRunFiles.ts';
import styles from './DropZone.module.css';

/** Elements that handle pasting themselves. */
const TEXT_FIELD_SELECTOR = 'input, textarea, [contenteditable=true]';

/** Opens dropped or pasted data, and closes any dialog that would hide it. Returns false if there was nothing to open. */
function open(files: RunFileActions, carried: DataTransfer): boolean {
  const some = files.openDataTransfer(carried);
  if (some) openDialog(null);
  return some;
}

function usePaste(files: RunFileActions): void {
  useEffect(() => {
    const onPaste = (event: ClipboardEvent) => {
      const inField = event.target instanceof Element && event.target.closest(TEXT_FIELD_SELECTOR) !== null;
      // A stray paste must not discard a form or stop an export. Only the dialog about imported logs asks for other data.
      const inDialog = ![null, 'reading'].includes(uiStore.getState().dialog);
      if (event.defaultPrevented || inField || inDialog || event.clipboardData === null) return;
      if (open(files, event.clipboardData)) event.preventDefault();
    };
    window.addEventListener('paste', onPaste);
    return () => window.removeEventListener('paste', onPaste);
  }, [files]);
}

/** Opens the files named by `raft-playground FILE…`. The query parameter `handed` signals that there are some. */
function useCliFiles(files: RunFileActions): void {
  const page = usePage();
  const { notHanded } = useWords().files;
  useEffect(() => {
    if (!new URLSearchParams(location.search).has('handed')) return;
    import('./routes/cliFiles.ts')
      .then(({ openCliFiles }) => openCliFiles(page, files.openFiles))
      .catch(() => page.notify('bad', notHanded));
  }, [files, page, notHanded]);
}

/** Opens dropped files, and returns whether files are being dragged over the page. */
function useDrop(files: RunFileActions): boolean {
  // The element under the pointer. `dragenter` on the next element fires before `dragleave` on this one.
  const [target, setTarget] = useState<EventTarget | null>(null);
  useEffect(() => {
    const onDrag = (event: DragEvent) => {
      const { type, dataTransfer } = event;
      if (dataTransfer?.types.includes('Files') !== true) return;
      if (type === 'dragleave') return setTarget((current) => (current === event.target ? null : current));
      setTarget(type === 'drop' ? null : event.target);
      // A nested view may have handled the drop.
      if (type === 'drop' && !event.defaultPrevented) open(files, dataTransfer);
      event.preventDefault();
    };
    const stop = new AbortController();
    // Listen on the window, because the events go to the root element while a modal popover is open.
    for (const type of ['dragenter', 'dragover', 'dragleave', 'drop'] as const)
      window.addEventListener(type, onDrag, { signal: stop.signal });
    return () => stop.abort();
  }, [files]);
  return target !== null;
}

/** Lets the user drop files anywhere on the page, or paste a file or a document's text. */
export function DropZone({ children }: { children: ReactNode }) {
  const { drop } = useWords().app;
  const files = useRunFiles();
  const isDragging = useDrop(files);
  usePaste(files);
  useCliFiles(files);
  return (
    <div className={styles.zone}>
      {children}
      {isDragging && <p className={styles.overlay}>{drop}</p>}
    </div>
  );
}
