/** Describes what `lab` is waiting for. Each line has the time that has passed, so that a slow step doesn't look like a hang. */
import { countWithNoun } from '../../i18n/en/nouns.ts';
export class LabProgressLine {
  readonly #now: () => number;
  readonly #startedAt: number;
  #running: { readonly test: string; readonly number: number; readonly since: number }[] = [];
  #finished = 0;
  /** The number of runs to do. Undefined until the tests are built. */
  total: number | undefined;

  constructor(now: () => number) {
    this.#now = now;
    this.#startedAt = now();
  }

  start(test: string, number: number): void {
    this.#running.push({ test, number, since: this.#now() });
  }

  finish(test: string, number: number, isSkipped = false): void {
    this.#running = this.#running.filter((run) => run.test !== test || run.number !== number);
    if (!isSkipped) this.#finished += 1;
  }

  describe(): string {
    if (this.total === undefined)
      return `Compiling (${this.#timeSince(this.#startedAt)}). With an empty Go cache, this can take a minute or two.`;
    const [oldest, ...others] = this.#running;
    const passed = this.describePassed();
    if (oldest === undefined) return passed;
    return `${passed}. Running ${oldest.test} (${this.#timeSince(oldest.since)})${others.length > 0 ? ` and ${others.length} more` : ''}`;
  }

  describePassed(): string {
    return `${this.#finished} of ${countWithNoun(this.total ?? 0, 'run')} passed`;
  }

  #timeSince(time: number): string {
    return `${Math.floor((this.#now() - time) / 1000)} s`;
  }
}
