// `npm run documents`: hostile scenario documents, read and run. Nothing but a
// short sentence may come of a bad one, and nothing of a long one may be such
// that it can't be called off.

import { reportOf } from '../base/assert.ts';
import { quote } from '../base/quote.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { ScenarioDefect } from '../scenarios/decode/reader.ts';
import type { Scenario } from '../scenarios/decodedScenario.ts';
import { type ScenarioOutcome, scenarioPieces } from '../scenarios/runner.ts';
import { createInlineWorld } from '../session/engine/inlineWorld.ts';
import { wording } from '../words/en/steps.ts';
import { hostileDocument } from './documents/mutate.ts';
import { reportLines } from './scenarioProgram.ts';

// One hostile document: read, and if it is one, run for a while. Whatever is wrong with how that goes is a finding.

/** A run that goes on for longer is called off. */
const RUN_MAX_MS = 10_000;
/** Longer than anybody waits without a word. */
const SILENCE_MAX_MS = 2000;
const REFUSAL_MAX = 320;
const UNSEEN = /[\p{C}\p{Zl}\p{Zp}]/u;

export interface DocumentTrial {
  /** `refused`: a sentence said why; `read`: it wasn't to be run; `ran`: to its end; `calledOff`: it goes on for longer. */
  readonly came: 'refused' | 'read' | 'ran' | 'calledOff';
  readonly findings: readonly string[];
  /** The longest that nothing could be called off, in real milliseconds. */
  readonly silenceMs: number;
  readonly events: number;
}

export interface TrialBounds {
  /** Whether it is run at all, and after how many events it is called off. */
  readonly events: number;
  /** Real milliseconds; a test has none. */
  readonly clock: () => number;
}

/** Tries the document that `text` is. */
export function tryDocument(text: string, { events, clock }: TrialBounds): DocumentTrial {
  const findings: string[] = [];
  const started = clock();
  let silenceMs = 0;
  const heard = (since: number): number => {
    const now = clock();
    silenceMs = Math.max(silenceMs, now - since);
    return now;
  };
  const done = (came: DocumentTrial['came'], happened = 0): DocumentTrial => {
    heard(since);
    if (silenceMs > SILENCE_MAX_MS) findings.push(`nothing could be called off for ${Math.round(silenceMs)} ms`);
    return { came, findings, silenceMs, events: happened };
  };
  let since = started;
  const scenario = readIt(text, findings);
  since = heard(since);
  if (scenario === null) return done('refused');
  if (events === 0) return done('read');
  try {
    const world = createInlineWorld(scenario.setup);
    const pieces = scenarioPieces(scenario, world, wording);
    for (;;) {
      const next = pieces.next();
      since = heard(since);
      if (next.done === true) {
        findings.push(...saidWrong(scenario, next.value));
        return done('ran', world.simulation.eventCount);
      }
      if (world.simulation.eventCount > events || since - started > RUN_MAX_MS) return done('calledOff', world.simulation.eventCount);
    }
  } catch (error) {
    findings.push(`it threw ${reportOf(error)}`);
    return done('ran');
  }
}

function readIt(text: string, findings: string[]): Scenario | null {
  try {
    return decodeScenario(text);
  } catch (error) {
    if (!(error instanceof ScenarioDefect)) findings.push(`reading it threw ${reportOf(error)}`);
    else {
      const { message } = error;
      if (message.length > REFUSAL_MAX) findings.push(`a refusal of ${message.length} characters: ${message}`);
      if (UNSEEN.test(message)) findings.push(`a refusal with something unseen in it: ${JSON.stringify(message)}`);
    }
    return null;
  }
}

function saidWrong(scenario: Scenario, outcome: ScenarioOutcome): string[] {
  return reportLines(scenario, outcome)
    .filter((line) => UNSEEN.test(line))
    .map((line) => `a report with something unseen in it: ${JSON.stringify(line)}`);
}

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
