/** DOM tests of lessons: each kind of prediction, the explanation that follows, tasks, and the summary. */
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { labelled, textsIn, topBar } from './support/queries.ts';
import { click, clickIn, user } from './support/input.ts';
import { openPage } from './support/page.tsx';
import { passTimeUntil } from './support/time.ts';
import figure7 from '../../scenarios/lessons/10-figure-7.json' with { type: 'json' };

const lesson = () => labelled('Lesson');
const press = (name: string | RegExp, role?: string) => clickIn(lesson(), name, role);
const heading = () => textsIn(lesson(), 'h2').join();
const isBlocked = (name: string) => within(lesson()).getByText(name).closest('button')?.getAttribute('aria-disabled') === 'true';
const ticks = () => [...lesson().querySelectorAll('[role=checkbox]')].map((goal) => goal.getAttribute('aria-checked') === 'true');

it('takes a node in the picture as a prediction, and explains why it is right', async () => {
  const { cluster } = await openPage({ address: '#lesson=first-election&at=2' });
  expect(topBar().textContent).toContain('Lesson 2 First election2 of 5');
  expect(heading()).toBe('Who will lead term 2?');
  expect(textsIn(lesson(), 'label')).toEqual(['1 S1', '2 S2', '3 S3', '4 no node']);
  expect(isBlocked('Find out')).toBe(true);
  await clickIn(labelled('Cluster'), /^S3, candidate/);
  expect(textsIn(lesson(), 'label:has(:checked)')).toEqual(['3 S3']);
  await press('Find out');
  expect(heading()).toBe('Watch what happens.');
  await press('Skip ahead');
  expect(heading()).toBe('S3 is right. S3 leads, because S2 heard it first.');
  expect(lesson().textContent).toContain('S3’s was sent later, but arrives first');
  expect(await cluster.now()).toMatchObject({ leader: 'S3' });

  expect(textsIn(lesson(), 'li p')).toEqual([expect.stringContaining('S2 has voted for S3, so it can’t vote for S1.')]);
  await press('Moment 1');
  expect((await cluster.now()).time).toBeCloseTo(22.7, 1);
  await press('Next');
  await press('S2 voted for S3 and refused S1.');
  expect(lesson().textContent).toContain('Right. That’s all there is to an election.');
  await press('Back');
  expect(heading()).toMatch(/^S3 is right/);
});

it('leaves a menu open when the answer appears by itself', async () => {
  await openPage({ address: '#lesson=first-election&at=2' });
  await clickIn(labelled('Cluster'), /^S3, candidate/);
  await press('Find out');
  await clickIn(topBar(), 'More');
  await passTimeUntil(() => heading().startsWith('S3 is right'));
  expect(document.activeElement?.closest('[role=menu]')).not.toBeNull();
});

it('corrects predicted numbers, and lets the student return from a run that they have changed', async () => {
  const { cluster } = await openPage({ address: '#lesson=a-write&at=2' });
  await cluster.step({ crash: 'S2' });
  expect(heading()).toBe('You’ve changed the run');
  await press('Return to the lesson');
  expect(await cluster.now()).toMatchObject({ nodes: { S2: { up: true } } });
  await user.type(within(lesson()).getByLabelText('in their log'), '3');
  expect(isBlocked('Find out')).toBe(true);
  await user.type(within(lesson()).getByLabelText('in their data'), '1{Enter}');
  await press('Skip ahead');
  expect(textsIn(lesson(), 'p strong')).toEqual(['3 and 1']);
  expect(heading()).toBe('The answer is 2 and 1. At the OK, two nodes had it and one had applied it.');
  expect(lesson().textContent).toContain('But S3’s message is still on its way');
});

it('accepts a log that is drawn with buttons and keys', async () => {
  const { cluster } = await openPage({ address: '#lesson=figure-7&at=4' });
  const drawing = within(lesson()).getByRole('group', { name: 'S6’s log, as you expect it' });
  const drawn = () => textsIn(drawing, '[data-term]').join(' ').replaceAll('t', '');
  await press('S6’s log');
  expect(drawn()).toBe('1 1 1 4 4 4 4');
  await press('an empty log');
  await press('Term 8');
  expect(drawn()).toBe('8');
  await press('S1’s log');
  await press('Remove the last entry');
  expect(drawn()).toBe('1 1 1 4 4 5 5 6 6 6');
  drawing.focus();
  await user.keyboard('{Backspace}68');
  expect(drawn()).toBe('1 1 1 4 4 5 5 6 6 6 8');
  await press('Find out');
  await press('Skip ahead');
  expect(heading()).toBe('1 1 1 4 4 5 5 6 6 6 8 is right.');
  expect(textsIn(lesson(), 'p').slice(-2)).toEqual([figure7.steps[3]?.right, figure7.steps[3]?.after]);
  expect((await cluster.now()).nodes['S6']?.log.map(({ term }) => term)).toEqual([1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]);
});

it('helps with a task, restarts it after a wrong move, and ends with the summary once it is solved', async () => {
  const { cluster, page } = await openPage({ address: '#lesson=first-election&at=5' });
  const status = () => textsIn(lesson(), '[data-testid=task-progress] > *');
  expect(isBlocked('Finish')).toBe(true);
  await press('Hint');
  expect(lesson().textContent).toContain('Who has voted in term 2?');
  expect(lesson().textContent).not.toContain('Choose S4 and then');

  await cluster.step({ campaign: 'S3' });
  expect(lesson().textContent).toContain('Goal not met: “No other node has asked”. It’s too late for that now. Undo your actions');
  await press('Restart step');
  expect(status()).toEqual(['Your actions: 0', 'Best: 1 action']);
  expect(lesson().textContent).not.toContain('Who has voted in term 2?');

  await cluster.step({ pause: 'S1' });
  await press('Show me where');
  expect(lesson().textContent).toContain('Choose S4 and then Trigger timeout.');
  await user.click(screen.getByText('Trigger timeout'));
  page.pause();
  expect(ticks()).toEqual([true, true, false, true]);
  expect(textsIn(lesson(), 'li')[2]).toBe('Three of four vote for it1 of 4');
  await cluster.step({ run: 60 });
  expect(status()).toEqual(['Done in 2 actions. The best known solution takes 1.']);
  expect(lesson().textContent).toContain('Even a leader steps down for a higher term.');

  await press('Finish');
  expect(heading()).toBe('Two nodes ask, and at most one wins.');
  expect(textsIn(lesson(), 'dt, dd').slice(0, 4)).toEqual([
    'Start',
    'Two candidates in one term.',
    'End',
    'The term has one leader, or none.',
  ]);
  await press('Next');
  expect(topBar().textContent).toContain('Lesson 3 Random timeouts1 of 5');
});

it('says that a goal isn’t met yet while the right action waits for time to run', async () => {
  const { cluster } = await openPage({ address: '#lesson=handing-over&at=3' });
  await cluster.step({ transfer: { from: 'S1', to: 'S3' } });
  expect(lesson().textContent).toContain('Not there yet: “S3 leads”. Press Play to let time run');
});

it.each([
  ['snapshots&at=5', 'Take snapshot now'],
  ['new-members&at=3', 'Make voter'],
  ['handing-over&at=3', 'Transfer leadership here'],
  ['elect-s4', 'Transfer leadership here'],
  ['stale-lease', 'Clock at ½×'],
])('Show me where in %s leads through the node’s menu to “%s”', async (task, item) => {
  await openPage({ address: `#lesson=${task}` });
  await press('Show me where');
  expect(lesson().textContent).toContain(`⋯ (More actions) and “${item}”`);
  await click('More actions');
  await user.click(within(screen.getByRole('menu')).getByText(item));
  expect(lesson().textContent).toContain('Your actions: 1');
});
