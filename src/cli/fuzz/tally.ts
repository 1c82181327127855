/** Counts the fuzzer's runs and failures, and derives the summary line and the exit code. */
import type { FuzzRunResult } from '../../fuzzer/fuzzRun.ts';
import { isFuzzPassConclusive } from '../../fuzzer/fuzzTypes.ts';

export class FuzzTally {
  failures = 0;
  #runs = 0;
  #events = 0;
  #undecided = 0;

  add({ events, finding, undecided }: Pick<FuzzRunResult, 'events' | 'undecided'> & { readonly finding: object | null }): void {
    this.#runs += 1;
    this.#events += events;
    if (finding !== null) this.failures += 1;
    else if (undecided) this.#undecided += 1;
  }

  summary(seconds: number): string {
    const undecided = this.#undecided === 0 ? '' : `, ${this.#undecided} with linearizability undecided`;
    const rate = Math.round(this.#events / Math.max(seconds, 0.001));
    return `${this.#runs} runs, ${this.#events} events, ${rate} events/s, ${this.failures} failed${undecided}`;
  }

  /** The exit code: 1 if a run failed, 3 if none failed but too few were checked in full, and otherwise 0. */
  get exitCode(): number {
    if (this.failures > 0) return 1;
    return isFuzzPassConclusive({ runs: this.#runs, incomplete: this.#undecided, unreproduced: 0 }) ? 0 : 3;
  }
}
