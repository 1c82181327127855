// Undoes what terminals, mail programs and ticket systems do to the characters of a line.

/** Matches a terminal's escape sequences: colours and cursor movements, window titles, character sets and keypad modes. */
// oxlint-disable-next-line no-control-regex -- they start with ESC
const ESCAPES = /\u001B(?:\[[\d;?]{0,30}[A-Za-z]|\][^\u0007\u001B]{0,300}(?:\u0007|\u001B\\)|\([B0]|[=>])/g;
/** A pager erases its prompt with this, and prints the next line in its place. */
const ERASE_LINE = '\r\u001B[K';
/** Matches an `@raft` line whose own syntax shows that its characters were converted. */
const CONVERTED_RAFT_LINE = /@raft(?:\u00A0\{| \{(?:“|&quot;))/;

function withoutEscapes(line: string): string {
  const parts = line.split(ERASE_LINE).map((part) => part.replace(ESCAPES, ''));
  // A progress display may have erased a log line, which has a time or a record.
  return parts.findLast((part) => /\d:\d\d:\d|\{/.test(part)) ?? parts.findLast((part) => part.trim() !== '') ?? '';
}

/** @param keepsValues true if the line's values are compared, so that `&lt;` and `<` must stay different */
export function toPlainText(line: string, keepsValues: boolean): string {
  let text = line.includes('\u001B') ? withoutEscapes(line) : line;
  if (keepsValues && !CONVERTED_RAFT_LINE.test(text)) return text;
  if (text.includes('\u00A0')) text = text.replaceAll('\u00A0', ' ');
  // A line that still has the plain character wasn't converted.
  if ((text.includes('“') || text.includes('&quot;')) && !text.includes('"')) text = text.replaceAll(/[“”]|&quot;/g, '"');
  if (text.includes('&') && !/[<>]/.test(text)) text = text.replaceAll('&lt;', '<').replaceAll('&gt;', '>');
  return text;
}
