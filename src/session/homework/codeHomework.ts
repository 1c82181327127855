/**
 * Homework that is a Raft to write. In version 1 of links a task is `[title, text, stage]`, and an answer is `[task, name, lines of
 * code]`. An answer holds no verdict: whoever opens it has the code judged again.
 */
import { savesByHand } from '../../grader/course/stepTexts.ts';
import { type JudgedStage, judgedStages } from '../../grader/testList.ts';
import { type JudgeRequest, tallyOf, type TestVerdict } from '../../grader/testVerdict.ts';
import { readCodeText } from '../../scenarios/decode/readSetup.ts';
import { type DocumentValue, readFilled, readText, readWord } from '../../scenarios/decode/reader.ts';
import { packLink, unpackLink } from '../links/link.ts';
import { elements } from '../links/version1.ts';
import { NAME_MAX, TEXT_MAX, TITLE_MAX } from './task.ts';

export interface CodeTask {
  readonly title: string;
  /** What there is to do, in the teacher's words. */
  readonly text: string;
  /** The last stage stands for the whole Raft. */
  readonly stage: JudgedStage;
}

export interface CodeAnswer {
  readonly task: CodeTask;
  readonly name: string;
  readonly code: string;
}

const taskList = ({ title, text, stage }: CodeTask): readonly unknown[] => [title, text, stage];

function taskIn(place: DocumentValue): CodeTask {
  const { at } = elements(place, 'a task', 3);
  return {
    title: readFilled(at(0, 'title'), 'a title', TITLE_MAX),
    text: readText(at(1, 'text'), 'what there is to do', TEXT_MAX),
    stage: readWord(at(2, 'stage'), judgedStages),
  };
}

export function writeCodeTask(task: CodeTask): string {
  return packLink('w', taskList(task));
}

export function writeCodeAnswer({ task, name, code }: CodeAnswer): string {
  return packLink('c', [taskList(task), name, code.split('\n')]);
}

/** @throws LinkDefect */
export function readCodeTask(hash: string): CodeTask {
  return unpackLink(hash, 'w', taskIn);
}

/** @throws LinkDefect */
export function readCodeAnswer(hash: string): CodeAnswer {
  return unpackLink(hash, 'c', (place) => {
    const { at } = elements(place, 'an answer', 3);
    return { task: taskIn(at(0, 'task')), name: readFilled(at(1, 'name'), 'a name', NAME_MAX), code: readCodeText(at(2, 'code')) };
  });
}

/** All nodes run an answer's code. */
export function requestOfTask({ stage }: CodeTask, text: string): JudgeRequest {
  return { code: { text }, ...(stage !== 'holdOut' && { stages: [stage] }) };
}

export type CodeResult =
  /** `first`: the first test that doesn't pass. `skipped` and `leftOut`, as in `TestTally`, aren't among `of`. Older saved grades lack them. */
  | {
      readonly kind: 'passed' | 'notYet';
      readonly passed: number;
      readonly of: number;
      readonly first: TestVerdict | null;
      readonly skipped?: number;
      readonly leftOut?: number;
    }
  /** The stage's tests would pass without the work: the page saves for the node, or there are no snapshots to test. */
  | { readonly kind: 'evades'; readonly stage: 'disk' | 'snapshots' }
  /** The code didn't come back, and was ended. */
  | { readonly kind: 'stuck' };

/** What the verdicts on a text come to, in the course and in homework. */
export function resultOf(stage: JudgedStage, text: string, verdicts: readonly TestVerdict[]): CodeResult {
  const asked = verdicts.filter(({ status }) => status !== 'skipped');
  if (stage === 'disk' && !savesByHand(text)) return { kind: 'evades', stage };
  if (stage === 'snapshots' && asked.length === 0) return { kind: 'evades', stage };
  const open = asked.filter(({ status }) => status !== 'passed');
  const first = open.find(({ status }) => status === 'failed') ?? open[0] ?? null;
  const { passed, skipped, leftOut } = tallyOf(verdicts);
  return { kind: first === null && asked.length > 0 ? 'passed' : 'notYet', passed, of: asked.length, first, skipped, leftOut };
}
