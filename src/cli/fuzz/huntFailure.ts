/** How long until fuzzing sees a mistake: seeds one after the other, from a first one on. */
import { bugZoo } from '../../bugs/zoo.ts';
import { fuzz, type FuzzOptions, type FuzzResult } from '../../fuzzer/fuzzRun.ts';

export interface FuzzFailure extends FuzzResult {
  readonly finding: NonNullable<FuzzResult['finding']>;
}

/** What it took. */
export interface Hunt {
  readonly seeds: number;
  readonly events: number;
  readonly ms: number;
  /** null: nothing was seen in all these seeds. */
  readonly found: FuzzFailure | null;
}

/** The runs of seeds `first`, `first` + 1 and so on, until one finds something, at most so many. */
export function hunt(first: number, most: number, options: FuzzOptions): Hunt {
  const began = performance.now();
  let events = 0;
  for (let seeds = 1; seeds <= most; seeds += 1) {
    const result = fuzz(first + seeds - 1, options);
    events += result.events;
    const { finding } = result;
    if (finding !== null) return { seeds, events, ms: performance.now() - began, found: { ...result, finding } };
  }
  return { seeds: most, events, ms: performance.now() - began, found: null };
}

/** Starting seeds are so far apart. */
const APART = 1000;

/** Hunts every bug of the zoo from `starts` starting seeds, and tells a row for each; says whether every hunt found its bug. */
export function huntZoo(first: number, most: number, starts: number, options: FuzzOptions, tell: (line: string) => void): boolean {
  tell(`of ${starts} starting seeds, each up to ${most} seeds: median / worst`);
  tell(row('', 'seeds', 'events', 'seconds', 'as'));
  let all = true;
  for (const { number, name } of bugZoo) {
    const hunts = Array.from({ length: starts }, (_, i) => hunt(first + i * APART, most, { ...options, bugs: [name] }));
    const found = hunts.flatMap((one) => (one.found === null ? [] : [one.found]));
    all &&= found.length === starts;
    const missed = found.length < starts ? `  not found from ${starts - found.length}` : '';
    const as = [...new Set(found.map(({ arm, finding }) => `${finding.property} (${arm})`))].join(', ');
    const ofAll = (measure: (one: Hunt) => number, digits: number): string => medianAndWorst(hunts.map(measure), digits);
    tell(
      row(
        `${number} ${name}`,
        ofAll(({ seeds }) => seeds, 0),
        ofAll(({ events }) => events, 0),
        ofAll(({ ms }) => ms / 1000, 2),
        as + missed,
      ),
    );
  }
  return all;
}

function row(name: string, seeds: string, events: string, seconds: string, as: string): string {
  return `${name.padEnd(34)}${seeds.padStart(12)}${events.padStart(18)}${seconds.padStart(14)}   ${as}`;
}

function medianAndWorst(values: readonly number[], digits: number): string {
  const sorted = values.toSorted((a, b) => a - b);
  const median = sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
  return `${median.toFixed(digits)} / ${(sorted.at(-1) ?? 0).toFixed(digits)}`;
}
