import { describe, expect, it } from 'vitest';
import {
  checkResults,
  importNamedTexts,
  importTexts,
  leadersAndViolations,
  type NamedText,
  nodeStatesAfter,
  verdictOf,
} from '../read.testkit.ts';

const textOf = (...lines: readonly object[]): string => lines.map((line) => `@raft ${JSON.stringify(line)}\n`).join('');
const read = (...lines: readonly object[]) => importTexts(textOf(...lines));

describe('logFrom', () => {
  const logAfter = (...lines: readonly object[]) => {
    const log = nodeStatesAfter(read(...lines.map((line) => ({ n: 'S1', ...line }))), Infinity)[0]?.log;
    return Array.from({ length: log?.last ?? 0 }, (_, i) => log?.terms.get(i + 1) ?? null);
  };

  it('appends, overwrites and truncates', () => {
    expect(logAfter({ log: [1, 1] }, { logFrom: 3, log: [2] })).toEqual([1, 1, 2]);
    expect(logAfter({ log: [1, 1, 1] }, { logFrom: 2, log: [2] })).toEqual([1, 2]);
    expect(logAfter({ log: [1, 1, 1] }, { logFrom: 2, log: [] })).toEqual([1]);
  });

  it('keeps an entry that is followed by one of an earlier term', () => {
    expect(logAfter({ log: [1, 3] }, { logFrom: 3, log: [2] })).toEqual([1, 3, 2]);
  });

  it('leaves skipped entries unknown, and mixes with whole logs', () => {
    expect(logAfter({ log: [1] }, { logFrom: 3, log: [2] })).toEqual([1, null, 2]);
    expect(logAfter({ log: [1, 1] }, { logFrom: 2, log: [2] }, { log: [1, 1] })).toEqual([1, 1]);
  });

  it('is checked like the whole log', () => {
    const before = [
      { n: 'S1', role: 'leader', term: 2, log: [1, 2], commit: 2 },
      { n: 'S2', term: 1, log: [1] },
    ];
    const elected = { n: 'S2', role: 'leader', term: 3 };
    expect(leadersAndViolations(read(...before, { n: 'S2', logFrom: 2, log: [1] }, elected))).toContain('leaderLacks');
    expect(leadersAndViolations(read(...before, { n: 'S2', logFrom: 2, log: [2] }, elected))).not.toContain('leaderLacks');
  });

  it.for([0, -1, 'two'])('is refused if it is %j', (logFrom) => {
    expect(read({ n: 'S1', logFrom, log: [1] }).warnings).toHaveLength(1);
  });
});

it('ends a process at stop, and records partitions', () => {
  const trace = read({ n: 'S1', role: 'leader', term: 1 }, { n: 'S1', cut: ['S2'] }, { n: 'S1', stop: true }, { n: 'S1', start: true });
  expect(trace.lanes[0]?.lives.map(({ end }) => end)).toEqual(['stop', 'file']);
  expect(trace.events.get(1)?.reported).toEqual({ cut: ['S2'] });
});

it('checks each test as a separate cluster, even if it is repeated', () => {
  const test = (n: string, passed: boolean) => [{ test: 'Election' }, { n, t: 5, role: 'leader', term: 1 }, { test: 'Election', passed }];
  const trace = read(...test('S1', true), ...test('S2', false));
  expect(trace.clusters).toMatchObject([
    { title: 'Election', passed: true },
    { title: 'Election (2)', passed: false },
  ]);
  expect(trace.warnings).toEqual([]);
  expect(checkResults(trace)).toEqual({});
});

it('reads source positions for a whole line or for each field, and ignores any other `at`', () => {
  const { events, warnings } = read(
    { n: 'S1', term: 1, at: 'my raft.py:7' },
    { n: 'S1', term: 2, vote: 'S2', at: { term: 'raft.go:90 stepDown < raft.go:147 RequestVote' } },
    { n: 'S1', term: 3, at: 1797568568054 },
  );
  expect(events.map(({ source }) => source)).toEqual([
    { term: [{ file: 'my raft.py', line: 7, function: null }] },
    {
      term: [
        { file: 'raft.go', line: 90, function: 'stepDown' },
        { file: 'raft.go', line: 147, function: 'RequestVote' },
      ],
    },
    {},
  ]);
  expect(warnings).toEqual([]);
});

it('names a node by `n`, whatever precedes the line', () => {
  const { lanes } = importTexts('[Thread-1] @raft {"n":"a"}\nWARN @raft {"n":"b"}\nDEBUG | @raft {"n":"c"}\n');
  expect(lanes.map(({ label }) => label)).toEqual(['a', 'b', 'c']);
});

describe('a logger', () => {
  const message = '@raft {"n": "a\\"}", "send": {"to": "b"}, "term": 1}';

  it.for([
    `level=INFO msg=${JSON.stringify(message)} app="kv"`,
    JSON.stringify({ level: 'info', ts: 1.5, msg: `${message}\n`, app: 'kv' }),
    `${message} (raft.go:12)`,
    `${message}\t{"app": "kv"}`,
  ])('may quote the message or add to it: %s', (line) => {
    const { events, warnings } = importTexts(`${line}\n`);
    expect([events.get(0)?.reported, warnings]).toEqual([{ term: 1 }, []]);
  });

  it.for([message + message, `${message}, "commit": 2}`, `msg=${JSON.stringify(message).slice(0, -3)}`])(
    'can’t hide damage: %s',
    (line) => {
      expect(importTexts(`${line}\n${message}\n`).warnings).toMatchObject([{ kind: 'halfLine', line: 1 }]);
    },
  );
});

describe('a test that continues in the next rotated file', () => {
  const leads = (n: string, t: number) => ({ t, n, role: 'leader', term: 1 });
  /** Returns the results of Election Safety with the files, which are given from oldest to newest, in both orders. */
  const results = (...texts: readonly string[]) => {
    const files = texts.map((text, i): NamedText => [i === texts.length - 1 ? 'a.log' : `a.log.${texts.length - 1 - i}`, text]);
    return [files, files.toReversed()].map((each) => verdictOf(importNamedTexts(each), 'electionSafety')?.result);
  };

  it('is violated by two leaders in different files', () => {
    const between = textOf({ t: 2, n: 'C', term: 1 });
    expect(results(textOf({ test: 'T' }, leads('A', 1)), between, textOf(leads('B', 3)))).toEqual(['violated', 'violated']);
  });

  it('isn’t compared with the lines before it, nor with its own repetition', () => {
    const older = textOf(leads('A', 1), { test: 'T' }, { t: 2, n: 'A', term: 0 });
    expect(results(older, textOf(leads('B', 3), { test: 'T' }, leads('C', 4)))).toEqual(['unasked', 'unasked']);
  });
});

it('doesn’t call a falling commit index a violation if an unreadable line between may be a restart', () => {
  const [before, after] = [textOf({ n: 'A', term: 1, commit: 3 }), textOf({ n: 'A', term: 1, commit: 0 })];
  const broken = `@raft {"n":"A","ro${textOf({ n: 'A', start: true })}`;
  const result = (text: string) => verdictOf(importTexts(text), 'monotoneCommit')?.result;
  expect([before + broken + after, broken + before + after, before + after + broken].map(result)).toEqual([
    'undecided',
    'violated',
    'violated',
  ]);
});
