/** DOM tests of what the page shows when a property is violated: the list of properties, and the bar that explains the violation. */
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { labelled, textsIn } from './support/queries.ts';
import { user } from './support/input.ts';
import { openPage } from './support/page.tsx';

it('lists a violated property, goes to the violation, and runs again without the bug', async () => {
  const { page, cluster } = await openPage({ everything: true });
  const state = () => page.first.store.getState();
  // With this bug, two of four votes are enough. S3 gets its second vote after a round trip of 20 ms.
  await cluster.open({ nodes: 4, bugs: ['half-is-enough'], network: { latencyMs: [10, 10] }, disk: { fsyncMs: [0, 0] } });
  await cluster.step({
    repeat: 1,
    steps: [{ partition: [['S1', 'S2'], 'rest'] }, { run: 15 }, { campaign: 'S3' }, { run: 35 }],
  });
  const election = state().events.find(({ node, time }) => node === 'S3' && time === 35)?.id;
  const explanation = 'S3 became leader of term 1 without a majority: only S3 and S4 voted for it.';
  expect(textsIn(labelled('Facts'), 'dd')).toEqual(['S3', '1', '0']);

  const pill = screen.getByTestId('invariants-pill');
  expect(pill.textContent).toBe('Election Safety violated');
  await user.click(pill);
  const list = labelled('List of properties');
  expect(textsIn(list, 'section:nth-of-type(1) p:first-child > strong')).toEqual(['Election Safety']);
  expect(textsIn(list, 'section:nth-of-type(2) strong')).toEqual([
    'Leader Append-Only',
    'Log Matching',
    'Leader Completeness',
    'State Machine Safety',
  ]);
  expect(textsIn(list, 'li > :last-child').slice(0, 2)).toEqual(['violated', 'holds']);
  expect(textsIn(list, '[data-violated] p')).toContain(explanation);

  await user.click(within(list).getByText('Go to 0.035 s'));
  expect(state().frame.eventCount).toBe(election);
  expect(state().selection).toEqual({ kind: 'event', event: election });
  expect(list.isConnected).toBe(false);

  await user.keyboard('{Escape}');
  const bar = labelled('After the violation');
  expect(bar.textContent).toContain(`Election Safety${explanation}`);
  await user.click(within(bar).getByText('Without the bug'));
  expect(state().setup.cluster.bugs).toEqual([]);
  expect(page.store.getState().playing).toBe(true);
});
