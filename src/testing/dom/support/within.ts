/** Reads and operates one part of the page. A query by role is much faster there than on the whole page. */
import { within } from '@testing-library/dom';
import { assertDefined } from '../../../base/assert.ts';
import { user } from './page.tsx';
import { drawFramesUntil } from './time.ts';

/** Returns the section or form that has this `aria-label`. */
export function part(label: string): HTMLElement {
  return assertDefined(document.querySelector<HTMLElement>(`:is(section, form)[aria-label="${label}"]`) ?? undefined, `the part ${label}`);
}

export function topBar(): HTMLElement {
  return assertDefined(document.querySelector<HTMLElement>('header:has(> h1)') ?? undefined, 'the top bar');
}

/** Returns the text of each element in `scope` that matches the selector. */
export function textsIn(scope: Element, selector: string): string[] {
  return [...scope.querySelectorAll(selector)].map(({ textContent }) => textContent.trim());
}

/** Returns the texts of the cells of each row in a table's body. */
export function rowsIn(scope: Element): string[][] {
  return [...scope.querySelectorAll('tbody tr')].map((row) => textsIn(row, 'th, td'));
}

/** Clicks the only element in `scope` with this accessible name and role. */
export async function clickIn(scope: HTMLElement, name: string | RegExp, role = 'button'): Promise<void> {
  const element = within(scope).getByRole(role, { name });
  // A button that has just changed ignores clicks for a moment.
  if (element.hasAttribute('data-fresh')) await drawFramesUntil(() => !element.hasAttribute('data-fresh'));
  await user.click(element);
}
