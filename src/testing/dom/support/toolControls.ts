/** Operates and reads the controls that the page's tools have in common: menus, dialogs, text fields and tables. */
import { screen, within } from '@testing-library/dom';
import { assertDefined } from '../../../base/assert.ts';
import { user } from './page.tsx';
import { drawFramesUntil } from './time.ts';

/** Returns an element's text, with each run of white space as one ordinary space. */
export function textOf(element: Element): string {
  return element.textContent.replaceAll(/\s+/g, ' ').trim();
}

/** Returns the top bar. Testing Library takes every `header` for a banner, and the top bar is the first. */
export function topBar(): HTMLElement {
  return assertDefined(screen.getAllByRole('banner')[0], 'the top bar');
}

/** Clicks the only element inside `container` with this accessible name and role. */
export async function clickIn(container: HTMLElement, name: string | RegExp, role = 'button'): Promise<void> {
  const element = within(container).getByRole(role, { name });
  // A button that has just changed ignores clicks for a moment.
  if (element.hasAttribute('data-fresh')) await drawFramesUntil(() => !element.hasAttribute('data-fresh'));
  await user.click(element);
}

/** Opens the menu of the button `name` inside `container`, and chooses `item`. */
export async function chooseIn(container: HTMLElement, name: string | RegExp, item: string | RegExp): Promise<void> {
  await clickIn(container, name);
  await clickIn(screen.getByRole('menu'), item, 'menuitem');
}

/** Returns a dialog once it is shown. React delays that if the dialog's code wasn't loaded yet. */
export async function shownDialog(name: string): Promise<HTMLElement> {
  await drawFramesUntil(() => document.querySelector('[role=dialog]'));
  return screen.getByRole('dialog', { name });
}

export async function replaceText(field: HTMLElement, text: string): Promise<void> {
  field.focus();
  if (field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement) field.select();
  await user.paste(text);
}

/** Returns the text of each cell in a table's body. */
export function readRows(table: HTMLElement): string[][] {
  return [...table.querySelectorAll('tbody tr')].map(({ children }) => [...children].map(textOf));
}
