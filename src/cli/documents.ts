// `npm run documents`: hostile scenario documents, read and run. Nothing but a
// short sentence may come of a bad one, and nothing of a long one may be such
// that it can't be called off.

import { quote } from '../base/quote.ts';
import { hostileDocument } from './formatFuzz/mutate.ts';
import { tryDocument } from './formatFuzz/tryDocument.ts';

const USAGE = `npm run documents -- [A..B] [--run-every N] [--events N]

  A..B            the numbers of the documents; 1..2000 by default
  --run-every N   runs every N-th of them; 1 by default, 0 runs none
  --events N      stops a run after this many events; 100000 by default`;

const MOST_FINDINGS = 10;
const TELL_MS = 10_000;

interface DocumentHuntOptions {
  readonly first: number;
  readonly last: number;
  readonly runEvery: number;
  readonly events: number;
}

function main(words: readonly string[]): number {
  const { first, last, runEvery, events } = readWords(words);
  const count = { refused: 0, read: 0, ran: 0, calledOff: 0 };
  let [findings, happened, silenceMs, silent, told] = [0, 0, 0, first, performance.now()];
  for (let number = first; number <= last && findings < MOST_FINDINGS; number += 1) {
    const runs = runEvery > 0 && number % runEvery === 0;
    const trial = tryDocument(hostileDocument(number), { events: runs ? events : 0, clock: () => performance.now() });
    count[trial.came] += 1;
    happened += trial.events;
    if (trial.silenceMs > silenceMs) [silenceMs, silent] = [trial.silenceMs, number];
    findings += trial.findings.length;
    for (const finding of trial.findings) console.log(`document ${number}: ${finding}`);
    if (performance.now() - told > TELL_MS) {
      told = performance.now();
      console.error(`document ${number}: ${JSON.stringify(count)}`);
    }
  }
  const { refused, read, ran, calledOff } = count;
  console.log(
    `${refused + read + ran + calledOff} documents: ${refused} refused, ${read} read, ${ran} run to their end, ${calledOff} called off; ` +
      `${happened} events; at most ${Math.round(silenceMs)} ms without a pause (document ${silent}); ${findings} findings`,
  );
  return findings > 0 ? 1 : 0;
}

/** @throws RangeError with a sentence about the first word that is wrong */
function readWords(words: readonly string[]): DocumentHuntOptions {
  let read: DocumentHuntOptions = { first: 1, last: 2000, runEvery: 1, events: 100_000 };
  for (let i = 0; i < words.length; i += 1) {
    const word = words[i] ?? '';
    const [, from, to] = /^(\d{1,9})\.\.(\d{1,9})$/.exec(word) ?? [];
    if (from !== undefined) read = { ...read, first: Number(from), last: Number(to) };
    else if (word === '--run-every' || word === '--events') {
      i += 1;
      const value = words[i] ?? '';
      if (!/^\d{1,9}$/.test(value)) throw new RangeError(`${word} takes a whole number, not ${quote(value)}.`);
      read = word === '--events' ? { ...read, events: Number(value) } : { ...read, runEvery: Number(value) };
    } else throw new RangeError(`There is no option ${quote(word)}.\n\n${USAGE}`);
  }
  return read;
}

try {
  process.exitCode = main(process.argv.slice(2));
} catch (error) {
  if (!(error instanceof RangeError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
