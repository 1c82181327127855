/** Random choices made with a seeded generator. Seeds are public, so the numbers that each function draws must never change. */
import { nextFloat, nextIntBelow, type Prng } from './prng.ts';

/** Returns a random element of `from`, which must not be empty. */
export function pickRandomElement<T>(prng: Prng, from: readonly T[]): T {
  return from[nextIntBelow(prng, from.length)] as T;
}

/** Returns a copy of `from` in random order. */
export function shuffledCopy<T>(prng: Prng, from: readonly T[]): T[] {
  const left = [...from];
  const order: T[] = [];
  while (left.length > 0) order.push(...left.splice(nextIntBelow(prng, left.length), 1));
  return order;
}

/** Returns true with the given probability. */
export function randomChance(prng: Prng, probability: number): boolean {
  return nextFloat(prng) < probability;
}

/** Returns a random integer from `low` to `high`, inclusive. */
export function randomIntBetween(prng: Prng, low: number, high: number): number {
  return low + nextIntBelow(prng, high - low + 1);
}
