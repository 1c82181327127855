/** `raft-playground check-logs`: checks other systems' logs against Raft's rules. docs/operate/checking-logs.md */
import type { ImportProgress } from '../../importers/read.ts';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { createContext, Script } from 'node:vm';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { importDialogWords } from '../../i18n/en/importDialogWords.ts';
import { logImporterWords } from '../../i18n/en/importerWords.ts';
import { checkImportedTrace } from '../../importers/checks/checkImportedTrace.ts';
import { type LogCheckOutcome, overallLogOutcome } from '../../importers/checks/coverage.ts';
import type { ImportedTrace } from '../../importers/importedTrace.ts';
import { LogLineRegex, validateLogRegex } from '../../importers/formats/expression.ts';
import type { LogInputFile } from '../../importers/logFile.ts';
import { logFormats } from '../../importers/sniff.ts';
import { type NamedFile, unpackArchives } from '../../session/importedLogs/archives.ts';
import { importWithinEventLimit, TooManyEventsError } from '../../session/importedLogs/eventLimit.ts';
import {
  type LogSelectionRange,
  parseLogRange,
  LOG_IMPORT_SIZE_LIMITS,
  formatLogTime,
  type OversizedLogs,
  findFullLogRange,
} from '../../session/importedLogs/fileRanges.ts';
import { separateLabReport } from '../../session/importedLogs/lab/labFiles.ts';
import { inspectLogFile, type InspectedLogFile, loadLogSources, loadWithSurroundings } from '../../session/importedLogs/sources.ts';
import { listFilesRecursively, openSliceableFile } from '../io/fileSlices.ts';
import { displayFileName, emptyFileError, toFileUsageError } from '../io/files.ts';
import { LAUNCH_COMMAND, shellQuoted, resolveUserPath } from '../io/invocation.ts';
import { runWithProgress, type Terminal } from '../io/terminal.ts';
import { checkLiveLogs } from '../live/checkLiveLogs.ts';
import { defineCommand, EXIT_CODES } from '../parser/command.ts';
import type { OptionValues } from '../parser/options.ts';
import { ArgumentError, UsageError } from '../parser/usageError.ts';
import { choiceParser } from '../parser/values.ts';
import { buildLogCheckJson, formatLogCheckFindings, formatLogCheckSummary } from '../reports/logReport.ts';

const FORMAT_IDS = logFormats.map(({ id }) => id);

const NOTHING_READ = `Nothing could be checked, because no line was recognised. The known formats are: ${FORMAT_IDS.join(', ')}.
Other logs can be read with --expression 'REGEX'. See docs/operate/log-formats.md`;

const SURROUNDINGS_READ =
  'Below, “these logs” and “last line” refer to the range. Its outages and absences are also explained from lines outside the range.';
const ONLY_RANGE_READ = 'Only the range was read. An outage at either end of it may have been longer, or have had another cause.';

const ZONE_HINT = ' If their times have a zone, these are in UTC, and so is a time that you give without one.';

const OPTIONS = {
  json: { help: 'Print the result as JSON, as in a pipe' },
  follow: { short: 'f', help: 'Keep reading, and print one line for each change of leader or violation' },
  format: {
    value: 'FORMAT',
    parse: choiceParser(FORMAT_IDS),
    help: `Don’t detect the format, but read all files as one of: ${FORMAT_IDS.join(', ')}`,
  },
  expression: { value: 'REGEX', help: 'Read lines of an unknown format with a regular expression. Its named groups are the fields' },
  from: { value: 'WHEN', help: 'Start at this time, written as in the logs, or at this line if they have no times' },
  to: { value: 'WHEN', help: 'End at this time or line, which is included' },
} as const;

export const checkLogsCommand = defineCommand(
  {
    name: 'check-logs',
    summary: 'Check logs of etcd, Consul, Jepsen and others',
    description: 'It reports violations of Raft’s rules and explains changes of leader: as text on a terminal, and as JSON in a pipe.',
    usage: ['[OPTIONS] FILE…'],
    operands: { FILE: 'A log, a folder, or a gzip, zip or tar archive; - is standard input (docs/operate/log-formats.md)' },
    maxOperands: 'any',
    options: OPTIONS,
    examples: [
      ['n1.log n2.log n3.log', 'Check the logs of three nodes'],
      ['--follow n1.log n2.log n3.log', 'Watch a running cluster'],
      ['logs/ --from 17:44:24 --to 17:44:29 --json', 'Check five seconds, and print JSON'],
    ],
    exitCodes: '0: no violation was found. 1: a rule is violated. 2: invalid input, or no verdict.',
  },
  async ({ options, operands }, terminal) => {
    const { print, printError } = terminal;
    if (operands.length === 0) throw new ArgumentError('Name the log files to check.');
    validateOptions(options);
    if (options.follow) return exitCodeOf(await followLogs(operands, options, terminal));
    const files = await inspectFiles(operands, options, terminal);
    const { trace, explained } = await readFiles(files, options, terminal);
    const warnings = trace.warnings.map((warning) => logImporterWords.trouble(trace, warning));
    if (trace.files.every(({ told }) => told === 0) && explained.why.length === 0)
      throw new UsageError([...warnings, NOTHING_READ].join('\n'));
    for (const warning of warnings) printError(`note: ${warning}`);
    await noteSavedFailure(files, operands, terminal);
    if (explained !== trace) printError(`note: ${SURROUNDINGS_READ}`);
    else if ((options.from ?? options.to) !== undefined && trace.why.length > 0) printError(`note: ${ONLY_RANGE_READ}`);
    const verdicts = runWithProgress(checkImportedTrace(trace), terminal, (share) => `Checking: ${Math.floor(100 * share)} %`);
    if (options.json || !terminal.isInteractive) {
      print(`${JSON.stringify(buildLogCheckJson(trace, verdicts, explained), null, 2)}\n`);
      for (const line of formatLogCheckFindings(trace, verdicts, explained)) printError(line);
    } else print(formatLogCheckSummary(trace, verdicts, terminal.style, explained));
    return exitCodeOf(overallLogOutcome(trace, verdicts));
  },
);

function exitCodeOf(outcome: LogCheckOutcome): number {
  return outcome === 'violated' ? EXIT_CODES.failed : outcome === 'undecided' ? EXIT_CODES.usage : EXIT_CODES.ok;
}

function validateOptions({ format, expression, follow, from, to }: OptionValues<typeof OPTIONS>): void {
  const fault = expression === undefined ? null : validateLogRegex(expression);
  if (fault !== null) throw new ArgumentError(logImporterWords.expressionFault(fault));
  if (format !== undefined && expression !== undefined) throw new ArgumentError('Choose either --format or --expression.');
  if (follow && (from ?? to) !== undefined) throw new ArgumentError('--follow can’t be combined with --from or --to.');
}

async function followLogs(
  names: readonly string[],
  { format, expression, json }: OptionValues<typeof OPTIONS>,
  terminal: Terminal,
): Promise<LogCheckOutcome> {
  const withOptions = (file: LogInputFile): LogInputFile => ({
    ...file,
    format: format ?? file.format,
    expression: expression === undefined ? undefined : new LogLineRegex(expression),
  });
  const withoutProgress = { ...terminal, progress: () => undefined };
  const outcome = await checkLiveLogs(
    names,
    (files) => readTrace(files.map(withOptions), withoutProgress),
    json || !terminal.isInteractive,
    terminal,
  );
  if (outcome === null) throw new UsageError(NOTHING_READ);
  return outcome;
}

async function inspectFiles(
  names: readonly string[],
  { format, expression }: OptionValues<typeof OPTIONS>,
  terminal: Terminal,
): Promise<InspectedLogFile[]> {
  const choice = expression === undefined ? (format === undefined ? {} : { format }) : { expression };
  const files: InspectedLogFile[] = [];
  for (const name of names) {
    terminal.progress(`Opening ${displayFileName(name)}`);
    try {
      const found = await filesNamed(name);
      // Among several logs, an empty one only gets a note.
      if (names.length === 1 && found.every(({ blob }) => blob.size === 0)) throw emptyFileError(name);
      for (const file of await unpackArchives(found)) files.push(await inspectLogFile(file.name, file.blob, choice));
    } catch (error) {
      throw toFileUsageError(name, 'read', error);
    }
  }
  return files;
}

/** Quotes the report that `lab` or `test` saved with a failed run. Its failure, such as a stall, may break no rule that is checked here. */
async function noteSavedFailure(files: readonly InspectedLogFile[], operands: readonly string[], { printError }: Terminal): Promise<void> {
  const { lab } = await separateLabReport(files.map(({ name, blob }) => ({ name, size: blob.size, slice: blob.slice.bind(blob) })));
  if (lab === null || !('report' in lab)) return;
  const title = escapeAndTruncate(lab.report.title.replace(/^“(.*)”$/, '$1'), 200);
  const command = [LAUNCH_COMMAND, ...operands.map(shellQuoted)].join(' ');
  printError(`note: This run failed, as its report says: “${title}” The checks here may not find that. To see the report: ${command}`);
}

/** Returns the trace to check, and the one whose report on leaders to show. They differ only for a range. */
async function readFiles(
  files: readonly InspectedLogFile[],
  { from, to }: OptionValues<typeof OPTIONS>,
  terminal: Terminal,
): Promise<{ readonly trace: ImportedTrace; readonly explained: ImportedTrace }> {
  const range = await chosenRange(files, from, to);
  const taken = await loadLogSources(files, range);
  if ('offered' in taken) throw new UsageError(tooLargeMessage(taken));
  if (range !== null && taken.sources.every(({ bytes }) => bytes.length === 0))
    throw new UsageError(
      `No line is in this range. The logs go from ${endsOf(await findFullLogRange(files)).join(' to ')}.${range.of === 'time' ? ZONE_HINT : ''}`,
    );
  try {
    const trace = readTrace(taken.sources, terminal);
    const surroundings = range && (await loadWithSurroundings(files, range));
    const wider = surroundings && readTrace(surroundings, terminal);
    return { trace, explained: wider !== null && wider.why.length > 0 ? wider : trace };
  } catch (error) {
    throw error instanceof TooManyEventsError ? new UsageError(tooLargeMessage(await error.offerRange(files))) : error;
  }
}

async function filesNamed(name: string): Promise<NamedFile[]> {
  if (name === '-') return [{ name: 'stdin', blob: new Blob([new Uint8Array(await buffer(process.stdin))]) }];
  const path = resolveUserPath(name);
  if (!statSync(path).isDirectory()) return [{ name, blob: openSliceableFile(path) }];
  const files = listFilesRecursively(path).map((below) => ({ name: join(name, below), blob: openSliceableFile(join(path, below)) }));
  if (files.length === 0) throw emptyFileError(name);
  return files;
}

/** Returns the range of the logs that `--from` and `--to` select, or null if neither is given. */
async function chosenRange(files: readonly InspectedLogFile[], from?: string, to?: string): Promise<LogSelectionRange | null> {
  if (from === undefined && to === undefined) return null;
  const whole = await findFullLogRange(files);
  const [first, last] = endsOf(whole);
  const range = parseLogRange(whole, from ?? first, to ?? last);
  if (range !== null) return range;
  const given = [from, to].flatMap((end) => (end === undefined ? [] : [escapeAndTruncate(end, 60)])).join(' to ');
  const hint = whole.of === 'time' ? ` A time that they pass more than once needs its date.${ZONE_HINT}` : '';
  const wanted =
    whole.of === 'time'
      ? 'times as they stand in the logs, the earlier first'
      : 'numbers of lines, the lower first, since these logs have no times that can be compared';
  throw new UsageError(`${given} is no part of these logs. Expected are ${wanted}. They go from ${first} to ${last}.${hint}`);
}

function tooLargeMessage(logs: OversizedLogs): string {
  const [from, to] = endsOf(logs.offered);
  return `${importDialogWords.range.detail(logs, LOG_IMPORT_SIZE_LIMITS)} Choose a part, such as their end: --from ${shellQuoted(from)} --to ${shellQuoted(to)}`;
}

function endsOf({ of, from, to }: LogSelectionRange): [from: string, to: string] {
  return of === 'time' ? [formatLogTime(from), formatLogTime(to)] : [String(from), String(to)];
}

/** How long a user's regular expression may take for one chunk of a file. */
const EXPRESSION_TIMEOUT_MS = 2000;

function readTrace(sources: readonly LogInputFile[], terminal: Terminal): ImportedTrace {
  const work = importWithinEventLimit(sources);
  const describe = ({ file, bytes, of }: ImportProgress): string =>
    file < sources.length
      ? `Reading file ${file + 1} of ${sources.length}: ${Math.floor((100 * bytes) / Math.max(1, of))} %`
      : 'Merging the logs';
  if (sources.every(({ expression }) => expression === undefined)) return runWithProgress(work, terminal, describe);
  // A regular expression may backtrack for ever, and only a `vm` script can be given a timeout.
  const script = new Script('next()');
  const context = createContext({ next: () => work.next() });
  try {
    for (;;) {
      const next = script.runInContext(context, { timeout: EXPRESSION_TIMEOUT_MS }) as ReturnType<typeof work.next>;
      if (next.done === true) return next.value;
      // All lines are parsed. The rest uses no expression, and may take long.
      if (next.value.file === sources.length) return runWithProgress(work, terminal, describe);
      terminal.progress(describe(next.value));
    }
  } catch (error) {
    const source = sources.findLast(({ expression }) => (expression?.linesStarted ?? 0) > 0);
    // The error belongs to the script's realm, so `instanceof Error` is false.
    const { code } = error as { readonly code?: string };
    if (code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT' || source === undefined) throw error;
    throw new UsageError(logImporterWords.slowExpression(`${logImporterWords.fileName(source.name)}:${source.expression?.linesStarted}`));
  }
}
