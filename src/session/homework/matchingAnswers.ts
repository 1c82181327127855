/** Finds the homework answers that equal another student's, for both kinds of homework. */
import { findBorrowedLinks, type NamedSubmission, studentKeyOf } from './authorship.ts';

/**
 * Maps each row to the first row of another student that has the same key. Rows with a null key aren't compared. Nobody is matched
 * for having their own link sent by someone else.
 */
export function findMatchingAnswers<Row extends NamedSubmission>(rows: readonly Row[], keyOf: (row: Row) => string | null): Map<Row, Row> {
  const borrowed = findBorrowedLinks(rows);
  const groups = new Map<string, { readonly members: Row[]; readonly authorsByLink: Map<string | null, Row> }>();
  for (const row of rows) {
    const key = keyOf(row);
    if (key === null) continue;
    const group = groups.get(key) ?? { members: [], authorsByLink: new Map<string | null, Row>() };
    groups.set(key, group);
    group.members.push(row);
    if (!borrowed.has(row) && !group.authorsByLink.has(row.link)) group.authorsByLink.set(row.link, row);
  }
  const matches = new Map<Row, Row>();
  for (const { members, authorsByLink } of groups.values()) {
    const authors = [...authorsByLink.values()];
    for (const row of members) {
      // A student who submits twice has not copied.
      const match = authors.find((other) => (other.link !== row.link || borrowed.has(row)) && studentKeyOf(other) !== studentKeyOf(row));
      if (match !== undefined) matches.set(row, match);
    }
  }
  return matches;
}
