import { expect, test } from 'vitest';
import { buildIsolatingPartition, partitionAroundLeader } from './partitionChoices.ts';
import { listPartitionGroups } from './partitionGroups.ts';

const nodes = ['S1', 'S2', 'S3', 'S4', 'S5'];

test('the leader’s side is a majority or a minority of the voters', () => {
  expect(listPartitionGroups(nodes, partitionAroundLeader(nodes, 'S4', 'majority'))).toEqual([
    ['S1', 'S4', 'S5'],
    ['S2', 'S3'],
  ]);
  expect(listPartitionGroups(nodes, partitionAroundLeader(nodes, 'S4', 'minority'))).toEqual([
    ['S4', 'S5'],
    ['S1', 'S2', 'S3'],
  ]);
  const four = nodes.slice(0, 4);
  expect(listPartitionGroups(four, partitionAroundLeader(four, 'S1', 'majority'))).toEqual([['S1', 'S2', 'S3'], ['S4']]);
  expect(listPartitionGroups(four, partitionAroundLeader(four, 'S1', 'minority'))).toEqual([['S1'], ['S2', 'S3', 'S4']]);
  const two = nodes.slice(0, 2);
  expect(listPartitionGroups(two, partitionAroundLeader(two, 'S2', 'minority'))).toEqual([['S2'], ['S1']]);
});

test('learners don’t count for a side', () => {
  const assignment = partitionAroundLeader(nodes, 'S1', 'majority', ['S1', 'S2', 'S3']);
  expect(listPartitionGroups(nodes, assignment)).toEqual([
    ['S1', 'S2'],
    ['S3', 'S4', 'S5'],
  ]);
});

test('isolation leaves one node alone', () => {
  expect(listPartitionGroups(nodes, buildIsolatingPartition(nodes, 'S3'))).toEqual([['S1', 'S2', 'S4', 'S5'], ['S3']]);
});

test('nodes that are down go to the minority, on whichever side the leader is', () => {
  const groups = (side: 'majority' | 'minority', down: string[]) =>
    listPartitionGroups(nodes, partitionAroundLeader(nodes, 'S1', side, nodes, down));
  expect(groups('majority', ['S2'])).toEqual([
    ['S1', 'S3', 'S4'],
    ['S2', 'S5'],
  ]);
  expect(groups('minority', ['S4'])).toEqual([
    ['S1', 'S4'],
    ['S2', 'S3', 'S5'],
  ]);
});
