/** Presses keys as other keyboards send them. Playwright's own keyboard has only the US layout. Works in Chromium only. */
import type { Page } from './test.ts';

const MODIFIER_BITS = { none: 0, Alt: 1, Control: 2 };

/** Presses the physical key `code`, which produces `character` in the user's layout. */
export async function pressInLayout(page: Page, code: string, character: string, held: keyof typeof MODIFIER_BITS = 'none'): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const key = { code, key: character, modifiers: MODIFIER_BITS[held] };
  await session.send('Input.dispatchKeyEvent', { ...key, type: 'keyDown', ...(held !== 'Control' && { text: character }) });
  await session.send('Input.dispatchKeyEvent', { ...key, type: 'keyUp' });
  await session.detach();
}

/** Composes `text` with an input method, as for Chinese or Japanese, and accepts it with Enter or discards it with Escape. */
export async function composeText(page: Page, text: string, key: 'Enter' | 'Escape'): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Input.imeSetComposition', { text, selectionStart: text.length, selectionEnd: text.length });
  await session.send('Input.dispatchKeyEvent', { type: 'rawKeyDown', key, code: key, windowsVirtualKeyCode: 229 });
  await session.send('Input.insertText', { text: key === 'Enter' ? text : '' });
  await session.detach();
}
