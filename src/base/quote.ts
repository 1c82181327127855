/**
 * Makes untrusted text safe to include in a message: truncated, on one line, and with control and invisible characters escaped so
 * that neither a browser nor a terminal interprets them.
 */

/** The maximum length of one quotation, counted after escaping. */
const QUOTED_MAX = 60;
/** The maximum length of a list of quotations. */
const LIST_MAX = 110;

/**
 * Matches control and format characters (text direction, byte order marks), lone surrogates, unassigned code points and line
 * separators.
 */
const UNSEEN = /[\p{C}\p{Zl}\p{Zp}]/u;
const SHORT: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/**
 * Returns `text` as a JSON-style string literal with invisible characters escaped. Text longer than `maxLength` is truncated and
 * followed by its full length.
 */
export function quote(text: string, most = QUOTED_MAX): string {
  const { shown, whole } = spelled(text, most, (character) => (character === '"' || character === '\\' ? `\\${character}` : character));
  return whole ? `"${shown}"` : `"${shown}"… (${text.length} characters)`;
}

/** Escapes invisible characters in `text` without adding quotes. Text longer than `maxLength` is truncated and gets an ellipsis. */
export function printable(text: string, most: number): string {
  const { shown, whole } = spelled(text, most, (character) => character);
  return whole ? shown : `${shown}…`;
}

/** Formats words as `"a", "b" and "c"`. A long list is cut short and ends with the number of omitted words; an empty one gives `none`. */
export function quoteList(words: readonly string[], last = 'and'): string {
  const [first] = words;
  if (first === undefined) return 'none';
  const quoted: string[] = [];
  let length = 0;
  for (const word of words) {
    const next = quote(word, QUOTED_MAX);
    length += next.length + 2;
    if (length > LIST_MAX && quoted.length > 0) break;
    quoted.push(next);
  }
  const more = words.length - quoted.length;
  const tail = more > 0 ? `${more} more` : quoted.pop();
  return quoted.length === 0 ? String(tail) : `${quoted.join(', ')} ${last} ${tail}`;
}

function spelled(text: string, most: number, escape: (character: string) => string): { shown: string; whole: boolean } {
  let shown = '';
  // Look only at the start, since the text may be megabytes long. Iterate by code point so that no surrogate pair is split.
  for (const character of text.slice(0, most + 2)) {
    const next = UNSEEN.test(character) ? spelledOut(character) : escape(character);
    if (shown.length + next.length > most) return { shown, whole: false };
    shown += next;
  }
  return { shown, whole: text.length <= most + 2 };
}

function spelledOut(character: string): string {
  const short = SHORT[character];
  if (short !== undefined) return short;
  return Array.from({ length: character.length }, (_, i) => `\\u${character.charCodeAt(i).toString(16).padStart(4, '0')}`).join('');
}
