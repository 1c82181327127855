/**
 * Makes untrusted text safe to include in a message: truncated, on one line, and with control and invisible characters escaped so
 * that neither a browser nor a terminal interprets them.
 */

/** The maximum length of one quotation, counted after escaping. */
const MAX_QUOTE_LENGTH = 60;
/** The maximum length of a list of quotations. */
const MAX_LIST_LENGTH = 110;

/**
 * Matches control and format characters (text direction, byte order marks), lone surrogates, unassigned code points and line
 * separators.
 */
const INVISIBLE_CHARACTER = /[\p{C}\p{Zl}\p{Zp}]/u;
const SHORT_ESCAPES: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/**
 * Returns `text` as a JSON-style string literal with invisible characters escaped. Text longer than `maxLength` is truncated and
 * followed by its full length.
 */
export function quoteForMessage(text: string, maxLength = MAX_QUOTE_LENGTH): string {
  const { shown, whole } = escapePrefix(text, maxLength, (character) =>
    character === '"' || character === '\\' ? `\\${character}` : character,
  );
  return whole ? `"${shown}"` : `"${shown}"… (${text.length} characters)`;
}

/** Escapes invisible characters in `text` without adding quotes. Text longer than `maxLength` is truncated and gets an ellipsis. */
export function escapeAndTruncate(text: string, maxLength: number): string {
  const { shown, whole } = escapePrefix(text, maxLength, (character) => character);
  return whole ? shown : `${shown}…`;
}

/** Formats words as `"a", "b" and "c"`. A long list is cut short and ends with the number of omitted words; an empty one gives `none`. */
export function formatQuotedList(words: readonly string[], conjunction = 'and'): string {
  const [first] = words;
  if (first === undefined) return 'none';
  const quoted: string[] = [];
  let length = 0;
  for (const word of words) {
    const next = quoteForMessage(word, MAX_QUOTE_LENGTH);
    length += next.length + 2;
    if (length > MAX_LIST_LENGTH && quoted.length > 0) break;
    quoted.push(next);
  }
  const more = words.length - quoted.length;
  const tail = more > 0 ? `${more} more` : quoted.pop();
  return quoted.length === 0 ? String(tail) : `${quoted.join(', ')} ${conjunction} ${tail}`;
}

function escapePrefix(text: string, maxLength: number, escape: (character: string) => string): { shown: string; whole: boolean } {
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
