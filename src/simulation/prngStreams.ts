/**
 * Derives a separate random generator for each part of the simulation from the run's seed. Changing a stream number changes the
 * trace of every existing run.
 */
import { createPrng, type Prng } from '../base/prng.ts';

export function networkPrng(seed: number): Prng {
  return createPrng(seed, 0x6e65);
}

export function diskPrng(seed: number): Prng {
  return createPrng(seed, 0x6469);
}

/** Returns the generator for the process of the node at `position`. `incarnation` is the number of times that it has died. */
export function nodeProcessPrng(seed: number, position: number, incarnation: number): Prng {
  return createPrng(seed, 1 + position + 64 * incarnation);
}

/** Returns the random number generator for the stalls (temporary freezes) of the slow node whose index in the cluster is `position`. */
export function nodeStallPrng(seed: number, position: number): Prng {
  return createPrng(seed, 0x736c_0000 + position);
}

/** Returns the generator for the `nth` automatic client to start, counted from 0. */
export function clientPrng(seed: number, nth: number): Prng {
  return createPrng(seed, 0x636c_0000 + nth);
}
