/**
 * Runs the tests of user code against the Raft specification, and decides which failures to blame on the code.
 *
 * One wrong line usually breaks many tests, but only the test of the rule that it violates should fail. The others are reported
 * as waiting for that fix. Each test case is therefore classified by how it went wrong, and the worst case decides its test. For
 * example, if a voter never grants its vote, `firstGetsVote` fails, while `copiesCommands` waits because its setup can't elect a
 * leader.
 *
 * A doubtful failure is checked with further runs. If the case passes when only node S2 runs the user's code and the rest run the
 * built-in Raft, the mistake is in a function that another node ran. If it passes once all nodes use the code's message format,
 * or if the disk contents that the test starts with lack fields that the code needs, it doesn't count against the code.
 */
import type { Resumable } from '../../base/resumable.ts';
import type { UserLogEntry } from '../../userCode/userEntries.ts';
import { type ProgramUnderTest, TestEndedSignal } from '../testRun.ts';
import { markSkippedAsIncompatible } from '../messageFormat.ts';
import { type CoursePart, courseParts, type SpecTestId, coursePartSpecTests, coursePartOfTest } from '../testList.ts';
import type { MessageFormatDifference, TestFailureDetail, TestSkipReason, TestVerdict } from '../testVerdict.ts';
import { candidateCases, voterCases } from './electionCases.ts';
import { earlierTermCases } from './earlierTermCases.ts';
import { snapshotCases } from './snapshotCases.ts';
import { persistenceCases } from './persistenceCases.ts';
import { stressCases } from './stressCases.ts';
import { replicateTo, replicationCases, establishLeader } from './replicationCases.ts';
import { logRepairCases } from './logRepairCases.ts';
import { SpecTestCluster } from './specCluster.ts';
import { TESTED_NODE, commandsForLogTerms } from './specSetup.ts';
import type { SpecTestCase } from './specTestCase.ts';

/** The test cases of every spec test, by test id. */
export const specCasesByTest: Readonly<Record<SpecTestId, readonly SpecTestCase[]>> = {
  ...candidateCases,
  ...voterCases,
  ...replicationCases,
  ...logRepairCases,
  ...earlierTermCases,
  ...persistenceCases,
  ...snapshotCases,
  ...stressCases,
};

/** Records that user code's messages differ from the built-in Raft's, with the program for retesting it without built-in nodes. */
export interface IncompatibleMessagesRetest {
  readonly difference: MessageFormatDifference;
  /** The same user code, set to run on all nodes. */
  readonly onAllNodes: ProgramUnderTest;
}

/**
 * Everything that the tests against Raft's specification need to know about the code under test. `subject` is the program being
 * graded. `amongOurs` returns the same code on S2 only, with built-in nodes around it; that may be the same program as `subject`.
 */
export interface SpecTestContext {
  readonly subject: ProgramUnderTest;
  readonly amongOurs: () => ProgramUnderTest;
  /** Returns null unless the code is graded among built-in nodes and its messages differ from theirs. */
  readonly otherFormat: () => IncompatibleMessagesRetest | null;
  /**
   * True if the code persists more fields than Figure 2. A prepared disk lacks them, so it may be in a state that the code could
   * never have written.
   */
  readonly keepsMore: boolean;
  /** If false, the snapshot tests aren't run and get no verdict. */
  readonly takesSnapshots: boolean;
}

/**
 * The ways in which a test case can fall short of a clean pass, from least to most conclusive:
 * - `remark`: it passed, with a harmless deviation from the paper.
 * - `unfit`: a legal design choice makes the case inapplicable.
 * - `unsure`: it failed, perhaps only because of the prepared disk (see `keepsMore`).
 * - `broken`: it passed, but an invariant was violated during its run.
 * - `early`: it failed during setup.
 * - `elsewhere`: it failed, but passes with S2 among built-in nodes, so the mistake is in a function that another node ran.
 * - `failed`: its own assertion failed.
 */
const resultKinds = ['remark', 'unfit', 'unsure', 'broken', 'early', 'elsewhere', 'failed'] as const;

interface CaseResult {
  readonly is: (typeof resultKinds)[number];
  readonly finding: TestFailureDetail;
  /** On a test's result: its first case that couldn't be judged. It decides the test if a violation is blamed on another one. */
  readonly unjudged?: CaseResult | undefined;
  /** On a `broken` result: the reason for which the case would have been skipped otherwise. */
  readonly unfit?: TestFailureDetail | undefined;
  /** On a `broken` result: the remark that it gets if the violation is blamed on another test. */
  readonly remark?: TestFailureDetail | undefined;
}

/** Returns whether a case's deviation is one that only costs time or messages, so that a violation in its run has another cause. */
function isOnlySlower({ is }: SpecTestCase, { mismatch, harm, isEarly }: TestFailureDetail): boolean {
  return is === 'remark' && harm === 'differs' && isEarly !== true && ['timer', 'unsent', 'resent', 'vote', 'term'].includes(mismatch.kind);
}

function isHiddenFromTest({ mismatch }: TestFailureDetail): boolean {
  return mismatch.kind === 'unfit' && (mismatch.reason === 'opaqueMessages' || mismatch.reason === 'ownTimers');
}

/** The numbers of extra commands with which a case is repeated until the code takes and sends a snapshot. */
const LOG_PADDINGS = [16, 128];

function skipFindingOf(played: CaseResult | null): TestFailureDetail | undefined {
  return played?.is === 'unfit' ? played.finding : played?.unfit;
}

function lacksSnapshot(played: CaseResult | null): boolean {
  const mismatch = skipFindingOf(played)?.mismatch;
  return mismatch?.kind === 'unfit' && (mismatch.reason === 'postponesSnapshots' || mismatch.reason === 'sendsNoSnapshot');
}

function runCase(scene: SpecTestCase, subject: ProgramUnderTest): CaseResult | null {
  const played = runCaseOnce(scene, subject, 0);
  for (const padding of lacksSnapshot(played) ? LOG_PADDINGS : []) {
    const padded = runCaseOnce(scene, subject, padding);
    // The event limit is meant for short logs.
    if (padded?.finding.mismatch.kind === 'endless') break;
    if (lacksSnapshot(padded)) continue;
    if (played?.is !== 'broken' || padded?.is === 'failed') return padded;
    return padded?.is === 'early' ? played : { ...played, unfit: skipFindingOf(padded) };
  }
  return played;
}

function runCaseOnce(scene: SpecTestCase, subject: ProgramUnderTest, padding: number): CaseResult | null {
  const cluster = new SpecTestCluster(scene, subject, padding);
  let unfit: TestFailureDetail | undefined;
  let remark: TestFailureDetail | undefined;
  try {
    cluster.boot();
    scene.play(cluster);
  } catch (ended) {
    if (!(ended instanceof TestEndedSignal)) throw ended;
    const { finding } = ended;
    if (isOnlySlower(scene, finding)) remark = finding;
    else if (finding.mismatch.kind !== 'unfit')
      return { is: finding.isEarly === true ? 'early' : 'failed', finding: cluster.withWorstSeverity(finding) };
    else if (cluster.worstViolation === null || isHiddenFromTest(finding)) return { is: 'unfit', finding };
    else unfit = finding;
  }
  const broken = cluster.violationFinding();
  if (broken !== null) return { is: 'broken', finding: broken, unfit, remark };
  const deviation = remark ?? cluster.remark;
  return deviation && { is: 'remark', finding: deviation };
}

function passes(scene: SpecTestCase, subject: ProgramUnderTest): boolean {
  const played = runCase(scene, subject);
  return played === null || played.is === 'remark';
}

/**
 * Returns whether one case of a spec test passes with the given program. The grader uses it to try candidate fixes when it looks
 * for the line to blame.
 */
export function passesSpecCase(test: SpecTestId, scene: number, subject: ProgramUnderTest): boolean {
  const played = specCasesByTest[test][scene];
  return played !== undefined && passes(played, subject);
}

/** Returns whether a case ran to its end with all of its own assertions met, even if an invariant was violated. */
function isCompleted(played: CaseResult | null): boolean {
  return played === null || played.is === 'remark' || (played.is === 'broken' && played.unfit === undefined);
}

function skipCase(subject: ProgramUnderTest, reason: TestSkipReason): CaseResult | null {
  return runCase({ setup: {}, play: (c) => c.skipTest(TESTED_NODE, reason) }, subject);
}

/** The cases that show whether the code understands a built-in leader's entries and leaderCommit. */
const followerCases = specCasesByTest.appliesInOrder.slice(0, 1);

/**
 * Runs an `amongOurs` case for code that is graded on all nodes. Neither a pass nor a failure counts unless the code can follow
 * a built-in leader. The case is then skipped, if none of its substitutes completes.
 */
function classifyWithBuiltInLeader(scene: SpecTestCase, { subject, amongOurs }: SpecTestContext): CaseResult | null {
  const mixed = amongOurs();
  const played = runCase(scene, mixed);
  if (isCompleted(played) && followerCases.every((each) => isCompleted(runCase(each, mixed)))) return null;
  const isWrong = played?.is === 'failed' && played.finding.mismatch.kind !== 'stopped';
  if (isWrong && [...followerCases, ...specCasesByTest.deletesConflicts].every((each) => passes(each, mixed))) return played;
  return scene.substitutes?.some((each) => isCompleted(runCase(each, subject))) === true ? null : skipCase(subject, 'needsBuiltInLeader');
}

function classifyCase(scene: SpecTestCase, context: SpecTestContext): CaseResult | null {
  const { subject, amongOurs } = context;
  const isAlone = subject.code === undefined || subject.code.nodes !== undefined;
  // Built-in nodes can't read opaque messages.
  const isOpaque = subject.traits?.opaqueMessages === true;
  if (scene.is === 'amongOurs' && isOpaque) return skipCase(subject, 'opaqueMessages');
  if (scene.is === 'amongOurs' && !isAlone) return classifyWithBuiltInLeader(scene, context);
  const played = runCase(scene, subject);
  if (scene.is === 'remark' && played?.is === 'failed' && played.finding.harm === 'differs') return { ...played, is: 'remark' };
  if (played === null || isAlone || isOpaque) return played;
  const { mismatch } = played.finding;
  // Built-in nodes do send refusals. Mishandling one is no failure, since the code's own nodes send none.
  if (mismatch.kind === 'unfit' && mismatch.reason === 'sendsNoRefusal' && passes(scene, amongOurs())) return null;
  if (played.is !== 'failed') return played;
  return passes(scene, amongOurs()) ? { ...played, is: 'elsewhere' } : played;
}

/**
 * Runs a case, and if it fails in a mixed cluster whose message formats differ, repeats it with user code on all nodes. The
 * second run decides. The first result is kept if the second confirms it, or fails during setup because a function isn't written
 * yet.
 */
function runWithFormatFallback(scene: SpecTestCase, context: SpecTestContext): CaseResult | null {
  const mixed = classifyCase(scene, context);
  if (mixed === null || mixed.is === 'remark' || mixed.is === 'unfit') return mixed;
  const other = context.otherFormat();
  if (other === null) return mixed;
  const uniform = classifyCase(scene, { ...context, subject: other.onAllNodes });
  if (uniform === null || uniform.is === 'remark')
    return { is: 'unfit', finding: markSkippedAsIncompatible(mixed.finding, other.difference) };
  const isConfirmed = uniform.finding.mismatch.kind === mixed.finding.mismatch.kind && uniform.finding.harm === mixed.finding.harm;
  return isConfirmed || (uniform.is === 'early' && mixed.is === 'failed') ? mixed : uniform;
}

/** Probes when the code's extra persistent fields change: with its log, with an election, or never (null). */
function probeExtraFields(subject: ProgramUnderTest): 'log' | 'term' | null {
  const seen: string[] = [];
  const look = (c: SpecTestCluster): number => seen.push(JSON.stringify(c.observe(TESTED_NODE).disk.fields));
  const probe = (c: SpecTestCluster): void => {
    for (const leader of [TESTED_NODE, 'S1', TESTED_NODE]) {
      establishLeader(c, leader);
      look(c);
      replicateTo(c, leader, ['x'], c.othersThan(leader));
      look(c);
    }
  };
  runCase({ setup: {}, play: probe }, subject);
  if (seen.length < 6 || seen.some((each, i) => i % 2 === 1 && each !== seen[i - 1])) return 'log';
  return new Set(seen).size > 1 ? 'term' : null;
}

/** Returns whether a finding might be caused by the prepared disk alone. Two leaders or two votes in a term never are. */
function mayComeFromPreparedDisk(
  { setup }: SpecTestCase,
  { mismatch, broke }: TestFailureDetail,
  { subject, keepsMore, otherFormat }: SpecTestContext,
): boolean {
  if (!keepsMore || Object.keys(setup).every((part) => part === 'size' || part === 'options')) return false;
  const property = (mismatch.kind === 'property' ? mismatch.violation : broke)?.property;
  if (property === 'Election Safety' || property === 'One Vote') return false;
  const follows = probeExtraFields(otherFormat()?.onAllNodes ?? subject);
  return follows === 'log' || (follows === 'term' && property === undefined);
}

/**
 * Returns the failure that occurs only because prepared entries lack the code's own fields, such as a `type` that distinguishes
 * commands from no-ops. It runs the same history twice, with entries that the code wrote and with prepared ones. Returns null if
 * that makes no difference.
 */
function findPreparedEntryFailure(subject: ProgramUnderTest): TestFailureDetail | null {
  const terms = [1, 1];
  let hasExtraFields = false;
  const appliesAll = (c: SpecTestCluster): void => {
    establishLeader(c, TESTED_NODE);
    c.write(TESTED_NODE, 'x');
    c.expectAllApply(TESTED_NODE, [...commandsForLogTerms(terms), 'x']);
  };
  const writesThem = (c: SpecTestCluster): void => {
    establishLeader(c, 'S1');
    replicateTo(c, 'S1', commandsForLogTerms(terms), c.othersThan('S1'));
    hasExtraFields = c
      .node(TESTED_NODE)
      .log.entries.some(({ command, written }: UserLogEntry) => command !== null && written !== undefined);
    c.restart(...c.ids);
    appliesAll(c);
  };
  if (!passes({ setup: {}, play: writesThem }, subject) || !hasExtraFields) return null;
  const prepared = runCase({ setup: { logs: [terms, terms, terms] }, play: appliesAll }, subject);
  return prepared?.is === 'remark' ? null : (prepared?.finding ?? null);
}

/** Returns whether a case failed in the same way that prepared entries make this code fail. Other kinds of failure still count. */
function isCausedByPreparedEntries({ setup }: SpecTestCase, { is, finding: { mismatch } }: CaseResult, context: SpecTestContext): boolean {
  if (is === 'remark' || is === 'unfit' || setup.logs?.some((log) => log.length > 0) !== true) return false;
  const isAboutData = mismatch.kind === 'applied' || (mismatch.kind === 'property' && mismatch.violation.detail.kind === 'otherEffect');
  if (!isAboutData && mismatch.kind !== 'stopped') return false;
  const fault = findPreparedEntryFailure(context.otherFormat()?.onAllNodes ?? context.subject);
  return fault !== null && (fault.mismatch.kind === 'stopped') !== isAboutData;
}

/** Downgrades a result if the prepared disk, and not the code, may be at fault. */
function allowForPreparedDisk(scene: SpecTestCase, played: CaseResult, context: SpecTestContext): CaseResult {
  // A missing message is harmless whatever its cause, so that remark must not cost the pass.
  if (played.is === 'remark' && played.finding.mismatch.kind === 'unsent') return played;
  if (isCausedByPreparedEntries(scene, played, context)) {
    const { broke: _broke, ...finding } = played.finding;
    return {
      is: 'unfit',
      finding: { ...finding, mismatch: { kind: 'unfit', node: TESTED_NODE, reason: 'needsOwnEntries' }, harm: 'differs' },
    };
  }
  return mayComeFromPreparedDisk(scene, played.finding, context) ? { ...played, is: 'unsure' } : played;
}

function* runSpecTest(test: SpecTestId, context: SpecTestContext): Resumable<null, CaseResult | null> {
  let worst: CaseResult | null = null;
  let unjudged: CaseResult | undefined;
  let remark: TestFailureDetail | undefined;
  for (const [scene, each] of specCasesByTest[test].entries()) {
    const seen = runWithFormatFallback(each, context);
    const played: CaseResult | null = seen && allowForPreparedDisk(each, seen, context);
    yield null;
    const skipped = skipFindingOf(played);
    if (skipped !== undefined) unjudged ??= { is: 'unfit', finding: { ...skipped, scene } };
    if (played?.is === 'unsure') unjudged ??= { is: 'unsure', finding: { ...played.finding, scene } };
    if (played?.remark !== undefined) remark ??= { ...played.remark, scene };
    if (played === null || (worst !== null && resultKinds.indexOf(played.is) <= resultKinds.indexOf(worst.is))) continue;
    worst = { is: played.is, finding: { ...played.finding, scene } };
    if (worst.is === 'failed' || worst.finding.mismatch.kind === 'endless') break;
  }
  return worst && { ...worst, unjudged, remark };
}

/**
 * Makes each runtime error fail only one test: the first that hit it outside its setup. The same error stops every run that
 * reaches its line, and those other tests wait.
 */
function reportErrorsOnce(played: Map<SpecTestId, CaseResult | null>): void {
  const reportedErrors = new Set<string>();
  const errorOf = (each?: CaseResult | null): string | null =>
    each?.finding.mismatch.kind === 'stopped' ? each.finding.mismatch.error : null;
  // A candidate wins and sends its first AppendEntries in the same step. If counting votes works, the error must be in the sending.
  const announces = played.get('announcesItself') ?? null;
  const sending = played.get('staysCandidate') === null && announces?.is !== 'unsure' ? errorOf(announces) : null;
  if (announces !== null && sending !== null) reportedErrors.add(sending);
  for (const [test, each] of played) {
    const error = errorOf(each);
    if (each === null || error === null || each.is === 'early' || each.is === 'unsure') continue;
    played.set(test, { ...each, is: reportedErrors.has(error) ? 'early' : 'failed' });
    reportedErrors.add(error);
  }
  if (announces !== null && sending !== null)
    played.set('announcesItself', { is: 'failed', finding: { ...announces.finding, isEarly: false } });
}

const partByProperty: Readonly<Record<string, CoursePart>> = {
  'One Vote': 'vote',
  'Log Matching': 'repair',
  'Commit Rule': 'forgotten',
  'Persist Before Send': 'disk',
};

/** Returns whether the test belongs to the part of the course that teaches the violated property. */
function teachesViolatedProperty(test: SpecTestId, { mismatch }: TestFailureDetail): boolean {
  return mismatch.kind === 'property' && partByProperty[mismatch.violation.property] === coursePartOfTest(test);
}

/**
 * Returns the test to blame: the first that failed outright, or else the first that saw something definitely wrong. Undefined if
 * there is none.
 */
function findTestToBlame(played: Map<SpecTestId, CaseResult | null>): SpecTestId | undefined {
  const first = (is: (each: CaseResult) => boolean): SpecTestId | undefined =>
    [...played].find(([, each]) => each !== null && is(each))?.[0];
  return (
    first(({ is }) => is === 'failed') ??
    first(({ is }) => is === 'elsewhere') ??
    first(({ is, finding }) => is === 'early' && (finding.harm !== 'differs' || ['log', 'applied'].includes(finding.mismatch.kind))) ??
    [...played].find(([test, each]) => each?.is === 'broken' && teachesViolatedProperty(test, each.finding))?.[0] ??
    first(({ is }) => is === 'broken')
  );
}

function* runSpecTests(tests: readonly SpecTestId[], context: SpecTestContext): Resumable<null, Map<SpecTestId, CaseResult | null>> {
  const played = new Map<SpecTestId, CaseResult | null>();
  for (const test of tests)
    if (context.takesSnapshots || coursePartOfTest(test) !== 'snapshots') played.set(test, yield* runSpecTest(test, context));
  reportErrorsOnce(played);
  return played;
}

/**
 * Returns whether the unfinished tests are waiting for a failure in a part of the course that wasn't requested. It runs those
 * parts only to find that out. If every unfinished test has a legal explanation, later parts are ignored, because their functions
 * may not be written yet.
 */
function* waitsForOtherPart(played: Map<SpecTestId, CaseResult | null>, context: SpecTestContext): Resumable<null, boolean> {
  const open = [...played].filter(([, each]) => each !== null && each.is !== 'remark');
  const [last] = open.at(-1) ?? [];
  if (last === undefined) return false;
  const isExplained = open.every(([, each]) => each?.is === 'unfit');
  const parts = isExplained ? courseParts.slice(0, courseParts.indexOf(coursePartOfTest(last))) : courseParts;
  for (const part of parts) {
    const others = coursePartSpecTests[part].filter((test) => !played.has(test));
    if (findTestToBlame(yield* runSpecTests(others, context)) !== undefined) return true;
  }
  return false;
}

function resultsOfPart(played: Map<SpecTestId, CaseResult | null>, part: CoursePart): Map<SpecTestId, CaseResult | null> {
  return new Map([...played].filter(([test]) => coursePartOfTest(test) === part));
}

/**
 * Returns the result of a test whose run has a violation that is blamed on another test. The test doesn't pass if it would be
 * blamed when its part is graded alone. Otherwise a part could pass or fail depending on which others are graded with it.
 */
function resultWithoutBlame(test: SpecTestId, broken: CaseResult, part: Map<SpecTestId, CaseResult | null>): CaseResult | null {
  if (broken.unjudged !== undefined) return broken.unjudged;
  if (findTestToBlame(part) === test) return broken;
  return broken.remark === undefined ? null : { is: 'remark', finding: broken.remark };
}

/**
 * Runs the given tests of user code against statements of the Raft specification, and returns their verdicts. Yields after every
 * test case, so that the caller can pause or cancel.
 */
export function* gradeSpecTests(tests: readonly SpecTestId[], context: SpecTestContext): Resumable<null, TestVerdict[]> {
  const played = yield* runSpecTests(tests, context);
  const blamed = findTestToBlame(played);
  const isAnyBroken = blamed !== undefined || (yield* waitsForOtherPart(played, context));
  return [...played].map(([test, worst]): TestVerdict => {
    const part = resultsOfPart(played, coursePartOfTest(test));
    const each = worst?.is === 'broken' && test !== blamed ? resultWithoutBlame(test, worst, part) : worst;
    if (each === null) return { test, status: 'passed', finding: null };
    const { is, finding } = each;
    if (is === 'failed' || test === blamed) return { test, status: 'failed', finding };
    // A test that can only give remarks waits if the failure shows in its own part, because its remark may be a side effect.
    const isPartAffected =
      isAnyBroken && [...part.values()].some((other) => other !== null && other.is !== 'remark' && other.is !== 'unfit');
    const mayBeSideEffect = isPartAffected && specCasesByTest[test].every((scene) => scene.is === 'remark');
    if (is === 'remark' && !mayBeSideEffect) return { test, status: 'passed', finding };
    // If nothing has failed, a test that can't complete its setup just doesn't suit this style of Raft.
    return { test, status: !isAnyBroken || (is === 'unfit' && blamed !== undefined) ? 'skipped' : 'waiting', finding };
  });
}
