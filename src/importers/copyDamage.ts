// Recognises server logs that were damaged on their way through a mail program, a chat or a terminal. Parts of their lines are still
// readable, and would give a wrong report.

import type { CopyDamage } from './importWarnings.ts';
import { countProgramLineStarts } from './wrappers/unwrap.ts';

const MIN_OCCURRENCES = 3;

/** Returns what makes a file with these first lines unreadable, if anything does. */
export function detectCopyDamage(head: readonly string[]): CopyDamage | undefined {
  const lines = head.filter((line) => line.trim() !== '');
  const isCommon = (test: (line: string) => boolean): boolean => lines.filter(test).length >= Math.max(MIN_OCCURRENCES, lines.length / 4);
  if (isCommon((line) => line.length >= 73 && line.length <= 76 && line.endsWith('='))) return 'quotedPrintable';
  if (isCommon((line) => line.includes('│') && line.split('│').filter((pane) => countProgramLineStarts(pane) > 0).length > 1))
    return 'sideBySide';
  // A line may quote others, so lines that run together must outnumber the rest.
  const runTogether = lines.map(countProgramLineStarts).filter((count) => count > 2 * MIN_OCCURRENCES);
  return runTogether.reduce((sum, count) => sum + count, 0) > 2 * lines.length ? 'lineBreaksLost' : undefined;
}

/** Returns the width at which a pager, such as journalctl's, has cut off long lines and marked them with `>`. */
export function detectPagerWidth(head: readonly string[]): number | undefined {
  const marked = head.filter((line) => line.endsWith('>') && !/<[^\s>]*>$/.test(line.slice(-100)));
  const width = marked.reduce((max, { length }) => Math.max(max, length), 0);
  const cut = marked.filter(({ length }) => length === width).length;
  // In wrapped text, a few of the full lines end in this character by chance.
  return width >= 60 && cut >= Math.max(2, 0.8 * head.filter(({ length }) => length >= width).length) ? width : undefined;
}
