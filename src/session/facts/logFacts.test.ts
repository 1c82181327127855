import { describe, expect, it } from 'vitest';
import type { Configuration, DictValue } from '../../raft/types.ts';
import type { NodeFrame } from '../contract/frame.ts';
import { tolerableNodeFailures } from './faultTolerance.ts';
import { keyValueFreshness, summarizeKeyValueAgreement, buildKeyValueTable, formatDictValue } from './dictTable.ts';
import { makeEntries, makeFrame, makeNodeFrame } from './frame.testkit.ts';

function node(id: string, lastApplied: number, values: Record<string, DictValue>, is = {}) {
  return makeNodeFrame(id, { lastApplied, dict: new Map(Object.entries(values)), ...is });
}

function marks(nodes: ReturnType<typeof node>[], key: string) {
  const table = buildKeyValueTable(nodes);
  return table.columns.map((column) => keyValueFreshness(table, column, key));
}

describe('the key-value table', () => {
  it('lists every key once, sorted, and compares with the newest', () => {
    const nodes = [node('S1', 2, { b: '1' }), node('S2', 3, { b: '1', a: '2' })];
    expect(buildKeyValueTable(nodes).keys).toEqual(['a', 'b']);
    expect(buildKeyValueTable(nodes).newest?.node).toBe('S2');
    expect(marks(nodes, 'a')).toEqual(['older', 'same']);
    expect(marks(nodes, 'b')).toEqual(['same', 'same']);
  });

  it('calls a lower lastApplied behind, not wrong', () => {
    const table = buildKeyValueTable([node('S1', 18, { y: '8' }), node('S3', 15, { y: '5' }), node('S4', 15, { y: '5' })]);
    expect(table.columns.map((column) => column.behind)).toEqual([0, 3, 3]);
    expect(summarizeKeyValueAgreement(table)).toEqual({ kind: 'behind', nodes: ['S3', 'S4'] });
  });

  it('counts only entries that change data as behind', () => {
    const entries = makeEntries([1, 1, 2, 2], 0, [null, { set: ['x', '1'] }, null, { read: 'x' }]);
    const table = buildKeyValueTable([node('S1', 2, { x: '1' }), node('S2', 4, { x: '1' }, { entries }), node('S3', 0, {})]);
    expect(table.columns.map((column) => column.behind)).toEqual([0, 0, 1]);
    expect(table.newest?.node).toBe('S2');
    expect(summarizeKeyValueAgreement(table)).toEqual({ kind: 'behind', nodes: ['S3'] });
  });

  it('reports agreement, ignoring nodes that are down', () => {
    const agree = [node('S1', 5, { x: '1' }), node('S2', 5, { x: '1' })];
    expect(summarizeKeyValueAgreement(buildKeyValueTable(agree))).toEqual({ kind: 'agree', all: true });
    const oneDown = [...agree, node('S3', 0, {}, { status: 'down' })];
    expect(summarizeKeyValueAgreement(buildKeyValueTable(oneDown))).toEqual({ kind: 'agree', all: false });
  });

  it('flags nodes with equal lastApplied and different values, even if both are behind', () => {
    const nodes = [node('S1', 9, { y: '8' }), node('S2', 5, { y: '1' }), node('S3', 5, { y: '2' })];
    expect(marks(nodes, 'y')).toEqual(['same', 'wrong', 'wrong']);
    expect(summarizeKeyValueAgreement(buildKeyValueTable(nodes))).toEqual({ kind: 'wrong', nodes: ['S2', 'S3'] });
  });

  it.each([
    ['only a no-op is left to apply', [1, 2], [{ set: ['x', 'apple'] }, null], { x: 'pear' }],
    ['only a read of that key is left', [1, 1], [{ set: ['x', 'apple'] }, { read: 'x' }], { x: 'pear' }],
    ['the writes that are left change another key', [1, 1], [{ set: ['x', 'apple'] }, { set: ['y', '1'] }], { x: 'pear', y: '1' }],
    ['the other node applied another entry at that index', [2, 2], [null, { set: ['x', 'pear'] }], { x: 'pear' }],
  ] as const)('does not put a different value down to lag if %s', (_, terms, commands, values) => {
    const nodes = [
      node('S1', 1, { x: 'apple' }, { entries: makeEntries([1], 0, [{ set: ['x', 'apple'] }]) }),
      node('S2', 2, values, { entries: makeEntries(terms, 0, commands) }),
    ];
    expect(summarizeKeyValueAgreement(buildKeyValueTable(nodes))).toEqual({ kind: 'diverged', nodes: ['S1', 'S2'] });
    expect([...buildKeyValueTable(nodes).conflicts]).toEqual(['x']);
    expect(buildKeyValueTable(nodes, null, true).conflicts.size).toBe(0);
  });

  it('finds a difference that is a missing key, or an item of a list', () => {
    expect(marks([node('S1', 5, { x: '1' }), node('S2', 5, {})], 'x')).toEqual(['wrong', 'wrong']);
    expect(marks([node('S1', 5, {}), node('S2', 5, { x: '1' })], 'x')).toEqual(['wrong', 'wrong']);
    expect(marks([node('S1', 5, { l: ['a', 'b'] }), node('S2', 5, { l: ['a', 'c'] })], 'l')).toEqual(['wrong', 'wrong']);
    expect(marks([node('S1', 5, { l: ['a', 'b'] }), node('S2', 5, { l: ['a', 'b'] })], 'l')).toEqual(['same', 'same']);
  });

  it('leaves nodes that are down out of every comparison', () => {
    const nodes = [node('S1', 5, { x: '1' }), node('S2', 5, {}, { status: 'down' })];
    expect(marks(nodes, 'x')).toEqual(['same', 'same']);
    expect(buildKeyValueTable(nodes).columns[1]?.behind).toBe(0);
    expect(summarizeKeyValueAgreement(buildKeyValueTable([node('S1', 0, {}, { status: 'down' })]))).toEqual({ kind: 'nothing' });
    expect(buildKeyValueTable([node('S1', 0, {}, { status: 'down' })]).newest).toBeNull();
  });

  it('reuses the sorted key array only while the keys are unchanged', () => {
    const before = buildKeyValueTable([node('S1', 1, { a: '1', b: '1' })]);
    expect(buildKeyValueTable([node('S1', 2, { a: '2', b: '1' })], before).keys).toBe(before.keys);
    expect(buildKeyValueTable([node('S1', 2, { a: '2', c: '1' })], before).keys).toEqual(['a', 'c']);
  });

  it('formats missing values, strings and lists for display', () => {
    expect([undefined, '', '7', ['a', 'b'], []].map((value) => formatDictValue(value))).toEqual(['–', '', '7', '[a, b]', '[]']);
  });
});

const plain = (...voters: string[]): Configuration => ({ voters, votersOutgoing: [], learners: [] });
const names = ['S1', 'S2', 'S3', 'S4', 'S5'];
const cluster = (config: Configuration, other: Record<string, Partial<NodeFrame>> = {}, cuts: string[] = []) =>
  makeFrame(
    names.map((id) => makeNodeFrame(id, { config, ...other[id] })),
    {
      cuts: cuts.flatMap((way) => [
        { from: way.slice(0, 2), to: way.slice(3) },
        { from: way.slice(3), to: way.slice(0, 2) },
      ]),
    },
  );
const down = { status: 'down' } as const;

it('tolerableNodeFailures is the number of running voters beyond a majority', () => {
  expect(tolerableNodeFailures(cluster(plain(...names)))).toBe(2);
  expect(tolerableNodeFailures(cluster(plain(...names), { S1: down, S2: { status: 'paused' } }))).toBe(0);
  expect(tolerableNodeFailures(cluster(plain(...names), { S1: down, S2: down, S3: down }))).toBe(-1);
  // Learners neither help nor harm.
  expect(tolerableNodeFailures(cluster({ ...plain('S1', 'S2', 'S3'), learners: ['S4', 'S5'] }, { S4: down }))).toBe(1);
});

it('tolerableNodeFailures takes the worse half of a joint configuration', () => {
  const joint = { voters: ['S3', 'S4', 'S5'], votersOutgoing: ['S1', 'S2', 'S3'], learners: [] };
  expect(tolerableNodeFailures(cluster(joint))).toBe(1);
  expect(tolerableNodeFailures(cluster(joint, { S1: down }))).toBe(0);
});

it('tolerableNodeFailures uses the majority side of a partition, and is null for a partial partition', () => {
  const apart = (...few: string[]) => few.flatMap((a) => names.filter((b) => !few.includes(b)).map((b) => `${a}-${b}`));
  expect(tolerableNodeFailures(cluster(plain(...names), {}, apart('S1')))).toBe(1);
  expect(tolerableNodeFailures(cluster(plain(...names), {}, apart('S1', 'S2')))).toBe(0);
  expect(tolerableNodeFailures(cluster(plain(...names), {}, ['S1-S2']))).toBeNull();
});
