// The command line of scenarios, without the process around it.

import { writeFileSync } from 'node:fs';
import { didYouMean } from '../base/nearest.ts';
import { printable, quote } from '../base/quote.ts';
import { allowCode } from '../hosts/nodeProgram.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { ScenarioDefect } from '../scenarios/decode/reader.ts';
import type { Scenario } from '../scenarios/decodedScenario.ts';
import { printScenario } from '../scenarios/export/export.ts';
import { type ScenarioOutcome, scenarioPieces } from '../scenarios/runner.ts';
import { coneScheduleOf, type MakeWorld, type SchedulableRun, scheduleOf } from '../scenarios/schedule/schedule.ts';
import { createInlineWorld } from '../session/engine/inlineWorld.ts';
import type { EventId } from '../trace/names.ts';
import { REPORT_LINE_MAX, stepLines, uncheckedLine, UNDECIDED, violationLine } from '../i18n/en/scenarioReport.ts';
import { wording } from '../i18n/en/steps.ts';
import { readFileOrName } from './fileOrName.ts';
import { allPieces, CalledOff, callersFile, callOf, Misuse, type Pace } from './terminal.ts';
import { openTrace, printJson, type TraceFile } from './traceFile.ts';

const USAGE = `usage: ${callOf('scenario')} FILE | NAME [--trace OUT.ndjson] [--full] [--schedule OUT.json] [--event N] [--run-code]

  FILE     a scenario document; - reads standard input
  NAME     a scenario or bug that comes with the package, as in its address: figure-8-overwritten
  --trace  write every event to OUT.ndjson, one per line
  --full   each of those lines also carries every node's state and the messages in flight,
           after a first line with the state at the start (docs/trace-format.md)
  --schedule  write the run to OUT.json as a scenario of manual mode: every delivery, loss,
           timer and write a step
  --event  write only event N and what led to it
  --run-code  run the code that the scenario holds. It runs on this machine, so read it first`;

/** Where a program's words go. */
export interface Terminal {
  /** Standard output. */
  print(text: string): void;
  /** One line for standard error. */
  complain(line: string): void;
  readonly pace: Pace;
}

/** Most characters of a file's name in a sentence. */
const NAME_SHOWN = 100;

/** Every expectation held and no property was violated. */
export const EXIT_OK = 0;
export const EXIT_FAILED = 1;
/** No valid scenario, or no arguments that can be understood. */
export const EXIT_INVALID = 2;
/** Nothing failed, but a check gave up before it had an answer. */
export const EXIT_UNDECIDED = 3;
/** Ctrl-C, as shells number it. */
export const EXIT_CALLED_OFF = 130;

interface ScenarioArguments {
  readonly file: string;
  readonly trace: string | null;
  readonly full: boolean;
  readonly runsCode: boolean;
  readonly schedule: string | null;
  /** null: the whole run. */
  readonly event: EventId | null;
}

/** Runs the program; gives its exit code. */
export async function scenarioProgram(args: readonly string[], terminal: Terminal): Promise<number> {
  try {
    return await runFile(readArguments(args), terminal);
  } catch (error) {
    if (!(error instanceof ScenarioDefect || error instanceof Misuse || error instanceof CalledOff)) throw error;
    terminal.complain(error.message);
    return error instanceof CalledOff ? EXIT_CALLED_OFF : EXIT_INVALID;
  }
}

async function runFile(
  { file, trace, full, runsCode, schedule, event }: ScenarioArguments,
  { print, complain, pace }: Terminal,
): Promise<number> {
  const source = await readFileOrName(file, 'scenario', bundledScenarios);
  const scenario = decodeScenario(typeof source === 'string' ? source : source.text);
  if (holdsCode(scenario)) {
    if (!runsCode) throw codeNotRun(file);
    allowCode((await import('../userCode/runCode.ts')).runCode);
  }
  const out = trace === null ? null : openTraceAt(trace, full);
  const world = createInlineWorld(scenario.setup, { listener: (event) => out?.add(event) });
  out?.begin(world.simulation, () => world.violations());
  let outcome: ScenarioOutcome;
  try {
    outcome = await allPieces(scenarioPieces(scenario, world, wording), pace);
  } finally {
    // What was written by then are whole lines, also when it was called off.
    out?.close();
  }
  if (schedule !== null) {
    const { eventCount: endEvents } = world.simulation;
    const exported = { run: outcome.run, title: scenario.name, endEvents };
    complain(`note: ${writeSchedule(exported, event, schedule)} steps for ${endEvents} events in ${schedule}`);
  }
  print(
    `${printJson(
      outcome.state,
      world.simulation.observed.map(({ id }) => id),
      2,
    )}\n`,
  );
  if (full && trace === null) complain('note: --full says what the lines of --trace carry; without --trace it changes nothing');
  for (const line of reportLines(scenario, outcome)) complain(line);
  if (!outcome.ok) return EXIT_FAILED;
  return outcome.undecided ? EXIT_UNDECIDED : EXIT_OK;
}

function holdsCode({ setup, steps }: Scenario): boolean {
  return setup.cluster.code !== undefined || steps.some((step) => step.kind === 'command' && step.command.type === 'code');
}

/** The command line has no sandbox. */
export function codeNotRun(file: string): Misuse {
  return new Misuse(`${printable(file, NAME_SHOWN)} holds code, which would run on this machine. Read it first, then add --run-code.`);
}

function readArguments(args: readonly string[]): ScenarioArguments {
  let file: string | null = null;
  let trace: string | null = null;
  let full = false;
  let runsCode = false;
  let schedule: string | null = null;
  let event: EventId | null = null;
  for (let i = 0; i < args.length; i += 1) {
    const arg = args[i] ?? '';
    if (arg === '--full') full = true;
    else if (arg === '--run-code') runsCode = true;
    else if (arg === '--trace') {
      i += 1;
      trace = args[i] ?? misuse('--trace needs the name of the file to write');
    } else if (arg === '--schedule') {
      i += 1;
      schedule = args[i] ?? misuse('--schedule needs the name of the file to write');
    } else if (arg === '--event') {
      i += 1;
      event = eventNumber(args[i] ?? '');
    } else if (arg.startsWith('--trace=')) trace = arg.slice('--trace='.length);
    else if (arg.startsWith('-') && arg !== '-')
      misuse(`there is no option ${quote(arg)}${didYouMean(arg, ['--trace', '--full', '--schedule', '--event', '--run-code'])}`);
    else if (file === null) file = arg;
    else misuse(`one file at a time: ${quote(file)} or ${quote(arg)}?`);
  }
  if (file === null) return misuse('which scenario?');
  if (trace === '') misuse('--trace needs the name of the file to write');
  if (event !== null && schedule === null) misuse('--event says what --schedule writes; it needs that');
  return { file, trace, full, runsCode, schedule, event };
}

function eventNumber(text: string): EventId {
  return /^[1-9]\d{0,14}$/.test(text) ? Number(text) : misuse(`--event needs the number of an event, from 1, not ${quote(text)}`);
}

/** Gives the number of steps. */
function writeSchedule(exported: SchedulableRun, event: EventId | null, file: string): number {
  if (event !== null && event > exported.endEvents) misuse(`there is no event ${event}: the run has ${exported.endEvents}`);
  const makeWorld: MakeWorld = (setup, commands) => createInlineWorld(setup, { commands });
  const { document } = event === null ? scheduleOf(exported, makeWorld) : coneScheduleOf(exported, event, makeWorld);
  try {
    writeFileSync(callersFile(file, 'scenario'), printScenario(document));
  } catch (error) {
    throw new Misuse(`cannot write ${printable(file, NAME_SHOWN)}: ${sentenceOf(error)}`);
  }
  return document.steps?.length ?? 0;
}

function misuse(sentence: string): never {
  throw new Misuse(`${sentence}\n\n${USAGE}`);
}

async function bundledScenarios(): Promise<{ readonly id: string; readonly text: string }[]> {
  const { library } = await import('../scenarios/library.ts');
  const { zooScenarios } = await import('../scenarios/scenarioZoo.ts');
  const { comparisons } = await import('../scenarios/comparisons.ts');
  return [...library, ...zooScenarios, ...comparisons];
}

function openTraceAt(file: string, full: boolean): TraceFile {
  try {
    return openTrace(callersFile(file, 'scenario'), full);
  } catch (error) {
    throw new Misuse(`cannot write ${printable(file, NAME_SHOWN)}: ${sentenceOf(error)}`);
  }
}

function sentenceOf(error: unknown): string {
  return printable(error instanceof Error ? error.message : String(error), 2 * NAME_SHOWN);
}

// What a scenario's outcome comes to, in lines for standard error.

export function reportLines({ steps }: Scenario, { reports, state, undecided, unchecked }: ScenarioOutcome): string[] {
  const lines = [
    ...unchecked.map((each) => uncheckedLine(each, steps.length)),
    ...reports.flatMap((report) => stepLines(report, steps.length)),
    ...(undecided ? [UNDECIDED] : []),
    ...state.violations.map((violation) => `violated: ${violationLine(violation)}`),
  ];
  return lines.map((line) => printable(line, REPORT_LINE_MAX));
}
