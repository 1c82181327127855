import { expect, test } from 'vitest';
import { formatMsRange, formatPercent } from './numberFormat.ts';

test('a range with equal ends is formatted as one number', () => {
  expect(formatMsRange([26, 44])).toBe('26–44 ms');
  expect(formatMsRange([5, 5])).toBe('5 ms');
});

test('percentages are formatted without floating-point noise', () => {
  expect(formatPercent(0.07)).toBe('7 %');
  expect(formatPercent(0.025)).toBe('2.5 %');
});
