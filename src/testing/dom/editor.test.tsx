/** DOM tests of the code editor outside the course: its file menu, its status lines, the tests column and the consent dialog. */
import { screen, within } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { editorWords } from '../../i18n/en/editorWords.ts';
import type { PageController } from '../../session/contract/page.ts';
import * as decodeBytes from '../../session/importedLogs/decodeBytes.ts';
import { openUrlHash } from '../../ui/app/routes/routes.ts';
import { CodeFileMenu } from '../../ui/features/editor/CodeFileMenu.tsx';
import { editorStore } from '../../ui/state/editor/editorStore.ts';
import { codeRunningOnNode } from '../../ui/state/editor/runningCode.ts';
import { codeFileOpener, leaveEditor, linkToSource, openEditor, resetSource, showWatchedFile } from '../../ui/state/editor/openEditor.ts';
import { openExercise } from '../../ui/state/editor/openExercise.ts';
import { getTestRunner } from '../../ui/state/editor/testResults.ts';
import * as files from '../../ui/state/files.ts';
import { screenStore, showOverlayPage } from '../../ui/state/mode.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { onlyInFullTier } from '../sweep.ts';
import {
  chooseFromFileMenu,
  cursorLine,
  editCode,
  fileName,
  findConsentDialog,
  openEditorPage,
  readCode,
  typeInCode,
} from './support/editor.ts';
import { ONE_TEST_PASSES, runJob, standInForJobs } from './support/sandboxJobs.ts';
import { openViewTab } from './support/singleView.tsx';
import { finishWork } from './support/time.ts';
import { click, user } from './support/input.ts';
import { settle, settleAfter } from './support/page.tsx';

function openEditorAt(address = '#write') {
  standInForJobs({ judge: () => ONE_TEST_PASSES });
  return openEditorPage(address);
}

const whoRuns = (): string => screen.getByTestId('who-runs').textContent;
const clusterState = (page: PageController) => page.first.store.getState();

it('downloads, opens, resets and restores the code from the file menu', async () => {
  await openEditorAt();
  await click('Go to line 36');
  expect([fileName(), cursorLine()]).toEqual(['my-raft.js', 36]);
  await editCode('§5.1', '§5.1, edited');
  const edited = WHOLE_RAFT.replace('§5.1', '§5.1, edited');

  const opened = `${WHOLE_RAFT}type Term = number;\n`;
  vi.spyOn(files, 'chooseFiles').mockImplementation((take) => take([new File([opened], 'other.ts')]));
  await chooseFromFileMenu('Open a file…');
  expect([readCode(), screen.queryByText('other.ts is in the editor now.')]).toEqual([opened, expect.anything()]);
  const download = vi.spyOn(files, 'downloadTextFile').mockReturnValue();
  await chooseFromFileMenu('Download');
  expect(download.mock.calls).toEqual([[opened, 'my-raft.ts', 'text/plain']]);

  await chooseFromFileMenu('Reset');
  expect(readCode()).toBe(WHOLE_RAFT);
  await user.click(within(screen.getByText('The text is as it was at the start.').closest('li') ?? expect.unreachable()).getByText('Undo'));
  expect(readCode()).toBe(opened);

  await chooseFromFileMenu('Earlier versions…');
  const labels = screen.getAllByRole('radio').map(({ parentElement }) => parentElement?.childNodes[1]?.textContent);
  expect([labels, readCode('The chosen version')]).toEqual([['Before you went back', 'Before a file replaced it'], WHOLE_RAFT]);
  await click(/^Before a file/, 'radio');
  expect(readCode('The chosen version')).toBe(edited);
  await click('Go back to this version');
  expect([readCode(), screen.queryByRole('dialog')]).toEqual([edited, null]);
});

it('undoes a reset with Ctrl Z although the focus is on the menu, but only as the next thing that the user does', async () => {
  const { page } = await openEditorAt();
  await editCode('§5.1', '§5.1, edited');
  const edited = readCode();
  const undoInRun = vi.spyOn(page, 'undo').mockReturnValue();
  await chooseFromFileMenu('Reset');
  await user.keyboard('{Control>}z{/Control}');
  await settle();
  expect([readCode(), editorStore.getState().text, undoInRun.mock.calls]).toEqual([edited, edited, []]);
  expect(page.store.getState().notices).toEqual([]);

  for (const somethingElse of [() => user.click(document.body), () => user.keyboard(']')]) {
    await editCode('', '// Mine.\n');
    await chooseFromFileMenu('Reset');
    await somethingElse();
    await user.keyboard('{Control>}z{/Control}');
    expect(readCode()).toBe(WHOLE_RAFT);
  }
  expect(undoInRun).toHaveBeenCalledTimes(2);
});

it('leaves Ctrl Z to a dialog that the user is in when the code changes by itself, as a watched file does', async () => {
  await openEditorAt();
  await chooseFromFileMenu('Earlier versions…');
  const changed = `${WHOLE_RAFT}// Saved elsewhere.\n`;
  editorStore.getState().open?.kept.replace(changed, 'file');
  await settle();
  await user.keyboard('{Control>}z{/Control}');
  expect(editorStore.getState().text).toBe(changed);
});

it('in an exercise, keeps a notice about the code while the verdict opens its run, and until the user leaves the document', async () => {
  standInForJobs();
  const { page } = await openViewTab();
  const notices = () => page.store.getState().notices;
  const messages = () => notices().map(({ message }) => message);
  const openFile = async (text: string) => settleAfter((async () => (await codeFileOpener(page, new File([text], 'mine.js')))())());
  await settleAfter(openExercise(page, 'rule/quorumSize'));
  const start = editorStore.getState().text;
  const runOpened = vi.fn();
  page.watchRuns({ opened: runOpened });

  await openFile('');
  expect(messages()).toEqual([editorWords.files.empty('mine.js')]);
  await openFile('export function quorumSize(n) {\n  return 1;\n}\n');
  expect(runOpened).toHaveBeenCalled();
  expect(messages()).toEqual(['mine.js is in the editor now.']);
  page.runNoticeAction(notices()[0]?.id ?? 0);
  expect(editorStore.getState().text).toBe(start);

  await openFile(`${start}// Mine.\n`);
  await settleAfter(resetSource(page));
  expect(messages()).toContain(editorWords.menu.wasReset);
  await settleAfter(openExercise(page, 'rule/stepsDown'));
  expect(messages()).toEqual([]);

  await openFile(`${editorStore.getState().text}// Mine.\n`);
  await settleAfter(leaveEditor(page));
  expect(messages()).toEqual([]);
});

it('doesn’t open a file that is still being read when the user goes to Explore', async () => {
  await openEditorAt();
  const { promise: reading, resolve: finishReading } = Promise.withResolvers<string>();
  vi.spyOn(decodeBytes, 'readFileText').mockReturnValue(reading);
  let chooseFile = (): void => undefined;
  vi.spyOn(files, 'chooseFiles').mockImplementation((take) => (chooseFile = () => take([new File([''], 'slow.js')])));
  await chooseFromFileMenu('Open a file…');
  chooseFile();
  showOverlayPage('explore');
  finishReading(`${WHOLE_RAFT}// from the file\n`);
  await settle();
  expect([screenStore.getState(), editorStore.getState().text]).toEqual(['explore', WHOLE_RAFT]);
});

it('doesn’t play an exercise’s demonstration run behind Explore', async () => {
  const { page } = await openEditorAt('#write=terms');
  page.pause();
  const shown = getTestRunner(page).showDemoRun(true);
  showOverlayPage('explore');
  await settleAfter(shown);
  expect([screenStore.getState(), page.store.getState().playing]).toEqual(['explore', false]);
  showOverlayPage(null);
  await settleAfter(getTestRunner(page).showDemoRun(false));
  expect(page.store.getState().playing).toBe(true);
});

it('closes Explore to show a watched file for the first time, but not when that file changes', async () => {
  const { page } = await openEditorAt();
  for (const [version, shown] of [
    ['first', 'run'],
    ['second', 'explore'],
  ] as const) {
    const code = `${WHOLE_RAFT}// The ${version} version.\n`;
    showOverlayPage('explore');
    await settleAfter(showWatchedFile(page, 'mine.js', code));
    expect([screenStore.getState(), editorStore.getState().text]).toEqual([shown, code]);
  }
});

it('leads from the file menu to the exercises and back', async () => {
  standInForJobs({ judge: () => ONE_TEST_PASSES });
  const { page, show } = await openViewTab();
  await settleAfter(openEditor(page));
  await show(<CodeFileMenu />);
  for (const [entry, file] of [
    ['Write it step by step', 'part1-step1.js'],
    ['Go to my Raft', 'my-raft.js'],
    ['Start with one rule', 'quorumSize.js'],
  ] as const) {
    await chooseFromFileMenu(entry);
    expect(fileName()).toBe(file);
  }
});

it('says which nodes run the code, and gives an edit to one node and then to all', async () => {
  const { page } = await openEditorAt();
  expect(whoRuns()).toBe('All five nodes run this.');
  typeInCode('term <= node', 'term <=< node');
  await finishWork();
  expect(whoRuns()).toBe('Taking your change…');
  await settle();
  expect([whoRuns(), codeRunningOnNode(page)]).toEqual(['The nodes run your last valid code.', WHOLE_RAFT]);
  await click('Line 36');
  expect(cursorLine()).toBe(36);

  await editCode('term <=< node', 'term <=  node');
  const edited = readCode();
  await click('Apply as a rolling upgrade');
  await click('Give it to S4 only', 'menuitem');
  expect([whoRuns(), codeRunningOnNode(page, 'S3'), codeRunningOnNode(page, 'S4')]).toEqual(['S4 runs this.', WHOLE_RAFT, edited]);
  await click('Apply as a rolling upgrade');
  await click(/^Give it to all four nodes now/, 'menuitem');
  expect([whoRuns(), clusterState(page).setup.cluster.code?.text]).toEqual(['All five nodes run this.', WHOLE_RAFT]);
  expect(screen.queryByText('Apply as a rolling upgrade')).toBeNull();

  await click('Leave');
  expect([clusterState(page).setup.cluster.code, screen.queryByTestId('who-runs')]).toEqual([undefined, null]);
});

onlyInFullTier(it)('steps between the calls of a handler, and points to the line at which a node stopped', async () => {
  const { cluster } = await openEditorAt();
  await cluster.leader();
  await cluster.step({ run: 120 });
  const bar = (): string => screen.getByLabelText('The step on show').textContent;
  const last = bar();
  expect(last).toBe('S2 gets S5’s OK0.352 s');
  await click(/^The last time/);
  expect(bar()).toBe('S2 gets S4’s OK0.339 s');
  await click(/^The next time/);
  expect(bar()).toBe(last);

  await editCode('node.votedFor = from;', 'node.votedFor = node.id === "S3" ? from.a.b : from;');
  expect(whoRuns()).toBe('S3 has stopped.');
  await click('Line 73');
  expect(cursorLine()).toBe(73);
});

it('lists the tests by part, explains the chosen failure, and replays it', async () => {
  standInForJobs({ judge: (request) => runJob('judge', { ...request, stages: ['stand'] }) });
  const { page } = await openEditorPage();
  await editCode('term <= node', 'term < node');
  await click(/^fails ?7 of 12 tests pass/);
  const tests = screen.getByRole('group', { name: 'Tests' });
  const statuses = (): string[] => [...tests.querySelectorAll('li')].map(({ dataset }) => dataset['status'] ?? '');
  const explained = () => [...tests.querySelectorAll('li[data-open] dd')].map(({ textContent }) => textContent.trim());
  expect(screen.getByText(/^Of 12 tests/).textContent).toMatch(/^Of 12 tests, 7 pass, 4 fail, 1 waits\./);
  expect(statuses()).toEqual(['failed', 'failed', 'failed', 'failed']);
  expect(explained()).toEqual([
    'S2 starts an election, and gets its first vote. S2 should be a candidate.',
    'S2 is a follower. Go to line 36, in onMessage',
    expect.stringMatching(/^Only a higher term/),
  ]);
  await click('Go to line 36, in onMessage');
  expect(cursorLine()).toBe(36);
  await click(/Start an election ?7 of 12/);
  expect(statuses().filter((status) => status === 'passed')).toHaveLength(7);

  const title = 'Each election counts its votes from zero.';
  expect(tests.textContent).toContain('not the one on screen');
  await user.click(screen.getByText(title));
  expect([clusterState(page).title, tests.querySelector('li[data-open] button')?.textContent]).toEqual([title, title]);
  expect(tests.textContent).not.toContain('not the one on screen');
  const failedAt = clusterState(page).frame.eventCount;
  await click('Replay test');
  expect([clusterState(page).title, page.store.getState().playing]).toEqual([title, true]);
  expect(clusterState(page).frame.eventCount).toBeLessThan(failedAt);

  await click('Watch a cluster');
  expect([clusterState(page).title, clusterState(page).setup.cluster.code]).toEqual(['All five are yours', { text: readCode() }]);
  await click('Close the tests');
  expect(tests.isConnected).toBe(false);
});

// The page remembers approved code beyond a test, so each of these has its own.

it('doesn’t run the code of a link if the user declines', async () => {
  const code = WHOLE_RAFT.replace('§5.1', '§5.1, declined');
  const { page } = await openEditorAt(linkToSource(code));
  expect((await findConsentDialog()).textContent).toContain('own text, except for line 34.');
  expect(readCode('The code of this run')).toBe(code);
  await click('Don’t run it');
  expect([screen.queryByRole('dialog'), clusterState(page).setup.cluster.code]).toEqual([null, undefined]);
});

it('runs the code of a link after consent, apart from the user’s own Raft until they take it', async () => {
  const code = WHOLE_RAFT.replace('§5.1', '§5.1, approved');
  const { page } = await openEditorAt(linkToSource(code));
  await findConsentDialog();
  await click('Run it');
  expect([fileName(), readCode(), codeRunningOnNode(page)]).toEqual(['their-raft.js', code, code]);
  await click('Go to my Raft');
  expect([fileName(), readCode(), codeRunningOnNode(page)]).toEqual(['my-raft.js', WHOLE_RAFT, WHOLE_RAFT]);
  await settleAfter(openUrlHash(page, linkToSource(code)));
  await chooseFromFileMenu('Make this my Raft');
  expect([fileName(), readCode()]).toEqual(['my-raft.js', code]);
});
