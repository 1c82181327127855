/** Chooses which entries of a node's or a message's menu stand under the stage as buttons. */
import type { Words } from '../../../i18n/catalogue.ts';
import type { MenuAction, MenuEntry } from '../../components/menuEntry.ts';

/** A phone has room for this many. */
const SHOWN_MAX = 2;

/**
 * The usual actions. Where a task forbids one of them, an action that it allows takes the place: one with a short label if there is
 * any, or else the first of the menu. `forbidden`: command types.
 */
export function shownActions(entries: readonly MenuEntry[], menu: Words['stage']['menu'], forbidden: readonly string[]): MenuAction[] {
  const actions = entries.filter((entry) => entry !== 'separator');
  const isAllowed = ({ gives }: MenuAction): boolean => gives === undefined || !forbidden.includes(gives);
  const usual = actions.filter(({ label }) => [menu.crash, menu.restart, menu.campaign, menu.deliver, menu.drop].includes(label));
  if (usual.every(isAllowed)) return usual;
  const possible = actions.filter((action) => isAllowed(action) && (action.disabledReason ?? null) === null);
  const spare = possible.filter(({ label }) => [menu.pause, menu.resume, menu.isolate, menu.reconnect].includes(label));
  const shown = [...usual.filter(isAllowed), ...spare].slice(0, SHOWN_MAX);
  return shown.length > 0 ? shown : possible.slice(0, 1);
}
