/** Formats the verdicts on a user's Raft as text or JSON, and a failed test's run as a link or a scenario. */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { startSameThreadRun, runToEventCount } from '../../hosts/inline/sameThreadHost.ts';
import { isSpecTest, coursePartOfTest } from '../../grader/testList.ts';
import { type CodeGradeResult, countTestStatuses, type TestFailureDetail, type TestVerdict } from '../../grader/testVerdict.ts';
import { countWithNoun } from '../../i18n/en/nouns.ts';
import { runToScenarioDocument, formatScenarioJson } from '../../scenarios/export/export.ts';
import { type ExportedRun, captureRunForExport } from '../../scenarios/export/exportedRun.ts';
import { writeRunLink } from '../../session/links/link.ts';
import { RUN_VERSION } from '../../trace/run.ts';
import { describeBlamedCode } from '../../i18n/en/blameWords.ts';
import { graderWords } from '../../i18n/en/graderWords.ts';
import { plainText } from '../../i18n/text.ts';
import { buildSingleBranchFields } from '../../session/contract/singleBranch.ts';
import { LAUNCH_COMMAND, shellQuoted } from '../io/invocation.ts';
import { createAnsiTextStyles } from '../io/style.ts';

/** The user’s code, with its file name as the user typed it. */
export interface UserSourceFile {
  readonly name: string;
  readonly text: string;
}

export interface TestReportOptions {
  /** Whether to list passing tests too. */
  readonly verbose: boolean;
  /** Whether to print links to failed runs. Null if links aren't possible, as with `--exec`. */
  readonly links: boolean | null;
  /** True with `--exec`. */
  readonly isProgram?: boolean;
  readonly hasColor?: boolean;
}

function runUpTo({ run, event }: TestFailureDetail, title: string): ExportedRun {
  const { simulation, host } = startSameThreadRun(run, run.commands);
  runToEventCount(simulation, host, event);
  return captureRunForExport(simulation, title);
}

export function formatFailureAsScenario(verdict: TestVerdict, finding: TestFailureDetail): string {
  return formatScenarioJson(runToScenarioDocument(runUpTo(finding, graderWords.titleOf(verdict))));
}

/** Longer links would exceed the command-line limit on Windows. */
const LINK_MAX = 8000;

/** Returns a link to the finding's run as a URL fragment, or null if it would be too long. */
function linkOf(verdict: TestVerdict, finding: TestFailureDetail): string | null {
  const { run, title, endTime, endEvents } = runUpTo(finding, graderWords.titleOf(verdict));
  const { commands, version: _version, ...setup } = run;
  const branches = buildSingleBranchFields({ endTime, endEvents, commands });
  const savedRun = { setup, title, story: null, ...branches, time: endTime, events: endEvents };
  const link = writeRunLink({ run: savedRun, made: { core: RUN_VERSION, seen: null }, view: null, told: null });
  return link.length > LINK_MAX ? null : link;
}

/** Returns whether at least one test passed, and none failed or is waiting. Skipped tests don't count. */
export function didAllTestsPass({ verdicts }: CodeGradeResult): boolean {
  const { passed, failed, waiting } = countTestStatuses(verdicts);
  return passed > 0 && failed + waiting === 0;
}

const MAX_LINE_LENGTH = 120;
const MAX_DETAIL_LENGTH = 1000;

/** Formats a location such as `my-raft.js:35`, which editors and terminals recognise, followed by that line's source. */
export function formatSourceLocation({ name, text }: UserSourceFile, line: number): string {
  return `${escapeAndTruncate(name, MAX_LINE_LENGTH)}:${line}  ${escapeAndTruncate(text.split('\n')[line - 1]?.trim() ?? '', MAX_LINE_LENGTH)}`;
}

/** Returns the location of a finding. Unless the line is known to be wrong, a sentence before it says what is known. */
function blameLines(file: UserSourceFile, { line, blame }: TestFailureDetail): string[] {
  const hint = blame === undefined || blame.by === 'change' ? [] : [escapeAndTruncate(describeBlamedCode(blame), MAX_LINE_LENGTH)];
  return line === null ? [] : [...hint, formatSourceLocation(file, line)];
}

const marks = { passed: '✓', failed: '✗', waiting: '…', skipped: '–' };
const REMARK = '!';
const UNDECLARED_SNAPSHOTS = 'left out, since the program’s reply to start has no "snapshots": true';

const HEADING_WIDTH = Math.max(...Object.values(graderWords.headings).map(({ length }) => length)) + ': '.length;

/** Formats one part of a finding after its heading. An empty part gets no line. */
function findingLine(part: keyof typeof graderWords.headings, text: string): string[] {
  return text === '' ? [] : [`${graderWords.headings[part]}:`.padEnd(HEADING_WIDTH) + escapeAndTruncate(text, MAX_DETAIL_LENGTH)];
}

function verdictLines(
  verdict: TestVerdict,
  file: UserSourceFile,
  { links, isProgram, hasColor = false }: TestReportOptions,
  isShort: boolean,
): string[] {
  const { status, finding } = verdict;
  const mark = status === 'passed' && finding !== null ? REMARK : marks[status];
  const { green, red, yellow } = createAnsiTextStyles(hasColor);
  const color = mark === marks.passed ? green : mark === marks.failed ? red : yellow;
  const title = escapeAndTruncate(graderWords.titleOf(verdict), MAX_LINE_LENGTH);
  // A title states what should hold, so that of a failed test would read as a false claim.
  const head = `  ${color(`${mark} ${status === 'failed' ? `Failed test: “${title}”` : title}`)}`;
  const explanation = graderWords.finding(verdict);
  if (finding === null || explanation === null) return [head];
  const labelled = `${head} [${explanation.harm}]`;
  if (isShort) return [labelled];
  // A program's standard error keeps its lines, so that a traceback is readable.
  const [did = '', ...errorOutput] = isProgram ? plainText(explanation.did).split('\n') : [plainText(explanation.did)];
  const lines = [
    ...findingLine('should', plainText(explanation.should)),
    ...findingLine('did', did),
    ...errorOutput.map((line) => ' '.repeat(HEADING_WIDTH) + escapeAndTruncate(line, MAX_DETAIL_LENGTH)),
    ...findingLine('why', plainText(explanation.why)),
  ];
  lines.push(...blameLines(file, finding));
  if (links && status === 'failed') {
    const link = linkOf(verdict, finding);
    lines.push(link === null ? 'The run is too long for a link. Use --runs.' : `${LAUNCH_COMMAND} ${shellQuoted(link)}`);
  }
  return [labelled, ...lines.map((each) => `      ${each}`)];
}

function groupOf({ test }: TestVerdict): string {
  if (isSpecTest(test)) return graderWords.stages[coursePartOfTest(test)];
  if (test === 'kept') return 'Regression tests';
  return test === 'sameAgain' ? 'Determinism' : test === 'randomFaults' ? 'Random faults' : 'The MIT lab';
}

/** One mistake fails many of the lab's tests in the same way, so only this many are shown in full. */
const MAX_FULL_FAILURES = 2;

/** Prints test results in groups, each as soon as its last verdict has arrived. */
export class TestReportPrinter {
  readonly #file: UserSourceFile;
  readonly #options: TestReportOptions;
  readonly #print: (text: string) => void;
  readonly #group: TestVerdict[] = [];
  readonly #skipReasons = new Set<string>();
  #unlistedSkips = 0;
  #hasFailed = false;

  constructor(file: UserSourceFile, options: TestReportOptions, print: (text: string) => void) {
    this.#file = file;
    this.#options = options;
    this.#print = print;
  }

  add(verdict: TestVerdict): void {
    if (this.#group[0] !== undefined && groupOf(this.#group[0]) !== groupOf(verdict)) this.#flush();
    this.#group.push(verdict);
  }

  #flush(): void {
    const group = this.#group.splice(0);
    const executed = group.filter(({ status, finding }) => status !== 'skipped' || finding !== null);
    if (group[0] === undefined) return;
    if (executed.length === 0)
      return this.#print(`${groupOf(group[0])}: ${this.#options.isProgram ? UNDECLARED_SNAPSHOTS : graderWords.noSnapshots}\n`);
    const { verbose, links } = this.#options;
    const counts = graderWords.counts(group);
    const failed = executed.filter(({ status }) => status === 'failed');
    // A waiting test is explained by the failed test that blocks it. If no failure is shown, because that test's part wasn't selected,
    // explain the first waiting test in full.
    const waiting = this.#hasFailed || failed.length > 0 ? undefined : executed.find(({ status }) => status === 'waiting');
    const lines = executed
      .filter((each) => verbose || each === waiting || (each.finding !== null && each.status !== 'waiting'))
      .flatMap((each) => {
        if (!verbose && this.#countIfRepeatedSkip(each)) return [];
        const isRepeat = !isSpecTest(each.test) && failed.indexOf(each) >= MAX_FULL_FAILURES && !verbose && !links;
        return verdictLines(each, this.#file, this.#options, isRepeat || (each.status === 'waiting' && each !== waiting));
      });
    this.#hasFailed ||= failed.length > 0 || waiting !== undefined;
    this.#print(`${[`${groupOf(group[0])}: ${counts}`, ...lines].join('\n')}\n`);
  }

  /** One design choice can skip dozens of tests, so only the first test with each reason is listed. Returns true for the others. */
  #countIfRepeatedSkip(verdict: TestVerdict): boolean {
    const explanation = verdict.status === 'skipped' ? graderWords.finding(verdict) : null;
    if (explanation === null) return false;
    // The reason is the same, whichever node it names.
    const reason = plainText(explanation.did).replaceAll(/\bS\d+\b/g, '');
    const isRepeated = this.#skipReasons.has(reason);
    this.#skipReasons.add(reason);
    if (isRepeated) this.#unlistedSkips += 1;
    return isRepeated;
  }

  end(result: CodeGradeResult): void {
    this.#flush();
    const { worst, verdicts, cleanRuns } = result;
    const first = verdicts.find(({ status }) => status === 'failed');
    const { green, red } = createAnsiTextStyles(this.#options.hasColor ?? false);
    const lines = [(didAllTestsPass(result) ? green : red)(graderWords.summary(result))];
    if (this.#unlistedSkips > 0)
      lines.push(
        `Each reason for skipping is shown once. --verbose lists ${this.#unlistedSkips} more skipped ${this.#unlistedSkips === 1 ? 'test' : 'tests'}.`,
      );
    if (first === undefined && cleanRuns > 0) lines.push(`No failure in ${countWithNoun(cleanRuns, 'run')} with random faults.`);
    if (worst !== null && worst !== first) lines.push(`The shortest run that shows it is in the test “${graderWords.titleOf(worst)}”`);
    if (first !== undefined) {
      lines.push(
        `Start with the test “${graderWords.titleOf(first)}”`,
        ...(first.finding === null ? [] : blameLines(this.#file, first.finding)).map((each) => `  ${each}`),
      );
      if (this.#options.links === false) lines.push('To watch a failed test’s run, add --link.');
    }
    this.#print(`\n${lines.join('\n')}\n`);
  }
}

/** Returns the grader's results for the user's code as the document that the `--json` option prints. */
export function buildGradeResultJson(result: CodeGradeResult, { links }: TestReportOptions): object {
  const tests = result.verdicts.map((verdict) => {
    const { test, status, finding } = verdict;
    const head = { test, stage: coursePartOfTest(test), title: graderWords.titleOf(verdict), status };
    const explanation = graderWords.finding(verdict);
    if (finding === null || explanation === null) return head;
    const { harm, line, blame = null, event, node } = finding;
    const link = links && status === 'failed' ? { link: linkOf(verdict, finding) } : {};
    return {
      ...head,
      harm,
      should: plainText(explanation.should),
      did: plainText(explanation.did),
      why: plainText(explanation.why) || null,
      line,
      blame,
      node,
      event,
      ...link,
    };
  });
  const { worst, randomRuns } = result;
  return {
    passed: didAllTestsPass(result),
    summary: graderWords.summary(result),
    counts: countTestStatuses(result.verdicts),
    worst: worst && { test: worst.test, harm: worst.finding?.harm },
    randomRuns,
    tests,
  };
}
