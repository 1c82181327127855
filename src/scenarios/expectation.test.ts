import { describe, expect, it } from 'vitest';
import type { Json } from '../trace/scenario.ts';
import { collectMismatches, findDifferences } from './expectation.ts';

const findExpectationMismatches = (expected: Json, actual: unknown) => collectMismatches(findDifferences(expected, actual));

const entries = [
  { index: 1, term: 1, command: null },
  { index: 2, term: 3, command: { set: ['x', '7'] } },
];
const state = {
  time: 0,
  nodes: { S1: { role: 'leader', log: entries, logTerms: [1, 3], state: Object.fromEntries([['__proto__', '7']]) } },
  requests: [{ op: 'propose', status: 'ok', result: null }],
  linearizable: null,
};
const said = (expected: Json) =>
  findExpectationMismatches(expected, state).map(({ path, expected: wanted, got }) => `${path}: ${wanted} / ${got}`);

describe('findDifferences', () => {
  it('compares only the expected keys', () => {
    expect(said({})).toEqual([]);
    expect(said({ nodes: { S1: { role: 'leader' } }, requests: [{ status: 'ok' }] })).toEqual([]);
  });

  it('matches log entries by term or by a subset of their keys', () => {
    expect(said({ nodes: { S1: { log: [1, 3] } } })).toEqual([]);
    expect(said({ nodes: { S1: { log: [1, { command: { set: ['x', '7'] } }] } } })).toEqual([]);
    expect(said({ nodes: { S1: { log: [1, 2] } } })).toEqual(['nodes.S1.log: [1,2] / [1,3]']);
    expect(said({ nodes: { S1: { log: [1, { term: 2 }] } } })).toEqual(['nodes.S1.log[1].term: 2 / 3']);
  });

  it('compares lists whole', () => {
    expect(said({ nodes: { S1: { log: [1] } } })).toEqual(['nodes.S1.log: [1] / [1,3]']);
    expect(said({ nodes: { S1: { logTerms: [3, 1] } } })).toEqual(['nodes.S1.logTerms: [3,1] / [1,3]']);
    expect(said({ requests: [] })).toEqual(['requests: [] / [{"op":"propose","status":"ok","result":null}]']);
    expect(said({ nodes: { S1: { logTerms: [] } } })).toEqual(['nodes.S1.logTerms: [] / [1,3]']);
  });

  it('reports every difference, including missing keys', () => {
    expect(said({ time: 5, nodes: { S1: { role: 'follower', state: { y: '1' } } } })).toEqual([
      'time: 5 / 0',
      'nodes.S1.role: "follower" / "leader"',
      'nodes.S1.state.y: "1" / nothing',
    ]);
  });

  it('treats straight and typographic apostrophes as equal only in reasons and details', () => {
    const late = {
      requests: [{ result: 'it’s', reason: 'S4 can’t lead' }],
      violations: [{ detail: 'S1’s log' }],
      nodes: { S1: { state: { reason: 'it’s' } } },
    };
    expect(findExpectationMismatches({ requests: [{ reason: "S4 can't lead" }], violations: [{ detail: "S1's log" }] }, late)).toEqual([]);
    expect(findExpectationMismatches({ requests: [{ reason: "S3 can't lead" }] }, late)).toHaveLength(1);
    expect(findExpectationMismatches({ requests: [{ result: "it's" }], nodes: { S1: { state: { reason: "it's" } } } }, late)).toHaveLength(
      2,
    );
  });

  it('distinguishes null from a missing key, and strings from numbers', () => {
    expect(said({ linearizable: null })).toEqual([]);
    expect(said({ linearizable: true })).toEqual(['linearizable: true / null']);
    expect(said({ nodes: { S1: { state: { z: null } } } })).toEqual(['nodes.S1.state.z: null / nothing']);
    expect(said({ time: '0' })).toEqual(['time: "0" / 0']);
  });

  it('matches __proto__ and constructor only as own properties', () => {
    expect(said({ nodes: { S1: { state: JSON.parse('{"__proto__": "7"}') as object as never } } })).toEqual([]);
    expect(said({ nodes: { S1: { state: { constructor: 'x' } } } })).toEqual(['nodes.S1.state.constructor: "x" / nothing']);
  });
});

describe('matchers', () => {
  it.each<[matcher: Json, holds: unknown[], fails: unknown[]]>([
    [{ atLeast: 2 }, [2, 3, entries[1]], [1, '3', null, undefined, entries[0]]],
    [{ atMost: 2 }, [2, 0], [3, '1', null, undefined]],
    [{ atLeast: 1, atMost: 3, not: 2 }, [1, 3], [0, 2, 4]],
    [{ oneOf: ['a', { absent: true }] }, ['a', undefined], ['b', null]],
    [{ not: null }, ['S1', 0], [null]],
    [{ not: [] }, [['S1']], [[]]],
    [{ absent: true }, [undefined], ['', null]],
    [{ absent: false }, ['', null], [undefined]],
    [{ length: { atMost: 1 } }, [[], ['a']], [['a', 'b'], 'a', undefined]],
    [{ last: { not: 'a' } }, [['a', 'b']], [['b', 'a'], [], 'b']],
    [{ last: 3, length: 2 }, [entries], [entries.slice(1), entries.toReversed()]],
  ])('%j', (matcher, holds, fails) => {
    expect([...holds, ...fails].filter((value) => findExpectationMismatches(matcher, value).length === 0)).toEqual(holds);
  });

  it('are treated as plain keys if the actual value is an object', () => {
    expect(said({ nodes: { S1: { state: { not: 'a' } } } })).toEqual(['nodes.S1.state.not: "a" / nothing']);
    expect(findExpectationMismatches({ length: 'a' }, { length: 'a', term: '1', index: '1', command: 'x' })).toEqual([]);
  });

  it('report the path and both values as data', () => {
    const found = findExpectationMismatches({ time: { atLeast: 1 }, requests: { length: 2, last: { status: 'refused' } } }, state);
    expect(found.map(({ data }) => data)).toEqual([
      { path: ['time'], expected: { atLeast: 1 }, actual: 0 },
      { path: ['requests', 'length'], expected: 2, actual: 1 },
      { path: ['requests', 0, 'status'], expected: 'refused', actual: 'ok' },
    ]);
  });
});

describe('large mismatches', () => {
  it('are shown where they begin to differ', () => {
    const terms = (last: number) => [...Array.from({ length: 1000 }, () => 1), last];
    const [found] = findExpectationMismatches({ logTerms: terms(2) }, { logTerms: terms(3) });
    expect(found?.expected).toMatch(/^…[1,]+2\]$/);
    expect(found?.got).toMatch(/^…[1,]+3\]$/);
  });

  it('are truncated and contain no control characters', () => {
    const [found] = findExpectationMismatches({ ['\u202E'.repeat(1000)]: '\u0000'.repeat(1000) }, {});
    expect(found?.path.length).toBeLessThan(130);
    expect(found?.expected.length).toBeLessThan(410);
    expect(`${found?.path ?? ''}${found?.expected ?? ''}`).not.toMatch(/\p{C}/u);
  });

  it('are limited to 100 reports', () => {
    const expected = Object.fromEntries(Array.from({ length: 100_000 }, (_, i) => [`k${i}`, 1]));
    expect(findExpectationMismatches(expected, {})).toHaveLength(100);
  });
});
