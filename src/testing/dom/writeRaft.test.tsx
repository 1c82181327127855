/** DOM tests of the course "Write Raft" that render one view at a time: its documents, its column and its ending. */
import { screen } from '@testing-library/dom';
import type { ReactNode } from 'react';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { courseSteps } from '../../grader/course/courseSteps.ts';
import { splitDeclarations } from '../../grader/course/declarations.ts';
import { coursePartStarterSource } from '../../grader/course/stepSources.ts';
import type { CodeGradeResult, GradeRequest } from '../../grader/testVerdict.ts';
import { editorWords } from '../../i18n/en/editorWords.ts';
import { writeRaftCourseWords } from '../../i18n/en/writeRaftWords.ts';
import type { PageController } from '../../session/contract/page.ts';
import { writeCodeTaskLink } from '../../session/homework/codeHomework.ts';
import { readRunLink } from '../../session/links/link.ts';
import * as jobs from '../../session/sandbox/jobs.ts';
import { MANUAL_SAVE_SNAPSHOT_RAFT_SOURCE as FULL_RAFT, SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { EditorNotices, SwitchCodeNowMenu } from '../../ui/features/editor/CodeStatus.tsx';
import { CourseEndingColumn } from '../../ui/features/editor/CourseEnding.tsx';
import { HomeworkColumn } from '../../ui/features/editor/HomeworkColumn.tsx';
import { CourseStepColumn } from '../../ui/features/editor/TaskColumn.tsx';
import { TestsStatus } from '../../ui/features/editor/TestList.tsx';
import { syntaxHighlightLine } from '../../ui/features/editor/editorSetup.ts';
import { editorStore } from '../../ui/state/editor/editorStore.ts';
import { editorSyncStore } from '../../ui/state/editor/editorSync.ts';
import { findCourseExercise, saveExerciseProgress } from '../../ui/state/editor/exercises.ts';
import { copyToMyRaft, linkToSource, leaveEditor, openEditor } from '../../ui/state/editor/openEditor.ts';
import { openExercise, showExerciseSolution } from '../../ui/state/editor/openExercise.ts';
import { getSavedCodeDocument, MY_RAFT_DOCUMENT_NAME } from '../../ui/state/editor/savedSources.ts';
import { onlyInFullTier } from '../sweep.ts';
import { standInForJobs } from './support/sandboxJobs.ts';
import { openViewTab, type ViewTab } from './support/singleView.tsx';
import { settle, settleAfter } from './support/page.tsx';

/** Stands in for the grader, which has its own tests. Code passes unless it contains the word "wrong". */
function grade({ code: { text }, quick }: GradeRequest): CodeGradeResult {
  const verdicts = [
    { test: 'standsOnTimeout', status: text.includes('wrong') ? 'failed' : 'passed', finding: null },
    { test: 'SnapshotBasic', status: text.includes('onSnapshot') ? 'passed' : 'skipped', finding: null },
  ] as const;
  return { verdicts: verdicts.slice(0, quick === true ? 1 : 2), worst: null, randomRuns: 0, cleanRuns: 0 };
}

let page: PageController;
let show: ViewTab['show'];

beforeEach(async () => {
  standInForJobs({ judge: grade });
  ({ page, show } = await openViewTab());
});

const textOf = async (view: ReactNode): Promise<string> => (await show(view)).textContent;
const openDocument = () => editorStore.getState().open ?? expect.unreachable();
const type = (text: string): void => openDocument().kept.replace(text, 'version');

async function open(id: string): Promise<void> {
  expect(await settleAfter(openExercise(page, id))).toBe(true);
}

it('invites to the exercises until the first edit, and opens the first rule without a warning or its answer', async () => {
  const notices = (): Promise<string> => textOf(<EditorNotices open={openDocument()} />);
  await settleAfter(openEditor(page));
  expect(await notices()).toMatch(/Try to break it.*Start with one rule.*Write it step by step/);
  type(`${WHOLE_RAFT}// Mine.\n`);
  expect(await notices()).not.toContain('Try to break it');
  await settle();

  await open('rule');
  expect([openDocument().place, editorSyncStore.getState().checked?.runs]).toEqual(['rule/quorumSize', true]);
  expect(editorSyncStore.getState().checked?.slips).not.toContainEqual(expect.objectContaining({ kind: 'noHandlers' }));
  expect(page.first.store.getState().frame.hidesConclusions).toBe(true);
  showExerciseSolution(findCourseExercise('rule/quorumSize') ?? expect.unreachable());
  await settle();
  expect(page.first.store.getState().frame.hidesConclusions).toBe(false);

  saveExerciseProgress('stand', { done: true });
  await open('course');
  expect(openDocument().place).toBe('count');
  const links = (await show(<CourseStepColumn />)).querySelectorAll('button > code');
  expect([...links].map(({ textContent }) => textContent)).toEqual(['onRequestVoteReply', 'isMajority']);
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
    return textOf(<HomeworkColumn />);
  };
  const { earlierCode, copyEarlierCode } = writeRaftCourseWords.homework;
  expect(await columnOf('First', 'vote')).not.toContain(copyEarlierCode);
  type(`${openDocument().start}// Mine.\n`);
  expect(await columnOf('Another part', 'stand')).not.toContain(copyEarlierCode);
  expect(await columnOf('Second', 'vote')).toContain(earlierCode('First'));
  expect(await columnOf('Third', 'vote')).toContain(earlierCode('First'));
  type(`${openDocument().start}// New.\n`);
  expect(await textOf(<HomeworkColumn />)).not.toContain(copyEarlierCode);
});

describe('with functions that aren’t adapted to snapshots', () => {
  const commit = `${splitDeclarations(WHOLE_RAFT)['commit']}`.replace('+= 1', '+= 1 /* Mine. */');
  beforeEach(() => saveExerciseProgress('apply', { done: true, written: { commit } }));

  it('keeps them in a later step about snapshots, and says where to adapt them', async () => {
    await open('install');
    expect(editorStore.getState().text).toContain(commit);
    expect(await textOf(<CourseStepColumn />)).toMatch(/tests will fail: commit\..*Go to part 7, step 1/);
  });

  it('doesn’t change code that was already saved for a snapshot step', async () => {
    const start = coursePartStarterSource('snapshots');
    saveExerciseProgress('snapshots', { start });
    getSavedCodeDocument('step/snapshots', start).replace(SNAPSHOT_RAFT_SOURCE, 'version');
    await open('snapshots');
    expect(editorStore.getState().text).toBe(SNAPSHOT_RAFT_SOURCE);
    expect(await textOf(<CourseStepColumn />)).not.toContain('tests will fail');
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
    const text = await textOf(<CourseEndingColumn />);
    const sentences = { ...words.headlines, savedForYou: words.savedForYou, noSnapshots: words.noSnapshots };
    return Object.entries(sentences).flatMap(([key, sentence]) => (text.includes(sentence) ? [key] : []));
  };
  const claimsAbout = async (text: string): Promise<string[]> => {
    type(text);
    await settle();
    return claims();
  };

  it('claims only what the code in the editor passes', async () => {
    await open('hold-out');
    expect(await claimsAbout(SNAPSHOT_RAFT_SOURCE)).toEqual(['partial', 'savedForYou']);
    expect(await claimsAbout(`${WHOLE_RAFT}export const savesByHand = true;`)).toEqual(['partial', 'noSnapshots']);
    expect(await textOf(<CourseStepColumn />)).toContain(words.noSnapshots);
    expect(await claimsAbout(FULL_RAFT)).toEqual(['complete']);
    type(`${FULL_RAFT}// wrong`);
    expect(await claims()).toEqual(['testing']);
    await settle();
    expect(await claims()).toEqual(['failing']);
    expect(await claimsAbout(`${FULL_RAFT}(`)).toEqual(['failing']);
  });

  it('counts the steps that were skipped', async () => {
    await open('hold-out');
    for (const { id } of courseSteps) if (id !== 'terms') saveExerciseProgress(id, { written: {} });
    expect(await textOf(<CourseEndingColumn />)).toMatch(/You skipped 1 step .*Go to part 2, step 2/);
    saveExerciseProgress('terms', { written: {} });
    expect(await textOf(<CourseEndingColumn />)).not.toContain('You skipped');
  });

  it('links to the code, and plays with it without losing the user’s own Raft', async () => {
    expect(readRunLink(linkToSource(FULL_RAFT)).run.setup.cluster.code).toEqual({ text: FULL_RAFT });
    getSavedCodeDocument('mine', WHOLE_RAFT).replace(SNAPSHOT_RAFT_SOURCE, 'file');
    await open('hold-out');
    type(FULL_RAFT);
    const notify = vi.spyOn(page, 'notify');
    await settleAfter(copyToMyRaft(page));
    expect([openDocument().name, page.first.store.getState().setup.cluster.code?.text]).toEqual(['mine', FULL_RAFT]);
    notify.mock.lastCall?.[2]?.run();
    expect(editorStore.getState().text).toBe(SNAPSHOT_RAFT_SOURCE);
  });
});

onlyInFullTier(it)('keeps the results of the long tests for the same code in the user’s own Raft', async () => {
  await open('hold-out');
  type(`${FULL_RAFT}// Tested.`);
  await settle();
  await settleAfter(copyToMyRaft(page));
  expect(await textOf(<TestsStatus />)).toBe('All 2 tests pass.');
  type(`${FULL_RAFT}// Changed.`);
  await settle();
  expect(await textOf(<TestsStatus />)).toContain(writeRaftCourseWords.testList.longNotRun);
});

onlyInFullTier(it)('offers to undo the solution until the next edit, also after a visit to another step', async () => {
  const { undoSolution } = writeRaftCourseWords.column;
  await open('send');
  showExerciseSolution(findCourseExercise('send') ?? expect.unreachable());
  await open('append');
  expect(await textOf(<CourseStepColumn />)).not.toContain(undoSolution);
  await open('send');
  expect(await textOf(<CourseStepColumn />)).toContain(undoSolution);
  type(`${editorStore.getState().text}// Mine.`);
  expect(await textOf(<CourseStepColumn />)).not.toContain(undoSolution);
});

it('says why a step passes before any edit', async () => {
  await open('repair');
  expect(await textOf(<CourseStepColumn />)).toContain('already passes');
  type(`${editorStore.getState().text}// Mine.`);
  await settle();
  expect(await textOf(<CourseStepColumn />)).not.toContain('already passes');
});

onlyInFullTier(it)('offers no rolling upgrade in an exercise', async () => {
  await open('vote');
  showExerciseSolution(findCourseExercise('vote') ?? expect.unreachable());
  await settle();
  expect(await textOf(<SwitchCodeNowMenu />)).toBe('');
  expect(screen.queryByRole('button')).toBeNull();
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
  expect(await settleAfter(openEditor(page))).toBe(false);
  expect(page.first.store.getState().setup.cluster.code).toBeUndefined();
});

it('ends in the editor if that is opened again before Leave has finished', async () => {
  await settleAfter(openEditor(page));
  page.pause();
  await settle();
  await settleAfter(Promise.all([leaveEditor(page), openEditor(page)]));
  page.pause();
  await settle();
  expect(page.first.store.getState().setup.cluster.code).toBeDefined();
});
