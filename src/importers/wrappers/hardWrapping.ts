// Detects and rejoins lines that a terminal or a mail program has wrapped, and that may have been quoted or indented afterwards.

import { stripLogLineWrappers, UNPREFIXED_LOG_LINE_PATTERN } from './unwrap.ts';

/** Returns whether this text is the start of a log line. If not, it may be the continuation of a hard-wrapped line. */
export function beginsLine(line: string): boolean {
  const { text, writer, time } = stripLogLineWrappers(line);
  return writer !== '' || time !== '' || UNPREFIXED_LOG_LINE_PATTERN.test(text) || text.startsWith('{"log"');
}

export interface HardWrapping {
  readonly width: number;
  /** True if lines were wrapped between words, as a mail program does. A terminal wraps in the middle of a word. */
  readonly isBetweenWords: boolean;
  /** The quoting or indentation in front of every part. It doesn't count towards the width. */
  readonly margin?: string;
}

const FILLER = /^[\s.…`-]*$/;
const MIN_MAIL_WIDTH = 60;
const MAX_TERMINAL_WIDTH = 250;
const MAX_MAIL_WIDTH = 80;
/** Matches the typical ends of a complete log line. A line that follows one isn't evidence of hard wrapping. */
const COMPLETE_LINE_END = /(?:term[ =]\d+|"\}|\]"?)\s?$/;

const MIN_PANE_WIDTH = 40;
export const MAX_SCREEN_WIDTH = 500;
/** So many lines within the log, such as comments, may be wider than it. */
const MAX_WIDER_LINES = 5;
const MAX_PARTS_PER_LINE = 20;

/** Returns how a file with these first lines was wrapped, or null if it wasn't. */
export function detectHardWrapping(head: readonly string[]): HardWrapping | null {
  const margin = commonMargin(head.filter((line) => /[^\s>]/.test(line)));
  const lines = head.filter((line) => line.startsWith(margin)).map((line) => line.slice(margin.length));
  const found = detectThroughout(lines) ?? detectAtUsualWidth(lines);
  if (found !== null) return { ...found, margin };
  // The margin may be older than the wrapping, and so be only in front of the first parts.
  return margin === '' ? null : (detectThroughout(head) ?? detectAtUsualWidth(head));
}

/** Returns the longest quoting or indentation that nearly all of the log has. */
function commonMargin(head: readonly string[]): string {
  const lines = head.slice(head.findIndex(beginsLine), head.findLastIndex(beginsLine) + 1);
  const margins = new Set(lines.map((line) => /^[ \t]*(?:> ?)*/.exec(line)?.[0] ?? ''));
  const isCommon = (margin: string): boolean => lines.filter((line) => line.startsWith(margin)).length >= 0.9 * lines.length;
  return [...margins].toSorted((a, b) => b.length - a.length).find(isCommon) ?? '';
}

/** Finds any width that explains most of the lines that don't begin a log line. */
function detectThroughout(head: readonly string[]): HardWrapping | null {
  const begins = head.map(beginsLine);
  const [first, last] = [begins.indexOf(true), begins.lastIndexOf(true)];
  const parts = head.flatMap((line, i) =>
    i < first || i > last || begins[i] === true || FILLER.test(line) ? [] : [[head[i - 1] ?? '', line] as const],
  );
  if (parts.length < 3 || parts.length > MAX_PARTS_PER_LINE * begins.filter(Boolean).length) return null;
  // A mail program doesn't split a long word.
  const lengths = head.map((line) => (line.trim().includes(' ') ? line.length : 0));
  const least = lengths.reduce((max, length, i) => (begins[i] === true ? Math.max(max, length) : max), MIN_PANE_WIDTH);
  for (const width of new Set(
    lengths
      .slice(first, last + 1)
      .toSorted((a, b) => b - a)
      .slice(0, MAX_WIDER_LINES + 1),
  )) {
    if (width < least || width > MAX_SCREEN_WIDTH) continue;
    const [inside = [], between = []] = [false, true].map((isBetweenWords) =>
      parts.filter(([above, line]) => joinerOf({ width, isBetweenWords }, above, line) !== null),
    );
    const full = inside.filter(([above]) => above.length === width);
    const isBetweenWords = inside.length < 0.9 * between.length || (inside.length < between.length && full.length < 0.6 * between.length);
    const telling = (isBetweenWords ? between : inside).filter(([above]) => !COMPLETE_LINE_END.test(above));
    // The lines of one stack trace can be of similar length too, so several log lines must have been wrapped.
    if (telling.length >= 0.7 * parts.length && telling.filter(([above]) => beginsLine(above)).length >= 3)
      return { width, isBetweenWords };
  }
  return null;
}

/** Returns the text that `line` adds to the line above it, or null if they are separate lines. */
export function continuationOf(wrapping: HardWrapping, above: string, line: string): string | null {
  const { margin = '' } = wrapping;
  if (!above.startsWith(margin) || !line.startsWith(margin)) return null;
  const part = line.slice(margin.length);
  return joinerOf(wrapping, above.slice(margin.length), part)?.concat(part) ?? null;
}

/** Returns the lines with each wrapped one rejoined in the place of its first part. The other parts become empty. */
export function rejoinLines(wrapping: HardWrapping, lines: readonly string[]): string[] {
  const joined = lines.map(() => '');
  let start = 0;
  lines.forEach((line, i) => {
    const more = continuationOf(wrapping, lines[i - 1] ?? '', line);
    if (more === null) start = i;
    joined[start] += more ?? line;
  });
  return joined;
}

/** Needs less evidence, but tries only the usual widths of mails and terminals. */
function detectAtUsualWidth(head: readonly string[]): HardWrapping | null {
  // Ignore a long line without spaces, since a mail program doesn't split a long word.
  const lengths = head.filter((line) => line.length <= MAX_MAIL_WIDTH || line.includes(' ')).map(({ length }) => length);
  const [longest = 0, next = 0] = lengths.toSorted((a, b) => b - a);
  // The longest line may be a prompt or a comment that was added later, so try the second longest too.
  return hardWrappingAt(Math.max(MIN_MAIL_WIDTH, longest), head) ?? (next === MAX_MAIL_WIDTH ? hardWrappingAt(next, head) : null);
}

function hardWrappingAt(width: number, head: readonly string[]): HardWrapping | null {
  if (width > MAX_TERMINAL_WIDTH) return null;
  const [inside = 0, between = 0] = [false, true].map(
    (isBetweenWords) =>
      head.filter(
        (line, i) => !COMPLETE_LINE_END.test(head[i - 1] ?? '') && joinerOf({ width, isBetweenWords }, head[i - 1] ?? '', line) !== null,
      ).length,
  );
  const enough = Math.max(width === MAX_MAIL_WIDTH ? 1 : 3, head.length / 10);
  if (width >= MAX_MAIL_WIDTH && inside >= enough && inside >= 0.9 * between) return { width, isBetweenWords: false };
  return between >= enough && width <= MAX_MAIL_WIDTH ? { width, isBetweenWords: true } : null;
}

function joinerOf({ width, isBetweenWords }: HardWrapping, above: string, line: string): string | null {
  const word = isBetweenWords ? line.indexOf(' ') + 1 || line.length : 0;
  // Allow for one space that may have been dropped at the break.
  if (FILLER.test(line) || above === '' || (above.length > width && !isBetweenWords) || above.length + 1 + word < width || beginsLine(line))
    return null;
  if (!isBetweenWords) return above.length < width ? ' ' : '';
  return above.endsWith(' ') || (above.length === MAX_MAIL_WIDTH && !above.includes(' ')) ? '' : ' ';
}
