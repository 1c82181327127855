/**
 * Tracks which tabs of this site are open. Each tab holds a Web Lock named after its id, and the browser releases that lock
 * however the tab ends, even in a crash. Without Web Locks (on a site served over plain HTTP), no other tab counts as open.
 */
const LOCK_PREFIX = 'raft-playground.tab.';

/** Says which tabs of this site are currently open. */
export interface OpenTabs {
  /** This tab's random id, which contains no white space or colon. A reload generates a new one. */
  readonly own: string;
  isOpen(tab: string): boolean;
}

/**
 * Registers this tab and starts tracking the others. `ready` resolves once the tabs that are already open are known, and
 * `refresh` looks for tabs opened since.
 */
export function watchOpenTabs(): OpenTabs & { readonly ready: Promise<void>; refresh(): Promise<void> } {
  const own = Math.random().toString(36).slice(2);
  const open = new Set([own]);
  const locks = typeof window === 'undefined' ? undefined : (navigator as Partial<Navigator>).locks;
  const ignore = (): void => undefined;
  locks?.request(LOCK_PREFIX + own, () => new Promise(ignore)).catch(ignore);
  const refresh = async (): Promise<void> => {
    for (const { name = '', mode } of (await locks?.query().catch(ignore))?.held ?? []) {
      const tab = name.slice(LOCK_PREFIX.length);
      if (!name.startsWith(LOCK_PREFIX) || mode !== 'exclusive' || open.has(tab)) continue;
      open.add(tab);
      locks?.request(name, { mode: 'shared' }, () => open.delete(tab)).catch(ignore);
    }
  };
  return { own, isOpen: (tab) => open.has(tab), ready: refresh(), refresh };
}
