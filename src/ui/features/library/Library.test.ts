import { expect, it } from 'vitest';
import { findNeighbourCard } from './Library.tsx';

it('arrow keys move between the cards of a two-column grid with an incomplete row', () => {
  const boxes = [
    [0, 0],
    [300, 0],
    [0, 90],
    [0, 200],
    [300, 200],
  ].map(([left = 0, top = 0]) => ({ left, top }));
  const from = (at: number) => ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown'].map((key) => findNeighbourCard(boxes, at, key));
  expect(from(0)).toEqual([null, 1, null, 2]);
  expect(from(1)).toEqual([0, 2, null, 2]);
  expect(from(2)).toEqual([1, 3, 0, 3]);
  expect(from(4)).toEqual([3, null, 2, null]);
});
