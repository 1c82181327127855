// Labels of the import dialog: progress, the choice of format, custom regular expressions, and the range to read.

import { escapeAndTruncate } from '../../base/escapeText.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import type { LogRegexGroupName } from '../../importers/formats/expression.ts';
import { countWithNoun } from './nouns.ts';

const groups: Readonly<Record<LogRegexGroupName, string>> = {
  time: 'when: with a date or without one, or in ms',
  node: 'whose line it is; without this group each file is one node’s',
  role: 'what the node is now: leader, candidate or follower',
  term: 'its term',
  vote: 'for whom it votes in that term',
  commit: 'its commit index',
  start: 'any text that shows that its process starts',
  to: 'to whom it sends a message',
  from: 'from whom a message came',
  message: 'the type of that message, such as RequestVote',
};

function size(bytes: number): string {
  if (bytes < 1000) return countWithNoun(bytes, 'byte');
  if (bytes >= 1e9) return `${(bytes / 1e9).toFixed(1)} GB`;
  return bytes < 1e6 ? `${(bytes / 1000).toFixed(1)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
}

export const importDialogWords = {
  title: (files: number) => (files === 1 ? 'Reading a log' : `Reading ${files} logs`),
  detail: 'Nothing leaves this page, and the run on show stays as it is.',
  unread: 'Nothing here can be read',
  unreadDetail: 'Your run hasn’t changed.',
  stopped: 'Reading stopped',
  open: (files: number) => (files === 1 ? 'How this log was read' : 'How these logs were read'),
  openDetail: 'Choose another format to read them again.',
  failed: (why: string) => `Reading stopped: ${why}`,
  size,
  line: (line: number) => `line ${formatWithCommas(line)}`,
  format: (name: string) => `Format of ${escapeAndTruncate(name, 60)}`,
  noFormat: 'Not recognised',
  change: 'See how the files were read, or choose another format',
  unknown: 'no format fits its lines',
  express: 'Read with an expression…',
  begins: 'It begins with',
  tried: (formats: readonly string[]) => `Tried: ${formats.join('; ')}. Your own program can print @raft lines, which are read too.`,
  cancel: 'Cancel',
  close: 'Close',
  expression: {
    title: (name: string) => `Read ${escapeAndTruncate(name, 40)} with an expression`,
    detail: 'Use named groups to pick out the node, its term and its role. They can match anywhere in a line, in any order.',
    label: 'Regular expression',
    groups,
    trying: 'Looking at the first lines',
    /** Says how many lines match the expression. `isWhole` means that the whole file was searched, not only its first lines. */
    found: (told: number, lines: number, isWhole: boolean) =>
      `${told === 0 ? 'None' : formatWithCommas(told)} of ${isWhole ? '' : 'the first '}${lines === 1 ? '1 line' : `${formatWithCommas(lines)} lines`} ${told === 1 ? 'tells' : 'tell'} something of a node.`,
    preview: 'The first lines, with what was found',
    read: 'Read the log',
    back: 'Back',
  },
  range: {
    title: 'Which part do you want to read?',
    detail: ({ bytes, lines, maxEvents }: { bytes: number; lines: number; maxEvents?: number }, limits: { bytes: number; lines: number }) =>
      maxEvents !== undefined
        ? `These logs have too many Raft events. At most ${formatWithCommas(maxEvents)} can be read at once.`
        : `These are ${size(bytes)} and ${formatWithCommas(lines)} lines. At most ${size(limits.bytes)} and ${formatWithCommas(limits.lines)} lines can be read at once.`,
    from: { time: 'From', line: 'From line' },
    to: { time: 'to', line: 'to line' },
    whole: (from: string, to: string) => `The logs go from ${from} to ${to}. The newest part that fits is selected.`,
    wrong: { time: 'Write the times as the log does, the earlier one first.', line: 'Lines are whole numbers, the lower first.' },
    read: 'Read this part',
  },
};
