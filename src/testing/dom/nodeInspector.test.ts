/** DOM tests of the inspector of a selected node. */
import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { readTable } from './support/queries.ts';
import { click } from './support/input.ts';
import { openPage } from './support/page.tsx';
import { openRun, THREE_NODES } from './support/runs.ts';

const table = (name: string) => readTable(screen.getByTestId('inspector'), name);

it('shows the state of a leader, and of a follower that is behind', async () => {
  const { cluster } = await openPage();
  await cluster.leader();
  await cluster.agreement();
  await cluster.step({ partition: [['S1', 'S2', 'S3', 'S4'], ['S5']] });
  await cluster.write('x', '1');
  await cluster.write('y', '2');
  await cluster.agreement(['S1', 'S2', 'S3', 'S4']);

  await click(/^S2, leader/);
  expect(screen.getByRole('heading', { name: 'S2, leader of term 1' })).toBeDefined();
  expect(table('Persistent')).toEqual({
    Persistent: ['on disk', 'not fsynced'],
    currentTerm: ['1', ''],
    votedFor: ['S2', ''],
    'log[]': ['1–3', 'none'],
  });
  expect(table('Volatile')).toEqual({ Volatile: ['', ''], commitIndex: ['3', ''], lastApplied: ['3', ''] });
  expect(table('Leader')).toMatchObject({ 'nextIndex[]': ['4', '4', '4', '4'], 'matchIndex[]': ['3', '3', '3', '1'] });
  expect(table('Configuration')).toEqual({ Configuration: ['from the start'], voters: ['S1 S2 S3 S4 S5 · 3 of 5'], 'S2 in it': ['voter'] });

  await click(/^S1, follower/);
  expect(table('Persistent')).toMatchObject({ currentTerm: ['1', ''], votedFor: ['S2', ''] });
  expect(screen.queryByRole('table', { name: 'Leader' })).toBeNull();
});

it('tells a term, a vote and an entry that are on disk from those that aren’t fsynced yet', async () => {
  const nodes = THREE_NODES.map((id) => ({ id, term: 4, log: [2] }));
  const { cluster } = await openRun({
    cluster: { nodes },
    network: { latencyMs: [10, 10] },
    disk: { fsyncMs: [20, 20] },
    steps: [{ campaign: 'S1' }, { run: 1 }],
  });
  await click(/^S1, candidate/);
  expect(table('Persistent')).toMatchObject({ currentTerm: ['4', '5'], votedFor: ['–', 'S1'], 'log[]': ['1', 'none'] });
  await cluster.step({ until: { leader: 'S1' } });
  expect(table('Persistent')).toMatchObject({ currentTerm: ['5', ''], votedFor: ['S1', ''], 'log[]': ['1', '2'] });
  await cluster.step({ crash: 'S1' });
  expect(table('Persistent')).toMatchObject({ currentTerm: ['5', ''], votedFor: ['S1', ''], 'log[]': ['1', ''] });
});

it('freezes, resumes, crashes and restarts the selected node', async () => {
  const { cluster } = await openPage();
  await cluster.leader();
  await click(/^S3, follower/);
  const node = async () => (await cluster.now()).nodes['S3'];

  await click('Freeze');
  expect(await node()).toMatchObject({ up: true, paused: true });
  await click('Resume');
  expect(await node()).toMatchObject({ up: true, paused: false });
  await click('Crash');
  expect(await node()).toMatchObject({ up: false });
  await click('Restart');
  expect(await node()).toMatchObject({ up: true, role: 'follower', term: 1 });
});

it('previews the crash of a leader without changing the run', async () => {
  const { cluster } = await openPage();
  await cluster.write('x', '1');
  const before = await cluster.now();
  await click(/^S2, leader/);
  await click('crashed', 'radio');
  const preview = screen.getByTestId('what-if').textContent;
  expect(preview).toContain('its disk has term 1, its vote for S2 and its log up to 2');
  expect(preview).toContain('S1, S3, S4 and S5 could win');
  expect(await cluster.now()).toEqual(before);
});

it('shows the Membership menu of a new node, which its explanation names', async () => {
  const { cluster } = await openPage();
  await cluster.leader();
  await click(/^S1, follower/);
  expect(screen.queryByText('Membership')).toBeNull();
  await cluster.step({ addNode: 'S6' });
  await click(/^S6, /);
  expect(screen.getByTestId('inspector').textContent).toContain('in its Membership menu');
  expect(screen.getByText('Membership').tagName).toBe('BUTTON');
});
