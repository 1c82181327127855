/** How soon the hunt finds each bug of the zoo and how short it makes the run, in processor time. */
import { type Bug, bugZoo } from '../../bugs/zoo.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { zooScenarios } from '../../scenarios/scenarioZoo.ts';
import { type BenchRow, median } from './benchTable.ts';

export interface TimedHunt {
  /** Seconds until the first run broke, and from then on until the hunt's last word. */
  readonly finding: number;
  readonly shrinking: number;
  /** Null: it wasn't found. */
  readonly steps: number | null;
  readonly property: string | null;
}

function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

export function timeHunts(bug: string, seeds: readonly number[]): TimedHunt[] {
  return seeds.map((seed) => {
    const began = processorSeconds();
    const pieces = runFuzzer({ bugs: [bug] }, seed);
    let broke: number | null = null;
    let next = pieces.next();
    for (; next.done !== true; next = pieces.next()) {
      // A run that broke and couldn't be confirmed doesn't count.
      if (next.value.phase === 'searching') broke = null;
      else broke ??= processorSeconds();
    }
    const ended = processorSeconds();
    const { counterexample } = next.value;
    const steps = counterexample?.scenario.steps?.length ?? null;
    return { finding: (broke ?? ended) - began, shrinking: ended - (broke ?? ended), steps, property: counterexample?.property ?? null };
  });
}

/** The steps of the bug's own run in the zoo, which somebody has written by hand. */
function knownSteps({ name }: Bug): number {
  const text = zooScenarios.find(({ id }) => id === name)?.text ?? '';
  return decodeScenario(text).steps.filter(({ kind }) => kind !== 'expect').length;
}

const stepsOf = (hunts: readonly TimedHunt[]): number[] => hunts.flatMap(({ steps }) => steps ?? []);

function line(name: string, ...cells: readonly string[]): string {
  const as = cells.at(-1);
  return [name.padEnd(44), ...cells.slice(0, -1).map((cell) => cell.padStart(15)), `   ${as}`].join('');
}

export function huntTableHead(seeds: number): string {
  return `of ${seeds} seeds: median / worst\n${line('', 'found, s', 'shrunk, s', 'steps', 'the zoo’s own', 'as')}`;
}

export function huntTableRow(bug: Bug, hunts: readonly TimedHunt[]): string {
  const both = (values: readonly number[], digits: number): string =>
    values.length === 0 ? '–' : `${median(values).toFixed(digits)} / ${Math.max(...values).toFixed(digits)}`;
  const seconds = (of: 'finding' | 'shrinking'): string =>
    both(
      hunts.map((each) => each[of]),
      2,
    );
  const steps = stepsOf(hunts);
  const missed = steps.length < hunts.length ? `  not found from ${hunts.length - steps.length}` : '';
  const as = [...new Set(hunts.flatMap(({ property }) => property ?? []))].join(', ');
  return line(`${bug.number} ${bug.name}`, seconds('finding'), seconds('shrinking'), both(steps, 0), String(knownSteps(bug)), as + missed);
}

const SEEDS = Array.from({ length: 10 }, (_, i) => i + 1);

/** Some minutes of work. */
export function huntRows(): BenchRow[] {
  const bugs = bugZoo.map((bug) => {
    const hunts = timeHunts(bug.name, SEEDS);
    return {
      found: stepsOf(hunts).length,
      finding: median(hunts.map(({ finding }) => finding)),
      shrinking: median(hunts.map(({ shrinking }) => shrinking)),
      times: median(stepsOf(hunts)) / knownSteps(bug),
    };
  });
  const of = (figure: keyof (typeof bugs)[number]): number[] => bugs.map((each) => each[figure]);
  const both = (values: readonly number[], unit: string): string =>
    `${median(values).toFixed(2)}${unit} for the middle bug, ${Math.max(...values).toFixed(2)}${unit} for the worst`;
  const found = of('found').reduce((sum, count) => sum + count, 0);
  return [
    {
      what: `hunt: processor time until a bug of the zoo is found, median of ${SEEDS.length} seeds`,
      figure: `${both(of('finding'), ' s')}; found in ${found} of ${bugs.length * SEEDS.length} hunts`,
      against: 'wanted: all, each within 3 s',
    },
    { what: 'the same, from then on until the shortest run', figure: both(of('shrinking'), ' s'), against: 'wanted: 2 s' },
    { what: 'the same, its steps against those of the zoo’s own run', figure: both(of('times'), '×'), against: 'wanted: at most 2×' },
  ];
}
