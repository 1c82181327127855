/** Where the browser keeps no run, a reload would lose it: that is said once, with a way to keep it. */
import { getAutosaver } from '../../session/page/storage/keeping.ts';
import type { Page } from '../../session/contract/page.ts';
import { openDialog } from './uiStore.ts';

export function warnUnkept(page: Page): void {
  const { store } = getAutosaver(page).runs;
  const warn = (): void => {
    const { refused: why, currentRunId } = store.getState();
    // Nothing is lost of a run in which nothing was done.
    if (why === null || currentRunId === null) return;
    stop();
    page.notify('bad', { kind: 'notKept', why }, { label: { kind: 'share' }, run: () => openDialog('share') });
  };
  const stop = store.subscribe(warn);
  warn();
}
