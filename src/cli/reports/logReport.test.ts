// Tests what the terminal's summary says about client histories, and about `@raft` lines with common mistakes.
import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { logImporterWords } from '../../i18n/en/importerWords.ts';
import { checkImportedTrace } from '../../importers/checks/checkImportedTrace.ts';
import { scriptedLog } from '../../importers/programLogs.testkit.ts';
import { importTexts } from '../../importers/read.testkit.ts';
import { createAnsiTextStyles } from '../io/style.ts';
import { formatLogCheckSummary } from './logReport.ts';

function report(text: string): string {
  const trace = importTexts(text);
  const warnings = trace.warnings.map((warning) => logImporterWords.trouble(trace, warning));
  return [...warnings, formatLogCheckSummary(trace, runToCompletion(checkImportedTrace(trace)), createAnsiTextStyles(false))]
    .join('\n')
    .trimEnd();
}

describe('a history', () => {
  const requestOfRead = (value: string): string => (value.startsWith('[') ? value.replace(/ .*/, ' nil]') : 'nil');
  /** Writes the text lines of operations that follow each other. Each is a function, a value, and the type of its completion. */
  const history = (...calls: readonly (readonly [f: string, value: string, type?: string])[]): string =>
    calls
      .map(([f, value, type = 'ok']) => `0\t:invoke\t:${f}\t${f === 'read' ? requestOfRead(value) : value}\n0\t:${type}\t:${f}\t${value}\n`)
      .join('');

  it('is called linearizable, without a list of Raft’s rules', () => {
    const text = report(history(['write', '1'], ['read', '1']));
    expect(text).toMatch(/✓ The history is linearizable\.$/);
    expect(text).not.toContain('Election Safety');
  });

  it('gets no tick if it needs an initial value other than 0', () => {
    expect(report(history(['read', '0']))).toMatch(/✓ The history is linearizable\. This assumes/);
    expect(report(history(['read', '7']))).toMatch(
      /\? The history is linearizable only if a register didn’t start empty\. This assumes that the register began as 7/,
    );
  });

  it('can’t read a later write if it begins with the start of its test', () => {
    expect(report(`INFO jepsen.core: Running test\n${history(['read', '3'], ['write', '3'])}`)).toContain('✗ Linearizability');
  });

  it('lists the operations of the first violation, and counts the keys that have one', () => {
    const stale = (key: string) => history(['write', `[${key} 1]`], ['write', `[${key} ""]`], ['read', `[${key} 1]`]);
    expect(
      report(stale('5') + stale('6'))
        .split('\n')
        .slice(-6),
    ).toEqual([
      '2 keys or tests aren’t linearizable. This is the first.',
      'No order explains these operations:',
      '  lines 1–2, process 0: write 1, told “written”',
      '  lines 3–4, process 0: write "", told “written”',
      '  lines 5–6, process 0: a read, told 1',
      '✗ Linearizability is violated: Line 6: process 0 is told 1 by a read, but key 5 could only be "". (n1.log:6)',
    ]);
  });

  it('compares the whole of an unquoted string', () => {
    expect(report(history(['write', 'a b'], ['write', 'a c'], ['read', 'a b']))).toContain('could only be a c.');
    expect(report(history(['write', 'a b'], ['cas', '["a b" "c"]'], ['read', 'c']))).toContain('✓');
  });

  it('says how it read a failed compare-and-set', () => {
    expect(report(history(['write', '1'], ['cas', '[1 2]', 'fail']))).toContain('A :fail without an :error is read as “not swapped”.');
  });

  it('names its first unsupported operation', () => {
    expect(report(history(['write', '1'], ['add', '2']))).toMatch(/The first is add 2 \(n1\.log:3\)\.$/);
  });
});

describe('@raft lines', () => {
  const lines = (...all: readonly object[]): string => all.map((line) => `@raft ${JSON.stringify({ n: 'A', ...line })}\n`).join('');

  it('may have a colon after the marker', () => {
    expect(report(lines({ role: 'leader', term: 1 }) + '@raft: {"n": "B", "role": "leader", "term": 1}\n')).toContain('✗ Election Safety');
  });

  it('get no tick if a field has the paper’s name instead', () => {
    expect(report(lines({ term: 1 }, { term: 1, votedFor: 'B' }))).toMatch(/\? .*n1\.log:2: "votedFor" isn’t a field .* Call it "vote"\.$/);
    expect(report(lines({ term: 1 }, { term: 1, vote: 'B', votedFor: 'B', state: { x: 1 } }))).toContain('✓');
  });

  it('get a warning if the time is a text, or seems to be in seconds', () => {
    expect(report(lines({ t: '2026-12-18T04:36:11Z', term: 1 }))).toMatch(/^n1\.log:1: "t" isn’t a number/);
    expect(report(lines({ t: 1_797_568_568.05, term: 1 }))).toMatch(/^n1\.log:1: "t" looks like seconds/);
  });

  it.for([1, 1e3, 1e6])('may count time since 1970 in %d units per millisecond', (units) => {
    const text = scriptedLog('A stop; wait; B leader 2').replaceAll(/"t":(\d+)/g, (_, t) => `"t":${(1.8e12 + Number(t)) * units}`);
    expect(report(text)).toContain('No node led for 0.31 s');
  });

  it('name the test that has the violation', () => {
    const test = (name: string, commit: number) => `@raft {"test": "${name}"}\n${lines({ commit: 1 }, { commit })}`;
    expect(report(test('One', 2) + test('Two', 0) + test('Three', 2))).toMatch(
      /✗ Monotone commit is violated in Two: .*print "start": true\.$/,
    );
  });

  it('don’t show a vote that a node loads as a candidacy', () => {
    const state = { n: 'C', role: 'follower', term: 1, vote: 'C' };
    const restart = lines({ t: 100, start: true, ...state }, { t: 200, ...state });
    const text = report(scriptedLog('A stop; B candidate 2') + restart + lines({ t: 400, n: 'B', role: 'candidate', term: 3 }));
    expect(text).toContain('B asked for votes');
    expect(text).not.toMatch(/C asked for votes|C voted/);
  });

  it('show a leader that wins an earlier term after every node has lost its data', () => {
    const text = report(
      scriptedLog('B leader 2; A follower 2; A stop; B stop; wait; A start; B start; A follower 0; B follower 0; A leader 1'),
    );
    expect(text).toContain('✗ Monotone term');
    expect(text).toContain('B → A');
    expect(text).not.toContain('No line shows a new leader');
  });
});

it('doesn’t count a node once for each of its Raft groups', () => {
  const win = '@raft {"n": "S1", "role": "leader", "term": 1}\n';
  expect(report(win)).toContain('Read 1 file, 1 line, 1 node.');
  expect(report(`@raft {"test": "A"}\n${win}@raft {"test": "B"}\n${win}`)).toContain('Read 1 file, 4 lines, 2 Raft groups.');
});
