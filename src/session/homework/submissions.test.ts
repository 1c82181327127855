/** Checks which columns of a table identify the students. */
import { expect, it } from 'vitest';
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

it('prefers a name to an address', () => {
  expect(findSubmissions('Email,Name,Link\nmo@uni.edu,Mo,#v1.c.link').submissions).toMatchObject([{ name: 'Mo' }]);
});
