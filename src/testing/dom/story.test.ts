/** DOM tests of a story, with that of a known bug as the example. */
import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { findKnownBug } from '../../bugs/zoo.ts';
import { labelled, textsIn, topBar } from './support/queries.ts';
import { clickIn } from './support/input.ts';
import { openPage } from './support/page.tsx';
import story from '../../scenarios/zoo/02-forgets-its-vote.json' with { type: 'json' };

const text = () => labelled('Story');
const press = (name: string | RegExp) => clickIn(text(), name);
const headings = () => textsIn(text(), 'h2, h3');

it('goes through a known bug’s chapters in both directions, and to its ending', async () => {
  const { cluster, page } = await openPage({ address: '#bug=forgets-its-vote' });
  expect(headings()).toEqual(['Forgets its vote']);
  expect(text().textContent).toContain('Known bug 2 of 32');
  expect(text().textContent).toContain(story.description);
  // Figure 2 has no sentence for the rule that this bug replaces.
  expect(text().textContent).toContain(`Seen in ${findKnownBug('forgets-its-vote')?.seenIn}`);

  await press('Start');
  expect(page.store.getState().playing).toBe(true);
  await press('Skip ahead');
  expect(headings()[0]).toBe('S3 votes, but not on disk');
  await clickIn(topBar(), /1 of 3/);
  await clickIn(screen.getByRole('menu'), /^\(c\) S3 votes again/, 'menuitem');
  expect(topBar().textContent).toContain('3 of 3');
  expect(headings()).toEqual(['S3 votes again: two leaders', 'Election Safety is violated.']);
  expect((await cluster.now()).leaders).toEqual(['S1', 'S2']);

  await press('Next');
  expect(text().textContent).toContain(story.ending.saw);
  await press('Back');
  expect(headings()[0]).toBe('S3 votes again: two leaders');
  // The violation is a stop of its own.
  await press('Back');
  await press('Back');
  expect(headings()).toEqual(['A crash takes the vote away', 'One Vote is violated.']);
  await press('S3: thinks it hasn’t voted');
  expect(page.first.store.getState().selection).toEqual({ kind: 'node', node: 'S3' });
});
