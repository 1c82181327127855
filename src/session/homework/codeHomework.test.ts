import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { coursePartSolutionSource, coursePartStarterSource } from '../../grader/course/stepSources.ts';
import type { TestVerdict } from '../../grader/testVerdict.ts';
import { LinkError } from '../links/linkContents.ts';
import { gradeClassSubmissions } from './batch.ts';
import { type ClassCodeAnswers, parseClassCodeAnswers } from './codeBatch.ts';
import {
  type CodeTask,
  readCodeAnswerLink,
  readCodeTaskLink,
  summarizeTestVerdicts,
  writeCodeAnswerLink,
  writeCodeTaskLink,
} from './codeHomework.ts';
import { saveGrades, applySeedAndVersion, withSavedGrades } from './savedGrades.ts';

const task: CodeTask = { title: 'Votes', text: 'Until Friday.', stage: 'vote' };
const own = coursePartStarterSource('vote');
const link = (name: string, code = own, to = task): string => `https://example.org/${writeCodeAnswerLink({ task: to, name, code })}`;

it('task and answer links round-trip, and a truncated link or unknown stage is rejected', () => {
  const answer = { task, name: 'Zoë', code: `${own}\n// § “ü” \t😀\n` };
  expect([readCodeTaskLink(writeCodeTaskLink(task)), readCodeAnswerLink(writeCodeAnswerLink(answer))]).toEqual([task, answer]);
  expect(() => readCodeAnswerLink(writeCodeAnswerLink(answer).slice(0, -9))).toThrow(LinkError);
  expect(() => readCodeTaskLink(writeCodeTaskLink({ ...task, stage: 'later' as never }))).toThrow(LinkError);
});

describe('a class’s code answers', () => {
  it('are parsed without being run, and compared with the task and each other', () => {
    const table = [
      'name,link',
      `Ann,${link('Ann')}`,
      `Ben,${link('Ann', `// Ben's\n${own.replaceAll('  ', '\t')}`)}`,
      `Cy,${link('Cy', coursePartSolutionSource('vote'))}`,
      `Di,${link('Di', own, { ...task, stage: 'stand' })}`,
      `Ed,${link('Ed').slice(0, -20)}`,
      'Flo,',
      `Ann,${link('Ann')}`,
    ];
    const batch = parseClassCodeAnswers(`\uFEFF${table.join('\r\n')}`, null);
    expect(batch?.task).toEqual(task);
    expect(batch?.rows.map(({ verdict, same, linkNames }) => [verdict.kind, same, linkNames])).toEqual([
      ['notRun', { as: 'Ben' }, null],
      ['notRun', { as: 'Ann' }, 'Ann'],
      ['notRun', { as: null }, null],
      ['otherTask', null, null],
      ['unreadable', null, null],
      ['missing', null, null],
      ['notRun', { as: 'Ben' }, null],
    ]);
  });

  it('are checked against the task whose link is in the same input', () => {
    const other = { ...task, title: 'Another' };
    expect(parseClassCodeAnswers([writeCodeTaskLink(other), link('Ann')].join('\n'), null)?.rows[0]?.verdict).toEqual({
      kind: 'otherTask',
      title: 'Votes',
    });
  });

  it('aren’t detected if most links are run answers, and a code link among those is unreadable', () => {
    const text = ['#v1.a.AAAAAAAA', '#v1.a.BBBBBBBB', link('Ann')].join('\n');
    expect(parseClassCodeAnswers(text, null)).toBeNull();
    expect(runToCompletion(gradeClassSubmissions(text, null)).rows[2]?.verdict).toEqual({
      kind: 'unreadable',
      trouble: null,
      isCode: true,
    });
  });
});

it('doesn’t pass a stage if its required export is removed, or its tests are missing, skipped or waiting', () => {
  const passed: TestVerdict = { test: 'keepsVote', status: 'passed', finding: null };
  const saving = coursePartSolutionSource('disk');
  expect(summarizeTestVerdicts('disk', saving, [passed]).kind).toBe('passed');
  expect(summarizeTestVerdicts('disk', saving.replace('export const savesByHand', '// $&'), [passed]).kind).toBe('evades');
  expect(summarizeTestVerdicts('snapshots', own, [{ ...passed, status: 'skipped' }]).kind).toBe('evades');
  expect(summarizeTestVerdicts('vote', own, []).kind).toBe('notYet');
  expect(summarizeTestVerdicts('vote', own, [{ ...passed, status: 'skipped' }]).kind).toBe('notYet');
  expect(summarizeTestVerdicts('vote', own, [passed, { ...passed, status: 'waiting' }])).toMatchObject({
    kind: 'notYet',
    passed: 1,
    of: 2,
  });
});

it('saves grades per link, seed and version, and restores the answer being graded as interrupted', () => {
  let saved: string | null = null;
  const storage = { read: () => saved, write: (text: string) => ((saved = text), true) };
  const read = (...links: string[]): ClassCodeAnswers =>
    withSavedGrades(storage, parseClassCodeAnswers(links.join('\n'), null) ?? expect.unreachable());
  const kinds = ({ rows }: ClassCodeAnswers): string[] => rows.map(({ verdict }) => verdict.kind);
  const terms = { seed: 7, version: '1.0.0' };
  const links = [link('Ann'), link('Ben'), link('Cy')];
  const passed = { kind: 'passed', passed: 1, of: 1, first: null } as const;
  const rows = read(...links).rows.map((row, i) => (i === 0 ? { ...row, verdict: passed } : row));
  saveGrades(storage, { task, tiedTask: null, rows, terms }, rows[1] ?? null);

  const restored = read(...links);
  expect([kinds(restored), restored.terms]).toEqual([['passed', 'interrupted', 'notRun'], terms]);
  expect(applySeedAndVersion(restored, terms)).toBe(restored);
  expect(kinds(applySeedAndVersion(restored, { ...terms, seed: 8 }))).toEqual(['notRun', 'notRun', 'notRun']);
  expect(kinds(applySeedAndVersion(restored, { ...terms, version: '1.0.1' }))).toEqual(['notRun', 'notRun', 'notRun']);
  const changed = read(link('Ann', `${own}// changed`));
  expect([kinds(changed), changed.terms]).toEqual([['notRun'], undefined]);
  saved = '{"grades":';
  expect(kinds(read(...links))).toEqual(['notRun', 'notRun', 'notRun']);
});
