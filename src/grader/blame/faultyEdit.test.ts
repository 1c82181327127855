import { describe, expect, it } from 'vitest';
import { diffWithClosest, findFaultyEdit } from './faultyEdit.ts';

describe('findFaultyEdit', () => {
  const CORRECT = 'a b c d e f g h';
  const sourceOf = (lines: string): string => lines.replaceAll(' ', '\n');

  /** Returns the faulty lines of `code`, written with one word per line. A source counts as correct if it contains `required`. */
  function faultyLines(code: string, required: string, correct = [CORRECT]): [from: number, to: number] | null {
    const changes = diffWithClosest(sourceOf(code), correct.map(sourceOf));
    const edit = findFaultyEdit(sourceOf(code), changes, (source) => source.includes(sourceOf(required)));
    return edit && [edit.change.from, edit.change.to];
  }

  it.each([
    ['the change that matters, not an earlier harmless one', 'a X c d Y f g h', 'd e f', [4, 5]],
    ['an inserted line', 'a b X c d e f g h', 'b c', [2, 3]],
    ['the place of a deleted line', 'a b c e f g h', 'c d e', [3, 3]],
    ['a missing start', 'b c d e f g h', 'a b', [0, 0]],
    ['the new position of a moved line', 'a c d e b f g h', CORRECT, [4, 5]],
    ['the changed line, not a comment before it', 'a b //note X d e f g h', 'c', [3, 4]],
    ['all lines of a longer change', 'a X Y Z e f g h', 'b', [1, 4]],
  ])('finds %s', (_what, code, required, expected) => {
    expect(faultyLines(code, required)).toEqual(expected);
  });

  it.each([
    ['the code equals the correct source', CORRECT, 'a'],
    ['only comments differ', 'a b//note c d e f g h', 'a'],
    ['no reversal helps', 'a X c d e f g h', 'Z'],
    ['the change is too long to point to a line', 'a V W X Y Z g h', 'b'],
  ])('finds nothing if %s', (_what, code, required) => {
    expect(faultyLines(code, required)).toBeNull();
  });

  it.each<[string, string, (source: string) => boolean, number[] | undefined]>([
    ['two edits that fail only in combination', 'a X c d Y f g h', (source) => !/X.*Y/s.test(source), [1, 4]],
    ['two edits that both have to be reverted', 'a X c d Y f g h', (source) => !/[XY]/.test(source), [1, 4]],
    ['an edit that fails by itself', 'a X c d Y f g h', (source) => !source.includes('Y'), undefined],
    ['a moved line', 'a c d e b f g h', (source) => source === sourceOf(CORRECT), undefined],
  ])('says whether the blame is shared for %s', (_what, code, isCorrect, expected) => {
    const edit = findFaultyEdit(sourceOf(code), diffWithClosest(sourceOf(code), [sourceOf(CORRECT)]), isCorrect) ?? expect.unreachable();
    expect(edit.together?.map(({ from }) => from)).toEqual(expected);
  });

  it('compares with the closest correct source', () => {
    expect(faultyLines('a b X d e f g h', 'c', ['P b Q d R f g h', CORRECT])).toEqual([2, 3]);
  });

  it('treats a source with many changes as unrelated', () => {
    const withChanges = (count: number, word: string): string => Array.from({ length: count }, (_, i) => `same${i} ${word}${i}`).join(' ');
    const lines = [12, 13].map((count) => faultyLines(withChanges(count, 'bad'), 'good0', [withChanges(count, 'good')]));
    expect(lines).toEqual([[1, 2], null]);
  });
});
