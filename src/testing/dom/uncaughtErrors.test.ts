/** DOM tests of the notices about errors that no error boundary catches. */
import { screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { firstVisitSetup } from '../../session/page/initialRun.ts';
import { loadChunk } from '../../session/page/chunkLoading.ts';
import { chooseFromFind, clickIn } from './support/input.ts';
import { openPage, settle, settleAfter } from './support/page.tsx';

const notices = (): string => screen.getByRole('status', { name: 'Messages' }).textContent;

it('keeps the notice about a script that failed to load when another run opens, but not that about another error', async () => {
  const { page } = await openPage();
  const payload = new TypeError('Failed to fetch dynamically imported module');
  await expect(loadChunk(() => Promise.reject(payload))).rejects.toBe(payload);
  for (const reason of [payload, new Error('cosmic ray')]) dispatchEvent(Object.assign(new Event('unhandledrejection'), { reason }));
  await settle();
  expect(notices()).toMatch(/couldn’t be fetched.*cosmic ray/);

  await settleAfter(page.newRun({ ...firstVisitSetup, seed: 2 }));
  expect(notices()).toContain('couldn’t be fetched');
  expect(notices()).not.toContain('cosmic ray');
});

it('says where an error’s details are if the browser refuses to copy them', async () => {
  await openPage();
  // oxlint-disable-next-line no-restricted-properties -- the test makes the browser refuse to copy
  vi.spyOn(navigator.clipboard, 'writeText').mockRejectedValueOnce(new Error('denied'));
  dispatchEvent(Object.assign(new Event('unhandledrejection'), { reason: new Error('cosmic ray') }));
  await settle();
  screen.getByRole('button', { name: 'Copy details' }).click();
  await settle();
  expect(notices()).toContain('The browser refused to copy. The details are in its console.');
  expect(notices()).not.toContain('Details copied');
});

it('shows an error inside the dialog that was open when it happened, and leaves earlier ones behind it', async () => {
  await openPage();
  const fail = async (message: string) => {
    dispatchEvent(Object.assign(new Event('unhandledrejection'), { reason: new Error(message) }));
    await settle();
  };
  await fail('earlier');
  await chooseFromFind('Show keyboard shortcuts');
  await fail('cosmic ray');
  const dialog = screen.getByRole('dialog');
  expect(dialog.textContent).toContain('failed: cosmic ray');
  expect(dialog.textContent).not.toContain('failed: earlier');

  await clickIn(dialog, 'Close this message');
  expect(screen.getByRole('dialog').textContent).not.toContain('cosmic ray');
});
