/** Quotes untrusted text, and lists of words, for error messages. */
import { escapeLeadingText } from './escapeText.ts';

/** The maximum length of one quotation, counted after escaping. */
const MAX_QUOTE_LENGTH = 60;
/** The maximum length of a list of quotations. */
const MAX_LIST_LENGTH = 110;

/**
 * Returns `text` as a JSON-style string literal with invisible characters escaped. Text longer than `maxLength` is truncated and
 * followed by its full length.
 */
export function quoteForMessage(text: string, maxLength = MAX_QUOTE_LENGTH): string {
  const { shown, whole } = escapeLeadingText(text, maxLength, (character) =>
    character === '"' || character === '\\' ? `\\${character}` : character,
  );
  return whole ? `"${shown}"` : `"${shown}"… (${text.length} characters)`;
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
