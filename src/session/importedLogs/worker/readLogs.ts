/**
 * The entry point of the Web Worker that imports logs, previews a regular expression or replays elections. It handles one
 * request, after which the page terminates it.
 */
import type { Resumable } from '../../../base/pieces.ts';
import { checkImportedTrace } from '../../../importers/checks/checkForeign.ts';
import { type ImportProgress, importLogs } from '../../../importers/read.ts';
import { axisOf } from '../axis.ts';
import { decodeBytes } from '../decodeBytes.ts';
import type { FollowedAnswer, ReaderAnswer, ReaderCall, TrialAnswer } from '../logReader.ts';
import { lookAt, take, tryLines } from '../sources.ts';
import { termsOf } from '../logs.ts';

/** The interval between two progress messages, in real ms. */
const TOLD_EVERY = 60;

self.onmessage = ({ data: call }: MessageEvent<ReaderCall>) => {
  // The page receives a worker's errors but not its unhandled rejections, so report those as errors.
  (call.kind === 'try' ? tryOn(call) : call.kind === 'follow' ? follow(call) : read(call)).catch(reportError);
};

async function tryOn({ text, expression }: Extract<ReaderCall, { readonly kind: 'try' }>): Promise<void> {
  const trial = tryLines(new Uint8Array(await text.arrayBuffer()), expression, (line) => say({ kind: 'line', line }));
  say({ kind: 'tried', trial });
}

/** Imports the replay code on demand, because it includes the simulator, which few imports need. */
async function follow({ story }: Extract<ReaderCall, { readonly kind: 'follow' }>): Promise<void> {
  const { followed } = await import('../played/follow.ts');
  say({ followed: followed(story) });
}

async function read({ files, choices, range }: Extract<ReaderCall, { readonly kind: 'read' }>): Promise<void> {
  const looked = await Promise.all(files.map((file, i) => lookAt(file.name, file, choices[i] ?? {})));
  const signs = looked.map(({ sign }) => sign);
  say({ kind: 'recognised', signs });
  const taken = await take(looked, range);
  if ('offered' in taken) return say({ kind: 'tooMuch', tooMuch: taken });
  const { sources, parts } = taken;
  const texts = sources.map(({ bytes }) => bytes);
  say({
    kind: 'begins',
    parts: texts.map(({ length }, i) => ({ from: parts?.[i]?.from ?? 0, size: length, firstLine: parts?.[i]?.firstLine ?? 1 })),
  });
  const trace = told(
    importLogs(sources, decodeBytes),
    looked.some(({ expression }) => expression !== undefined),
    ({ file, bytes, line }) => say({ kind: 'progress', file, bytes, line }),
  );
  const verdicts = told(checkImportedTrace(trace), false, () => undefined);
  const logs = { trace, verdicts, signs, texts, axis: axisOf(trace), terms: termsOf(trace) };
  say({ kind: 'read', logs }, [...texts.map(({ buffer }) => buffer), logs.axis.at.buffer, logs.terms.buffer]);
}

function say(answer: ReaderAnswer | TrialAnswer | FollowedAnswer, given: Transferable[] = []): void {
  self.postMessage(answer, given);
}

/**
 * Runs a resumable computation to its end, and calls `onProgress` at intervals. With `reportsEveryStep` it reports every step,
 * because the watchdog for a regular expression must know where the work stopped.
 */
function told<P extends ImportProgress | number, T>(pieces: Resumable<P, T>, ofEvery: boolean, tell: (progress: P) => void): T {
  let last = performance.now();
  for (;;) {
    const next = pieces.next();
    if (next.done === true) return next.value;
    if (!ofEvery && performance.now() - last < TOLD_EVERY) continue;
    last = performance.now();
    tell(next.value);
  }
}
