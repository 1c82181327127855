/**
 * `npm run fuzz`: random runs with every invariant checked after every event.
 * A failure is told with the one command that shows it again.
 */
import { accessSync, constants, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bugNameOf } from './bugArgument.ts';
import { callersFile, callOf } from './terminal.ts';
import { fuzzActs } from './sessionFuzz/actsProgram.ts';
import { defaultEvents, parseArgs, type FuzzArgs, seedsIn } from './fuzz/args.ts';
import { fuzz, type FuzzResult } from '../fuzzer/fuzzRun.ts';
import { beginInline, runEvents } from '../hosts/inline/inlineHost.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { EventId } from '../trace/names.ts';
import type { Run } from '../trace/run.ts';
import { type FuzzCounterexample, reduced, scenarioText } from './fuzz/counterexample.ts';
import { huntZoo } from './fuzz/huntFailure.ts';
import { fuzzSchedules, type ToldFuzzResult } from './fuzz/schedules.ts';
import { FuzzTally } from './fuzz/tally.ts';
import { en } from '../i18n/en/en.ts';
import { harmText } from '../i18n/en/huntWords.ts';
import { plain } from '../i18n/text.ts';

const MOST_FAILURES = 5;
/** Without `--arm` and `--bug`, one seed in so many runs with HashiCorp's timers. */
const HASHICORP_EVERY = 16;
const PROGRESS_MS = 10_000;

function main(args: FuzzArgs): number {
  // A name that isn't in the zoo is told before the first run.
  args.bugs.forEach(bugNameOf);
  const { first, last, arm, events } = args;
  if (args.zoo !== null) return huntZoo(first, last - first + 1, args.zoo, { arm, events }, (line) => console.log(line)) ? 0 : 1;
  if (args.out !== null) makeFolder(args.out);
  return fuzzSeeds(args);
}

function fuzzSeeds(args: FuzzArgs): number {
  const started = Date.now();
  const tally = new FuzzTally();
  const sum = (): string => tally.line((Date.now() - started) / 1000);
  let told = started;
  for (const seed of seedsIn(args)) {
    if (tally.failures >= MOST_FAILURES) break;
    const { bugs, events: most, cones } = args;
    const arm = args.arm ?? (bugs.length === 0 && seed % HASHICORP_EVERY === 0 ? 'hashicorp' : null);
    const result = cones === null ? fuzz(seed, { bugs, events: most, arm }) : fuzzSchedules(seed, { bugs, events: most, arm }, cones);
    tally.add(result);
    tell(result, args);
    if (Date.now() - told > PROGRESS_MS) {
      told = Date.now();
      console.error(`seed ${seed}: ${sum()}`);
    }
  }
  console.log(sum());
  return tally.exitCode;
}

function tell(result: FuzzResult | ToldFuzzResult, args: FuzzArgs): void {
  const { seed, finding, run } = result;
  if (finding === null) return;
  const detail = 'harm' in finding ? plain(harmText(finding.harm)) : finding.detail;
  const command = `${callOf('fuzz')} --seed ${seed}${optionsOf(args)}`;
  console.log(`\nseed ${seed} (${result.arm}): ${finding.property}, event ${finding.event} at ${finding.time} ms\n  ${detail}`);
  console.log(`  ${command}`);
  const isAlone = args.first === args.last;
  const save = (counterexample: FuzzCounterexample): void => {
    if (args.out === null) return;
    const text = scenarioText(
      { ...counterexample, detail: `${counterexample.detail} Found by: ${command}` },
      `Seed ${seed}: ${finding.property}`,
    );
    writeFileSync(join(callersFile(args.out, 'fuzz'), `seed-${seed}.json`), text);
  };
  // The whole run is saved first, so that it's there even if reducing it fails or is interrupted.
  save({ run, event: finding.event, detail });
  if (args.out !== null) console.log(`  Saved as ${join(args.out, `seed-${seed}.json`)}`);
  if (!('waiting' in result) || (!isAlone && args.out === null)) return;
  console.error('making it small …');
  const small = reduced(result, args.bugs);
  if (small === null) return console.log(`  Its ${run.commands.length} commands can't be reduced.`);
  save(small);
  if (!isAlone) return;
  console.log(`\nA smaller run shows it, too. Commands: ${small.run.commands.length}, events: ${small.event}.`);
  console.log(`  ${small.detail}\n`);
  for (const event of eventsOfRun(small.run, small.event)) {
    console.log(`${String(event.id).padStart(6)} ${event.time.toFixed(3).padStart(10)} ms  ${plain(en.happened(event))}`);
  }
  console.log(`\n${JSON.stringify(small.run)}`);
}

/** Before the first run, so that hours of fuzzing don't end with a file that can't be written. */
function makeFolder(folder: string): void {
  try {
    mkdirSync(callersFile(folder, 'fuzz'), { recursive: true });
    accessSync(callersFile(folder, 'fuzz'), constants.W_OK);
  } catch (error) {
    throw new RangeError(`--out can’t write into ${folder}: ${error instanceof Error ? error.message : String(error)}`);
  }
}

/** Events 1 to `last` of `run`; of a long run only commands and the end. */
function eventsOfRun(run: Run, last: EventId): TraceEvent[] {
  const { simulation, host } = beginInline(run, run.commands);
  const events: TraceEvent[] = [];
  simulation.onEvent((event) => {
    if (event.kind === 'command' || event.id > last - 60) events.push(event);
  });
  runEvents(simulation, host, last);
  return events;
}

/** What else the same run needs to be told. */
function optionsOf({ arm, events, bugs, cones }: FuzzArgs): string {
  const words = [
    cones === null ? '' : `--schedules ${cones}`,
    arm === null ? '' : `--arm ${arm}`,
    events === defaultEvents ? '' : `--events ${events}`,
    ...bugs.map((bug) => `--bug ${bug}`),
  ];
  return words
    .filter((word) => word !== '')
    .map((word) => ` ${word}`)
    .join('');
}

try {
  const args = parseArgs(process.argv.slice(2));
  process.exitCode = args.acts ? await fuzzActs(args.first, args.last, args.shard, args.shards) : main(args);
} catch (error) {
  if (!(error instanceof RangeError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
