/** Finds the columns of a class list that identify the students, and reads their names. */
import { normalizeStudentName } from './taskStart.ts';

type Row = readonly string[];

/** Builds a regular expression that matches a whole cell against any of these patterns, ignoring case. */
const anyOf = (...headers: readonly string[]): RegExp => new RegExp(`^(${headers.join('|')})$`, 'iu');

const WHOLE_NAME = anyOf(
  '(full |student |display |your )?name( of student)?|student|who',
  'vollständiger name|nom complet|nombre completo|nome completo|naam|namn|navn|фио|姓名|氏名|名前|이름',
);
// "Nom", "nombre" and "nome" can also mean the whole name. That is harmless, because a first or last name alone is used as it is.
const FIRST_NAME = anyOf('(first|given) ?name', 'vorname|prénom|nombre|nome|voornaam|förnamn|fornavn|imię|имя');
const LAST_NAME = anyOf(
  '(last|sur|family) ?name',
  'nachname|familienname|nom( de famille)?|apellidos?|cognome|sobrenome|apelido|achternaam|efternamn|e[ft]ternavn|nazwisko|фамилия',
);
const ACCOUNT = anyOf('e-?mail( address)?|user ?name|login|(student|user) ?(id|number|no\\.?)', 'matrikelnummer|学号');
const EMAIL_ADDRESS = /^[^\s@]+@[^\s@]+$/;

export function isNameHeader(cell: string): boolean {
  return [WHOLE_NAME, FIRST_NAME, LAST_NAME, ACCOUNT].some((pattern) => pattern.test(cell.trim()));
}

/**
 * Returns the name in each of `rows`, or null if no column identifies the students. Different students of the same name get their
 * account or student number appended.
 * @param columns the candidates: all but the column of links
 * @param answers the rows that have an answer
 */
export function readStudentNames(
  header: Row,
  rows: readonly Row[],
  columns: readonly number[],
  answers: readonly Row[],
): (string | null)[] | null {
  const headed = (pattern: RegExp): number[] => columns.filter((column) => pattern.test(header[column]?.trim() ?? '')).slice(0, 1);
  const hasStudentAddresses = (column: number): boolean => {
    const cells = answers.map((row) => row[column]?.trim() ?? '');
    // A column with a few addresses that repeat is more likely that of the teachers.
    return cells.every((cell) => EMAIL_ADDRESS.test(cell)) && new Set(cells).size > cells.length / 2;
  };
  const [whole, first, last, account] = [headed(WHOLE_NAME), headed(FIRST_NAME), headed(LAST_NAME), headed(ACCOUNT)];
  // Beside only one part of the name, the header "Name" may mean the other part.
  const named = first.length === last.length && whole.length > 0 ? whole : [...first, ...whole, ...last];
  const addresses = columns.filter(hasStudentAddresses).slice(0, 1);
  const choices = [named, columns.length === 1 ? columns : account, addresses];
  const chosen = choices.find(({ length }) => length > 0);
  if (chosen === undefined) return null;
  const read = (row: Row, column = -1): string => row[column]?.trim() ?? '';
  const students = rows.map((row) => {
    const [one = '', other = ''] = chosen.map((column) => read(row, column));
    const name =
      whole.length > 0 && containsName(one, other) ? one : whole.length > 0 && containsName(other, one) ? other : `${one} ${other}`;
    return { name: name.trim(), account: chosen === named ? read(row, account[0] ?? addresses[0]) : '' };
  });
  return distinguishNamesakes(students);
}

/** Returns whether `full` has all words of `part`, and more. */
function containsName(full: string, part: string): boolean {
  const [fullWords, partWords] = [full.split(/[\s,]+/), part.split(/[\s,]+/)];
  return fullWords.length > partWords.length && partWords.every((word) => fullWords.includes(word));
}

/** Returns the students' names, or null for a blank one. Students of the same name get their account appended. */
export function distinguishNamesakes(students: readonly { readonly name: string; readonly account: string }[]): (string | null)[] {
  const accountsByName = new Map<string, Set<string>>();
  for (const { name, account } of students) {
    const key = normalizeStudentName(name);
    if (account !== '') accountsByName.set(key, (accountsByName.get(key) ?? new Set<string>()).add(normalizeStudentName(account)));
  }
  return students.map(({ name, account }) => {
    if (name === '') return null;
    const hasNamesake = account !== '' && (accountsByName.get(normalizeStudentName(name))?.size ?? 0) > 1;
    return hasNamesake ? `${name} (${account})` : name;
  });
}
