import { expect, it } from 'vitest';
import { createPrng, nextUint32 } from './prng.ts';
import { randomChance, pickRandomElement, randomIntBetween, shuffledCopy } from './random.ts';

it('makes the same choices for a seed in every version', () => {
  const prng = createPrng(1);
  const letters = ['a', 'b', 'c', 'd', 'e'];
  const choices = [
    letters.map(() => pickRandomElement(prng, letters)).join(''),
    shuffledCopy(prng, letters).join(''),
    letters.map(() => Number(randomChance(prng, 0.5))).join(''),
    letters.map(() => randomIntBetween(prng, 3, 5)).join(''),
    nextUint32(prng),
  ];
  expect(choices.join(' ')).toMatchInlineSnapshot(`"dbeda dabec 00000 34544 1833931982"`);
});
