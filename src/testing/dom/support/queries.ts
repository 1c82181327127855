/** Finds and reads parts of the page. These queries use selectors, because a query by role is slow on the whole page. */
import { screen, within } from '@testing-library/dom';
import { assertDefined } from '../../../base/assert.ts';
import { drawFramesUntil } from './time.ts';

function find(selector: string, container: ParentNode = document): HTMLElement {
  return assertDefined(container.querySelector<HTMLElement>(selector) ?? undefined, `an element that matches ${selector}`);
}

/** Returns the first element with this `aria-label`. */
export function labelled(label: string, container?: ParentNode): HTMLElement {
  return find(`[aria-label="${label}"]`, container);
}

export function topBar(): HTMLElement {
  return find('header:has(> h1)');
}

/** Returns an element's text, with each run of white space as one ordinary space. */
export function textOf(element: Element): string {
  return element.textContent.replaceAll(/\s+/g, ' ').trim();
}

/** Returns the text of each element in `container` that matches the selector. */
export function textsIn(container: ParentNode, selector: string): string[] {
  return [...container.querySelectorAll(selector)].map(textOf);
}

/** Returns the texts of the cells of each row in a table's body. */
export function rowsIn(container: ParentNode): string[][] {
  return [...container.querySelectorAll('tbody tr')].map(({ children }) => [...children].map(textOf));
}

/** Returns the values of each row of a table, by the row's heading. The head of the table is the first row. */
export function readTable(container: HTMLElement, name: string): Record<string, string[]> {
  const rows = [...within(container).getByLabelText(name, { selector: 'table' }).querySelectorAll('tr')];
  return Object.fromEntries(rows.map(({ children }) => [...children].map(textOf)).map(([label = '', ...values]) => [label, values]));
}

/** Returns the open dialog or popover. */
export function dialog(): HTMLElement {
  return find('[role=dialog]');
}

export function isDialogOpen(): boolean {
  return document.querySelector('[role=dialog]') !== null;
}

/** Returns the dialog with this name once it is shown. React delays that if the dialog's code wasn't loaded yet. */
export async function findDialog(name: string): Promise<HTMLElement> {
  await drawFramesUntil(isDialogOpen);
  return screen.getByRole('dialog', { name });
}

/** Returns the open menu. */
export function menu(): HTMLElement {
  return find('[role=menu]');
}

export function menuItems(): string[] {
  return textsIn(menu(), '[role^=menuitem]');
}

/** Returns the disabled items of the open menu, each as `label: reason`. */
export function disabledItems(): string[] {
  return [...menu().querySelectorAll('[aria-disabled=true]')].map((item) => [...item.children].map(textOf).filter(Boolean).join(': '));
}

export function checkedItems(): string[] {
  return textsIn(menu(), '[role=menuitem]:has(svg)');
}

export function node(id: string): HTMLElement {
  return screen.getByTestId(`node-${id}`);
}

/** Returns the message on the stage whose name begins with `start`. */
export function message(start: string): HTMLElement {
  return screen.getByLabelText((name) => name.startsWith(start), { selector: '[data-message]' });
}
