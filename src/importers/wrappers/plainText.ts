// Undoes what terminals, mail programs and ticket systems do to the characters of a line.

/** Matches a terminal's escape sequences: colours and cursor movements, window titles, character sets and keypad modes. */
// oxlint-disable-next-line no-control-regex -- they start with ESC
const ESCAPES = /\u001B(?:\[[\d;?]{0,30}[A-Za-z]|\][^\u0007\u001B]{0,300}(?:\u0007|\u001B\\)|\([B0]|[=>])/g;
/** A pager erases its prompt with this, and prints the next line in its place. */
const ERASE_LINE = '\r\u001B[K';

export function toPlainText(line: string): string {
  let text = line;
  if (text.includes('\u001B'))
    text =
      text
        .split(ERASE_LINE)
        .map((part) => part.replace(ESCAPES, ''))
        .findLast((part) => part.trim() !== '') ?? '';
  if (text.includes('\u00A0')) text = text.replaceAll('\u00A0', ' ');
  // A line that still has the plain character wasn't converted.
  if ((text.includes('“') || text.includes('&quot;')) && !text.includes('"')) text = text.replaceAll(/[“”]|&quot;/g, '"');
  if (text.includes('&') && !/[<>]/.test(text)) text = text.replaceAll('&lt;', '<').replaceAll('&gt;', '>');
  return text;
}
