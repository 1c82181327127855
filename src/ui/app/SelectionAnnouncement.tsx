// Tells a screen reader what is selected. A selection leaves the focus where it is, but changes what the shortcuts act on.

import { useStore } from 'zustand';
import { useNoticeWords } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';

export function SelectionAnnouncement() {
  const words = useNoticeWords();
  const selection = useStore(usePage().first.store, (state) => state.selection);
  return (
    <p className="spoken" aria-live="polite">
      {selection?.kind === 'node' && words.nodeSelected(selection.node)}
      {selection?.kind === 'entry' && words.entrySelected(selection.node, selection.index)}
    </p>
  );
}
