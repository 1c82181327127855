/** DOM tests of the raftos lab's checklist and its table of the search for nextIndex. */
import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { labelled, rowsIn, textsIn } from './support/queries.ts';
import { clickIn, user } from './support/input.ts';
import { openPage } from './support/page.tsx';

const lab = () => labelled('Lab');
const current = () => textsIn(lab(), '[aria-current=step] :is(b, small)');

it('ticks off the lab’s steps, shows the leader’s search, and starts again', async () => {
  const { cluster } = await openPage({ address: '#lab' });
  expect(current()).toEqual(['Start three nodes', 'Press Start.']);
  await cluster.leader({ within: 20_000 });
  await cluster.agreement();
  expect(current()).toEqual(['Write a value', 'Send it to S1, the leader.']);
  await clickIn(lab(), 'Write a value');
  await cluster.step({ run: 1000 });
  await clickIn(lab(), 'Crash S1');
  const leader = await cluster.leader({ within: 20_000 });
  await cluster.agreement(['S2', 'S3']);
  expect(textsIn(lab(), 'h2')[0]).toBe(`${leader} has taken over.`);
  await clickIn(lab(), 'Write a second value');
  await cluster.step({ run: 1000 });
  expect(current()).toEqual(['Restart the old leader', 'Restart S1, and watch S1.log.']);
  expect(textsIn(lab(), 'li .spoken')).toEqual(['Done:', 'Done:', 'Done:', 'Done:', 'Now:', 'Later:']);
  await clickIn(lab(), 'Restart S1');
  await cluster.step({ run: 1500 });

  expect(textsIn(lab(), 'ol small')).toEqual([
    'S1 became the leader.',
    'It reached all three logs.',
    expect.stringMatching(`^${leader} took over after`),
    'It was committed without S1.',
    `S1 saw term 2 and followed ${leader}.`,
    `S1 got the second value from ${leader}.`,
  ]);
  // S1 has entries 1 and 2. Its successor has added an empty entry and the second value.
  const search = screen.getByRole('table', { name: 'Where do the logs match?' });
  expect(textsIn(search, 'thead th')).toEqual(['nextIndex', `${leader} asks`, 'S1']);
  expect(rowsIn(search)).toEqual([
    ['5', 'Do you have entry 4?', 'no'],
    ['4', 'Do you have entry 3?', 'no'],
    ['3', 'Do you have entry 2?', 'yes'],
  ]);
  await user.click(screen.getByText('Start the lab again'));
  expect(current()).toEqual(['Start three nodes', 'Press Start.']);
});
