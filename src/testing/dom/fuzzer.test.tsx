/** DOM tests of the fuzzer's panel, and of the fuzzer that tests the editor's code in the background. */
import { screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { FAULT_CATEGORIES, type FuzzCounterexample, type FuzzProgress } from '../../fuzzer/fuzzTypes.ts';
import type { PageController } from '../../session/contract/page.ts';
import { readRunLink } from '../../session/links/link.ts';
import { TestsColumn } from '../../ui/features/editor/TaskColumn.tsx';
import { TestsStatus } from '../../ui/features/editor/TestList.tsx';
import { UserCodeEditor } from '../../ui/features/editor/UserCodeEditor.tsx';
import { BackgroundFuzzStatus, CounterexampleColumn } from '../../ui/features/fuzzer/CounterexampleColumn.tsx';
import { FuzzPanel } from '../../ui/features/fuzzer/FuzzPanel.tsx';
import { useEditorState } from '../../ui/state/editor/editorStore.ts';
import { openEditor } from '../../ui/state/editor/openEditor.ts';
import * as files from '../../ui/state/files.ts';
import { SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { RETIMED_STORMY_RAFT, STORM, STORMY_RAFT } from '../../grader/storm.testkit.ts';
import { onlyInFullTier } from '../sweep.ts';
import { editCode, readCode } from './support/editor.ts';
import { type FuzzJob, ONE_TEST_PASSES, runJob, standInForJobs } from './support/sandboxJobs.ts';
import { openViewTab } from './support/singleView.tsx';
import { drawFramesUntil } from './support/time.ts';
import { textsIn } from './support/queries.ts';
import { click, user } from './support/input.ts';
import { settle, settleAfter } from './support/page.tsx';

const clean: FuzzProgress = {
  phase: 'done',
  runs: 1200,
  incomplete: 0,
  unreproduced: 0,
  events: 1_000_000,
  arms: [],
  counterexample: null,
};

const latest = (jobs: readonly FuzzJob[]): FuzzJob => jobs.at(-1) ?? expect.unreachable();
const clusterState = (page: PageController) => page.first.store.getState();

async function openPanel(): Promise<PageController> {
  const { page, show } = await openViewTab();
  await show(<FuzzPanel />);
  return page;
}

async function finish(job: FuzzJob, result: FuzzProgress): Promise<void> {
  job.end({ is: 'done', result });
  await settle();
}

it('fuzzes the chosen target with the chosen faults, and shows the progress', async () => {
  const jobs = standInForJobs();
  const page = await openPanel();
  await user.selectOptions(screen.getByLabelText('Bug'), 'votes-blindly');
  await user.click(screen.getByLabelText('freezes'));
  await user.click(screen.getByLabelText('slow disks'));
  await click('Start the fuzz test');
  const faults = FAULT_CATEGORIES.filter((fault) => fault !== 'pauses' && fault !== 'disks');
  expect(latest(jobs).input).toEqual({ target: { bugs: ['votes-blindly'], faults }, seed: 1, budget: {} });

  const arms = [
    { arm: 'swarm', runs: 1100, events: 250_000, departed: 7 },
    { arm: 'slow', runs: 100, events: 750_000, departed: 0 },
  ] as const;
  latest(jobs).report({ ...clean, phase: 'searching', arms });
  await settle();
  expect(textsIn(document, 'h2')).toEqual(['Testing… 25 %']);
  expect(textsIn(document, 'dl > div').slice(1, 3)).toEqual(['runs1,200', 'events1,000,000']);
  expect(textsIn(document, 'tbody td')).toEqual(['25 %', '1,100', '7', '75 %', '100', '0']);
  expect(textsIn(document, 'tbody th')).toEqual([expect.stringMatching(/^Swarm short/), 'Slow nodes stalls and slow disks']);
  await click('Cancel');
  expect(textsIn(document, 'h2')).toEqual([expect.stringMatching(/^Cancelled.*1,200/)]);

  await click('Test again');
  expect(latest(jobs).input).toMatchObject({ target: { bugs: ['votes-blindly'], faults }, seed: 2 });
  expect(textsIn(document, 'code')).toEqual([`npx raft-playground hunt votes-blindly --faults ${faults.join()} --seed 2`]);
  await finish(latest(jobs), clean);
  expect(textsIn(document, 'p')).toContain('This isn’t a proof. Another fuzz test tries other runs.');

  const { seed: _seed, ...setup } = clusterState(page).setup;
  for (const [kind, target] of [
    ['This cluster', { setup, faults }],
    ['Plain Raft', { faults }],
  ] as const) {
    await click('Change');
    await click(kind, 'radio');
    await click('Start the fuzz test');
    expect(latest(jobs).input.target).toEqual(target);
    latest(jobs).end({ is: 'failed', error: 'No memory.' });
    await settle();
    expect(textsIn(document, 'header p, h2').slice(0, 2)).toEqual([kind, 'The fuzz test couldn’t continue: No memory.']);
  }
});

it('shows, plays, compares and exports a counterexample, and returns to the user’s run', async () => {
  const jobs = standInForJobs();
  const page = await openPanel();
  const ownSetup = clusterState(page).setup;
  await click('Start the fuzz test');
  const result = runJob('hunt', { ...latest(jobs).input, seed: 1, budget: { polish: 0 } });
  const { run, event, moments, scenario } = result.counterexample ?? expect.unreachable();
  await finish(latest(jobs), result);
  const shown = () => [clusterState(page).setup.cluster.bugs, clusterState(page).frame.eventCount];

  await user.click(screen.getByLabelText('How it happens').querySelector('button') ?? expect.unreachable());
  expect(shown()).toEqual([['clears-its-vote'], moments[0]?.event.id]);
  expect(textsIn(document, '[aria-current=true]')).toEqual([expect.stringMatching(/^1S/)]);
  await click('Without the mistake');
  expect([clusterState(page).title, clusterState(page).setup.cluster.bugs]).toEqual(['The same steps by the correct rules', []]);
  await click('With the mistake');
  expect(shown()).toEqual([['clears-its-vote'], event]);
  await click('Play it');
  expect([clusterState(page).frame.eventCount < event, page.store.getState().playing]).toEqual([true, true]);

  const copy = vi.spyOn(files, 'copyToClipboard').mockResolvedValue();
  const download = vi.spyOn(files, 'downloadScenario').mockReturnValue();
  for (const entry of ['Copy a link', 'Copy as a Playwright test', 'Download as a scenario']) {
    await click('Keep');
    await click(entry, 'menuitem');
  }
  const [link, test] = copy.mock.calls.map(([text]) => text as string);
  expect(readRunLink(new URL(link ?? '').hash).run.setup.cluster).toEqual(run.cluster);
  expect(test).toMatch(/test\('Found: One Vote'/);
  const [json = '', name] = download.mock.lastCall ?? [];
  expect([JSON.parse(json), name]).toEqual([expect.objectContaining({ steps: scenario.steps }), 'found-one-vote.raft.json']);

  await click('Compare both');
  expect([shown()[0], page.store.getState().second?.store.getState().setup.cluster.bugs]).toEqual([['clears-its-vote'], []]);
  page.endComparison();
  await settle();
  await click('Back to my run');
  expect(clusterState(page).setup).toEqual(ownSetup);
});

function EditorWithFuzzer() {
  const column = useEditorState((state) => state.column);
  return (
    <>
      <UserCodeEditor />
      <TestsStatus />
      <BackgroundFuzzStatus />
      {column === 'found' && <CounterexampleColumn />}
    </>
  );
}

it('finds a mistake in the editor’s code in the background, keeps it as a test, and says when it is fixed', async () => {
  const regressionTests: string[][] = [];
  const jobs = standInForJobs({
    judge: ({ kept = [] }) => {
      regressionTests.push(kept.map(({ name }) => name));
      return { ...ONE_TEST_PASSES, verdicts: kept.map(({ name }) => ({ test: 'kept', name, status: 'passed', finding: null })) };
    },
  });
  const { page, show } = await openViewTab();
  await settleAfter(openEditor(page));
  await show(<EditorWithFuzzer />);
  const status = (): string => screen.getByTestId('hunt-status').textContent;
  const column = (): string => screen.getByTestId('found').textContent;
  await drawFramesUntil(() => jobs.length === 1);
  await finish(latest(jobs), clean);
  expect(status()).toBe('1,200 runs in the background: no failureKeep looking');
  await click('Keep looking');
  latest(jobs).report({ ...clean, phase: 'searching', runs: 34 });
  await settle();
  expect([status(), latest(jobs).input.seed]).toEqual(['1,234 runs in the background: no failure', 2]);

  await editCode('term <= node', 'term < node');
  await drawFramesUntil(() => jobs.length === 3);
  expect(latest(jobs).input).toMatchObject({ target: { code: { text: readCode() } }, seed: 1, clean: WHOLE_RAFT });
  await finish(latest(jobs), runJob('hunt', { ...latest(jobs).input, budget: { polish: 0 } }));
  await click('Found in the background: One Vote');
  expect(clusterState(page).title).toBe('Found: One Vote');
  expect(column()).toMatch(/S1 voted twice in term 1Your line 36 did it\..*1S1 votes for S3 in term 1\. Line 732S1 hears S2.*Line 36/);
  expect(column()).toContain('Random run 1 failed after 13 events.');
  expect(screen.getByLabelText('The step on show').textContent).toBe('The lines involved1before2the mistake');

  await click('Keep as a test');
  expect(regressionTests.at(-1)).toEqual(['Regression: S1 voted twice in term 1']);
  await click('Kept as a test');
  expect(regressionTests.at(-1)).toEqual([]);

  await editCode('§5.1', '§5.1, edited');
  expect(column()).toContain('It still fails after your change.');
  await editCode('term < node', 'term <= node');
  expect(column()).toMatch(/FixedWith your change, the same 4 steps pass\.Before the change: S1 voted twice in term 1\./);
  await click('Keep as a test');
  await click('Back to my run');
  expect(screen.queryByTestId('found')).toBeNull();
  expect(clusterState(page).setup.cluster).toMatchObject({ nodes: { length: 5 }, code: { text: readCode() } });

  await show(<TestsColumn />);
  await click(/Regression tests/);
  await click('Remove this test');
  expect(regressionTests.at(-1)).toEqual([]);
});

/** Opens the editor with a Raft that has a message storm, and shows that storm as the background fuzzer's counterexample. */
async function openStorm(): Promise<{ jobs: readonly FuzzJob[]; replaceCode: (text: string) => Promise<void> }> {
  const jobs = standInForJobs({ judge: () => ONE_TEST_PASSES });
  const { page, show } = await openViewTab();
  await settleAfter(openEditor(page));
  await show(<EditorWithFuzzer />);
  const replaceCode = async (text: string): Promise<void> => {
    await editCode(readCode(), text);
    await drawFramesUntil(() => jobs.at(-1)?.input.target.code?.text === text);
  };
  await replaceCode(STORMY_RAFT);
  await finish(latest(jobs), { ...clean, counterexample: findStorm() });
  await click('Found in the background: No progress');
  return { jobs, replaceCode };
}

function findStorm(run = 1): FuzzCounterexample {
  const found = runJob('findAgain', { kept: STORM, origin: { run, events: 1 }, code: { text: STORMY_RAFT }, clean: null });
  return found === null || found === 'unknown' ? expect.unreachable() : found;
}

onlyInFullTier(it)('doesn’t call a timed counterexample fixed just because its steps pass', async () => {
  const { jobs, replaceCode } = await openStorm();
  await replaceCode(RETIMED_STORMY_RAFT);
  const column = screen.getByTestId('found');
  expect(textsIn(column, 'h2')).toEqual(['These steps pass now']);
  expect(column.textContent).toContain('may only have changed its timing');

  // A counterexample need not have any key moments.
  await finish(latest(jobs), { ...clean, counterexample: { ...findStorm(2), moments: [] } });
  await click('Next failure: No progress');
  expect(textsIn(column, 'h2')).toEqual(['The nodes exchange messages without end']);
});

onlyInFullTier(it)('explains a harmless violation on the stage beside steps that pass', async () => {
  const { replaceCode } = await openStorm();
  await replaceCode(SNAPSHOT_RAFT_SOURCE);
  expect(screen.getByTestId('found').textContent).not.toContain('violated');
  await replaceCode(SNAPSHOT_RAFT_SOURCE.replace('function sendEntries(node, peer) {\n', '$&  node.matchIndex[peer] = 0;\n'));
  expect(screen.getByTestId('found').textContent).toMatch(/steps pass\..*Monotone State is violated in this run, but .* isn’t a failure/);
});
