/** `raft-playground fuzz`: random runs with every invariant checked after every event. Each failure comes with a command that reproduces it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fuzzOneSeed, type FuzzRunResult, type FuzzStrategy } from '../../fuzzer/fuzzRun.ts';
import { startSameThreadRun, runToEventCount } from '../../hosts/inline/sameThreadHost.ts';
import { englishWords } from '../../i18n/en/en.ts';
import { countWithNoun } from '../../i18n/en/nouns.ts';
import { plainText } from '../../i18n/text.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';
import type { Run } from '../../trace/run.ts';
import { parseBugName } from '../fuzz/bugName.ts';
import { type ShrunkFuzzRun, describeFinding, shrinkFuzzFailure, formatCounterexampleScenario } from '../fuzz/counterexample.ts';
import { measureKnownBugDetection } from '../fuzz/firstFailure.ts';
import { fuzzExportAndReplay, type ExportReplayFuzzResult } from '../fuzz/schedules.ts';
import { seedsIn } from '../fuzz/seeds.ts';
import { DEFAULT_EVENTS_PER_RUN, FUZZ_OPTIONS, parseFuzzSettings, type FuzzSettings } from '../fuzz/settings.ts';
import { FuzzTally } from '../fuzz/tally.ts';
import { runFileOperation } from '../io/files.ts';
import { subcommandLaunchPrefix } from '../io/invocation.ts';
import { checkOutputFolder } from '../io/outputFiles.ts';
import type { Terminal } from '../io/terminal.ts';
import { defineCommand, EXIT_CODES } from '../parser/command.ts';
import { fuzzUserActions } from '../sessionFuzz/runActions.ts';
import { OccurrenceCounts } from '../fuzz/occurrenceCounts.ts';

const MAX_FAILURES = 5;
/** Without `--arm` and `--bug`, these strategies get the seeds with these remainders modulo 16. */
const ARM_BY_REMAINDER: Readonly<Partial<Record<number, FuzzStrategy>>> = {
  0: 'hashicorp',
  6: 'operations',
  10: 'operations',
  14: 'operations',
};
const LOG_PROGRESS_MS = 10_000;

export const fuzzCommand = defineCommand(
  {
    name: 'fuzz',
    summary: 'Fuzz the built-in Raft with random faults',
    description: `Every property is checked after every event. The default is --seeds 1..200. It stops after ${MAX_FAILURES} failures. With one seed, a counterexample is reduced and printed. To fuzz your code, use hunt.`,
    usage: ['[OPTIONS]'],
    maxOperands: 0,
    options: FUZZ_OPTIONS,
    examples: [
      ['--seeds 1..1000 --shard 1/4 --out found', 'Run a quarter of 1,000 seeds, and save the counterexamples'],
      ['--bug votes-blindly --arm swarm', 'See what a failure looks like'],
    ],
    exitCodes: '0: no run failed. 1: one did. 2: invalid input. 3: too few runs could be checked in full.',
  },
  (parsed, terminal) => {
    const settings = parseFuzzSettings(parsed);
    const { first, last, arm, events, zoo, out } = settings;
    if (settings.actions) return fuzzUserActions(settings, terminal);
    // A wrong name is reported before the first run.
    settings.bugs.forEach(parseBugName);
    if (zoo !== null)
      return measureKnownBugDetection(first, last - first + 1, zoo, { arm, events }, terminal) ? EXIT_CODES.ok : EXIT_CODES.failed;
    if (out !== null) {
      checkOutputFolder(out);
      runFileOperation(out, 'write', (path) => mkdirSync(path, { recursive: true }));
    }
    return fuzzSeeds(settings, terminal);
  },
);

function fuzzSeeds(settings: FuzzSettings, terminal: Terminal): number {
  const { bugs, events, cones, breakAssumptions } = settings;
  const startedAt = terminal.now();
  const tally = new FuzzTally(breakAssumptions);
  const counts = settings.counts ? new OccurrenceCounts() : null;
  const totals = (): string => tally.summary((terminal.now() - startedAt) / 1000);
  for (const seed of seedsIn(settings)) {
    if (tally.failures >= MAX_FAILURES) {
      terminal.print(`\nStopped after ${MAX_FAILURES} failures. The seeds from ${seed} on weren’t run.\n`);
      break;
    }
    const arm = settings.arm ?? (bugs.length === 0 ? ARM_BY_REMAINDER[seed % 16] : null) ?? null;
    const options = { bugs, events, arm, breakAssumptions, ...(counts && { watch: counts.watch }) };
    const result = cones === null ? fuzzOneSeed(seed, options) : fuzzExportAndReplay(seed, options, cones);
    tally.add(result);
    reportFailure(result, settings, terminal);
    terminal.progress(`seed ${seed}: ${totals()}`, LOG_PROGRESS_MS);
  }
  if (cones !== null && bugs.length > 0)
    terminal.print('Only the schedules were compared. With --bug, a violated property isn’t counted as a failure.\n');
  if (counts !== null) terminal.print(counts.format());
  const { green, red, yellow } = terminal.style;
  terminal.print(`${(tally.exitCode === EXIT_CODES.ok ? green : tally.exitCode === EXIT_CODES.failed ? red : yellow)(totals())}\n`);
  return tally.exitCode;
}

function reportFailure(
  result: FuzzRunResult | ExportReplayFuzzResult,
  settings: FuzzSettings,
  { print, printError, style }: Terminal,
): void {
  const printLine = (line: string): void => print(`${line}\n`);
  const { seed, finding, run } = result;
  if (finding === null) return;
  const detail = 'harm' in finding ? describeFinding(finding) : finding.detail;
  const command = `${subcommandLaunchPrefix('fuzz')} --seed ${seed}${reproductionOptions(settings)}`;
  const title =
    'brokenAssumptions' in finding ? style.yellow(`${finding.property}, after a broken assumption`) : style.red(finding.property);
  printLine(`\nseed ${seed} (${result.arm}): ${title}, event ${finding.event} at ${finding.time} ms\n  ${detail}`);
  printLine(`  ${command}`);
  const isOnlySeed = settings.first === settings.last;
  const save = (counterexample: ShrunkFuzzRun): void => {
    if (settings.out === null) return;
    const text = formatCounterexampleScenario(
      { ...counterexample, detail: `${counterexample.detail} Found by: ${command}` },
      `Seed ${seed}: ${finding.property}`,
    );
    runFileOperation(join(settings.out, `seed-${seed}.json`), 'write', (path) => writeFileSync(path, text));
  };
  // The whole run is saved first, so that it's there even if reducing it fails or is interrupted.
  save({ run, event: finding.event, detail });
  if (settings.out !== null) printLine(`  Saved as ${join(settings.out, `seed-${seed}.json`)}`);
  if (!('waiting' in result) || (!isOnlySeed && settings.out === null)) return;
  printError('reducing the counterexample …');
  const small = shrinkFuzzFailure(result, settings.bugs);
  if (small === null) return printLine(`  Its ${countWithNoun(run.commands.length, 'command')} can't be reduced.`);
  save(small);
  if (!isOnlySeed) return;
  printLine(`\nA smaller run shows it, too. Commands: ${small.run.commands.length}, events: ${small.event}.`);
  printLine(`  ${small.detail}\n`);
  for (const event of eventsOfRun(small.run, small.event)) {
    printLine(`${String(event.id).padStart(6)} ${event.time.toFixed(3).padStart(10)} ms  ${plainText(englishWords.happened(event))}`);
  }
  printLine(`\n${JSON.stringify(small.run)}`);
}

/** Replays `run` up to event `last`, and returns all its commands and its last 60 events. */
function eventsOfRun(run: Run, last: EventId): TraceEvent[] {
  const { simulation, host } = startSameThreadRun(run, run.commands);
  const events: TraceEvent[] = [];
  simulation.onEvent((event) => {
    if (event.kind === 'command' || event.id > last - 60) events.push(event);
  });
  runToEventCount(simulation, host, last);
  return events;
}

/** The options, besides the seed, that reproduce a run. */
function reproductionOptions({ arm, events, bugs, cones, breakAssumptions }: FuzzSettings): string {
  const words = [
    cones === null ? '' : `--schedules ${cones}`,
    arm === null ? '' : `--arm ${arm}`,
    events === DEFAULT_EVENTS_PER_RUN ? '' : `--events ${events}`,
    breakAssumptions ? '--break-assumptions' : '',
    ...bugs.map((bug) => `--bug ${bug}`),
  ];
  return words
    .filter((word) => word !== '')
    .map((word) => ` ${word}`)
    .join('');
}
