import { expect, it, vi } from 'vitest';
import { memoizeByText } from './memoizeByText.ts';

it('computes each result once, and forgets the oldest when the cache is full', () => {
  const compute = vi.fn((text: string) => [text]);
  const texts = ['a', 'b', 'a', 'b', 'c', 'c', 'b', 'a'];
  expect(texts.flatMap(memoizeByText(2, compute))).toEqual(texts);
  expect(compute.mock.calls.flat()).toEqual(['a', 'b', 'c', 'a']);
});
