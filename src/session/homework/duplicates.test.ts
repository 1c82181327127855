import { expect, it } from 'vitest';
import { markDuplicateSubmissions, type HomeworkResultRow } from './duplicates.ts';

type Handed = readonly [name: string | null, link: string | null, verdict: string, linkNames?: string];

/** For each row, the number of the row that counts in its place, or null. */
function duplicatesIn(...handed: readonly Handed[]): (number | null)[] {
  const rows = handed.map(([name, link, kind, linkNames = null], i): HomeworkResultRow => ({
    row: i + 1,
    name,
    link,
    linkNames,
    verdict: { kind },
  }));
  return markDuplicateSubmissions(rows).map(({ duplicateOf }) => duplicateOf?.row ?? null);
}

it('counts a link that was pasted twice once', () => {
  expect(duplicatesIn(['Ann', '#a', 'passed'], ['Ben', '#b', 'passed'], ['Ann', '#a', 'passed'])).toEqual([null, null, 1]);
});

it('counts a student’s best answer, however the name is spaced or capitalised', () => {
  expect(duplicatesIn(['Ann Lee', '#a', 'notYet'], ['ann  LEE', '#b', 'passed'], ['Ann Lee', null, 'missing'])).toEqual([2, null, 2]);
});

it('counts a copied link for the student whom it names', () => {
  expect(duplicatesIn(['Ben', '#a', 'passed', 'Ann'], ['Ann', '#a', 'passed'])).toEqual([2, null]);
});

it('doesn’t treat rows without a name or a link as duplicates', () => {
  expect(duplicatesIn([null, null, 'unreadable'], [null, null, 'unreadable'], ['Ann', null, 'missing'])).toEqual([null, null, null]);
});
