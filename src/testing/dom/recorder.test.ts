/** DOM tests of the recorder. */
import { fireEvent, screen, within } from '@testing-library/dom';
import { expect, it } from 'vitest';
import type { PlaygroundDriver } from '../../session/driving/drivingContract.ts';
import { listen } from './support/announcements.ts';
import { downloadFrom } from './support/fileTransfers.ts';
import { drawFramesUntil } from './support/time.ts';
import { labelled, textOf, topBar } from './support/queries.ts';
import { clickIn, openMenu, replaceText, user } from './support/input.ts';
import { openPage, settle } from './support/page.tsx';

const ELECTION = 'Wait until a leader exists that can commit';

const steps = () => screen.getAllByTestId('step').map(textOf);

/** Starts recording a run of three nodes, in which S3 has just been elected. Returns the side panel. */
async function startRecording(cluster: PlaygroundDriver): Promise<HTMLElement> {
  await cluster.open({ nodes: 3, seed: 42 });
  await cluster.leader();
  await clickIn(topBar(), 'Record');
  await drawFramesUntil(() => screen.queryByText('Add assertion'));
  return screen.getByLabelText('Side panel');
}

it('records a write, repairs its assertion, edits the steps and exports them', async () => {
  const { cluster } = await openPage();
  const panel = await startRecording(cluster);
  const press = (text: string) => user.click(within(panel).getByText(text, { selector: 'button, button *' }));
  const column = screen.getByRole('region', { name: 'Recorder' });
  const verdict = () => textOf(within(column).getByTestId('verdict'));
  await clickIn(column, /^Write x\s=\sapple/);

  await press('Add assertion');
  const heard = listen();
  await press('x = apple is in the log of every node that is up');
  expect((await heard()).match(/The assertion fails\./g)).toHaveLength(1);
  expect(verdict()).toMatch(/^The assertion fails\..*Show step 3$/);
  expect([...panel.querySelectorAll('li')].map(({ dataset }) => dataset['status'])).toEqual(['done', 'done', 'fails']);
  await press('Wait until it passes');
  expect(await heard()).toContain('The assertion passes in this run.');
  expect(verdict()).toBe('The assertion passes in this run.');
  await press('Add assertion');
  await user.click(screen.getByLabelText(/^S2, follower.*log up to/));
  await clickIn(screen.getByRole('menu'), /^S2 has voted for S3/, 'menuitem');
  expect(steps().at(-1)).toBe('Assert that S2 has voted for S3');
  expect(verdict()).toBe('Both assertions pass in this run.');

  await user.click(within(panel).getByLabelText('Step 3'));
  await user.keyboard('{Delete}');
  await openMenu(panel, 'Change step 3', 'Edit as JSON');
  await replaceText(within(panel).getByLabelText('Edit as JSON'), '{"run": 120}');
  await press('Save');
  await press('apple');
  await user.paste('plum');
  await user.keyboard('{Enter}');
  await press('unnamed');
  await user.paste('My write');
  await user.tab();
  await openMenu(panel, 'the leader', 'S1');
  expect(steps()).toEqual([ELECTION, 'Write x = plum to S1 was the leader', 'Run for 120 ms']);

  await openMenu(panel, 'Change step 2', 'Add a chapter text');
  await user.paste('Writing');
  await replaceText(within(panel).getByLabelText(/^What the reader sees/), 'Watch S1.');
  await press('Save');
  expect(within(panel).getAllByRole('listitem').map(textOf)[1]).toContain('Writing Watch S1.');

  const scenario = await downloadFrom(() => press('Scenario'));
  expect(scenario.name).toBe('my-write.raft.json');
  expect(JSON.parse(scenario.text)).toMatchObject({
    name: 'My write',
    steps: [{}, { propose: { to: 'S1', set: ['x', 'plum'] } }, { run: 120 }],
    chapters: [{ name: 'Writing' }],
  });
  const test = await downloadFrom(() => press('Playwright test'));
  expect(test.name).toBe('my-write.raft.spec.ts');
  expect(test.text).toMatch(/test\('My write'.*seed: 42.*'x', 'plum'/s);
  expect(panel.querySelector('pre')?.textContent).toBe(test.text);
  await clickIn(topBar(), 'Stop recording');
  expect(screen.queryAllByTestId('step')).toEqual([]);
  expect(textOf(screen.getByLabelText('Story'))).toContain('My write');
});

it('moves a step by dragging, by keys and from its menu', async () => {
  const { cluster } = await openPage();
  const panel = await startRecording(cluster);
  await cluster.step({ network: { loss: 0.1 } });
  await cluster.step({ network: { duplicate: 0.2 } });
  const [, first, second] = steps();
  const handle = (number: number) => within(panel).getByLabelText(`Step ${number}`);

  const dataTransfer = Object.assign(new DataTransfer(), { setDragImage: () => undefined });
  fireEvent.dragStart(within(handle(3)).getByText('3'), { dataTransfer });
  fireEvent.drop(handle(1), { dataTransfer });
  await settle();
  expect(steps()).toEqual([second, ELECTION, first]);
  await user.click(handle(1));
  await user.keyboard('{Alt>}{ArrowDown}{/Alt}');
  expect(steps()).toEqual([ELECTION, second, first]);
  await openMenu(panel, 'Change step 3', 'Move up');
  expect(steps()).toEqual([ELECTION, first, second]);
});

it('focuses the request form by its shortcut, also while a step is being edited', async () => {
  const { cluster } = await openPage({ everything: true });
  const panel = await startRecording(cluster);
  await cluster.step({ network: { loss: 0.1 } });
  await openMenu(panel, 'Change step 2', 'Edit as JSON');
  within(panel).getByLabelText('Edit as JSON').blur();
  await user.keyboard('s');
  await settle();
  expect(document.activeElement).toBe(labelled('key', labelled('Client request')));
});
