import { describe, expect, it } from 'vitest';
import { finish } from '../../base/pieces.ts';
import { solutionOfStage, startOfStage } from '../../judging/course/stepTexts.ts';
import type { TestVerdict } from '../../judging/testVerdict.ts';
import { LinkDefect } from '../links/linkContents.ts';
import { judgeAll } from './batch.ts';
import { codeBatchOf } from './codeBatch.ts';
import { type CodeTask, readCodeAnswer, readCodeTask, resultOf, writeCodeAnswer, writeCodeTask } from './codeHomework.ts';

const task: CodeTask = { title: 'Votes', text: 'Until Friday.', stage: 'vote' };
const own = startOfStage('vote');
const link = (name: string, code = own, to = task): string => `https://example.org/${writeCodeAnswer({ task: to, name, code })}`;

it('holds a task and an answer whole, and says when a link was cut', () => {
  const answer = { task, name: 'Zoë', code: `${own}\n// § “ü” \t😀\n` };
  expect([readCodeTask(writeCodeTask(task)), readCodeAnswer(writeCodeAnswer(answer))]).toEqual([task, answer]);
  expect(() => readCodeAnswer(writeCodeAnswer(answer).slice(0, -9))).toThrow(LinkDefect);
  expect(() => readCodeTask(writeCodeTask({ ...task, stage: 'later' as never }))).toThrow(LinkDefect);
});

describe('many answers', () => {
  it('are read without a verdict, and compared with the task and each other', () => {
    const table = [
      'name,link',
      `Ann,${link('Ann')}`,
      `Ben,${link('Ann', `// Ben's\n${own.replaceAll('  ', '\t')}`)}`,
      `Cy,${link('Cy', solutionOfStage('vote'))}`,
      `Di,${link('Di', own, { ...task, stage: 'stand' })}`,
      `Ed,${link('Ed').slice(0, -20)}`,
      'Flo,',
      `Ann,${link('Ann')}`,
    ];
    const batch = codeBatchOf(`\uFEFF${table.join('\r\n')}`, null);
    expect(batch?.task).toEqual(task);
    expect(batch?.rows.map(({ verdict, same, linkNames }) => [verdict.kind, same, linkNames])).toEqual([
      ['notRun', null, null],
      ['notRun', { as: 'Ann' }, 'Ann'],
      ['notRun', { as: null }, null],
      ['otherTask', null, null],
      ['unreadable', null, null],
      ['missing', null, null],
      ['notRun', null, null],
    ]);
  });

  it('are held against the task that is linked among them', () => {
    const other = { ...task, title: 'Another' };
    expect(codeBatchOf([writeCodeTask(other), link('Ann')].join('\n'), null)?.rows[0]?.verdict).toEqual({
      kind: 'otherTask',
      title: 'Votes',
    });
  });

  it('are no batch of code when most are runs, and one among those is never run', () => {
    const text = ['#v1.a.AAAAAAAA', '#v1.a.BBBBBBBB', link('Ann')].join('\n');
    expect(codeBatchOf(text, null)).toBeNull();
    expect(finish(judgeAll(text, null)).rows[2]?.verdict).toEqual({ kind: 'unreadable', trouble: null });
  });
});

it('passes no stage whose work was taken out', () => {
  const passed: TestVerdict = { test: 'keepsVote', status: 'passed', finding: null };
  const saving = solutionOfStage('disk');
  expect(resultOf('disk', saving, [passed]).kind).toBe('passed');
  expect(resultOf('disk', saving.replace('export const savesByHand', '// $&'), [passed]).kind).toBe('evades');
  expect(resultOf('snapshots', own, [{ ...passed, status: 'skipped' }]).kind).toBe('evades');
  expect(resultOf('vote', own, [passed, { ...passed, status: 'waiting' }])).toMatchObject({ kind: 'notYet', passed: 1, of: 2 });
});
