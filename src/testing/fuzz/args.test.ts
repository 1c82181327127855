import { describe, expect, it } from 'vitest';
import { seedsIn } from '../../cli/fuzz/seeds.ts';
import { FUZZ_OPTIONS, parseFuzzSettings } from '../../cli/fuzz/settings.ts';
import { parseArguments } from '../../cli/parser/options.ts';

const parseArgs = (args: readonly string[]) => parseFuzzSettings(parseArguments(FUZZ_OPTIONS, args));

describe('the options of fuzz', () => {
  it('set the seeds, shard, event budget, bugs and strategy', () => {
    expect(parseArgs([])).toMatchObject({ first: 1, last: 200, shard: 0, shards: 1, arm: null, zoo: null });
    expect(parseArgs(['--seed', '123'])).toMatchObject({ first: 123, last: 123 });
    expect(parseArgs(['--seeds', '5..9', '--shard', '2/4', '--events', '100'])).toMatchObject({
      first: 5,
      last: 9,
      shard: 1,
      shards: 4,
      events: 100,
    });
    expect([parseArgs([]).cones, parseArgs(['--schedules', '3']).cones]).toEqual([null, 3]);
    expect(parseArgs(['--bug', 'a', '--bug', 'b'])).toMatchObject({ bugs: ['a', 'b'] });
    expect(parseArgs(['--arm', 'liveness', '--zoo', '5'])).toMatchObject({ arm: 'liveness', zoo: 5 });
  });

  it.each([
    [['--seed', 'x'], '--seed takes a whole number, not "x".'],
    [['--seeds', '9..5'], '--seeds takes the smaller number first, not "9..5".'],
    [['--shard', '5/4'], '--shard takes a part from 1/n to n/n, not "5/4".'],
    [['--arm', 'left'], '--arm takes broad, swarm, liveness, stories, hands, slow, '],
    [['--zoo', '0'], '--zoo takes a whole number from 1 on, not "0".'],
    [['--tempo', '5'], 'There is no option "--tempo"'],
  ])('%j is rejected with an error message', (words, sentence) => {
    expect(() => parseArgs(words)).toThrow(sentence);
  });

  it('assign each seed to exactly one shard', () => {
    const shares = [1, 2, 3].map((i) => [...seedsIn(parseArgs(['--seeds', '5..12', '--shard', `${i}/3`]))]);
    expect(shares).toEqual([
      [6, 9, 12],
      [7, 10],
      [5, 8, 11],
    ]);
  });
});
