/** Decides whose homework answer a link is, by comparing the name that was typed into it with the names in the teacher's table. */
import { normalizeStudentName } from './taskStart.ts';

/** The fields of a row in a class's homework results that tell who handed in which link. */
export interface NamedSubmission {
  readonly name: string | null;
  readonly link: string | null;
  /** The name in the link, if it differs from the name in the table. */
  readonly linkNames: string | null;
}

export const studentKeyOf = ({ name }: NamedSubmission): string => normalizeStudentName(name ?? '');

/** Splits a name, or the part of an email address before the `@`, into words without accents. */
function wordsOf(name: string): string[] {
  return (
    normalizeStudentName(name)
      .replace(/@\S+/, '')
      .normalize('NFD')
      .replaceAll(/[\u0300-\u036F'’]/g, '')
      .match(/[\p{L}\p{M}]+|\p{N}+/gu) ?? []
  );
}

/** Rates a row's two names: 2 if they are equal, 1 if one has all words of the other ("Bob" and "Ray, Bob"), and otherwise 0. */
function nameFit({ name, linkNames }: NamedSubmission): number {
  if (name === null) return 0;
  if (linkNames === null) return 2;
  const [listed, typed] = [wordsOf(name), wordsOf(linkNames)];
  if (listed.length === 0 || typed.length === 0) return 0;
  const isPart = listed.every((word) => typed.includes(word)) || typed.every((word) => listed.includes(word));
  // An account may join the names in either order, and have a number for namesakes: "raybob (102)".
  const joined = listed.filter((word) => /\D/.test(word)).join('');
  const isJoined = typed.some((_, i) => [listed.join(''), joined].includes([...typed.slice(i), ...typed.slice(0, i)].join('')));
  return isPart || isJoined ? 1 : 0;
}

/**
 * Maps each link to its possible authors: the students who handed it in and whose names fit it best. Each student's key maps to
 * their first row with that link.
 */
export function findLinkAuthors<Row extends NamedSubmission>(rows: readonly Row[]): Map<string | null, Map<string, Row>> {
  const bestFit = new Map<string, number>();
  const authors = new Map<string | null, Map<string, Row>>();
  for (const row of rows) {
    if (row.link === null) continue;
    const [fit, best] = [nameFit(row), bestFit.get(row.link) ?? -1];
    if (fit > best) {
      bestFit.set(row.link, fit);
      authors.set(row.link, new Map());
    }
    const known = authors.get(row.link);
    if (fit >= best && known?.has(studentKeyOf(row)) === false) known.set(studentKeyOf(row), row);
  }
  return authors;
}

/** Returns the rows whose link was also handed in by a student whose name fits it better. */
export function findBorrowedLinks<Row extends NamedSubmission>(rows: readonly Row[]): Set<Row> {
  const authors = findLinkAuthors(rows);
  return new Set(rows.filter((row) => authors.get(row.link)?.has(studentKeyOf(row)) === false));
}

/** Maps each row whose link has the name of another student in the table, and not the sender's, to that student's row. */
export function findNamedClassmates<Row extends NamedSubmission>(rows: readonly Row[]): Map<Row, Row> {
  const keyOf = (name: string | null): string =>
    wordsOf(name ?? '')
      .toSorted()
      .join(' ');
  const byName = new Map(rows.toReversed().map((row) => [keyOf(row.name), row]));
  byName.delete('');
  return new Map(
    rows.flatMap((row) => {
      const classmate = nameFit(row) === 0 ? byName.get(keyOf(row.linkNames)) : undefined;
      return classmate === undefined ? [] : [[row, classmate]];
    }),
  );
}

/**
 * Returns the rows whose link has a name that the teacher should check. If most names don't fit, the table probably has student
 * numbers, and a name stands out only if another student uses it too.
 */
export function findUnexpectedNames<Row extends NamedSubmission>(rows: readonly Row[]): Set<Row> {
  const linked = rows.filter(({ link }) => link !== null);
  const misfits = linked.filter((row) => row.linkNames !== null && nameFit(row) === 0);
  if (misfits.length <= Math.max(1, linked.length / 2)) return new Set(misfits);
  const users = new Map<string, Set<string>>();
  for (const row of rows)
    for (const name of [studentKeyOf(row), normalizeStudentName(row.linkNames ?? '')])
      users.set(name, (users.get(name) ?? new Set<string>()).add(studentKeyOf(row)));
  return new Set(misfits.filter(({ linkNames }) => users.get(normalizeStudentName(linkNames ?? ''))?.size !== 1));
}
