/** The page and its versions: this browser keeps the site once it has nothing else to do, and a newer one is offered, never taken. */
import { isLoopbackHost } from '../../base/localName.ts';
import { removeOfflineCopy, registerServiceWorker, offlineStatusStore, reloadWithNewVersion } from '../../session/offline/keptSite.ts';
import type { Page } from '../../session/contract/page.ts';
import { whenBrowserIdle } from '../../session/page/idle.ts';

/** How long it waits for the browser to have nothing to do. */
const SOON_MS = 2000;

export async function followVersions(page: Page): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  if (isLoopbackHost(location.hostname)) return removeOfflineCopy();
  if (savesData()) return;
  // What the open page waits for comes first.
  do await whenBrowserIdle(SOON_MS);
  while (page.store.getState().pending > 0);
  await registerServiceWorker();
  let told = false;
  const tell = (): void => {
    if (told || !offlineStatusStore.getState().hasUpdate || page.store.getState().playing) return;
    told = true;
    page.notify('info', { kind: 'newerVersion' }, { label: { kind: 'takeNewer' }, run: () => openNewer(page) });
  };
  const offer = () =>
    page.store.getState().notices.find((notice) => typeof notice.message === 'object' && notice.message.kind === 'newerVersion');
  // With another run all messages go: one that nobody has closed comes again.
  const leaves = (): void => {
    told = told && offer() === undefined;
  };
  page.watchRuns({ beforeSwitch: leaves, opened: tell });
  page.store.subscribe((now, before) => {
    if (now.playing === before.playing) return;
    // Nothing of it lies over a run that plays. The help has it still.
    const shown = offer();
    if (now.playing && shown !== undefined) page.dismissNotice(shown.id);
    tell();
  });
  offlineStatusStore.subscribe(tell);
  tell();
}

/** The run stands still first; it is kept, as over any reload. */
export function openNewer(page: Page): void {
  page.pause();
  void reloadWithNewVersion();
}

/** The whole site is more than somebody wants who counts every megabyte. */
function savesData(): boolean {
  const { connection } = navigator as Navigator & { readonly connection?: { readonly saveData?: boolean } };
  return connection?.saveData === true;
}
