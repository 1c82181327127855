/** `raft-playground experiment`: measures a cluster over many simulated trials. docs/operate/experiments.md */
import { didYouMean } from '../../base/spelling.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { summarizeTrials, type ExperimentResult } from '../../experiments/experimentResult.ts';
import { type ExperimentPlan, planExperiment, runTrial } from '../../experiments/trials.ts';
import { builtInExperimentJson } from '../../experiments/builtInExperiments.ts';
import {
  recommendsElectionTimeout,
  type ExperimentDefinition,
  decodeExperiment,
  TRIAL_COUNT_RANGE,
  parseExperimentFieldInput,
  parseExperimentJson,
} from '../../experiments/experimentDefinition.ts';
import { formatExperimentFile } from '../../experiments/experimentFile.ts';
import { experimentSettingNames, type PartialExperimentSettings } from '../../experiments/experimentSettings.ts';
import { buildAdvisedConfigSnippet } from '../../experiments/systemConfig.ts';
import { MODELLED_RAFT_SYSTEMS } from '../../experiments/systems.ts';
import { experimentWords as words } from '../../i18n/en/experimentWords.ts';
import { plainText } from '../../i18n/text.ts';
import { ScenarioError } from '../../scenarios/decode/reader.ts';
import { runToScenarioDocument, formatScenarioJson } from '../../scenarios/export/export.ts';
import { formatCsv } from '../../session/homework/submissions.ts';
import { runTrialsOnThreads } from '../experiments/trialThreads.ts';
import { readFileOrExample } from '../io/bundled.ts';
import type { Terminal } from '../io/terminal.ts';
import { defineCommand, EXIT_CODES } from '../parser/command.ts';
import { ArgumentError, UsageError } from '../parser/usageError.ts';
import { integerParser, throwInvalidOptionValue, choiceParser } from '../parser/values.ts';
import {
  adviceLines,
  explainAdvisedSettings,
  formatExperimentResultJson,
  formatExperimentList,
  formatExperimentReport,
} from '../reports/experimentReport.ts';

const OPTIONS = {
  for: {
    value: 'SYSTEM',
    parse: choiceParser(MODELLED_RAFT_SYSTEMS),
    help: `Use the timers of ${MODELLED_RAFT_SYSTEMS.join(', ')}. Without an output format, print the advised settings, and their basis on standard error`,
  },
  json: { help: 'Print the advice and each column’s statistics, such as its median, as JSON' },
  csv: { help: 'Print every trial as CSV' },
  play: { value: 'COLUMN:TRIAL', help: 'Print one trial as a scenario, which the page opens' },
  source: { help: 'Print the experiment’s file with your settings, as a start for your own' },
  trials: { value: 'N', alias: 'times', parse: integerParser(1, TRIAL_COUNT_RANGE.high), help: 'Run N trials for each column' },
  threads: { value: 'N', parse: integerParser(1, 64), help: 'Use N threads' },
  list: { help: 'List the bundled experiments and their fields' },
} as const;

export const experimentCommand = defineCommand(
  {
    name: 'experiment',
    summary: 'Measure failover or latency, or choose a timeout',
    description: 'It simulates many trials for each setting, and prints their statistics.',
    usage: ['[OPTIONS] FILE | NAME [FIELD=VALUE…]', '--list'],
    operands: {
      FILE: 'An experiment’s file; - is standard input',
      NAME: 'A bundled experiment',
      'FIELD=VALUE': 'Sets a field: nodes=5 roundTripMs=2 writeMs=5-95 stallMs=1.5s',
    },
    maxOperands: 'any',
    options: OPTIONS,
    unknownOptionHint: hintAtField,
    examples: [
      ['election-timeout roundTripMs=20 --for etcd', 'Print the flags for etcd on a slow network'],
      ['election-timeout --play 7:841 > trial.json', 'Save trial 841 of the 7th column'],
    ],
    exitCodes: '0: done. 1: --for has no timeout to advise. 2: invalid input.',
  },
  async ({ options, operands: [name, ...assignments], given }, terminal) => {
    const done = (text: string): number => {
      terminal.print(text);
      return EXIT_CODES.ok;
    };
    if (options.list || name === 'list') return done(formatExperimentList(options.json));
    if (name === undefined) throw new ArgumentError(`Name an experiment: ${Object.keys(builtInExperimentJson).join(', ')}, or a file.`);
    const outputs = ['csv', 'json', 'play', 'source'].filter((option) => given.includes(option));
    if (outputs.length > 1) throw new ArgumentError(`Choose one of --${outputs.join(' and --')}.`);
    const source = await readFileOrExample(name, 'experiment', () => Object.keys(builtInExperimentJson).map((id) => ({ id })));
    const text = typeof source === 'string' ? source : `${JSON.stringify(builtInExperimentJson[source.id], null, 2)}\n`;
    const experiment = parseExperimentFile(name, text);
    const system = options.for ?? experiment.system;
    if (system !== null && !recommendsElectionTimeout(experiment))
      throw new UsageError('--for needs an experiment that advises a timeout, such as election-timeout.');
    const typed = fieldValues(experiment, assignments);
    const plan = planExperiment({ ...experiment, times: options.trials ?? experiment.times }, typed, system);
    const isChanged = assignments.length > 0 || options.for !== undefined || options.trials !== undefined;
    if (options.source) return done(isChanged ? formatExperimentFile(parseExperimentJson(text), plan) : text);
    if (options.play !== undefined) return done(trialAsScenario(plan, options.play));
    const trials = await runTrialsOnThreads(plan, terminal, options.threads);
    if (options.csv) return done(formatCsv(words.dotTable(plan, trials)));
    const result = summarizeTrials(plan, trials);
    if (options.json) return done(formatExperimentResultJson(plan, result));
    return options.for === undefined
      ? done(formatExperimentReport(plan, result, typed, terminal.style))
      : printAdvisedSettings(plan, result, typed, terminal);
  },
);

/** Prints the advised settings to standard output, so that a script can use them, and their explanation to standard error. */
function printAdvisedSettings(
  plan: ExperimentPlan,
  result: ExperimentResult,
  typed: PartialExperimentSettings,
  { print, printError }: Terminal,
): number {
  const flags = buildAdvisedConfigSnippet(plan, result);
  const lines = [...adviceLines(plan, result), ...(flags === null ? [] : explainAdvisedSettings(plan, flags, typed))];
  printError(lines.map((line) => escapeAndTruncate(line, 1000)).join('\n'));
  if (flags === null) return EXIT_CODES.failed;
  print(`${flags.text}\n`);
  return EXIT_CODES.ok;
}

function hintAtField(option: string): string | null {
  const [, name, value = 'VALUE'] = /^--?(\w+)(?:=(.*))?$/s.exec(option) ?? [];
  return experimentSettingNames.some((each) => each === name)
    ? `Set a field without dashes: ${name}=${escapeAndTruncate(value, 40)}`
    : null;
}

function parseExperimentFile(name: string, text: string): ExperimentDefinition {
  try {
    return decodeExperiment(text);
  } catch (error) {
    throw error instanceof ScenarioError ? new UsageError(`${escapeAndTruncate(name, 100)}: ${error.message}`) : error;
  }
}

function fieldValues({ fields }: ExperimentDefinition, assignments: readonly string[]): PartialExperimentSettings {
  const names = fields.map(({ name }) => name);
  return Object.fromEntries(
    assignments.map((each) => {
      const [, name = '', text = ''] = /^([^=]*)=(.*)$/s.exec(each) ?? throwInvalidOptionValue('Setting a field', 'FIELD=VALUE', each);
      const field = fields.find((one) => one.name === name);
      if (field === undefined)
        throw new UsageError(
          `This experiment has no field ${escapeAndTruncate(name, 40)}${didYouMean(name, names)}. It has ${names.join(', ') || 'none'}.`,
        );
      const value = parseExperimentFieldInput(field, text);
      if (value === null) throw new UsageError(`${name} takes ${words.fieldTakes(field)}, not “${escapeAndTruncate(text, 40)}”.`);
      return [name, value];
    }),
  );
}

function trialAsScenario(plan: ExperimentPlan, which: string): string {
  const [column = '', number = ''] =
    /^(\d+):(\d+)$/.exec(which)?.slice(1) ?? throwInvalidOptionValue('--play', 'a column and a trial, such as 7:841', which);
  const played = runTrial(
    plan,
    integerParser(1, plan.columns.length)(column, 'The column of --play') - 1,
    integerParser(1, TRIAL_COUNT_RANGE.high)(number, 'The trial of --play'),
  );
  const title = `${words.whichDot(plan, played.dot)}: ${words.time(played.dot.ms)}`;
  return formatScenarioJson({ description: plainText(words.why(played)), ...runToScenarioDocument({ ...played, title }) });
}
