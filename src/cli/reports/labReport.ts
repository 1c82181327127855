/** Formats the results of `lab` as text and as JSON (docs/reference/json-output.md). */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { mitLabWords } from '../../i18n/en/mitLabWords.ts';
import type { SourcePosition } from '../../importers/importedTrace.ts';
import type { LabReport } from '../../session/importedLogs/lab/labReport.ts';
import { LAUNCH_COMMAND, shellQuoted } from '../io/invocation.ts';
import { alignColumns, type AnsiTextStyles, formatPassFailLine } from '../io/style.ts';
import { FIELD_NAMES, type FieldName, type FieldPaths } from '../lab/fields.ts';
import { type Finding, listed } from '../lab/history.ts';
import type { Reading } from '../lab/reading.ts';
import type { FinishedRun } from '../lab/runTests.ts';

type CheckedField = keyof Reading;
const CHECKED_FIELDS: readonly CheckedField[] = ['term', 'vote', 'role', 'log', 'commit'];

/** What all runs so far have shown. */
export class LabTally {
  /** The number of runs that passed, by test. */
  readonly passed = new Map<string, number>();
  /** The number of runs that called `t.Skip`, by test. */
  readonly skipped = new Map<string, number>();
  readonly confirmed = new Set<CheckedField>();
  /** For each field, the first observation that contradicted its reading. */
  readonly conflicts = new Map<CheckedField, string>();
  readonly labgob = new Set<string>();
  /** The warnings of the tests themselves, each after its test's name. */
  readonly warnings = new Set<string>();
  runs = 0;

  get isAllSkipped(): boolean {
    return this.passed.size === 0 && this.skipped.size > 0;
  }

  add({ test, reading, finding, testSkipped, labgob, warning }: FinishedRun): void {
    this.runs += 1;
    for (const message of labgob) this.labgob.add(message);
    if (warning !== undefined) this.warnings.add(`${test}: ${warning}`);
    const counts = testSkipped ? this.skipped : this.passed;
    if (finding === undefined) counts.set(test, (counts.get(test) ?? 0) + 1);
    for (const name of CHECKED_FIELDS) {
      const { meaning, conflict } = reading[name];
      if (meaning !== undefined) this.confirmed.add(name);
      if (conflict !== undefined && !this.conflicts.has(name)) this.conflicts.set(name, `In ${test}, ${conflict}.`);
    }
  }
}

export interface LabResult {
  readonly goVersion: string;
  readonly isVirtualTime: boolean;
  readonly fields: FieldPaths;
  readonly tally: LabTally;
  readonly failure: SavedFailure | undefined;
  /** Why a plain `go test` refuses the package. This is checked only if no run failed. */
  readonly vetErrors?: string | undefined;
}

/** A failed run and its saved files. The terminal and the page both present `report`. */
export interface SavedFailure {
  readonly finding: Finding;
  readonly report: Omit<LabReport, 'text'>;
  readonly traceFile: string;
  readonly reportFile: string;
  readonly outputFile: string;
}

/** `undecided` means that no test failed, but that all were skipped, or that a field wasn't found or was contradicted. */
export function labOutcome({ failure, fields, tally }: LabResult): 'passed' | 'failed' | 'undecided' {
  if (failure !== undefined) return 'failed';
  if (tally.isAllSkipped) return 'undecided';
  return tally.conflicts.size > 0 || CHECKED_FIELDS.some((name) => fields[name] === undefined) ? 'undecided' : 'passed';
}

export function formatLabFields(fields: FieldPaths, style: AnsiTextStyles): string[] {
  const entry = (['entryTerm', 'entryIndex', 'entryCommand'] as const).flatMap((name) =>
    fields[name] === undefined ? [] : [`${name}=${fields[name]}`],
  );
  const noSnapshot =
    fields.entryIndex === undefined ? 'none (needed only once you take snapshots)' : 'not needed: each entry has its index';
  const missing = (name: FieldName): string => (name === 'snapshot' ? noSnapshot : 'not found');
  const describe = (name: FieldName): string =>
    fields[name] === undefined ? missing(name) : `rf.${fields[name]}${name === 'log' && entry.length > 0 ? ` (${entry.join(', ')})` : ''}`;
  const rows = FIELD_NAMES.filter((name) => !name.startsWith('entry') && (name !== 'end' || name in fields)).map((name) => [
    `  ${name}`,
    describe(name),
  ]);
  return [`Your state is read from these fields. ${style.dim('To correct one: --field NAME=FIELD')}`, ...alignColumns(rows), ''];
}

/** Returns a message for each field that wasn't found or was contradicted. */
export function describeDoubts({ fields, tally }: Pick<LabResult, 'fields' | 'tally'>): string[] {
  return CHECKED_FIELDS.flatMap((name) => {
    const conflict = tally.conflicts.get(name);
    if (fields[name] === undefined)
      return [
        `No field was found for ${name}, so rules that need it weren’t checked.\n  That is expected if you haven’t written that part yet. Otherwise name the field: --field ${name}=FIELD`,
      ];
    if (conflict === undefined) return [];
    return [
      `rf.${fields[name]} couldn’t be confirmed as ${name}, so rules that need it weren’t checked in some runs.\n  ${conflict}\n  Either that is a bug, or it is the wrong field.`,
    ];
  });
}

export function formatLabResult(result: LabResult, style: AnsiTextStyles): string[] {
  const { failure, tally, fields, vetErrors } = result;
  const doubts = describeDoubts(result).map((text) => formatPassFailLine('undecided', text, style));
  if (failure !== undefined)
    return [...formatExplanation(failure.report, style, failure.finding.failedCheck), ...formatSavedFiles(failure), ...doubts];
  if (tally.isAllSkipped) return ['', formatPassFailLine('undecided', 'Every test was skipped, so there is no result.', style)];
  const unused = CHECKED_FIELDS.filter((name) => fields[name] !== undefined && !tally.confirmed.has(name) && !tally.conflicts.has(name));
  const [noun, pronoun] = unused.length === 1 ? ['field', 'it'] : ['fields', 'them'];
  const skips = [...tally.skipped.values()].reduce((sum, count) => sum + count, 0);
  const passed =
    skips > 0
      ? `${tally.runs - skips} of ${tally.runs} runs passed`
      : tally.runs === 1
        ? 'The test passed'
        : `All ${tally.runs} runs passed`;
  return [
    '',
    formatPassFailLine('passed', `${passed}${doubts.length === 0 ? ', and no property was violated' : ''}.`, style),
    ...(skips === 0 ? [] : [`Skipped: ${listed([...tally.skipped.keys()])}.`]),
    ...(unused.length === 0 ? [] : [`No run confirmed the ${listed(unused)} ${noun}, so rules that need ${pronoun} weren’t checked.`]),
    ...doubts,
    ...[...tally.labgob, ...tally.warnings].map(style.yellow),
    ...(vetErrors === undefined ? [] : [style.yellow(`But “go test” refuses to run these tests until you fix this:\n${vetErrors}`)]),
  ];
}

export function formatExplanation(report: SavedFailure['report'], style: AnsiTextStyles, failedCheck?: SourcePosition): string[] {
  const { test, invariant, happened } = report;
  const { sections, testPassed, testSays } = mitLabWords.report;
  const section = (title: string, lines: readonly string[]): string[] => [style.bold(title), ...lines.map((line) => `  ${line}`), ''];
  const where = failedCheck === undefined ? formatSource(report, style) : [describeFailedCheck(failedCheck)];
  const verdict = test.passed ? [testPassed] : test.message === null ? [] : [`${testSays} ${test.message}`];
  return [
    formatPassFailLine('failed', `${test.name}, run ${test.run}${invariant === null ? '' : `: ${invariant} is violated`}`, style),
    '',
    style.bold(report.title),
    '',
    ...section(sections.expected, [report.expected]),
    ...section(
      sections.happened,
      happened.map(({ text }, i) => (happened.length > 1 ? `${i + 1}. ${text}` : text)),
    ),
    ...(where.length === 0 ? [] : section(sections.where, where)),
    ...section(sections.matters, [report.matters, ...verdict]),
  ];
}

function describeFailedCheck(handler: SourcePosition): string {
  return `The check of the previous entry in ${handler.function} (${handler.file}). No line is marked, because the check may be missing.`;
}

function formatSavedFiles({ traceFile, reportFile, outputFile }: SavedFailure): string[] {
  return [
    `The run can’t be repeated, so it is saved. To look at it: ${LAUNCH_COMMAND} ${shellQuoted(traceFile)} ${shellQuoted(reportFile)}`,
    `What the test printed: ${outputFile}`,
  ];
}

const LINES_BEFORE = 4;
const MAX_SOURCE_WIDTH = 160;

function formatSource({ cause: [at, ...callers], sources }: SavedFailure['report'], style: AnsiTextStyles): string[] {
  if (at === undefined) return [];
  const name = (position: SourcePosition): string => `${position.file}:${position.line} in ${position.function}`;
  const first = Math.max(1, at.line - LINES_BEFORE);
  const lines = (
    sources
      .find((source) => source.name === at.file)
      ?.text.replaceAll('\t', '    ')
      .split(/\r?\n/) ?? []
  ).slice(first - 1, at.line + 1);
  const indent = Math.min(...lines.filter((line) => line.trim() !== '').map((line) => line.search(/\S/)));
  const excerpt = lines.map((line, i) => {
    const text = `${String(first + i).padStart(5)}  ${escapeAndTruncate(line.slice(indent), MAX_SOURCE_WIDTH)}`.trimEnd();
    return first + i === at.line ? style.red(`>${text}`) : style.dim(` ${text}`);
  });
  return [[at, ...callers.slice(0, 2)].map(name).join(', called from '), ...excerpt];
}

export function buildLabJson(result: LabResult): object {
  const { goVersion, isVirtualTime, fields, tally, failure } = result;
  return {
    outcome: labOutcome(result),
    go: goVersion,
    virtualTime: isVirtualTime,
    fields,
    confirmed: CHECKED_FIELDS.filter((name) => tally.confirmed.has(name) && !tally.conflicts.has(name)),
    conflicts: Object.fromEntries(tally.conflicts),
    runs: tally.runs,
    passed: Object.fromEntries(tally.passed),
    skipped: Object.fromEntries(tally.skipped),
    labgob: [...tally.labgob],
    warnings: [...tally.warnings],
    vetErrors: result.vetErrors ?? null,
    failure: failure === undefined ? null : buildFailureJson(failure),
  };
}

function buildFailureJson({ finding, report, traceFile, reportFile, outputFile }: SavedFailure): object {
  const { test, invariant, title, expected, happened, matters, cause } = report;
  return {
    test: test.name,
    run: test.run,
    invariant,
    kind: finding.kind,
    title,
    expected,
    happened: happened.map(({ text }) => text),
    matters,
    cause,
    testPassed: test.passed,
    testMessage: test.message,
    trace: traceFile,
    report: reportFile,
    output: outputFile,
  };
}
