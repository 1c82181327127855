/**
 * Builds the starter source for each step of the course. It is always a complete Raft: the reference, with the learner's
 * functions from the steps already passed, and with a stub or a planted bug where the step's work is.
 */
import { assertDefined } from '../../base/assert.ts';
import { MANUAL_SAVE_RAFT_SOURCE, MANUAL_SAVE_SNAPSHOT_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import type { CoursePart } from '../testList.ts';
import { type CourseStep, courseSteps, findCourseStep, homeworkStepsOfCoursePart, offsetsStep, stepsOfCoursePart } from './courseSteps.ts';
import {
  type DeclarationsByName,
  findDeclarationRanges,
  splitDeclarations,
  replaceDeclarations,
  filterDeclarations,
  stripCommentsAndSpace,
} from './declarations.ts';
import { mergeSaveCalls } from './saveCalls.ts';

/** The code (top-level declarations) that the learner wrote in each step of the "Write Raft" course that they have passed, by step id. */
export type LearnerCodeByStep = Readonly<Record<string, DeclarationsByName | undefined>>;

/**
 * The hints that fill each stub. They give the shape of the messages, which the paper leaves open but the built-in nodes must
 * understand.
 */
const stubBodies: Readonly<Record<string, string>> = {
  onElectionTimeout: `// Ask with node.send(peer, { type: 'RequestVote', term, lastLogIndex, lastLogTerm }).`,
  onRequestVoteReply: `// Keep the voters in node.votes, then call becomeLeaderIfElected(node).`,
  isMajority: `// node.peers has all nodes but me.`,
  onRequestVote: `const { from, term, lastLogIndex, lastLogTerm } = message;
// Answer with node.send(from, { type: 'RequestVoteReply',
//   term: node.currentTerm, voteGranted }).`,
  onMessage: `// The message's own handler runs after this.`,
  onCommand: `// An entry is { term, command }. onHeartbeatTimeout(node) sends to all peers.`,
  sendEntries: `// Send { type: 'AppendEntries', term, prevLogIndex, prevLogTerm, entries,
// leaderCommit }. The peer's next entry is node.nextIndex[peer].`,
  onAppendEntries: `const { from, term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
// Answer with { type: 'AppendEntriesReply', term, success, matchIndex }.
// commit(node, index) commits and applies the entries up to index.`,
  commit: `// node.apply(command) applies one entry. node.lastApplied counts them.`,
  onAppendEntriesReply: `// sendEntries(node, from) tries again. advanceCommitIndex(node) counts copies.`,
  advanceCommitIndex: `// node.matchIndex says what each peer has. commit(node, index) commits.`,
  onSnapshot: `const { lastIncludedIndex, lastIncludedTerm } = snapshot;
// Keep it in node.snapshot. node.log[0] stands for its last entry.`,
  onInstallSnapshot: `const { from, term, lastIncludedIndex, lastIncludedTerm, data } = message;
// Answer with { type: 'InstallSnapshotReply', term, installed, lastIncludedIndex }.
// onSnapshot shortens the log, and node.restore(snapshot) replaces my data.`,
};

/** The bugs planted in the reference functions, by step id, as search-and-replace pairs. */
const plantedBugs: Readonly<Record<string, readonly (readonly [was: RegExp, is: string])[]>> = {
  repair: [
    [/ The five steps are from Figure 2\./, ''],
    [/\/\/ 1\. /, '// '],
    [
      / {2}\/\/ 2\. [\s\S]*(?= {2}reply\(\{ success: true)/,
      `  if (prevLogIndex >= node.log.length) return reply({ success: false });
  entries.forEach((entry, i) => {
    node.log[prevLogIndex + 1 + i] = entry;
  });
  const matchIndex = node.log.length - 1;
  commit(node, Math.min(leaderCommit, matchIndex));
`,
    ],
  ],
  forgotten: [
    [/An entry from my own term is committed once a majority has it\. §5\.4\.2/, 'An entry is committed once a majority has it. §5.3'],
    [/ {4}const isOfMyTerm.*\n/, ''],
    [/isOfMyTerm && /, ''],
  ],
  'hold-out': [
    [
      / {2}for \(let index[\s\S]*\n {2}\}/,
      `  const copies = [node.log.length - 1, ...Object.values(node.matchIndex)].sort();
  const index = copies[Math.floor((copies.length - 1) / 2)]; // A majority has this.
  if (node.log[index].term === node.currentTerm) commit(node, index);`,
    ],
  ],
};

/** The bug for the stress tests is written for a log that starts at entry 1. These pairs adapt it to snapshots. */
const plantedBugWithSnapshots = [
  [/\[node\.log\.length - 1,/, '[lastIndex(node),'],
  [/node\.log\[index\]\./, 'entryAt(node, index)?.'],
] as const;

/** The optional features that a Raft gains during the course. */
interface RaftFeatures {
  readonly savesByHand: boolean;
  readonly snapshots: boolean;
}

/** Returns the source of the reference Raft that has the given features. */
export function referenceSource({ savesByHand, snapshots }: RaftFeatures): string {
  if (snapshots) return savesByHand ? MANUAL_SAVE_SNAPSHOT_RAFT_SOURCE : SNAPSHOT_RAFT_SOURCE;
  return savesByHand ? MANUAL_SAVE_RAFT_SOURCE : WHOLE_RAFT;
}

const featuresOfPart = (part: CoursePart): RaftFeatures => ({ savesByHand: part === 'disk', snapshots: part === 'snapshots' });

/** Returns the source of the reference Raft that passes the tests of the given part of the course "Write Raft". */
export function coursePartSolutionSource(part: CoursePart): string {
  return referenceSource(featuresOfPart(part));
}

/** Returns the reference source that a part builds on. In the part about the disk, the calls of `node.save()` are left to the learner. */
function baseSource(part: CoursePart, features = featuresOfPart(part)): string {
  const source = referenceSource(features);
  return part === 'disk' ? source.replaceAll(/^ +node\.save\(\);\n/gm, '') : source;
}

function toStub(source: string, name: string): string {
  const { from, body } = assertDefined(findDeclarationRanges(source).get(name), `the function ${name}`);
  const lines = assertDefined(stubBodies[name], `an empty body of ${name}`).replaceAll(/^/gm, '  ');
  return `${source.slice(from, assertDefined(body, `the body of ${name}`))}{\n${lines}\n  \n}`;
}

/** Returns the step's functions as stubs or with their planted bugs. */
function unsolvedFunctionsOf({ id, part, functions, startsAs }: CourseStep, features = featuresOfPart(part)): DeclarationsByName {
  const base = baseSource(part, startsAs === 'withoutSnapshots' ? { ...features, snapshots: false } : features);
  const changes = [...(plantedBugs[id] ?? []), ...(part === 'holdOut' && features.snapshots ? plantedBugWithSnapshots : [])];
  const reference = splitDeclarations(base);
  const flawed = (name: string): string => changes.reduce((source, [was, is]) => source.replace(was, is), reference[name] ?? '');
  return Object.fromEntries(functions.map((name) => [name, startsAs === 'empty' ? toStub(base, name) : flawed(name)]));
}

/** Merges the learner's declarations from `steps`. If several steps have a version of a function, the latest wins. */
function writtenIn(steps: readonly CourseStep[], written: LearnerCodeByStep): DeclarationsByName {
  return steps.reduce<DeclarationsByName>((all, { id, functions, finishedIn }) => {
    const isUnfinished = steps.some((each) => each.id === finishedIn);
    return { ...all, ...filterDeclarations(written[id] ?? {}, (name) => !isUnfinished || !functions.includes(name)) };
  }, {});
}

function stepsBefore({ id }: CourseStep): readonly CourseStep[] {
  return courseSteps.slice(
    0,
    courseSteps.findIndex((each) => each.id === id),
  );
}

/** Returns the learner's functions that still take a log index for an array position, because they haven't passed with snapshots. */
function functionsWithoutOffsets(written: LearnerCodeByStep): DeclarationsByName {
  const adapted = writtenIn(stepsOfCoursePart('snapshots'), written);
  const names: readonly string[] = offsetsStep.functions;
  return filterDeclarations(writtenIn(stepsBefore(offsetsStep), written), (name) => names.includes(name) && !(name in adapted));
}

/**
 * Updates the functions that passed the step about offsets without an edit, so that their copies there hide no change to an earlier step.
 * @param start the starter source with which that step passed
 */
export function withUneditedOffsetsUpdated(written: LearnerCodeByStep, start: string): LearnerCodeByStep {
  const adapted = written[offsetsStep.id];
  if (adapted === undefined) return written;
  const given = splitDeclarations(start);
  const names: readonly string[] = offsetsStep.functions;
  const isUnedited = (name: string): boolean => names.includes(name) && name in adapted && adapted[name] === given[name];
  return { ...written, [offsetsStep.id]: { ...adapted, ...filterDeclarations(writtenIn(stepsBefore(offsetsStep), written), isUnedited) } };
}

/** Returns the names of unadapted functions in the source of a step that needs them adapted, because the learner skipped that work. */
export function unadaptedFunctionsIn(step: CourseStep, source: string, written: LearnerCodeByStep): string[] {
  if (step.part !== 'snapshots' || step.id === offsetsStep.id) return [];
  return Object.keys(filterDeclarations(functionsWithoutOffsets(written), (_, declaration) => source.includes(declaration)));
}

/** The stress tests include snapshots once the learner has passed a step with them, and all their functions are adapted. */
function hasSnapshots({ part }: CourseStep, written: LearnerCodeByStep): boolean {
  if (part !== 'holdOut') return part === 'snapshots';
  const hasPassed = stepsOfCoursePart('snapshots').some(({ id }) => written[id] !== undefined);
  return hasPassed && Object.keys(functionsWithoutOffsets(written)).length === 0;
}

/** Adds the field `snapshot` to a `persistentState` that the learner has changed. Code with snapshots doesn't load without it. */
function withSnapshotField(learnerCode: DeclarationsByName): DeclarationsByName {
  const state = learnerCode['persistentState'];
  if (state === undefined || /\bsnapshot\s*:/.test(state)) return learnerCode;
  const field = assertDefined(/^ {2}snapshot: .*/m.exec(SNAPSHOT_RAFT_SOURCE)?.[0], 'the field snapshot');
  return { ...learnerCode, persistentState: state.replace(/\bcurrentTerm\s*:/, (next) => `${field.trim()}\n  ${next}`) };
}

/**
 * Adds calls of `node.save()` to the steps about snapshots that the learner passed before the step about the disk, while the page
 * still saved for them. The calls are the learner's own, or the reference's for a function that the step about the disk doesn't have.
 */
function withSaveCalls(written: LearnerCodeByStep): LearnerCodeByStep {
  const savesByHand = (code: DeclarationsByName = {}): boolean => disablesAutomaticPersistence(code['savesByHand'] ?? '');
  const early = stepsOfCoursePart('snapshots').filter(({ id }) => written[id] !== undefined && !savesByHand(written[id]));
  if (early.length === 0 || !savesByHand(written['disk'])) return written;
  const diskStart = splitDeclarations(starterSourceOfStep(assertDefined(findCourseStep('disk'), 'the step'), written));
  const before = { ...splitDeclarations(SNAPSHOT_RAFT_SOURCE), ...diskStart };
  const after = { ...splitDeclarations(MANUAL_SAVE_SNAPSHOT_RAFT_SOURCE), ...diskStart, ...written['disk'] };
  const merged = early.map(({ id }) => [id, mergeSaveCallsOfEach(before, after, written[id] ?? {})] as const);
  return { ...written, ...Object.fromEntries(merged) };
}

function mergeSaveCallsOfEach(before: DeclarationsByName, after: DeclarationsByName, target: DeclarationsByName): DeclarationsByName {
  return Object.fromEntries(
    Object.entries(target).map(([name, code]) => [name, mergeSaveCalls(before[name] ?? '', after[name] ?? '', code)]),
  );
}

/** Returns the source code that a step of the programming course starts with, given what the learner wrote in earlier steps. */
export function starterSourceOfStep(step: CourseStep, written: LearnerCodeByStep): string {
  const snapshots = hasSnapshots(step, written);
  const carried = writtenIn(
    stepsBefore(step).filter(({ part }) => snapshots || part !== 'snapshots'),
    step.part === 'snapshots' || step.part === 'holdOut' ? withSaveCalls(written) : written,
  );
  const learnerCode = snapshots ? withSnapshotField(carried) : carried;
  const features = { snapshots, savesByHand: step.part === 'disk' || disablesAutomaticPersistence(learnerCode['savesByHand'] ?? '') };
  // A function that the learner has only reformatted or commented on is still ours, and would give the step away.
  const ours = splitDeclarations(referenceSource(features));
  const isOwn = (name: string, source = learnerCode[name]): boolean =>
    source !== undefined &&
    (step.startsAs === 'flawedUnlessWritten' ||
      step.startsAs === 'withoutSnapshots' ||
      stripCommentsAndSpace(source) !== stripCommentsAndSpace(ours[name] ?? ''));
  const gaps = filterDeclarations(unsolvedFunctionsOf(step, features), (name) => !isOwn(name));
  return replaceDeclarations(baseSource(step.part, features), { ...learnerCode, ...gaps });
}

/**
 * Returns the solution to a step of the course "Write Raft": the step's starter source, with the functions that the learner must
 * write replaced by their reference versions. A function that a later step finishes leaves that step's work undone.
 */
export function solutionSourceOfStep({ functions, startsAs, finishedIn = '' }: CourseStep, start: string): string {
  const given = splitDeclarations(start);
  const features = { savesByHand: disablesAutomaticPersistence(start), snapshots: 'onSnapshot' in given && 'entryAt' in given };
  const reference = referenceSource(features);
  const later = findCourseStep(finishedIn);
  // The unfinished version neither saves nor knows snapshots.
  if (later !== null && reference === WHOLE_RAFT) {
    // This step's hints already teach how far to acknowledge.
    const drafts = Object.entries(unsolvedFunctionsOf(later)).map(
      ([name, code]) => [name, code.replace('matchIndex = node.log.length - 1', 'matchIndex = prevLogIndex + entries.length')] as const,
    );
    return replaceDeclarations(start, Object.fromEntries(drafts));
  }
  // The learner may use positions in the log in more functions than the reference does.
  const needsOffsets = (name: string): boolean =>
    startsAs === 'withoutSnapshots' && /\.log(\.length|\[)/.test(stripCommentsAndSpace(given[name] ?? ''));
  return replaceDeclarations(
    start,
    filterDeclarations(splitDeclarations(reference), (name) => functions.includes(name) || needsOffsets(name)),
  );
}

/**
 * Extracts the declarations that carry over to later course steps from a learner's source that has passed a step's tests: the
 * step's functions, and anything else that the learner added or changed.
 */
export function extractLearnerDeclarations({ functions, startsAs }: CourseStep, start: string, source: string): DeclarationsByName {
  const given = splitDeclarations(start);
  const isAlways = (name: string): boolean =>
    name === 'savesByHand' || (functions.includes(name) && (startsAs !== 'flawedUnlessWritten' || functions.length === 1));
  return filterDeclarations(splitDeclarations(source), (name, declaration) => declaration !== given[name] || isAlways(name));
}

/**
 * Updates a learner's source for a course step after the step's starter code has changed, because the learner edited an earlier
 * step. Declarations that they haven't touched in this step are updated, and the rest only get new calls of `node.save()`.
 */
export function mergeUpdatedStarterCode(source: string, startBefore: string, start: string): string {
  if (source === startBefore) return start;
  const [learnerCode, before] = [splitDeclarations(source), splitDeclarations(startBefore)];
  const changed = filterDeclarations(splitDeclarations(start), (name, declaration) => declaration !== before[name]);
  const edited = filterDeclarations(learnerCode, (name, declaration) => name in changed && declaration !== before[name]);
  return replaceDeclarations(source, {
    ...filterDeclarations(changed, (name) => learnerCode[name] === before[name]),
    ...mergeSaveCallsOfEach(before, changed, edited),
  });
}

/**
 * Returns the starter source for homework on a whole part of the "Write Raft" course, with all of the part's stubs and planted
 * bugs at once. The last part asks for a complete Raft, so there every function that the course has a stub for is a stub.
 */
export function coursePartStarterSource(part: CoursePart): string {
  if (part !== 'holdOut')
    return replaceDeclarations(
      baseSource(part),
      Object.assign({}, ...homeworkStepsOfCoursePart(part).map((step) => unsolvedFunctionsOf(step))) as DeclarationsByName,
    );
  const names = Object.keys(stubBodies).filter((name) => findDeclarationRanges(WHOLE_RAFT).has(name));
  return replaceDeclarations(WHOLE_RAFT, Object.fromEntries(names.map((name) => [name, toStub(WHOLE_RAFT, name)])));
}

/**
 * Returns whether a student's source sets `savesByHand = true`. Without that line state is saved automatically, and the part of
 * the "Write Raft" course about persistence has nothing to test.
 */
export function disablesAutomaticPersistence(source: string): boolean {
  return /=\s*true\s*;?$/.test(splitDeclarations(source)['savesByHand'] ?? '');
}
