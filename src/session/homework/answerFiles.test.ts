/** Checks how the answers in several files become the rows of one table. */
import { expect, it } from 'vitest';
import { findClassSubmissions } from './answerFiles.ts';
import { findBorrowedLinks } from './authorship.ts';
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

it('identifies students by the names of Canvas’s files, but not by names that only look alike', () => {
  const names = (...paths: string[]) =>
    found(Object.fromEntries(paths.map((path, i) => [path, `#v1.c.link${i}`]))).submissions.map(({ name }) => name);
  expect(names('d/kimsam_103_text.html', 'd/kimsam_104_link.html', 'raybob_LATE_102_9003_a.txt')).toEqual([
    'kimsam (103)',
    'kimsam (104)',
    'raybob',
  ]);
  expect(names('hw_2027_0105_ann.txt', 'hw_2027_0106_bob.txt')).toEqual([null, null]);
});

it('takes a link that two of Canvas’s students sent for that of the one whom it names', () => {
  const rows = ['copycarl', 'leeann (101)'].map((name) => ({ name, link: 'same', linkNames: 'Ann Lee' }));
  expect([...findBorrowedLinks(rows)]).toEqual([rows[0]]);
});

it('finds each link of a mail once, also in base64, and takes no address in its signature for an answer', () => {
  const body = '#v1.c.one\n#v1.c.two\n> #v1.c.one\n-- \nhttps://uni.edu/~bob\n';
  const encoded = `From: Bob\r\nContent-Transfer-Encoding: base64\r\nMIME-Version: 1.0\r\n\r\n${btoa(body).replaceAll(/.{20}/g, '$&\r\n')}\r\n--end--`;
  for (const mail of [body, encoded])
    expect(found({ 'bob.eml': mail }).submissions.map(({ link }) => link)).toEqual(['#v1.c.one', '#v1.c.two']);
});
