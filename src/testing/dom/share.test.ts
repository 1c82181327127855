/** DOM tests of sharing a run: as a link, as embed code, as a file and through the clipboard. */
import { within } from '@testing-library/dom';
import { createElement } from 'react';
import { expect, it, vi } from 'vitest';
import { readRunLink } from '../../session/links/link.ts';
import * as imageExport from '../../ui/features/share/picture/ImageExport.tsx';
import { encodeQrCode } from '../../ui/features/share/QrCode.tsx';
import { downloadFrom } from './support/fileTransfers.ts';
import { findDialog, rowsIn, textOf, topBar } from './support/queries.ts';
import { clickIn, openMenu } from './support/input.ts';
import { openPage } from './support/page.tsx';

// oxlint-disable-next-line no-restricted-properties -- the test reads what the page has copied
const readClipboard = (): Promise<string> => navigator.clipboard.readText();

it('shares a link and embed code that hold the chosen parts of the run', async () => {
  // The picture needs a real browser, and drawing it again after each change is slow.
  vi.spyOn(imageExport, 'ImageExport').mockReturnValue(createElement('section'));
  const { cluster, page } = await openPage();
  await cluster.open({ nodes: 3, seed: 42 });
  await cluster.leader();
  // Acting in the past starts a second branch.
  page.seekStart();
  await cluster.step({ crash: 'S2' });
  const { event } = await cluster.step({ run: 350 });
  page.first.select({ kind: 'node', node: 'S3' });
  await clickIn(topBar(), 'Share');
  const dialog = await findDialog('Share');
  const field = within(dialog).getByLabelText<HTMLInputElement>('Link');
  const table = within(dialog).getByRole('table');
  const contents = () => {
    const { run, view } = readRunLink(new URL(field.value).hash);
    return { branches: run.branches.length, time: run.time, selection: view?.selection };
  };

  const rows = rowsIn(table);
  expect(rows.map(([part]) => part)).toEqual([
    'Runseed 42, 3 nodes, 1 command',
    expect.stringMatching(/^Branches.+ · .+ \(open\)$/),
    `Moment0.350 s, event ${event}`,
    'ViewS3 selected, 1/20×',
  ]);
  expect(rows.reduce((sum, [, cost]) => sum + Number(cost?.replace('+', '')), 0)).toBe(field.value.length);
  expect(textOf(dialog)).toContain(`${field.value.length} of 2,000 characters: fits a QR code`);
  expect(await readClipboard()).toBe(field.value);
  const selection = { kind: 'node', node: 'S3' };
  expect(contents()).toEqual({ branches: 2, time: 350, selection });

  await clickIn(table, /^Branches/, 'checkbox');
  expect(contents()).toEqual({ branches: 1, time: 350, selection });
  await clickIn(table, /^View/, 'checkbox');
  expect(contents()).toEqual({ branches: 1, time: 350, selection: undefined });
  await clickIn(table, /^Moment/, 'checkbox');
  expect(contents()).toEqual({ branches: 1, time: 0, selection: undefined });
  expect(location.href).toBe(field.value);
  expect(await readClipboard()).toBe(field.value);
  expect(within(dialog).getByLabelText('QR code of the link').firstElementChild?.getAttribute('d')).toBe(encodeQrCode(field.value).path);

  const embed = within(dialog).getByRole('region', { name: 'Embed' });
  const code = within(embed).getByRole<HTMLTextAreaElement>('textbox');
  const iframe = (query: string, height: number): string =>
    `<iframe src="${location.origin}/?${query}${location.hash}"\n  width="720" height="${height}" style="max-width: 100%" loading="lazy" title="Raft Playground"></iframe>`;
  expect(code.value).toBe(iframe('embed=1', 420));
  await clickIn(embed, 'Stage', 'checkbox');
  expect(within(embed).getByRole('checkbox', { checked: true })).toMatchObject({ disabled: true });
  await clickIn(embed, 'Timeline', 'checkbox');
  await clickIn(embed, 'Copy');
  expect(await readClipboard()).toBe(iframe('embed=1&amp;show=logs,timeline', 620));
  expect(textOf(within(embed).getByRole('button'))).toBe('Copied');
});

it('downloads and copies the run in each form', async () => {
  const { cluster } = await openPage();
  await cluster.open({ nodes: 1, seed: 42 });
  await cluster.write('colour', 'red');
  const more = (item: string) => openMenu(topBar(), 'More', item);

  const scenario = await downloadFrom(() => more('Download the scenario'));
  expect(scenario.name).toBe('run-seed-42.raft.json');
  expect(JSON.parse(scenario.text)).toMatchObject({ seed: 42, steps: [{}, { propose: { set: ['colour', 'red'] } }, {}] });
  const schedule = await downloadFrom(() => more('Download the event schedule'));
  expect(schedule.name).toBe('run-seed-42-by-hand.raft.json');
  expect(JSON.parse(schedule.text)).toMatchObject({ seed: 42, network: { mode: 'manual' } });
  await more('Copy as scenario');
  expect(await readClipboard()).toBe(scenario.text);
  await more('Copy as Playwright test');
  expect(await readClipboard()).toMatch(/^import .*seed: 42.*'colour', 'red'/ms);
});
