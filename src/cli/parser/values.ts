/** Parsers for the values of options. They all word their errors as `--x takes …, not "…".` */
import { didYouMean } from '../../base/spelling.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { quoteForMessage } from '../../base/quote.ts';
import type { OptionValueParser } from './options.ts';
import { ArgumentError } from './usageError.ts';

export function throwInvalidOptionValue(option: string, expected: string, text: string, candidates: readonly string[] = []): never {
  throw new ArgumentError(`${option} takes ${expected}, not ${quoteForMessage(text)}${didYouMean(text, candidates)}.`);
}

export function integerParser(min = 0, max = Number.MAX_SAFE_INTEGER): OptionValueParser<number> {
  const bounds = max < Number.MAX_SAFE_INTEGER ? ` from ${min} to ${formatWithCommas(max)}` : min > 0 ? ` from ${min} on` : '';
  return (text, option) => {
    const value = Number(text);
    return /^\d+$/.test(text) && value >= min && value <= max ? value : throwInvalidOptionValue(option, `a whole number${bounds}`, text);
  };
}

/** Returns a parser that accepts one of `choices`, compared after `normalize`. */
export function choiceParser<T extends string>(
  choices: readonly T[],
  normalize = (text: string) => text.toLowerCase(),
): OptionValueParser<T> {
  const expected = `${choices.slice(0, -1).join(', ')} or ${choices.at(-1)}`;
  return (text, option) =>
    choices.find((choice) => normalize(choice) === normalize(text)) ?? throwInvalidOptionValue(option, expected, text, choices);
}

export function commaSeparatedParser<T>(parse: OptionValueParser<T>): OptionValueParser<T[]> {
  return (text, option) => text.split(',').map((item) => parse(item, option));
}

/** A range of integers that includes both ends. */
export interface IntegerRange {
  readonly first: number;
  readonly last: number;
}

/** Parses a range `A..B`, or a single number. */
export function integerRangeParser(text: string, option: string): IntegerRange {
  const [, from = '', to = from] =
    /^(\d+)(?:\.\.(\d+))?$/.exec(text) ?? throwInvalidOptionValue(option, 'two numbers such as 1..500', text);
  const [first, last] = [integerParser()(from, option), integerParser()(to, option)];
  return first <= last ? { first, last } : throwInvalidOptionValue(option, 'the smaller number first', text);
}
