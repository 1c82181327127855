/** Defines the declaration of a command, from which both its help and its argument parsing are derived. */
import type { OptionSpecs } from './options.ts';

export interface CommandSpec<Specs extends OptionSpecs = OptionSpecs> {
  readonly name: string;
  /** One line, for the list of commands. */
  readonly summary: string;
  readonly description?: string;
  /** The argument patterns after the command's name, one for each way to call it. */
  readonly usage: readonly string[];
  /** Help for the placeholders in `usage`. */
  readonly operands?: Readonly<Record<string, string>>;
  readonly maxOperands: 0 | 1 | 'any';
  readonly options: Specs;
  /** Returns a sentence to add to the error about an unknown option, given the whole argument. */
  readonly unknownOptionHint?: (argument: string) => string | null;
  /** Each has the arguments after the command's name, and what they do. */
  readonly examples: readonly (readonly [args: string, effect: string])[];
  readonly exitCodes?: string;
}
