// Tells a screen reader the selection, the speed and the step unit, which shortcuts change without moving the focus.

import { useStore } from 'zustand';
import { useNoticeWords } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';
import { useCommandedSpeed, useStepUnit } from '../state/stepping.ts';

export function ShortcutAnnouncements() {
  const words = useNoticeWords();
  const selection = useStore(usePage().first.store, (state) => state.selection);
  const speed = useCommandedSpeed();
  const stepUnit = useStepUnit();
  return (
    <>
      <p className="spoken" aria-live="polite">
        {selection?.kind === 'node' && words.nodeSelected(selection.node)}
        {selection?.kind === 'entry' && words.entrySelected(selection.node, selection.index)}
      </p>
      <p className="spoken" aria-live="polite">
        {speed !== null && words.speed(speed)}
      </p>
      <p className="spoken" aria-live="polite">
        {words.stepUnit(stepUnit)}
      </p>
    </>
  );
}
