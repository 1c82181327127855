/** A seeded pseudo-random number generator. Every `next…` function advances the generator that it is given. */

/**
 * The state of an sfc32 generator ("small fast counter", Chris Doty-Humphrey, PractRand). Its 128 bits are plain data, so they
 * can be saved in a checkpoint or posted to a worker.
 */
export interface Prng {
  a: number;
  b: number;
  c: number;
  counter: number;
}

/** Creates a generator from `seed` (any safe integer). Different `stream` numbers give independent sequences for the same seed. */
export function createPrng(seed: number, stream = 0): Prng {
  const prng: Prng = {
    a: seed | 0,
    b: Math.floor(seed / 0x1_0000_0000) | 0,
    c: stream | 0,
    counter: 1,
  };
  for (let i = 0; i < 15; i += 1) nextUint32(prng);
  return prng;
}

/** Returns the next 32 random bits as an unsigned integer. */
export function nextUint32(prng: Prng): number {
  const t = (((prng.a + prng.b) | 0) + prng.counter) | 0;
  prng.counter = (prng.counter + 1) | 0;
  prng.a = prng.b ^ (prng.b >>> 9);
  prng.b = (prng.c + (prng.c << 3)) | 0;
  prng.c = ((prng.c << 21) | (prng.c >>> 11)) + t;
  prng.c |= 0;
  return t >>> 0;
}

/** Returns a random number in [0, 1). */
export function nextFloat(prng: Prng): number {
  return nextUint32(prng) / 0x1_0000_0000;
}

/**
 * Returns a random duration in [low, high] milliseconds, rounded to the microsecond. Doesn't advance `prng` if the range is a
 * single point.
 */
export function nextDurationMs(prng: Prng, low: number, high: number): number {
  if (high <= low) return low;
  return Math.round((low + (high - low) * nextFloat(prng)) * 1000) / 1000;
}

/** Returns a random integer in [0, bound). */
export function nextIntBelow(prng: Prng, bound: number): number {
  return Math.floor(nextFloat(prng) * bound);
}

/** Returns an independent copy that will produce the same sequence. */
export function clonePrng(prng: Prng): Prng {
  return { a: prng.a, b: prng.b, c: prng.c, counter: prng.counter };
}
