/** Builds menu entries from the list in actions.ts. */
import type { MenuAction } from '../components/menuEntry.ts';
import { useLayoutState } from '../state/layoutStore.ts';
import { useCluster } from '../state/PageProvider.tsx';
import { type PageAction, type PageActionId, allPageActions, type ActionMenuSection, shortcutLabel } from './actions.ts';
import { useActionContext } from './useActionContext.ts';

/**
 * Returns a function that lists the entries of one menu section. The entries act on the cluster that the calling component
 * displays. On a phone they have no shortcut labels.
 */
export function useActionMenu(): (part: ActionMenuSection) => readonly (MenuAction & { readonly action: PageAction })[] {
  const phone = useLayoutState((state) => state.phone);
  const tools = { ...useActionContext(), cluster: useCluster() };
  const labels: Partial<Record<PageActionId, string>> = tools.words.app.menu;
  return (part) =>
    allPageActions
      .filter(({ menu }) => menu === part)
      .map((action) => ({
        action,
        label: labels[action.id] ?? action.id,
        run: () => action.run(tools, ''),
        ...(phone || action.keys.length === 0 ? {} : { shortcut: shortcutLabel(action) }),
      }));
}
