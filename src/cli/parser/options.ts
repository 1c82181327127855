/** Provides a way to declare command-line options, and parses a command line against such a declaration. */
import { parseArgs } from 'node:util';
import { didYouMean } from '../../base/spelling.ts';
import { quoteForMessage } from '../../base/quote.ts';
import { ArgumentError } from './usageError.ts';

/** Converts an option's text. `option` is the spelling that the user typed. @throws ArgumentError */
export type OptionValueParser<T> = (text: string, option: string) => T;

export interface OptionSpec {
  readonly help: string;
  /** The value's placeholder in the help, such as `N`. An option without one is a flag. */
  readonly value?: string;
  /** Without a parser, the value is the text itself. */
  readonly parse?: OptionValueParser<unknown>;
  /** The option may be repeated, and its values are collected. Otherwise the last one wins. */
  readonly multiple?: true;
  readonly short?: string;
  /** Another long name that is accepted. */
  readonly alias?: string;
}

export type OptionSpecs = Readonly<Record<string, OptionSpec>>;

type ValueOf<Spec> = Spec extends { readonly parse: OptionValueParser<infer T> } ? T : string;

/**
 * The parsed values of a command's command-line options. Flags are booleans, repeatable options are arrays, and other options are
 * undefined unless given.
 */
export type OptionValues<Specs> = {
  readonly [Name in keyof Specs]: Specs[Name] extends { readonly value: string }
    ? Specs[Name] extends { readonly multiple: true }
      ? readonly ValueOf<Specs[Name]>[]
      : ValueOf<Specs[Name]> | undefined
    : boolean;
};

export interface ParsedArguments<Specs> {
  readonly options: OptionValues<Specs>;
  /** The arguments that aren't options. */
  readonly operands: readonly string[];
  /** The names of the options that were given, in order. */
  readonly given: readonly string[];
}

export const HELP_OPTION = { help: { short: 'h', help: 'Print this help' } } as const;

/** Whether `-h` or `--help` is among the options. Help is printed even if the rest of the command line is wrong. */
export function asksForHelp(specs: OptionSpecs, args: readonly string[]): boolean {
  return tokenize({ ...specs, ...HELP_OPTION }, args).some(
    (token) => token.kind === 'option' && (token.name === 'help' || (token.inlineValue === false && token.value === '--help')),
  );
}

/**
 * Parses a command line. Options may appear anywhere, as `--x 3` or `--x=3`, and everything after `--` is an operand.
 * @throws ArgumentError for an unknown option or an invalid value
 */
export function parseArguments<Specs extends OptionSpecs>(
  specs: Specs,
  args: readonly string[],
  unknownOptionHint?: (argument: string) => string | null,
): ParsedArguments<Specs> {
  const entries = Object.entries<OptionSpec>(specs);
  const spellings = [...spellingsOf({ ...specs, ...HELP_OPTION })].map(([name]) => `--${name}`);
  const lists: Record<string, unknown[]> = Object.fromEntries(entries.map(([name]) => [name, []]));
  const operands: string[] = [];
  const given: string[] = [];
  for (const token of tokenize(specs, args)) {
    if (token.kind === 'positional') operands.push(token.value);
    if (token.kind !== 'option') continue;
    const entry = entries.find(([name, { alias }]) => token.name === name || token.name === alias);
    if (entry === undefined) {
      // `-json` is split into four short options, so the whole argument is shown.
      const typed = (args[token.index] ?? '').replace(/=.*/s, '');
      const hint = unknownOptionHint?.(args[token.index] ?? '') ?? null;
      throw new ArgumentError(
        `There is no option ${quoteForMessage(typed)}${didYouMean(typed, spellings)}.${hint === null ? '' : ` ${hint}`}`,
      );
    }
    const [name, spec] = entry;
    const isNextOption = token.inlineValue === false && spellings.includes(token.value.replace(/=.*/s, ''));
    lists[name]?.push(valueOf(spec, token.rawName, isNextOption ? undefined : token.value));
    given.push(name);
  }
  const values = entries.map(([name, { value, multiple }]) => {
    const list = lists[name] ?? [];
    return [name, value === undefined ? list.length > 0 : multiple ? list : list.at(-1)];
  });
  return { options: Object.fromEntries(values) as OptionValues<Specs>, operands, given };
}

function valueOf({ value, parse }: OptionSpec, option: string, text: string | undefined): unknown {
  if (value === undefined) {
    if (text !== undefined) throw new ArgumentError(`${option} takes no value.`);
    return true;
  }
  if (text === undefined || (text === '' && parse === undefined)) throw new ArgumentError(`${option} needs a value: ${option} ${value}`);
  return parse === undefined ? text : parse(text, option);
}

function* spellingsOf(specs: OptionSpecs): Generator<[string, OptionSpec]> {
  for (const [name, spec] of Object.entries(specs)) {
    yield [name, spec];
    if (spec.alias !== undefined) yield [spec.alias, spec];
  }
}

/** Node only splits the arguments. Its strict mode would report errors in its own words, without suggestions. */
function tokenize(specs: OptionSpecs, args: readonly string[]) {
  const options = Object.fromEntries(
    [...spellingsOf(specs)].map(([name, { value, short }]) => [
      name,
      { type: value === undefined ? ('boolean' as const) : ('string' as const), ...(short !== undefined && { short }) },
    ]),
  );
  return parseArgs({ args: [...args], options, strict: false, allowPositionals: true, tokens: true }).tokens;
}
