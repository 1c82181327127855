/** The words after `npm run fuzz --`. */
import { callOf } from '../terminal.ts';
import { ARMS, type Arm } from '../../fuzzer/fuzzRun.ts';

export interface FuzzArgs {
  readonly first: number;
  readonly last: number;
  /** This process takes the seeds that leave `shard` when divided by `shards`. */
  readonly shard: number;
  readonly shards: number;
  /** Most events of trouble in one run of the broad arm. */
  readonly events: number;
  /** null: each seed draws its own. */
  readonly arm: Arm | null;
  /** How many starting seeds the bugs of the zoo are hunted from; null: they aren't. */
  readonly zoo: number | null;
  /** Names from the bug zoo that are switched on. */
  readonly bugs: readonly string[];
  /** Hold each run against its schedule, and so many of its events against their cones; null: don't. */
  readonly cones: number | null;
  /** Instead of random runs, random acts at the page's engine (cli/sessionFuzz/). */
  readonly acts: boolean;
  /** The folder that gets a scenario file for each failure; null: none is written. */
  readonly out: string | null;
}

export const defaultEvents = 1500;

export const usage = `${callOf('fuzz')} [--seed N | --seeds A..B] [--shard i/n] [--arm NAME] [--events N] [--bug NAME] [--schedules N] [--zoo N] [--out FOLDER]
${callOf('fuzz')} --acts A..B [--shard i/n]

  --seed N       one run, with the story of its failure
  --seeds A..B   all of them; without either, 1..200
  --shard i/n    only the i-th of n equal parts (i from 1 to n), to share the seeds among processes
  --arm NAME     one kind of run, whichever the seed would draw: broad (long, everything at once), swarm (short, whole kinds
                 of trouble left out), liveness (then a majority alone has to elect a leader), stories (what known mistakes
                 have needed), hands (somebody campaigns, writes and empties inboxes by hand), slow (slow disks,
                 pauses, busy machines), reported (one story in a cluster made for it), load (a node that is behind has
                 to catch up while writes continue)
  --events N     most events of trouble in a broad run before the repair, ${defaultEvents} by default
  --bug NAME     with this bug of the zoo switched on
  --schedules N  compare each run with its schedule instead, and N of its events with what led to them
  --zoo N        how many of the seeds it takes to find each bug of the zoo, from N starting seeds, a thousand apart
  --out FOLDER   saves each failure there as a scenario file, seed-N.json, reduced where that is possible
  --acts A..B    random sequences of what a person does at the page; each run is exported, opened again and compared.
                 One alone (--acts N) is told with the fewest acts that show it`;

/** @throws RangeError with a sentence about the first word that is wrong */
export function parseArgs(words: readonly string[]): FuzzArgs {
  let args: FuzzArgs = {
    first: 1,
    last: 200,
    shard: 0,
    shards: 1,
    events: defaultEvents,
    arm: null,
    zoo: null,
    bugs: [],
    cones: null,
    acts: false,
    out: null,
  };
  for (let i = 0; i < words.length; i += 2) {
    const [option = '', value = ''] = [words[i], words[i + 1]];
    args = { ...args, ...parseOption(option, value, args) };
  }
  refuseIgnored(args, words);
  // A job of CI that tries nothing would pass for ever.
  if (seedsIn(args).next().done === true) throw new RangeError('This shard has no seed. Give more of them with --seeds A..B.');
  return args;
}

export function* seedsIn({ first, last, shard, shards }: FuzzArgs): Generator<number, void> {
  for (let seed = first + ((((shard - first) % shards) + shards) % shards); seed <= last; seed += shards) yield seed;
}

/** These options ask for a check that `--acts` or `--zoo` wouldn't make, so exit code 0 would claim too much. */
function refuseIgnored({ acts, zoo }: FuzzArgs, words: readonly string[]): void {
  if (!acts && zoo === null) return;
  const ignored = acts ? ['--bug', '--arm', '--schedules', '--zoo', '--out'] : ['--bug', '--schedules', '--out'];
  const given = ignored.find((option) => words.includes(option));
  if (given !== undefined) throw new RangeError(`${acts ? '--acts' : '--zoo'} can’t be combined with ${given}.`);
}

function parseOption(option: string, value: string, before: FuzzArgs): Partial<FuzzArgs> {
  switch (option) {
    case '--seed':
      return single(option, value);
    case '--seeds':
      return range(option, value);
    case '--acts':
      return { ...(/^\d+$/.test(value) ? single(option, value) : range(option, value)), acts: true };
    case '--shard': {
      const [, i, n] = /^(\d+)\/(\d+)$/.exec(value) ?? wrong(option, value, 'a part such as 1/4');
      const [shard, shards] = [Number(i), Number(n)];
      return shard >= 1 && shard <= shards ? { shard: shard - 1, shards } : wrong(option, value, 'a part from 1/n to n/n');
    }
    case '--events':
      return { events: whole(option, value) };
    case '--arm':
      return { arm: ARMS.find((arm) => arm === value) ?? wrong(option, value, ARMS.join(', ').replace(/, (?=\w+$)/, ' or ')) };
    case '--zoo': {
      const zoo = whole(option, value);
      return zoo > 0 ? { zoo } : wrong(option, value, 'a whole number from 1 on');
    }
    case '--schedules':
      return { cones: whole(option, value) };
    case '--out':
      return value === '' ? wrong(option, value, 'a folder') : { out: value };
    case '--bug':
      return { bugs: [...before.bugs, value] };
    default:
      throw new RangeError(`There is no option ${option}.\n\n${usage}`);
  }
}

function single(option: string, value: string): Pick<FuzzArgs, 'first' | 'last'> {
  const seed = whole(option, value);
  return { first: seed, last: seed };
}

function range(option: string, value: string): Pick<FuzzArgs, 'first' | 'last'> {
  const [, first, last] = /^(\d+)\.\.(\d+)$/.exec(value) ?? wrong(option, value, 'two numbers such as 1..500');
  const [from, to] = [whole(option, first ?? ''), whole(option, last ?? '')];
  return from <= to ? { first: from, last: to } : wrong(option, value, 'the smaller number first');
}

function whole(option: string, value: string): number {
  const number = Number(value);
  if (!/^\d+$/.test(value) || !Number.isSafeInteger(number)) wrong(option, value, 'a whole number');
  return number;
}

function wrong(option: string, value: string, expected: string): never {
  throw new RangeError(`${option} takes ${expected}, not "${value}".`);
}
