/** Dismisses notices that have stopped being true or useful. */
import type { ClusterHandle } from '../../session/contract/cluster.ts';
import type { PageController } from '../../session/contract/page.ts';

/** Dismisses the notice that was added last, as soon as `isOutdated` is true after a change of the page or of `cluster`. */
export function dismissLatestNoticeWhen(page: PageController, cluster: ClusterHandle, isOutdated: () => boolean): void {
  const notice = page.store.getState().notices.at(-1);
  if (notice === undefined) return;
  const check = (): void => {
    const isShown = page.store.getState().notices.includes(notice);
    if (isShown && !isOutdated()) return;
    for (const stop of stops) stop();
    if (isShown) page.dismissNotice(notice.id);
  };
  const stops = [page.store.subscribe(check), cluster.store.subscribe(check)];
}
