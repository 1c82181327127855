/** Declares and parses the options that select seeds for the commands `fuzz` and `hunt`. */
import type { ParsedArguments } from '../parser/options.ts';
import { UsageError } from '../parser/usageError.ts';
import { integerParser, type IntegerRange, integerRangeParser, throwInvalidOptionValue } from '../parser/values.ts';

export interface SeedRange extends IntegerRange {
  /** This process takes the seeds that leave the remainder `shard` when divided by `shards`. */
  readonly shard: number;
  readonly shards: number;
}

export const SEED_OPTIONS = {
  seed: { value: 'N', parse: integerParser(), help: 'Use this seed' },
  seeds: { value: 'A..B', parse: integerRangeParser, help: 'Use each seed from A to B' },
  shard: { value: 'I/N', parse: parseShard, help: 'Use only the I-th of N equal parts of the seeds, to share them among processes' },
} as const;

function parseShard(text: string, option: string): Pick<SeedRange, 'shard' | 'shards'> {
  const [, i, n] = /^(\d+)\/(\d+)$/.exec(text) ?? throwInvalidOptionValue(option, 'a part such as 1/4', text);
  const [shard, shards] = [Number(i), Number(n)];
  return shard >= 1 && shard <= shards ? { shard: shard - 1, shards } : throwInvalidOptionValue(option, 'a part from 1/n to n/n', text);
}

/**
 * Returns the selected seeds. If both `--seed` and `--seeds` are given, the last one wins.
 * @throws UsageError if the shard has no seed, since such a CI job would always pass
 */
export function seedRange(
  { options: { seed, seeds, shard }, given }: ParsedArguments<typeof SEED_OPTIONS>,
  defaults: IntegerRange,
): SeedRange {
  const isSingle = seed !== undefined && given.lastIndexOf('seed') > given.lastIndexOf('seeds');
  const range = { ...(isSingle ? { first: seed, last: seed } : (seeds ?? defaults)), ...(shard ?? { shard: 0, shards: 1 }) };
  if (seedsIn(range).next().done === true) throw new UsageError('This shard has no seed. Give more of them with --seeds A..B.');
  return range;
}

export function* seedsIn({ first, last, shard, shards }: SeedRange): Generator<number, void> {
  for (let seed = first + ((((shard - first) % shards) + shards) % shards); seed <= last; seed += shards) yield seed;
}
