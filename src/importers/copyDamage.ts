// Recognises server logs that were damaged on their way through a mail program, a chat or a terminal. Parts of their lines are still
// readable, and would give a wrong report.

import type { CopyDamage } from './importWarnings.ts';
import { beginsLine, MAX_SCREEN_WIDTH } from './wrappers/hardWrapping.ts';
import { countProgramLineStarts } from './wrappers/unwrap.ts';

const MIN_OCCURRENCES = 3;

/** Quoted-printable ends a full line with `=`, continues it below, and writes every other `=` as `=3D`. */
const isSoftBreak = (line: string, below = ''): boolean =>
  line.length >= 73 && line.length <= 76 && line.endsWith('=') && !/=(?![\dA-F]{2}|$)/.test(line) && !beginsLine(below);

const nonEmptyLines = (lines: readonly string[]): string[] => lines.filter((line) => line.trim() !== '');

/**
 * Returns what makes a file with these first lines unreadable, if anything does.
 * @param tail returns the last lines, since one long line can fill all of `head`
 */
export function detectCopyDamage(head: readonly string[], tail: () => readonly string[]): CopyDamage | undefined {
  const lines = nonEmptyLines(head);
  const isCommon = (test: (line: string, i: number) => boolean): boolean =>
    lines.filter(test).length >= Math.max(MIN_OCCURRENCES, lines.length / 4);
  if (isCommon((line, i) => isSoftBreak(line, lines[i + 1]))) return 'quotedPrintable';
  if (isCommon((line) => line.includes('│') && line.split('│').filter((pane) => countProgramLineStarts(pane) > 0).length > 1))
    return 'sideBySide';
  return areRunTogether(lines) && areRunTogether(nonEmptyLines(tail())) ? 'lineBreaksLost' : undefined;
}

/** A line may quote others, so it takes more than one long line among intact ones. */
function areRunTogether(lines: readonly string[]): boolean {
  const counts = lines.map(countProgramLineStarts);
  const long = counts.filter((count) => count > 2 * MIN_OCCURRENCES);
  const intact = counts.filter((count) => count === 1);
  return intact.length < MIN_OCCURRENCES * long.length && long.reduce((sum, count) => sum + count, 0) > 2 * lines.length;
}

/** Matches a final `>` that may be the program's own, as in `<nil>`, `<<"queue">>` or `=>`. */
const OWN_BRACKET = /(?:<[^<>]*|[-=>])>$/;

/** Returns the width at which a pager, such as journalctl's, has cut off long lines and marked them with `>`. */
export function detectPagerWidth(head: readonly string[]): number | undefined {
  const marked = head.filter((line) => line.endsWith('>') && line.length <= MAX_SCREEN_WIDTH);
  const width = marked.reduce((max, line) => (OWN_BRACKET.test(line) ? max : Math.max(max, line.length)), 0);
  const cut = marked.filter(({ length }) => length === width).length;
  // In wrapped text, a few of the full lines end in this character by chance.
  return width >= 60 && cut >= Math.max(2, 0.8 * head.filter(({ length }) => length >= width).length) ? width : undefined;
}
