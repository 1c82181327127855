/** A command's access to standard output, standard error and Ctrl+C. */
import { writeSync } from 'node:fs';
import { isatty } from 'node:tty';
import type { Resumable } from '../../base/resumable.ts';
import { createStyle, type Style, supportsColor } from './style.ts';

export interface Terminal {
  /** Writes to standard output. */
  readonly print: (text: string) => void;
  /** Writes one line to standard error. */
  readonly printError: (line: string) => void;
  /** Standard output is a terminal, so a summary is printed in place of JSON. */
  readonly isInteractive: boolean;
  /** For standard output. */
  readonly style: Style;
  /**
   * Shows how far long work has got, on standard error. It may be called often. On a terminal each line replaces the previous one, and any
   * other output erases it. Elsewhere a line is logged every `logEveryMs`, by default never.
   */
  readonly progress: (line: string, logEveryMs?: number) => void;
  readonly clearProgress: () => void;
  /** Real time in milliseconds. */
  readonly now: () => number;
  /** Calls `listener` at the next Ctrl+C instead of ending the process. Returns a function that undoes this. */
  readonly onInterrupt: (listener: () => void) => () => void;
}

/** Work that ends sooner shows no progress. */
const PROGRESS_DELAY_MS = 400;
const PROGRESS_INTERVAL_MS = 100;
const ERASE_LINE = '\r\x1b[K';

export function processTerminal(): Terminal {
  const isInteractive = isatty(1);
  const canRedraw = isatty(2) && process.env.TERM !== 'dumb';
  let updatedAt = performance.now();
  let waitMs = PROGRESS_DELAY_MS;
  let isProgressShown = false;
  const clearProgress = (): void => {
    if (isProgressShown) process.stderr.write(ERASE_LINE);
    isProgressShown = false;
  };
  return {
    isInteractive,
    style: createStyle(supportsColor(isInteractive, process.env)),
    print(text) {
      clearProgress();
      writeStdout(text);
    },
    printError(line) {
      clearProgress();
      console.error(line);
    },
    progress(line, logEveryMs = Infinity) {
      if (performance.now() - updatedAt < (canRedraw ? waitMs : logEveryMs)) return;
      updatedAt = performance.now();
      waitMs = PROGRESS_INTERVAL_MS;
      if (!canRedraw) return console.error(line);
      // A line that wraps couldn't be erased.
      process.stderr.write(ERASE_LINE + line.slice(0, (process.stderr.columns || 80) - 1));
      isProgressShown = true;
    },
    clearProgress,
    now: () => performance.now(),
    onInterrupt(listener) {
      process.once('SIGINT', listener);
      return () => void process.off('SIGINT', listener);
    },
  };
}

/** Joins lines for `Terminal.print`. */
export function asText(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}

/** Runs resumable work to its end, and shows its progress. */
export function runWithProgress<P, T>(work: Resumable<P, T>, terminal: Terminal, describe: (progress: P) => string): T {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
    terminal.progress(describe(next.value));
  }
}

/** Lets Node handle signals and send messages. */
export function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/** Writes all of `text`, also into a pipe whose reader is slow; a reader that has left (`| head`) is no error. */
export function writeStdout(text: string): void {
  // A Windows console shows raw bytes in its own code page, which garbles UTF-8. Node's stream for terminals converts the text.
  if (isatty(1)) return void process.stdout.write(text);
  let rest = Buffer.from(text);
  while (rest.length > 0) {
    try {
      rest = rest.subarray(writeSync(1, rest));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Windows reports a closed pipe as either.
      if (code === 'EPIPE' || code === 'EOF') return;
      if (code !== 'EAGAIN') throw error;
    }
  }
}
