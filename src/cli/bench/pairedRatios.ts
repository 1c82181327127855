/** Tells a difference from noise, given ratios from pairs of measurements that were made one right after the other. */
import { median } from './benchTable.ts';

/** With fewer pairs, even the smallest and the largest ratio don't bound the median with 95 % confidence. */
export const FEWEST_PAIRS = 6;

export interface RatioEstimate {
  readonly median: number;
  /** The true median is between these two with at least 95 % confidence. */
  readonly low: number;
  readonly high: number;
  /** `unclear`: the interval includes 1. */
  readonly verdict: 'lower' | 'higher' | 'unclear';
}

/**
 * Uses the sign test, which assumes nothing about how the times are distributed: each ratio is below the true median with
 * probability ½. So the interval leaves out as many ratios at each end as a fair coin allows with a probability of 2.5 %.
 */
export function estimateRatio(ratios: readonly number[]): RatioEstimate {
  const pairs = ratios.length;
  if (pairs < FEWEST_PAIRS) throw new RangeError(`${pairs} pairs are too few.`);
  let leftOut = -1;
  for (let exactly = 0.5 ** pairs, atMost = exactly; atMost <= 0.025; atMost += exactly) {
    leftOut += 1;
    exactly *= (pairs - leftOut) / (leftOut + 1);
  }
  const sorted = ratios.toSorted((a, b) => a - b);
  const [low = NaN, high = NaN] = [sorted[leftOut], sorted[pairs - 1 - leftOut]];
  return { median: median(sorted), low, high, verdict: high < 1 ? 'lower' : low > 1 ? 'higher' : 'unclear' };
}

/** Measures both sides `rounds` times. The order changes each round, so that neither side always gets the warmer machine. */
export async function byTurns<Side, Figures>(
  sides: readonly [Side, Side],
  rounds: number,
  measure: (side: Side) => Figures | Promise<Figures>,
): Promise<[Figures, Figures][]> {
  const pairs: [Figures, Figures][] = [];
  for (let round = 0; round < rounds; round += 1) {
    const isSwapped = round % 2 === 1;
    const [first, second] = [await measure(sides[isSwapped ? 1 : 0]), await measure(sides[isSwapped ? 0 : 1])];
    pairs.push(isSwapped ? [second, first] : [first, second]);
  }
  return pairs;
}

/** 0.98× (0.95 to 1.02) */
export function ratioText({ median: middle, low, high }: RatioEstimate): string {
  return `${middle.toFixed(2)}× (${low.toFixed(2)} to ${high.toFixed(2)})`;
}
