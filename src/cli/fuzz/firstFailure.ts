/** Measures how many seeds the fuzzer needs to find a bug. */
import { bugZoo } from '../../bugs/zoo.ts';
import { fuzzOneSeed, type FuzzRunOptions, type FuzzRunResult } from '../../fuzzer/fuzzRun.ts';
import { countWithNoun } from '../../i18n/en/nouns.ts';
import type { Terminal } from '../io/terminal.ts';

export interface FuzzFailure extends FuzzRunResult {
  readonly finding: NonNullable<FuzzRunResult['finding']>;
}

/** How much work it took the fuzzer to find a failure. */
export interface FailureSearchEffort {
  readonly seeds: number;
  readonly events: number;
  readonly ms: number;
  /** The first failing run, or null if none of the seeds failed. */
  readonly found: FuzzFailure | null;
}

/** Runs the seeds `first`, `first` + 1 and so on until one fails, but at most `maxSeeds` of them. */
export function findFirstFailingSeed(first: number, maxSeeds: number, options: FuzzRunOptions): FailureSearchEffort {
  const began = performance.now();
  let events = 0;
  for (let seeds = 1; seeds <= maxSeeds; seeds += 1) {
    const result = fuzzOneSeed(first + seeds - 1, options);
    events += result.events;
    const { finding } = result;
    if (finding !== null) return { seeds, events, ms: performance.now() - began, found: { ...result, finding } };
  }
  return { seeds: maxSeeds, events, ms: performance.now() - began, found: null };
}

/** The distance between starting seeds. */
const START_DISTANCE = 1000;

/**
 * Fuzzes for each of the deliberate Raft bugs from `starts` starting seeds, and prints a row for each. Returns whether every
 * search found its bug.
 */
export function measureKnownBugDetection(
  first: number,
  maxSeeds: number,
  starts: number,
  options: FuzzRunOptions,
  { print, progress }: Terminal,
): boolean {
  const printLine = (line: string): void => print(`${line}\n`);
  printLine(`of ${countWithNoun(starts, 'starting seed')}, each up to ${countWithNoun(maxSeeds, 'seed')}: median / worst`);
  printLine(row('', 'seeds', 'events', 'seconds', 'as'));
  let allFound = true;
  for (const { number, name } of bugZoo) {
    const searches = Array.from({ length: starts }, (_, i) => {
      progress(`${name}: starting seed ${i + 1} of ${starts}`);
      return findFirstFailingSeed(first + i * START_DISTANCE, maxSeeds, { ...options, bugs: [name] });
    });
    const found = searches.flatMap((one) => (one.found === null ? [] : [one.found]));
    allFound &&= found.length === starts;
    const missed = found.length < starts ? `  not found from ${starts - found.length}` : '';
    const properties = [...new Set(found.map(({ arm, finding }) => `${finding.property} (${arm})`))].join(', ');
    const ofAll = (measure: (one: FailureSearchEffort) => number, digits: number): string => medianAndWorst(searches.map(measure), digits);
    printLine(
      row(
        `${number} ${name}`,
        ofAll(({ seeds }) => seeds, 0),
        ofAll(({ events }) => events, 0),
        ofAll(({ ms }) => ms / 1000, 2),
        properties + missed,
      ),
    );
  }
  return allFound;
}

function row(name: string, seeds: string, events: string, seconds: string, properties: string): string {
  return `${name.padEnd(34)}${seeds.padStart(12)}${events.padStart(18)}${seconds.padStart(14)}   ${properties}`;
}

function medianAndWorst(values: readonly number[], digits: number): string {
  const sorted = values.toSorted((a, b) => a - b);
  const median = sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
  return `${median.toFixed(digits)} / ${(sorted.at(-1) ?? 0).toFixed(digits)}`;
}
