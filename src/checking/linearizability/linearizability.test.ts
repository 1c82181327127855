import { describe, expect, it } from 'vitest';
import {
  type OperationReturnValue,
  type KeyValueOperation,
  dictSequentialSpec,
  type RegisterCall,
  registerModel,
  encodeKeyState,
} from './objectModel.ts';
import {
  createLinearizabilityChecker,
  type LinearizabilityChecker,
  type LinearizabilityOptions,
  type NonLinearizableAnswer,
} from './linearizability.ts';

/** `[1, call]` begins operation 1 on x, `[1, '=', answer]` ends it, `'?'` leaves it unknown, `'-'` refuses it. */
type Line<Call> = readonly [number, Call] | readonly [number, '=', OperationReturnValue] | readonly [number, '?' | '-'];

function play<Call>(check: LinearizabilityChecker<Call>, lines: readonly Line<Call>[]): NonLinearizableAnswer<Call> | null {
  let found: NonLinearizableAnswer<Call> | null = null;
  for (const [id, what, answer] of lines) {
    if (what === '=') found ??= check.return(id, { status: 'ok', answer: answer ?? null });
    else if (what === '?') found ??= check.return(id, { status: 'unknown' });
    else if (what === '-') found ??= check.return(id, { status: 'refused' });
    else check.invoke(id, 'x', what);
  }
  return found;
}

const read: KeyValueOperation = { read: 'x' };
const remove: KeyValueOperation = { delete: 'x' };
const set = (value: string): KeyValueOperation => ({ set: ['x', value] });
const cas = (expected: string | null, next: string): KeyValueOperation => ({ cas: ['x', expected, next] });
const append = (value: string): KeyValueOperation => ({ append: ['x', value] });
const value = (held: string | readonly string[] | null): OperationReturnValue => encodeKeyState(held);

function verdict(lines: readonly Line<KeyValueOperation>[], options: LinearizabilityOptions = {}): string {
  const check = createLinearizabilityChecker(dictSequentialSpec, options);
  play(check, lines);
  return check.verdict();
}

describe('accepts a linearizable history and rejects a similar wrong one', () => {
  const pairs: readonly [string, readonly Line<KeyValueOperation>[], readonly Line<KeyValueOperation>[]][] = [
    [
      'a read after a set',
      [
        [1, set('a')],
        [1, '=', null],
        [2, read],
        [2, '=', value('a')],
      ],
      [
        [1, set('a')],
        [1, '=', null],
        [2, read],
        [2, '=', value(null)],
      ],
    ],
    [
      'a read concurrent with a set sees the old or new value, and later reads never go back',
      [
        [1, set('a')],
        [2, read],
        [2, '=', value(null)],
        [3, read],
        [3, '=', value('a')],
        [1, '=', null],
      ],
      [
        [1, set('a')],
        [2, read],
        [2, '=', value('a')],
        [3, read],
        [3, '=', value(null)],
        [1, '=', null],
      ],
    ],
    [
      'two readers agree on the order of two sets',
      [
        [1, set('a')],
        [2, set('b')],
        [3, read],
        [3, '=', value('a')],
        [4, read],
        [4, '=', value('b')],
        [1, '=', null],
        [2, '=', null],
      ],
      [
        [1, set('a')],
        [2, set('b')],
        [3, read],
        [3, '=', value('a')],
        [4, read],
        [4, '=', value('b')],
        [5, read],
        [5, '=', value('a')],
        [1, '=', null],
        [2, '=', null],
      ],
    ],
    [
      'only one of two compare-and-sets from the same value succeeds',
      [
        [1, cas(null, 'a')],
        [2, cas(null, 'b')],
        [1, '=', true],
        [2, '=', false],
      ],
      [
        [1, cas(null, 'a')],
        [2, cas(null, 'b')],
        [1, '=', true],
        [2, '=', true],
      ],
    ],
    [
      'only one of two concurrent deletes finds the key',
      [
        [1, set('a')],
        [1, '=', null],
        [2, remove],
        [3, remove],
        [2, '=', true],
        [3, '=', false],
      ],
      [
        [1, set('a')],
        [1, '=', null],
        [2, remove],
        [3, remove],
        [2, '=', true],
        [3, '=', true],
      ],
    ],
    [
      'the lengths returned by appends determine the list order',
      [
        [1, append('a')],
        [2, append('b')],
        [2, '=', 1],
        [1, '=', 2],
        [3, read],
        [3, '=', value(['b', 'a'])],
      ],
      [
        [1, append('a')],
        [2, append('b')],
        [2, '=', 1],
        [1, '=', 2],
        [3, read],
        [3, '=', value(['a', 'b'])],
      ],
    ],
    [
      'an append to a string has no effect',
      [
        [1, set('a')],
        [1, '=', null],
        [2, append('b')],
        [2, '=', null],
        [3, read],
        [3, '=', value('a')],
      ],
      [
        [1, set('a')],
        [1, '=', null],
        [2, append('b')],
        [2, '=', 1],
      ],
    ],
    [
      'an operation of unknown outcome takes effect late, once',
      [
        [1, set('a')],
        [1, '?'],
        [2, read],
        [2, '=', value(null)],
        [3, read],
        [3, '=', value('a')],
        [4, remove],
        [4, '=', true],
      ],
      [
        [1, set('a')],
        [1, '?'],
        [2, remove],
        [2, '=', true],
        [3, remove],
        [3, '=', true],
      ],
    ],
    [
      'a pending operation may have taken effect',
      [
        [1, set('a')],
        [2, read],
        [2, '=', value('a')],
      ],
      [
        [1, set('a')],
        [2, read],
        [2, '=', value('b')],
      ],
    ],
    [
      'a refused operation has not taken effect',
      [
        [1, set('a')],
        [2, read],
        [1, '-'],
        [2, '=', value(null)],
      ],
      [
        [1, set('a')],
        [2, read],
        [1, '-'],
        [2, '=', value('a')],
      ],
    ],
    [
      'two concurrent sets of the same value allow two successful deletes',
      [
        [1, set('a')],
        [2, remove],
        [3, set('a')],
        [4, remove],
        [3, '=', null],
        [1, '=', null],
        [4, '=', true],
        [2, '=', true],
      ],
      [
        [1, set('a')],
        [2, remove],
        [3, read],
        [4, remove],
        [3, '=', value('a')],
        [1, '=', null],
        [4, '=', true],
        [2, '=', true],
      ],
    ],
  ];

  it.each(pairs)('%s', (_, right, wrong) => {
    expect(verdict(right)).toBe('linearizable');
    expect(verdict(wrong)).toBe('not');
  });

  // Found by broad fuzzing, seed 329: the checker assumed a single possible state after an operation that overlapped no other.
  it.each(['a', 'b'])('either of two concurrent sets may be last, even after a non-overlapping operation: %s', (last) => {
    const sets: readonly Line<KeyValueOperation>[] = [
      [1, set('a')],
      [2, set('b')],
      [1, '=', null],
      [2, '=', null],
    ];
    const alone: readonly Line<KeyValueOperation>[] = [
      [3, cas('other', 'c')],
      [3, '=', false],
    ];
    expect(verdict([...sets, ...alone, [4, read], [4, '=', value(last)]])).toBe('linearizable');
  });

  it('reports an operation that is refused after its effect was observed', () => {
    const check = createLinearizabilityChecker(dictSequentialSpec);
    const found = play(check, [
      [1, set('a')],
      [2, read],
      [2, '=', value('a')],
      [1, '-'],
    ]);
    expect(found).toMatchObject({ key: 'x', operation: { id: 1, call: set('a') }, answer: null, prefix: 2 });
  });

  it('checks keys independently, each from its given initial state', () => {
    const check = createLinearizabilityChecker(dictSequentialSpec, { startOf: (key) => encodeKeyState(key === 'x' ? 'old' : null) });
    check.invoke(1, 'y', { delete: 'y' });
    play(check, [
      [2, read],
      [2, '=', value('old')],
    ]);
    expect(check.return(1, { status: 'ok', answer: false })).toBeNull();
    expect(check.verdict()).toBe('linearizable');
  });

  it('starts the register model at nil', () => {
    const check = createLinearizabilityChecker<RegisterCall>(registerModel);
    expect(
      play(check, [
        [1, { op: 'cas', expected: '0', next: '1' }],
        [1, '=', false],
        [2, { op: 'read' }],
        [2, '=', null],
      ]),
    ).toBeNull();
    const found = play(check, [
      [3, { op: 'read' }],
      [3, '=', '1'],
    ]);
    expect(found).toMatchObject({ operation: { id: 3 }, answer: { is: '1' }, prefix: 3, states: [null], open: [] });
  });
});

describe('the report of a non-linearizable answer', () => {
  it('lists the answer, the possible values and the pending operations, and is not repeated for later answers', () => {
    const check = createLinearizabilityChecker(dictSequentialSpec);
    const found = play(check, [
      [1, set('a')],
      [1, '=', null],
      [2, set('b')],
      [3, cas('a', 'c')],
      [4, remove],
      [4, '=', false],
    ]);
    expect(found).toEqual({
      key: 'x',
      operation: { id: 4, call: remove },
      answer: { is: false },
      prefix: 4,
      states: expect.arrayContaining([value('a'), value('b'), value('c')]) as unknown,
      open: [
        { id: 2, call: set('b') },
        { id: 3, call: cas('a', 'c') },
      ],
    });
    expect(
      play(check, [
        [2, '=', null],
        [3, '=', true],
        [5, remove],
        [5, '=', false],
      ]),
    ).toBeNull();
    expect(check.findings).toHaveLength(1);
    expect(check.size).toBe(0);
  });
});

describe('memory and search limits', () => {
  it('discards completed operations', () => {
    const check = createLinearizabilityChecker(dictSequentialSpec);
    for (let id = 1; id <= 500; id += 1) {
      play(check, [
        [id, append('a')],
        [id, '=', id],
      ]);
      expect(check.size).toBe(0);
    }
    expect(
      play(check, [
        [501, append('a')],
        [501, '=', 500],
      ]),
    ).not.toBeNull();
  });

  it.each([true, false])('bounds memory while one operation stays pending, and accepts its late result (swapped: %s)', (swapped) => {
    const check = createLinearizabilityChecker(dictSequentialSpec);
    play(check, [[1, cas('700', 'seen')]]);
    for (let id = 2; id <= 3_000; id += 1) {
      play(check, [
        [id, set(String(id))],
        [id, '=', null],
        [-id, read],
        [-id, '=', value(String(id))],
      ]);
      expect(check.size).toBeLessThan(1_200);
    }
    // No read observed the swap, but the next set could have overwritten it, so both results are valid.
    play(check, [[1, '=', swapped]]);
    expect(check.verdict()).toBe('linearizable');
    expect(
      play(check, [
        [4_000, read],
        [4_000, '=', value('seen')],
      ]),
    ).not.toBeNull();
  });

  it('returns the verdict “unknown” and names the limit that was exceeded', () => {
    const tooMany: Line<KeyValueOperation>[] = [];
    for (let id = 1; id <= 5; id += 1) tooMany.push([id, set(String(id))], [id, '?']);
    const unknown = createLinearizabilityChecker(dictSequentialSpec, { limits: { unknown: 3 } });
    play(unknown, [...tooMany, [6, read], [6, '=', value('2')]]);
    expect(unknown.verdict()).toBe('linearizable');
    play(unknown, [
      [7, read],
      [7, '=', value('5')],
    ]);
    expect([unknown.verdict(), unknown.exceededLimit]).toEqual(['unknown', { key: 'x', limit: 'unknown', max: 3 }]);
    const search = createLinearizabilityChecker(dictSequentialSpec, { limits: { search: 5 } });
    const open = Array.from({ length: 12 }, (_, i): Line<KeyValueOperation> => [i + 1, append(String(i))]);
    play(search, [...open, [20, read], [20, '=', value(['none', 'of', 'these'])]]);
    expect(search.verdict()).toBe('unknown');
    expect(search.exceededLimit).toEqual({ key: 'x', limit: 'search', max: 5 });
  });
});
