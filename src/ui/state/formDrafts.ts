// Validates form input while the user types. Converts between the fields' text and numbers or Raft options, and collects an error
// message for each invalid field.

import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { RaftOptions } from '../../raft/types.ts';
import { clusterOptionDescriptors, type ClusterOptionDescriptor } from '../../session/facts/optionTable.ts';
import type { LazyDialogWords } from '../../i18n/catalogue.ts';
import { normalizeTypedNumbers } from '../../base/typedNumbers.ts';

/** The two ends of a numeric range, as the user typed them. */
export interface NumberRangeDraft {
  readonly low: string;
  readonly high: string;
}

/** Converts a numeric range to the text of its two fields. */
export function toNumberRangeDraft([low, high]: readonly [number, number]): NumberRangeDraft {
  return { low: String(low), high: String(high) };
}

export interface FormFieldError<F extends string = string> {
  readonly field: F;
  readonly text: string;
}

/** Picks the errors and warnings about one field from those of the whole form. */
export function pickFieldValidationMessages<F extends string>(
  { errors, warnings }: Readonly<Record<'errors' | 'warnings', readonly FormFieldError<F>[]>>,
  field: NoInfer<F>,
) {
  const isAboutField = (message: FormFieldError<F>): boolean => message.field === field;
  return { errors: errors.filter(isAboutField), warnings: warnings.filter(isAboutField) };
}

export interface NumberBounds {
  readonly low: number;
  readonly high: number;
  readonly whole: boolean;
  /** Appended to the numbers in error messages. Include the leading space. */
  readonly unit: string;
}

const MAX_LIMIT = 10_000;

/** Parses a form's numeric fields and collects their errors. */
export class FormValidator<F extends string> {
  readonly errors: FormFieldError<F>[] = [];
  readonly #words: LazyDialogWords['forms'];

  constructor(words: LazyDialogWords['forms']) {
    this.#words = words;
  }

  /** Parses `text` as a number within `bounds`. Otherwise records an error that starts with the label `where`, and returns NaN. */
  number(field: F, where: string, text: string, bounds: NumberBounds): number {
    const { low, high, whole, unit } = bounds;
    const digits = normalizeTypedNumbers(text);
    const value = /^[+-]?(\d+\.?\d*|\.\d+)$/.test(digits) ? Number(digits) : Number.NaN;
    if (value >= low && value <= high && (!whole || Number.isInteger(value))) return value;
    const found = text.trim() === '' ? null : escapeAndTruncate(text.trim(), 24);
    const top = high === Number.MAX_SAFE_INTEGER ? null : high;
    this.errors.push({ field, text: this.#words.number({ where, low, high: top, whole, unit, found }) });
    return Number.NaN;
  }

  range(field: F, where: string, text: NumberRangeDraft, bounds: NumberBounds): [number, number] {
    const low = this.number(field, this.#words.lowest(where), text.low, bounds);
    const high = this.number(field, this.#words.highest(where), text.high, bounds);
    if (low > high) this.errors.push({ field, text: this.#words.lowAboveHigh(where, low, high) });
    return [low, high];
  }

  /** Parses an optional limit. An empty field means no limit and returns null; `none` describes that case in the error message. */
  limit(field: F, where: string, text: string, none: string): number | null {
    if (text.trim() === '') return null;
    return this.number(field, where, text, { low: 1, high: MAX_LIMIT, whole: true, unit: this.#words.orNothing(none) });
  }
}

/** The name of a Raft option that the user can edit in a form. */
export type EditableRaftOptionKey = ClusterOptionDescriptor['key'];
/** The values in a form for Raft options, by option: a boolean for a switch, and the typed text for everything else. */
export type RaftOptionsDraft = Readonly<Record<EditableRaftOptionKey, boolean | string>>;

const DRIFT = { low: 0, high: 90, whole: false, unit: ' %' };

/** Returns an option's value as its field displays it. */
export function raftOptionFieldValue(entry: ClusterOptionDescriptor, options: RaftOptions): boolean | string {
  switch (entry.kind) {
    case 'switch':
      return options[entry.key];
    case 'count': {
      const count = options[entry.key];
      return count === null ? '' : String(count);
    }
    case 'choice':
      return options[entry.key];
    case 'share':
      return String(Math.round(options[entry.key] * 1000) / 10);
  }
}

/** Converts the Raft options `options` to the values that a settings form edits. */
export function raftOptionsToDraft(options: RaftOptions): RaftOptionsDraft {
  return Object.fromEntries(clusterOptionDescriptors.map((entry) => [entry.key, raftOptionFieldValue(entry, options)])) as RaftOptionsDraft;
}

/** Converts the values typed into a form to Raft options. An invalid number is reported to `validator` and becomes NaN. */
export function draftToRaftOptions(
  draft: RaftOptionsDraft,
  validator: Pick<FormValidator<EditableRaftOptionKey>, 'number' | 'limit'>,
  words: LazyDialogWords['options'],
): Omit<RaftOptions, 'electionTimeoutMs' | 'heartbeatMs'> {
  const values = clusterOptionDescriptors.map((entry) => {
    const { key } = entry;
    const { label } = words.table[key];
    const typed = draft[key];
    const text = String(typed);
    switch (entry.kind) {
      case 'switch':
        return [key, typed === true];
      case 'count':
        if (entry.none === 'zero' && Number(text) === 0) return [key, 0];
        return [key, validator.limit(key, label, text, words.none[entry.none])];
      case 'choice':
        return [key, entry.choices.find((choice) => choice === typed) ?? 'joint'];
      case 'share':
        return [key, Math.round(validator.number(key, label, text, DRIFT) * 10) / 1000];
    }
  });
  return Object.fromEntries(values) as Omit<RaftOptions, 'electionTimeoutMs' | 'heartbeatMs'>;
}

/** Returns a function that gives the input of one of a form's fields its value, its messages and its change handler. */
export function bindFields<F extends string, Form>({
  form,
  checked,
  change,
}: {
  form: Form;
  checked: Readonly<Record<'errors' | 'warnings', readonly FormFieldError<F>[]>>;
  change: (part: Partial<Form>) => void;
}) {
  return <Name extends F & keyof Form>(name: Name) => ({
    value: form[name],
    remarks: pickFieldValidationMessages(checked, name),
    onChange: (value: Form[Name]) => change({ ...form, [name]: value }),
  });
}
