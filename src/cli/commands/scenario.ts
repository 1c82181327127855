/** `raft-playground scenario`: runs a scenario and prints its final state. docs/reference/scenario-format.md */
import { writeFileSync } from 'node:fs';
import type { Resumable } from '../../base/resumable.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { formatWorkProgress } from '../../i18n/en/appWords.ts';
import { countWithNoun } from '../../i18n/en/nouns.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { type Scenario, unrolled } from '../../scenarios/decodedScenario.ts';
import { formatScenarioJson } from '../../scenarios/export/export.ts';
import { runScenarioResumable } from '../../scenarios/runner.ts';
import {
  buildCausalSchedule,
  type ScenarioEnvironmentFactory,
  type RunForScheduleExport,
  buildExplicitEventSchedule,
} from '../../scenarios/schedule/schedule.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import { ChapterEndTracker } from '../../session/engine/scenarioDocuments.ts';
import type { EventId } from '../../trace/ids.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import { bundledScenarios, readFileOrExample } from '../io/bundled.ts';
import { decodeJsonFile, runFileOperation } from '../io/files.ts';
import { checkOutputFiles } from '../io/outputFiles.ts';
import { type Terminal, yieldToEventLoop } from '../io/terminal.ts';
import { openTraceFileWriter, formatJsonInNodeOrder } from '../io/traceFile.ts';
import { defineCommand, EXIT_CODES } from '../parser/command.ts';
import type { OptionValues } from '../parser/options.ts';
import { ArgumentError, UsageError } from '../parser/usageError.ts';
import { integerParser } from '../parser/values.ts';
import { formatBundledList } from '../reports/listReport.ts';
import { formatScenarioProblems, formatScenarioSummary } from '../reports/scenarioReport.ts';
import { findStoryWarnings } from '../reports/storyWarnings.ts';
import { codeNotAllowedError, ALLOW_USER_CODE_OPTION } from '../userCode/codeOptions.ts';

const OPTIONS = {
  json: { help: 'Print the final state as JSON, as in a pipe' },
  trace: { value: 'FILE', help: 'Write every event to FILE, one JSON object a line (docs/reference/trace-format.md)' },
  full: { help: 'With --trace: add every node’s state and the messages in flight to each line' },
  schedule: { value: 'FILE', help: 'Write the run as a manual scenario, in which every delivery, loss, timer and write is a step' },
  event: { value: 'N', parse: integerParser(1), help: 'With --schedule: write only event N and what led to it' },
  'run-code': ALLOW_USER_CODE_OPTION,
  list: { help: 'List the bundled stories, bugs and comparisons' },
} as const;

export const runScenarioFileCommand = defineCommand(
  {
    name: 'scenario',
    summary: 'Run a scenario file or one of the bundled stories',
    description: 'On a terminal it prints a summary, and in a pipe the final state as JSON.',
    usage: ['[OPTIONS] FILE | NAME', '--list'],
    operands: { FILE: 'A scenario file; - is standard input', NAME: 'A bundled story, bug or comparison' },
    maxOperands: 1,
    options: OPTIONS,
    examples: [
      ['figure-8-overwritten', 'Run Figure 8 of the Raft paper'],
      ['my-scenario.json --trace run.ndjson --full', 'Save the whole trace'],
    ],
    exitCodes: '0: the scenario passes. 1: a step fails, or a violation is unexpected. 2: invalid input. 3: a check gave up.',
  },
  async ({ options, operands: [file] }, terminal) => {
    if (options.list) {
      terminal.print(formatBundledList(await bundledScenarios(), options.json, terminal));
      return EXIT_CODES.ok;
    }
    if (file === undefined) throw new ArgumentError('Name a scenario: a file, or one of --list.');
    if (options.event !== undefined && options.schedule === undefined) throw new ArgumentError('--event needs --schedule.');
    const source = await readFileOrExample(file, 'scenario', bundledScenarios);
    const scenario = decodeJsonFile(file, () => decodeScenario(typeof source === 'string' ? source : source.text));
    checkOutputFiles(typeof source === 'string' ? file : null, { trace: options.trace, schedule: options.schedule });
    if (holdsCode(scenario)) {
      if (!options['run-code']) throw codeNotAllowedError(file);
      allowUserCode((await import('../../userCode/userCodeProgram.ts')).createUserCodeProgram);
    }
    return runAndReport(scenario, options, terminal);
  },
);

async function runAndReport(scenario: Scenario, options: OptionValues<typeof OPTIONS>, terminal: Terminal): Promise<number> {
  const { trace, full, schedule } = options;
  const { print, printError } = terminal;
  const traceFile = trace === undefined ? null : runFileOperation(trace, 'write', (path) => openTraceFileWriter(path, full));
  const world = createSameThreadSimulation(scenario.setup, { listener: (event) => traceFile?.add(event) });
  traceFile?.begin(world.simulation, () => world.violations());
  const ends = new ChapterEndTracker(world.simulation, scenario.story.chapters);
  const stepEnds: number[] = [];
  const work = runScenarioResumable(scenario, world, englishScenarioReasonFormatter, (step) => {
    ends.afterStep(step);
    stepEnds[step] = ends.now().time;
  });
  // The trace ends with a whole line, also after Ctrl+C.
  const outcome = await runInterruptibly(work, terminal).finally(() => traceFile?.close());
  if (outcome === null) return EXIT_CODES.interrupted;
  const { eventCount, observed } = world.simulation;
  if (schedule !== undefined) {
    const steps = writeSchedule({ run: outcome.run, title: scenario.name, endEvents: eventCount }, options.event, schedule);
    printError(`note: ${countWithNoun(steps, 'step')} for ${countWithNoun(eventCount, 'event')} in ${schedule}`);
  }
  const nodeIds = observed.map(({ id }) => id);
  const isJson = options.json || !terminal.isInteractive;
  print(
    isJson
      ? `${formatJsonInNodeOrder(outcome.state, nodeIds, 2)}\n`
      : formatScenarioSummary(scenario, outcome, { nodeIds, eventCount }, terminal.style),
  );
  if (full && trace === undefined) printError('note: --full says what the lines of --trace carry; without --trace it changes nothing');
  if (isJson) for (const line of formatScenarioProblems(scenario, outcome)) printError(line);
  for (const warning of await findStoryWarnings(scenario.story, ends.chapters(), stepEnds, outcome.run)) printError(`warning: ${warning}`);
  if (!outcome.ok) return EXIT_CODES.failed;
  return outcome.undecided ? EXIT_CODES.undecided : EXIT_CODES.ok;
}

/** How long the run may go on before Ctrl+C is noticed. */
const SLICE_MS = 50;
const LOG_PROGRESS_MS = 5000;

/** Returns null after Ctrl+C. */
async function runInterruptibly<T>(work: Resumable<WorkProgress, T>, terminal: Terminal): Promise<T | null> {
  let isInterrupted = false;
  const stopListening = terminal.onInterrupt(() => (isInterrupted = true));
  try {
    for (let pauseAt = terminal.now() + SLICE_MS; ;) {
      const next = work.next();
      if (next.done === true) return next.value;
      if (terminal.now() < pauseAt) continue;
      const { share } = next.value;
      terminal.progress(`${share === null ? '' : `${Math.floor(share * 100)} %, `}${formatWorkProgress(next.value)}`, LOG_PROGRESS_MS);
      await yieldToEventLoop();
      if (isInterrupted) {
        terminal.printError(`stopped at ${formatWorkProgress(next.value)}; the state was not printed`);
        return null;
      }
      pauseAt = terminal.now() + SLICE_MS;
    }
  } finally {
    stopListening();
  }
}

function holdsCode({ setup, steps }: Scenario): boolean {
  return (
    setup.cluster.code !== undefined || steps.flatMap(unrolled).some((step) => step.kind === 'command' && step.command.type === 'code')
  );
}

/** Returns the number of steps written. */
function writeSchedule(run: RunForScheduleExport, event: EventId | undefined, file: string): number {
  if (event !== undefined && event > run.endEvents) throw new UsageError(`There is no event ${event}: the run has ${run.endEvents}.`);
  const makeWorld: ScenarioEnvironmentFactory = (setup, commands) => createSameThreadSimulation(setup, { commands });
  const { document } = event === undefined ? buildExplicitEventSchedule(run, makeWorld) : buildCausalSchedule(run, event, makeWorld);
  runFileOperation(file, 'write', (path) => writeFileSync(path, formatScenarioJson(document)));
  return document.steps?.length ?? 0;
}
