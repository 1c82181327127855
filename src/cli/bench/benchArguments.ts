/** The command line of `npm run bench`. */
import { parseArgs } from 'node:util';
import { didYouMean } from '../../base/nearest.ts';
import { quote } from '../../base/quote.ts';
import { callOf, Misuse } from '../terminal.ts';
import { FEWEST_PAIRS } from './pairedRatios.ts';
import { workloads } from './workloads.ts';

const SECTIONS = 'core simulation seek fuzz hunt explore linearizability ask failover judge import workers page sandbox'.split(' ');
const COMPARABLE = [...new Set(workloads.map(({ section }) => section)), 'page'];
/** Nine is the smallest number of rounds of which one may be an outlier. */
const ROUNDS = { usual: 9, most: 1000 };

export const BENCH_USAGE = `usage: ${callOf('bench')} [SECTION…] [--against COMMIT] [--rounds N] [--etcd FILE]

  SECTION           only these: ${SECTIONS.join(', ')}
  --against COMMIT  measures the working tree and that commit by turns, and prints ratios. It can compare
                    ${COMPARABLE.join(', ')}
  --rounds N        how often each side of a comparison is measured: ${ROUNDS.usual} by default, at least ${FEWEST_PAIRS}
  --etcd FILE       another Go program for etcd's side of the section core`;

export interface BenchArguments {
  readonly sections: ReadonlySet<string>;
  readonly against: string | null;
  readonly rounds: number;
  readonly etcd: string;
  readonly help: boolean;
}

/** @throws Misuse */
export function readBenchArguments(args: readonly string[]): BenchArguments {
  const { values, positionals } = parsed(args);
  const { against = null, rounds = String(ROUNDS.usual), etcd = 'src/cli/bench/etcdThroughput.go', help = false } = values;
  const allowed = against === null ? SECTIONS : COMPARABLE;
  for (const name of positionals) {
    if (!SECTIONS.includes(name)) throw new Misuse(`There is no section ${quote(name)}${didYouMean(name, SECTIONS)}.\n\n${BENCH_USAGE}`);
    if (!allowed.includes(name)) throw new Misuse(`--against can’t compare ${name}, only ${COMPARABLE.join(', ')}.`);
  }
  if (!/^\d+$/.test(rounds) || Number(rounds) < FEWEST_PAIRS || Number(rounds) > ROUNDS.most) {
    throw new Misuse(`--rounds takes a number from ${FEWEST_PAIRS} to ${ROUNDS.most}, not ${quote(rounds)}.`);
  }
  return { sections: new Set(positionals.length > 0 ? positionals : allowed), against, rounds: Number(rounds), etcd, help };
}

function parsed(args: readonly string[]) {
  const text = { type: 'string' } as const;
  try {
    const options = { against: text, rounds: text, etcd: text, help: { type: 'boolean', short: 'h' } } as const;
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    throw new Misuse(`${error instanceof Error ? error.message : String(error)}\n\n${BENCH_USAGE}`);
  }
}
