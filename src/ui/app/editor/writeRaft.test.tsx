/** Tests the course "Write Raft" in a page whose engine and sandbox run on this thread: its documents, its column and its ending. */
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runToCompletion } from '../../../base/resumable.ts';
import { courseSteps } from '../../../grader/course/courseSteps.ts';
import { splitDeclarations } from '../../../grader/course/declarations.ts';
import { coursePartStarterSource } from '../../../grader/course/stepSources.ts';
import type { CodeGradeResult, GradeRequest } from '../../../grader/testVerdict.ts';
import { editorWords } from '../../../i18n/en/editorWords.ts';
import { writeRaftCourseWords } from '../../../i18n/en/writeRaftWords.ts';
import { minimalFailureReasonFormatter } from '../../../scenarios/decodedScenario.ts';
import { writeCodeTaskLink } from '../../../session/homework/codeHomework.ts';
import { readRunLink } from '../../../session/links/link.ts';
import * as jobs from '../../../session/sandbox/jobs.ts';
import { sandboxJobsByName, type SandboxJob } from '../../../session/sandbox/jobTable.ts';
import { MANUAL_SAVE_SNAPSHOT_RAFT_SOURCE as FULL_RAFT, SNAPSHOT_RAFT_SOURCE } from '../../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../../userCode/sources/wholeRaft.ts';
import { EditorNotices, SwitchCodeNowMenu } from '../../features/editor/CodeStatus.tsx';
import { CourseEndingColumn } from '../../features/editor/CourseEnding.tsx';
import { HomeworkColumn } from '../../features/editor/HomeworkColumn.tsx';
import { CourseStepColumn } from '../../features/editor/TaskColumn.tsx';
import { TestsStatus } from '../../features/editor/TestList.tsx';
import { syntaxHighlightLine } from '../../features/editor/editorSetup.ts';
import { browserHistoryWriter } from '../../state/address/historyWriter.ts';
import { editorStore } from '../../state/editor/editorStore.ts';
import { editorSyncStore } from '../../state/editor/editorSync.ts';
import { findCourseExercise, saveExerciseProgress } from '../../state/editor/exercises.ts';
import { copyToMyRaft, linkToSource, leaveEditor, openEditor } from '../../state/editor/openEditor.ts';
import { openExercise, showExerciseSolution } from '../../state/editor/openExercise.ts';
import { getSavedCodeDocument, MY_RAFT_DOCUMENT_NAME } from '../../state/editor/savedSources.ts';
import { createRenderedPage, stubBrowserGlobals } from '../renderedPage.testkit.tsx';
import { onlyInFullTier } from '../../../testing/sweep.ts';

// The editor's stores keep their subscribers for good, so this file shares its modules with no other.
vi.hoisted(() => vi.resetModules());
afterAll(() => void vi.resetModules());

// A server renders each store's initial state. These tests need the current one.
vi.mock('react', async (original) => {
  const react = await original<typeof import('react') & { default: object }>();
  const current = { useSyncExternalStore: <T,>(_: unknown, read: () => T): T => read() };
  Object.assign(react.default, current);
  return { ...react, ...current };
});

const { page, html } = createRenderedPage();

/** Stands in for the grader, which has its own tests. Code passes unless it contains the word "wrong". */
function grade({ code: { text }, quick }: GradeRequest): CodeGradeResult {
  const verdicts = [
    { test: 'standsOnTimeout', status: text.includes('wrong') ? 'failed' : 'passed', finding: null },
    { test: 'SnapshotBasic', status: text.includes('onSnapshot') ? 'passed' : 'skipped', finding: null },
  ] as const;
  return { verdicts: verdicts.slice(0, quick === true ? 1 : 2), worst: null, randomRuns: 0, cleanRuns: 0 };
}

const idle = (): Promise<void> => vi.waitFor(() => expect(page.store.getState().pending).toBe(0), { timeout: 120_000 });

beforeEach(() => {
  stubBrowserGlobals();
  vi.spyOn(browserHistoryWriter, 'replaceHash').mockReturnValue();
  vi.spyOn(jobs, 'startJob').mockImplementation((job, input) => {
    const result =
      job === 'judge'
        ? grade(input as GradeRequest)
        : runToCompletion((sandboxJobsByName[job] as SandboxJob)(input as never, () => 0, minimalFailureReasonFormatter));
    return Promise.resolve({ is: 'done', result: result as never });
  });
});

afterEach(async () => {
  await idle();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const openDocument = () => editorStore.getState().open ?? expect.unreachable();
const type = (text: string): void => openDocument().kept.replace(text, 'version');

async function open(id: string): Promise<void> {
  expect(await openExercise(page, id)).toBe(true);
  await idle();
}

it('invites to the exercises until the first edit, and opens the first rule without a warning or its answer', async () => {
  const notices = (): Promise<string> => html(<EditorNotices open={openDocument()} />);
  await openEditor(page);
  expect(await notices()).toMatch(/Try to break it.*Start with one rule.*Write it step by step/);
  type(`${WHOLE_RAFT}// Mine.\n`);
  expect(await notices()).not.toContain('Try to break it');
  await idle();

  await openExercise(page, 'rule');
  await idle();
  expect([openDocument().place, editorSyncStore.getState().checked?.runs]).toEqual(['rule/quorumSize', true]);
  expect(editorSyncStore.getState().checked?.slips).not.toContainEqual(expect.objectContaining({ kind: 'noHandlers' }));
  expect(page.first.store.getState().frame.hidesConclusions).toBe(true);
  showExerciseSolution(findCourseExercise('rule/quorumSize') ?? expect.unreachable());
  await idle();
  expect(page.first.store.getState().frame.hidesConclusions).toBe(false);

  saveExerciseProgress('stand', { done: true });
  await openExercise(page, 'course');
  expect(openDocument().place).toBe('count');
  expect(await html(<CourseStepColumn />)).toMatch(/<button[^>]*><code>onRequestVoteReply<.*<button[^>]*><code>isMajority</);
});

it('gives every document its own file name', async () => {
  const names = [editorWords.file, editorWords.homeworkFile, editorWords.answerFile, ...courseSteps.map(editorWords.stepFile)];
  expect(new Set(names).size).toBe(names.length);
  await open('count');
  expect(openDocument().file).toBe('part1-step2.js');
  await open(writeCodeTaskLink({ title: 'Task', text: '', stage: 'vote' }).slice(1));
  expect(openDocument().file).toBe(editorWords.homeworkFile);
});

onlyInFullTier(it)('offers a student’s earlier code in a reworded task, until they write something there', async () => {
  const columnOf = async (title: string, stage: 'vote' | 'stand'): Promise<string> => {
    await open(writeCodeTaskLink({ title, text: '', stage }).slice(1));
    return html(<HomeworkColumn />);
  };
  const { earlierCode, copyEarlierCode } = writeRaftCourseWords.homework;
  expect(await columnOf('First', 'vote')).not.toContain(copyEarlierCode);
  type(`${openDocument().start}// Mine.\n`);
  expect(await columnOf('Another part', 'stand')).not.toContain(copyEarlierCode);
  expect(await columnOf('Second', 'vote')).toContain(earlierCode('First'));
  expect(await columnOf('Third', 'vote')).toContain(earlierCode('First'));
  type(`${openDocument().start}// New.\n`);
  expect(await html(<HomeworkColumn />)).not.toContain(copyEarlierCode);
});

describe('with functions that aren’t adapted to snapshots', () => {
  const commit = `${splitDeclarations(WHOLE_RAFT)['commit']}`.replace('+= 1', '+= 1 /* Mine. */');
  beforeEach(() => saveExerciseProgress('apply', { done: true, written: { commit } }));

  it('keeps them in a later step about snapshots, and says where to adapt them', async () => {
    await open('install');
    expect(editorStore.getState().text).toContain(commit);
    expect(await html(<CourseStepColumn />)).toMatch(/tests will fail: commit\..*Go to part 7, step 1/);
  });

  it('doesn’t change code that was already saved for a snapshot step', async () => {
    const start = coursePartStarterSource('snapshots');
    saveExerciseProgress('snapshots', { start });
    getSavedCodeDocument('step/snapshots', start).replace(SNAPSHOT_RAFT_SOURCE, 'version');
    await open('snapshots');
    expect(editorStore.getState().text).toBe(SNAPSHOT_RAFT_SOURCE);
    expect(await html(<CourseStepColumn />)).not.toContain('tests will fail');
  });
});

it.each([
  ['first', 'second'],
  ['adapted', 'adapted'],
])('after a second version in an early step, the %s one in the step about offsets leads to the %s', async (inOffsets, expected) => {
  const version = (mark: string): string => `${splitDeclarations(WHOLE_RAFT)['commit']}`.replace('+= 1', `+= 1 /* ${mark} */`);
  saveExerciseProgress('offsets', { done: true, start: version('first'), written: { commit: version(inOffsets) } });
  saveExerciseProgress('apply', { done: true, written: { commit: version('second') } });
  await open('install');
  expect(editorStore.getState().text).toContain(version(expected));
});

describe('the ending', () => {
  const words = writeRaftCourseWords.ending;
  const claims = async (): Promise<string[]> => {
    const markup = await html(<CourseEndingColumn />);
    const sentences = { ...words.headlines, savedForYou: words.savedForYou, noSnapshots: words.noSnapshots };
    return Object.entries(sentences).flatMap(([key, sentence]) => (markup.includes(sentence) ? [key] : []));
  };
  const claimsAbout = async (text: string): Promise<string[]> => {
    type(text);
    await idle();
    return claims();
  };

  it('claims only what the code in the editor passes', async () => {
    await open('hold-out');
    expect(await claimsAbout(SNAPSHOT_RAFT_SOURCE)).toEqual(['partial', 'savedForYou']);
    expect(await claimsAbout(`${WHOLE_RAFT}export const savesByHand = true;`)).toEqual(['partial', 'noSnapshots']);
    expect(await html(<CourseStepColumn />)).toContain(words.noSnapshots);
    expect(await claimsAbout(FULL_RAFT)).toEqual(['complete']);
    type(`${FULL_RAFT}// wrong`);
    expect(await claims()).toEqual(['testing']);
    await idle();
    expect(await claims()).toEqual(['failing']);
    expect(await claimsAbout(`${FULL_RAFT}(`)).toEqual(['failing']);
  });

  it('counts the steps that were skipped', async () => {
    await open('hold-out');
    for (const { id } of courseSteps) if (id !== 'terms') saveExerciseProgress(id, { written: {} });
    expect(await html(<CourseEndingColumn />)).toMatch(/You skipped 1 step .*Go to part 2, step 2/);
    saveExerciseProgress('terms', { written: {} });
    expect(await html(<CourseEndingColumn />)).not.toContain('You skipped');
  });

  it('links to the code, and plays with it without losing the user’s own Raft', async () => {
    expect(readRunLink(linkToSource(FULL_RAFT)).run.setup.cluster.code).toEqual({ text: FULL_RAFT });
    getSavedCodeDocument('mine', WHOLE_RAFT).replace(SNAPSHOT_RAFT_SOURCE, 'file');
    await open('hold-out');
    type(FULL_RAFT);
    const notify = vi.spyOn(page, 'notify');
    await copyToMyRaft(page);
    expect([openDocument().name, page.first.store.getState().setup.cluster.code?.text]).toEqual(['mine', FULL_RAFT]);
    notify.mock.lastCall?.[2]?.run();
    expect(editorStore.getState().text).toBe(SNAPSHOT_RAFT_SOURCE);
  });
});

onlyInFullTier(it)('keeps the results of the long tests for the same code in the user’s own Raft', async () => {
  await open('hold-out');
  type(`${FULL_RAFT}// Tested.`);
  await idle();
  await copyToMyRaft(page);
  await idle();
  expect(await html(<TestsStatus />)).toContain('>All 2 tests pass.<');
  type(`${FULL_RAFT}// Changed.`);
  await idle();
  expect(await html(<TestsStatus />)).toContain(writeRaftCourseWords.testList.longNotRun);
});

onlyInFullTier(it)('offers to undo the solution until the next edit, also after a visit to another step', async () => {
  const { undoSolution } = writeRaftCourseWords.column;
  await open('send');
  showExerciseSolution(findCourseExercise('send') ?? expect.unreachable());
  await open('append');
  expect(await html(<CourseStepColumn />)).not.toContain(undoSolution);
  await open('send');
  expect(await html(<CourseStepColumn />)).toContain(undoSolution);
  type(`${editorStore.getState().text}// Mine.`);
  expect(await html(<CourseStepColumn />)).not.toContain(undoSolution);
});

it('says why a step passes before any edit', async () => {
  await open('repair');
  expect(await html(<CourseStepColumn />)).toContain('already passes');
  type(`${editorStore.getState().text}// Mine.`);
  await idle();
  expect(await html(<CourseStepColumn />)).not.toContain('already passes');
});

onlyInFullTier(it)('offers no rolling upgrade in an exercise', async () => {
  await open('vote');
  showExerciseSolution(findCourseExercise('vote') ?? expect.unreachable());
  await idle();
  expect(await html(<SwitchCodeNowMenu />)).toBe('');
});

it('colours keywords, function names and literals', () => {
  const tokens = syntaxHighlightLine("if (ok === true) node.send(null, 'x', f(1));").filter(({ look }) => look !== '');
  expect(tokens.map(({ text, look }) => `${text} ${look.slice(3)}`).join(', ')).toBe(
    "if keyword, true literal, send function, null literal, 'x' literal, f function, 1 literal",
  );
});

it('says where a mistake comes from even if nobody reported it', () => {
  expect(writeRaftCourseWords.rule.source({ system: 'raftos' })).not.toBe('');
});

it('stays out of the editor if the user leaves while their edited Raft is being checked', async () => {
  await open('vote');
  getSavedCodeDocument(MY_RAFT_DOCUMENT_NAME, WHOLE_RAFT).replace(`${WHOLE_RAFT}// Edited.\n`, 'version');
  vi.mocked(jobs.startJob).mockImplementationOnce(async (job, input) => {
    await leaveEditor(page);
    return jobs.startJob(job, input);
  });
  expect(await openEditor(page)).toBe(false);
  expect(page.first.store.getState().setup.cluster.code).toBeUndefined();
});

it('ends in the editor if that is opened again before Leave has finished', async () => {
  await openEditor(page);
  page.pause();
  await idle();
  await Promise.all([leaveEditor(page), openEditor(page)]);
  page.pause();
  await idle();
  expect(page.first.store.getState().setup.cluster.code).toBeDefined();
});
