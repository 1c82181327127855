/** Checks how the answers in several files become the rows of one table. */
import { expect, it } from 'vitest';
import { findClassSubmissions } from './answerFiles.ts';
import { readAnswerFile } from './readAnswerFile.ts';
import { parseSavedAnswers, serializeAnswers } from './savedAnswers.ts';

const read = (files: Record<string, string>) => Object.entries(files).map(([name, text]) => readAnswerFile(name, Buffer.from(text)));
const found = (files: Record<string, string>) => findClassSubmissions(read(files));

it('numbers the rows of several tables consecutively, and keeps their students without a link', () => {
  expect(found({ 'a.csv': 'name,link\nAnn,#v1.c.one\nHal,', 'b.csv': 'link;name\n#v1.c.two;Ben' }).submissions).toMatchObject([
    { row: 1, name: 'Ann' },
    { row: 2, name: 'Hal', empty: true },
    { row: 3, name: 'Ben', source: { file: 'b.csv', row: 2 } },
  ]);
});

it('lets the teacher’s file choose the task, but no student’s', () => {
  const { submissions, tasks } = found({
    'a.txt': '#v1.w.old\n#v1.c.one\nhttps://uni.edu',
    'b.txt': '#v1.w.old',
    'hw/task.txt': '#v1.w.new',
  });
  expect(submissions).toMatchObject([{ link: '#v1.c.one' }, { link: null, isTaskLink: true }]);
  expect(tasks).toMatchObject([{ link: '#v1.w.new', file: 'hw/task.txt' }]);
});

it('tells students of the same name apart by Moodle’s numbers', () => {
  const files = { 'Jo Ray_1_assignsubmission_file_a.txt': '#v1.c.one', 'hw\\Jo Ray_2_assignsubmission_file\\a.txt': '#v1.c.two' };
  expect(found(files).submissions.map(({ name }) => name)).toEqual(['Jo Ray (1)', 'Jo Ray (2)']);
});

it('restores saved files, and saved text as it was', () => {
  for (const input of [read({ 'a.txt': '#v1.c.one', 'b.js': '' }), 'Ann,#v1.c.one', '["#v1.c.one"]', '[null]', ''])
    expect(parseSavedAnswers(serializeAnswers(input))).toEqual(input);
});
