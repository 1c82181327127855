/** Cleans up user code that was pasted or read from a file. */

/**
 * Cleans up source code from an editor or an AI assistant: removes a byte order mark, converts line breaks to LF, and removes a
 * Markdown fence around the whole text.
 */
export function normalizePastedCode(given: string): string {
  const text = given.replace(/^\uFEFF/, '').replaceAll(/\r\n?/g, '\n');
  const [, , fenced] = /^(`{3,}|~{3,})[^\n]*\n([^]*\n)\1$/.exec(text.trim()) ?? [];
  return fenced ?? text;
}
