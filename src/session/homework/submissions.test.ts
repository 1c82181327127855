/** Checks which links and students are found in tables, mails and web pages. */
import { expect, it } from 'vitest';
import { writeCodeAnswerLink, writeCodeTaskLink } from './codeHomework.ts';
import { findSubmissions } from './submissions.ts';

/** Returns the names in a form's export whose second column has `header` and `cells`. The last student has no link. */
function namesIn(header: string, cells: readonly string[]): (string | null)[] {
  const rows = cells.map((cell, i) => `1/4/2027 10:0${i}:00,${cell},${i === cells.length - 1 ? '' : `#v1.c.link${i}`}`);
  return findSubmissions([`Timestamp,${header},Your link`, ...rows].join('\n')).submissions.map(({ name }) => name);
}

it.each(['Email', 'Email Address', 'Username', 'Student ID'])('takes the names from the column “%s”', (header) => {
  expect(namesIn(header, ['mo', 'alice', 'jo'])).toEqual(['mo', 'alice', 'jo']);
});

it('recognises email addresses under any header', () => {
  const addresses = ['mo@uni.edu', 'alice@uni.edu', 'jo@uni.edu'];
  expect(namesIn('E-Mail-Adresse', addresses)).toEqual(addresses);
});

it.each([
  ['Tutor', 'tutor@uni.edu'],
  ['Status', 'submitted'],
])('doesn’t take all students for one because of the column “%s”', (header, cell) => {
  expect(namesIn(header, [cell, cell, cell])).toEqual([null, null, null]);
});

it('lists every student of a class list in which no link is an answer', () => {
  expect(findSubmissions('Name,Answer\nAnn,https://example.org/x\nBob,\nCy,see mail\n').submissions).toEqual([
    { row: 2, name: 'Ann', link: null, empty: false },
    { row: 3, name: 'Bob', link: null, empty: true },
    { row: 4, name: 'Cy', link: null, empty: false },
  ]);
});

it('prefers a name to an address', () => {
  expect(findSubmissions('Email,Name,Link\nmo@uni.edu,Mo,#v1.c.link').submissions).toMatchObject([{ name: 'Mo' }]);
});

/** Returns the names in a class list whose rows have these cells before the link. */
function namesUnder(header: string, ...rows: readonly string[]): (string | null)[] {
  const text = [`${header};URL`, ...rows.map((row, i) => `${row};#v1.c.link${i}`)].join('\n');
  return findSubmissions(text).submissions.map(({ name }) => name);
}

it.each(['Vorname;Nachname', 'Vorname;Name', 'Name;Surname', 'Prénom;Nom', 'Nombre;Apellidos', 'Nome;Cognome', 'Имя;Фамилия'])(
  'joins the first and the last name under “%s”',
  (header) => {
    expect(namesUnder(header, 'Jo;Ray', 'Tom;Ray', 'Jo;Lee')).toEqual(['Jo Ray', 'Tom Ray', 'Jo Lee']);
  },
);

it.each(['姓名', '氏名', 'ФИО', 'Nom complet', 'Nom', 'Naam', 'Matrikelnummer'])('takes the names from the column “%s”', (header) => {
  expect(namesUnder(`Datum;${header}`, '4.1.;mo', '4.1.;jo')).toEqual(['mo', 'jo']);
});

it('doesn’t repeat a part of the name that has a column of its own', () => {
  expect(namesUnder('Name;Last name', 'Jo Ray;Ray')).toEqual(['Jo Ray']);
  expect(namesUnder('First name;Name', 'Jo;Ray, Jo')).toEqual(['Ray, Jo']);
  expect(namesUnder('Last name;Name;First name', 'Ray;Joanna Ray;Jo')).toEqual(['Joanna Ray']);
});

it('tells students of the same name apart by their numbers', () => {
  const rows = ['Jo Ray;101', 'Jo Ray;102', 'Tom Lee;103', 'Tom Lee;103', 'Tom Lee;'];
  expect(namesUnder('Name;Student ID', ...rows)).toEqual(['Jo Ray (101)', 'Jo Ray (102)', 'Tom Lee', 'Tom Lee', 'Tom Lee']);
});

it('tells students of the same name apart by email addresses under any header', () => {
  const names = namesUnder('Vorname;E-Mail-Adresse', 'Jo;ray@uni.edu', 'Jo;lee@uni.edu', 'Tom;tom@uni.edu');
  expect(names).toEqual(['Jo (ray@uni.edu)', 'Jo (lee@uni.edu)', 'Tom']);
});

const URL = 'https://x.org/#v1.c.AAAA';
const found = (text: string) => findSubmissions(text).submissions.map(({ name, link }) => [name, link]);

it.each([
  `Dear Dr X,\n\nhere is my homework: ${URL}.\n\nBest, Cora`,
  `Servus,\n${URL}\nPfiat di, Cora`,
  `Hi, here is my homework: ${URL}\nBest regards,\nCora`,
  `Hello, ${URL}\nCheers, Cora`,
  `Dear Dr X,\nsorry for the delay, here it is: ${URL}, as promised.\nBest, Cora`,
  `${URL}, thanks\nCora, group 2`,
])('takes no student from the greeting or the sign-off of the mail %j', (mail) => {
  expect(found(mail)).toEqual([[null, '#v1.c.AAAA']]);
});

it.each([
  `Bob,${URL}\nHal,`,
  `Bob, ${URL}\nHal, forgot it`,
  `Bob, here it is: ${URL}\nHal,`,
  `Best, ${URL}\nBob, ${URL}\nHal,`,
  `Name, Link\nBest, dear Dr X here it is: ${URL}\nHal,`,
  `Wer,Abgabe\nBob,"Dear Dr X,\nhere: ${URL}\nBest, Bob"\nHal,`,
  `Bob,see ${URL}\nBest,\nHal,`,
])('reports the student without a link in the class list %j', (list) => {
  expect(found(list).at(-1)).toEqual(['Hal', null]);
});

const task = {
  title: 'Votes',
  text: 'Write onRequestVote until Friday, and mail me the link that the page shows.',
  stage: 'vote',
} as const;
const long = writeCodeAnswerLink({ task, name: 'Cora', code: Array.from({ length: 200 }, (_, i) => i ** 3).join() });
const wrap = (text: string, width: number, lineBreak: string): string =>
  (text.match(new RegExp(`.{1,${width}}`, 'g')) ?? []).join(lineBreak);

it.each(['\n', '\r\n', ' \n', '\n> ', '=\r\n'])('rejoins a link that was wrapped with %j, and keeps the line numbers', (lineBreak) => {
  // One of the widths makes the link end exactly at the end of a line.
  for (const width of [72, 76, `https://x.org/${long}`.length / 2].map(Math.ceil)) {
    const mail = `${wrap(`https://x.org/${long}`, width, lineBreak)}\nCora\n${URL}`;
    expect(findSubmissions(mail).submissions).toMatchObject([
      { row: 1, link: long },
      { row: mail.split('\n').length, link: '#v1.c.AAAA' },
    ]);
  }
});

it('rejoins a wrapped link in a cell, before punctuation, and to a task', () => {
  const table = `name,link\nCora,"${wrap(long, 76, '\n')}. Thanks"\nHal,`;
  expect(findSubmissions(table).submissions).toMatchObject([
    { row: 2, link: long },
    { row: 3, name: 'Hal' },
  ]);
  expect(findSubmissions(wrap(writeCodeTaskLink(task), 60, '\n')).tasks).toEqual([{ row: 1, link: writeCodeTaskLink(task) }]);
});

it('doesn’t join the next line to a whole link or to one that was cut off', () => {
  for (const link of [long, long.slice(0, -9)])
    expect(found(`Cora,${link}\nHal,`)).toEqual([
      ['Cora', link],
      ['Hal', null],
    ]);
});

it.each([
  `<p><a href="${URL}">${URL}</a></p>`,
  `<html xmlns="http://www.w3.org/1999/xhtml">\n<p style="a:b;c:d"><a href="${URL}">\n${URL}\n</a>&nbsp;</p>\n<p style="a:b;c:d">Bye</p>`,
  `<a href="${URL}">${URL.slice(0, -2)}…</a>`,
  `${URL}<${URL}>`,
])('counts the link in %j once', (text) => {
  expect(found(text)).toEqual([[null, '#v1.c.AAAA']]);
});
