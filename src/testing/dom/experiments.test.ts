/** DOM tests of the Experiments page. */
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { runTrials } from '../../experiments/trials.ts';
import {
  createExperimentInput,
  experimentHash,
  parseExperimentHash,
  planExperimentWithinLimit,
} from '../../session/experiments/experimentInput.ts';
import { downloadFrom } from './support/fileTransfers.ts';
import { drawFramesUntil } from './support/time.ts';
import { provideWebWorkers } from './support/webWorkers.ts';
import { findDialog, rowsIn, textOf, topBar } from './support/queries.ts';
import { clickIn, openMenu, replaceText, user } from './support/input.ts';
import { openPage } from './support/page.tsx';

const input = createExperimentInput({
  version: 1,
  name: 'Which timeout?',
  measure: 'failover',
  fields: { roundTripMs: { label: 'round trip', value: 20, range: [1, 200] }, preVote: { label: 'PreVote', value: false } },
  vary: { timeoutMs: [100, 300] },
  times: 5,
  advice: 'timeout',
  leavesOut: ['Writing to disk takes no time.'],
});

/** Runs the trials without the page, and returns those of one column, the shortest first. */
function trialsOf(column: number, values = {}) {
  return [...runTrials(planExperimentWithinLimit({ ...input, values }))]
    .filter((trial) => trial.column === column)
    .map(({ number, ms }) => ({ number, ms: ms ?? Number.NaN }))
    .toSorted((a, b) => a.ms - b.ms);
}

const waitForResult = () => drawFramesUntil(() => screen.queryByText('Show this run'));

it('runs the trials with the user’s values, stops and resumes them, and exports the result', async () => {
  const workers = await provideWebWorkers('dots');
  const release = workers.hold();
  await openPage({ address: experimentHash(input) });
  const column = screen.getByRole('region', { name: 'Question' });
  const advice = () => textOf(within(within(column).getByLabelText('Answer')).getByRole('heading'));
  expect(within(column).getByRole('progressbar')).toMatchObject({ value: 0, max: 10 });
  await clickIn(column, 'Stop');
  expect([advice(), workers.running()]).toEqual(['Stopped before there were enough runs for advice.', 0]);
  release();
  await clickIn(column, 'Continue');
  await waitForResult();
  expect(textOf(column)).toMatch(/10 failures, run in this page.*Writing to disk takes no time\./);

  const roundTrip = within(column).getByLabelText('round trip');
  await replaceText(roundTrip, '999');
  await user.keyboard('{Enter}');
  expect(advice()).toBe('Correct “round trip” to get an answer.');
  expect(textOf(column)).toContain('from 1 to 200 ms');
  await replaceText(roundTrip, '8');
  await user.keyboard('{Enter}');
  await user.selectOptions(within(column).getByLabelText('PreVote'), 'on');
  await waitForResult();
  const values = { roundTripMs: 8, preVote: true };
  const [short, long] = [trialsOf(0, values), trialsOf(1, values)];

  await openMenu(screen.getByRole('main'), 'Dots', 'Table');
  const summary = (trials: typeof short) => [2, 4].map((rank) => `${Math.round(trials[rank]?.ms ?? 0)} ms`);
  expect(rowsIn(screen.getByRole('table')).map(([timeout, half, , longest]) => [timeout, half, longest])).toEqual([
    ['100 ms', ...summary(short)],
    ['300 ms', ...summary(long)],
  ]);
  const csv = await downloadFrom(() => openMenu(column, 'Save or share', 'CSV'));
  expect(csv.name).toBe('which-timeout.csv');
  for (const { number, ms } of long) expect(csv.text).toContain(`\n300,${number},${ms},`);
  await openMenu(column, 'Save or share', 'Link');
  const link = within(await findDialog('A link to this question')).getByRole<HTMLInputElement>('textbox').value;
  expect(parseExperimentHash(new URL(link).hash).values).toEqual(values);
  await user.keyboard('{Escape}');

  await clickIn(column, 'For etcd…');
  const dialog = await findDialog('Settings for your system');
  const settings = within(dialog).getByLabelText<HTMLTextAreaElement>('Settings to copy');
  // On so fast a network the advice is the paper's minimum, with ten heartbeats in a timeout.
  expect(settings.value).toBe('--heartbeat-interval=15 --election-timeout=150');
  await clickIn(dialog, 'TiKV', 'radio');
  expect(settings.value).toContain('raft-election-timeout-ticks');
});

it('opens the run of the chosen dot beside the plot, and then as the user’s own run', async () => {
  await provideWebWorkers('dots');
  const { cluster, page } = await openPage({ address: experimentHash(input) });
  await waitForResult();
  const run = () => screen.getByLabelText('The run of one dot');
  const headings = () => within(run()).getAllByRole('heading').map(textOf);
  const describing = (timeout: number, trial = { number: 0, ms: 0 }) => [
    `Failure ${trial.number} of 5 at ${timeout} ms`,
    `${Math.round(trial.ms)} ms without a leader`,
  ];

  // The example is a slow trial of the advised timeout, which is at least ten round trips.
  await user.click(screen.getByText('Show this run'));
  expect(headings()).toEqual(describing(300, trialsOf(1).at(-1)));
  expect(page.store.getState().playing).toBe(true);
  await clickIn(run(), 'Back');
  expect(screen.queryByLabelText('The run of one dot')).toBeNull();

  screen.getByRole('application').focus();
  await user.keyboard('{ArrowLeft}{Home}{Enter}');
  const [shortest] = trialsOf(0);
  expect(headings()).toEqual(describing(100, shortest));
  expect(parseExperimentHash(location.hash).trial).toEqual({ column: 0, number: shortest?.number });
  await clickIn(run(), 'Open as your own run');
  expect(screen.queryByRole('application')).toBeNull();
  expect(textOf(topBar())).toContain(`Failure ${shortest?.number} of 5 at 100 ms`);
  expect((await cluster.now()).nodes['S1']).toMatchObject({ up: false });
});
