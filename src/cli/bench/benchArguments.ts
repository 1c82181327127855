/** Declares and validates the arguments of `raft-playground bench`, which is available only in a clone of the repository. */
import { didYouMean } from '../../base/spelling.ts';
import { quoteForMessage } from '../../base/quote.ts';
import type { ParsedArguments } from '../parser/options.ts';
import { ArgumentError } from '../parser/usageError.ts';
import { integerParser } from '../parser/values.ts';
import { MIN_PAIRS_FOR_CONFIDENCE } from './pairedRatios.ts';
import { workloads } from './workloads.ts';

const SECTIONS =
  'core simulation seek fuzz hunt explore linearizability ask failover judge import import-page live workers page sandbox clip'.split(' ');
const COMPARABLE_SECTIONS = [...new Set(workloads.map(({ section }) => section)), 'page'];
/** The default and maximum of `--rounds`. Nine is the smallest number of rounds that tolerates one outlier. */
const ROUNDS = { default: 9, max: 1000 };

export const BENCH_COMMAND_SPEC = {
  name: 'bench',
  summary: 'Measure the figures of docs/reference/performance.md',
  usage: ['[OPTIONS] [SECTION…]'],
  operands: { SECTION: `Measure only these: ${SECTIONS.join(', ')}` },
  maxOperands: 'any',
  options: {
    against: {
      value: 'COMMIT',
      help: `Measure the working tree and COMMIT in paired rounds, and print ratios. It can compare ${COMPARABLE_SECTIONS.join(', ')}`,
    },
    rounds: {
      value: 'N',
      parse: integerParser(MIN_PAIRS_FOR_CONFIDENCE, ROUNDS.max),
      help: `Measure each side of a comparison N times. Default: ${ROUNDS.default}`,
    },
    etcd: { value: 'FILE', help: 'Use this Go program for etcd’s side of the section core' },
  },
  examples: [['simulation --against main', 'Compare the simulation’s speed with that on main']],
} as const;

export interface BenchArguments {
  readonly sections: ReadonlySet<string>;
  readonly against: string | null;
  readonly rounds: number;
  readonly etcd: string;
}

/** Validates the section names and fills in defaults. @throws UsageError for a section that is unknown or can't be compared */
export function readBenchArguments({ options, operands }: ParsedArguments<typeof BENCH_COMMAND_SPEC.options>): BenchArguments {
  const { against = null, rounds = ROUNDS.default, etcd = 'src/cli/bench/etcdThroughput.go' } = options;
  const allowed = against === null ? SECTIONS : COMPARABLE_SECTIONS;
  for (const name of operands) {
    if (!SECTIONS.includes(name)) throw new ArgumentError(`There is no section ${quoteForMessage(name)}${didYouMean(name, SECTIONS)}.`);
    if (!allowed.includes(name)) throw new ArgumentError(`--against can’t compare ${name}, only ${COMPARABLE_SECTIONS.join(', ')}.`);
  }
  return { sections: new Set(operands.length > 0 ? operands : allowed), against, rounds, etcd };
}
