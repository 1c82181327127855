import { expect, it } from 'vitest';
import { createPrng, nextIntBelow } from './prng.ts';
import { fromBase64Url, toBase64Url } from './base64url.ts';

it('base64url encoding matches Node’s Buffer and round-trips', () => {
  const prng = createPrng(64);
  for (let length = 0; length < 200; length += 1) {
    const bytes = Uint8Array.from({ length }, () => nextIntBelow(prng, 256));
    const text = toBase64Url(bytes);
    expect(text).toBe(Buffer.from(bytes).toString('base64url'));
    expect(fromBase64Url(text)).toEqual(bytes);
  }
});

it.each(['A', 'AAAAA', 'AA==', 'A+', 'A/', 'ÄÄ', 'A A'])('fromBase64Url returns null for the invalid input %j', (text) => {
  expect(fromBase64Url(text)).toBeNull();
});
