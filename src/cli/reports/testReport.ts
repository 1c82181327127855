/** The verdicts on somebody's Raft as lines for a terminal or as JSON, and a failed test's run as a link or a scenario. */
import { escapeAndTruncate } from '../../base/quote.ts';
import { startInlineRun, runToEventCount } from '../../hosts/inline/inlineHost.ts';
import { isSpecTest, coursePartOfTest } from '../../grader/testList.ts';
import { type CodeGradeResult, tallyVerdicts, type TestFinding, type TestVerdict } from '../../grader/testVerdict.ts';
import { exportScenario, formatScenario } from '../../scenarios/export/export.ts';
import { type ExportedRun, captureRunForExport } from '../../scenarios/export/exportedRun.ts';
import { writeRunLink } from '../../session/links/link.ts';
import { RUN_VERSION } from '../../trace/run.ts';
import { graderWords } from '../../i18n/en/graderWords.ts';
import { plainText } from '../../i18n/text.ts';
import { COMMAND, shellQuoted } from '../io/invocation.ts';
import { createStyle } from '../io/style.ts';

/** The user’s code, with its file name as the user typed it. */
export interface SourceFile {
  readonly name: string;
  readonly text: string;
}

export interface ReportOptions {
  /** Tests that pass are listed too. */
  readonly verbose: boolean;
  /** null: there can be none. */
  readonly links: boolean | null;
  readonly hasColor?: boolean;
}

function runUpTo({ run, event }: TestFinding, title: string): ExportedRun {
  const { simulation, host } = startInlineRun(run, run.commands);
  runToEventCount(simulation, host, event);
  return captureRunForExport(simulation, title);
}

export function scenarioOfFinding(verdict: TestVerdict, finding: TestFinding): string {
  return formatScenario(exportScenario(runUpTo(finding, graderWords.titleOf(verdict))));
}

/** Windows takes no longer command line. */
const LINK_MAX = 8000;

/** From the # on. null: the run is too long for a link. */
function linkOf(verdict: TestVerdict, finding: TestFinding): string | null {
  const { run, title, endTime, endEvents } = runUpTo(finding, graderWords.titleOf(verdict));
  const { commands, version: _version, ...setup } = run;
  const branches = [{ id: 0, partedAt: 0, partedAfter: 0, begunBy: null, endTime, endEvents, commands }];
  const kept = { setup, title, story: null, branches, branch: 0, time: endTime, events: endEvents };
  const link = writeRunLink({ run: kept, made: { core: RUN_VERSION, seen: null }, view: null, told: null });
  return link.length > LINK_MAX ? null : link;
}

/** Skipped tests count neither way, so with nothing else there is no pass. */
export function isPassed({ verdicts }: CodeGradeResult): boolean {
  const { passed, failed, waiting } = tallyVerdicts(verdicts);
  return passed > 0 && failed + waiting === 0;
}

const LINE_SHOWN = 120;
const SENTENCES_SHOWN = 1000;

/** `my-raft.js:35`, as editors and terminals know it, and what stands there. */
export function placeIn({ name, text }: SourceFile, line: number): string {
  return `${escapeAndTruncate(name, LINE_SHOWN)}:${line}  ${escapeAndTruncate(text.split('\n')[line - 1]?.trim() ?? '', LINE_SHOWN)}`;
}

const marks = { passed: '✓', failed: '✗', waiting: '…', skipped: '–' };
const REMARK = '!';

function verdictLines(verdict: TestVerdict, file: SourceFile, { links, hasColor = false }: ReportOptions, isShort: boolean): string[] {
  const { status, finding } = verdict;
  const mark = status === 'passed' && finding !== null ? REMARK : marks[status];
  const { green, red, yellow } = createStyle(hasColor);
  const color = mark === marks.passed ? green : mark === marks.failed ? red : yellow;
  const head = `  ${color(`${mark} ${escapeAndTruncate(graderWords.titleOf(verdict), LINE_SHOWN)}`)}`;
  const explanation = graderWords.finding(verdict);
  if (finding === null || explanation === null) return [head];
  if (isShort) return [`${head} (${explanation.harm})`];
  const details = [
    plainText(explanation.should),
    plainText(explanation.did),
    explanation.why === null ? `${explanation.harm}.` : `${explanation.harm}. ${explanation.why}`,
  ];
  const lines = details.filter((each) => each !== '').map((each) => escapeAndTruncate(each, SENTENCES_SHOWN));
  if (finding.line !== null) lines.push(placeIn(file, finding.line));
  if (links && status === 'failed') {
    const link = linkOf(verdict, finding);
    lines.push(link === null ? 'The run is too long for a link. Use --runs.' : `${COMMAND} ${shellQuoted(link)}`);
  }
  return [head, ...lines.map((each) => `      ${each}`)];
}

function groupOf({ test }: TestVerdict): string {
  if (isSpecTest(test)) return graderWords.stages[coursePartOfTest(test)];
  if (test === 'kept') return 'Kept runs';
  return test === 'sameAgain' ? 'Made again' : test === 'randomFaults' ? 'Random faults' : 'The MIT lab';
}

/** One mistake fails many of the lab's tests in the same way, so only this many are shown in full. */
const MAX_FULL_FAILURES = 2;

/** Prints each group of tests when its last verdict has come. */
export class TestReport {
  readonly #file: SourceFile;
  readonly #options: ReportOptions;
  readonly #print: (text: string) => void;
  readonly #group: TestVerdict[] = [];
  #hasFailed = false;

  constructor(file: SourceFile, options: ReportOptions, print: (text: string) => void) {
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
    const asked = group.filter(({ status, finding }) => status !== 'skipped' || finding !== null);
    if (group[0] === undefined) return;
    if (asked.length === 0) return this.#print(`${groupOf(group[0])}: ${graderWords.noSnapshots}\n`);
    const { verbose, links } = this.#options;
    const counts = graderWords.counts(group);
    const failed = asked.filter(({ status }) => status === 'failed');
    // What a test waits for is reported by the one that fails, unless that is in a stage that wasn't asked for.
    const waiting = this.#hasFailed || failed.length > 0 ? undefined : asked.find(({ status }) => status === 'waiting');
    const lines = asked
      .filter((each) => verbose || each === waiting || (each.finding !== null && each.status !== 'waiting'))
      .flatMap((each) => {
        const isRepeat = !isSpecTest(each.test) && failed.indexOf(each) >= MAX_FULL_FAILURES && !verbose && !links;
        return verdictLines(each, this.#file, this.#options, isRepeat || (each.status === 'waiting' && each !== waiting));
      });
    this.#hasFailed ||= failed.length > 0 || waiting !== undefined;
    this.#print(`${[`${groupOf(group[0])}: ${counts}`, ...lines].join('\n')}\n`);
  }

  end(judgement: CodeGradeResult): void {
    this.#flush();
    const { worst, verdicts, cleanRuns } = judgement;
    const first = verdicts.find(({ status }) => status === 'failed');
    const { green, red } = createStyle(this.#options.hasColor ?? false);
    const lines = [(isPassed(judgement) ? green : red)(graderWords.summary(judgement))];
    if (first === undefined && cleanRuns > 0) lines.push(`Nothing broke in ${cleanRuns} runs with random faults.`);
    if (worst !== null && worst !== first) lines.push(`The shortest run that shows it: ${graderWords.titleOf(worst)}`);
    if (first !== undefined) {
      const line = first.finding?.line ?? null;
      lines.push(`Begin with: ${graderWords.titleOf(first)}`, ...(line === null ? [] : [`  ${placeIn(this.#file, line)}`]));
      if (this.#options.links === false) lines.push('To watch a failed test’s run, add --link.');
    }
    this.#print(`\n${lines.join('\n')}\n`);
  }
}

/** The document of `--json`. */
export function judgementDocument(judgement: CodeGradeResult, { links }: ReportOptions): object {
  const tests = judgement.verdicts.map((verdict) => {
    const { test, status, finding } = verdict;
    const head = { test, stage: coursePartOfTest(test), title: graderWords.titleOf(verdict), status };
    const explanation = graderWords.finding(verdict);
    if (finding === null || explanation === null) return head;
    const { harm, line, event, node } = finding;
    const link = links && status === 'failed' ? { link: linkOf(verdict, finding) } : {};
    return {
      ...head,
      harm,
      should: plainText(explanation.should),
      did: plainText(explanation.did),
      why: explanation.why,
      line,
      node,
      event,
      ...link,
    };
  });
  const { worst, randomRuns } = judgement;
  return {
    passed: isPassed(judgement),
    summary: graderWords.summary(judgement),
    counts: tallyVerdicts(judgement.verdicts),
    worst: worst && { test: worst.test, harm: worst.finding?.harm },
    randomRuns,
    tests,
  };
}
