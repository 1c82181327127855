/**
 * Defines coding homework, in which the student implements Raft or a part of it: tasks, answers, their links, and how test
 * verdicts add up to a result.
 *
 * In version 1 of the link format, a task is `[title, text, stage]`, where `stage` is a part of the course, and an answer is
 * `[task, name, lines of code]`. An answer contains no grade; whoever opens it grades the code again.
 */
import { disablesAutomaticPersistence } from '../../grader/course/stepSources.ts';
import { type CoursePart, courseParts } from '../../grader/testList.ts';
import { type GradeRequest, countTestStatuses, type TestVerdict } from '../../grader/testVerdict.ts';
import { readSourceCode } from '../../scenarios/decode/readSetup.ts';
import { type JsonValueWithPath, readNonBlankText, readText, readEnum } from '../../scenarios/decode/reader.ts';
import { packLink, unpackLink } from '../links/link.ts';
import { readTuple } from '../links/version1.ts';
import { MAX_STUDENT_NAME_LENGTH, MAX_TASK_TEXT_LENGTH, MAX_TASK_TITLE_LENGTH } from './task.ts';

export interface CodeTask {
  readonly title: string;
  /** The teacher's instructions. */
  readonly text: string;
  /** The part of the Write Raft course to implement. The last part means a complete Raft. */
  readonly stage: CoursePart;
}

export interface CodeAnswer {
  readonly task: CodeTask;
  readonly name: string;
  readonly code: string;
}

const taskToArray = ({ title, text, stage }: CodeTask): readonly unknown[] => [title, text, stage];

function parseTask(place: JsonValueWithPath): CodeTask {
  const { at } = readTuple(place, 'a task', 3);
  return {
    title: readNonBlankText(at(0, 'title'), 'a title', MAX_TASK_TITLE_LENGTH),
    text: readText(at(1, 'text'), 'what there is to do', MAX_TASK_TEXT_LENGTH),
    stage: readEnum(at(2, 'stage'), courseParts),
  };
}

export function writeCodeTaskLink(task: CodeTask): string {
  return packLink('w', taskToArray(task));
}

export function writeCodeAnswerLink({ task, name, code }: CodeAnswer): string {
  return packLink('c', [taskToArray(task), name, code.split('\n')]);
}

/**
 * Parses the URL fragment of a coding task's link.
 * @throws LinkError
 */
export function readCodeTaskLink(hash: string): CodeTask {
  return unpackLink(hash, 'w', parseTask);
}

/**
 * Parses the URL fragment of a link to a student's code.
 * @throws LinkError
 */
export function readCodeAnswerLink(hash: string): CodeAnswer {
  return unpackLink(hash, 'c', (place) => {
    const { at } = readTuple(place, 'an answer', 3);
    return {
      task: parseTask(at(0, 'task')),
      name: readNonBlankText(at(1, 'name'), 'a name', MAX_STUDENT_NAME_LENGTH),
      code: readSourceCode(at(2, 'code')),
    };
  });
}

/** Builds the grading request that runs a coding homework's tests, with the student's `source` on every node. */
export function gradingRequestForTask({ stage }: CodeTask, source: string): GradeRequest {
  return { code: { text: source }, ...(stage !== 'holdOut' && { stages: [stage] }) };
}

/** The result of running the tests for one part of the course against user code. */
export type CodeTestResult =
  /**
   * `first` is the first failed test, or else the first that did not pass. `of` excludes the tests counted in `skipped` and
   * `leftOut` (see `TestStatusCounts`); older saved grades lack those two fields.
   */
  | {
      readonly kind: 'passed' | 'notYet';
      readonly passed: number;
      readonly of: number;
      readonly first: TestVerdict | null;
      readonly skipped?: number;
      readonly leftOut?: number;
    }
  /** The code avoids the task, so passing would mean nothing: it leaves persistence to the page, or takes no snapshots. */
  | { readonly kind: 'evades'; readonly stage: 'disk' | 'snapshots' }
  /** The code hung and was terminated. */
  | { readonly kind: 'stuck' };

/** Combines the verdicts of individual tests into one result. Both the course and homework use it. */
export function summarizeTestVerdicts(stage: CoursePart, source: string, verdicts: readonly TestVerdict[]): CodeTestResult {
  const required = verdicts.filter(({ status }) => status !== 'skipped');
  if (stage === 'disk' && !disablesAutomaticPersistence(source)) return { kind: 'evades', stage };
  if (stage === 'snapshots' && required.length === 0) return { kind: 'evades', stage };
  const open = required.filter(({ status }) => status !== 'passed');
  const first = open.find(({ status }) => status === 'failed') ?? open[0] ?? null;
  const { passed, skipped, leftOut } = countTestStatuses(verdicts);
  return { kind: first === null && required.length > 0 ? 'passed' : 'notYet', passed, of: required.length, first, skipped, leftOut };
}
