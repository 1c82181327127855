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

const tests = (passed: number) => ({ kind: 'notYet', passed });
const goals = (...holding: boolean[]) => ({ kind: 'notYet', goals: holding.map((holds) => ({ holds })) });

it.each<[string, HomeworkResultRow['verdict'], HomeworkResultRow['verdict']]>([
  ['more tests', tests(11), tests(4)],
  ['more goals', goals(true, false), goals(false, false)],
  ['code that used too much memory, and not a damaged link', { kind: 'outOfMemory' }, { kind: 'unreadable' }],
  ['a run over the limit, and not another task', { kind: 'overLimit' }, { kind: 'otherTask' }],
  ['code that wasn’t judged, since it may pass', { kind: 'stuck' }, tests(11)],
  ['a pass, and not code that wasn’t judged', { kind: 'passed' }, { kind: 'stuck' }],
])('counts the answer with %s, in either order', (_, better, worse) => {
  const countedOf = (...verdicts: HomeworkResultRow['verdict'][]) =>
    markDuplicateSubmissions(
      verdicts.map((verdict, i): HomeworkResultRow => ({ row: i + 1, name: 'Sam', link: `#${i}`, linkNames: null, verdict })),
    )
      .filter(({ duplicateOf }) => duplicateOf === undefined)
      .map(({ verdict }) => verdict);
  expect([countedOf(worse, better), countedOf(better, worse)]).toEqual([[better], [better]]);
});
