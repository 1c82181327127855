/**
 * Warns once if the browser refuses to save the run, because a reload would then lose it. The notice offers the Share dialog as a
 * way to keep it.
 */
import { getAutosaver } from '../../session/page/storage/autosave.ts';
import type { PageController } from '../../session/contract/page.ts';
import { openDialog } from './uiStore.ts';

export function warnIfUnsaved(page: PageController): void {
  const { store } = getAutosaver(page).runs;
  const warn = (): void => {
    const { refused: why, currentRunId } = store.getState();
    // A run that the user hasn't acted in has nothing to lose.
    if (why === null || currentRunId === null) return;
    stop();
    page.notify('bad', { kind: 'notKept', why }, { label: { kind: 'share' }, run: () => openDialog('share') });
  };
  const stop = store.subscribe(warn);
  warn();
}
