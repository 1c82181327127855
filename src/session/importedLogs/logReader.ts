// Runs the import of logs in a Web Worker, and defines the messages between the page and that worker. Each request gets a new
// worker, which is terminated afterwards.
//
// A user's regular expression can take practically forever on a line, and only terminating the worker stops it. So while an
// expression is in use, the worker reports progress after every block of lines, and a watchdog terminates it after 2 s without a
// report. A second worker then repeats the unfinished block line by line, to find the line to name in the error.

import { WATCHDOG_BEAT_MS, WatchdogTimer } from '../../hosts/worker/pulse.ts';
import type { CheckVerdict } from '../../importers/checks/checkVerdict.ts';
import type { ImportedTrace } from '../../importers/foreignTrace.ts';
import type { ExpressionMatch } from '../../importers/formats/expression.ts';
import type { DetectedFormat } from '../../importers/sniff.ts';
import type { LogFormatId } from '../../importers/stamps.ts';
import type { TimeAxis } from './axis.ts';
import type { LogRange, TooMuch } from './fileRanges.ts';
import type { ToldStory } from './played/electionsFromLogs.ts';
import type { Followed } from './played/follow.ts';

/** The result of reading logs in the worker: the parsed logs, or the reason why they weren't read. */
export type ReadingOutcome =
  | { readonly kind: 'read'; readonly logs: ReadLogs }
  | { readonly kind: 'tooMuch'; readonly tooMuch: TooMuch }
  /** The user's regular expression took too long, and was stopped at this line. */
  | { readonly kind: 'slow'; readonly file: number; readonly line: number };

/** A running import of logs, which can be cancelled. */
export interface LogReading {
  /** Rejects with an Error if the worker crashes. Never settles if the job is cancelled. */
  readonly done: Promise<ReadingOutcome>;
  cancel(): void;
}

/** The files to import, the user's choice of format for each, and the range to read (null for everything). */
export interface ReadingRequest {
  readonly files: readonly File[];
  readonly choices: readonly ReadingChoice[];
  readonly range: LogRange | null;
}

/**
 * Starts importing and checking log files in a new worker.
 * @param onProgress receives first the detected format of each file, and then repeatedly the fraction of each file that has been
 * read
 */
export function readLogs(
  { files, choices, range }: ReadingRequest,
  tell: (told: { readonly signs: ReadLogs['signs'] } | { readonly done: readonly number[] }) => void,
): LogReading {
  let parts: Extract<ReaderAnswer, { readonly kind: 'begins' }>['parts'] = [];
  /** The position up to which lines have been read. */
  let at = { file: 0, bytes: 0, line: 0 };
  const beginOf = (file: number): typeof at =>
    parts[file]?.size === 0 ? beginOf(file + 1) : { file, bytes: 0, line: (parts[file]?.firstLine ?? 1) - 1 };
  let naming: Trying | null = null;
  const isExpressed = choices.some(({ expression }) => expression !== undefined);
  const thread = begin<ReaderAnswer, ReadingOutcome>({ kind: 'read', files, choices, range }, (answer, { resolve, watch }) => {
    switch (answer.kind) {
      case 'recognised':
        return tell({ signs: answer.signs });
      case 'begins':
        parts = answer.parts;
        at = beginOf(0);
        if (!isExpressed) return;
        return watch.begin(() => {
          const { file, bytes, line } = at;
          const from = (parts[file]?.from ?? 0) + bytes;
          // Repeat the unfinished block line by line, to find the slow line.
          naming = tryExpression(files[file]?.slice(from, from + NAMED_BYTES) ?? new Blob(), choices[file]?.expression ?? '');
          // If the block is slow as a whole but no single line is, report its first line.
          const first = { slowAt: 1 };
          void naming.done
            .catch(() => first)
            .then((tried) => resolve({ kind: 'slow', file, line: line + ('slowAt' in tried ? tried : first).slowAt }));
        });
      case 'progress':
        at = answer.bytes === parts[answer.file]?.size ? beginOf(answer.file + 1) : answer;
        watch.renew();
        // The expression is used only while lines are read, so the later work needs no time limit.
        if (answer.file === files.length) watch.end();
        return tell({ done: parts.map(({ size }, i) => (i < at.file ? 1 : i > at.file ? 0 : at.bytes / size)) });
      case 'tooMuch':
      case 'read':
        return resolve(answer);
    }
  });
  return {
    done: thread.done,
    cancel: () => {
      thread.cancel();
      naming?.cancel();
    },
  };
}

/** The number of bytes to search for the slow line. It is larger than a block that the importer reads at once. */
const NAMED_BYTES = 1 << 21;

/** A running preview of a user's regular expression, which can be cancelled. */
export interface Trying {
  /** Resolves to `slowAt`, a line number in the text, if the expression had to be stopped on that line. */
  readonly done: Promise<ExpressionTrial | { readonly slowAt: number }>;
  cancel(): void;
}

/** Starts testing a valid regular expression in a new worker, on a text of at most a few thousand lines. */
export function tryExpression(text: Blob, expression: string): Trying {
  let at = 0;
  return begin<TrialAnswer, ExpressionTrial | { readonly slowAt: number }>(
    { kind: 'try', text, expression },
    (answer, { resolve, watch }) => {
      if (answer.kind === 'tried') return resolve(answer.trial);
      if (at === 0) watch.begin(() => resolve({ slowAt: at }));
      at = answer.line;
    },
  );
}

/** Replays the elections from imported logs on simulated nodes, in a new worker. Rejects with an Error if the worker crashes. */
export function followLogs(story: ToldStory): Promise<Followed> {
  return begin<FollowedAnswer, Followed>({ kind: 'follow', story }, ({ followed }, { resolve }) => resolve(followed)).done;
}

interface Hands<T> {
  readonly resolve: (result: T) => void;
  readonly watch: Watchdog;
}

function begin<A, T>(call: ReaderCall, hear: (answer: A, hands: Hands<T>) => void): { readonly done: Promise<T>; cancel(): void } {
  const worker = new Worker(new URL('./worker/readLogs.ts', import.meta.url), { type: 'module', name: 'logs' });
  const watch = new Watchdog(() => worker.terminate());
  const end = (): void => {
    worker.terminate();
    watch.end();
  };
  const done = new Promise<T>((resolve, reject) => {
    const hands = {
      watch,
      resolve: (result: T) => {
        end();
        resolve(result);
      },
    };
    worker.onmessage = ({ data }: MessageEvent<A>) => hear(data, hands);
    worker.onerror = (event) => {
      // The error is reported through the promise, so it shouldn't also surface as an uncaught error on the page.
      event.preventDefault();
      end();
      reject(new Error(event.message || 'the worker that reads logs could not be loaded'));
    };
  });
  worker.postMessage(call);
  return { done, cancel: end };
}

/** The worker may go this many watchdog ticks without progress, which is 2 s. */
const BEATS_MAX = 4;

/** Stops work that makes no progress. Time in which this thread itself wasn't running doesn't count. */
class Watchdog {
  readonly #stop: () => void;
  #timer: ReturnType<typeof setInterval> | undefined;
  #beats = 0;

  constructor(stop: () => void) {
    this.#stop = stop;
  }

  begin(giveUp: () => void): void {
    const pulse = new WatchdogTimer();
    this.#timer = setInterval(() => {
      this.#beats = pulse.beat(performance.now()) ? this.#beats + 1 : 0;
      if (this.#beats < BEATS_MAX) return;
      this.end();
      this.#stop();
      giveUp();
    }, WATCHDOG_BEAT_MS);
  }

  renew(): void {
    this.#beats = 0;
  }

  end(): void {
    clearInterval(this.#timer);
  }
}

// The messages between the page and the worker.

/** The user's choice of how to parse one file. If it is empty, the format is detected. */
export interface ReadingChoice {
  readonly format?: LogFormatId;
  /** A regular expression to use instead of a format. */
  readonly expression?: string;
}

/** The single request that the page sends to a log worker. */
export type ReaderCall =
  /** Import these files, which are sorted by name. */
  | { readonly kind: 'read'; readonly files: readonly File[]; readonly choices: readonly ReadingChoice[]; readonly range: LogRange | null }
  /** Preview a regular expression on these lines. */
  | { readonly kind: 'try'; readonly text: Blob; readonly expression: string }
  /** Replay these elections on simulated nodes. */
  | { readonly kind: 'follow'; readonly story: ToldStory };

/** A message from the log worker while it handles a `read` request. */
export type ReaderAnswer =
  /** `signs` has the detected format of each file, or null if it is unknown. */
  | { readonly kind: 'recognised'; readonly signs: readonly (DetectedFormat | null)[] }
  /** Parsing starts. `parts` has the byte range to be read from each file. */
  | { readonly kind: 'begins'; readonly parts: readonly { readonly from: number; readonly size: number; readonly firstLine: number }[] }
  /** This many bytes of the file have been read, up to and including `line`. All earlier files are finished. */
  | { readonly kind: 'progress'; readonly file: number; readonly bytes: number; readonly line: number }
  /** The logs are too large, and nothing was read. */
  | { readonly kind: 'tooMuch'; readonly tooMuch: TooMuch }
  | { readonly kind: 'read'; readonly logs: ReadLogs };

/** A message from the log worker while it previews a regular expression. */
export type TrialAnswer =
  /** `line` is sent before each line is matched, so that the page knows where a slow expression got stuck. */
  { readonly kind: 'line'; readonly line: number } | { readonly kind: 'tried'; readonly trial: ExpressionTrial };

/** The log worker's reply to a `follow` request. */
export interface FollowedAnswer {
  readonly followed: Followed;
}

/** The result of testing a user's regular expression on some lines. */
export interface ExpressionTrial {
  readonly lines: number;
  /** The number of lines from which the expression extracted an event. */
  readonly told: number;
  /** The first few lines, with the expression's matches in each. */
  readonly shown: readonly { readonly text: string; readonly finds: readonly ExpressionMatch[] }[];
}

/** Everything that the worker produces from a set of log files: the trace, the verdicts and the data for displaying them. */
export interface ReadLogs {
  readonly trace: ImportedTrace;
  readonly verdicts: readonly CheckVerdict[];
  /** The detected format of each file. Null if it is unknown. */
  readonly signs: readonly (DetectedFormat | null)[];
  /** The bytes that were read from each file. */
  readonly texts: readonly Uint8Array[];
  readonly axis: TimeAxis;
  /** For each event, its node's term after the event, or -1 if that is unknown. */
  readonly terms: Int32Array;
}
