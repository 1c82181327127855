// Shows how far the running suites are: in a terminal as one line that is rewritten, in a log as one line a minute.

import { minutesAndSeconds } from './summary.mjs';

export class ProgressDisplay {
  /** What each running suite reports, by its name. @type {Map<string, () => string>} */
  running = new Map();
  #started = performance.now();
  #isTerminal = process.stdout.isTTY && process.env.TERM !== 'dumb';
  #timer = setInterval(() => this.#show(), this.#isTerminal ? 1000 : 60_000).unref();

  /** Prints text that stays. @param {string} text */
  print(text) {
    this.clear();
    process.stdout.write(`${text}\n`);
  }

  /** Removes the progress line from a terminal, until it's next shown. */
  clear() {
    if (this.#isTerminal) process.stdout.write('\r\x1b[K');
  }

  stop() {
    clearInterval(this.#timer);
    this.clear();
  }

  #show() {
    if (this.running.size === 0) return;
    const suites = [...this.running].map(([name, progress]) => `${name} ${progress()}`.trim());
    const line = `  ${minutesAndSeconds((performance.now() - this.#started) / 1000)}, running: ${suites.join(', ')}`;
    this.clear();
    // A line that wraps can't be rewritten.
    process.stdout.write(this.#isTerminal ? line.slice(0, (process.stdout.columns || 80) - 1) : `${line}\n`);
  }
}
