/** Formats help from the declarations of commands. */
import { CLI_PROGRAM_NAME } from '../io/invocation.ts';
import type { AnsiTextStyles } from '../io/style.ts';
import type { CommandSpec } from './commandSpec.ts';
import { HELP_OPTION, type OptionSpec, type OptionSpecs } from './options.ts';

const WIDTH = 80;

type HelpRow = readonly [term: string, text: string];

export function commandHelp(command: CommandSpec, style: AnsiTextStyles): string {
  const { name, summary, description, usage, operands = {}, options, examples, exitCodes } = command;
  return joinSections([
    wrap(`${summary}.${description === undefined ? '' : ` ${description}`}`, WIDTH),
    section(
      'Usage',
      usage.map((form) => `${CLI_PROGRAM_NAME} ${name} ${form}`),
      style,
    ),
    section('Arguments', definitionList(Object.entries(operands)), style),
    section('Options', definitionList(optionRows(options)), style),
    section(
      'Examples',
      examples.flatMap(([args, effect]) => [style.dim(`# ${effect}`), `${CLI_PROGRAM_NAME} ${name} ${args}`.trimEnd()]),
      style,
    ),
    section('Exit codes', exitCodes === undefined ? [] : wrap(exitCodes, WIDTH - 2), style),
  ]);
}

/** The help of the program itself. `defaultCommand` runs when no command is named. */
export function programHelp(
  commands: readonly (CommandSpec & { readonly alias?: string })[],
  defaultCommand: CommandSpec,
  style: AnsiTextStyles,
): string {
  const rows = commands.map(({ name, summary, alias }): HelpRow => [name, alias === undefined ? summary : `${summary} (also: ${alias})`]);
  return joinSections([
    ['Watch, break and test the Raft consensus algorithm.'],
    section(
      'Usage',
      [`${CLI_PROGRAM_NAME} COMMAND [OPTIONS]`, ...defaultCommand.usage.map((form) => `${CLI_PROGRAM_NAME} ${form}`)],
      style,
    ),
    section('Commands', definitionList([...rows, ['help', 'Print this help, or the help of a command']]), style),
    section(`Options without a command, which means "${defaultCommand.name}"`, definitionList(optionRows(defaultCommand.options)), style),
    section(
      'Examples',
      [
        CLI_PROGRAM_NAME,
        `${CLI_PROGRAM_NAME} scenario --list`,
        `${CLI_PROGRAM_NAME} scenario figure-8-overwritten`,
        `${CLI_PROGRAM_NAME} help check-logs`,
      ],
      style,
    ),
  ]);
}

function optionRows(options: OptionSpecs): HelpRow[] {
  return Object.entries<OptionSpec>({ ...options, ...HELP_OPTION }).map(([name, { short, value, help, multiple, alias }]) => [
    `${short === undefined ? '' : `-${short}, `}--${name}${value === undefined ? '' : ` ${value}`}`,
    `${help}${multiple ? '. Can be repeated' : ''}${alias === undefined ? '' : ` (also: --${alias})`}`,
  ]);
}

function definitionList(rows: readonly HelpRow[]): string[] {
  const indent = Math.max(0, ...rows.map(([term]) => term.length)) + 2;
  return rows.flatMap(([term, text]) => wrap(text, WIDTH - 2 - indent).map((line, i) => (i === 0 ? term : '').padEnd(indent) + line));
}

function section(title: string, lines: readonly string[], style: AnsiTextStyles): string[] {
  return lines.length === 0 ? [] : [style.bold(`${title}:`), ...lines.map((line) => `  ${line}`)];
}

function joinSections(sections: readonly (readonly string[])[]): string {
  return `${sections.flatMap((lines) => (lines.length === 0 ? [] : [lines.join('\n')])).join('\n\n')}\n`;
}

function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}
