import { expect, it } from 'vitest';
import { clipped } from './Clients.tsx';

it('clips by letters, not in the middle of one', () => {
  expect(clipped('set a key=of some length', 13)).toBe('set a key=of…');
  expect(clipped('💚💚💚', 3)).toBe('💚💚💚');
  expect(clipped('💚💚💚💚', 3)).toBe('💚💚…');
});
