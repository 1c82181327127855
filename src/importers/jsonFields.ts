/** Reads values from untrusted JSON. No helper here throws: a value of an unexpected type gives undefined, null or an empty list. */

/** A parsed JSON object whose values haven't been validated. */
export type UnvalidatedJsonObject = Readonly<Record<string, unknown>>;

/** Parses `text` as a JSON object. Returns null if it is invalid JSON or not an object. */
export function parseJsonObject(text: string): UnvalidatedJsonObject | null {
  try {
    return asObject(JSON.parse(text)) ?? null;
  } catch {
    return null;
  }
}

/** Returns `value` if it is an object and not an array, else undefined. */
export function asObject(value: unknown): UnvalidatedJsonObject | undefined {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as UnvalidatedJsonObject) : undefined;
}

/** Returns `value` if it is an array, else an empty array. */
export function asArray(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** Returns a non-empty string as it is, and a number as a string. Returns undefined for anything else. */
export function asNonEmptyString(value: unknown): string | undefined {
  if (typeof value === 'string') return value === '' ? undefined : value;
  return typeof value === 'number' ? String(value) : undefined;
}

/** Returns `value` if it is a safe integer of 0 or more, as terms and log indexes are, else undefined. */
export function asWholeNumber(value: unknown): number | undefined {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 ? value : undefined;
}

/** Returns `value` if it is a finite number, else undefined. */
export function asNumber(value: unknown): number | undefined {
  return typeof value === 'number' && Number.isFinite(value) ? value : undefined;
}

/** Returns a copy of `value` without the properties that are undefined. */
export function omitUndefined<T extends object>(value: { readonly [K in keyof T]: T[K] | undefined }): Partial<T> {
  const defined: Partial<T> = {};
  for (const key in value) if (value[key] !== undefined) defined[key] = value[key];
  return defined;
}
