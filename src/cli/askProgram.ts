/** Answering a question with numbers, without the process and its threads around it. */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { type AskAnswer, answerOf } from '../experiments/askAnswer.ts';
import { type AskDot, type AskPlan, planQuestion, playDot } from '../experiments/askDots.ts';
import { builtInQuestion, questionDocuments } from '../experiments/askLibrary.ts';
import { advisesTimeout, type AskQuestion, decodeQuestion, TIMES, typedInto } from '../experiments/askQuestion.ts';
import type { AskValues } from '../experiments/askSettings.ts';
import { flagsFor } from '../experiments/systemFlags.ts';
import { FLAG_SYSTEMS, type FlagSystem } from '../experiments/systems.ts';
import { present } from '../base/assert.ts';
import { grouped } from '../base/numberText.ts';
import { didYouMean } from '../base/nearest.ts';
import { printable } from '../base/quote.ts';
import { ScenarioDefect } from '../scenarios/decode/reader.ts';
import { exportScenario, printScenario } from '../scenarios/export/export.ts';
import { textOf } from '../session/importedLogs/decodeBytes.ts';
import { tableText } from '../session/homework/batch.ts';
import { askWords as words } from '../i18n/en/askWords.ts';
import { plain } from '../i18n/text.ts';
import { callersFile, callOf, Misuse } from './terminal.ts';
import type { Terminal } from './scenarioProgram.ts';

const USAGE = `usage: ${callOf('ask')} QUESTION [FIELD=VALUE…] [--for SYSTEM] [--csv | --json | --play COLUMN:NUMBER]
       ${callOf('ask')} list

  QUESTION     a name from the list, or a question's file; - reads standard input
  FIELD=VALUE  sets one of its fields: nodes=5 roundTripMs=2 writeMs=5-95 stallMs=1.5s
  --csv        prints every dot
  --json       prints the advice and the figures of every column
  --for SYSTEM runs with the timers of ${FLAG_SYSTEMS.join(', ')}.
               Alone, it prints the advised settings, and on standard error what they rest on
  --play 7:841 prints the run of dot 841 in the 7th column as a scenario, which the page opens
  --source     prints the question's file, to start your own from
  --times N    dots in a column      --threads N  threads to make them on

exit code 0: answered; 1: --for has no timeout to give; 2: the call or the file can't be understood`;

const OPTIONS = {
  csv: { type: 'boolean' },
  json: { type: 'boolean' },
  source: { type: 'boolean' },
  for: { type: 'string' },
  play: { type: 'string' },
  times: { type: 'string' },
  threads: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const;

type AskTerminal = Pick<Terminal, 'print' | 'complain'>;
/** All dots of a plan, in any order. */
export type DotMaker = (plan: AskPlan, threads?: number) => Promise<readonly AskDot[]>;

/** Gives the exit code. */
export async function askProgram(args: readonly string[], terminal: AskTerminal, makeDots: DotMaker): Promise<number> {
  try {
    return await ask(args, terminal, makeDots);
  } catch (error) {
    if (!(error instanceof Misuse)) throw error;
    terminal.complain(error.message);
    return 2;
  }
}

async function ask(args: readonly string[], { print, complain }: AskTerminal, makeDots: DotMaker): Promise<number> {
  const { values: options, positionals } = readArguments(args);
  const [name, ...typed] = positionals;
  const done = (text: string): number => {
    print(text);
    return 0;
  };
  if (options.help === true) return done(`${USAGE}\n`);
  if (name === undefined) misuse(`Which question? ${Object.keys(questionDocuments).join(', ')}, or a file.`);
  if (name === 'list') return done(list());
  const forms = (['csv', 'json', 'play', 'source'] as const).filter((form) => options[form] !== undefined);
  if (forms.length > 1) misuse(`Choose one of --${forms.join(' and --')}.`);
  const text = Object.hasOwn(questionDocuments, name) ? `${JSON.stringify(questionDocuments[name], null, 2)}\n` : fileText(name);
  const question = questionOf(name, text);
  if (options.source === true) return done(text);
  const times = count('--times', options.times, TIMES.high) ?? question.times;
  const system = options.for === undefined ? null : systemOf(options.for, question);
  const plan = planQuestion({ ...question, times }, valuesOf(question, typed), system);
  if (options.play !== undefined) return done(scenarioOf(plan, options.play));
  const dots = await makeDots(plan, count('--threads', options.threads, 64));
  if (options.csv === true) return done(tableText(words.dotTable(plan, dots)));
  const answer = answerOf(plan, dots);
  if (options.json === true) return done(json(plan, answer));
  if (system === null) return done(report(plan, answer));
  const { headline, detail } = words.advice(plan, answer);
  const flags = flagsFor(plan, answer);
  const lines = [headline, detail];
  if (flags !== null) {
    const { warnings, notes } = words.flagNotes(plan, flags);
    lines.push(
      ...warnings.map((warning) => `Warning: ${warning}`),
      ...notes,
      `${words.leavesOut}:`,
      ...words.leftOut(plan).map((each) => `  ${each}`),
    );
  }
  complain(lines.map((line) => printable(line, 1000)).join('\n'));
  return flags === null ? 1 : done(`${flags.text}\n`);
}

function readArguments(args: readonly string[]): ReturnType<typeof parseArgs<{ options: typeof OPTIONS; allowPositionals: true }>> {
  try {
    return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true });
  } catch (error) {
    return misuse(printable(error instanceof Error ? (error.message.split('. ')[0] ?? '') : String(error), 200));
  }
}

function misuse(sentence: string): never {
  throw new Misuse(`${sentence}\n\n${USAGE}`);
}

function count(option: string, text: string | undefined, most: number): number | undefined {
  if (text === undefined) return undefined;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= most) return Number(text);
  throw new Misuse(`${option} takes a whole number from 1 to ${grouped(most)}, not “${printable(text, 40)}”.`);
}

function fileText(file: string): string {
  try {
    return textOf(readFileSync(file === '-' ? 0 : callersFile(file, 'ask')));
  } catch (error) {
    const shown = printable(file, 100);
    if ((error as NodeJS.ErrnoException).code === 'ENOENT')
      throw new Misuse(
        `There is no question or file ${shown}${didYouMean(file, Object.keys(questionDocuments))}. See ${callOf('ask')} list`,
      );
    throw new Misuse(`${shown} can’t be read: ${printable(error instanceof Error ? error.message : String(error), 200)}`);
  }
}

function questionOf(name: string, text: string): AskQuestion {
  try {
    return decodeQuestion(text);
  } catch (error) {
    throw error instanceof ScenarioDefect ? new Misuse(`${printable(name, 100)}: ${error.message}`) : error;
  }
}

function valuesOf({ fields }: AskQuestion, typed: readonly string[]): AskValues {
  const names = fields.map(({ name }) => name);
  return Object.fromEntries(
    typed.map((each) => {
      const [, name = '', text = ''] = /^([^=]*)=(.*)$/s.exec(each) ?? misuse(`Set a field as FIELD=VALUE, not “${printable(each, 60)}”.`);
      const field = fields.find((one) => one.name === name);
      if (field === undefined)
        throw new Misuse(
          `This question has no field ${printable(name, 40)}${didYouMean(name, names)}. It has ${names.join(', ') || 'none'}.`,
        );
      const value = typedInto(field, text);
      if (value === null) throw new Misuse(`${name} takes ${words.fieldTakes(field)}, not “${printable(text, 40)}”.`);
      return [name, value];
    }),
  );
}

function systemOf(name: string, question: AskQuestion): FlagSystem {
  if (!advisesTimeout(question)) throw new Misuse('--for needs a question that advises a timeout, such as election-timeout.');
  const system = FLAG_SYSTEMS.find((each) => each.toLowerCase() === name.toLowerCase());
  if (system === undefined) throw new Misuse(`--for takes one of ${FLAG_SYSTEMS.join(', ')}, not “${printable(name, 40)}”.`);
  return system;
}

function scenarioOf(plan: AskPlan, which: string): string {
  const [column, number] = /^(\d+):(\d+)$/.exec(which)?.slice(1) ?? misuse('--play takes a column and a dot, such as 7:841.');
  const played = playDot(
    plan,
    (count('The column of --play', column, plan.columns.length) ?? 1) - 1,
    count('The dot of --play', number, TIMES.high) ?? 1,
  );
  const title = `${words.whichDot(plan, played.dot)}: ${words.time(played.dot.ms)}`;
  return printScenario({ description: plain(words.why(played)), ...exportScenario({ ...played, title }) });
}

function list(): string {
  return Object.keys(questionDocuments)
    .map((id) => {
      const { name, fields } = present(builtInQuestion(id), id);
      const values = fields.map((field) => `${field.name}=${[field.value].flat().join('-')}`);
      return `${id.padEnd(19)}${name}\n${''.padEnd(19)}${values.join(' ')}\n`;
    })
    .join('\n');
}

function report(plan: AskPlan, answer: AskAnswer): string {
  const { name, fields, measure, times } = plan.question;
  const leavesOut = words.leftOut(plan);
  const { headline, detail } = words.advice(plan, answer);
  const rows = words.summaryTable(plan, answer);
  const width = (at: number): number => Math.max(...rows.map((row) => row[at]?.length ?? 0));
  const advised = answer.advice.kind === 'compare' || !('column' in answer.advice) ? null : answer.advice.column;
  const table = rows.map((row, line) => {
    const cells = row.map((cell, at) => (at === 0 ? cell.padEnd(width(at)) : cell.padStart(width(at))));
    return `${line - 1 === advised ? '>' : ' '} ${cells.join('   ')}`.trimEnd();
  });
  const hopeless = answer.columns.flatMap((column, place) =>
    column.never === column.dots && !detail.includes(words.whyNever(plan, place, column))
      ? [`${words.column(plan, place)}: ${words.whyNever(plan, place, column)}`]
      : [],
  );
  const { axis, dots } = words.measures[measure];
  const parts = [
    [
      name,
      ...fields.map((field) => `  ${field.label}: ${words.value(field.name, plan.values[field.name] ?? field.value)} (${field.name})`),
    ],
    [headline, detail],
    [`${axis}, in ${grouped(times)} ${dots} each:`, ...table],
    answer.advice.kind === 'noMajority' ? [] : hopeless,
    leavesOut.length === 0 ? [] : [`${words.leavesOut}:`, ...leavesOut.map((sentence) => `  ${sentence}`)],
  ];
  const safe = (lines: readonly string[]): string => lines.map((line) => printable(line, 1000)).join('\n');
  return `${parts
    .filter((lines) => lines.length > 0)
    .map(safe)
    .join('\n\n')}\n`;
}

function json(plan: AskPlan, answer: AskAnswer): string {
  const { name, measure, times } = plan.question;
  const flags = flagsFor(plan, answer);
  const exported = plan.system !== null && {
    system: plan.system,
    flags: flags && { text: flags.text, timeoutMs: flags.timeoutMs, ...words.flagNotes(plan, flags) },
  };
  const columns = plan.columns.map(({ values, printed }, place) => ({
    label: words.column(plan, place),
    values,
    ...answer.columns[place],
    ...(Object.keys(printed).length > 0 && { printed }),
  }));
  const advice = { ...answer.advice, ...words.advice(plan, answer) };
  return `${JSON.stringify({ question: name, measure, fields: plan.values, times, advice, ...exported, columns, leavesOut: words.leftOut(plan) }, null, 2)}\n`;
}
