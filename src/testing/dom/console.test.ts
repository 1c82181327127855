/** DOM tests of the tab *Terminals and files*. */
import { screen, within } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import * as files from '../../ui/state/files.ts';
import { labelled, textsIn } from './support/queries.ts';
import { choose, user } from './support/input.ts';
import { openSampleRun } from './support/sampleRun.ts';

it('shows the output and files of the chosen nodes, saves a file, and selects the event of a line', async () => {
  const { cluster, state, eventOf } = await openSampleRun({ panel: 'console' });
  const panel = within(labelled('Terminals and files'));
  const headings = () => textsIn(labelled('Terminals and files'), 'h2');
  expect(headings()).toEqual(['S1 follower, term 7', 'S2 leader, term 7', 'S3 follower, term 7']);
  expect(textsIn(labelled('Terminal of S3'), '[data-tone]')).toEqual([
    '0.030 Term is now 7',
    '0.030 Vote for S2 in term 7',
    '0.050 Appended 3: no-op',
    '0.050 Leader is now: S2',
    '0.100 Applied 1–3: no-op, x = apple, no-op',
  ]);
  const lastRows = labelled('The .log files').querySelectorAll(':is([aria-rowindex="5"], [aria-rowindex="6"]) > [role=cell]');
  expect([...lastRows].map((cell) => cell.getAttribute('aria-label'))).toEqual([
    'S1, entry 4, term 7, y = pear, committed',
    'S2, entry 4, term 7, y = pear, committed',
    'S3 has no entry 4',
    'S1, entry 5, term 7, z = plum, not committed',
    'S2, entry 5, term 7, z = plum, not committed',
    'S3 has no entry 5',
  ]);
  expect(textsIn(labelled('S1, entry 2, term 4, x = apple, committed'), ':scope > *')).toEqual(['2', 'term 4x = apple']);
  expect(labelled('S1.state_machine').textContent).toBe('S1.state_machine{"x": "apple","y": "pear"}');
  expect(labelled('S3.state_machine').textContent).toBe('S3.state_machine{"x": "apple"}');
  expect(labelled('S3.storage').textContent).toBe('S3.storage{"currentTerm":7,"votedFor":"S2"}');

  const download = vi.spyOn(files, 'downloadTextFile').mockReturnValue();
  await user.click(labelled('Download or copy a file'));
  await choose('Download S3.state_machine');
  expect(download.mock.calls).toEqual([[expect.stringMatching(/^\{\s*"x": "apple"\s*\}\s*$/), 'S3.state_machine', 'text/plain']]);

  await user.dblClick(within(labelled('Terminal of S1')).getByText('0.125'));
  expect(state().selection).toEqual({ kind: 'event', event: eventOf('S1', 125) });

  await cluster.step({ addNode: 'S4' });
  await user.selectOptions(panel.getByLabelText('Nodes shown'), screen.getByText('S2, S3, S4'));
  expect(headings().map((text) => text.slice(0, 2))).toEqual(['S2', 'S3', 'S4']);
});
