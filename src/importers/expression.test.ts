import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../base/resumable.ts';
import { validateLogRegex, LogLineRegex } from './formats/expression.ts';
import { importLogs } from './read.ts';
import { decode, checkResults, describeMessages, describeSpans } from './read.testkit.ts';
import type { ImportedTrace } from './importedTrace.ts';

/** Each text is a file, called a.log, b.log and so on. */
function readWith(source: string, ...texts: readonly string[]): ImportedTrace {
  const sources = texts.map((text, i) => ({
    name: `${'abc'[i]}.log`,
    bytes: new TextEncoder().encode(text),
    expression: new LogLineRegex(source),
  }));
  return runToCompletion(importLogs(sources, decode));
}

const LINES = `17:44:19.100 [node-1] starting
17:44:19.250 [node-1] term 2: became candidate
17:44:19.251 [node-1] term 2: RequestVote => node-2
17:44:19.263 [node-2] term 2: RequestVote <= node-1
17:44:19.270 [node-1] now leader, term 2
17:44:21.000 [node-2] became leader of term 2
`;
const SOURCE = String.raw`^(?<time>\S+)|\[(?<node>[\w-]+)\]|term (?<term>\d+)|(?:became|now) (?<role>\w+)|(?<message>\w+) (?:=> (?<to>\S+)|<= (?<from>\S+))`;

describe('a custom regular expression', () => {
  it('matches named groups in any order, and yields roles, messages and check results', () => {
    const trace = readWith(SOURCE, LINES);
    expect(trace.files).toMatchObject([{ format: 'expression', told: 5, clock: 'day', resolution: 1 }]);
    expect(describeSpans(trace, 'node-1')).toEqual(['candidate 2 @2', 'leader 2 @5']);
    expect(describeMessages(trace, 'RequestVote')).toEqual(['a.log:3 → a.log:4']);
    expect(checkResults(trace)['electionSafety']).toMatchObject([{ kind: 'twoLeaders', term: 2 }]);
  });

  it('may omit the node group if each file is one node, and may use Python’s group syntax', () => {
    const trace = readWith(String.raw`(?P<role>leader|follower) (?P<term>\d+)`, 'leader 1\n', 'follower 1\nleader 2\n');
    expect(trace.lanes.map(({ label }) => label)).toEqual(['a', 'b']);
    expect(checkResults(trace)['electionSafety']).toBe(2);
  });

  it('doesn’t carry the leader role into a new term if a line has only the term', () => {
    const trace = readWith(String.raw`(?<node>S\d)|(?<role>leader)|term (?<term>\d+)`, 'S1 leader, term 1\nS1 term 2\n');
    expect(describeSpans(trace, 'S1')).toEqual(['leader 1 @1', 'null 2 @2']);
  });

  it('gives a warning if it matches nothing, and no events for empty matches', () => {
    expect(readWith(SOURCE, 'dear diary\n').warnings).toMatchObject([{ kind: 'nothingTold' }]);
    // This matches only the empty string, at every position.
    expect(readWith('(?<term>\\d*)', 'dear diary\n').events).toHaveLength(0);
  });

  it('is rejected with a reason if invalid', () => {
    expect(validateLogRegex(SOURCE)).toBeNull();
    expect(validateLogRegex('(?<term>')).toEqual({ fault: 'invalid', why: 'Unterminated group' });
    expect(validateLogRegex('(?<trem>.)')).toEqual({ fault: 'unknownGroup', group: 'trem', meant: 'term' });
    expect([validateLogRegex('term (.)'), validateLogRegex('(?<node>.)')]).toEqual([{ fault: 'noGroup' }, { fault: 'noGroup' }]);
  });
});

const FIELDS = String.raw`^(?<time>\S+)|\[(?<node>\w+)\]|became (?<role>\w+)|term (?<term>\S+)|vote=(?<vote>\S+)|commit=(?<commit>\S+)`;

it.for(['-1', 'null', '""', 'None', '<nil>', 'nil,'])('takes vote=%s for no vote', (none) => {
  const { events } = readWith(FIELDS, `1 [a] term 1 vote=${none}\n2 [a] vote=node-1\n`);
  expect(events.map(({ reported }) => reported.vote)).toEqual([null, 'node-1']);
});

it.for([
  ['[b] became primary term 1', 'badField', 'role', 'undecided'],
  ['[b] became leader term 0x2', 'badField', 'term', 'undecided'],
  ['[b] commit=many', 'badField', 'commit', 'undecided'],
  ['[n-2] became leader term 1', 'writerUnknown', 'node', 1],
])('warns about %s', ([line, kind, field, result]) => {
  const trace = readWith(FIELDS, `1 [a] became leader term 1 commit=-1\n2 [b] became follower term 1\n3 ${line}\n4 unrelated\n`);
  expect(trace.warnings).toMatchObject([{ kind, field, line: 3, count: 1 }]);
  expect(checkResults(trace)['electionSafety']).toBe(result);
});

it('reports a falling commit index only if the expression would show a restart', () => {
  const result = (source: string, word: string) =>
    checkResults(readWith(source, `1 [a] commit=5\n2 [a] ${word}\n3 [a] commit=0\n4 [a] commit=1\n`))['monotoneCommit'];
  expect(result(FIELDS, 'booting')).toBe('undecided');
  expect(result(`${FIELDS}|(?<start>booting)`, 'booting')).toBe(3);
  expect(result(`${FIELDS}|(?<start>booting)`, 'running')).toMatchObject([{ kind: 'commitFell' }]);
});

it.for([
  [['23:59:58 00:00:02'], [0, 4]],
  [
    ['23:59:58 00:00:02', '00:00:01'],
    [0, 3, 4],
  ],
  [
    ['00:00:01', '23:59:58 00:00:02'],
    [0, 3, 4],
  ],
  [['00:00:00 23:59:59 00:00:01'], [0, -1, 1]],
  [
    ['22:00:00', '01:00:00 23:00:00'],
    [0, 21 * 3600, 22 * 3600],
  ],
] as const)('puts the times of day in the files %j on the right days', ([texts, seconds]) => {
  const { events, files } = readWith(FIELDS, ...texts.map((text, i) => text.replaceAll(/(\S+) ?/g, `$1 [n${i}] term 1\n`)));
  expect(events.map(({ time }) => ((time ?? NaN) - (events.get(0)?.time ?? NaN)) / 1000)).toEqual(seconds);
  expect(files.map(({ clock }) => clock)).toEqual(texts.map(() => 'day'));
});

it.for([
  ['electionSafety', '1 [a] became leader term 1\n2 [b] became follower term 1\n3 [b] became leader', 'twoLeaders'],
  ['oneVote', '1 [a] term 1 vote=a\n2 [a] vote=b', 'twoVotes'],
] as const)('reports a violation of %s only if both lines have their term', ([check, lines, kind]) => {
  expect(checkResults(readWith(FIELDS, `${lines}\n`))[check]).toBe('undecided');
  expect(checkResults(readWith(FIELDS, `${lines} term 1\n`))[check]).toMatchObject([{ kind }]);
});
