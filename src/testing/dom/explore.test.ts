/** DOM tests of Explore: the counts in its overview, and its section Teach. */
import { within } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import * as files from '../../ui/state/files.ts';
import { labelled, textsIn, topBar } from './support/queries.ts';
import { clickIn, user } from './support/input.ts';
import { openPage } from './support/page.tsx';

const choose = (section: string, entry: string) => user.click(within(labelled(section)).getByText(entry));
const focusedPart = () => document.activeElement?.closest('[data-part]')?.getAttribute('aria-label');

it('counts what its entries offer, downloads the teacher’s documents and starts a lecture', async () => {
  await openPage({ address: '#lesson=first-election&at=2' });
  await clickIn(topBar(), 'Explore');
  expect(textsIn(labelled('Learn'), 'button').slice(0, 3)).toEqual(['Lessons 20', 'Challenges 10', 'Find the bug 32']);
  expect(textsIn(labelled('Library'), 'button').slice(1, 3)).toEqual(['Comparisons 11', 'Known bugs 32']);
  await choose('Teach', 'Quiz and teaching notes');
  expect(focusedPart()).toBe('Quiz and teaching notes');
  const download = vi.spyOn(files, 'downloadTextFile').mockReturnValue();
  for (const name of ['Quiz', 'Answers to the quiz', 'Teaching notes']) await choose('Quiz and teaching notes', name);
  expect(download.mock.calls.map(([text, name]) => [name, text.split('\n')[0]])).toEqual([
    ['quiz.md', expect.stringMatching(/^# What can happen/)],
    ['quiz-answers.md', expect.stringMatching(/^# .*answers/i)],
    ['lectures.md', expect.stringMatching(/^# .*lecture/i)],
  ]);
  expect(textsIn(labelled('Lectures'), 'button')[0]).toBe(
    '50 minutesFirst election · A write · Cut in two · Who may win · Figure 85 lessons',
  );
  await choose('Lectures', '90 minutes');
  expect(topBar().textContent).toContain('Why agree at all');
  expect(labelled('Slide')).toBeDefined();
});
