import { describe, expect, it } from 'vitest';
import { makeEntries } from '../../../session/facts/frame.testkit.ts';
import { findTruncatedEntries } from './LogRow.tsx';

const indexes = (gone: { index: number }[]) => gone.map((entry) => entry.index);

describe('removed entries', () => {
  it('are those truncated, replaced ones included', () => {
    const before = makeEntries([1, 2, 2, 2]);
    expect(indexes(findTruncatedEntries(before, makeEntries([1]), 1, 9))).toEqual([2, 3, 4]);
    expect(indexes(findTruncatedEntries(before, makeEntries([1, 3]), 1, 9))).toEqual([2, 3, 4]);
    expect(indexes(findTruncatedEntries(before, [], 1, 9))).toEqual([1, 2, 3, 4]);
  });

  it('are none when the log grew, or was compacted', () => {
    expect(findTruncatedEntries(makeEntries([1]), makeEntries([1, 2]), 1, 9)).toEqual([]);
    expect(findTruncatedEntries(makeEntries([1, 1, 2]), makeEntries([2], 2), 1, 9)).toEqual([]);
  });

  it('are only those in view, and none when there are too many to follow', () => {
    const before = makeEntries(Array.from({ length: 100 }, () => 1));
    expect(indexes(findTruncatedEntries(before, [], 10, 12))).toEqual([10, 11, 12]);
    expect(findTruncatedEntries(before, [], 1, 100)).toEqual([]);
  });
});
