/** Parsers for the values of options. They all word their errors as `--x takes …, not "…".` */
import { didYouMean } from '../../base/spelling.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { quoteForMessage } from '../../base/quote.ts';
import type { ValueParser } from './options.ts';
import { ArgumentError } from './usageError.ts';

export function invalidValue(option: string, expected: string, text: string, candidates: readonly string[] = []): never {
  throw new ArgumentError(`${option} takes ${expected}, not ${quoteForMessage(text)}${didYouMean(text, candidates)}.`);
}

export function integer(min = 0, max = Number.MAX_SAFE_INTEGER): ValueParser<number> {
  const bounds = max < Number.MAX_SAFE_INTEGER ? ` from ${min} to ${formatWithCommas(max)}` : min > 0 ? ` from ${min} on` : '';
  return (text, option) => {
    const value = Number(text);
    return /^\d+$/.test(text) && value >= min && value <= max ? value : invalidValue(option, `a whole number${bounds}`, text);
  };
}

/** Returns a parser that accepts one of `choices`, compared after `normalize`. */
export function oneOf<T extends string>(choices: readonly T[], normalize = (text: string) => text.toLowerCase()): ValueParser<T> {
  const expected = `${choices.slice(0, -1).join(', ')} or ${choices.at(-1)}`;
  return (text, option) => choices.find((choice) => normalize(choice) === normalize(text)) ?? invalidValue(option, expected, text, choices);
}

export function commaSeparated<T>(parse: ValueParser<T>): ValueParser<T[]> {
  return (text, option) => text.split(',').map((item) => parse(item, option));
}

/** A range of integers that includes both ends. */
export interface IntegerRange {
  readonly first: number;
  readonly last: number;
}

/** Parses a range `A..B`, or a single number. */
export function integerRange(text: string, option: string): IntegerRange {
  const [, from = '', to = from] = /^(\d+)(?:\.\.(\d+))?$/.exec(text) ?? invalidValue(option, 'two numbers such as 1..500', text);
  const [first, last] = [integer()(from, option), integer()(to, option)];
  return first <= last ? { first, last } : invalidValue(option, 'the smaller number first', text);
}
