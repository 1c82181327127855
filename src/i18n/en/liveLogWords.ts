/** Defines the messages about logs that are followed while they are written. */
import { formatWithCommas } from '../../base/numberFormat.ts';
import type { LogCheckVerdict, LogViolation } from '../../importers/checks/checkVerdict.ts';
import { linesToInspect } from '../../importers/checks/coverage.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import type { ImportWarning } from '../../importers/importWarnings.ts';
import { sourceLineOf } from '../../importers/lines.ts';
import type { LiveLogStatus } from '../../importers/live/snapshot.ts';
import type { LineRef } from '../../importers/references.ts';
import { logImporterWords } from './importerWords.ts';

const count = (number: number, noun: string): string => `${formatWithCommas(number)} ${noun}${number === 1 ? '' : 's'}`;

function omissions({ summarisedLines, discardedLines, discardedChanges, unreadLines }: LiveLogStatus): string[] {
  const changes = discardedChanges === 0 ? '' : `, with ${count(discardedChanges, 'leader change')}`;
  return [
    summarisedLines > 0 && `Quiet stretches are summarised: ${count(summarisedLines, 'routine line')} left out.`,
    discardedLines > 0 && `Discarded to save memory: the oldest ${count(discardedLines, 'line')}${changes}.`,
    unreadLines > 0 && `Not read: ${count(unreadLines, 'line')}, cut off or too long.`,
  ].filter((sentence) => sentence !== false);
}

function age(seconds: number): string {
  if (seconds < 2) return 'just now';
  return `${seconds < 120 ? `${seconds} s` : seconds < 7200 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h`} ago`;
}

export const liveLogWords = {
  title: 'Log files',
  label: 'Followed input',
  connection: { live: 'Live', ended: 'Ended', lost: 'Not connected' },
  lost: 'The command isn’t running. The page keeps trying to reach it.',
  received: (lines: number, secondsAgo: number | null) =>
    `${count(lines, 'line')}${secondsAgo === null ? '' : `, the last ${age(secondsAgo)}`}`,
  held: 'Newer lines appear when you go back to now.',
  backToNow: 'Back to now',
  omissions,
  discardedViolations: ({ discardedViolations }: LiveLogStatus) =>
    `Violated in lines that have since been discarded: ${discardedViolations.map((check) => logImporterWords.checks[check]).join(', ')}.`,
  undecided: (trace: ImportedTrace, verdict: LogCheckVerdict) =>
    `${logImporterWords.checks[verdict.check]}. ${logImporterWords.verdict(trace, verdict)}`,
  notRecognisedYet: (file: string) => `No line of ${logImporterWords.fileName(file)} is in a known format so far.`,
  waiting: {
    headline: (hasEnded: boolean): string => (hasEnded ? 'The input ended without a line about Raft.' : 'Waiting for a line about Raft.'),
    detail: 'A healthy cluster logs little. Its nodes appear at the next election, or at once if you include the earlier lines:',
    stage: 'No line has named a node.',
    command: 'raft-playground --follow n*.log',
  },
};

type TraceFiles = Pick<ImportedTrace, 'files'>;

const renumber = <T extends LineRef>({ files }: TraceFiles, at: T): T => ({ ...at, line: sourceLineOf(files, at) });

function renumberAll(trace: ImportedTrace): ImportedTrace {
  if (trace.files.every(({ sourceLines }) => sourceLines === undefined)) return trace;
  return {
    ...trace,
    events: trace.events.withLineNumbers((at) => sourceLineOf(trace.files, at)),
    warnings: trace.warnings.map((at) => renumber(trace, at)),
  };
}

/** The importer's messages that cite lines, with the numbers that those lines had before quiet stretches were summarised. */
export const sourceLineWords = {
  place: (trace: TraceFiles, at: LineRef) => logImporterWords.place(trace, renumber(trace, at)),
  trouble: (trace: TraceFiles, warning: ImportWarning) => logImporterWords.trouble(trace, renumber(trace, warning)),
  verdict: (trace: ImportedTrace, verdict: LogCheckVerdict) =>
    logImporterWords.verdict(linesToInspect(trace, verdict).length > 0 ? renumberAll(trace) : trace, verdict),
  violation: (trace: ImportedTrace, found: LogViolation) => logImporterWords.violation(renumberAll(trace), found),
  summary: (trace: ImportedTrace, verdicts: readonly LogCheckVerdict[]) => logImporterWords.summary(renumberAll(trace), verdicts),
};
