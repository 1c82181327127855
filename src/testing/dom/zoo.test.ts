/** DOM tests of how the page describes the known bugs of a run. */
import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { labelled, textsIn, topBar } from './support/queries.ts';
import { clickIn } from './support/input.ts';
import { openPage, settle } from './support/page.tsx';

it('describes the run’s bug, and compares the run with one without it', async () => {
  const { page } = await openPage({ address: '#bug=commits-old-term' });
  expect(labelled('Story').textContent).toMatch(/The correct rule.*own term.*Seen in LogCabin #44/);
  await clickIn(topBar(), 'bug on: commits-old-term');
  const description = screen.getByLabelText('Bugs of this run');
  expect(textsIn(description, 'h2, p')).toEqual([
    expect.stringMatching(/^1 ?A node commits an entry from an earlier term/),
    expect.stringMatching(/^The rule: .*term/),
    'Breaks Commit Rule.',
    'Seen in LogCabin #44, canonical/raft #220, PySyncObj #169',
  ]);
  await clickIn(description, 'Compare both');
  const bugs = [page.first, page.store.getState().second].map((cluster) => cluster?.store.getState().setup.cluster.bugs);
  expect(bugs).toEqual([['commits-old-term'], []]);
});

it.each([
  ['commits-old-term', 'The rules above are the correct ones. A bug changes at least one of them'],
  ['reads-before-no-op', 'A rule that isn’t listed here is changed by the bug reads-before-no-op.'],
])('says in the explanation of the event that violates a property that %s changes a rule', async (bug, remark) => {
  const { page } = await openPage({ address: `#bug=${bug}` });
  const explain = async (event: number): Promise<string> => {
    page.first.select({ kind: 'event', event });
    await settle();
    return screen.getByTestId('why').textContent;
  };
  page.seekEnd();
  await settle();
  const events = page.first.store.getState().frame.invariants.flatMap(({ violation }) => violation?.event ?? []);
  expect(await explain(Math.min(...events))).toContain(remark);
  expect(await explain(1)).not.toContain('bug');
});
