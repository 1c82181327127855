import { expect, it } from 'vitest';
import { createPrng, nextIntBelow } from '../base/prng.ts';
import type { Entry } from '../raft/types.ts';
import { chooseByTestTier } from '../testing/sweep.ts';
import { DeduplicatingEntryCodec, type EncodedEntries } from './deduplicatingEntryCodec.ts';

const entry = (index: number, term = 1): Entry => ({ index, term, command: { set: ['x', `${index} of ${term}`] } });
const log = (length: number): Entry[] => Array.from({ length }, (_, i) => entry(i + 1));

/** Simulates sending the encoded entries to another thread. */
const sent = (told: EncodedEntries): EncodedEntries => JSON.parse(JSON.stringify(told)) as EncodedEntries;

it('an entry is encoded in full only once, and later references decode to the same object', () => {
  const [here, there] = [new DeduplicatingEntryCodec(), new DeduplicatingEntryCodec()];
  const entries = log(1000);
  const first = there.decode(sent(here.encode(entries)));
  expect(first).toEqual(entries);
  const again = here.encode(entries.slice(5));
  expect(again).toEqual([[6, 1000]]);
  expect(there.decode(sent(again))[0]).toBe(first[5]);
  expect(here.encode([...entries.slice(998), entry(1001)])).toEqual([[999, 1000], entry(1001)]);
});

it('round-trips random entry lists in both directions, with diverging logs, gaps and dropped entries', () => {
  const prng = createPrng(9);
  const ends = [new DeduplicatingEntryCodec(), new DeduplicatingEntryCodec()] as const;
  const logs = [log(40), log(3), [entry(900), entry(901)]];
  ends.forEach((end) => end.reset(log(2)));
  for (let i = 0; i < chooseByTestTier(1000, 5000); i += 1) {
    const from = nextIntBelow(prng, 2);
    const which = nextIntBelow(prng, logs.length);
    const entries = logs[which] ?? [];
    const start = nextIntBelow(prng, entries.length + 1);
    const list = entries.slice(start, start + nextIntBelow(prng, 20));
    expect(ends[1 - from]?.decode(sent(ends[from]?.encode(list) ?? []))).toEqual(list);
    if (nextIntBelow(prng, 20) === 0) entries.splice(1 + nextIntBelow(prng, entries.length));
    entries.push(entry((entries.at(-1)?.index ?? 0) + 1, i));
    if (nextIntBelow(prng, 50) === 0) ends.forEach((end) => end.dropThrough(start));
  }
});
