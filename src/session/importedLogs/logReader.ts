// Runs the import of logs in a Web Worker. Each request gets a new worker, which is terminated afterwards.
//
// A user's regular expression can take practically forever on a line, and only terminating the worker stops it. So while an
// expression is in use, the worker reports progress after every block of lines, and a watchdog terminates it after 2 s without a
// report. A second worker then repeats the unfinished block line by line, to find the line to name in the error.

import { describeWorkerError } from '../../base/workerError.ts';
import { WATCHDOG_TICK_INTERVAL_MS, WatchdogTimer } from '../../hosts/worker/watchdogTimer.ts';
import type { LogSelectionRange, OversizedLogs } from './fileRanges.ts';
import type { LoggedElectionHistory } from './replay/electionsFromLogs.ts';
import type { ElectionReplay } from './replay/replayElections.ts';
import { createLogReceiver } from './transfer.ts';
import type {
  LogFormatChoice,
  LogWorkerRequest,
  LogImportMessage,
  RegexPreviewMessage,
  ElectionReplayResponse,
  LogRegexPreview,
  LogImportData,
} from './workerProtocol.ts';

/** The result of reading logs in the worker: the parsed logs, or the reason why they weren't read. */
export type LogImportResult =
  | { readonly kind: 'read'; readonly logs: LogImportData }
  | { readonly kind: 'cancelled' }
  | { readonly kind: 'tooMuch'; readonly tooMuch: OversizedLogs }
  /** The user's regular expression took too long, and was stopped at this line. */
  | { readonly kind: 'slow'; readonly file: number; readonly line: number };

/** A running import of logs, which can be cancelled. */
export interface LogImportJob {
  /** Rejects with an Error if the worker crashes. */
  readonly done: Promise<LogImportResult>;
  readonly cancel: () => void;
}

/** The files to import, the user's choice of format for each, and the range to read (null for everything). */
export interface LogImportRequest {
  readonly files: readonly File[];
  readonly choices: readonly LogFormatChoice[];
  readonly range: LogSelectionRange | null;
}

/**
 * Starts importing and checking log files in a new worker.
 * @param onProgress receives first the detected format of each file, and then repeatedly the fraction of each file that has been
 * read
 */
export function importLogsInWorker(
  { files, choices, range }: LogImportRequest,
  onProgress: (progress: { readonly signs: LogImportData['signs'] } | { readonly done: readonly number[] }) => void,
): LogImportJob {
  let parts: Extract<LogImportMessage, { readonly kind: 'begins' }>['parts'] = [];
  /** The position up to which lines have been read. */
  let at = { file: 0, bytes: 0, line: 0 };
  const startOfFile = (file: number): typeof at =>
    parts[file]?.size === 0 ? startOfFile(file + 1) : { file, bytes: 0, line: (parts[file]?.firstLine ?? 1) - 1 };
  let slowLineSearch: RegexPreviewJob | null = null;
  const receive = createLogReceiver();
  const usesExpression = choices.some(({ expression }) => expression !== undefined);
  const thread = startWorker<LogImportMessage, LogImportResult>({ kind: 'read', files, choices, range }, (message, { resolve, watch }) => {
    switch (message.kind) {
      case 'recognised':
        return onProgress({ signs: message.signs });
      case 'begins':
        parts = message.parts;
        at = startOfFile(0);
        if (!usesExpression) return;
        return watch.begin(() => {
          const { file, bytes, line } = at;
          const from = (parts[file]?.from ?? 0) + bytes;
          // Repeat the unfinished block line by line, to find the slow line.
          slowLineSearch = previewRegexInWorker(
            files[file]?.slice(from, from + SLOW_LINE_SEARCH_BYTES) ?? new Blob(),
            choices[file]?.expression ?? '',
          );
          // If the block is slow as a whole but no single line is, report its first line.
          const first = { slowAt: 1 };
          void slowLineSearch.done
            .catch(() => first)
            .then((tried) => resolve({ kind: 'slow', file, line: line + ('slowAt' in tried ? tried : first).slowAt }));
        });
      case 'progress':
        at = message.bytes === parts[message.file]?.size ? startOfFile(message.file + 1) : message;
        watch.reset();
        // The expression is used only while lines are read, so the later work needs no time limit.
        if (message.file === files.length) watch.end();
        return onProgress({ done: parts.map(({ size }, i) => (i < at.file ? 1 : i > at.file ? 0 : at.bytes / size)) });
      case 'tooMuch':
        return resolve(message);
      case 'columns':
      case 'piece':
      case 'complete': {
        const logs = receive(message);
        return logs && resolve({ kind: 'read', logs });
      }
    }
  });
  const cancelled = Promise.withResolvers<LogImportResult>();
  return {
    done: Promise.race([thread.done, cancelled.promise]),
    cancel: () => {
      cancelled.resolve({ kind: 'cancelled' });
      thread.cancel();
      slowLineSearch?.cancel();
    },
  };
}

/** The number of bytes to search for the slow line. It is larger than a block that the importer reads at once. */
const SLOW_LINE_SEARCH_BYTES = 1 << 21;

/** A running preview of a user's regular expression, which can be cancelled. */
export interface RegexPreviewJob {
  /** Resolves to `slowAt`, a line number in the text, if the expression had to be stopped on that line. */
  readonly done: Promise<LogRegexPreview | { readonly slowAt: number }>;
  readonly cancel: () => void;
}

/** Starts testing a valid regular expression in a new worker, on a text of at most a few thousand lines. */
export function previewRegexInWorker(text: Blob, expression: string): RegexPreviewJob {
  let at = 0;
  return startWorker<RegexPreviewMessage, LogRegexPreview | { readonly slowAt: number }>(
    { kind: 'try', text, expression },
    (message, { resolve, watch }) => {
      if (message.kind === 'tried') return resolve(message.preview);
      if (at === 0) watch.begin(() => resolve({ slowAt: at }));
      at = message.line;
    },
  );
}

/** Replays the elections from imported logs on simulated nodes, in a new worker. Rejects with an Error if the worker crashes. */
export function replayElectionsInWorker(story: LoggedElectionHistory): Promise<ElectionReplay> {
  return startWorker<ElectionReplayResponse, ElectionReplay>({ kind: 'follow', story }, ({ followed }, { resolve }) => resolve(followed))
    .done;
}

export function createLogWorker(): Worker {
  return new Worker(new URL('./worker/readLogs.ts', import.meta.url), { type: 'module', name: 'logs' });
}

interface JobControls<T> {
  readonly resolve: (result: T) => void;
  readonly watch: Watchdog;
}

function startWorker<A, T>(
  request: LogWorkerRequest,
  onMessage: (message: A, controls: JobControls<T>) => void,
): { readonly done: Promise<T>; cancel(): void } {
  const worker = createLogWorker();
  const watch = new Watchdog(() => worker.terminate());
  const end = (): void => {
    worker.terminate();
    watch.end();
  };
  const done = new Promise<T>((resolve, reject) => {
    const controls = {
      watch,
      resolve: (result: T) => {
        end();
        resolve(result);
      },
    };
    worker.onmessage = ({ data }: MessageEvent<A>) => onMessage(data, controls);
    worker.onerror = (event) => {
      // The error is reported through the promise, so it shouldn't also surface as an uncaught error on the page.
      event.preventDefault();
      end();
      reject(new Error(describeWorkerError(event)));
    };
  });
  worker.postMessage(request);
  return { done, cancel: end };
}

/** The worker may go this many watchdog ticks without progress, which is 2 s. */
const MAX_IDLE_BEATS = 4;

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
      if (this.#beats < MAX_IDLE_BEATS) return;
      this.end();
      this.#stop();
      giveUp();
    }, WATCHDOG_TICK_INTERVAL_MS);
  }

  reset(): void {
    this.#beats = 0;
  }

  end(): void {
    clearInterval(this.#timer);
  }
}
