import { useEffect, useRef, useState, type DragEvent, type ReactNode } from 'react';
import { useRunFiles, type RunFiles } from '../features/run/useRunFiles.ts';
import { usePage } from '../state/PageProvider.tsx';
import { openDialog } from '../state/uiStore.ts';
import { useWords } from '../state/WordsProvider.tsx';
import styles from './DropZone.module.css';

const carriesFiles = (event: DragEvent) => event.dataTransfer.types.includes('Files');

/** Fields take what is pasted into them. */
const TAKES_TEXT = 'input, textarea, [contenteditable=true]';

/** Opens what is brought to the page; a window that was open would hide it. */
function open(files: RunFiles, carried: DataTransfer): boolean {
  const some = files.openCarried(carried);
  if (some) openDialog(null);
  return some;
}

function usePaste(files: RunFiles): void {
  useEffect(() => {
    const onPaste = (event: ClipboardEvent) => {
      const inField = event.target instanceof Element && event.target.closest(TAKES_TEXT) !== null;
      if (event.defaultPrevented || inField || event.clipboardData === null) return;
      if (open(files, event.clipboardData)) event.preventDefault();
    };
    window.addEventListener('paste', onPaste);
    return () => window.removeEventListener('paste', onPaste);
  }, [files]);
}

/** Opens the files that `raft-playground FILE…` names; its address says that there are some. */
function useHandedFiles(files: RunFiles): void {
  const page = usePage();
  const { notHanded } = useWords().files;
  useEffect(() => {
    if (!new URLSearchParams(location.search).has('handed')) return;
    import('../state/handed.ts').then(({ openHanded }) => openHanded(files.openFiles)).catch(() => page.notify('bad', notHanded));
  }, [files, page, notHanded]);
}

/** Lets a scenario file be dropped anywhere on the page, and a file or a document's text be pasted. */
export function DropZone({ children }: { children: ReactNode }) {
  const { drop } = useWords().app;
  const files = useRunFiles();
  const [over, setOver] = useState(false);
  usePaste(files);
  useHandedFiles(files);
  // A drag enters a child before it leaves the parent, so entries are counted.
  const depth = useRef(0);
  const settle = (change: number) => {
    depth.current = change === 0 ? 0 : depth.current + change;
    setOver(depth.current > 0);
  };
  return (
    <div
      className={styles.zone}
      onDragEnter={(event) => carriesFiles(event) && settle(1)}
      onDragLeave={(event) => carriesFiles(event) && settle(-1)}
      onDragOver={(event) => carriesFiles(event) && event.preventDefault()}
      onDrop={(event) => {
        if (!carriesFiles(event)) return;
        settle(0);
        // A view has taken the files itself.
        if (event.isDefaultPrevented()) return;
        event.preventDefault();
        open(files, event.dataTransfer);
      }}
    >
      {children}
      {over && <p className={styles.overlay}>{drop}</p>}
    </div>
  );
}
