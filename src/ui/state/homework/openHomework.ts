// The page's homework state. It opens tasks and answers as runs, grades pasted answers, and holds the draft of the task that a
// teacher is writing.

import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { AnswerFile, AnswerInput } from '../../../session/homework/answerFiles.ts';
import { readAnswerFile } from '../../../session/homework/readAnswerFile.ts';
import { type GradedClassSubmissions, gradeClassSubmissions } from '../../../session/homework/batch.ts';
import {
  startingRunForStudent,
  truncateRunAtCursor,
  answerToSavedRun,
  taskToSavedRun,
  type HomeworkStartingRun,
} from '../../../session/homework/taskStart.ts';
import type { ClassCodeAnswers } from '../../../session/homework/codeBatch.ts';
import { parseSavedAnswers, serializeAnswers } from '../../../session/homework/savedAnswers.ts';
import { gradeRunAnswer } from '../../../session/homework/gradeRunAnswer.ts';
import {
  type StudentActionKind,
  studentActionKinds,
  type HomeworkRun,
  type HomeworkTask,
  type TaskGoal,
} from '../../../session/homework/task.ts';
import { readAnswerLink, readTaskLink, writeTaskLink } from '../../../session/homework/taskLinks.ts';
import { isJunkFile } from '../../../session/importedLogs/archives.ts';
import { LinkError } from '../../../session/links/linkContents.ts';
import { nodeIdsAfterCommands } from '../../../session/links/version1.ts';
import { errorToFailure } from '../../../session/page/channel/engineClient.ts';
import { createLocalStorageItem } from '../../../session/page/storage/deviceStorage.ts';
import type { HomeworkWords } from '../../../i18n/catalogue.ts';
import { runLinkContentsOf } from '../address/shareLinks.ts';
import { loadWords } from '../language.tsx';
import { showOverlayPage } from '../mode.ts';
import { navigate } from '../navigation.ts';
import { returnFromPreview, returnToFreePlay } from '../runPreview.ts';
import { createDraftStore } from './draftStore.ts';
import { normalizeTypedNumbers } from '../../../base/typedNumbers.ts';

/** Opens a task at its start for the student `name`, which is null if they haven't entered one yet. */
export function openHomeworkTask(page: PageController, link: string, name: string | null): Promise<boolean> {
  return open(page, () => taskToSavedRun(readTaskLink(link), link, name));
}

export function openHomeworkAnswer(page: PageController, link: string): Promise<boolean> {
  return open(page, () => {
    const answer = readAnswerLink(link);
    return answerToSavedRun(answer, writeTaskLink(answer.task), link);
  });
}

export function openSavedAttempt(page: PageController, run: SavedRun): Promise<boolean> {
  return open(page, () => run);
}

/** Leaves a student's answer for the table of all answers. The teacher's own run reopens behind it, for *Back to your run*. */
export async function returnToAnswers(page: PageController): Promise<void> {
  await navigate(page, async (isCurrent) => {
    const isCode = page.first.store.getState().setup.cluster.code !== undefined;
    if (!(isCode && (await returnFromPreview(page, 'editor')))) await returnToFreePlay(page);
    if (isCurrent()) showOverlayPage('homework');
  });
}

async function open(page: PageController, make: () => SavedRun | null): Promise<boolean> {
  const { share: words } = await loadWords('asked');
  try {
    const run = make();
    const failure = run === null ? null : await page.openSavedRun(run);
    if (run !== null && failure === null) return true;
    page.notify('bad', failure === null ? (await loadWords('teaching')).homework.noTask : words.notOpened(failure));
  } catch (error) {
    if (!(error instanceof LinkError)) throw error;
    page.notify('bad', words.trouble(error.reason));
  }
  return false;
}

/** Returns the current run up to the playback position, without any undone actions. Null if no run is open yet. */
export function currentHomeworkRun(page: PageController): HomeworkRun | null {
  if (page.toSavedRun() === null) return null;
  return truncateRunAtCursor(
    runLinkContentsOf(page, { branches: false, moment: true, view: false }),
    page.first.store.getState().frame.moment.commands,
  );
}

/** Returns this page's URL with its hash replaced. */
export function pageUrlWithHash(hash: string): string {
  const [base = ''] = location.href.split('#');
  return base + hash;
}

/** The homework answers that the teacher most recently pasted and graded. They are kept while the teacher views one of them. */
export interface PastedStudentAnswers {
  readonly input: AnswerInput;
  /** The grades. Null if nothing has been graded yet, or new answers are being pasted. */
  readonly batch: GradedClassSubmissions | null;
  /** Replaces `batch` if the answers are code. */
  readonly codeBatch: ClassCodeAnswers | null;
  /** How long grading took, in real ms. */
  readonly tookMs: number;
  /** Null unless grading is in progress. */
  readonly progress: { readonly done: number; readonly of: number } | null;
}

/** Grading yields to the browser after this many real ms. */
const TIME_SLICE_MS = 30;

export const pastedAnswersStore = createStore<PastedStudentAnswers>(() => ({
  input: '',
  batch: null,
  codeBatch: null,
  tookMs: 0,
  progress: null,
}));

/** Returns the pasted answers. After a reload, the first view that asks for them restores them. */
export function usePastedAnswers(): PastedStudentAnswers {
  useEffect(() => void restoreSavedAnswers(), []);
  return useStore(pastedAnswersStore);
}

/**
 * Storage for a class's answers of either kind. Only code has saved grades (see classGrading.ts), because runs are quick to grade
 * again.
 */
export const answersStorage = { text: createLocalStorageItem('codeAnswers'), grades: createLocalStorageItem('codeGrades') };

async function readCodeAnswers(input: AnswerInput): Promise<ClassCodeAnswers | null> {
  if (!/v\d+\.[wc]\./.test(serializeAnswers(input))) return null;
  const [{ parseClassCodeAnswers }, { withSavedGrades }] = await Promise.all([
    import('../../../session/homework/codeBatch.ts'),
    import('../../../session/homework/savedGrades.ts'),
  ]);
  const batch = parseClassCodeAnswers(input, null);
  return batch && withSavedGrades(answersStorage.grades, batch);
}

/**
 * Restores the students' submissions and grades last saved on this device, unless the user has already pasted other
 * submissions. It runs no code.
 */
async function restoreSavedAnswers(): Promise<void> {
  if (pastedAnswersStore.getState().input !== '') return;
  const input = parseSavedAnswers(answersStorage.text.read() ?? '');
  if (input === '') return;
  const codeBatch = await readCodeAnswers(input);
  if (pastedAnswersStore.getState().input === '') await showAnswers(input, codeBatch);
}

/** Returns the teacher's grading page to its form, and deletes the class's homework answers and grades from this device. */
export function clearSavedAnswers(): void {
  answersStorage.text.write('');
  answersStorage.grades.write('');
  pastedAnswersStore.setState({ batch: null, codeBatch: null });
}

/**
 * Grades the students' homework answers that the teacher has pasted, against the task found in the text. Answers that consist
 * of code are only listed here; `gradeCodeAnswers` runs them.
 */
export async function gradePastedAnswers(input: AnswerInput): Promise<void> {
  await showAnswers(input, await readCodeAnswers(input));
}

/** Reads the files that the teacher has chosen or dropped, and grades them like pasted answers. */
export async function gradeAnswerFiles(page: PageController, files: readonly File[]): Promise<void> {
  const input: AnswerFile[] = [];
  for (const file of files.filter(({ name }) => !isJunkFile(name))) {
    try {
      input.push(readAnswerFile(file.name, new Uint8Array(await file.arrayBuffer())));
    } catch (error) {
      return page.notify('bad', { kind: 'fileNotOpened', name: file.name, reason: errorToFailure(error) });
    }
  }
  if (input.length > 0) await gradePastedAnswers(input);
}

async function showAnswers(input: AnswerInput, codeBatch: ClassCodeAnswers | null): Promise<void> {
  pastedAnswersStore.setState({ input, batch: null, codeBatch, progress: null });
  if (codeBatch !== null) return;
  const began = performance.now();
  const grading = gradeClassSubmissions(input, null);
  let turn = began;
  pastedAnswersStore.setState({ progress: { done: 0, of: 0 } });
  // A dropped file may replace the answers in the meantime.
  while (pastedAnswersStore.getState().input === input) {
    const next = grading.next();
    if (next.done === true) {
      if (next.value.rows.length > 0) answersStorage.text.write(serializeAnswers(input));
      pastedAnswersStore.setState({ batch: next.value, tookMs: performance.now() - began, progress: null });
      return;
    }
    if (performance.now() - turn < TIME_SLICE_MS) continue;
    pastedAnswersStore.setState({ progress: next.value });
    await new Promise((resolve) => setTimeout(resolve));
    turn = performance.now();
  }
}

/** The homework task that a teacher is writing. It is kept while they play the run to see which goals they could set. */
export interface TaskDraft {
  readonly title: string;
  readonly text: string;
  readonly start: HomeworkRun;
  readonly allowed: readonly StudentActionKind[];
  readonly goals: readonly TaskGoal[];
  /** The limits on actions and seconds, as typed. Empty means no limit. */
  readonly actions: string;
  readonly seconds: string;
  readonly ownSeeds: boolean;
}

const store = createDraftStore<{ readonly draft: TaskDraft | null }>('taskDraft', { draft: null });

export function useTaskDraft(): TaskDraft | null {
  return useStore(store, ({ draft }) => draft);
}

export function updateTaskDraft(change: Partial<TaskDraft>): void {
  store.setState(({ draft }) => ({ draft: draft === null ? null : { ...draft, ...change } }));
}

/**
 * Starts the teacher's draft of a homework task from the current run: from the run's task if it has one, or else from its current
 * playback position. An existing draft with a title, text or goals is kept.
 */
export function startTaskDraft(page: PageController): void {
  const { draft } = store.getState();
  const start = currentHomeworkRun(page);
  if (start === null || isWritten(draft)) return;
  const mark = page.first.store.getState().story?.task;
  store.setState({ draft: mark === undefined ? { ...emptyDraft, start } : draftOf(readTaskLink(mark.link)) });
}

/** Replaces the draft with a blank one. Returns a function that restores it, or null if nothing was lost. */
export function clearTaskDraft(page: PageController): (() => void) | null {
  const { draft } = store.getState();
  const start = currentHomeworkRun(page);
  if (start === null) return null;
  store.setState({ draft: { ...emptyDraft, start } });
  return isWritten(draft) ? () => store.setState({ draft }) : null;
}

function isWritten(draft: TaskDraft | null): boolean {
  return draft !== null && (draft.title !== '' || draft.text !== '' || draft.goals.length > 0);
}

const emptyDraft: Omit<TaskDraft, 'start'> = {
  title: '',
  text: '',
  // Wiping disks would make most goals trivial.
  allowed: studentActionKinds.filter((kind) => kind !== 'disks'),
  goals: [],
  actions: '',
  seconds: '',
  ownSeeds: true,
};

function draftOf({ most, ...task }: HomeworkTask): TaskDraft {
  return { ...task, actions: most.actions === null ? '' : String(most.actions), seconds: most.ms === null ? '' : String(most.ms / 1000) };
}

/** The reason why a teacher's draft of a homework task isn't valid yet. */
export type TaskDraftProblem = keyof HomeworkWords['form']['needs'];

export interface TaskDraftValidation {
  /** The finished task, or null if the draft has a `problem`. */
  readonly task: HomeworkTask | null;
  readonly problem: TaskDraftProblem | null;
  /** True if the task's starting state can also be reached with other seeds, so that each student can get their own. */
  readonly hasSeeds: boolean;
}

/** Validates the teacher's form for a homework task, and returns either the task or the first problem found. */
export function validateTaskDraft({ actions, seconds, ...draft }: TaskDraft): TaskDraftValidation {
  const limits = { actions: parseLimit(actions), ms: parseLimit(seconds) };
  const { begins, hasSeeds } = startOf(draft.start);
  const most = { actions: limits.actions ?? null, ms: limits.ms ? limits.ms * 1000 : null };
  const task: HomeworkTask = { ...draft, title: draft.title.trim(), text: draft.text.trim(), most, ownSeeds: draft.ownSeeds && hasSeeds };
  const problem = ((): TaskDraftProblem | null => {
    if (begins === null) return 'long';
    if (task.title === '') return 'title';
    if (task.goals.length === 0) return 'goal';
    if (limits.actions === undefined || limits.ms === undefined || !Number.isInteger(most.actions ?? 1)) return 'number';
    const ids = nodeIdsAfterCommands(begins.setup, begins.commands);
    if (task.goals.some((goal) => 'node' in goal && !ids.includes(goal.node))) return 'node';
    return holdsAtStart(task) ? 'done' : null;
  })();
  return { task: problem === null ? task : null, problem, hasSeeds };
}

interface Start {
  readonly begins: HomeworkStartingRun | null;
  readonly hasSeeds: boolean;
}

// Cache the expensive checks, because the start and the goals don't change while the teacher types.
const starts = new WeakMap<HomeworkRun, Start>();
const goalsMetCache = new WeakMap<readonly TaskGoal[], { readonly start: HomeworkRun; readonly holds: boolean }>();

function startOf(start: HomeworkRun): Start {
  let known = starts.get(start);
  if (known === undefined) {
    const task: HomeworkTask = { title: '', text: '', start, allowed: [], goals: [], most: { actions: null, ms: null }, ownSeeds: true };
    const begins = startingRunForStudent({ ...task, ownSeeds: false }, '');
    known = {
      begins,
      hasSeeds: begins?.setup.network.mode === 'timed' && startingRunForStudent(task, '')?.setup.seed !== begins.setup.seed,
    };
    starts.set(start, known);
  }
  return known;
}

function holdsAtStart(task: HomeworkTask): boolean {
  const { start, goals } = task;
  let known = goalsMetCache.get(goals);
  if (known?.start !== start) {
    known = { start, holds: gradeRunAnswer({ task: { ...task, ownSeeds: false }, name: '', run: start }).kind === 'passed' };
    goalsMetCache.set(goals, known);
  }
  return known.holds;
}

/** Parses a limit. Returns null for an empty field, and undefined for an invalid value. */
function parseLimit(text: string): number | null | undefined {
  if (text.trim() === '') return null;
  const number = Number(normalizeTypedNumbers(text));
  return number > 0 && number <= 1_000_000 ? number : undefined;
}
