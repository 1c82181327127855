// Defines the messages about invalid fields of forms.

import { rangeWords } from './rangeWords.ts';

/** Describes an invalid number field of a form: the allowed range and what the user typed. `where` is the field's label. */
export interface NumberFieldError {
  readonly where: string;
  readonly low: number;
  /** The upper limit, or null if there is none. */
  readonly high: number | null;
  readonly whole: boolean;
  /** The unit to print after the numbers, including its leading space. */
  readonly unit: string;
  /** The text that the user typed, or null if the field is empty. */
  readonly found: string | null;
}

export const formValidationWords = {
  // The errors name a range's fields by their labels.
  ...rangeWords,
  number: ({ where, low, high, whole, unit, found }: NumberFieldError) => {
    const upTo = high === null ? `of at least ${low}` : `from ${low} to ${high}`;
    return `${where}: expected ${whole ? 'a whole number' : 'a number'} ${upTo}${unit}, found ${found === null ? 'nothing' : `“${found}”`}.`;
  },
  /** The error for a range whose lower end is above its upper end. Both are in milliseconds. */
  lowAboveHigh: (where: string, low: number, high: number) =>
    `${where}: the lowest (${low} ms) is above the highest (${high} ms). Swap them, or raise the highest.`,
  orNothing: (meaning: string) => ` (or nothing for ${meaning})`,
};
