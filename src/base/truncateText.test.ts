import { expect, it } from 'vitest';
import { truncateText } from './truncateText.ts';

it('truncateText doesn’t split a surrogate pair', () => {
  expect(truncateText('set a key=of some length', 13)).toBe('set a key=of…');
  expect(truncateText('💚💚💚', 3)).toBe('💚💚💚');
  expect(truncateText('💚💚💚💚', 3)).toBe('💚💚…');
});
