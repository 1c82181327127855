/** DOM tests of what dialogs say about crashed nodes and invalid fields, and of pasting while one is open. */
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { pasteText } from './support/fileTransfers.ts';
import { chooseFromFind, clickIn, replaceText, rightClick } from './support/input.ts';
import { openPage } from './support/page.tsx';
import { dialog, isDialogOpen, node, textOf, textsIn } from './support/queries.ts';

const footer = (): string => textsIn(dialog(), 'footer p').join();

it('the partition dialog marks a crashed node, and doesn’t count on it for a majority', async () => {
  const { cluster } = await openPage();
  expect(await cluster.leader()).toBe('S2');
  await cluster.step({ crash: 'S4' });
  await chooseFromFind('Partition the network into groups');
  const groups = () => textsIn(within(dialog()).getByLabelText('Groups'), 'span');
  expect(textsIn(dialog(), 'span:has(> strong)')).toEqual(['S1', 'S2 leader', 'S3', 'S4 down', 'S5']);
  await clickIn(dialog(), 'Leader in the minority');
  expect(groups()).toEqual(['S2 S4', '2 of 5, no majority', 'S1 S3 S5', '3 of 5, a majority']);
  await clickIn(dialog(), 'Leader in the majority');
  expect(groups()).toEqual(['S2 S3 S5', '3 of 5, a majority', 'S1 S4', '2 of 5, no majority']);
  await clickIn(within(dialog()).getByLabelText('Group of S5'), 'B', 'radio');
  expect(groups()).toContain('3 of 5, but only 2 running: no majority');
});

it('the partition dialog counts the current voters, which a crashed node may not know', async () => {
  const { cluster } = await openPage();
  await cluster.agreement();
  await cluster.step({ crash: 'S1' });
  await cluster.step({ change: { via: 'S2', voters: ['S2', 'S3', 'S4'] } });
  await cluster.step({ run: 300 });
  await chooseFromFind('Partition the network into groups');
  expect(textsIn(within(dialog()).getByLabelText('Groups'), 'span')).toContain('3 of 3, a majority');
});

it.each([
  ['a node’s options', () => rightClick(node('S3'), 'Options and bugs')],
  ['a comparison', () => chooseFromFind('Compare with a second cluster')],
])('the dialog for %s says beside its button that a field is invalid', async (_name, open) => {
  await (await openPage()).cluster.leader();
  await open();
  expect(footer()).not.toContain('a look');
  await replaceText(within(dialog()).getByLabelText(/^Clock drift bound/), 'x');
  expect(footer()).toBe('One field needs a look.');
});

it('adding a node in the members dialog doesn’t suggest opening that dialog', async () => {
  const { cluster, page } = await openPage();
  await cluster.leader();
  await chooseFromFind('Members');
  for (const id of ['S6', 'S7']) {
    await clickIn(dialog(), /^Add node/);
    expect(textOf(dialog())).toContain(id);
  }
  expect(page.store.getState().notices).toEqual([]);
});

it('a pasted link opens its run, but not while a dialog is open', async () => {
  const { cluster, page } = await openPage();
  const title = () => page.first.store.getState().title;
  const link = 'https://example.org/raft/#scenario=figure-7\n';
  await cluster.leader();
  await chooseFromFind('Partition the network into groups');
  await pasteText(link);
  expect([isDialogOpen(), title()]).toEqual([true, null]);

  await clickIn(screen.getByRole('dialog'), 'Close');
  await pasteText(link);
  expect(title()).toContain('Figure 7');
});
