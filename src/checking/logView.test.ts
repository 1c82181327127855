import { describe, expect, it } from 'vitest';
import type { ObservedConfig } from './logView.ts';
import { hasQuorum, quorumsOverlap } from './quorums.ts';

const names = (text: string): string[] => Array.from(text);
const config = (voters: string, outgoing = ''): ObservedConfig => ({
  voters: names(voters),
  votersOutgoing: names(outgoing),
  learners: ['z'],
});

describe('quorum overlap', () => {
  it.each([
    ['abc', 'abc', true],
    ['abc', 'abcd', true],
    ['abcd', 'abc', true],
    ['ab', 'abc', true],
    ['a', 'ab', true],
    ['abc', 'abcde', false],
    ['abcd', 'abcdef', true],
    ['abcd', 'abcdefg', false],
    ['abc', 'ade', false],
    ['abc', 'def', false],
    ['ab', 'cd', false],
    ['abcdefghi', 'abcdefgh', true],
  ])('of %s and %s: %s', (a, b, meets) => {
    expect(quorumsOverlap(config(a), config(b))).toBe(meets);
    expect(quorumsOverlap(config(b), config(a))).toBe(meets);
  });

  it('holds for a joint configuration if it holds for either half', () => {
    expect(quorumsOverlap(config('abc'), config('def', 'abc'))).toBe(true);
    expect(quorumsOverlap(config('def', 'abc'), config('def'))).toBe(true);
    expect(quorumsOverlap(config('def', 'abc'), config('ghi', 'def'))).toBe(true);
    expect(quorumsOverlap(config('def', 'abc'), config('ghi', 'jkl'))).toBe(false);
    expect(quorumsOverlap(config('def', 'abc'), config('ghi'))).toBe(false);
  });

  it('agrees with a brute-force check of every pair of majorities', () => {
    const all = 'abcde';
    const some = Array.from({ length: 31 }, (_, i) => names(all).filter((_name, bit) => ((i + 1) >> bit) & 1));
    for (const a of some) {
      for (const b of some) {
        const quorum = (set: string[], of: string[]): boolean => hasQuorum(config(of.join('')), (id) => set.includes(id));
        const meets = some.every((left) =>
          some.every((right) => !quorum(left, a) || !quorum(right, b) || left.some((id) => right.includes(id))),
        );
        expect(quorumsOverlap(config(a.join('')), config(b.join(''))), `${a.join('')} ${b.join('')}`).toBe(meets);
      }
    }
  });

  it('is computed for configurations of up to 64 voters', () => {
    const many = (from: number, to: number): string[] => Array.from({ length: to - from }, (_, i) => `S${from + i}`);
    const of = (voters: string[], votersOutgoing: string[] = []): ObservedConfig => ({ voters, votersOutgoing, learners: [] });
    expect(quorumsOverlap(of(many(0, 40), many(24, 64)), of(many(0, 40)))).toBe(true);
    expect(quorumsOverlap(of(many(0, 64)), of(many(1, 64)))).toBe(true);
    expect(quorumsOverlap(of(many(0, 64)), of(many(2, 64)))).toBe(true);
    expect(quorumsOverlap(of(many(0, 64)), of(many(3, 64)))).toBe(false);
  });
});
