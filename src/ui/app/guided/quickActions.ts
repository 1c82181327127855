/** Picks the entries of a node's or message's menu that appear as buttons below the stage in the guided layout. */
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import type { MenuAction, MenuEntry } from '../../components/menuEntry.ts';

/** The number of buttons that fit on a phone. */
const MAX_BUTTONS = 2;

/**
 * Returns the common actions among `entries`: crash, restart, start an election, deliver and drop. If a task forbids one of them,
 * an allowed action with a short label replaces it; if no button would be left, the menu's first allowed action is used.
 * `forbidden` lists command types.
 */
export function pickQuickActions(
  entries: readonly MenuEntry[],
  menu: CoreUiWords['stage']['menu'],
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
