/** DOM tests of the list of lessons, challenges and bugs to find, and of the progress that it shows. */
import { screen, within } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { findTheBugLessons } from '../../scenarios/course.ts';
import { firstVisitSetup } from '../../session/page/initialRun.ts';
import * as files from '../../ui/state/files.ts';
import { openLesson } from '../../ui/state/lessons/lessonNavigation.ts';
import { labelled, textsIn, topBar } from './support/queries.ts';
import { clickIn, user } from './support/input.ts';
import { openPage, settleAfter } from './support/page.tsx';

const press = (name: string | RegExp, role?: string) => clickIn(labelled('Lesson'), name, role);
const row = (list: string, name: string) => within(labelled(list)).getByText(name).closest('li') as HTMLElement;
const endOf = (list: string, name: string) => textsIn(row(list, name), 'button > :last-child').join();
const isDone = (list: string, name: string) => within(row(list, name)).queryByLabelText('done') !== null;

it('records a challenge, an exercise of Find the bug and a lesson’s steps, and saves, clears and restores them', async () => {
  const { cluster, page } = await openPage({ address: '#lesson=elect-s4' });
  expect(topBar().textContent).toContain('Challenge 1 Elect S4');
  await cluster.step({ crash: 'S5' });
  await cluster.step({ transfer: { from: 'S1', to: 'S4' } });
  await cluster.step({ run: 100 });
  await press('Finish');

  await settleAfter(openLesson(page, findTheBugLessons[1]?.id ?? ''));
  expect(topBar().textContent).toContain('Bug 2 Two leaders after a crash');
  expect(topBar().textContent).not.toContain('forgets-its-vote');
  await press('Next');
  await press(/^B After a crash/, 'radio');
  await press('Find out');
  expect(labelled('Lesson').textContent).toContain('B After a crash a node continues with what is on its disk.');
  expect(textsIn(labelled('Lesson'), 'h2').join()).toMatch(/^The answer is D\. Before a node replies/);
  expect(labelled('Lesson').textContent).toContain('Starting again from disk is correct.');
  await press('Finish');

  await settleAfter(openLesson(page, 'a-write'));
  await press('Next');
  await press('Skip');
  await clickIn(topBar(), 'Leave');
  expect(endOf('Challenges', 'Elect S4')).toBe('2 / 1');
  expect([isDone('Challenges', 'Elect S4'), isDone('Challenges', 'Lose a write')]).toEqual([true, false]);
  expect(textsIn(labelled('One log'), 'button > :first-child')).toEqual(['4', '5', '6', '7']);
  expect(labelled('Find the bug').textContent).toContain('1 of 32');
  expect([isDone('Find the bug', 'Two leaders after a crash'), isDone('Find the bug', 'A vote that was never given')]).toEqual([
    true,
    false,
  ]);
  expect(endOf('Lessons', 'A write')).toBe('Continue');
  expect(within(row('Lessons', 'A write')).getByTitle('1 of 4 steps done')).toBeDefined();
  expect(labelled('Lessons').textContent).toContain('0 of 20 done');
  expect(textsIn(labelled('Continue'), 'button')).toEqual([expect.stringMatching(/^Lesson 4: A write\s*step 3 of 4$/)]);

  const download = vi.spyOn(files, 'downloadTextFile').mockReturnValue();
  await user.click(screen.getByText('Save to a file'));
  const [text = '', name] = download.mock.lastCall ?? [];
  expect(name).toBe('raft-course.json');
  expect(JSON.parse(text)).toMatchObject({
    lessons: { 'elect-s4': { finished: true, actions: 2 }, 'a-write': { finished: false, done: [0], step: 2 } },
  });
  await user.click(screen.getByText('Clear'));
  expect([endOf('Challenges', 'Elect S4'), endOf('Lessons', 'A write')]).toEqual(['1', '5 min']);
  await settleAfter(page.newRun(firstVisitSetup));
  await user.click(screen.getByText('Undo'));
  await clickIn(topBar(), 'Explore');
  await clickIn(labelled('Continue'), /^Lesson 4/);
  expect(topBar().textContent).toContain('Lesson 4 A write3 of 4');
});
