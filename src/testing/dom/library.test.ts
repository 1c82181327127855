/** DOM tests of the library: its cards, search and filters, and the runs that are saved in the browser. */
import { screen, within } from '@testing-library/dom';
import { createElement } from 'react';
import { expect, it } from 'vitest';
import { getAutosaver } from '../../session/page/storage/autosave.ts';
import type { SavedRunMetadata } from '../../session/page/storage/savedRunRow.ts';
import { RUN_VERSION } from '../../trace/run.ts';
import { RecentRuns } from '../../ui/features/library/RecentRuns.tsx';
import { labelled, textsIn } from './support/queries.ts';
import { clickIn, user } from './support/input.ts';
import { openPage } from './support/page.tsx';
import { openViewTab } from './support/singleView.tsx';

const cards = () => [...document.querySelectorAll<HTMLElement>('[data-card]')].map(({ dataset }) => dataset['card']);
const card = (key: string) => document.querySelector(`[data-card="${key}"]`)?.textContent;
const filter = (group: string, name: string) => clickIn(screen.getByLabelText(group, { selector: '[role=radiogroup]' }), name, 'radio');

it('searches and filters the runs, and renames, pins, unpins and reopens a saved one', async () => {
  const { cluster } = await openPage({ address: '#bug=forgets-its-vote' });
  await cluster.playToEnd();
  await cluster.open({ nodes: 2 });
  await user.keyboard('o');
  expect(card('bug/forgets-its-vote')).toMatch(
    /^2 Forgets its vote If a node forgets its vote in a crash, one term can have two leaders\. breaks One Votefirst steps.*§5\.2.*seenSeen in seaweedfs/,
  );
  expect(textsIn(document.body, 'nav button').filter((text) => /[1-9]\/\d/.test(text))).toEqual(['Known bugs1/321 of 32 seen']);

  document.querySelector<HTMLElement>('[role=search] input')?.focus();
  await user.paste('forgets');
  const found = cards();
  expect(textsIn(document.body, '[data-part=found] h3')).toEqual([`${found.length} runs for “forgets”`]);
  expect(found).toContain('bug/forgets-its-vote');
  await filter('Which', 'Not seen');
  expect(cards()).toEqual(found.filter((key) => key !== 'bug/forgets-its-vote'));
  await filter('Level', 'with the paper');
  expect(new Set(textsIn(document.body, '[data-card] [title] > .spoken'))).toEqual(new Set(['with the paper']));

  const recent = labelled('Recent');
  expect(textsIn(recent, 'li')).toEqual([expect.stringMatching(/^Forgets its vote.*3 nodes, \d+ events, at the end/)]);
  await clickIn(recent, /^Rename/);
  await user.paste(' S3 forgets ');
  await user.keyboard('{Enter}');
  await clickIn(recent, 'Pin S3 forgets');
  await clickIn(recent, 'Unpin S3 forgets');
  expect(within(recent).getByLabelText('Pin S3 forgets')).toBeDefined();
  await clickIn(recent, 'S3 forgets');
  expect(await cluster.now()).toMatchObject({ leaders: ['S1', 'S2'] });
});

const savedRun = (name: string): SavedRunMetadata => ({
  id: name,
  name,
  title: null,
  copy: 1,
  pinned: false,
  usedAt: 0,
  size: 10,
  core: RUN_VERSION,
  contents: name,
  picture: null,
  facts: { nodes: 3, branches: 1, events: 0, at: { time: 0 }, atEnd: true, compared: false },
});

it('lists four saved runs until all are asked for, but every run that a search finds', async () => {
  const { page, show } = await openViewTab();
  const names = ['Crash 1', 'Partition', 'Crash 2', 'Crash 3', 'Crash 4', 'Last crash'];
  const search = (query: string) => show(createElement(RecentRuns, { keeping: getAutosaver(page), rows: names.map(savedRun), query }));
  const listed = () => textsIn(labelled('Recent'), 'li p > button');

  await search('CRASH');
  expect(listed()).toEqual(names.filter((name) => name !== 'Partition'));
  await search('');
  expect(listed()).toEqual(names.slice(0, 4));
  await clickIn(labelled('Recent'), 'All 6');
  expect(listed()).toEqual(names);
});
