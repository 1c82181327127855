/** Judging logs of other systems, without the process around it. */
import { createContext, Script } from 'node:vm';
import { finish } from '../base/pieces.ts';
import { printable } from '../base/quote.ts';
import { judgeForeign } from '../importers/checks/checkForeign.ts';
import type { CheckVerdict } from '../importers/checks/checkVerdict.ts';
import { faultIn } from '../importers/formats/expression.ts';
import type { ForeignTrace } from '../importers/trace.ts';
import type { ForeignSource } from '../importers/logFile.ts';
import { readForeign } from '../importers/read.ts';
import { decodeBytes } from '../session/foreign/decodeBytes.ts';
import { type LogRange, rangeIn, readable, textOfTime, type TooMuch, wholeOf } from '../session/foreign/fileRanges.ts';
import { lookAt, type LookedAt, take } from '../session/foreign/sources.ts';
import { reading } from '../words/en/foreignReading.ts';
import { importers as words } from '../words/en/importers.ts';
import { callersFile, callOf } from './caller.ts';
import { fileSlices } from './fileSlices.ts';
import { whyJson, whyLines } from './leaderAnswer.ts';
import type { Terminal } from './scenarioProgram.ts';

const USAGE = `usage: ${callOf('judge')} [--expression EXPRESSION] [--from WHEN] [--to WHEN] FILE…

  FILE          a log of one node or of all; several are merged by time (docs/foreign-traces.md)
  --expression  reads lines of no known format: a regular expression whose named groups say what is what
  --from, --to  reads only this part, both ends included: times as in the logs, or numbers of lines where lines have no time`;

const EXIT_HOLDS = 0;
const EXIT_VIOLATED = 1;
const EXIT_INVALID = 2;

const OPTIONS = ['--expression', '--from', '--to'] as const;
type Options = Partial<Record<(typeof OPTIONS)[number], string>>;

/** Judges the files; gives the exit code. */
export async function judgeProgram(args: readonly string[], { print, complain }: Pick<Terminal, 'print' | 'complain'>): Promise<number> {
  const refuse = (why: string): number => {
    complain(`${why}\n\n${USAGE}`);
    return EXIT_INVALID;
  };
  const options: Options = {};
  const names = [...args];
  while (names[0]?.startsWith('-') === true) {
    const [given = '', value] = names.splice(0, 2);
    const option = OPTIONS.find((each) => each === given);
    if (option === undefined) return refuse(`there is no option ${printable(given, 60)}`);
    if (value === undefined) return refuse(`what is ${option}?`);
    options[option] = value;
  }
  const late = names.find((name) => name.startsWith('-'));
  if (late !== undefined) return refuse(`options come before the files, and ${printable(late, 60)} comes after one`);
  if (names.length === 0) return refuse('which files?');
  const expression = options['--expression'];
  const fault = expression === undefined ? null : faultIn(expression);
  if (fault !== null) return refuse(words.expressionFault(fault));
  const files: LookedAt[] = [];
  const opened: ReturnType<typeof fileSlices>[] = [];
  try {
    for (const name of names) {
      try {
        const file = fileSlices(callersFile(name, 'judge'));
        opened.push(file);
        files.push(await lookAt(name, file.blob, expression === undefined ? {} : { expression }));
      } catch (error) {
        complain(`cannot read ${printable(name, 100)}: ${printable(error instanceof Error ? error.message : String(error), 200)}`);
        return EXIT_INVALID;
      }
    }
    const range = await chosenRange(files, options);
    if (typeof range === 'string') return refuse(range);
    const taken = await take(files, range);
    if ('offered' in taken) return refuse(tooMuch(taken));
    return judgeSources(taken.sources, { print, complain });
  } finally {
    for (const file of opened) file.close();
  }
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
  return `${reading.range.detail(bytes, lines, readable.bytes, readable.lines)} Choose a part, such as their end: --from '${from}' --to '${to}'`;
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
  for (const line of whyLines(trace)) complain(line);
  return verdicts.some(({ result }) => result === 'violated') ? EXIT_VIOLATED : EXIT_HOLDS;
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
    return { slowAt: `${printable(at.name, 60)}:${at.expression?.begun}` };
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
    verdicts: verdicts.map((verdict) => ({
      check: verdict.check,
      result: verdict.result,
      says: words.verdict(verdict),
      ...(verdict.result === 'violated'
        ? { violations: verdict.found.map((found) => ({ says: words.violation(trace, found), lines: linesOf(trace, found) })) }
        : {}),
    })),
  };
}

/** `n1.log:163`, in the order of what happened. */
function linesOf(trace: ForeignTrace, found: Extract<CheckVerdict, { result: 'violated' }>['found'][number]): string[] {
  if (found.kind !== 'notLinearizable')
    return found.events.flatMap((event) => trace.events[event] ?? []).map((event) => words.place(trace, event));
  return found.history.part
    .flatMap((id) => trace.operations[id] ?? [])
    .flatMap(({ asked, answered }) => [asked, answered ?? asked])
    .map((at) => words.place(trace, at));
}
