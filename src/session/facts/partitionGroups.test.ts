import { expect, test } from 'vitest';
import { partitionFromCuts, listPartitionGroups } from './partitionGroups.ts';

const nodes = ['S1', 'S2', 'S3', 'S4', 'S5'];
const bothWays = (a: string, b: string) => [
  { from: a, to: b },
  { from: b, to: a },
];

test('without cuts everybody is in one group', () => {
  expect(listPartitionGroups(nodes, partitionFromCuts(nodes, []))).toEqual([nodes]);
});

test('partition groups are derived from the cut links', () => {
  const cuts = ['S1', 'S2', 'S5'].flatMap((a) => ['S3', 'S4'].flatMap((b) => bothWays(a, b)));
  expect(listPartitionGroups(nodes, partitionFromCuts(nodes, cuts))).toEqual([
    ['S1', 'S2', 'S5'],
    ['S3', 'S4'],
  ]);
});

test('a single working link joins two groups, even if it is one-way', () => {
  const cuts = nodes.slice(1).flatMap((other) => bothWays('S1', other));
  expect(listPartitionGroups(nodes, partitionFromCuts(nodes, cuts))).toEqual([['S1'], ['S2', 'S3', 'S4', 'S5']]);
  expect(listPartitionGroups(nodes, partitionFromCuts(nodes, cuts.slice(1)))).toEqual([nodes]);
  expect(
    listPartitionGroups(
      nodes,
      partitionFromCuts(
        nodes,
        cuts.filter(({ from }) => from !== 'S2'),
      ),
    ),
  ).toEqual([nodes]);
});
