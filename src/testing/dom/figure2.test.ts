/** DOM tests of the *Figure 2* tab. */
import { within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { ruleDescriptions } from '../../raft/ruleDescriptions.ts';
import { settle } from './support/page.tsx';
import { labelled, textsIn } from './support/queries.ts';
import { user } from './support/input.ts';
import { openSampleRun } from './support/sampleRun.ts';

it('steps through the firings of a rule, and compares the run with one that breaks the rule', async () => {
  const { page, state, eventOf } = await openSampleRun({ panel: 'figure2' });
  const panel = labelled('Figure 2, at work');
  const rule = 'Count copies only of entries from your own term.';
  const chosenRow = () => textsIn(panel, '[aria-pressed=true] > span');

  // S2 has committed twice, at 60 and 135 ms.
  await user.click(within(panel).getByText(rule));
  expect(chosenRow()).toEqual([rule, '0.135', '2', 'fired 2 times']);
  expect(textsIn(panel, 'footer')[0]).toContain(`0.135 s, event ${eventOf('S2', 135)}`);
  expect(labelled('The next time').getAttribute('aria-disabled')).toBe('true');
  await user.click(labelled('The time before'));
  expect(state().frame.eventCount).toBe(eventOf('S2', 135));
  await user.click(labelled('The time before'));
  expect(state().frame.eventCount).toBe(eventOf('S2', 60));
  expect(chosenRow()).toEqual([rule, 'now', '1', 'fired once']);
  expect(textsIn(panel, '[data-lit] > :first-child')).toEqual([rule]);
  await user.click(labelled('The next time'));
  expect(state().frame.eventCount).toBe(eventOf('S2', 135));

  await user.click(within(panel).getByText('Lead with a majority of all voters.'));
  await user.click(within(panel).getByText('Compare both'));
  expect(page.store.getState().second?.store.getState().setup.cluster.bugs).toEqual(['half-is-enough']);
});

it('highlights and counts the handover rule, not the election timeout, for an election that TimeoutNow starts', async () => {
  const { page, cluster, state } = await openSampleRun({ panel: 'figure2' });
  await cluster.step({ transfer: { from: 'S2', to: 'S1' } });
  await cluster.step({ run: 25 });
  const election = state().events.findLast(({ notes }) => notes.some(({ what }) => what === 'electionStarted'));
  expect(election?.message?.message.type).toBe('TimeoutNow');
  page.first.seekEvent(election?.id ?? 0);
  await settle();

  const panel = labelled('Figure 2, at work');
  expect(textsIn(panel, '[data-lit] > :first-child')).toEqual([ruleDescriptions.transfersLeadership.sentence]);
  const timeoutRow = within(panel).getByRole('button', { name: /^Start an election after a timeout/ });
  expect(textsIn(timeoutRow, 'span').slice(1)).toEqual(['0.020', '1', 'fired once']);
});

it('highlights no rule for a stale refusal, which causes no backtracking', async () => {
  const { page, cluster, state } = await openSampleRun({ panel: 'figure2' });
  // S3 has missed two entries, so it refuses both writes. The second refusal is stale when it arrives.
  await cluster.step({ heal: true });
  for (const key of ['a', 'b']) await cluster.write(key, '1', { within: 0 });
  await cluster.step({ run: 50 });
  const [first, second] = state().events.filter(({ notes }) => notes.some(({ rule }) => rule === 'backtrack'));
  expect(second?.notes.map(({ what }) => what)).toEqual(['ackStale']);
  const highlightedAt = async (event = 0) => {
    page.first.seekEvent(event);
    await settle();
    return textsIn(labelled('Figure 2, at work'), '[data-lit] > :first-child');
  };

  expect(await highlightedAt(first?.id)).toEqual(['After a refusal, lower nextIndex and try again.']);
  expect(await highlightedAt(second?.id)).toEqual([]);
});
