/** Many answers judged at once: to one task, and beside each other. */
import { present } from '../../base/assert.ts';
import type { Pieces } from '../../base/pieces.ts';
import { LinkDefect, type LinkTrouble } from '../links/linkDefect.ts';
import { beginningWith, isSeedOf, nameKey } from './beginning.ts';
import { judge, type TaskVerdict, textOf } from './judgeAnswer.ts';
import { findAnswers, type Handed } from './answerTable.ts';
import type { HomeworkAnswer, Task } from './task.ts';
import { readAnswer, readTask } from './taskLinks.ts';

export interface Judged {
  readonly row: number;
  /** In the table, else in the link; null: in neither. */
  readonly name: string | null;
  readonly verdict: TaskVerdict | NoVerdict;
  readonly answer: HomeworkAnswer | null;
  /** From its `#` on. */
  readonly link: string | null;
  /** The link has another name than the table. */
  readonly linkNames: string | null;
  /** Somebody before did the same actions; `times`: at the very same times. */
  readonly same: { readonly as: string; readonly times: boolean } | null;
}

export type NoVerdict =
  /** `trouble`: null of a text that is no link to an answer. */
  | { readonly kind: 'unreadable'; readonly trouble: LinkTrouble | null }
  /** The table has nothing there. */
  | { readonly kind: 'missing' };

export interface Batch {
  /** The one that was set: given, or found in the text, else the one that most answers are to. Null: there is none. */
  readonly task: Task | null;
  readonly rows: readonly Judged[];
}

/** Yields how many answers were judged. */
export function* judgeAll(text: string, given: Task | null): Pieces<{ readonly done: number; readonly of: number }, Batch> {
  const { handed, tasks } = findAnswers(text);
  const read = handed.map(readHanded);
  const answers = read.flatMap(({ answer }) => (answer === null ? [] : [answer]));
  const task = given ?? taskIn(tasks) ?? commonest(answers.map((answer) => answer.task));
  const rows: Judged[] = [];
  const before = new Map<string, Judged>();
  for (const each of read) {
    yield { done: rows.length, of: read.length };
    if (each.answer === null) rows.push({ ...each, same: null });
    else rows.push(judgeOne(each, each.answer, present(task, 'the task of some answer'), answers, before));
  }
  return { task, rows };
}

type ReadRow = Omit<Judged, 'verdict' | 'same' | 'answer'> &
  ({ readonly answer: HomeworkAnswer } | { readonly answer: null; readonly verdict: NoVerdict });

function readHanded({ row, name, link, empty }: Handed): ReadRow {
  const unread = { row, name, link, linkNames: null, answer: null };
  if (link === null) return { ...unread, verdict: empty ? { kind: 'missing' } : { kind: 'unreadable', trouble: null } };
  try {
    const answer = readAnswer(link);
    const isOther = name !== null && nameKey(name) !== nameKey(answer.name);
    return { row, name: name ?? answer.name, link, linkNames: isOther ? answer.name : null, answer };
  } catch (error) {
    if (error instanceof LinkDefect) return { ...unread, verdict: { kind: 'unreadable', trouble: error.trouble } };
    throw error;
  }
}

function judgeOne(
  row: Omit<Judged, 'verdict' | 'same'>,
  answer: HomeworkAnswer,
  task: Task,
  all: readonly HomeworkAnswer[],
  before: Map<string, Judged>,
): Judged {
  const found = judge(answer, task);
  const verdict = found.kind === 'otherSeed' ? { ...found, of: ownerOf(answer, task, all) } : found;
  const judged = { ...row, verdict, same: null };
  // What doesn’t count is nobody’s solution.
  return 'actions' in verdict ? { ...judged, same: sameAs(judged, answer, task, before) } : judged;
}

function taskIn(links: readonly string[]): Task | null {
  for (const link of links) {
    try {
      return readTask(link);
    } catch (error) {
      if (!(error instanceof LinkDefect)) throw error;
    }
  }
  return null;
}

function commonest(tasks: readonly Task[]): Task | null {
  const alike = new Map<string, Task[]>();
  for (const task of tasks) {
    const key = textOf(task);
    if (alike.get(key)?.push(task) === undefined) alike.set(key, [task]);
  }
  return [...alike.values()].sort((a, b) => b.length - a.length)[0]?.[0] ?? null;
}

/** Who of the others has this answer's seed. */
function ownerOf({ name, run }: HomeworkAnswer, task: Task, others: readonly HomeworkAnswer[]): string | null {
  const { seed } = run.run.setup;
  if (seed === task.start.run.setup.seed) return null;
  return others.find((other) => nameKey(other.name) !== nameKey(name) && isSeedOf(task, other.name, seed))?.name ?? null;
}

/** The first who did the same; remembers what this one did. */
function sameAs(judged: Judged, { run }: HomeworkAnswer, task: Task, before: Map<string, Judged>): Judged['same'] {
  const begins = beginningWith(task, run.run.setup.seed);
  const own = run.run.branches[0]?.commands.slice(begins?.commands.length) ?? [];
  if (begins === null || own.length === 0) return null;
  const withTimes = JSON.stringify(own.map(({ time, command }) => [time, command]));
  const alone = JSON.stringify(own.map(({ command }) => command));
  const atTimes = before.get(withTimes);
  const first = atTimes ?? before.get(alone);
  for (const key of [withTimes, alone]) if (!before.has(key)) before.set(key, judged);
  // Who hands in twice does as before.
  if (first === undefined || first.name === null || nameKey(first.name) === nameKey(judged.name ?? '')) return null;
  return { as: first.name, times: atTimes !== undefined };
}
