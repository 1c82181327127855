import { describe, expect, it } from 'vitest';
import { VisitedStateTable, searchStateSpace, type StateSpace } from './stateSearch.ts';

/** The water jug puzzle with 5 and 3 litres. States that satisfy `wrong` are reported as violations. */
function jugs(wrong: (big: number, small: number) => boolean): StateSpace {
  return {
    width: 2,
    initial: () => new Int32Array(2),
    next: (state, visit) => {
      const [big = 0, small = 0] = state;
      const toSmall = Math.min(big, 3 - small);
      const toBig = Math.min(small, 5 - big);
      visit(Int32Array.of(5, small), 'fill big', null);
      visit(Int32Array.of(big, 3), 'fill small', null);
      visit(Int32Array.of(0, small), 'empty big', null);
      visit(Int32Array.of(big, 0), 'empty small', null);
      visit(Int32Array.of(big - toSmall, small + toSmall), 'big to small', null);
      visit(Int32Array.of(big + toBig, small - toBig), 'small to big', null);
    },
    check: ([big = 0, small = 0]) => (wrong(big, small) ? `${big} litres` : null),
  };
}

describe('breadth-first search', () => {
  it('finds every state once', () => {
    expect(searchStateSpace(jugs(() => false))).toMatchObject({
      states: 16,
      represented: 16,
      transitions: 96,
      complete: true,
      counterexample: null,
    });
  });

  it('finds a shortest schedule', () => {
    const { counterexample } = searchStateSpace(jugs((big) => big === 4));
    expect(counterexample).toEqual({
      violation: '4 litres',
      schedule: ['fill big', 'big to small', 'empty small', 'big to small', 'fill big', 'big to small'],
    });
  });

  it('reports an incomplete search when it reaches maxStates', () => {
    expect(
      searchStateSpace(
        jugs(() => false),
        { maxStates: 5 },
      ).complete,
    ).toBe(false);
  });

  it('reports a violating transition and includes it in the schedule', () => {
    const space = jugs(() => false);
    const next: StateSpace['next'] = (state, visit) => {
      space.next(state, (to, label) => visit(to, label, to[0] === 2 && to[1] === 0 ? 'spilt' : null));
    };
    expect(searchStateSpace({ ...space, next }).counterexample).toEqual({
      violation: 'spilt',
      schedule: ['fill big', 'big to small', 'empty small'],
    });
  });
});

describe('VisitedStateTable', () => {
  it('stores 200,000 distinct rows in insertion order with their parents, and rejects duplicates', () => {
    const table = new VisitedStateTable(3);
    const row = (i: number): Int32Array => Int32Array.of(i % 7, i % 1000, Math.floor(i / 7));
    expect(Array.from({ length: 200_000 }, (_, i) => table.add(row(i), i - 1)).indexOf(false)).toBe(-1);
    const read = new Int32Array(3);
    for (const i of [0, 1, 65_535, 65_536, 199_999]) {
      table.read(i, read);
      expect([...read, table.parentOf(i)]).toEqual([...row(i), i - 1]);
      expect(table.add(row(i), 0)).toBe(false);
    }
    expect(table.size).toBe(200_000);
  });
});
