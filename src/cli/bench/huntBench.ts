/**
 * Measures how much processor time the fuzzer needs to find each of the project's known Raft bugs, and how short its
 * counterexamples are.
 */
import { type KnownRaftBug, bugZoo } from '../../bugs/zoo.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { knownBugScenarios } from '../../scenarios/scenarioZoo.ts';
import { type BenchRow, median } from './benchTable.ts';

export interface BugDetectionTiming {
  /** Seconds of processor time until the first failing run. `shrinkSeconds` is the time from then until the fuzzer finishes. */
  readonly searchSeconds: number;
  readonly shrinkSeconds: number;
  /** The number of steps in the counterexample, or null if the bug wasn't found. */
  readonly steps: number | null;
  readonly property: string | null;
}

function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

export function timeBugDetection(bug: string, seeds: readonly number[]): BugDetectionTiming[] {
  return seeds.map((seed) => {
    const began = processorSeconds();
    const fuzzer = runFuzzer({ bugs: [bug] }, seed);
    let failedAt: number | null = null;
    let next = fuzzer.next();
    for (; next.done !== true; next = fuzzer.next()) {
      // If the fuzzer resumes searching, the failure couldn't be reproduced and doesn't count.
      if (next.value.phase === 'searching') failedAt = null;
      else failedAt ??= processorSeconds();
    }
    const ended = processorSeconds();
    const { counterexample } = next.value;
    const steps = counterexample?.scenario.steps?.length ?? null;
    return {
      searchSeconds: (failedAt ?? ended) - began,
      shrinkSeconds: ended - (failedAt ?? ended),
      steps,
      property: counterexample?.property ?? null,
    };
  });
}

/** Returns the number of steps in the bug's reference scenario in the zoo, not counting expectations. */
function referenceStepCount({ name }: KnownRaftBug): number {
  const text = knownBugScenarios.find(({ id }) => id === name)?.text ?? '';
  return decodeScenario(text).steps.filter(({ kind }) => kind !== 'expect').length;
}

const stepsOf = (timings: readonly BugDetectionTiming[]): number[] => timings.flatMap(({ steps }) => steps ?? []);

function formatRow(name: string, ...cells: readonly string[]): string {
  const properties = cells.at(-1);
  return [name.padEnd(44), ...cells.slice(0, -1).map((cell) => cell.padStart(15)), `   ${properties}`].join('');
}

export function formatBugDetectionHeader(seeds: number): string {
  return `of ${seeds} seeds: median / worst\n${formatRow('', 'found, s', 'shrunk, s', 'steps', 'the zoo’s own', 'as')}`;
}

export function formatBugDetectionRow(bug: KnownRaftBug, timings: readonly BugDetectionTiming[]): string {
  const medianAndWorst = (values: readonly number[], digits: number): string =>
    values.length === 0 ? '–' : `${median(values).toFixed(digits)} / ${Math.max(...values).toFixed(digits)}`;
  const seconds = (of: 'searchSeconds' | 'shrinkSeconds'): string =>
    medianAndWorst(
      timings.map((each) => each[of]),
      2,
    );
  const steps = stepsOf(timings);
  const missed = steps.length < timings.length ? `  not found from ${timings.length - steps.length}` : '';
  const properties = [...new Set(timings.flatMap(({ property }) => property ?? []))].join(', ');
  return formatRow(
    `${bug.number} ${bug.name}`,
    seconds('searchSeconds'),
    seconds('shrinkSeconds'),
    medianAndWorst(steps, 0),
    String(referenceStepCount(bug)),
    properties + missed,
  );
}

const SEEDS = Array.from({ length: 10 }, (_, i) => i + 1);

/** Fuzzes each of the deliberate Raft bugs with ten seeds, and summarises the results. This takes several minutes. */
export function benchmarkBugDetection(): BenchRow[] {
  const bugs = bugZoo.map((bug) => {
    const timings = timeBugDetection(bug.name, SEEDS);
    return {
      found: stepsOf(timings).length,
      searchSeconds: median(timings.map(({ searchSeconds }) => searchSeconds)),
      shrinkSeconds: median(timings.map(({ shrinkSeconds }) => shrinkSeconds)),
      times: median(stepsOf(timings)) / referenceStepCount(bug),
    };
  });
  const of = (figure: keyof (typeof bugs)[number]): number[] => bugs.map((each) => each[figure]);
  const medianAndWorst = (values: readonly number[], unit: string): string =>
    `${median(values).toFixed(2)}${unit} for the median bug, ${Math.max(...values).toFixed(2)}${unit} for the worst`;
  const found = of('found').reduce((sum, count) => sum + count, 0);
  return [
    {
      label: `fuzzer: processor time to find a bug of the zoo, median of ${SEEDS.length} seeds`,
      result: `${medianAndWorst(of('searchSeconds'), ' s')}; found in ${found} of ${bugs.length * SEEDS.length} searches`,
      baseline: 'target: all, each within 3 s',
    },
    {
      label: 'fuzzer: processor time to shrink the counterexample',
      result: medianAndWorst(of('shrinkSeconds'), ' s'),
      baseline: 'target: 2 s',
    },
    {
      label: 'fuzzer: steps of the counterexample, relative to the zoo’s scenario',
      result: medianAndWorst(of('times'), '×'),
      baseline: 'target: at most 2×',
    },
  ];
}
