/**
 * Grades a user's Raft implementation: runs the spec tests, regression tests, determinism check, MIT lab tests and fuzzer, and
 * finds the line to blame for each failure. The verdicts depend only on the request, never on a real clock or unseeded
 * randomness.
 */
import type { Resumable } from '../base/resumable.ts';
import { createNodeProgram } from '../hosts/nodeProgram.ts';
import type { FailureToLocate, LineBlameTools } from '../fuzzer/blame.ts';
import { createFixTest } from '../fuzzer/fixTest.ts';
import { runFuzzer } from '../fuzzer/fuzzer.ts';
import { type BlamedCode, type FailureKind, type FuzzRunCounts, isFuzzPassConclusive } from '../fuzzer/fuzzTypes.ts';
import { replayCounterexample } from '../fuzzer/replayCounterexample.ts';
import type { ExternalProgramTraits } from '../userCode/execNode.ts';
import { loadUserRaftCached } from '../userCode/raftModule.ts';
import { checkUserCode } from '../userCode/userCodeProgram.ts';
import type { EventId } from '../trace/ids.ts';
import {
  type ClusterUserCode,
  defaultDiskSettings,
  defaultNetworkSettings,
  emptyClusterSetup,
  type Run,
  RUN_VERSION,
} from '../trace/run.ts';
import type { ScenarioDocument } from '../trace/scenario.ts';
import { createLineBlameContext } from './blame/locateMistake.ts';
import { severityOfViolation, isMoreSevere, type ProgramUnderTest } from './testRun.ts';
import { labTests } from './lab/labTests.ts';
import { runLabTest } from './lab/runLabTest.ts';
import { checkDeterminism } from './lab/checkDeterminism.ts';
import { detectMessageFormatDifference, markSkippedAsIncompatible } from './messageFormat.ts';
import { gradeSpecTests, type IncompatibleMessagesRetest, passesSpecCase } from './specTests/gradeSpecTests.ts';
import { TESTED_NODE } from './specTests/specSetup.ts';
import {
  isSpecTest,
  courseParts,
  type LabTestId,
  labTestsByPart,
  longRunningTests,
  type GraderTestId,
  coursePartSpecTests,
} from './testList.ts';
import type {
  TestFailureSeverity,
  CodeGradeResult,
  GradeRequest,
  TestExpectationMismatch,
  TestFailureDetail,
  TestVerdict,
} from './testVerdict.ts';

/**
 * Tells the grader what it needs to know about user code beyond its behaviour. JavaScript source, external programs and homework
 * submissions each have their own implementation.
 */
export interface UserCodeInspector {
  takesSnapshots(source: string): boolean;
  /** Returns whether the code persists fields of its own, which the prepared disks of spec tests lack. */
  keepsMore?(source: string): boolean;
  /** Runs a regression test's scenario, and describes its first failed step. The editor's regression tests have no assertions. */
  checkScenarioSteps?(scenario: ScenarioDocument, code: ClusterUserCode): { problem: string; run: Run; event: EventId } | null;
  /** Set if the code is an external program. */
  readonly traits?: ExternalProgramTraits;
  /** Returns whether an external program has exited so often that the long tests should wait for a fix. */
  keepsExiting?(): boolean;
  /** Creates the means to trace the code and blame a line, for one grading. Null if that is impossible, as for an external program. */
  readonly lens: (() => LineBlameTools) | null;
}

/** Fields that a prepared disk either has, or that correctly start out empty. */
const PREPARED_FIELDS = [
  'currentTerm',
  'votedFor',
  'log',
  'snapshot',
  'commitIndex',
  'lastApplied',
  'role',
  'leaderId',
  'nextIndex',
  'matchIndex',
];

/** Inspects user code by loading it as JavaScript or TypeScript on this thread. */
export const javaScriptInspector: UserCodeInspector = {
  takesSnapshots: (source) => checkUserCode(source).snapshots,
  keepsMore: (source) =>
    checkUserCode(source).runs && loadUserRaftCached(source).persistentFields.some((field) => !PREPARED_FIELDS.includes(field)),
  lens: createLineBlameContext,
};

/** The fuzzer's budget, in events: about a second on one core, plus half a second to find a shorter counterexample. */
const FUZZ_BUDGET = { events: 70_000, polish: 50_000 };

/** Locating a mistake takes longer than all spec tests, and users fix the first failures first. */
const MAX_INVESTIGATED_FAILURES = 2;

/** These lab tests take as long as all the others together, so they run last. */
const SLOW_LAB_TESTS: readonly LabTestId[] = ['Figure8', 'UnreliableAgree', 'Figure8Unreliable', 'ReliableChurn', 'UnreliableChurn'];

function severityOfFailure(found: FailureKind): TestFailureSeverity {
  if (found.kind === 'violated') return severityOfViolation(found.violation);
  if (found.kind === 'misled' && found.told === 'ok' && found.times === 0) return 'losesData';
  return found.kind === 'misled' || found.kind === 'wrongResult' ? 'unsafe' : 'noProgress';
}

function fuzzFinding(found: FailureKind, run: Run, event: EventId): TestFailureDetail {
  const node = found.kind === 'stopped' ? found.node : found.kind === 'violated' ? (found.violation.nodes[0] ?? null) : null;
  return { mismatch: { kind: 'hunted', found }, scene: 0, harm: severityOfFailure(found), run, event, node, line: null };
}

/** Builds a skipped verdict that has no run to display, so its finding has an empty one. */
function skippedVerdict(test: GraderTestId, mismatch: TestExpectationMismatch, code: ClusterUserCode): TestVerdict {
  const cluster = { ...emptyClusterSetup(3), code };
  const run: Run = { version: RUN_VERSION, seed: 1, cluster, network: defaultNetworkSettings, disk: defaultDiskSettings, commands: [] };
  return { test, status: 'skipped', finding: { mismatch, scene: 0, harm: 'differs', run, event: 0, node: null, line: null } };
}

/** Builds the verdict for runs that show neither a pass nor a failure. */
function inconclusiveVerdict(test: GraderTestId, evidence: FuzzRunCounts, code: ClusterUserCode): TestVerdict {
  return skippedVerdict(test, { kind: 'inconclusive', evidence }, code);
}

/** Returns whether a scenario has a step that selects messages by their type or contents. */
function readsMessages({ steps = [] }: ScenarioDocument): boolean {
  return /"(type|entries|prevLogIndex|round|offset)":/.test(JSON.stringify(steps));
}

function withBlame(finding: TestFailureDetail, blamed: BlamedCode | null): TestFailureDetail {
  if (blamed === null) return { ...finding, line: finding.mismatch.kind === 'stopped' ? (finding.mismatch.slip?.line ?? null) : null };
  const { line, by, function: name } = blamed;
  return { ...finding, line, blame: { line, by, function: name } };
}

function verdictOf(test: GraderTestId, finding: TestFailureDetail | null): TestVerdict {
  return { test, status: finding === null ? 'passed' : 'failed', finding };
}

function* gradeLabTest(test: LabTestId, subject: ProgramUnderTest): Resumable<null, TestVerdict> {
  const { cluster, finding } = yield* runLabTest(labTests[test], subject);
  if (finding?.mismatch.kind === 'unfit') return { test, status: 'skipped', finding };
  return { ...verdictOf(test, finding), finding: finding ?? cluster.remark };
}

function violationKindOf({ finding }: TestVerdict): string | null {
  return finding?.mismatch.kind === 'property' ? finding.mismatch.violation.detail.kind : null;
}

/** Returns the failed verdict with the highest severity, or null. Among real failures of equal severity it prefers the shortest run. */
function worstVerdict(verdicts: readonly TestVerdict[]): TestVerdict | null {
  return verdicts.reduce<TestVerdict | null>((worst, each) => {
    const [its, known] = [each.finding, worst?.finding ?? null];
    if (each.status !== 'failed' || its === null) return worst;
    const isShorter = its.harm === known?.harm && its.harm !== 'differs' && its.event < known.event;
    return known === null || isMoreSevere(its.harm, known.harm) || isShorter ? each : worst;
  }, null);
}

class CodeGrader {
  readonly verdicts: TestVerdict[] = [];
  randomRuns = 0;
  cleanRuns = 0;
  #checkedRuns = 0;
  readonly #subject: ProgramUnderTest;
  readonly #code: ClusterUserCode;
  readonly #inspector: UserCodeInspector;
  readonly #lens: LineBlameTools | undefined;
  readonly #takesSnapshots: boolean;
  readonly #seed: number | undefined;
  readonly #programs = new Map<string, ProgramUnderTest>();
  #format: IncompatibleMessagesRetest | null | undefined;

  constructor({ code: { text, nodes }, seed }: GradeRequest, inspector: UserCodeInspector) {
    this.#seed = seed;
    this.#code = nodes === undefined ? { text } : { text, nodes: [TESTED_NODE] };
    this.#inspector = inspector;
    this.#subject = this.#compile(this.#code);
    this.#lens = inspector.lens?.();
    this.#takesSnapshots = inspector.takesSnapshots(text);
  }

  /** Adds the line to blame to a verdict, records the verdict, and yields it. `isFixedBy` repeats the test with other code. */
  *#record(
    verdict: TestVerdict,
    isFixedBy: FailureToLocate['isFixedBy'] = null,
    stalledSince: EventId | null = null,
  ): Resumable<TestVerdict | null, void> {
    // A harmless violation shows up in many runs, so only the first test reports it as a remark.
    const violationKind = verdict.status === 'passed' ? violationKindOf(verdict) : null;
    let finding = violationKind !== null && this.verdicts.some((each) => violationKindOf(each) === violationKind) ? null : verdict.finding;
    if (finding !== null && finding.blame === undefined)
      finding = withBlame(finding, yield* this.#locate(verdict, finding, isFixedBy, stalledSince));
    const recorded = { ...verdict, finding };
    this.verdicts.push(recorded);
    yield recorded;
  }

  *#locate(
    { test, status }: TestVerdict,
    { mismatch, run, event, broke }: TestFailureDetail,
    isFixedBy: FailureToLocate['isFixedBy'],
    stalledSince: EventId | null,
  ): Resumable<null, BlamedCode | null> {
    if (this.#lens === undefined || status === 'waiting' || status === 'skipped') return null;
    // The fuzzer has already tried to locate its counterexample, and a limit of the lab is exceeded by the whole design.
    if (test === 'randomFaults' || mismatch.kind === 'overLimit') return null;
    // The mistake may be in the scenario.
    if (mismatch.kind === 'scenarioStep') return null;
    const slip = mismatch.kind === 'stopped' ? mismatch.slip : null;
    const failed = this.verdicts.filter((each) => each.status === 'failed');
    // A long run can't be repeated to confirm a suspicion, so a failed spec test is better evidence.
    if (isFixedBy === null && failed.some((each) => isSpecTest(each.test))) return null;
    const isMinor = status === 'passed' || failed.length >= MAX_INVESTIGATED_FAILURES;
    return yield* this.#lens.locate({
      run,
      event,
      violatedAt: broke?.event,
      violation: mismatch.kind === 'property' ? mismatch.violation.detail : undefined,
      stalledSince,
      slip,
      isFixedBy: status === 'failed' ? isFixedBy : null,
      isMinor,
    });
  }

  #compile(code: ClusterUserCode): ProgramUnderTest {
    const key = `${code.nodes === undefined}${code.text}`;
    const subject = this.#programs.get(key) ?? {
      code,
      program: createNodeProgram({ bugs: [], code }),
      seed: this.#seed,
      traits: this.#inspector.traits,
    };
    this.#programs.set(key, subject);
    return subject;
  }

  /** Returns how the code's messages differ from the built-in core's. Null if they don't, or if all nodes run the code. */
  #formatMismatch(): IncompatibleMessagesRetest | null {
    if (this.#code.nodes === undefined) return null;
    if (this.#format === undefined) {
      const everywhere = this.#compile({ text: this.#code.text });
      const difference = detectMessageFormatDifference(everywhere, this.#takesSnapshots);
      this.#format = difference && { difference, onAllNodes: everywhere };
    }
    return this.#format;
  }

  /**
   * Runs a long test. If it fails in a mixed cluster whose message formats differ, it is repeated with user code on all nodes,
   * and that run decides.
   */
  *#runWithFormatFallback(run: (subject: ProgramUnderTest) => Resumable<null, TestVerdict>): Resumable<null, TestVerdict> {
    const mixed = yield* run(this.#subject);
    const other = mixed.status === 'failed' ? this.#formatMismatch() : null;
    if (other === null || mixed.finding === null) return mixed;
    const own = yield* run(other.onAllNodes);
    return own.status !== 'passed'
      ? own
      : { ...mixed, status: 'skipped', finding: markSkippedAsIncompatible(mixed.finding, other.difference) };
  }

  *runSpecTests({ stages = courseParts }: GradeRequest): Resumable<TestVerdict | null, void> {
    const tests = courseParts.filter((part) => stages.includes(part)).flatMap((part) => coursePartSpecTests[part]);
    const keepsMore = this.#inspector.keepsMore?.(this.#code.text) ?? false;
    const amongOurs = (): ProgramUnderTest => this.#compile({ ...this.#code, nodes: [TESTED_NODE] });
    const cast = { subject: this.#subject, amongOurs, keepsMore, takesSnapshots: this.#takesSnapshots };
    const verdicts = yield* gradeSpecTests(tests, { ...cast, otherFormat: () => this.#formatMismatch() });
    for (const test of tests) {
      const verdict = verdicts.find((each) => each.test === test) ?? { test, status: 'skipped', finding: null };
      yield* this.#record(verdict, (code, program) =>
        passesSpecCase(test, verdict.finding?.scene ?? 0, { code, program, seed: this.#seed }),
      );
    }
  }

  *runRegressionTests({ kept = [] }: GradeRequest): Resumable<TestVerdict | null, void> {
    for (const { name, find, cannotPass = false } of kept) {
      if (this.#inspector.traits?.opaqueMessages === true && readsMessages(find.scenario)) {
        yield* this.#record({
          ...skippedVerdict('kept', { kind: 'unfit', node: TESTED_NODE, reason: 'opaqueMessages' }, this.#code),
          name,
        });
        continue;
      }
      const { harm, isUndecided, run, event, stalledSince } = replayCounterexample(find, this.#code);
      const failedStep = harm === null ? this.#inspector.checkScenarioSteps?.(find.scenario, this.#code) : null;
      if (failedStep) {
        const { problem, ...place } = failedStep;
        const mismatch = { kind: 'scenarioStep', problem } as const;
        yield* this.#record({ ...verdictOf('kept', { mismatch, scene: 0, harm: 'noProgress', ...place, node: null, line: null }), name });
        continue;
      }
      const verdict =
        harm === null && (isUndecided || cannotPass)
          ? inconclusiveVerdict('kept', { runs: 1, incomplete: 1, unreproduced: 0 }, this.#code)
          : verdictOf('kept', harm && fuzzFinding(harm, run, event));
      const isFixedBy = harm === null || this.#lens === undefined ? null : yield* createFixTest(find, this.#code, harm, stalledSince);
      yield* this.#record({ ...verdict, name }, isFixedBy, stalledSince);
    }
  }

  /** Returns a waiting verdict in place of a long test that would mostly restart the program. */
  #waitingForExit(test: GraderTestId): TestVerdict | null {
    if (this.#inspector.keepsExiting?.() !== true) return null;
    const stopped = this.verdicts.find(({ status, finding }) => status !== 'skipped' && finding?.mismatch.kind === 'stopped');
    return stopped === undefined ? null : { test, status: 'waiting', finding: stopped.finding };
  }

  *runLabTests(): Resumable<TestVerdict | null, void> {
    const tests = Object.values(labTestsByPart).flat();
    // Once the nodes have exchanged messages without end, don't run further tests: each would use up its whole event budget.
    let endless = this.verdicts.find(({ finding }) => finding?.mismatch.kind === 'endless')?.finding ?? null;
    for (const test of [...tests.filter((each) => !SLOW_LAB_TESTS.includes(each)), ...SLOW_LAB_TESTS]) {
      if (labTests[test].setup.snapshots === true && !this.#takesSnapshots) yield* this.#record({ test, status: 'skipped', finding: null });
      else if (endless !== null) yield* this.#record({ test, status: 'waiting', finding: endless });
      else {
        const verdict = this.#waitingForExit(test) ?? (yield* this.#runWithFormatFallback((subject) => gradeLabTest(test, subject)));
        if (verdict.finding?.mismatch.kind === 'endless') endless = verdict.finding;
        yield* this.#record(verdict);
      }
    }
  }

  *runDeterminismTest(): Resumable<TestVerdict | null, void> {
    yield* this.#record(this.#waitingForExit('sameAgain') ?? verdictOf('sameAgain', yield* checkDeterminism(this.#subject)));
  }

  *runFuzzTest(): Resumable<TestVerdict | null, void> {
    const verdict = this.#waitingForExit('randomFaults') ?? (yield* this.#runWithFormatFallback((subject) => this.#fuzz(subject)));
    if (verdict.status === 'passed') this.cleanRuns = this.#checkedRuns;
    yield* this.#record(verdict);
  }

  *#fuzz({ code = this.#code }: ProgramUnderTest): Resumable<null, TestVerdict> {
    const fuzzing = runFuzzer({ code }, this.#seed ?? 1, FUZZ_BUDGET, this.#lens);
    let next = fuzzing.next();
    for (; next.done !== true; next = fuzzing.next()) yield null;
    const { runs, incomplete, unreproduced, counterexample } = next.value;
    this.randomRuns = runs;
    this.#checkedRuns = runs - incomplete;
    if (counterexample === null && !isFuzzPassConclusive(next.value))
      return inconclusiveVerdict('randomFaults', { runs, incomplete, unreproduced }, code);
    const finding = counterexample && fuzzFinding(counterexample.harm, counterexample.run, counterexample.event);
    return verdictOf('randomFaults', finding && withBlame(finding, counterexample.blame));
  }
}

/**
 * Runs all requested tests on user code. Yields each verdict as soon as it is known, short tests first, and yields null in
 * between so that the caller can pause or cancel. The thread must have called `allowUserCode`.
 */
export function* gradeUserCode(request: GradeRequest, inspector = javaScriptInspector): Resumable<TestVerdict | null, CodeGradeResult> {
  const grader = new CodeGrader(request, inspector);
  yield* grader.runSpecTests(request);
  yield* grader.runRegressionTests(request);
  if (request.quick !== true && (request.stages?.includes('holdOut') ?? true)) {
    yield* grader.runDeterminismTest();
    yield* grader.runLabTests();
    yield* grader.runFuzzTest();
  }
  const place = ({ test }: TestVerdict): number => (test === 'kept' ? longRunningTests.length : longRunningTests.indexOf(test));
  const verdicts = grader.verdicts.toSorted((a, b) => place(a) - place(b));
  return { verdicts, worst: worstVerdict(verdicts), randomRuns: grader.randomRuns, cleanRuns: grader.cleanRuns };
}
