/** DOM tests of the dialog that saves a clip. Drawing and encoding need a real browser, so these check what they are asked for. */
import { within } from '@testing-library/dom';
import { createElement } from 'react';
import { expect, it, vi } from 'vitest';
import { ClipView } from '../../ui/app/ClipView.tsx';
import * as clipRenderer from '../../ui/features/share/clip/ClipRenderer.tsx';
import * as clipEncoder from '../../ui/features/share/clip/encodeClip.ts';
import { downloadFrom } from './support/fileTransfers.ts';
import { clickIn, replaceText, user } from './support/input.ts';
import { findDialog, labelled, textOf } from './support/queries.ts';
import { openViewTab } from './support/singleView.tsx';

it('previews and saves the chosen stretch, speed and theme, and refuses an invalid range', async () => {
  const draw = vi.fn<clipRenderer.ClipRenderer['draw']>().mockResolvedValue();
  // The real constructor starts a Web Worker.
  vi.spyOn(clipRenderer, 'ClipRenderer').mockImplementation(
    class {
      draw = draw;
      close = vi.fn();
    } as unknown as typeof clipRenderer.ClipRenderer,
  );
  const encode = vi.spyOn(clipEncoder, 'encodeClip').mockResolvedValue(new Blob(['the clip']));
  const { show } = await openViewTab();
  await show(createElement(ClipView, { onClose: vi.fn() }));
  const dialog = await findDialog('Clip for slides');
  const from = within(dialog).getByLabelText('From (s)');
  const to = within(dialog).getByLabelText('To (s)');
  const save = within(dialog).getByRole('button', { name: 'Save GIF' });
  const status = within(dialog).getByRole('status');
  const previewed = () => draw.mock.lastCall?.[1];
  // For a new run, the dialog suggests ten seconds at 1/20 speed.
  expect(previewed()).toEqual({ position: 500, speed: 1 / 20, theme: 'light' });

  // The preview shows the end that was moved last.
  await replaceText(from, '0.03');
  expect(previewed()).toEqual({ position: 30, speed: 1 / 20, theme: 'light' });

  // An end before the start, one after the latest time that can be chosen, and one that is no number.
  for (const [invalid, marked] of [
    ['0.02', [from, to]],
    ['0.501', [to]],
    ['soon', [to]],
  ] as const) {
    await replaceText(to, invalid);
    expect([...dialog.querySelectorAll('[aria-invalid=true]')], invalid).toEqual(marked);
    expect(textOf(status), invalid).toBe('Choose a start and a later end, between 0 and 0.500 s.');
    await user.click(save);
    expect(encode, invalid).not.toHaveBeenCalled();
  }

  await replaceText(to, '0.08');
  await user.selectOptions(labelled('Speed', dialog), '1/50 speed');
  await clickIn(labelled('Theme', dialog), 'Dark', 'radio');
  expect(previewed()).toEqual({ position: 80, speed: 1 / 50, theme: 'dark' });
  expect(textOf(status)).toMatch(/^2\.5 seconds,/);

  const file = await downloadFrom(() => user.click(save));
  expect(encode.mock.calls.map(([, job]) => job)).toMatchObject([
    { plan: { from: 30, to: 80, speed: 1 / 50 }, theme: 'dark', format: 'gif' },
  ]);
  expect(file.text).toBe('the clip');
});
