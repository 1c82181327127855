// Homework on the page: the task being written, tasks and answers opened as runs, and the answers judged last.

import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { Page } from '../../../session/contract/page.ts';
import { type GradedBatch, gradeBatch } from '../../../session/homework/batch.ts';
import {
  taskStartForStudent,
  truncateRunAtCursor,
  answerToSavedRun,
  taskToSavedRun,
  type TaskStart,
} from '../../../session/homework/beginning.ts';
import type { CodeAnswerBatch } from '../../../session/homework/codeBatch.ts';
import { gradeRunAnswer } from '../../../session/homework/judgeAnswer.ts';
import {
  type StudentActionKind,
  studentActionKinds,
  type HomeworkRun,
  type HomeworkTask,
  type TaskGoal,
} from '../../../session/homework/task.ts';
import { readAnswerLink, readTaskLink, writeTaskLink } from '../../../session/homework/taskLinks.ts';
import { linkKindOf } from '../../../session/links/link.ts';
import { LinkError } from '../../../session/links/linkContents.ts';
import { nodeIdsAfterCommands } from '../../../session/links/version1.ts';
import { deviceStorage } from '../../../session/page/storage/deviceStorage.ts';
import type { HomeworkWords } from '../../../i18n/catalogue.ts';
import { linkOf } from '../address/shareable.ts';
import { loadWords } from '../language.tsx';

// Opens tasks and answers as runs, and makes an answer of the run on show.

/** `hash`: a link from its `#` on. Gives whether it is open; if not, the page says why, and has what it had. */
export async function openHomework(page: Page, hash: string): Promise<boolean> {
  const kind = linkKindOf(hash);
  if (kind === 'w' || kind === 'c') return (await import('../editor/openPlace.ts')).openPlace(page, hash.slice(1));
  return kind === 'a' ? openAnswer(page, hash) : openTask(page, hash, null);
}

/** The task at its beginning, for `name`; null: nobody has said a name yet. */
export function openTask(page: Page, link: string, name: string | null): Promise<boolean> {
  return open(page, () => taskToSavedRun(readTaskLink(link), link, name));
}

export function openAnswer(page: Page, link: string): Promise<boolean> {
  return open(page, () => {
    const answer = readAnswerLink(link);
    return answerToSavedRun(answer, writeTaskLink(answer.task), link);
  });
}

async function open(page: Page, make: () => SavedRun | null): Promise<boolean> {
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

/** The run on show up to its moment: what was undone is no part of it. Null: there is none yet. */
export function runNow(page: Page): HomeworkRun | null {
  if (page.toSavedRun() === null) return null;
  return truncateRunAtCursor(
    linkOf(page, { branches: false, moment: true, view: false }),
    page.first.store.getState().frame.moment.commands,
  );
}

/** The address of this page with another part from the `#` on. */
export function withHash(hash: string): string {
  const [base = ''] = location.href.split('#');
  return base + hash;
}

// The answers that were judged last. They stay while one of them is looked at.

export interface PastedAnswers {
  /** What was pasted. */
  readonly text: string;
  /** Null: none was judged yet, or others are being pasted. */
  readonly batch: GradedBatch | null;
  /** In place of `batch`, where the answers are code. */
  readonly codeBatch: CodeAnswerBatch | null;
  /** What it took, in real ms. */
  readonly tookMs: number;
  /** Null: nothing is under way. */
  readonly progress: { readonly done: number; readonly of: number } | null;
}

/** The screen isn't kept waiting for longer, in real ms. */
const TURN_MS = 30;

export const answersStore = createStore<PastedAnswers>(() => ({ text: '', batch: null, codeBatch: null, tookMs: 0, progress: null }));

export function useAnswers(): PastedAnswers {
  return useStore(answersStore);
}

/** Answers that are code, and their grades so far (classGrading.ts). */
export const savedAnswers = { text: deviceStorage('codeAnswers'), grades: deviceStorage('codeGrades') };

async function readCodeAnswers(text: string): Promise<CodeAnswerBatch | null> {
  const [{ parseCodeBatch: codeBatchOf }, { withSavedGrades }] = await Promise.all([
    import('../../../session/homework/codeBatch.ts'),
    import('../../../session/homework/savedGrades.ts'),
  ]);
  const batch = codeBatchOf(text, null);
  return batch && withSavedGrades(savedAnswers.grades, batch);
}

/** Shows the class whose code was graded last on this device, unless something has been pasted. No code runs. */
export async function restoreAnswers(): Promise<void> {
  const text = savedAnswers.text.read() ?? '';
  const codeBatch = text === '' || answersStore.getState().text !== '' ? null : await readCodeAnswers(text);
  if (codeBatch !== null && answersStore.getState().text === '') answersStore.setState({ text, codeBatch });
}

/** Judges what was pasted. `task`: what was set; null: what the text says. */
export async function judgeText(text: string, task: HomeworkTask | null): Promise<void> {
  const codeBatch = /v\d+\.[wc]\./.test(text) ? await readCodeAnswers(text) : null;
  answersStore.setState({ text, batch: null, codeBatch });
  if (codeBatch !== null) return;
  const began = performance.now();
  const pieces = gradeBatch(text, task);
  let turn = began;
  answersStore.setState({ progress: { done: 0, of: 0 } });
  for (;;) {
    const next = pieces.next();
    if (next.done === true) {
      answersStore.setState({ batch: next.value, tookMs: performance.now() - began, progress: null });
      return;
    }
    if (performance.now() - turn < TURN_MS) continue;
    answersStore.setState({ progress: next.value });
    await new Promise((resolve) => setTimeout(resolve));
    turn = performance.now();
  }
}

// The task that is being written. It stays while somebody plays on to see what could be asked for.

export interface TaskDraft {
  readonly title: string;
  readonly text: string;
  readonly start: HomeworkRun;
  readonly allowed: readonly StudentActionKind[];
  readonly goals: readonly TaskGoal[];
  /** As they were typed; empty: no limit. */
  readonly actions: string;
  readonly seconds: string;
  readonly ownSeeds: boolean;
}

const store = createStore<{ readonly draft: TaskDraft | null }>(() => ({ draft: null }));

export function useDraft(): TaskDraft | null {
  return useStore(store, ({ draft }) => draft);
}

export function changeDraft(change: Partial<TaskDraft>): void {
  store.setState(({ draft }) => ({ draft: draft === null ? null : { ...draft, ...change } }));
}

/** Begins with the run on show: with its task, if it is one's, else with where it stands. What somebody has written stays, unless it is to be `another`. */
export function beginDraft(page: Page, another = false): void {
  const { draft } = store.getState();
  const start = runNow(page);
  const isWritten = draft !== null && (draft.title !== '' || draft.goals.length > 0);
  if (start === null || (isWritten && !another)) return;
  const mark = page.first.store.getState().story?.task;
  store.setState({ draft: mark === undefined || another ? { ...nothing, start } : draftOf(readTaskLink(mark.link)) });
}

const nothing: Omit<TaskDraft, 'start'> = {
  title: '',
  text: '',
  allowed: studentActionKinds,
  goals: [],
  actions: '',
  seconds: '',
  ownSeeds: true,
};

function draftOf({ most, ...task }: HomeworkTask): TaskDraft {
  return { ...task, actions: most.actions === null ? '' : String(most.actions), seconds: most.ms === null ? '' : String(most.ms / 1000) };
}

export type Lacking = keyof HomeworkWords['form']['needs'];

export interface CheckedTask {
  /** Null: `lacks` says why. */
  readonly task: HomeworkTask | null;
  readonly lacks: Lacking | null;
  /** Another seed leads to where it begins. */
  readonly hasSeeds: boolean;
}

/** The draft as a task, once it is one. */
export function checkDraft({ actions, seconds, ...draft }: TaskDraft): CheckedTask {
  const limits = { actions: limitOf(actions), ms: limitOf(seconds) };
  const { begins, hasSeeds } = startOf(draft.start);
  const most = { actions: limits.actions ?? null, ms: limits.ms ? limits.ms * 1000 : null };
  const task: HomeworkTask = { ...draft, title: draft.title.trim(), text: draft.text.trim(), most, ownSeeds: draft.ownSeeds && hasSeeds };
  const lacks = ((): Lacking | null => {
    if (begins === null) return 'long';
    if (task.title === '') return 'title';
    if (task.goals.length === 0) return 'goal';
    if (limits.actions === undefined || limits.ms === undefined || !Number.isInteger(most.actions ?? 1)) return 'number';
    const ids = nodeIdsAfterCommands(begins.setup, begins.commands);
    if (task.goals.some((goal) => 'node' in goal && !ids.includes(goal.node))) return 'node';
    return holdsAtStart(task) ? 'done' : null;
  })();
  return { task: lacks === null ? task : null, lacks, hasSeeds };
}

interface Start {
  readonly begins: TaskStart | null;
  readonly hasSeeds: boolean;
}

// While somebody types, where the task starts and what it asks for stay as they are.
const starts = new WeakMap<HomeworkRun, Start>();
const held = new WeakMap<readonly TaskGoal[], { readonly start: HomeworkRun; readonly holds: boolean }>();

function startOf(start: HomeworkRun): Start {
  let known = starts.get(start);
  if (known === undefined) {
    const task: HomeworkTask = { title: '', text: '', start, allowed: [], goals: [], most: { actions: null, ms: null }, ownSeeds: true };
    const begins = taskStartForStudent({ ...task, ownSeeds: false }, '');
    known = { begins, hasSeeds: begins !== null && taskStartForStudent(task, '')?.setup.seed !== begins.setup.seed };
    starts.set(start, known);
  }
  return known;
}

function holdsAtStart(task: HomeworkTask): boolean {
  const { start, goals } = task;
  let known = held.get(goals);
  if (known?.start !== start) {
    known = { start, holds: gradeRunAnswer({ task: { ...task, ownSeeds: false }, name: '', run: start }).kind === 'passed' };
    held.set(goals, known);
  }
  return known.holds;
}

/** Null: none; undefined: nothing that could be one. */
function limitOf(text: string): number | null | undefined {
  if (text.trim() === '') return null;
  const number = Number(text);
  return number > 0 && number <= 1_000_000 ? number : undefined;
}
