/** Gives commands access to standard output, standard error and Ctrl+C, through an interface that tests can replace. */
import { isatty } from 'node:tty';
import type { Resumable } from '../../base/resumable.ts';
import { writeAll } from './files.ts';
import { createAnsiTextStyles, type AnsiTextStyles, supportsColor } from './style.ts';

export interface Terminal {
  /** Writes to standard output. */
  readonly print: (text: string) => void;
  /** Whether `print` has found that the reader of a pipe is gone, as after `| head`. */
  readonly isOutputClosed: () => boolean;
  /** Writes one line to standard error. */
  readonly printError: (line: string) => void;
  /** Whether standard output is a terminal, in which case commands print a summary instead of JSON. */
  readonly isInteractive: boolean;
  /** The styles to use for standard output. */
  readonly style: AnsiTextStyles;
  /**
   * Reports progress on standard error, and is cheap to call often. On a terminal each line replaces the previous one, and any other
   * output erases it. Otherwise a line is logged every `logEveryMs`, by default never.
   */
  readonly progress: (line: string, logEveryMs?: number) => void;
  readonly clearProgress: () => void;
  /** Real time in milliseconds. */
  readonly now: () => number;
  /** Calls `listener` at the next Ctrl+C instead of ending the process. Returns a function that undoes this. */
  readonly onInterrupt: (listener: () => void) => () => void;
}

/** Progress is shown only for work that takes longer than this. */
const PROGRESS_DELAY_MS = 400;
const PROGRESS_INTERVAL_MS = 100;
const ERASE_LINE = '\r\x1b[K';

export function createStdioTerminal(): Terminal {
  const isInteractive = isatty(1);
  const canRedraw = isatty(2) && process.env.TERM !== 'dumb';
  let updatedAt = performance.now();
  let waitMs = PROGRESS_DELAY_MS;
  let isProgressShown = false;
  let isOutputClosed = false;
  const clearProgress = (): void => {
    if (isProgressShown) process.stderr.write(ERASE_LINE);
    isProgressShown = false;
  };
  return {
    isInteractive,
    style: createAnsiTextStyles(supportsColor(isInteractive, process.env)),
    print(text) {
      clearProgress();
      isOutputClosed ||= !writeStdout(text);
    },
    isOutputClosed: () => isOutputClosed,
    printError(line) {
      clearProgress();
      console.error(line);
    },
    progress(line, logEveryMs = Infinity) {
      if (performance.now() - updatedAt < (canRedraw ? waitMs : logEveryMs)) return;
      updatedAt = performance.now();
      waitMs = PROGRESS_INTERVAL_MS;
      if (!canRedraw) return console.error(line);
      // Truncate the line, because one that wraps can't be erased.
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
export function joinLines(lines: readonly string[]): string {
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

/** Returns false if standard output is a pipe that its reader has closed. */
export function writeStdout(text: string): boolean {
  if (!isatty(1)) return writeAll(1, 'standard output', text);
  // A Windows console shows raw bytes in its own code page, which garbles UTF-8. Node's stream for terminals converts the text.
  process.stdout.write(text);
  return true;
}
