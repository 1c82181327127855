/** Formats values from user code as short text for diagnostics and console output. */

/** Shortens `text` to at most `maxLength` characters, ending in an ellipsis if anything was removed. */
export function truncateText(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
}

/** Formats a value as a short JavaScript literal for a diagnostic. Long strings, long collections and deep nesting are abbreviated. */
export function formatAsJsLiteral(value: unknown, depth = 0): string {
  if (typeof value === 'string') return `'${truncateText(value, 40)}'`;
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) return String(value);
  if (depth > 1) return '…';
  const list = (items: readonly string[]): string => [...items.slice(0, 5), ...(items.length > 5 ? ['…'] : [])].join(', ');
  const items = (values: Iterable<unknown>): string => list([...values].slice(0, 6).map((item) => formatAsJsLiteral(item, depth + 1)));
  if (Array.isArray(value)) return `[${items(value.slice(0, 6))}]`;
  if (value instanceof Set) return `{${items(value)}}`;
  const fields = value instanceof Map ? [...(value as Map<unknown, unknown>)] : Object.entries(value);
  if (fields.length === 0) return '{}';
  return `{ ${list(fields.slice(0, 6).map(([key, item]) => `${String(key)}: ${formatAsJsLiteral(item, depth + 1)}`))} }`;
}
