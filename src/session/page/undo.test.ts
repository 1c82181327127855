import { beforeEach, expect, it } from 'vitest';
import type { RunCommand } from '../../trace/command.ts';
import { threeNodeSetup } from '../engine/page.testkit.ts';
import type { PageController } from '../contract/page.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { FakeBrowser, waitForEngines } from './fakeBrowser.testkit.ts';

let page: PageController;
const frame = () => page.first.store.getState().frame;
const down = () =>
  frame()
    .nodes.filter(({ status }) => status === 'down')
    .map(({ id }) => id);
const said = () => page.store.getState().notices.at(-1)?.message;

async function give(command: RunCommand): Promise<void> {
  await page.first.command(command);
  await waitForEngines();
}

async function press(what: 'undo' | 'redo'): Promise<void> {
  page[what]();
  await waitForEngines();
}

async function steps(count: number): Promise<void> {
  for (let i = 0; i < count; i += 1) {
    page.stepForward();
    await waitForEngines();
  }
}

beforeEach(async () => {
  page = createPlaygroundPage(new FakeBrowser());
  await page.newRun(threeNodeSetup);
  await steps(4);
});

it('undo goes back to before each action, and redo returns to where undo was pressed', async () => {
  await give({ type: 'crash', node: 'S1' });
  await steps(3);
  await give({ type: 'crash', node: 'S2' });
  await steps(2);
  const { eventCount } = frame();
  await press('undo');
  expect([down(), said()]).toEqual([['S1'], { kind: 'undone', commands: [{ type: 'crash', node: 'S2' }] }]);
  await press('undo');
  expect([down(), frame().eventCount]).toEqual([[], 4]);
  await press('undo');
  expect(said()).toEqual({ kind: 'nothingToUndo' });
  await press('redo');
  await press('redo');
  expect([down(), frame().eventCount]).toEqual([['S1', 'S2'], eventCount]);
  await press('redo');
  expect(said()).toEqual({ kind: 'nothingToRedo' });
});

it('playing after an undo starts a branch without the action, and keeps the original branch', async () => {
  await give({ type: 'crash', node: 'S1' });
  await steps(3);
  await press('undo');
  await steps(5);
  expect([down(), frame().eventCount, frame().branches.length]).toEqual([[], 9, 2]);
  page.switchBranch(0);
  await waitForEngines();
  expect(down()).toEqual(['S1']);
});

it('undo skips a scenario’s own commands, and returns to the previous run', async () => {
  await page.openScenario(
    JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps: [{ crash: 'S3' }, { run: 400 }] }),
    'told.json',
  );
  page.seekEnd();
  await waitForEngines();
  await give({ type: 'crash', node: 'S2' });
  await press('undo');
  expect([down(), said()]).toEqual([['S3'], { kind: 'undone', commands: [{ type: 'crash', node: 'S2' }] }]);
  const { eventCount } = frame();
  await press('undo');
  expect(frame().eventCount === eventCount && down().includes('S3')).toBe(false);
  expect(said()).toMatchObject({ kind: 'backIn' });
});

it('undoes actions of one moment one by one, and a cut with the healing before it', async () => {
  const link = { from: 'S1', to: 'S2' };
  await give({ type: 'cut', links: [link] });
  await give({ type: 'crash', node: 'S1' });
  await give({ type: 'heal', links: null });
  await give({ type: 'cut', links: [{ from: 'S2', to: 'S3' }] });
  await press('undo');
  expect([down(), frame().cuts]).toEqual([['S1'], [link]]);
  await press('undo');
  expect([down(), frame().cuts]).toEqual([[], [link]]);
});

it('undoing an action in the past restores the original branch, and redo restores the new one', async () => {
  await steps(6);
  page.first.seekEvent(4);
  await waitForEngines();
  await give({ type: 'crash', node: 'S1' });
  const { branch } = frame();
  await press('undo');
  expect([down(), frame().eventCount, frame().endEvents]).toEqual([[], 4, 10]);
  expect(frame().branch).not.toBe(branch);
  await press('redo');
  expect([down(), frame().branch]).toEqual([['S1'], branch]);
});

it('has nothing to redo once something else was done', async () => {
  await give({ type: 'crash', node: 'S1' });
  await press('undo');
  await give({ type: 'crash', node: 'S3' });
  await press('redo');
  expect([down(), said()]).toEqual([['S3'], { kind: 'nothingToRedo' }]);
});

it('undo reopens a run that a new run replaced, and redo reopens the new run', async () => {
  await give({ type: 'crash', node: 'S1' });
  page.first.select({ kind: 'node', node: 'S2' });
  const left = page.first.store.getState();
  await page.newRun({ ...threeNodeSetup, seed: 4 });
  await steps(2);
  await press('undo');
  expect(said()).toEqual({ kind: 'backIn', title: null });
  expect(page.first.store.getState()).toEqual(left);
  await press('redo');
  expect([page.first.store.getState().setup.seed, frame().eventCount]).toEqual([4, 2]);
  await press('undo');
  await press('undo');
  expect([said(), down()]).toEqual([{ kind: 'undone', commands: [{ type: 'crash', node: 'S1' }] }, []]);
  await press('redo');
  await give({ type: 'crash', node: 'S2' });
  await press('redo');
  expect(said()).toEqual({ kind: 'nothingToRedo' });
});

it.each<[RunCommand, string[]]>([
  [{ type: 'wipe', node: 'S1' }, []],
  [{ type: 'restart', node: 'S1', options: { preVote: true } }, []],
  [{ type: 'restart', node: 'S1' }, ['S1']],
])('undoing %j right after a crash leaves %j down', async (command, left) => {
  await Promise.all([give({ type: 'crash', node: 'S1' }), give(command)]);
  await press('undo');
  expect(down()).toEqual(left);
});
