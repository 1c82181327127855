/** Which random stream of a run's seed is whose. Another number makes every run another. */
import { createPrng, type Prng } from '../base/prng.ts';

export function networkPrng(seed: number): Prng {
  return createPrng(seed, 0x6e65);
}

export function diskPrng(seed: number): Prng {
  return createPrng(seed, 0x6469);
}

/** Of the node at `position`; `life`: how often its process has died. */
export function processPrng(seed: number, position: number, life: number): Prng {
  return createPrng(seed, 1 + position + 64 * life);
}

/** Of the pauses of the slow node at `position`. */
export function slownessPrng(seed: number, position: number): Prng {
  return createPrng(seed, 0x736c_0000 + position);
}

/** Of the client that was the `nth` to begin, from 0. */
export function clientPrng(seed: number, nth: number): Prng {
  return createPrng(seed, 0x636c_0000 + nth);
}
