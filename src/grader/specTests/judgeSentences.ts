/**
 * Runs the spec tests, and decides which failures to blame on the code.
 *
 * One wrong line usually breaks many tests, but only the test of the rule that it violates should fail. The others are reported
 * as waiting. Each test case is therefore classified by how it went wrong, and the worst case decides its test. For example, if a
 * voter never grants its vote, `firstGetsVote` fails, while `copiesCommands` waits because its setup can't elect a leader.
 *
 * A doubtful failure is checked with further runs. If the case passes with S2 among built-in nodes, the mistake is in a function
 * that another node ran. If it passes once all nodes use the code's message format, or if the prepared disk lacks fields that the
 * code needs, it doesn't count against the code.
 */
import type { Pieces } from '../../base/pieces.ts';
import type { UserLogEntry } from '../../userCode/ownEntries.ts';
import { type JudgedProgram, TestEnded } from '../judgedRun.ts';
import { skippedForFormat } from '../messageFormat.ts';
import { type JudgedStage, judgedStages, type SentenceId, sentencesOfStage, stageOfTest } from '../testList.ts';
import type { FormatDifference, TestFinding, TestVerdict } from '../testVerdict.ts';
import { standScenes, voteScenes } from './electionScenes.ts';
import { forgottenScenes } from './forgottenScenes.ts';
import { diskScenes, holdOutScenes, snapshotScenes } from './lastingScenes.ts';
import { copy, copyScenes, establish, repairScenes } from './logScenes.ts';
import { SmallCluster, type SmallScene, YOURS } from './smallCluster.ts';
import { commandsOf } from './smallStart.ts';

/** The test cases of every spec test, by test id. */
export const scenesOf: Readonly<Record<SentenceId, readonly SmallScene[]>> = {
  ...standScenes,
  ...voteScenes,
  ...copyScenes,
  ...repairScenes,
  ...forgottenScenes,
  ...diskScenes,
  ...snapshotScenes,
  ...holdOutScenes,
};

/** Records that user code's messages differ from the built-in core's, with the program for retesting it without built-in nodes. */
export interface OtherFormat {
  readonly difference: FormatDifference;
  /** The same user code, set to run on all nodes. */
  readonly everywhere: JudgedProgram;
}

/**
 * Everything that the spec tests need to know about the code under test. `subject` is the program being graded. `amongOurs`
 * returns the same code on S2 only, with built-in nodes around it, which may be the same program.
 */
export interface SentenceCast {
  readonly judged: JudgedProgram;
  readonly amongOurs: () => JudgedProgram;
  /** Returns null unless the code is graded among built-in nodes and its messages differ from theirs. */
  readonly otherFormat: () => OtherFormat | null;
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
const weights = ['remark', 'unfit', 'unsure', 'broken', 'early', 'elsewhere', 'failed'] as const;

interface Played {
  readonly is: (typeof weights)[number];
  readonly finding: TestFinding;
}

function play(scene: SmallScene, judged: JudgedProgram): Played | null {
  const cluster = new SmallCluster(scene, judged);
  try {
    cluster.boot();
    scene.play(cluster);
  } catch (ended) {
    if (!(ended instanceof TestEnded)) throw ended;
    const { finding } = ended;
    if (finding.mismatch.kind !== 'unfit')
      return { is: finding.isEarly === true ? 'early' : 'failed', finding: cluster.withWorstHarm(finding) };
    if (cluster.broken === null) return { is: 'unfit', finding };
  }
  const broken = cluster.brokenFinding();
  if (broken !== null) return { is: 'broken', finding: broken };
  return cluster.remark && { is: 'remark', finding: cluster.remark };
}

function passes(scene: SmallScene, judged: JudgedProgram): boolean {
  const played = play(scene, judged);
  return played === null || played.is === 'remark';
}

/**
 * Returns whether one case of a spec test passes with the given program. The grader uses it to try candidate fixes when it looks
 * for the line to blame.
 */
export function passesScene(test: SentenceId, scene: number, judged: JudgedProgram): boolean {
  const played = scenesOf[test][scene];
  return played !== undefined && passes(played, judged);
}

/** Returns whether the code works as the follower of a built-in leader. */
function followsOurs(amongOurs: JudgedProgram): boolean {
  return [...scenesOf.appliesInOrder.slice(0, 1), ...scenesOf.deletesConflicts].every((scene) => passes(scene, amongOurs));
}

function playScene(scene: SmallScene, { judged, amongOurs }: SentenceCast): Played | null {
  const isAlone = judged.code === undefined || judged.code.nodes !== undefined;
  if (scene.is === 'amongOurs' && !isAlone) {
    const played = play(scene, amongOurs());
    return played?.is === 'failed' && played.finding.mismatch.kind !== 'stopped' && followsOurs(amongOurs()) ? played : null;
  }
  const played = play(scene, judged);
  if (scene.is === 'remark' && played?.is === 'failed' && played.finding.harm === 'differs') return { ...played, is: 'remark' };
  if (played?.is !== 'failed' || isAlone) return played;
  return passes(scene, amongOurs()) ? { ...played, is: 'elsewhere' } : played;
}

/**
 * Runs a case, and if it fails in a mixed cluster whose message formats differ, repeats it with user code on all nodes. The
 * second run decides. The first result is kept if the second confirms it, or fails during setup because a function isn't written
 * yet.
 */
function playInOwnFormat(scene: SmallScene, cast: SentenceCast): Played | null {
  const mixed = playScene(scene, cast);
  if (mixed === null || mixed.is === 'remark' || mixed.is === 'unfit') return mixed;
  const other = cast.otherFormat();
  if (other === null) return mixed;
  const own = playScene(scene, { ...cast, judged: other.everywhere });
  if (own === null || own.is === 'remark') return { is: 'unfit', finding: skippedForFormat(mixed.finding, other.difference) };
  const isConfirmed = own.finding.mismatch.kind === mixed.finding.mismatch.kind && own.finding.harm === mixed.finding.harm;
  return isConfirmed || (own.is === 'early' && mixed.is === 'failed') ? mixed : own;
}

/** Probes when the code's extra persistent fields change: with its log, with an election, or never (null). */
function ownFieldsFollow(judged: JudgedProgram): 'log' | 'term' | null {
  const seen: string[] = [];
  const look = (c: SmallCluster): number => seen.push(JSON.stringify(c.seen(YOURS).disk.fields));
  const probe = (c: SmallCluster): void => {
    for (const leader of [YOURS, 'S1', YOURS]) {
      establish(c, leader);
      look(c);
      copy(c, leader, ['x'], c.othersThan(leader));
      look(c);
    }
  };
  play({ start: {}, play: probe }, judged);
  if (seen.length < 6 || seen.some((each, i) => i % 2 === 1 && each !== seen[i - 1])) return 'log';
  return new Set(seen).size > 1 ? 'term' : null;
}

/** Returns whether a finding might be caused by the prepared disk alone. Two leaders or two votes in a term never are. */
function isUnsure({ start }: SmallScene, { mismatch, broke }: TestFinding, { judged, keepsMore, otherFormat }: SentenceCast): boolean {
  if (!keepsMore || Object.keys(start).every((part) => part === 'size' || part === 'options')) return false;
  const property = (mismatch.kind === 'property' ? mismatch.violation : broke)?.property;
  if (property === 'Election Safety' || property === 'One Vote') return false;
  const follows = ownFieldsFollow(otherFormat()?.everywhere ?? judged);
  return follows === 'log' || (follows === 'term' && property === undefined);
}

/**
 * Returns the failure that occurs only because prepared entries lack the code's own fields, such as a `type` that distinguishes
 * commands from no-ops. It runs the same history twice, with entries that the code wrote and with prepared ones. Returns null if
 * that makes no difference.
 */
function preparedEntryFault(judged: JudgedProgram): TestFinding | null {
  const terms = [1, 1];
  let hasOwnFields = false;
  const appliesAll = (c: SmallCluster): void => {
    establish(c, YOURS);
    c.write(YOURS, 'x');
    c.expectAllApply(YOURS, [...commandsOf(terms), 'x']);
  };
  const writesThem = (c: SmallCluster): void => {
    establish(c, 'S1');
    copy(c, 'S1', commandsOf(terms), c.othersThan('S1'));
    hasOwnFields = c.node(YOURS).log.entries.some(({ command, written }: UserLogEntry) => command !== null && written !== undefined);
    c.restart(...c.ids);
    appliesAll(c);
  };
  if (!passes({ start: {}, play: writesThem }, judged) || !hasOwnFields) return null;
  const prepared = play({ start: { logs: [terms, terms, terms] }, play: appliesAll }, judged);
  return prepared?.is === 'remark' ? null : (prepared?.finding ?? null);
}

/** Returns whether a case failed in the same way that prepared entries make this code fail. Other kinds of failure still count. */
function comesFromPreparedEntries({ start }: SmallScene, { is, finding: { mismatch } }: Played, cast: SentenceCast): boolean {
  if (is === 'remark' || is === 'unfit' || start.logs?.some((log) => log.length > 0) !== true) return false;
  const isAboutData = mismatch.kind === 'applied' || (mismatch.kind === 'property' && mismatch.violation.detail.kind === 'otherEffect');
  if (!isAboutData && mismatch.kind !== 'stopped') return false;
  const fault = preparedEntryFault(cast.otherFormat()?.everywhere ?? cast.judged);
  return fault !== null && (fault.mismatch.kind === 'stopped') !== isAboutData;
}

/** Downgrades a result if the prepared disk, and not the code, may be at fault. */
function allowingForPreparedDisk(scene: SmallScene, played: Played, cast: SentenceCast): Played {
  if (comesFromPreparedEntries(scene, played, cast)) {
    const { broke: _broke, ...finding } = played.finding;
    return { is: 'unfit', finding: { ...finding, mismatch: { kind: 'unfit', node: YOURS, reason: 'needsOwnEntries' }, harm: 'differs' } };
  }
  return isUnsure(scene, played.finding, cast) ? { ...played, is: 'unsure' } : played;
}

function* playTest(test: SentenceId, cast: SentenceCast): Pieces<null, Played | null> {
  let worst: Played | null = null;
  for (const [scene, each] of scenesOf[test].entries()) {
    const seen = playInOwnFormat(each, cast);
    const played: Played | null = seen && allowingForPreparedDisk(each, seen, cast);
    yield null;
    if (played === null || (worst !== null && weights.indexOf(played.is) <= weights.indexOf(worst.is))) continue;
    worst = { is: played.is, finding: { ...played.finding, scene } };
    if (worst.is === 'failed' || worst.finding.mismatch.kind === 'endless') break;
  }
  return worst;
}

/**
 * Makes each runtime error fail only one test: the first that hit it outside its setup. The same error stops every run that
 * reaches its line, and those other tests wait.
 */
function tellSlipsOnce(played: Map<SentenceId, Played | null>): void {
  const told = new Set<string>();
  const errorOf = (each?: Played | null): string | null => (each?.finding.mismatch.kind === 'stopped' ? each.finding.mismatch.error : null);
  // A candidate wins and sends its first AppendEntries in the same step. If counting votes works, the error must be in the sending.
  const announces = played.get('announcesItself') ?? null;
  const sending = played.get('staysCandidate') === null && announces?.is !== 'unsure' ? errorOf(announces) : null;
  if (announces !== null && sending !== null) told.add(sending);
  for (const [test, each] of played) {
    const error = errorOf(each);
    if (each === null || error === null || each.is === 'early' || each.is === 'unsure') continue;
    played.set(test, { ...each, is: told.has(error) ? 'early' : 'failed' });
    told.add(error);
  }
  if (announces !== null && sending !== null)
    played.set('announcesItself', { is: 'failed', finding: { ...announces.finding, isEarly: false } });
}

const stageOfProperty: Readonly<Record<string, JudgedStage>> = {
  'One Vote': 'vote',
  'Log Matching': 'repair',
  'Commit Rule': 'forgotten',
  'Persist Before Send': 'disk',
};

/** Returns whether the test belongs to the part of the course that teaches the violated property. */
function isAbout(test: SentenceId, { mismatch }: TestFinding): boolean {
  return mismatch.kind === 'property' && stageOfProperty[mismatch.violation.property] === stageOfTest(test);
}

/**
 * Returns the test to blame: the first that failed outright, or else the first that saw something definitely wrong. Undefined if
 * there is none.
 */
function firstToBlame(played: Map<SentenceId, Played | null>): SentenceId | undefined {
  const first = (is: (each: Played) => boolean): SentenceId | undefined => [...played].find(([, each]) => each !== null && is(each))?.[0];
  return (
    first(({ is }) => is === 'failed') ??
    first(({ is }) => is === 'elsewhere') ??
    first(({ is, finding }) => is === 'early' && (finding.harm !== 'differs' || ['log', 'applied'].includes(finding.mismatch.kind))) ??
    [...played].find(([test, each]) => each?.is === 'broken' && isAbout(test, each.finding))?.[0] ??
    first(({ is }) => is === 'broken')
  );
}

function* playAll(tests: readonly SentenceId[], cast: SentenceCast): Pieces<null, Map<SentenceId, Played | null>> {
  const played = new Map<SentenceId, Played | null>();
  for (const test of tests) if (cast.takesSnapshots || stageOfTest(test) !== 'snapshots') played.set(test, yield* playTest(test, cast));
  tellSlipsOnce(played);
  return played;
}

/**
 * Returns whether the unfinished tests are waiting for a failure in a part of the course that wasn't requested. It runs those
 * parts only to find that out. If every unfinished test has a legal explanation, later parts are ignored, because their functions
 * may not be written yet.
 */
function* waitsForOtherStage(played: Map<SentenceId, Played | null>, cast: SentenceCast): Pieces<null, boolean> {
  const open = [...played].filter(([, each]) => each !== null && each.is !== 'remark');
  const [last] = open.at(-1) ?? [];
  if (last === undefined) return false;
  const isExplained = open.every(([, each]) => each?.is === 'unfit');
  const stages = isExplained ? judgedStages.slice(0, judgedStages.indexOf(stageOfTest(last))) : judgedStages;
  for (const stage of stages) {
    const others = sentencesOfStage[stage].filter((test) => !played.has(test));
    if (firstToBlame(yield* playAll(others, cast)) !== undefined) return true;
  }
  return false;
}

/** Runs the given spec tests and returns their verdicts. Yields after every test case, so that the caller can pause or cancel. */
export function* judgeSentences(tests: readonly SentenceId[], cast: SentenceCast): Pieces<null, TestVerdict[]> {
  const played = yield* playAll(tests, cast);
  const blamed = firstToBlame(played);
  const isAnyBroken = blamed !== undefined || (yield* waitsForOtherStage(played, cast));
  return [...played].map(([test, each]): TestVerdict => {
    if (each === null || (each.is === 'broken' && test !== blamed)) return { test, status: 'passed', finding: null };
    const { is, finding } = each;
    if (is === 'failed' || test === blamed) return { test, status: 'failed', finding };
    // A test that can only give remarks waits too, because its remark may be a side effect of the real failure.
    const isOnlyRemark = isAnyBroken && scenesOf[test].every((scene) => scene.is === 'remark');
    if (is === 'remark' && !isOnlyRemark) return { test, status: 'passed', finding };
    // If nothing has failed, a test that can't complete its setup just doesn't suit this style of Raft.
    return { test, status: !isAnyBroken || (is === 'unfit' && blamed !== undefined) ? 'skipped' : 'waiting', finding };
  });
}
