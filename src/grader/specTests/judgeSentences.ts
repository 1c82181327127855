/**
 * Plays the tests of one sentence, and decides which of them are to blame. One wrong line upsets many runs, and only the
 * test of the rule that it breaks should turn red: the others wait for it.
 */
import type { Pieces } from '../../base/pieces.ts';
import type { OwnEntry } from '../../userCode/ownEntries.ts';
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

export interface OtherFormat {
  readonly difference: FormatDifference;
  /** The same code on all nodes. */
  readonly everywhere: JudgedProgram;
}

/** `amongOurs`: the same code on S2 alone. It may be what is judged. */
export interface SentenceCast {
  readonly judged: JudgedProgram;
  readonly amongOurs: () => JudgedProgram;
  /** Null unless the code is judged among our nodes, and its messages differ from theirs. */
  readonly otherFormat: () => OtherFormat | null;
  /** The code keeps more on disk than Figure 2 does. A prepared disk lacks that, so it may be one that the code could never have written. */
  readonly keepsMore: boolean;
  /** Without snapshots, their tests aren't played and get no verdict. */
  readonly takesSnapshots: boolean;
}

/**
 * `early`: the test didn't get to its question. `elsewhere`: it failed, but S2 does right among our nodes, so another
 * node's function is wrong. `broken`: it passed, but a property broke in its run. `unsure`: see `keepsMore`.
 * `unfit`: the code does something legal that keeps the test from asking its question.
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

/** Whether one run of a test, which has failed with other code, passes with this. */
export function passesScene(test: SentenceId, scene: number, judged: JudgedProgram): boolean {
  const played = scenesOf[test][scene];
  return played !== undefined && passes(played, judged);
}

/** Whether the code can follow a leader of ours. */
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
 * A scene that goes wrong between nodes with different messages is played again with the code on all nodes, and that run
 * decides. The first run is kept if the second confirms it, or doesn't get to the question because a function is unwritten.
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

/** With what the code's own fields on disk change: with its log, with an election, or never. */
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

/** Whether the finding may come from the prepared disk alone. Two leaders or two votes never do. */
function isUnsure({ start }: SmallScene, { mismatch, broke }: TestFinding, { judged, keepsMore, otherFormat }: SentenceCast): boolean {
  if (!keepsMore || Object.keys(start).every((part) => part === 'size' || part === 'options')) return false;
  const property = (mismatch.kind === 'property' ? mismatch.violation : broke)?.property;
  if (property === 'Election Safety' || property === 'One Vote') return false;
  const follows = ownFieldsFollow(otherFormat()?.everywhere ?? judged);
  return follows === 'log' || (follows === 'term' && property === undefined);
}

/**
 * What goes wrong only because prepared entries lack the code's own fields, such as a `type` that tells commands from no-ops.
 * The same history is played twice, with entries that the code has written and with prepared ones. Null: it makes no difference.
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
    hasOwnFields = c.node(YOURS).log.entries.some(({ command, written }: OwnEntry) => command !== null && written !== undefined);
    c.restart(...c.ids);
    appliesAll(c);
  };
  if (!passes({ start: {}, play: writesThem }, judged) || !hasOwnFields) return null;
  const prepared = play({ start: { logs: [terms, terms, terms] }, play: appliesAll }, judged);
  return prepared?.is === 'remark' ? null : (prepared?.finding ?? null);
}

/** Whether the scene has gone wrong in the way that prepared entries make this code go wrong. Other mistakes still count. */
function comesFromPreparedEntries({ start }: SmallScene, { is, finding: { mismatch } }: Played, cast: SentenceCast): boolean {
  if (is === 'remark' || is === 'unfit' || start.logs?.some((log) => log.length > 0) !== true) return false;
  const isAboutData = mismatch.kind === 'applied' || (mismatch.kind === 'property' && mismatch.violation.detail.kind === 'otherEffect');
  if (!isAboutData && mismatch.kind !== 'stopped') return false;
  const fault = preparedEntryFault(cast.otherFormat()?.everywhere ?? cast.judged);
  return fault !== null && (fault.mismatch.kind === 'stopped') !== isAboutData;
}

/** Takes the blame off the code where the prepared disk may be at fault. */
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

/** A slip of the pen stops every run that comes by it. It's told once, by the first test that asks about that step. */
function tellSlipsOnce(played: Map<SentenceId, Played | null>): void {
  const told = new Set<string>();
  const errorOf = (each?: Played | null): string | null => (each?.finding.mismatch.kind === 'stopped' ? each.finding.mismatch.error : null);
  // A candidate wins and sends its first AppendEntries in one step. If it got as far as counting votes, the slip is in the sending.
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

/** Whether the test's stage is the one that teaches the property which broke. */
function isAbout(test: SentenceId, { mismatch }: TestFinding): boolean {
  return mismatch.kind === 'property' && stageOfProperty[mismatch.violation.property] === stageOfTest(test);
}

/** Without a plain failure, the first test that saw something certainly wrong fails. */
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
 * Whether a test that didn't get to its question waits for one in a stage that wasn't asked for. Those are played only to
 * find that out. Where the reason is known to be legal, later stages don't matter: their functions may be unwritten yet.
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

export function* judgeSentences(tests: readonly SentenceId[], cast: SentenceCast): Pieces<null, TestVerdict[]> {
  const played = yield* playAll(tests, cast);
  const blamed = firstToBlame(played);
  const isAnyBroken = blamed !== undefined || (yield* waitsForOtherStage(played, cast));
  return [...played].map(([test, each]): TestVerdict => {
    if (each === null || (each.is === 'broken' && test !== blamed)) return { test, status: 'passed', finding: null };
    const { is, finding } = each;
    if (is === 'failed' || test === blamed) return { test, status: 'failed', finding };
    // Where a remark is all that a test has seen, it may come from the broken rule.
    const isOnlyRemark = isAnyBroken && scenesOf[test].every((scene) => scene.is === 'remark');
    if (is === 'remark' && !isOnlyRemark) return { test, status: 'passed', finding };
    // With no rule broken, a test that can't get to its question doesn't fit this way of writing Raft.
    return { test, status: !isAnyBroken || (is === 'unfit' && blamed !== undefined) ? 'skipped' : 'waiting', finding };
  });
}
