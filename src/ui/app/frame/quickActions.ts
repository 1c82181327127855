/**
 * Picks the entries of a node's or message's menu that appear as buttons below the cluster diagram during lessons, narrated runs
 * and homework.
 */
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import type { MenuAction, MenuEntry } from '../../components/menuEntry.ts';

/** The number of buttons that fit on a phone. */
const MAX_BUTTONS = 2;

/**
 * Picks the common actions among the menu `entries`, to show as buttons: crash, restart, start an election, deliver and drop. If
 * a lesson's or homework's task forbids one of them, an allowed action with a short label replaces it; if no button would be
 * left, the menu's first allowed action is used. `forbidden` lists command types.
 */
export function pickQuickActions(
  entries: readonly MenuEntry[],
  menu: CoreUiWords['stageMenus']['menu'],
  forbidden: readonly string[],
): MenuAction[] {
  const actions = entries.filter((entry) => entry !== 'separator');
  const isAllowed = ({ gives }: MenuAction): boolean => gives === undefined || !forbidden.includes(gives);
  const usual = actions.filter(({ label }) => [menu.crash, menu.restart, menu.campaign, menu.deliver, menu.drop].includes(label));
  if (usual.every(isAllowed)) return usual;
  const possible = actions.filter((action) => isAllowed(action) && (action.disabledReason ?? null) === null);
  const spare = possible.filter(({ label }) => [menu.pause, menu.resume, menu.isolate, menu.reconnect].includes(label));
  const shown = [...usual.filter(isAllowed), ...spare].slice(0, MAX_BUTTONS);
  return shown.length > 0 ? shown : possible.slice(0, 1);
}
