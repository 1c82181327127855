/** Type guards for values of unknown type, such as those that come from user code. */

/** Returns whether `value` is a safe integer of 0 or more. */
export const isWholeNumber = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** Returns whether `value` is a non-null object. Arrays count too. */
export const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/** Returns whether `value` is a string. */
export const isString = (value: unknown): value is string => typeof value === 'string';
