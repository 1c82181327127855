/** `raft-playground hunt`: fuzzes a Raft implementation, shrinks the first counterexample, and prints it. docs/implement/fuzzing.md */
import { existsSync } from 'node:fs';
import type { FuzzProgress } from '../../fuzzer/fuzzTypes.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { bugZoo, findKnownBug } from '../../bugs/zoo.ts';
import { unsupportedFaultsOf } from '../../fuzzer/fuzzTarget.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import {
  DEFAULT_FUZZ_EVENT_BUDGET,
  FAULT_CATEGORIES,
  type FuzzCounterexample,
  type FuzzTargetSpec,
  isFuzzPassConclusive,
} from '../../fuzzer/fuzzTypes.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { fuzzWords } from '../../i18n/en/fuzzWords.ts';
import { formatCodeDiagnostic } from '../../i18n/en/diagnostics.ts';
import { countWithNoun, pluralize } from '../../i18n/en/nouns.ts';
import { plainText } from '../../i18n/text.ts';
import { paperRules } from '../../raft/rules.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { counterexampleToPlaywrightTest, counterexampleToScenarioJson } from '../../session/driving/counterexampleExport.ts';
import { counterexampleToLink } from '../../session/links/counterexampleLink.ts';
import { createLineBlameContext } from '../../grader/blame/locateMistake.ts';
import type { ClusterUserCode } from '../../trace/run.ts';
import { checkUserCode, createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { formatBugDetectionHeader, formatBugDetectionRow, timeBugDetection } from '../bench/huntBench.ts';
import { parseBugName } from '../fuzz/bugName.ts';
import { SEED_OPTIONS, seedRange, type SeedRange, seedsIn } from '../fuzz/seeds.ts';
import { mayNameBundledScenario } from '../io/bundled.ts';
import { decodeJsonFile, displayFileName, readTextFile } from '../io/files.ts';
import { LAUNCH_COMMAND, resolveUserPath } from '../io/invocation.ts';
import { alignColumns, formatPassFailLine } from '../io/style.ts';
import { joinLines, runWithProgress, type Terminal } from '../io/terminal.ts';
import { defineCommand, EXIT_CODES } from '../parser/command.ts';
import type { ParsedArguments } from '../parser/options.ts';
import { ArgumentError, UsageError } from '../parser/usageError.ts';
import { commaSeparatedParser, integerParser, throwInvalidOptionValue, choiceParser } from '../parser/values.ts';
import { formatListJson } from '../reports/listReport.ts';
import { codeNotAllowedError, ALLOW_USER_CODE_OPTION } from '../userCode/codeOptions.ts';

const FORMATS = {
  scenario: counterexampleToScenarioJson,
  link: (counterexample: FuzzCounterexample, { name }: { name: string }) => `${counterexampleToLink(counterexample, name)}\n`,
  test: counterexampleToPlaywrightTest,
};

const OPTIONS = {
  core: { help: 'Test the built-in Raft, with clusters of every kind' },
  bug: { value: 'BUG', multiple: true, help: 'Switch on this known bug' },
  nodes: { value: 'S1,S2', parse: parseNodes, help: 'Run your code on these nodes only, and the built-in Raft on the others' },
  rule: { value: 'NAME', parse: parseRule, help: 'Your file replaces only this rule, such as logIsUpToDate' },
  'run-code': ALLOW_USER_CODE_OPTION,
  faults: {
    value: 'LIST',
    parse: parseFaults,
    help: `Inject only these faults, separated by commas: ${FAULT_CATEGORIES.join(', ')}; or none`,
  },
  ...SEED_OPTIONS,
  runs: {
    value: 'N',
    parse: integerParser(1),
    help: 'Give up a seed if its first N runs pass. After a failure, more runs look for a better example',
  },
  events: {
    value: 'N',
    parse: integerParser(1),
    help: `Give up a seed if nothing fails in N events. Default: ${formatWithCommas(DEFAULT_FUZZ_EVENT_BUDGET)}, under a minute`,
  },
  as: {
    value: 'FORMAT',
    parse: choiceParser(['scenario', 'link', 'test']),
    help: 'Print the counterexample as a scenario (the default in a pipe), a link or a Playwright test',
  },
  json: { help: 'The same as --as scenario' },
  list: { help: 'List the known bugs' },
} as const;

type HuntArguments = ParsedArguments<typeof OPTIONS>;

export const findCounterexampleCommand = defineCommand(
  {
    name: 'hunt',
    summary: 'Find a short counterexample to your code or your settings',
    description:
      'Your code runs on this machine, like any script. The default seed is 1. Without a target, it prints how soon each known bug is found.',
    usage: ['[OPTIONS] [FILE | BUG | --core]', '--list'],
    operands: {
      FILE: 'Your Raft in JavaScript or TypeScript, or a scenario (.json) whose cluster, options, network, disk and bugs every run has',
      BUG: 'A known bug, by name or number',
    },
    maxOperands: 1,
    options: OPTIONS,
    examples: [
      ['my-raft.js > found.json', 'Fuzz your code, and save the counterexample'],
      ['votes-blindly --as link', 'Get a link to a run that shows a known bug'],
    ],
    exitCodes:
      '0: nothing was found. 1: there is a counterexample. 2: invalid input. 3: no verdict. For a known bug alone, 0 means found, and 1 not found.',
  },
  (parsed, terminal) => {
    const { list, json, as = 'scenario' } = parsed.options;
    if (list) {
      terminal.print(
        json
          ? formatListJson(bugZoo.map(({ number, name, does }) => ({ name, title: does, number })))
          : joinLines(alignColumns(bugZoo.map(({ number, name, does }) => [name, String(number).padStart(2), does]))),
      );
      return EXIT_CODES.ok;
    }
    if (json && as !== 'scenario') throw new ArgumentError(`Choose one of --json and --as ${as}.`);
    const target = targetOf(parsed);
    if (target !== null) noteUnsupportedFaults(target, terminal);
    const seeds = seedRange(parsed, { first: 1, last: target === null ? 5 : 1 });
    return target === null ? printZooTable([...seedsIn(seeds)], terminal) : huntSeeds(target, seeds, parsed.options, terminal);
  },
);

function noteUnsupportedFaults({ code, faults = [] }: FuzzTargetSpec, { printError }: Terminal): void {
  const unsupported = unsupportedFaultsOf(code).filter((fault) => faults.includes(fault));
  if (unsupported.length === 0) return;
  const message = `Your Raft can’t be tested with these faults: ${unsupported.join(', ')}.`;
  if (unsupported.length === faults.length) throw new UsageError(message);
  printError(`note: ${message}`);
}

function huntSeeds(
  target: FuzzTargetSpec,
  seeds: SeedRange,
  { runs, events, as, json }: HuntArguments['options'],
  terminal: Terminal,
): number {
  const { print, printError, style } = terminal;
  const budget = { ...(runs !== undefined && { runs }), ...(events !== undefined && { events }) };
  const isZoo = target.code === undefined && target.setup === undefined && target.bugs?.length !== 0;
  const totals = { runs: 0, events: 0, incomplete: 0, unreproduced: 0 };
  for (const seed of seedsIn(seeds)) {
    let firstFailedRun: number | undefined;
    const { counterexample, ...done } = runWithProgress(runFuzzer(target, seed, budget, createLineBlameContext()), terminal, (progress) => {
      firstFailedRun ??= progress.counterexample?.origin.run;
      return progressLine(seed, progress);
    });
    if (counterexample !== null) {
      const report = counterexampleLines(counterexample, seed, firstFailedRun ?? counterexample.origin.run);
      if (terminal.isInteractive && as === undefined && !json) {
        const hint = `To watch it, add "> found.json" to this command, and then run: ${LAUNCH_COMMAND} found.json`;
        print(joinLines([formatPassFailLine('failed', report[0] ?? '', style), ...report.slice(1), '', style.dim(hint)]));
      } else {
        for (const line of report) printError(line);
        const texts = fuzzWords.exported(counterexample);
        if (texts.warning !== null && as !== 'link') printError(`note: ${texts.warning}`);
        print(FORMATS[as ?? 'scenario'](counterexample, texts));
      }
      return isZoo ? EXIT_CODES.ok : EXIT_CODES.failed;
    }
    for (const key of ['runs', 'events', 'incomplete', 'unreproduced'] as const) totals[key] += done[key];
    if (seeds.last > seeds.first) printError(`seed ${seed}: ${fuzzWords.noFind(done)}`);
  }
  printError(
    isZoo
      ? `No run shows it: ${formatWithCommas(totals.runs)} ${pluralize(totals.runs, 'run', 'runs')} with ${formatWithCommas(totals.events)} ${pluralize(totals.events, 'event', 'events')}.`
      : fuzzWords.noFind(totals),
  );
  if (isZoo) return EXIT_CODES.failed;
  return isFuzzPassConclusive(totals) ? EXIT_CODES.ok : EXIT_CODES.undecided;
}

function progressLine(seed: number, { phase, runs, events }: FuzzProgress): string {
  const activity = phase === 'searching' ? 'searching' : 'reducing a counterexample';
  return `Seed ${seed}, ${activity}: run ${formatWithCommas(runs)}, ${formatWithCommas(events)} ${pluralize(events, 'event', 'events')}`;
}

function counterexampleLines(counterexample: FuzzCounterexample, seed: number, firstFailedRun: number): string[] {
  const { origin, scenario } = counterexample;
  const blame = fuzzWords.blame(counterexample);
  const source = counterexample.blame && counterexample.run.cluster.code?.text.split('\n')[counterexample.blame.line - 1];
  const moments = counterexample.moments.map((moment, i) => {
    const { title, detail } = fuzzWords.moment(counterexample, moment);
    return `  ${i + 1}. ${plainText(title)} ${plainText(detail)}`.trimEnd() + (moment.line === null ? '' : ` (line ${moment.line})`);
  });
  const lines = [
    `${fuzzWords.label(counterexample)}: ${plainText(fuzzWords.title(counterexample))}`,
    plainText(fuzzWords.harm(counterexample)),
    ...(blame === null ? [] : [blame, `  ${counterexample.blame?.line} | ${source?.trim()}`]),
    fuzzWords.conditions(counterexample),
    ...preparedStateLines(counterexample),
    ...(moments.length === 0 ? [] : ['Key moments:']),
    ...moments,
    `Seed ${seed}. Found in random run ${formatWithCommas(origin.run)}, after ${countWithNoun(origin.events, 'event')}, and shrunk to ${countWithNoun(scenario.steps?.length ?? 0, 'step')}.`,
    ...(firstFailedRun === origin.run
      ? []
      : [`Run ${formatWithCommas(firstFailedRun)} was the first to fail. The search then went on for a shorter or more severe failure.`]),
  ];
  return lines.map((line) => escapeAndTruncate(line, 600));
}

/** Returns a table of the state in which the nodes start, or nothing if they all start empty. */
function preparedStateLines({ run }: FuzzCounterexample): string[] {
  const { nodes } = run.cluster;
  if (nodes.every(({ term }) => term === 0)) return [];
  const rows = nodes.map(({ id, up, term, votedFor, commitIndex, log }) => [
    up ? id : `${id} (down)`,
    `${term}`,
    votedFor ?? 'nobody',
    `${commitIndex}`,
    log.map((entry) => entry.term).join(' ') || 'empty',
  ]);
  const table = alignColumns([['node', 'term', 'voted for', 'commit', 'log (terms)'], ...rows]);
  return ['The nodes start from a prepared state:', ...table.map((row) => `  ${row}`)];
}

function printZooTable(seeds: readonly number[], { print, progress }: Terminal): number {
  print(`${formatBugDetectionHeader(seeds.length)}\n`);
  let missed = false;
  for (const bug of bugZoo) {
    const timings = seeds.flatMap((seed) => {
      progress(`${bug.name}, seed ${seed}`);
      return timeBugDetection(bug.name, [seed]);
    });
    missed ||= timings.some(({ steps }) => steps === null);
    print(`${formatBugDetectionRow(bug, timings)}\n`);
  }
  return missed ? EXIT_CODES.failed : EXIT_CODES.ok;
}

/** Returns null if the command line names no target. */
function targetOf({ options, operands: [named], given }: HuntArguments): FuzzTargetSpec | null {
  const { nodes, rule, faults, core } = options;
  const file = named !== undefined && isPath(named) ? named : null;
  const bugs = [...(file === null && named !== undefined ? [named] : []), ...options.bug].map(parseBugName);
  const isCode = file !== null && !/\.json$/i.test(file);
  if (!isCode && (nodes ?? rule) !== undefined) throw new ArgumentError('--nodes and --rule need a file with your code.');
  if (core && (file !== null || bugs.length > 0)) throw new ArgumentError('--core is the built-in Raft. It takes no file and no bug.');
  if (file === null && bugs.length === 0 && !core) {
    if (!['faults', 'runs', 'events', 'as', 'json'].some((option) => given.includes(option))) return null;
    throw new ArgumentError('What should be tested? Name a file, a bug, or --core.');
  }
  const target = { bugs, ...(faults && { faults }) };
  if (file === null) return target;
  const text = readTextFile(file);
  if (isCode)
    return { ...target, code: loadCode(file, { text: text.replace(/\r\n?/g, '\n'), ...(nodes && { nodes }), ...(rule && { rule }) }) };
  const { seed: _seed, ...setup } = decodeJsonFile(file, () => decodeScenario(text)).setup;
  const { code } = setup.cluster;
  if (code !== undefined && !options['run-code']) throw codeNotAllowedError(file);
  return { ...target, setup, ...(code && { code: loadCode(file, code) }) };
}

/** Returns whether an argument names a file or a folder rather than a bug. A folder doesn't hide a bug of the same name. */
function isPath(argument: string): boolean {
  return !mayNameBundledScenario(argument) || (findKnownBug(argument) === null && existsSync(resolveUserPath(argument)));
}

/** Lets this process run user code. @throws UsageError if `code` has an error that keeps it from running */
function loadCode(file: string, code: ClusterUserCode): ClusterUserCode {
  allowUserCode(createUserCodeProgram);
  const { runs, slips } = checkUserCode(code.text, code.rule);
  const [error] = slips;
  if (runs || error === undefined) return code;
  throw new UsageError(`${displayFileName(file)}${error.line === null ? '' : `:${error.line}`}: ${formatCodeDiagnostic(error)}`);
}

function parseNodes(text: string, option: string): string[] {
  return /^S[1-7](,S[1-7])*$/.test(text)
    ? [...new Set(text.split(','))]
    : throwInvalidOptionValue(option, 'names from S1 to S7, such as S1,S2', text);
}

function parseRule(text: string, option: string): string {
  return Object.hasOwn(paperRules, text)
    ? text
    : throwInvalidOptionValue(option, 'the name of a rule in src/raft/rules.ts', text, Object.keys(paperRules));
}

/** Keeps the order of `FAULT_CATEGORIES`, so that the order on the command line doesn't change the runs. */
function parseFaults(text: string, option: string): (typeof FAULT_CATEGORIES)[number][] {
  const names = text === 'none' ? [] : commaSeparatedParser(choiceParser(FAULT_CATEGORIES))(text, option);
  return FAULT_CATEGORIES.filter((fault) => names.includes(fault));
}
