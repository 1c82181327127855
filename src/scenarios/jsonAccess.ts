// Reads parts of JSON values whose shape isn't known.

import type { Json } from '../trace/scenario.ts';
import { isJsonObject } from './decode/reader.ts';

export function entriesOf(value: unknown): [string, Json][] {
  return isJsonObject(value) ? Object.entries(value as Record<string, Json>) : [];
}

export function valueAt(root: unknown, keys: readonly string[]): unknown {
  return keys.reduce((value, key) => (isJsonObject(value) ? value[key] : undefined), root);
}
