/**
 * Defines the messages for homework: the teacher's task form, the student's panel, the verdict on an answer, and the table of
 * graded answers.
 */
import { truncateText } from '../../base/truncateText.ts';
import { formatWithCommas, formatMsAsSeconds } from '../../base/numberFormat.ts';
import type { PassesByWaiting } from '../../session/homework/passesByWaiting.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { AnswerInput } from '../../session/homework/answerFiles.ts';
import type { UnreadableFileKind } from '../../session/homework/submissions.ts';
import type { GradedSubmissionRow, UngradableAnswer } from '../../session/homework/batch.ts';
import {
  type AuthorshipOutcome,
  type HomeworkResultRow,
  isCountedSubmission,
  submissionOutcome,
} from '../../session/homework/duplicates.ts';
import type { StudentActionKind, TaskGoal } from '../../session/homework/task.ts';
import type { TaskVerdict } from '../../session/homework/gradeRunAnswer.ts';
import { plainText, say, type SentenceBuildersByKind, type RichText, buildSentenceForKind } from '../text.ts';
import { countWithNoun, entry, spellNumber, node, term, capitalize } from './nouns.ts';
import { describeShareLinkError } from './shareWords.ts';

const actionNames: Readonly<Record<StudentActionKind | 'nodeSettings', string>> = {
  request: 'write and read',
  crash: 'crash',
  restart: 'restart',
  nodeSettings: 'change a node’s options or bugs',
  pause: 'freeze',
  cut: 'cut and heal',
  timeout: 'fire timers',
  message: 'drop or delay messages',
  members: 'change members',
  clients: 'start clients',
  conditions: 'network, disk, clocks',
  disks: 'wipe, restore or fill a disk',
};

const goals: SentenceBuildersByKind<TaskGoal> = {
  leader: ({ node: id }) => say`${node(id)} is leader`,
  leaders: ({ count }) =>
    count === 0 ? ['no node is leader'] : [`${spellNumber(count)} ${count === 1 ? 'node is leader' : 'nodes are leader at once'}`],
  down: ({ node: id }) => say`${node(id)} is down`,
  term: (goal) => say`a node has reached ${term(goal.term)}`,
  committed: ({ node: id, index }) => say`${node(id)}’s commitIndex has reached ${index}`,
  committedByAll: ({ index }) => say`every node’s commitIndex has reached ${index}`,
  entry: (goal) => say`${node(goal.node)} holds ${entry(goal.index)} from ${term(goal.term)}`,
  gone: (goal) => say`no node holds ${entry(goal.index)} from ${term(goal.term)}`,
  value: ({ node: id, key, value }) => say`${truncateText(key, 30)} is ${truncateText(value, 30)} on ${node(id)}`,
  broken: ({ property }) => say`${property} is violated`,
};

function goal(of: TaskGoal): RichText {
  return buildSentenceForKind(goals, of);
}

/** Truncates a student's name for use in a sentence. */
const shortName = (name: string): string => truncateText(name, 40);

/** The explanation of each verdict, as a clause without a full stop. Empty if the answer passed. */
const verdictNotes: SentenceBuildersByKind<TaskVerdict | UngradableAnswer> = {
  passed: () => [],
  notYet: (reached) => {
    const [lacks, ...others] = reached.goals.filter(({ holds }) => !holds);
    if (lacks === undefined) return [];
    const more = others.length === 0 ? '' : ` (and ${countWithNoun(others.length, 'more unmet goal')})`;
    return say`${lacks.first === null ? 'not reached' : 'reached, but undone later'}: ${goal(lacks.goal)}${more}`;
  },
  overLimit: ({ of, most }) =>
    of === 'actions' ? say`more than ${countWithNoun(most, 'action')}` : say`longer than ${formatMsAsSeconds(most)} s`,
  notAllowed: ({ number, action }) => say`action ${number}, “${actionNames[action]}”, isn’t allowed`,
  otherTask: ({ title }) => say`an answer to another task, “${truncateText(title, 60)}”`,
  otherSeed: ({ of }) => (of === null ? say`the seed doesn’t belong to this name` : say`made with ${shortName(of)}’s seed`),
  otherStart: () => say`the run was changed before the task begins`,
  otherCore: ({ core }) => say`made by version ${core} of the core, which plays it differently`,
  tooLong: ({ most }) => say`more than ${formatWithCommas(most)} events`,
  unreadable: (verdict) => [describeUnreadableHomework(verdict)],
  missing: ({ isTaskLink }) => [describeMissingHomework(isTaskLink)],
};

function copyNote({ same, mayBeCopied, verdict }: GradedSubmissionRow): string | null {
  if (same === null || !mayBeCopied) return null;
  const count = 'actions' in verdict ? countWithNoun(verdict.actions, 'action') : 'actions';
  return same.times ? `same ${count} at the same times as ${shortName(same.as)}` : `same ${count} as ${shortName(same.as)}`;
}

/** The verdict for a link that is another student's. */
export const BORROWED_HOMEWORK_LABEL = 'not their link';

const verdicts: Readonly<Record<(TaskVerdict | UngradableAnswer)['kind'] | AuthorshipOutcome, string>> = {
  passed: 'passed',
  toReview: 'to review',
  borrowed: BORROWED_HOMEWORK_LABEL,
  notYet: 'not yet',
  overLimit: 'over the limit',
  notAllowed: 'not allowed',
  otherTask: 'other task',
  otherSeed: 'other seed',
  otherStart: 'other start',
  otherCore: 'other version',
  tooLong: 'too long',
  unreadable: 'unreadable',
  missing: 'missing',
};

const columns = { name: 'name', verdict: 'verdict', actions: 'actions', time: 'virtual s', note: 'to look at', row: 'row' };

/** Shortens a file's path from its start, since files differ at the end. */
const shortPath = (path: string): string => (path.length > 76 ? `…${path.slice(-75)}` : path);

/** Returns the student's name, or else says where the row is from. */
export function homeworkRowName({ name, row, source }: HomeworkResultRow): string {
  return name ?? (source === undefined ? `row ${row}` : `${shortPath(source.file)}${source.row > 1 ? `:${source.row}` : ''}`);
}

const unreadableFiles: Readonly<Record<UnreadableFileKind, { readonly is: string; readonly advice: string }>> = {
  archive: { is: 'an archive', advice: 'Unpack it, and grade the files in it.' },
  code: { is: 'source code, not a link to an answer', advice: 'Ask the student for the link that “Hand in” gives.' },
  document: { is: 'a document whose links can’t be read', advice: 'Copy them from it, or save it as text or CSV.' },
};

/**
 * The verdict shown for a homework answer that was handed in twice, in place of its grade, so that a spreadsheet that counts
 * "passed" gets the same total as the page.
 */
export const DUPLICATE_HOMEWORK_LABEL = 'not counted';

const rowVerdict = (row: GradedSubmissionRow): string =>
  isCountedSubmission(row) ? verdicts[submissionOutcome(row)] : DUPLICATE_HOMEWORK_LABEL;

/** Explains that a homework submission duplicates another one. Null if it doesn't. */
export function describeDuplicateHomework({
  row,
  verdict,
  duplicateOf,
  sharedWith,
  borrowed,
  lacksNameColumn,
}: HomeworkResultRow): string | null {
  if (duplicateOf === undefined) return sharedWith === undefined ? null : `same link as row ${sharedWith}`;
  if (borrowed === 'only') return `same link as row ${duplicateOf.row}`;
  if (duplicateOf.row === row) return `${DUPLICATE_HOMEWORK_LABEL}: another link in this row counts`;
  if (isAwaitingGrade({ verdict, duplicateOf })) return `same name as row ${duplicateOf.row}, and the better answer will count`;
  const file = duplicateOf.same === 'answer' && duplicateOf.file !== undefined ? ` (${shortPath(duplicateOf.file)})` : '';
  const doubt = lacksNameColumn ? '; this may be another student: give the column of names the header “Name”' : '';
  return `${DUPLICATE_HOMEWORK_LABEL}: same ${duplicateOf.same === 'answer' ? 'link' : 'name'} as row ${duplicateOf.row}${file}${doubt}`;
}

/** Returns whether a student's further answer hasn't run yet, so that it may still be the one that counts. */
export const isAwaitingGrade = ({ verdict, duplicateOf }: Pick<HomeworkResultRow, 'verdict' | 'duplicateOf'>): boolean =>
  verdict.kind === 'notRun' && duplicateOf?.same === 'student';

/** Names in Windows' encodings for other scripts become runs of such characters, because the file is read as Windows-1252. */
const GARBLED_TEXT = /[\u00A1-\u00FF]{4}/;

/** Lists what the teacher should check about the names in a row of the table and in its link. */
export function describeHomeworkNames({ name, linkNames, hasUnexpectedName, classmateRow }: HomeworkResultRow): string[] {
  const classmate = classmateRow === undefined ? '' : `, as in row ${classmateRow}`;
  return [
    ...(GARBLED_TEXT.test(name ?? '') ? ['the name looks garbled: save the file as UTF-8'] : []),
    ...(hasUnexpectedName && linkNames !== null ? [`the name in the link is “${shortName(linkNames)}”${classmate}`] : []),
  ];
}

export function describeUnreadableHomework({ trouble, isCode, fileKind }: Extract<UngradableAnswer, { kind: 'unreadable' }>): string {
  if (trouble !== null) return describeShareLinkError(trouble).replace(/\.$/, '');
  if (fileKind !== undefined) return `${unreadableFiles[fileKind].is}. ${unreadableFiles[fileKind].advice.slice(0, -1)}`;
  return isCode ? 'an answer to a coding task' : 'not a link to an answer';
}

export function describeMissingHomework(isTaskLink = false): string {
  return isTaskLink ? 'a link to a task, not to an answer' : 'no link';
}

/** Points to the link that chose the homework task, since a wrong one fails the whole class. */
export function describeHomeworkTaskSource(source: number | string | undefined): string | null {
  return source === undefined ? null : `${typeof source === 'number' ? `row ${source}` : shortPath(source)} sets the task`;
}

/** Names the file of a row that has no readable answer or doesn't count, unless the row is already labelled with it. */
export function describeHomeworkFile({ name, source, verdict, duplicateOf }: HomeworkResultRow): string | null {
  const isNotable = duplicateOf !== undefined || verdict.kind === 'unreadable';
  return source !== undefined && name !== null && isNotable ? `in ${shortPath(source.file)}` : null;
}

/** Explains why the teacher's text or files have no answer at all. */
function describeNoAnswers(input: AnswerInput): string {
  const files = typeof input === 'string' ? [] : input;
  const { name = '', kind } = files.find((file) => file.kind !== undefined) ?? {};
  if (kind !== undefined) return `${shortPath(name)} is ${unreadableFiles[kind].is}. ${unreadableFiles[kind].advice}`;
  const subject = typeof input === 'string' ? 'This text has' : files.length === 1 ? 'This file has' : 'These files have';
  return `${subject} no link to an answer. Such a link begins with the page’s address and has #v1.a. or #v1.c. in it.`;
}

/** Lists everything that the teacher should check in one answer. Empty if there is nothing. */
function note(graded: GradedSubmissionRow): string {
  const { verdict } = graded;
  return [
    describeDuplicateHomework(graded),
    describeHomeworkTaskSource(graded.taskSource),
    plainText(buildSentenceForKind(verdictNotes, verdict)),
    ...describeHomeworkNames(graded),
    copyNote(graded),
    describeHomeworkFile(graded),
  ]
    .filter(Boolean)
    .join('; ');
}

const quoted = (kinds: readonly StudentActionKind[]): string => kinds.map((kind) => `“${actionNames[kind]}”`).join(', ');

export const homeworkWords = {
  title: 'Homework',
  goal,
  actionNames,
  verdict: verdicts,
  rowVerdict,
  note,
  columns,
  /** Builds the table for export, with a header row first. */
  table: (rows: readonly GradedSubmissionRow[]): (string | number | null)[][] => [
    Object.values(columns),
    ...rows.map((graded) => {
      const { verdict, row } = graded;
      const counted = 'actions' in verdict ? [verdict.actions, Number(formatMsAsSeconds(verdict.ms))] : [null, null];
      return [homeworkRowName(graded), rowVerdict(graded), ...counted, note(graded), row];
    }),
  ],
  rowName: homeworkRowName,
  time: (ms: VirtualMs) => formatMsAsSeconds(ms),

  /** Labels of the form in which the teacher creates a task. */
  form: {
    title: 'Task',
    detail: 'The task starts from the open run. It’s all in the link, and nothing is uploaded.',
    kind: 'Kind of task',
    kinds: { run: 'Reach a goal in a run', code: 'Hand in a Raft' },
    hasCode: 'This kind of task starts from the open run, which can’t have code of its own. Open another run first.',
    another: 'New task',
    cleared: 'The form was cleared for a new task.',
    undo: 'Undo',
    name: 'Title',
    text: 'What to do',
    start: 'Starts at',
    at: (ms: VirtualMs, event: EventId) =>
      ms === 0 && event === 0
        ? 'the beginning of the run'
        : `${formatMsAsSeconds(ms)} s, ${event === 0 ? 'before the first event' : `event ${event}`}`,
    startHere: 'Start where the run is now',
    goals: 'Pass conditions',
    add: 'Add a goal…',
    holdsNow: 'Holds now',
    notYet: 'Doesn’t hold now',
    remove: (text: string) => `Remove: ${text}`,
    holds: 'holds now',
    allowed: 'Allowed actions',
    most: 'Limits',
    mostActions: 'actions',
    mostSeconds: 'virtual seconds',
    ownSeeds: 'Different seed per student',
    ownSeedsDetail:
      'All start with the same roles, terms and logs. Timers differ, so another node may time out first. Exact timing is hard to copy, but repeating another student’s actions can still pass.',
    noOwnSeeds: 'No other seed leads to this moment, so all students would get the same one. Start earlier to change that.',
    noTiming: 'This run has no random timing for a seed to change.',
    manualRun:
      'In this run nothing happens on its own. Students deliver each message and trigger each timeout, and each counts as an action.',
    passesByWaiting: ({ passed, tried }: PassesByWaiting) =>
      `Just pressing Play passes this task${tried === 1 ? '' : ` for ${passed} of ${tried} simulated students`}. To require an action, change the goals or the start.`,
    tryIt: 'Try it',
    copy: 'Copy the task’s link',
    copied: 'Copied',
    needs: {
      title: 'Give the task a title first.',
      goal: 'Add a goal first.',
      node: 'A goal names a node that isn’t there at the start. Remove that goal, or start at another moment.',
      done: 'All goals are already reached at the start. Start earlier, or add another goal.',
      long: (most: number) => `A task can begin at most ${formatWithCommas(most)} events into a run. Start earlier.`,
      number: 'Enter a limit above 0, or leave the field empty.',
    },
  },

  /** Labels of the view in which the teacher grades many answers. */
  answers: {
    title: 'Answers',
    detail:
      'Paste one link per line, or a table with a column of links, or drop files or a folder here. To choose the task, add its link on a line of its own. Otherwise the task with the most answers counts.',
    size: (title: string | null, rows: number, students: number) =>
      `${title === null ? '' : `“${title}”: `}${countWithNoun(rows, 'row')} from ${countWithNoun(students, 'student')}`,
    judged: (size: string, real: string) => `${size}, graded in ${real} s on this device`,
    tie: (title: string, tied: string) =>
      `The task “${truncateText(tied, 60)}” has as many answers as “${truncateText(title, 60)}”, which is used because it comes first.`,
    chooseTask: 'To choose the task, press “Paste others” and add its link on a line of its own, or in a file named task.txt.',
    chooseTaskByOption: 'To choose the task, add --task with its link.',
    judging: (done: number, of: number) => `Grading ${done} of ${of}`,
    field: 'Links or a table',
    judge: 'Grade answers',
    file: 'From files…',
    other: 'Paste others',
    save: 'Save as CSV',
    none: describeNoAnswers,
    nothing: 'Paste something first.',
    passed: 'passed',
    notYet: 'not yet',
    toReview: verdicts.toReview,
    invalid: 'without a valid answer',
    of: (part: number, whole: number) => `${part} of ${whole}`,
    notCounted: DUPLICATE_HOMEWORK_LABEL,
    figures: (fewest: number, median: number) => `fewest actions ${fewest}, median ${median}`,
    open: (name: string) => `Open run of ${name}`,
    openShort: 'Open run',
    fileName: 'homework.csv',
  },

  /** Labels of the student's task panel beside the run. */
  task: {
    label: 'Homework',
    attemptOf: (name: string) => `${name}’s homework`,
    otherName: 'Change the name',
    reset: 'Restart the task',
    yourName: 'Your name',
    nameWhy: 'Only your answer’s link and this browser keep your name.',
    begin: 'Start',
    savedAttempt: 'An earlier attempt is saved in this browser.',
    continueAs: (name: string) => `Continue as ${shortName(name)}`,
    nameFirst: 'Write your name first.',
    notStarted: 'Write your name first. What you do before Start isn’t kept.',
    goals: 'Goals',
    goalCount: (holding: number, all: number) => `${holding} of ${countWithNoun(all, 'goal')} now`,
    of: 'of',
    /** Shown for a goal that was reached but no longer holds. */
    was: 'This was true earlier, but isn’t any more.',
    actions: (count: number, most: number | null) => (most === null ? `your actions ${count}` : `your actions ${count} of ${most}`),
    time: (ms: VirtualMs, most: VirtualMs | null) =>
      most === null ? `${formatMsAsSeconds(ms)} s` : `${formatMsAsSeconds(ms)} of ${formatMsAsSeconds(most)} s`,
    allowed: (kinds: readonly StudentActionKind[], others: readonly StudentActionKind[]) => {
      if (others.length === 0) return 'You may use everything.';
      return others.length < kinds.length
        ? `You may not use ${quoted(others)}.`
        : `You may only ${kinds.length === 0 ? 'let time run' : `use ${quoted(kinds)}`}.`;
    },
    undo: 'Undo the last action',
    before: 'The task begins later in this run. What you do here doesn’t count.',
    done: 'You’ve reached all goals. Hand in your answer.',
    doneEarlier: 'You reached all goals earlier in this run, and that counts. Hand in your answer.',
    handIn: 'Hand in',
    handInAgain: 'Hand in again',
    handed: (name: string) => `Send this link to your teacher. It contains what you did and the name ${shortName(name)}.`,
    outdated: 'The run has changed since you handed in. Your earlier link doesn’t show that.',
    rewound: 'You’ve rewound. Handing in here leaves out the rest of the run.',
    toEnd: 'Go to the end',
    notMade: 'The run isn’t ready yet. Try again in a moment.',
    answerOf: (name: string) => `${name}’s answer`,
    judging: 'Grading…',
    reachedAt: (ms: VirtualMs) => `${formatMsAsSeconds(ms)} s`,
    goTo: (text: string) => `Go to when this was reached: ${text}`,
    all: 'All answers',
  },
  /** Describes the verdict on one answer in full sentences. */
  summary: (verdict: TaskVerdict) => {
    const about = plainText(buildSentenceForKind(verdictNotes, verdict));
    if (verdict.kind === 'passed')
      return `Passed with ${countWithNoun(verdict.actions, 'action')}, ${formatMsAsSeconds(verdict.ms)} s after the start.`;
    return verdict.kind === 'notYet' ? `Not yet. ${capitalize(about)}.` : `This doesn’t count: ${about}.`;
  },
  noTask: 'The task in this link can’t be started. Ask your teacher for the link again.',
};
