/** DOM tests of the dialogs for a new run, for the settings of this run, and for the options of one node. */
import { fireEvent, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { firstVisitSetup } from '../../session/page/initialRun.ts';
import { dialog, isDialogOpen, node, textOf, textsIn } from './support/queries.ts';
import { chooseFromFind, rightClick, user } from './support/input.ts';
import { openRun, THREE_NODES } from './support/runs.ts';
import { openPage } from './support/page.tsx';

/** Returns the controls of the open dialog by their labels. Queries by label take too long in a form of this size. */
function controls(): Map<string, HTMLInputElement> {
  const labels = new Map([...dialog().querySelectorAll('label')].map((label) => [label.htmlFor, textOf(label)]));
  const all = [...dialog().querySelectorAll<HTMLInputElement>('input:not([aria-hidden]), [role=switch]')];
  return new Map(all.map((control) => [control.getAttribute('aria-label') ?? labels.get(control.id) ?? '', control]));
}

function fill(values: Record<string, string>): void {
  const all = controls();
  for (const [label, value] of Object.entries(values)) fireEvent.change(assertDefined(all.get(label), label), { target: { value } });
}

function readForm(): Record<string, string | null> {
  return Object.fromEntries([...controls()].map(([label, control]) => [label, control.getAttribute('aria-checked') ?? control.value]));
}

const press = (text: string | RegExp) => user.click(within(dialog()).getByText(text, { selector: 'button, label' }));

const TYPED = {
  Seed: '4711',
  'Election timeout, lowest': '210',
  'Election timeout, highest': '430',
  Heartbeat: '65',
  'Latency, lowest': '7',
  'Latency, highest': '19',
  'Disk write, lowest': '1',
  'Disk write, highest': '9',
  Loss: '4',
  Duplication: '12',
  'Snapshot every': '25',
};

it('starts a new run with the typed settings, shows them as the settings of this run, and goes back to the defaults', async () => {
  const { page } = await openPage();
  await user.keyboard('n');
  await press('More settings');
  // The dialog remembers the last form that was started, even in another test.
  await press('Defaults');
  await press('4');
  expect(textOf(dialog())).toContain('Four nodes keep working while one is down, just like three.');
  await press('Paper');
  expect(readForm()).toMatchObject({ Heartbeat: '75', 'Latency, lowest': '5', 'Latency, highest': '8' });
  fill({ Loss: '101' });
  expect(textOf(dialog())).toContain('Loss: expected a number from 0 to 100 %, found “101”.');
  expect(within(dialog()).getByText('Start').title).toBe('Some fields aren’t valid yet.');
  fill(TYPED);
  for (const text of ['Reordering', 'CheckQuorum', 'one by one', /half-is-enough$/]) await press(text);
  expect(textsIn(dialog(), '[role=radio][aria-checked=true]')).toEqual(['4', 'Defaults', 'Custom', 'one by one']);
  expect(textOf(dialog())).toContain('12 changed');
  await press('Start');
  expect(isDialogOpen()).toBe(false);
  expect(page.first.store.getState().setup).toMatchObject({
    seed: 4711,
    cluster: {
      nodes: { length: 4 },
      options: { electionTimeoutMs: [210, 430], heartbeatMs: 65, snapshotThreshold: 25, checkQuorum: true, membership: 'single' },
      bugs: ['half-is-enough'],
    },
    network: { latencyMs: [7, 19], loss: 0.04, duplicate: 0.12, reorder: false },
    disk: { fsyncMs: [1, 9] },
  });

  await chooseFromFind('Settings of this run');
  expect(readForm()).toMatchObject({ ...TYPED, Reordering: 'false', CheckQuorum: 'true', PreVote: 'false' });
  expect(textsIn(dialog(), 'summary span')).toEqual(['none on: the correct rules']);
  await press('Defaults');
  await press('Start');
  expect(page.first.store.getState().setup).toEqual(firstVisitSetup);
});

it('restarts one node with only the options and bugs that were changed', async () => {
  const { commands } = await openRun({ cluster: { nodes: THREE_NODES } });
  await rightClick(node('S3'), 'Options and bugs…');
  expect(within(dialog()).getByText('Restart S3').title).toBe('Nothing changes yet.');
  fill({ 'Election timeout, lowest': '90', Heartbeat: 'often' });
  expect(within(dialog()).getByText('Restart S3').title).toBe('Correct the marked fields first.');
  fill({ Heartbeat: '35' });
  for (const text of ['PreVote', /votes-blindly$/, 'Restart S3']) await press(text);
  expect(isDialogOpen()).toBe(false);
  expect(commands()).toEqual([
    { type: 'crash', node: 'S3' },
    { type: 'restart', node: 'S3', options: { electionTimeoutMs: [90, 300], heartbeatMs: 35, preVote: true }, bugs: ['votes-blindly'] },
  ]);

  await rightClick(node('S3'), 'Options and bugs…');
  expect(readForm()).toMatchObject({ 'Election timeout, lowest': '90', Heartbeat: '35', PreVote: 'true' });
  expect(textsIn(dialog(), 'summary span')).toEqual(['1 on']);
  await press(/votes-blindly$/);
  expect(textsIn(dialog(), 'summary span')).toEqual(['none on: the correct rules']);
  await press('Cancel');
  expect(isDialogOpen()).toBe(false);
  expect(commands()).toEqual([]);
});

it('restarts a node without its last bug, and doesn’t send bugs that weren’t changed', async () => {
  const { commands } = await openRun({ cluster: { nodes: THREE_NODES, bugs: ['votes-blindly'] } });
  const restartAfterSwitching = async (label: string | RegExp) => {
    await rightClick(node('S3'), 'Options and bugs…');
    for (const text of [label, 'Restart S3']) await press(text);
    return commands().at(-1);
  };
  expect(await restartAfterSwitching('PreVote')).toEqual({ type: 'restart', node: 'S3', options: { preVote: true } });
  expect(await restartAfterSwitching(/votes-blindly$/)).toEqual({ type: 'restart', node: 'S3', bugs: [] });
});
