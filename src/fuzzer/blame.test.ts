import { describe, expect, it } from 'vitest';
import type { CodeTrace, ExecutedLineAction } from '../trace/userCodeReport.ts';
import { findFaultyEditLine, lineOfDivergence, findLineExplainingEvent, findVolatileFieldLine } from './blame.ts';
import type { DivergenceFromPaper, ComparedOutputField } from './fuzzTypes.ts';

describe('findFaultyEditLine', () => {
  const CORRECT = 'a b c d e f g h';
  const sourceOf = (lines: string): string => lines.replaceAll(' ', '\n');

  /** Blames `code`, written with one word per line. A source counts as correct if it contains the lines `required`. */
  function blame(code: string, required: string, suspect: number | null = null, correct = [CORRECT]) {
    return findFaultyEditLine(sourceOf(code), correct.map(sourceOf), (source) => source.includes(sourceOf(required)), suspect);
  }

  it.each([
    ['the change that matters, not an earlier harmless one', 'a X c d Y f g h', 'd e f', { line: 5, by: 'change' }],
    ['an inserted line', 'a b X c d e f g h', 'b c', { line: 3, by: 'change' }],
    ['the line before a deleted one', 'a b c e f g h', 'c d e', { line: 3, by: 'gap' }],
    ['the first line if the start is missing', 'b c d e f g h', 'a b', { line: 1, by: 'gap' }],
    ['the new position of a moved line', 'a c d e b f g h', CORRECT, { line: 5, by: 'change' }],
    ['the changed line, not a comment before it', 'a b //note X d e f g h', 'c', { line: 4, by: 'change' }],
  ])('blames %s', (_what, code, required, expected) => {
    expect(blame(code, required)).toEqual(expected);
  });

  it.each([
    ['the code equals the correct source', CORRECT, 'a'],
    ['only comments differ', 'a b//note c d e f g h', 'a'],
    ['no reversal helps', 'a X c d e f g h', 'Z'],
    ['the change is too long to point to a line', 'a V W X Y Z g h', 'b'],
  ])('blames nothing if %s', (_what, code, required) => {
    expect(blame(code, required)).toBeNull();
  });

  it('prefers the suspected line, but only within the faulty change', () => {
    const lines = [3, 4, 5].map((suspect) => blame('a X Y Z e f g h', 'b', suspect)?.line);
    expect(lines).toEqual([3, 4, 2]);
  });

  it('compares with the closest correct source', () => {
    expect(blame('a b X d e f g h', 'c', null, ['P b Q d R f g h', CORRECT])).toEqual({ line: 3, by: 'change' });
  });

  it('treats a source with many changes as unrelated', () => {
    const withChanges = (count: number, word: string): string => Array.from({ length: count }, (_, i) => `same${i} ${word}${i}`).join(' ');
    const lines = [12, 13].map((count) => blame(withChanges(count, 'bad'), 'good0', null, [withChanges(count, 'good')])?.line);
    expect(lines).toEqual([2, undefined]);
  });
});

const value = { text: '1' };
const called = (line: number, name: string): ExecutedLineAction => ({ line, round: 0, kind: 'called', name, values: [] });
const tested = (line: number, text: string): ExecutedLineAction => ({ line, round: 0, kind: 'tested', text, value, result: true });
const set = (line: number, field: string, to = '2'): ExecutedLineAction => ({
  line,
  round: 0,
  kind: 'set',
  field,
  from: value,
  to: { text: to },
});
const returned = (line: number): ExecutedLineAction => ({ line, round: 0, kind: 'returned', value });
const divergenceIn = (aspect: ComparedOutputField): DivergenceFromPaper => ({ aspect, is: 1, paper: 2 });

function traceOf(...marks: ExecutedLineAction[]): CodeTrace {
  const handlers = marks.flatMap((mark) => (mark.kind === 'called' ? [mark.name] : []));
  return { node: 'S1', text: '', handlers, lines: [], marks, decided: null, cut: false, slip: null };
}

describe('findLineExplainingEvent', () => {
  const trace = traceOf(tested(1, 'ok'), set(2, 'matchIndex.S2'), set(3, 'matchIndex.S3', value.text), returned(4));

  it('prefers an error, then the last write that changed the diverging state, then the return', () => {
    expect(findLineExplainingEvent({ ...trace, slip: { kind: 'threw', says: 'no', line: 9 } }, divergenceIn('matchIndex'))).toBe(9);
    expect(findLineExplainingEvent(trace, divergenceIn('matchIndex'))).toBe(2);
    expect(findLineExplainingEvent(trace, divergenceIn('commitIndex'))).toBe(4);
  });

  it('falls back to the line that decided the step, if there is one', () => {
    const withoutReturn = traceOf(tested(1, 'ok'), tested(2, 'ok'));
    expect([1, null].map((decided) => findLineExplainingEvent({ ...withoutReturn, decided }, null))).toEqual([2, null]);
  });
});

describe('lineOfDivergence', () => {
  const marks = [
    called(1, 'onMessage'),
    tested(2, 'term > node.currentTerm'),
    called(10, 'onRequestVote'),
    tested(11, 'term < node.currentTerm'),
    tested(12, 'node.votedFor === null'),
    set(13, 'votedFor'),
  ];
  const trace = traceOf(...marks);
  const vote = divergenceIn('vote');

  it('blames an early return before anything else', () => {
    expect(lineOfDivergence(traceOf(...marks, returned(14)), vote, 'votedFor', false)).toBe(14);
  });

  it('blames the condition that the paper checks, or without one the write', () => {
    expect(lineOfDivergence(trace, vote, 'votedFor', false)).toBe(12);
    expect(lineOfDivergence(trace, vote, null, false)).toBe(13);
  });

  it('blames the handler if it lacks that condition', () => {
    expect(lineOfDivergence(trace, vote, 'logs', false)).toBe(10);
  });

  it('looks for a later term in the first handler, and for an earlier term in the message’s own', () => {
    expect([true, false].map((isLaterTerm) => lineOfDivergence(trace, vote, 'term', isLaterTerm))).toEqual([2, 11]);
  });
});

describe('findVolatileFieldLine', () => {
  const source = ['const persistentState = {', '  currentTerm: 0,', '};', 'const volatileState = {', '  votedFor: null,', '};'].join('\n');

  it('finds a field only if it is declared in the volatile state', () => {
    expect([findVolatileFieldLine(source, 'vote'), findVolatileFieldLine(source, 'term')]).toEqual([5, null]);
  });
});
