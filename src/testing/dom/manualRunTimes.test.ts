/** DOM tests that views show no clock time in a manual run, which is counted in events. */
import { screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { click, user } from './support/input.ts';
import { settle, settleAfter } from './support/page.tsx';
import { menuItems, rowsIn, textOf } from './support/queries.ts';
import { openRun, THREE_NODES } from './support/runs.ts';

/** Opens a run that ends with S3 partitioned, after S1 has deleted a write. */
function openManualRun() {
  return openRun(
    {
      cluster: { nodes: THREE_NODES },
      network: { mode: 'manual' },
      steps: [
        { campaign: 'S1' },
        { settle: true },
        { partition: [['S1'], ['S2', 'S3']] },
        { propose: { to: 'S1', set: ['x', '1'] } },
        { campaign: 'S2' },
        { settle: true },
        { heal: true },
        { heartbeat: 'S2' },
        { settle: true },
        { partition: [['S1', 'S2'], ['S3']] },
      ],
    },
    { everything: true },
  );
}

it('labels a partition and a deleted entry without a time', async () => {
  await openManualRun();
  expect.soft(textOf(screen.getByLabelText(/^Network partitioned/))).toBe('partitioned');
  const deleted = screen.getByLabelText(/^S1, former entry/);
  expect.soft(deleted.title).toMatch(/deleted$/);
  expect.soft(deleted.parentElement?.querySelector('p')?.textContent).toBe('deleted');
});

it('lists requests without a time or a duration', async () => {
  await openManualRun();
  expect.soft(document.querySelector('[data-region=client]')?.innerHTML).not.toContain('at once');
  await user.click(screen.getByTitle('Show the recent requests'));
  const requests = textOf(screen.getByLabelText('Recent requests, newest first'));
  expect(requests).toContain('to S1');
  expect(requests).not.toMatch(/0\.000|at once/);
});

it('places branches by their events', async () => {
  const { page } = await openManualRun();
  const { endEvents } = page.first.store.getState().frame;
  page.first.seekEvent(5);
  await settleAfter(Promise.resolve());
  await settleAfter(page.first.command({ type: 'crash', node: 'S3' }));
  await click(/^Branch:/);
  expect(menuItems()).toEqual([`main, until event ${endEvents}`, 'crash S3 after event 5, until event 6']);
});

it('compares two clusters without times', async () => {
  const { page } = await openManualRun();
  // B has no entry to compact, because its leaders append no no-op.
  await settleAfter(page.first.command({ type: 'compact', node: 'S2', upTo: 2 }));
  await settleAfter(page.compare({ options: { noOpOnElection: false } }));
  const column = textOf(screen.getByRole('region', { name: 'Comparison' }));
  expect.soft(column).toContain('In B:');
  expect.soft(column).not.toContain('0.000');
  await user.click(screen.getByText('All metrics'));
  expect(rowsIn(screen.getByLabelText('Metrics of both clusters')).flat()).not.toContain('Time without a working leader');
});

it('names an event in the inspector without a time', async () => {
  const { cluster } = await openManualRun();
  await user.keyboard('w');
  expect(screen.queryByText(`Event ${(await cluster.now()).event}`)).not.toBeNull();
});

it('says that a message has arrived without a time', async () => {
  const { cluster } = await openManualRun();
  await cluster.step({ heartbeat: 'S2' });
  await user.click(screen.getByLabelText(/S2 to S1/, { selector: '[data-message]' }));
  const inspector = screen.getByTestId('inspector');
  await user.click(within(inspector).getByText('Deliver'));
  await cluster.step({ settle: true });
  expect(textOf(inspector)).toContain('Message S2 → S1, arrived');
  expect(textOf(inspector)).toContain('not as they were then.');
  expect(textOf(inspector)).not.toContain('0.000');
});

it('titles the printed sheet without a time', async () => {
  const { cluster } = await openManualRun();
  dispatchEvent(new Event('beforeprint'));
  await settle();
  const title = textOf(within(screen.getByRole('article')).getAllByRole('heading', { level: 2 })[0] ?? document.body);
  expect(title).toContain(`event ${(await cluster.now()).event}`);
  expect(title).not.toContain('0.000');
});
