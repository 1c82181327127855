/** Operates the page with the mouse and the keyboard. Every action ends once the page has settled. */
import { screen, within } from '@testing-library/dom';
import { userEvent } from '@testing-library/user-event';
import { menu, textOf } from './queries.ts';
import { drawFramesUntil } from './time.ts';

/** The mouse and the keyboard. Checking `pointer-events` would compute the styles of every ancestor. */
export const user = userEvent.setup({ delay: null, pointerEventsCheck: 0 });

/** Clicks the only element in `container` with this accessible name and role. */
export async function clickIn(container: HTMLElement, name: string | RegExp, role = 'button'): Promise<void> {
  const element = within(container).getByRole(role, { name });
  // A button that has just changed ignores clicks for a moment.
  if (element.hasAttribute('data-fresh')) await drawFramesUntil(() => !element.hasAttribute('data-fresh'));
  await user.click(element);
}

/** Like `clickIn`, but searches the whole page, which is slower. */
export function click(name: string | RegExp, role?: string): Promise<void> {
  return clickIn(document.body, name, role);
}

export async function replaceText(field: HTMLElement, text: string): Promise<void> {
  field.focus();
  if (field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement) field.select();
  await user.paste(text);
}

/** Clicks the first of `items` whose text begins with `start`. */
async function clickItem(items: readonly Element[], start: string): Promise<void> {
  const item = items.find((each) => textOf(each).startsWith(start));
  if (item === undefined) throw new Error(`No item begins with “${start}”. The items are: ${items.map(textOf).join('; ')}`);
  await user.click(item);
}

/** Chooses an item of the open menu, and then one of each menu that follows. The start of an item's text is enough. */
export async function choose(...labels: string[]): Promise<void> {
  for (const label of labels) await clickItem([...menu().querySelectorAll('[role^=menuitem]')], label);
}

/** Opens the menu of the button `name` in `container`, and chooses `labels` in turn. */
export async function openMenu(container: HTMLElement, name: string | RegExp, ...labels: string[]): Promise<void> {
  await clickIn(container, name);
  await choose(...labels);
}

/** Opens an element's context menu, and chooses `labels` in turn. */
export async function rightClick(target: Element, ...labels: string[]): Promise<void> {
  await user.pointer({ target, keys: '[MouseRight]' });
  await choose(...labels);
}

/** Opens *Find*, and chooses the first result whose name begins with `name`. */
export async function chooseFromFind(name: string): Promise<void> {
  await click(/^Find/);
  await user.paste(name);
  await clickItem(screen.getAllByRole('option'), name);
}
