/** DOM tests of the *Logs* tab: the log matrix, and the table of the nodes' data below it. */
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { labelled, textsIn } from './support/queries.ts';
import { choose, user } from './support/input.ts';
import { openSampleRun } from './support/sampleRun.ts';

const titlesOf = (container: ParentNode, selector: string): string[] =>
  [...container.querySelectorAll<HTMLElement>(selector)].map(({ title }) => title);

it('shows each node’s log, tells the leader’s knowledge from the disks, and selects entries', async () => {
  const { state } = await openSampleRun();
  await user.click(screen.getByText('Logs'));
  const grid = labelled('Logs: arrow keys go from entry to entry');
  const entries = ['term 2 no-op', 'term 4 x = apple', 'term 7 no-op', 'term 7 y = pear', 'term 7 z = plum'];
  expect(textsIn(grid, '[role=rowheader]')).toEqual(['S1follower', 'S2leader', 'S3follower']);
  expect(textsIn(grid, '[data-node=S1]')).toEqual(entries);
  expect(textsIn(grid, '[data-node=S3]')).toEqual(entries.slice(0, 3));
  expect(titlesOf(grid, '[data-node=S2]').slice(3)).toEqual([
    'S2, entry 4, term 7: y = pear\ncommitted',
    'S2, entry 5, term 7: z = plum\non disk, not committed',
  ]);
  expect(textsIn(grid, '[data-committed]')).toEqual(['entry 1', 'entry 2', 'entry 3', 'entry 4']);
  expect(titlesOf(grid, '[title*="has applied"]')).toEqual([
    'S1 has applied everything up to index 4',
    'S2 has applied everything up to index 4',
    'S3 has applied everything up to index 3',
  ]);

  // S1 has saved entry 5, but its reply hasn't reached S2.
  const copiesOfLastEntry = () => titlesOf(grid, '[role=columnheader][data-index="5"]')[0];
  const markers = () => titlesOf(grid, '[title^="S2’s"]').map((title) => title.split('.')[0]);
  await user.click(screen.getByText('More views'));
  await choose('What the leader knows');
  expect(copiesOfLastEntry()).toBe('index 5, as S2 knows by matchIndex: S2\n1 of 3 copies, 2 are a majority');
  expect(markers()).toEqual(['S2’s matchIndex[S1] = 4', 'S2’s nextIndex[S1] = 6', 'S2’s matchIndex[S3] = 3', 'S2’s nextIndex[S3] = 6']);
  await user.click(screen.getByText('what’s on each disk'));
  expect(textsIn(labelled('Whose knowledge is shown'), '[aria-pressed=true]')).toEqual(['what’s on each disk']);
  expect(copiesOfLastEntry()).toBe('index 5, on disk at S1, S2\n2 of 3 copies, 2 are a majority');
  expect(markers()).toEqual([]);

  await user.click(screen.getByTestId('cell-S1-2'));
  expect(state().selection).toEqual({ kind: 'entry', node: 'S1', index: 2 });
  await user.keyboard('{ArrowDown}{End}{ArrowLeft}');
  expect(state().selection).toEqual({ kind: 'entry', node: 'S2', index: 4 });
  expect([...grid.querySelectorAll('[aria-selected=true]')]).toEqual([screen.getByTestId('cell-S2-4')]);
  expect(grid.getAttribute('aria-activedescendant')).toBe(screen.getByTestId('cell-S2-4').id);
  await user.click(labelled('S3, follower, term 7', grid));
  expect(state().selection).toEqual({ kind: 'node', node: 'S3' });
  expect(textsIn(grid, '[aria-pressed=true]')).toEqual(['S3follower']);
});

it('shows each node’s data as nodes fall behind, crash, take snapshots and delete entries', async () => {
  const { cluster } = await openSampleRun({ panel: 'logs' });
  const data = screen.getByRole('region', { name: 'Data' });
  const valuesOf = (key: string) => titlesOf(data, `[data-key=${key}]`);
  const footers = () => textsIn(data, '[role=table] > :last-child > span');
  expect(textsIn(data, '[role=rowheader]')).toEqual(['x', 'y']);
  expect(valuesOf('x')).toEqual(['S1: x = apple', 'S2: x = apple', 'S3: x = apple']);
  expect(textsIn(data, '[data-key=y] > :last-child')).toEqual(['pear', 'pear', '–']);
  expect(footers()).toEqual(['', '', '1 behind']);
  expect(textsIn(data, '[data-tone]')).toEqual(['S3 is behind']);

  await cluster.step({
    repeat: 1,
    steps: [
      { partition: [['S2'], ['S1', 'S3']] },
      { propose: { to: 'S2', set: ['x', 'lost'] } },
      { campaign: 'S1' },
      { run: 100 },
      { heal: true },
      { run: 150 },
      { compact: { node: 'S1', upTo: 2 } },
      { crash: 'S3' },
    ],
  });
  expect(valuesOf('z')).toEqual(['S1: z = plum', 'S2: z = plum', '']);
  expect(textsIn(data, '[role=columnheader]')).toEqual(['key', 'S1', 'S2', 'S3down']);
  expect(footers()).toEqual(['', '', 'memory lost']);
  const grid = labelled('Logs: arrow keys go from entry to entry');
  expect(textsIn(grid, '[role=rowheader]')).toEqual(['S1leader', 'S2follower', 'S3down']);
  expect(within(grid).getByTestId('snapshot-S1').textContent).toMatch(/≤2$/);
  expect(within(grid).getByTestId('cell-S2-6').textContent).toBe('term 8 no-op');
  expect(titlesOf(grid, '[title*="former entry"]')).toEqual([expect.stringMatching(/^S2, former entry 6, term 7: x = lost\ndeleted at /)]);
});
