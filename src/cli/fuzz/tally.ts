/** Counts the fuzzer's runs and failures, and derives the summary line and the exit code. */
import type { FuzzRunResult } from '../../fuzzer/fuzzRun.ts';
import { isFuzzPassConclusive } from '../../fuzzer/fuzzTypes.ts';
import { countWithNoun } from '../../i18n/en/nouns.ts';

export class FuzzTally {
  failures = 0;
  #runs = 0;
  #events = 0;
  #undecided = 0;
  #harmed = 0;
  readonly #breaksAssumptions: boolean;

  /** With `breaksAssumptions`, a finding after a broken assumption is expected, and isn't counted as a failure. */
  constructor(breaksAssumptions = false) {
    this.#breaksAssumptions = breaksAssumptions;
  }

  add({ events, finding, undecided }: Pick<FuzzRunResult, 'events' | 'undecided'> & { readonly finding: object | null }): void {
    this.#runs += 1;
    this.#events += events;
    if (finding !== null && this.#breaksAssumptions && 'brokenAssumptions' in finding) this.#harmed += 1;
    else if (finding !== null) this.failures += 1;
    else if (undecided) this.#undecided += 1;
  }

  summary(seconds: number): string {
    const undecided = this.#undecided === 0 ? '' : `, ${this.#undecided} with linearizability undecided`;
    const harmed = this.#breaksAssumptions ? `, ${this.#harmed} harmed after a broken assumption` : '';
    const rate = Math.round(this.#events / Math.max(seconds, 0.001));
    return `${countWithNoun(this.#runs, 'run')}, ${countWithNoun(this.#events, 'event')}, ${rate} events/s, ${this.failures} failed${harmed}${undecided}`;
  }

  /** The exit code: 1 if a run failed, 3 if none failed but too few were checked in full, and otherwise 0. */
  get exitCode(): number {
    if (this.failures > 0) return 1;
    return isFuzzPassConclusive({ runs: this.#runs, incomplete: this.#undecided, unreproduced: 0 }) ? 0 : 3;
  }
}
