/** DOM tests of the display settings: the theme, the text size and *Show everything*. */
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { createLocalStorageItem } from '../../session/page/storage/deviceStorage.ts';
import { findDialog, textOf, topBar } from './support/queries.ts';
import { click, clickIn, user } from './support/input.ts';
import { openPage } from './support/page.tsx';

const savedTheme = createLocalStorageItem('theme');
const savedLayout = (): unknown => JSON.parse(createLocalStorageItem('room').read() ?? '');

it('restores the saved theme, and applies and saves another theme and text size', async () => {
  savedTheme.write('dark');
  await openPage();
  const { dataset, style } = document.documentElement;
  expect(dataset['theme']).toBe('dark');
  await clickIn(topBar(), 'Explore');
  /** Chooses `item`, and returns the item that was selected before. */
  const change = async (setting: string, item: string): Promise<string> => {
    await user.click(screen.getByText(setting));
    const menu = screen.getByRole('menu');
    const before = textOf(within(menu).getByRole('menuitem', { name: /^selected/ }));
    await clickIn(menu, item, 'menuitem');
    return before;
  };

  expect(await change('Theme', 'Light')).toBe('Dark');
  expect([dataset['theme'], savedTheme.read()]).toEqual(['light', 'light']);
  expect(await change('Text size', '150 %')).toBe('100 %');
  expect(style.getPropertyValue('--scale')).toBe('1.5');
  expect(savedLayout()).toMatchObject({ textSize: 150 });
  await clickIn(topBar(), /^Find/);
  const find = await findDialog('Find anything');
  await user.paste('Text size');
  await clickIn(find, /^Text size: 125/, 'option');
  expect(style.getPropertyValue('--scale')).toBe('1.25');
});

it('opens the side panel and the timeline with Show everything, also after they were closed', async () => {
  await openPage();
  const toggle = screen.getByRole('switch', { name: 'Show everything' });
  const shown = () => ({
    everything: toggle.getAttribute('aria-checked') === 'true',
    side: screen.queryByLabelText('Side panel') !== null,
    timeline: screen.queryByLabelText('Timeline') !== null,
  });
  expect(shown()).toEqual({ everything: false, side: false, timeline: false });
  await click('Show everything', 'switch');
  expect(shown()).toEqual({ everything: true, side: true, timeline: true });
  expect(savedLayout()).toMatchObject({ everything: true });
  await user.keyboard('{Shift>}L{/Shift}');
  expect(shown()).toEqual({ everything: true, side: false, timeline: true });
  await user.keyboard('{Shift>}TE{/Shift}');
  expect(shown()).toEqual({ everything: false, side: false, timeline: false });
  await user.keyboard('{Shift>}E{/Shift}');
  expect(shown()).toEqual({ everything: true, side: true, timeline: true });
});
