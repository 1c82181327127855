import { expect, it } from 'vitest';
import { measureAlternately, measureTogether, estimateMedianRatio } from './pairedRatios.ts';

// The ranks are those of the usual table of the sign test, at 95 %.
it.each([
  [6, 1, 6],
  [8, 1, 8],
  [9, 2, 8],
  [12, 3, 10],
  [20, 6, 15],
  [100, 40, 61],
])('with %i ratios, the confidence interval runs from rank %i to rank %i', (pairs, low, high) => {
  expect(estimateMedianRatio(Array.from({ length: pairs }, (_, i) => pairs - i))).toMatchObject({ low, high });
});

it('throws for five pairs, which are too few for a verdict', () => {
  expect(() => estimateMedianRatio([2, 2, 2, 2, 2])).toThrow(RangeError);
});

it('with nine pairs, a verdict tolerates one outlier but not two', () => {
  const seven = [1.1, 1.1, 1.2, 1.2, 1.3, 1.3, 1.4];
  expect(estimateMedianRatio([...seven, 1.5, 0.6]).verdict).toBe('higher');
  expect(estimateMedianRatio([...seven, 1.5, 0.6].map((each) => 1 / each)).verdict).toBe('lower');
  expect(estimateMedianRatio([...seven, 0.9, 0.6]).verdict).toBe('unclear');
});

it('measureAlternately alternates which side runs first, and keeps each result with its side', async () => {
  const order: string[] = [];
  const pairs = await measureAlternately(['a', 'b'], 3, (side) => `${side}${order.push(side)}`);
  expect(pairs).toEqual([
    ['a1', 'b2'],
    ['a4', 'b3'],
    ['a5', 'b6'],
  ]);
});

it('measureTogether overlaps the sides of a round but not the rounds, and keeps each result with its side', async () => {
  const log: string[] = [];
  const pairs = await measureTogether(['a', 'b'], 2, async (side) => {
    const result = `${side}${log.push(`${side} starts`)}`;
    await Promise.resolve();
    log.push(`${side} ends`);
    return result;
  });
  expect(log).toEqual(['a starts', 'b starts', 'a ends', 'b ends', 'b starts', 'a starts', 'b ends', 'a ends']);
  expect(pairs).toEqual([
    ['a1', 'b2'],
    ['a6', 'b5'],
  ]);
});
