// Judging logs of other systems, without the process around it.

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { createContext, Script } from 'node:vm';
import { finish } from '../base/pieces.ts';
import { printable } from '../base/quote.ts';
import { judgeForeign } from '../importers/checks/checkForeign.ts';
import { type CheckVerdict, linesOf } from '../importers/checks/checkVerdict.ts';
import { outcomeOfLogs, unreadOf } from '../importers/checks/coverage.ts';
import type { ForeignTrace } from '../importers/foreignTrace.ts';
import { faultIn } from '../importers/formats/expression.ts';
import type { ForeignSource } from '../importers/logFile.ts';
import { ledTerms, readForeign } from '../importers/read.ts';
import { formats } from '../importers/sniff.ts';
import { clockOf } from '../importers/stamps.ts';
import { changesByCause, type LeaderChange, type LeaderReport, type LogStatement, mainReport } from '../importers/why/leaderReport.ts';
import { type NamedFile, unpack } from '../session/importedLogs/archives.ts';
import { decodeBytes } from '../session/importedLogs/decodeBytes.ts';
import { type LogRange, rangeIn, readable, textOfTime, type TooMuch, wholeOf } from '../session/importedLogs/fileRanges.ts';
import { lookAt, type LookedAt, take } from '../session/importedLogs/sources.ts';
import { importers as words, importers, reading } from '../i18n/en/importerWords.ts';
import { lostLeader as leaderWords } from '../i18n/en/lostLeader.ts';
import { filesBelow, fileSlices } from './fileSlices.ts';
import type { Terminal } from './scenarioProgram.ts';
import { callersFile, callOf, shellQuoted } from './terminal.ts';

const USAGE = `usage: ${callOf('judge')} [--format FORMAT | --expression EXPRESSION] [--from WHEN] [--to WHEN] FILE…

  FILE          a log, a folder, a gzip, zip or tar archive, or - for standard input (docs/foreign-traces.md)
  --format      reads all files as one of: ${formats.map(({ id }) => id).join(', ')}
  --expression  reads lines of no known format: a regular expression whose named groups say what is what
  --from, --to  reads only this part, both ends included: times as in the logs, or numbers of lines where lines have no time`;

const EXIT_HOLDS = 0;
const EXIT_VIOLATED = 1;
const EXIT_INVALID = 2;

const OPTIONS = ['--format', '--expression', '--from', '--to'] as const;
type Options = Partial<Record<(typeof OPTIONS)[number], string>>;

/** Judges the files; gives the exit code. */
export async function judgeProgram(args: readonly string[], { print, complain }: Pick<Terminal, 'print' | 'complain'>): Promise<number> {
  const refuse = (why: string): number => {
    complain(`${why}\n\n${USAGE}`);
    return EXIT_INVALID;
  };
  const options: Options = {};
  const names = [...args];
  while (isOption(names[0] ?? '')) {
    const [given = '', value] = names.splice(0, 2);
    const option = OPTIONS.find((each) => each === given);
    if (option === undefined) return refuse(`there is no option ${printable(given, 60)}`);
    if (value === undefined) return refuse(`what is ${option}?`);
    options[option] = value;
  }
  const late = names.find(isOption);
  if (late !== undefined) return refuse(`options come before the files, and ${printable(late, 60)} comes after one`);
  if (names.length === 0) return refuse('which files?');
  const expression = options['--expression'];
  const fault = expression === undefined ? null : faultIn(expression);
  if (fault !== null) return refuse(words.expressionFault(fault));
  const wanted = options['--format'];
  const format = formats.find(({ id }) => id.toLowerCase() === wanted?.toLowerCase())?.id;
  if (wanted !== undefined && format === undefined) return refuse(`there is no format ${printable(wanted, 60)}`);
  if (format !== undefined && expression !== undefined) return refuse('choose either --format or --expression');
  const choice = expression === undefined ? (format === undefined ? {} : { format }) : { expression };
  const files: LookedAt[] = [];
  for (const name of names) {
    try {
      for (const file of await unpack(await filesCalled(name))) files.push(await lookAt(file.name, file.blob, choice));
    } catch (error) {
      complain(`cannot read ${words.fileName(name)}: ${printable(error instanceof Error ? error.message : String(error), 200)}`);
      return EXIT_INVALID;
    }
  }
  const range = await chosenRange(files, options);
  if (typeof range === 'string') return refuse(range);
  const taken = await take(files, range);
  if ('offered' in taken) return refuse(tooMuch(taken));
  return judgeSources(taken.sources, { print, complain });
}

function isOption(word: string): boolean {
  return word.startsWith('-') && word !== '-';
}

/** @throws Error, why there are none */
async function filesCalled(name: string): Promise<NamedFile[]> {
  if (name === '-') return [{ name: 'stdin', blob: new Blob([new Uint8Array(await buffer(process.stdin))]) }];
  const path = callersFile(name, 'judge');
  if (!statSync(path).isDirectory()) return [{ name, blob: fileSlices(path) }];
  const files = filesBelow(path).map((below) => ({ name: join(name, below), blob: fileSlices(join(path, below)) }));
  if (files.length === 0) throw new Error('the folder has no files');
  return files;
}

/** null: nobody has chosen a part. A text: what was expected instead. */
async function chosenRange(files: readonly LookedAt[], { '--from': from, '--to': to }: Options): Promise<LogRange | null | string> {
  if (from === undefined && to === undefined) return null;
  const whole = await wholeOf(files);
  const [first, last] = endsOf(whole);
  const range = rangeIn(whole, from ?? first, to ?? last);
  if (range !== null) return range;
  const given = [from, to].flatMap((end) => (end === undefined ? [] : [printable(end, 60)])).join(' to ');
  const wanted =
    whole.of === 'time'
      ? 'times as they stand in the logs, the earlier first'
      : 'numbers of lines, the lower first, since these logs have no times that can be compared';
  return `${given} is no part of these logs. Expected are ${wanted}. They go from ${first} to ${last}.`;
}

function tooMuch({ bytes, lines, offered }: TooMuch): string {
  const [from, to] = endsOf(offered);
  return `${reading.range.detail(bytes, lines, readable.bytes, readable.lines)} Choose a part, such as their end: --from ${shellQuoted(from)} --to ${shellQuoted(to)}`;
}

function endsOf({ of, from, to }: LogRange): [from: string, to: string] {
  return of === 'time' ? [textOfTime(from), textOfTime(to)] : [String(from), String(to)];
}

function judgeSources(sources: readonly ForeignSource[], { print, complain }: Pick<Terminal, 'print' | 'complain'>): number {
  const trace = sources.some(({ expression }) => expression !== undefined)
    ? readWithin(sources)
    : finish(readForeign(sources, decodeBytes));
  if ('slowAt' in trace) {
    complain(words.slowExpression(trace.slowAt));
    return EXIT_INVALID;
  }
  for (const trouble of trace.troubles) complain(`note: ${words.trouble(trace, trouble)}`);
  if (trace.files.every(({ told }) => told === 0) && trace.why.length === 0) return EXIT_INVALID;
  const verdicts = finish(judgeForeign(trace));
  print(`${JSON.stringify(report(trace, verdicts), null, 2)}\n`);
  const outcome = outcomeOfLogs(trace, verdicts);
  const [summary, why] = [words.summary(trace, verdicts), whyLines(trace)];
  // The last line stays in sight, so it has what matters most.
  const isUrgent = outcome === 'violated' || outcome === 'undecided';
  for (const line of isUrgent ? [...why, ...summary] : [...summary, ...why]) complain(line);
  return outcome === 'violated' ? EXIT_VIOLATED : outcome === 'undecided' ? EXIT_INVALID : EXIT_HOLDS;
}

/** So long an expression may be at one piece of a file, in real ms. */
const PIECE_MS = 2000;

/** Reads with expressions, each of which may never come back from a line: then `slowAt` says from which. */
function readWithin(sources: readonly ForeignSource[]): ForeignTrace | { readonly slowAt: string } {
  const pieces = readForeign(sources, decodeBytes);
  // Only a script that the engine runs by itself can be ended from outside.
  const script = new Script('next()');
  const context = createContext({ next: () => pieces.next() });
  try {
    for (;;) {
      const next = script.runInContext(context, { timeout: PIECE_MS }) as ReturnType<typeof pieces.next>;
      if (next.done === true) return next.value;
      // All lines are read; what is left needs no expression, and takes its time.
      if (next.value.file === sources.length) return finish(pieces);
    }
  } catch (error) {
    const at = sources.findLast(({ expression }) => (expression?.begun ?? 0) > 0);
    // It is of the script's own realm, and so no Error of ours.
    const { code } = error as { readonly code?: string };
    if (code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT' || at === undefined) throw error;
    return { slowAt: `${words.fileName(at.name)}:${at.expression?.begun}` };
  }
}

function report(trace: ForeignTrace, verdicts: readonly CheckVerdict[]): object {
  return {
    files: trace.files.map(({ name, format, firstLine, lineStarts, told }) => ({
      name,
      format,
      firstLine,
      lines: lineStarts.length - 1,
      told,
    })),
    nodes: trace.lanes.map(({ label, node, cluster }) => ({ name: label, node, cluster: trace.clusters[cluster]?.title ?? null })),
    why: whyJson(trace),
    terms: termsOf(trace),
    outcome: outcomeOfLogs(trace, verdicts),
    unread: unreadOf(trace).map((trouble) => ({
      says: words.trouble(trace, trouble),
      line: words.place(trace, trouble),
      count: trouble.count,
    })),
    verdicts: verdicts.map((verdict) => ({
      check: verdict.check,
      result: verdict.result,
      says: words.verdict(verdict),
      ...(verdict.result !== 'unasked' && { compared: verdict.asked }),
      ...(verdict.result === 'holds' && verdict.isPartial === true && { partial: true }),
      ...(verdict.result === 'holds' && verdict.initial !== undefined && { initialValues: verdict.initial }),
      ...(verdict.result === 'violated'
        ? {
            violations: verdict.found.map((found) => ({
              says: words.violation(trace, found),
              lines: linesOf(trace, found).map((line) => words.place(trace, line)),
            })),
          }
        : {}),
    })),
  };
}

function termsOf(trace: ForeignTrace): object[] {
  const labels = new Map(trace.lanes.map(({ cluster, node, label }) => [`${cluster} ${node}`, label]));
  const when = (ms: number | null): string | null => (ms === null ? null : clockOf(ms) === 'date' ? new Date(ms).toJSON() : textOfTime(ms));
  return ledTerms(trace).map(({ cluster, term, leader, from, until }) => ({
    term,
    leader,
    name: labels.get(`${cluster} ${leader}`) ?? leader,
    from: when(from),
    until: when(until),
    cluster: trace.clusters[cluster]?.title ?? null,
  }));
}

// What `judge` says of lost leaders: `"why"` in its JSON, and the same in words.

/** More changes than this are grouped by cause. */
const LISTED_MAX = 8;

function whyJson(trace: ForeignTrace): object {
  const main = mainReport(trace.why);
  return {
    cause: main?.changes[main.main]?.cause ?? 'none',
    ...(main === undefined
      ? {}
      : {
          says: leaderWords.headline(main),
          missingLogs: main.coverage.missing.map((name) => labelOf(main, name)),
          filteredLogs: main.coverage.filtered.map((name) => labelOf(main, name)),
        }),
    changes: trace.why.flatMap((report) => report.changes.map((change) => changeJson(trace, report, change))),
  };
}

const labelOf = ({ members }: LeaderReport, member: string | null): string | null =>
  members.find(({ name }) => name === member)?.label ?? member;

function changeJson(trace: ForeignTrace, report: LeaderReport, change: LeaderChange): object {
  const { from, to, withoutLeaderMs, cause, certain, wanted, went, wasnt } = change;
  return {
    ...(trace.clusters.length > 1 ? { cluster: trace.clusters[report.cluster]?.title ?? null } : {}),
    at: timeOf(report, change),
    from: labelOf(report, from),
    to: labelOf(report, to),
    withoutLeaderMs,
    cause,
    certain,
    alternatives: change.rivals ?? [],
    wanted,
    evidence: placesOf(trace, [...went, ...wasnt]),
  };
}

function timeOf({ isTimed }: LeaderReport, { at }: LeaderChange): string | number | null {
  if (!isTimed) return null;
  return clockOf(at) === 'date' ? new Date(at).toJSON() : clockOf(at) === 'day' ? new Date(at).toJSON().slice(11, -1) : at;
}

/** The JSON has a number for stamps without a year or a clock. People get the stamp as the log has it, or the number with its unit. */
function timeText(report: LeaderReport, change: LeaderChange): string {
  const time = timeOf(report, change) ?? '';
  if (typeof time === 'string') return time;
  return clockOf(time) === 'run' ? `${Number(time.toFixed(3))} ms` : textOfTime(time);
}

function placesOf(trace: ForeignTrace, statements: readonly LogStatement[]): string[] {
  return [...new Set(statements.flatMap(({ lines }) => lines.map((line) => importers.place(trace, line))))];
}

/** The proof comes first and the answer last, where a terminal leaves it in sight. */
function whyLines(trace: ForeignTrace): string[] {
  const report = mainReport(trace.why);
  if (report === undefined) return [];
  const change = report.changes[report.main];
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];
  const told = (statements: readonly LogStatement[]): string[] =>
    statements.map((each) => `${leaderWords.statement(each)}${each.count === 0 ? '' : ` (${placesOf(trace, [each]).join(', ')})`}`);
  const open = leaderWords.open(report, change);
  const title = trace.why.length > 1 ? trace.clusters[report.cluster]?.title : null;
  return [
    ...(report.clocksApartMs === null ? [] : [leaderWords.clocksApart(report.clocksApartMs)]),
    ...section(leaderWords.table.label, report.changes.length > 1 ? changeRows(report) : []),
    ...section(leaderWords.sections.went, told(change?.went ?? [])),
    ...section(leaderWords.sections.wasnt, told(change?.wasnt ?? [])),
    ...section(
      leaderWords.sections.close,
      report.closeCalls.length === 0 ? [] : [leaderWords.closeness(report), ...told(report.closeCalls)],
    ),
    ...section(leaderWords.sections.looked, told(report.remarks)),
    ...section(
      leaderWords.sections.open,
      [open?.text ?? '', open?.command === undefined ? '' : `$ ${open.command}`, leaderWords.absent(report)].filter((line) => line !== ''),
    ),
    `${typeof title === 'string' ? `${printable(title, 60)}: ` : ''}${leaderWords.headline(report)} ${leaderWords.summary(report)}`.trim(),
  ];
}

function changeRows(report: LeaderReport): string[] {
  const { changes } = report;
  if (changes.length <= LISTED_MAX)
    return changes.map(
      (change) => `${timeText(report, change)}  ${leaderWords.fromTo(change)}  ${leaderWords.why(change)} (${leaderWords.gap(change)})`,
    );
  return changesByCause(changes).map(leaderWords.group);
}
