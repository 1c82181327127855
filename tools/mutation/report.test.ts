import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  describeMutant,
  matchSurvivorReasons,
  formatScoreTable,
  scoreOf,
  scoresByFile,
  formatSurvivorTable,
  replaceTables,
  type Mutant,
} from './report.mjs';
import recordedReasons from './reasons.json';

const mutant = (status: string, is: Partial<Mutant> = {}): Mutant => ({
  file: 'src/raft/quorum.ts',
  place: 'quorum.ts:2',
  line: 'return a || b;',
  mutation: 'a || b → a && b',
  status,
  ...is,
});
const reason = {
  file: 'src/raft/quorum.ts',
  line: 'return a || b;',
  mutation: 'a || b → a && b',
  kind: 'equivalent',
  why: 'b is never true',
};

describe('the mutation score', () => {
  test('is the percentage of mutants that were killed or timed out', () => {
    expect(scoreOf(['Killed', 'Killed', 'Timeout', 'Survived'].map((status) => mutant(status)))).toBe(75);
  });

  test('counts an uncovered mutant as survived', () => {
    expect(scoreOf([mutant('Killed'), mutant('NoCoverage')])).toBe(50);
  });

  test('excludes ignored mutants and runtime errors', () => {
    expect(scoreOf([mutant('Killed'), mutant('Ignored'), mutant('RuntimeError')])).toBe(100);
    expect(scoreOf([])).toBe(0);
  });

  test('is tabulated per file, with a total row', () => {
    const mutants = [mutant('Survived'), mutant('Killed', { file: 'src/raft/log.ts' }), mutant('Timeout')];
    expect(formatScoreTable(scoresByFile(mutants)).split('\n').slice(2)).toEqual([
      '| `log.ts` | 1 | 1 | 0 | 0 | 100.0 % |',
      '| `quorum.ts` | 2 | 0 | 1 | 1 | 50.0 % |',
      '| **all** | 3 | 1 | 1 | 1 | 66.7 % |',
    ]);
  });
});

describe('a mutant', () => {
  test('is described by its line and its mutation', () => {
    const lines = ['if (', '  a > 0 &&', '  b', ') c();'];
    const location = { start: { line: 2, column: 3 }, end: { line: 3, column: 4 } };
    expect(describeMutant('src/raft/a/b.ts', lines, { status: 'Killed', location, replacement: 'true' })).toEqual({
      file: 'src/raft/a/b.ts',
      place: 'a/b.ts:2',
      line: 'a > 0 &&',
      mutation: 'a > 0 && b → true',
      status: 'Killed',
    });
  });

  test('within one line shows only the mutated columns', () => {
    const location = { start: { line: 1, column: 5 }, end: { line: 1, column: 6 } };
    expect(describeMutant('src/raft/a.ts', ['if (x) y();'], { status: 'Killed', location, replacement: '!x' }).mutation).toBe('x → !x');
  });
});

describe('reasons for surviving mutants', () => {
  test('in reasons.json each name a line that still exists', () => {
    const linesOf = (file: string): string[] => readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8').split('\n');
    expect(recordedReasons.filter(({ file, line }) => !linesOf(file).some((text) => text.trim() === line))).toEqual([]);
  });

  test('apply only to a mutant with the same file, source line and mutation', () => {
    const others = [{ file: 'src/raft/log.ts' }, { line: 'return a || c;' }, { mutation: 'a || b → true' }].map((is) =>
      mutant('Survived', is),
    );
    const { explained, unexplained } = matchSurvivorReasons([mutant('Survived'), ...others], [reason]);
    expect(explained.map(({ place }) => place)).toEqual(['quorum.ts:2']);
    expect(unexplained).toEqual(others);
  });

  test('don’t count if empty, and are reported as outdated if their mutant is killed', () => {
    expect(matchSurvivorReasons([mutant('Survived')], [{ ...reason, why: '' }]).unexplained).toHaveLength(1);
    expect(matchSurvivorReasons([mutant('Killed')], [reason]).outdated).toEqual([reason]);
    expect(matchSurvivorReasons([mutant('NoCoverage')], [reason])).toMatchObject({ unexplained: [], outdated: [] });
  });

  test('are formatted as a Markdown table with pipes escaped', () => {
    const { explained } = matchSurvivorReasons([mutant('Survived')], [reason]);
    expect(formatSurvivorTable(explained).split('\n')[2]).toBe('| quorum.ts:2 | `a \\|\\| b` → `a && b` | equivalent | b is never true |');
  });
});

describe('the table of survivors', () => {
  test('is sorted by file and line', () => {
    const places = ['quorum.ts:12', 'log.ts:3', 'quorum.ts:4'];
    const { explained } = matchSurvivorReasons(
      places.map((place) => mutant('Survived', { place })),
      [reason],
    );
    const rows = formatSurvivorTable(explained).split('\n').slice(2);
    expect(rows.map((row) => row.split(' ')[1])).toEqual(['log.ts:3', 'quorum.ts:4', 'quorum.ts:12']);
  });
});

describe('replaceTables', () => {
  test('replaces the text between a table’s markers, and throws if they are missing', () => {
    const text = 'one\n<!-- figures -->\nold\n<!-- /figures -->\ntwo\n';
    expect(replaceTables(text, { figures: 'new' })).toBe('one\n<!-- figures -->\nnew\n<!-- /figures -->\ntwo\n');
    expect(() => replaceTables('one', { figures: 'new' })).toThrow('no place for figures');
  });
});
