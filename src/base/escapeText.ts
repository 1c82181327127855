/**
 * Makes untrusted text safe to display: truncated, on one line, and with control and invisible characters escaped so that
 * neither a browser nor a terminal interprets them.
 */

/**
 * Matches control and format characters (text direction, byte order marks), lone surrogates, unassigned code points and line
 * separators.
 */
const INVISIBLE_CHARACTER = /[\p{C}\p{Zl}\p{Zp}]/u;
const SHORT_ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Escapes invisible characters in `text` without adding quotes. Text longer than `maxLength` is truncated and gets an ellipsis. */
export function escapeAndTruncate(text: string, maxLength: number): string {
  const { shown, whole } = escapeLeadingText(text, maxLength, (character) => character);
  return whole ? shown : `${shown}…`;
}

export function escapeLeadingText(
  text: string,
  maxLength: number,
  escape: (character: string) => string,
): { shown: string; whole: boolean } {
  let shown = '';
  // Look only at the start, since the text may be megabytes long. Iterate by code point so that no surrogate pair is split.
  for (const character of text.slice(0, maxLength + 2)) {
    const next = INVISIBLE_CHARACTER.test(character) ? escapeInvisible(character) : escape(character);
    if (shown.length + next.length > maxLength) return { shown, whole: false };
    shown += next;
  }
  return { shown, whole: text.length <= maxLength + 2 };
}

function escapeInvisible(character: string): string {
  const short = SHORT_ESCAPES[character];
  if (short !== undefined) return short;
  return Array.from({ length: character.length }, (_, i) => `\\u${character.charCodeAt(i).toString(16).padStart(4, '0')}`).join('');
}
