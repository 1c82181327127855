/** Distinguishes a real performance difference from noise, using the ratios of measurements taken in back-to-back pairs. */
import { median } from './benchTable.ts';

/** With fewer pairs, even the smallest and the largest ratio don't bound the median with 95 % confidence. */
export const MIN_PAIRS_FOR_CONFIDENCE = 6;

export interface RatioWithConfidenceInterval {
  readonly median: number;
  /** The lower end of an interval that contains the true median with at least 95 % confidence. */
  readonly low: number;
  readonly high: number;
  /** Whether the whole interval is below or above 1. `unclear` means that it includes 1. */
  readonly verdict: 'lower' | 'higher' | 'unclear';
}

/**
 * Estimates the median ratio and its confidence interval. It uses the sign test, which assumes nothing about the distribution: each
 * ratio is below the true median with probability ½. The interval omits the k smallest and k largest ratios, for the largest k such that
 * a fair coin would show at most k heads with a probability of at most 2.5 %. For nine ratios, k is 1.
 */
export function estimateMedianRatio(ratios: readonly number[]): RatioWithConfidenceInterval {
  const pairs = ratios.length;
  if (pairs < MIN_PAIRS_FOR_CONFIDENCE) throw new RangeError(`${pairs} pairs are too few.`);
  let leftOut = -1;
  for (let exactly = 0.5 ** pairs, atMost = exactly; atMost <= 0.025; atMost += exactly) {
    leftOut += 1;
    exactly *= (pairs - leftOut) / (leftOut + 1);
  }
  const sorted = ratios.toSorted((a, b) => a - b);
  const [low = NaN, high = NaN] = [sorted[leftOut], sorted[pairs - 1 - leftOut]];
  return { median: median(sorted), low, high, verdict: high < 1 ? 'lower' : low > 1 ? 'higher' : 'unclear' };
}

/**
 * Benchmarks each of two alternatives (`sides`) `rounds` times. The order alternates each round, so that neither always runs on
 * the warmer machine.
 */
export function measureAlternately<Side, Figures>(
  sides: readonly [Side, Side],
  rounds: number,
  measure: (side: Side) => Figures | Promise<Figures>,
): Promise<[Figures, Figures][]> {
  return measureInRounds(sides, rounds, async (first, second) => [await measure(first), await measure(second)]);
}

/**
 * Like `measureAlternately`, but measures both sides at the same time, so that a change in the machine's speed affects both. That suits
 * the processor time of work that leaves most of a core idle. The sides take turns to start first.
 */
export function measureTogether<Side, Figures>(
  sides: readonly [Side, Side],
  rounds: number,
  measure: (side: Side) => Promise<Figures>,
): Promise<[Figures, Figures][]> {
  return measureInRounds(sides, rounds, (first, second) => Promise.all([measure(first), measure(second)]));
}

/** Swaps the sides in every second round, and returns each round's results in the order of `sides`. */
async function measureInRounds<Side, Figures>(
  [a, b]: readonly [Side, Side],
  rounds: number,
  measurePair: (first: Side, second: Side) => Promise<[Figures, Figures]>,
): Promise<[Figures, Figures][]> {
  const pairs: [Figures, Figures][] = [];
  for (let round = 0; round < rounds; round += 1) {
    const isSwapped = round % 2 === 1;
    const [first, second] = await (isSwapped ? measurePair(b, a) : measurePair(a, b));
    pairs.push(isSwapped ? [second, first] : [first, second]);
  }
  return pairs;
}

/** Formats an estimate, as in `0.98× (0.95 to 1.02)`. */
export function formatRatioEstimate({ median: middle, low, high }: RatioWithConfidenceInterval): string {
  return `${middle.toFixed(2)}× (${low.toFixed(2)} to ${high.toFixed(2)})`;
}
