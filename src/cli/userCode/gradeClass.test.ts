/** Tests the handling of duplicate code submissions. No code runs here: each submission's source is just the name of its grade. */
import { afterEach, expect, it, vi } from 'vitest';
import { parseClassCodeAnswers } from '../../session/homework/codeBatch.ts';
import * as grading from '../../session/homework/codeGrading.ts';
import { writeCodeAnswerLink } from '../../session/homework/codeHomework.ts';
import { silentContext } from '../parser/command.testkit.ts';
import { gradeAllSubmissions, type GradeOutputFormat } from './gradeClass.ts';

afterEach(() => vi.restoreAllMocks());

/** The name in the table, the code, and the name in the link if it differs. */
type Handed = readonly [name: string, code: string, author?: string];

/** `log` has what was printed, and `grades CODE` for each answer at the time when it's graded. */
async function graded(form: GradeOutputFormat, ...handed: readonly Handed[]): Promise<{ allPassed: boolean; log: string[] }> {
  const task = { title: 'Task', text: '', stage: 'vote' } as const;
  const table = handed.map(([name, code, author = name]) => `${name},${writeCodeAnswerLink({ task, name: author, code })}`);
  const log: string[] = [];
  vi.spyOn(grading, 'gradeCodeAnswer').mockImplementation((_, code) => {
    log.push(`grades ${code}`);
    return Promise.resolve({ kind: code.startsWith('right') ? 'passed' : 'notYet', passed: 1, of: 1, first: null });
  });
  const batch = parseClassCodeAnswers(['name,link', ...table].join('\n'), null) ?? expect.unreachable();
  const options = { start: () => expect.unreachable(), seed: 1, version: '1' };
  return { allPassed: await gradeAllSubmissions(batch, form, options, { ...silentContext, print: (text) => void log.push(text) }), log };
}

const withDuplicates: readonly Handed[] = [
  ['Ann', 'right1'],
  ['Ann', 'right1'],
  ['Ann', 'right2'],
  ['Ben', 'right1', 'Ann'],
  ['Cy', 'wrong'],
];

it('counts a student once and a link once in the total', async () => {
  const { allPassed, log } = await graded('table', ...withDuplicates);
  expect([allPassed, log.at(-1)]).toEqual([false, '\nTask: 1 of 3 passed\n']);
  expect(log.slice(1, -1).filter((line) => line.includes('passed'))).toHaveLength(1);
});

it('has as many “passed” in the CSV as in the total, and names the row that counts in JSON', async () => {
  const rows = (await graded('csv', ...withDuplicates)).log.slice(1).filter((line) => line.includes(','));
  expect(rows.map((line) => line.split(',')[1])).toEqual(['passed', 'not counted', 'not counted', 'not their link', 'not yet']);
  const { log } = await graded('json', ...withDuplicates);
  const { answers } = JSON.parse(log.at(-1) ?? '') as { answers: { row: number; duplicateOf: number | null }[] };
  const first = answers[0]?.row;
  expect(answers.map(({ duplicateOf }) => duplicateOf)).toEqual([null, first, first, first, null]);
});

it('passes neither of two students whose shared link could belong to either', async () => {
  const shared: readonly Handed[] = [
    ['s101', 'right', 'Ann'],
    ['s102', 'right', 'Ann'],
  ];
  const { allPassed, log } = await graded('json', ...shared);
  expect(allPassed).toBe(false);
  expect(JSON.parse(log.at(-1) ?? '')).toMatchObject({ answers: [3, 2].map((sharedWith) => ({ passed: false, sharedWith })) });
  expect((await graded('table', ...shared)).log.at(-1)).toContain('0 of 2 passed, 2 to review');
});

it('numbers the rows in the table and the CSV, since a duplicate’s note names a row', async () => {
  const twice: readonly Handed[] = withDuplicates.slice(0, 2);
  expect((await graded('table', ...twice)).log.join('')).toMatch(/Ann +passed +1 of 1 +2\nAnn +not counted .* 3 .*row 2/);
  const lines = (await graded('csv', ...twice)).log.filter((line) => line.includes(','));
  expect(lines.map((line) => line.trim().split(',').at(-1))).toEqual(['row', '2', '3']);
});

it('holds a row back until its student’s last answer is graded, and then prints each row once, in order', async () => {
  const { allPassed, log } = await graded('csv', ['Al', 'right0'], ['Ann', 'wrong'], ['Ben', 'right1'], ['Ann', 'right2']);
  expect(log.slice(1, -1).map((line) => line.split(',', 2).join())).toEqual([
    'grades right0',
    'Al,passed',
    'grades wrong',
    'grades right1',
    'grades right2',
    'Ann,not counted',
    'Ben,passed',
    'Ann,passed',
  ]);
  expect(allPassed).toBe(true);
});

it('aligns the table by the width of the names in a terminal', async () => {
  const { log } = await graded('table', ['李小雷', 'right1'], ['Ann', 'right2']);
  expect(log.join('')).toMatch(/李小雷 {2}passed.*Ann {5}passed/s);
});
