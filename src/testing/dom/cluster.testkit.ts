/** Helpers for the DOM tests of the stage, and of the menus, dialogs and inspectors that act on the cluster. */
import { fireEvent, screen, within } from '@testing-library/dom';
import { vi } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import type { PageController } from '../../session/contract/page.ts';
import * as initialRun from '../../session/page/initialRun.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { ScenarioDocument } from '../../trace/scenario.ts';
import { openPage, type PageOptions, settle } from './support/page.tsx';

/**
 * Opens the page at the end of a scenario. With `cluster.open`, the nodes would still be gliding from their places in the first run.
 * `commands` is the result of `watchCommands`.
 */
export async function openRun(scenario: Omit<ScenarioDocument, 'version'>, options?: PageOptions) {
  vi.spyOn(initialRun, 'openInitialRun').mockImplementation(async (page) => {
    await page.openScenario(JSON.stringify({ version: 1, ...scenario }), 'the run');
  });
  const { cluster, page } = await openPage(options);
  await cluster.playToEnd();
  return { cluster, page, commands: watchCommands(page) };
}

export const THREE_NODES = ['S1', 'S2', 'S3'];

/** Returns an element's text, with an ordinary space for each non-breaking one. */
export function textOf(element: Element): string {
  return element.textContent.replaceAll(/\s+/g, ' ').trim();
}

export function textsIn(container: Element, selector: string): string[] {
  return [...container.querySelectorAll(selector)].map(textOf);
}

/** Returns the values of each row of a table, by the row's heading. The head of the table is the first row. */
export function readTable(container: HTMLElement, name: string): Record<string, string[]> {
  const rows = [...within(container).getByLabelText(name, { selector: 'table' }).querySelectorAll('tr')];
  return Object.fromEntries(rows.map(({ children }) => [...children].map(textOf)).map(([label = '', ...values]) => [label, values]));
}

/** Clicks as a screen reader does, without pointer events. That takes a fraction of the time of `user.click`. */
export async function activate(element: Element): Promise<void> {
  fireEvent.click(element);
  await settle();
}

/** Activates the only element in `container` with this accessible name and role. */
export function activateIn(container: HTMLElement, name: string | RegExp, role = 'button'): Promise<void> {
  return activate(within(container).getByRole(role, { name, hidden: true }));
}

/** Returns the open dialog or popover. */
export function dialog(): HTMLElement {
  return assertDefined(document.querySelector<HTMLElement>('[role=dialog]') ?? undefined, 'an open dialog');
}

export function isDialogOpen(): boolean {
  return document.querySelector('[role=dialog]') !== null;
}

/** Returns the open menu. */
export function menu(): HTMLElement {
  return assertDefined(document.querySelector<HTMLElement>('[role=menu]') ?? undefined, 'an open menu');
}

/** Returns the disabled items of the open menu, each as `label: reason`. */
export function disabledItems(): string[] {
  return [...menu().querySelectorAll('[aria-disabled=true]')].map((item) => [...item.children].map(textOf).filter(Boolean).join(': '));
}

export function checkedItems(): string[] {
  return textsIn(menu(), '[role=menuitem]:has(svg)');
}

/** Chooses an item of the open menu, and then one of each menu that follows. */
export async function choose(...labels: string[]): Promise<void> {
  for (const label of labels) await activate(within(menu()).getByText(label));
}

/** Opens a button's menu, and chooses `labels` in turn. */
export async function openMenu(container: HTMLElement, name: string, ...labels: string[]): Promise<void> {
  fireEvent.pointerDown(within(container).getByRole('button', { name, hidden: true }), { pointerType: 'mouse' });
  await settle();
  await choose(...labels);
}

/** Opens an element's context menu, and chooses `labels` in turn. */
export async function rightClick(element: Element, ...labels: string[]): Promise<void> {
  fireEvent.contextMenu(element, { button: 2 });
  await settle();
  await choose(...labels);
}

export function node(id: string): HTMLElement {
  return screen.getByTestId(`node-${id}`);
}

/** Returns the message on the stage whose name begins with `start`. */
export function message(start: string): HTMLElement {
  return screen.getByLabelText((name) => name.startsWith(start), { selector: '[data-message]' });
}

/** Returns the directions of links that are cut, sorted, such as `S1>S2`. */
export function cutsOf(page: PageController): string[] {
  const { cuts } = page.first.store.getState().frame;
  return cuts.map(({ from, to }) => `${from}>${to}`).toSorted();
}

/** Returns a function that gives the commands that the run has accepted since its previous call. */
export function watchCommands(page: PageController): () => RunCommand[] {
  const spy = vi.spyOn(page.first, 'command');
  return () => {
    const accepted = spy.mock.calls.filter((_, i) => spy.mock.settledResults[i]?.value !== null).map(([command]) => command);
    spy.mockClear();
    return accepted;
  };
}
