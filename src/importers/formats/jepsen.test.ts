// Tests that every layout of a Jepsen history gives the same operations and verdicts, and that nothing is skipped without a warning.
import { describe, expect, it } from 'vitest';
import type { LogCheckVerdict } from '../checks/checkVerdict.ts';
import { importTexts, verdictOf } from '../read.testkit.ts';
import { splitHistoryIntoLines, isHistoryOnOneLine } from './jepsen.ts';

type Entry = readonly [process: number, type: string, f: string, value: string];

function done(f: string, asked: string, answered = asked, process = 0): Entry[] {
  return [
    [process, 'invoke', f, asked],
    [process, 'ok', f, answered],
  ];
}

function failed(f: string, value: string, error = 'nil'): Entry[] {
  return [
    [0, 'invoke', f, value],
    [0, 'fail', f, `${value} :error ${error}`],
  ];
}

function maps(entries: readonly Entry[], between = ', '): string[] {
  return entries.map(
    ([process, type, f, value], index) =>
      `{${[`:index ${index}`, `:process ${process}`, `:type :${type}`, `:f :${f}`, `:value ${value}`].join(between)}}`,
  );
}

function objects(entries: readonly Entry[]): object[] {
  return entries.map(([process, type, f, value]) => ({ process, type, f, value: value === 'nil' ? null : Number(value) }));
}

function verdict(text: string): LogCheckVerdict | undefined {
  return verdictOf(importTexts(text), 'linearizability');
}

function result(...entries: readonly Entry[][]): string | undefined {
  return verdict(maps(entries.flat()).join('\n'))?.result;
}

const layouts: Readonly<Record<string, (entries: readonly Entry[]) => string>> = {
  'one vector on one line': (entries) => `[${maps(entries).join(' ')}]`,
  'one list on one line, put on lines of their own': (entries) => splitHistoryIntoLines(`(${maps(entries).join(', ')})`).join('\n'),
  'two maps a line': (entries) =>
    maps(entries)
      .map((map, i) => map + (i % 2 === 0 ? '\n' : ''))
      .join(''),
  'maps without commas': (entries) => maps(entries, ' ').join('\n'),
  'maps over several lines': (entries) => `[${maps(entries, ',\n  ').join('\n ')}]\n`,
  'keys and values on lines of their own': (entries) => maps(entries, ' ').join(' ').replaceAll(' ', '\n'),
  'tagged records': (entries) =>
    `[${maps(entries)
      .map((map) => `#jepsen.history.Op${map}`)
      .join(' ')}]`,
  'inside a test’s map': (entries) =>
    `{:name "etcd {", :history [${maps(entries).join('\n')}], :results {:valid? false, :op ${maps(entries)[0]}}}`,
  'with comments, a nemesis and errors': (entries) =>
    maps(entries).join(
      ' ; {:type :ok\n{:process :nemesis, :type :info, :f :start, :value [:isolated {"n1" #{"n2"}}], :error "a }\n\\" b"}\n',
    ),
  'behind a logger’s prefix': (entries) =>
    maps(entries)
      .map((map) => `2024-05-02 09:00:00,123{GMT}\tINFO\tjepsen.print: ${map}\n`)
      .join(''),
  'JSON on one line': (entries) => JSON.stringify(objects(entries)),
  'JSON over several lines': (entries) => JSON.stringify(objects(entries), null, 2),
};

describe.each(Object.entries(layouts))('a history as %s', (_, write) => {
  it('has all its operations, in their order', () => {
    const history = (read: string): string => write([...done('write', '1'), ...done('write', '2'), ...done('read', 'nil', read, 1)]);
    expect(importTexts(history('2')).warnings).toEqual([]);
    expect(verdict(history('2'))).toEqual({ check: 'linearizability', result: 'holds', asked: 3 });
    expect(verdict(history('1'))).toMatchObject({ result: 'violated', found: [{ history: { operation: 2 } }] });
  });
});

it('detects a single-line history and splits it into one operation per line', () => {
  const all = maps(done('write', '"} {"'));
  expect([all.join(' '), all.join('\n')].map(isHistoryOnOneLine)).toEqual([true, false]);
  expect(splitHistoryIntoLines(all.join(' '))).toEqual(all);
});

describe('values', () => {
  it('of Jepsen’s etcd test have a key and a version, and both count', () => {
    const written = [
      ...done('write', '[0 [nil 3]]', '[0 [1 3]]'),
      ...done('cas', '[0 [nil [3 4]]]', '[0 [2 [3 4]]]'),
      ...done('write', '[0 [nil 4]]', '[0 [3 4]]'),
    ];
    const reads = (key: number, value: string): Entry[] => done('read', `[${key} [nil nil]]`, `[${key} ${value}]`);
    expect(result(written, reads(0, '[3 4]'), reads(1, '[nil nil]'))).toBe('holds');
    for (const stale of ['[1 3]', '[2 4]', '[3 3]', '[nil nil]']) expect(result(written, reads(0, stale))).toBe('violated');
    const lost: Entry[] = [
      [1, 'invoke', 'write', '[0 [nil 5]]'],
      [1, 'info', 'write', '[0 [nil 5]]'],
    ];
    expect(result(written, lost, reads(0, '[4 5]'))).toBe('holds');
    expect(result(done('write', '[nil 3]', '[1 3]'), done('read', '[nil nil]', '[1 3]'))).toBe('holds');
  });

  it('may be nil, pairs, or integers that are too long for a float', () => {
    expect(result(done('cas', '[nil 1]'), done('write', 'nil'), done('read', 'nil'))).toBe('holds');
    expect(result(done('write', '[1 2]'), done('read', 'nil', '[1 2]'))).toBe('holds');
    expect(result(done('write', '[1 2]'), done('write', '[3 4]'), done('read', 'nil', '[1 2]'))).toBe('violated');
    expect(result(done('write', '9007199254740993'), done('read', 'nil', '9007199254740992'))).toBe('violated');
  });

  it('get no verdict if a response doesn’t match its request, or no operation succeeds', () => {
    expect(result(done('write', '1', '2'), done('read', 'nil', '2'))).toBe('unasked');
    expect(result(done('read', '[0 nil]', '[1 nil]'))).toBe('unasked');
    expect(result([[0, 'invoke', 'write', '1']])).toBe('unasked');
  });

  it('are checked when process IDs are keywords', () => {
    expect(verdict(':a :invoke :write 1\n:a :ok :write 1\n:b :invoke :read nil\n:b :ok :read nil\n')?.result).toBe('violated');
  });
});

describe('an initial value', () => {
  const reads = (value: string): Entry[] => done('read', 'nil', value);

  it('is accepted and reported in the verdict', () => {
    const history = [...reads('0'), ...done('cas', '[0 1]'), ...done('write', '0'), ...reads('0')];
    expect(verdict(maps(history).join('\n'))).toMatchObject({ result: 'holds', initial: [{ key: '', value: '0' }] });
    expect(result(done('cas', '[7 1]'), reads('1'))).toBe('holds');
  });

  it('may be 0 after a failed attempt to write 0', () => {
    expect(result(failed('cas', '[3 0]'), reads('0'))).toBe('holds');
    expect(result(failed('write', '0'), reads('0'))).toBe('holds');
    expect(result(failed('write', '3'), reads('3'))).toBe('violated');
  });

  it('doesn’t hide a read of a stale, never written or not yet written value', () => {
    expect(result(reads('0'), done('write', '1'), reads('0'))).toBe('violated');
    expect(result(done('write', '1'), reads('7'))).toBe('violated');
    expect(result(reads('0'), reads('7'))).toBe('violated');
    expect(result(reads('nil'), reads('0'))).toBe('violated');
    expect(result(reads('3'), done('write', '3'))).toBe('violated');
  });
});

describe('an operation that can’t be read', () => {
  const [write = '', written = '', ...rest] = maps([...done('write', '1'), ...done('write', '2', '2', 1), ...done('read', 'nil', '1')]);

  it.each([
    '{:process 2, :type :invoke, :f :wri',
    '{:process 2, :type',
    '{:type :invoke, :f :write, :value 1}',
    '{:process 2, :type :invoke, :f :write, :value [1}',
    'cess 2, :type :invoke, :f :write, :value 1}',
    '[2 :invoke :write 1]',
    '{:ops [{:process 2, :type :invoke, :f :write, :value 1}]}',
    '{:process 0, :type :ok, :f :write, :value 1}',
  ])('leaves the history undecided, since it may explain what follows: %s', (broken) => {
    expect(verdict([write, written, broken, ...rest].join('\n'))).toMatchObject({ result: 'undecided', why: 'inputUnread', asked: 3 });
    expect(verdict([write, written, broken].join('\n'))?.result).toBe('undecided');
    expect(verdict([write, written, ...rest, broken].join('\n'))?.result).toBe('violated');
  });

  it.each(['1 :invoke :write [2', '1 :inv', '1 :invoke :read nil 1 :ok :read 7', write])('leaves a text log undecided: %s', (broken) => {
    expect(verdict(`0 :invoke :write 1\n0 :ok :write 1\n${broken}\n`)?.result).toBe('undecided');
  });

  it('isn’t reported for the analysis at the end of a Jepsen log', () => {
    expect(
      verdict(`0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 1\n{:valid? true,\n :op\n ${written}}\n`)?.result,
    ).toBe('holds');
  });
});

describe('a :key field', () => {
  const written = [...done('write', '1 :key "a"'), ...done('write', '2 :key "b"')];

  it('names the register, in the request, the response or both', () => {
    expect(result(written, done('read', 'nil :key "a"', '1 :key "a"'))).toBe('holds');
    expect(result(written, done('read', 'nil :key "a"', '2 :key "a"'))).toBe('violated');
    expect(result(written, done('cas', '[1 3]', '[1 3] :key "a"'), done('read', 'nil :key "a"', '3'))).toBe('holds');
  });

  it('leaves no verdict if an operation lacks it, or its response has another', () => {
    expect(result(written, done('read', 'nil', '2'))).toBe('unasked');
    expect(result(written, done('read', 'nil :key "a"', '2 :key "b"'))).toBe('unasked');
  });
});

it('warns about keys and values that differ only in their type', () => {
  const warnings = (...entries: Entry[][]) =>
    importTexts(maps(entries.flat()).join('\n')).warnings.map(({ kind, line }) => `${kind} ${line}`);
  expect(warnings(done('write', '1'), done('read', 'nil', '"1"'))).toEqual(['mixedTypes 4']);
  expect(warnings(done('write', '{:a [true]}'), done('cas', '[{:a ["true"]} 2]'))).toEqual(['mixedTypes 3']);
  expect(warnings(done('write', '[1 5]'), done('read', '["1" nil]', '["1" 5]'))).toEqual(['mixedTypes 3']);
  expect(warnings(done('write', '["1" 1]'), done('write', '["2" "1"]'), done('read', '["1" nil]', '["1" 1]'))).toEqual([]);
});

it.for([
  (entries: Entry[]) => `${maps(entries).join('\n')}\n`,
  (entries: Entry[]) =>
    `INFO jepsen.core Running test:\n${entries.map(([n, type, f, value]) => `${n} :${type} :${f} ${value}\n`).join('')}`,
])('checks each test in a file separately (%#)', (write) => {
  const test = (read: string): string => write([...done('read', 'nil'), ...done('write', '1'), ...done('read', 'nil', read)]);
  expect(importTexts(test('1') + test('1')).warnings).toEqual([]);
  expect(verdict(test('1') + test('1'))).toMatchObject({ result: 'holds', asked: 6 });
  expect(verdict(test('1') + test('nil'))).toMatchObject({ found: [{ history: { operation: 5, of: 3 } }] });
});

it.for([
  ['read', '[0 nil]', '[:key-does-not-exist "not found"]', 'violated'],
  ['read', '[1 nil]', '[:key-does-not-exist "not found"]', 'holds'],
  ['read', '[0 nil]', '[:timeout "key-does-not-exist"]', 'holds'],
  ['cas', '[0 [1 2]]', '[:key-does-not-exist nil]', 'violated'],
  ['cas', '[1 [nil 2]]', '[:key-does-not-exist nil]', 'holds'],
  ['cas', '[0 [1 2]]', '[:precondition-failed "had 3"]', 'violated'],
  ['cas', '[0 [3 2]]', '[:precondition-failed "had 1"]', 'holds'],
] as const)('after a write of [0 1], %s %s fails with %s: %s', ([f, value, error, expected]) => {
  const before = [...done('write', '[0 1]'), ...done('read', '[0 nil]', '[0 1]')];
  expect(result(before, failed(f, value, error))).toBe(expected);
  const lines = [...before, ...failed(f, value, error)].map((entry) => `0 :${entry[1]} :${entry[2]} ${entry[3].replace(':error ', '')}\n`);
  expect(verdict(lines.join(''))?.result).toBe(expected);
});

it('doesn’t list the new value of a failed compare-and-set as possible', () => {
  const held = expect.arrayContaining([{ line: 3, values: ['1'] }]) as unknown;
  expect(verdict(maps([...done('write', '1'), ...failed('cas', '[1 2]')]).join('\n'))).toMatchObject({ found: [{ history: { held } }] });
});

describe('a damaged history', () => {
  const textOf = (...entries: readonly Entry[]): string =>
    entries.map(([process, type, f, value]) => `INFO  jepsen.util - ${process}\t:${type}\t:${f}\t${value}\n`).join('');
  const warningsOf = (text: string) => importTexts(text).warnings.map(({ kind, line }) => [kind, line]);

  it('is never violated if it is correct, and only its beginning is missing', () => {
    // The write of 3 takes effect first, although its reply comes after that of the write of 2.
    const whole: Entry[] = [
      [0, 'invoke', 'write', '3'],
      ...done('write', '2', '2', 1),
      [2, 'invoke', 'cas', '[2 4]'],
      [0, 'ok', 'write', '3'],
      [2, 'ok', 'cas', '[2 4]'],
      ...done('read', 'nil', '4', 1),
    ];
    expect(verdict(textOf(...whole))?.result).toBe('holds');
    expect(verdict(textOf(...whole.slice(4)))).toMatchObject({ result: 'undecided', why: 'beginningMissing' });
  });

  it('is undecided if a cut in its last line changes the value of a read', () => {
    const whole = textOf(...done('write', '12'), ...done('read', 'nil', '12'));
    expect(verdict(whole.slice(0, -1))?.result).toBe('holds');
    for (const cut of [2, 3]) expect(verdict(whole.slice(0, -cut))).toMatchObject({ result: 'undecided', why: 'lastLineOpen' });
    expect(verdict(`${whole.slice(0, -2)}\n`)?.result).toBe('violated');
  });

  it('gets a warning where its indexes skip', () => {
    const lines = maps([...done('write', '1'), ...done('write', '2'), ...done('read', 'nil', '2')]);
    expect(warningsOf(lines.toSpliced(2, 2).join('\n'))).toEqual([['indexSkips', 3]]);
  });

  it('gets a warning for the remains of two lines after a logger’s prefix', () => {
    expect(warningsOf(textOf(...done('write', '1'), [3, 'invok', 'read', '3']))).toEqual([['halfLine', 3]]);
  });
});
