import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { solutionOfStage, startOfStage } from '../judging/course/stepTexts.ts';
import { writeCodeAnswer } from '../session/homework/codeHomework.ts';
import { homeworkProgram } from './homeworkProgram.ts';

const folder = mkdtempSync(join(tmpdir(), 'homework-'));
afterAll(() => rmSync(folder, { recursive: true }));

const file = join(folder, 'answers.txt');
const codes = { Ann: solutionOfStage('vote'), Ben: startOfStage('vote'), Cy: 'function (' };
const task = { title: 'Votes', text: '', stage: 'vote' } as const;
writeFileSync(
  file,
  Object.entries(codes)
    .map(([name, code]) => writeCodeAnswer({ task, name, code }))
    .join('\n'),
);

function homework(...args: string[]): { code: number; printed: string; complaint: string } {
  const said = { printed: '', complaint: '' };
  const code = homeworkProgram([file, ...args], {
    print: (text) => void (said.printed += text),
    complain: (text) => void (said.complaint += text),
  });
  return { code, ...said };
}

it('runs no student’s code unless it is told to', () => {
  expect(homework()).toEqual({ code: 2, printed: '', complaint: expect.stringContaining('--run-code') });
});

it('judges each Raft again, also one that can’t be loaded', () => {
  const { code, printed } = homework('--run-code');
  expect(code).toBe(1);
  expect(printed).toMatch(
    /^Votes: 1 of 3 passed\n[\s\S]*Ann +passed .*the course’s solution\nBen +not yet .*first to fail.*\nCy +not yet +0 of/,
  );
  const { answers } = JSON.parse(homework('--run-code', '--json').printed) as { answers: { passed: boolean }[] };
  expect(answers.map(({ passed }) => passed)).toEqual([true, false, false]);
});
