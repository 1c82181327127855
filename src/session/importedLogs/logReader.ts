// Has other systems' logs read in a worker of its own, which is ended afterwards, or when an expression doesn't come to an end.

import { BEAT_MS, Pulse } from '../../hosts/worker/pulse.ts';
import type { CheckVerdict } from '../../importers/checks/checkVerdict.ts';
import type { ForeignTrace } from '../../importers/foreignTrace.ts';
import type { ExpressionFind } from '../../importers/formats/expression.ts';
import type { Recognised } from '../../importers/sniff.ts';
import type { FormatId } from '../../importers/stamps.ts';
import type { TimeAxis } from './axis.ts';
import type { LogRange, TooMuch } from './fileRanges.ts';
import type { ToldStory } from './played/electionsFromLogs.ts';
import type { Followed } from './played/follow.ts';

export type ReadingOutcome =
  | { readonly kind: 'read'; readonly logs: ReadLogs }
  | { readonly kind: 'tooMuch'; readonly tooMuch: TooMuch }
  /** An expression took too long, and was ended at this line. */
  | { readonly kind: 'slow'; readonly file: number; readonly line: number };

export interface LogReading {
  /** Never comes when it was cancelled. @throws Error, how the worker died */
  readonly done: Promise<ReadingOutcome>;
  cancel(): void;
}

export interface ReadingRequest {
  readonly files: readonly File[];
  readonly choices: readonly ReadingChoice[];
  readonly range: LogRange | null;
}

/** @param tell hears what each file is taken for, and which share of each is read */
export function readLogs(
  { files, choices, range }: ReadingRequest,
  tell: (told: { readonly signs: ReadLogs['signs'] } | { readonly done: readonly number[] }) => void,
): LogReading {
  let parts: Extract<ReaderAnswer, { readonly kind: 'begins' }>['parts'] = [];
  /** Up to where lines are read. */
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
          // The last piece that was begun, once more and line by line.
          naming = tryExpression(files[file]?.slice(from, from + NAMED_BYTES) ?? new Blob(), choices[file]?.expression ?? '');
          // Slow in all its lines and in none of them: then the first is named.
          const first = { slowAt: 1 };
          void naming.done
            .catch(() => first)
            .then((tried) => resolve({ kind: 'slow', file, line: line + ('slowAt' in tried ? tried : first).slowAt }));
        });
      case 'progress':
        at = answer.bytes === parts[answer.file]?.size ? beginOf(answer.file + 1) : answer;
        watch.renew();
        // Only lines are read by an expression; what comes after them may take its time.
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

/** Lines that no expression should be long at; a piece that is read at once is smaller. */
const NAMED_BYTES = 1 << 21;

export interface Trying {
  /** `slowAt`: it didn't come to an end, and was at this line of the text. */
  readonly done: Promise<ExpressionTrial | { readonly slowAt: number }>;
  cancel(): void;
}

/** Tries an expression, which has no fault, on a text of at most some thousand lines. */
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

/** Has our nodes follow what logs tell. @throws Error, how the worker died */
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
      // It is told here, so it is no error of the page as well.
      event.preventDefault();
      end();
      reject(new Error(event.message || 'the worker that reads logs could not be loaded'));
    };
  });
  worker.postMessage(call);
  return { done, cancel: end };
}

/** So many beats a piece of work may take: 2 s. */
const BEATS_MAX = 4;

/** Ends work that doesn't get on. Only time counts in which this thread had its own. */
class Watchdog {
  readonly #stop: () => void;
  #timer: ReturnType<typeof setInterval> | undefined;
  #beats = 0;

  constructor(stop: () => void) {
    this.#stop = stop;
  }

  begin(giveUp: () => void): void {
    const pulse = new Pulse();
    this.#timer = setInterval(() => {
      this.#beats = pulse.beat(performance.now()) ? this.#beats + 1 : 0;
      if (this.#beats < BEATS_MAX) return;
      this.end();
      this.#stop();
      giveUp();
    }, BEAT_MS);
  }

  renew(): void {
    this.#beats = 0;
  }

  end(): void {
    clearInterval(this.#timer);
  }
}

// What the page and the worker that reads other systems' logs say to each other.

/** How somebody wants a file to be read; empty: as what it is taken for. */
export interface ReadingChoice {
  readonly format?: FormatId;
  /** Instead of a format. */
  readonly expression?: string;
}

export type ReaderCall =
  /** Files to be read, in the order of their names. */
  | { readonly kind: 'read'; readonly files: readonly File[]; readonly choices: readonly ReadingChoice[]; readonly range: LogRange | null }
  /** Lines on which an expression is tried. */
  | { readonly kind: 'try'; readonly text: Blob; readonly expression: string }
  /** What was read, to be followed by nodes of ours. */
  | { readonly kind: 'follow'; readonly story: ToldStory };

export type ReaderAnswer =
  /** What each file was taken for; null: for nothing that is known. */
  | { readonly kind: 'recognised'; readonly signs: readonly (Recognised | null)[] }
  /** What is read of each file, in bytes. From here on a piece of work is a stretch of lines. */
  | { readonly kind: 'begins'; readonly parts: readonly { readonly from: number; readonly size: number; readonly firstLine: number }[] }
  /** Bytes of one file that are read, up to and with `line`; files before it are done. */
  | { readonly kind: 'progress'; readonly file: number; readonly bytes: number; readonly line: number }
  /** Nothing was read. */
  | { readonly kind: 'tooMuch'; readonly tooMuch: TooMuch }
  | { readonly kind: 'read'; readonly logs: ReadLogs };

export type TrialAnswer =
  /** This line comes next. */
  { readonly kind: 'line'; readonly line: number } | { readonly kind: 'tried'; readonly trial: ExpressionTrial };

export interface FollowedAnswer {
  readonly followed: Followed;
}

/** What an expression finds in some lines. */
export interface ExpressionTrial {
  readonly lines: number;
  /** Lines that tell something. */
  readonly told: number;
  /** The first ones. */
  readonly shown: readonly { readonly text: string; readonly finds: readonly ExpressionFind[] }[];
}

/** Logs as the worker has read them. */
export interface ReadLogs {
  readonly trace: ForeignTrace;
  readonly verdicts: readonly CheckVerdict[];
  readonly signs: readonly (Recognised | null)[];
  /** Of each file. */
  readonly texts: readonly Uint8Array[];
  readonly axis: TimeAxis;
  /** For each event the term of its node after it; -1: unknown. */
  readonly terms: Int32Array;
}
