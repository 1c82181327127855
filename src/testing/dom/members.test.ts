/** DOM tests of the Members dialog. */
import { within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { dialog, isDialogOpen, textOf, textsIn } from './support/queries.ts';
import { clickIn, user } from './support/input.ts';
import { watchCommands } from './support/runs.ts';
import { openPage } from './support/page.tsx';

const place = (id: string, role: string) => clickIn(within(dialog()).getByLabelText(`Place of ${id}`), role, 'radio');
const statuses = () => textsIn(dialog(), 'span:has(> strong)');

it('previews and proposes a change of several members, and shows why a second one is refused', async () => {
  const { cluster, page } = await openPage();
  await cluster.leader();
  await cluster.agreement();
  await cluster.step({ crash: 'S5' });
  const commands = watchCommands(page);
  await user.keyboard('m');
  expect(within(dialog()).getByText('Propose').title).toBe('Nothing changes yet.');
  expect(statuses()).toEqual(['S1 voter', 'S2 leader', 'S3 voter', 'S4 voter', 'S5 voter, down']);

  await place('S2', 'Learner');
  await place('S5', 'Out');
  expect(textsIn(dialog(), '[aria-checked=true]')).toEqual(['Voter', 'Learner', 'Voter', 'Voter', 'Out']);
  const plan = within(dialog()).getByLabelText('What will happen');
  expect(textsIn(plan, 'h3')).toEqual(['Joint consensus']);
  expect(textOf(plan)).toContain('S2 leads, but won’t be a voter.');
  expect([...plan.querySelectorAll('li')].map((step) => textsIn(step, 'span > span'))).toEqual([
    ['3 of 5', 'S1 S2 S3 S4 S5', 'old half', '2 of 3', 'S1 S3 S4', 'new half'],
    ['2 of 3', 'S1 S3 S4'],
  ]);
  await clickIn(dialog(), 'Propose');
  expect(commands()).toEqual([{ type: 'change', via: 'S2', voters: ['S1', 'S3', 'S4'], learners: ['S2'] }]);
  expect(isDialogOpen()).toBe(false);

  await user.keyboard('m');
  expect(textOf(dialog())).toContain('That comes from entry 2, which isn’t committed yet.');
  await place('S4', 'Learner');
  await clickIn(dialog(), 'Propose');
  expect(textsIn(dialog(), '[role=alert]')).toEqual([expect.stringMatching(/^S2 refuses .*: S2 has another change under way/)]);
  await place('S4', 'Voter');
  expect(textsIn(dialog(), '[role=alert]')).toEqual([]);
  await clickIn(dialog(), 'Add node');
  expect(statuses().at(-1)).toBe('S6 outside');
});
