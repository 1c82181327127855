/**
 * Builds the starter source for each step of the course. It is always a complete Raft: the reference, with the learner's
 * functions from the steps already passed, and with a stub or a planted bug where the step's work is.
 */
import { assertDefined } from '../../base/assert.ts';
import { MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import type { CoursePart } from '../testList.ts';
import { type CourseStep, courseSteps, stepsOfCoursePart } from './courseSteps.ts';
import {
  type DeclarationsByName,
  findDeclarationRanges,
  splitDeclarations,
  replaceDeclarations,
  filterDeclarations,
} from './declarations.ts';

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
// Answer with node.send(from, { type: 'RequestVoteReply', term, voteGranted }).`,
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

/** Returns the source of the reference Raft that passes the tests of the given part of the course "Write Raft". */
export function coursePartSolutionSource(part: CoursePart): string {
  return part === 'snapshots' ? SNAPSHOT_RAFT_SOURCE : part === 'disk' ? MANUAL_SAVE_RAFT_SOURCE : WHOLE_RAFT;
}

/** Returns the part's reference source without its calls of `node.save()`. */
function baseSource(part: CoursePart): string {
  return coursePartSolutionSource(part).replaceAll(/^ +node\.save\(\);\n/gm, '');
}

function toStub(source: string, name: string): string {
  const { from, body } = assertDefined(findDeclarationRanges(source).get(name), `the function ${name}`);
  const lines = assertDefined(stubBodies[name], `an empty body of ${name}`).replaceAll(/^/gm, '  ');
  return `${source.slice(from, assertDefined(body, `the body of ${name}`))}{\n${lines}\n  \n}`;
}

/** Returns the step's functions as stubs or with their planted bugs. */
function unsolvedFunctionsOf({ id, part, functions, startsAs }: CourseStep): DeclarationsByName {
  const base = baseSource(part);
  const reference = splitDeclarations(base);
  const flawed = (name: string): string =>
    (plantedBugs[id] ?? []).reduce((source, [was, is]) => source.replace(was, is), reference[name] ?? '');
  return Object.fromEntries(functions.map((name) => [name, startsAs === 'empty' ? toStub(base, name) : flawed(name)]));
}

/** Returns the learner's declarations that carry over into this step. If several steps have a version of a function, the latest wins. */
function carriedOverInto(step: CourseStep, written: LearnerCodeByStep): DeclarationsByName {
  const before: readonly CourseStep[] = courseSteps.slice(
    0,
    courseSteps.findIndex(({ id }) => id === step.id),
  );
  const hasSnapshots = step.part === 'snapshots';
  const carriedOver = (steps: readonly CourseStep[]): DeclarationsByName =>
    steps.reduce<DeclarationsByName>((all, { id, functions, finishedIn }) => {
      const isUnfinished = before.some((each) => each.id === finishedIn);
      return { ...all, ...filterDeclarations(written[id] ?? {}, (name) => !isUnfinished || !functions.includes(name)) };
    }, {});
  // The snapshot source saves automatically, so it doesn't inherit from the disk part. It is also a side branch that the last
  // part doesn't build on.
  const plain = carriedOver(before.filter(({ part }) => part !== 'snapshots' && !(hasSnapshots && part === 'disk')));
  return hasSnapshots ? { ...keepSnapshotCompatible(plain), ...carriedOver(before.filter(({ part }) => part === 'snapshots')) } : plain;
}

/**
 * Keeps only the learner's declarations that still work with snapshots, where a log index is no longer an array position. It
 * drops those that touch the log or differ in the snapshot reference, and any that use a dropped helper.
 */
function keepSnapshotCompatible(learnerCode: DeclarationsByName): DeclarationsByName {
  const [plain, short] = [splitDeclarations(WHOLE_RAFT), splitDeclarations(SNAPSHOT_RAFT_SOURCE)];
  let fit = filterDeclarations(
    learnerCode,
    (name, source) => plain[name] === short[name] && !/\blog\b/.test(source.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')),
  );
  for (let count = Infinity; Object.keys(fit).length < count;) {
    const now = fit;
    const gone = Object.keys(learnerCode).filter((name) => !(name in plain) && !(name in now));
    count = Object.keys(now).length;
    fit = filterDeclarations(now, (_, source) => !source.match(/[\w$]+/g)?.some((word) => gone.includes(word)));
  }
  return fit;
}

/** Returns the source code that a step of the programming course starts with, given what the learner wrote in earlier steps. */
export function starterSourceOfStep(step: CourseStep, written: LearnerCodeByStep): string {
  const learnerCode = carriedOverInto(step, written);
  const gaps = filterDeclarations(unsolvedFunctionsOf(step), (name) => step.startsAs !== 'flawedUnlessWritten' || !(name in learnerCode));
  return replaceDeclarations(baseSource(step.part), { ...learnerCode, ...gaps });
}

/**
 * Returns the solution to a step of the course "Write Raft": the step's starter source, with the functions that the learner must
 * write replaced by their reference versions.
 */
export function solutionSourceOfStep({ part, functions }: CourseStep, start: string): string {
  const reference = splitDeclarations(coursePartSolutionSource(part));
  return replaceDeclarations(
    start,
    filterDeclarations(reference, (name) => functions.includes(name)),
  );
}

/**
 * Extracts the declarations that carry over to later course steps from a learner's source that has passed a step's tests: the
 * step's functions, and anything else that the learner added or changed.
 */
export function extractLearnerDeclarations({ functions, startsAs }: CourseStep, start: string, source: string): DeclarationsByName {
  const given = splitDeclarations(start);
  const isAlways = (name: string): boolean =>
    name === 'savesByHand' || (functions.includes(name) && (startsAs === 'empty' || functions.length === 1));
  return filterDeclarations(splitDeclarations(source), (name, declaration) => declaration !== given[name] || isAlways(name));
}

/**
 * Updates a learner's source for a course step after the step's starter code has changed, because the learner edited an earlier
 * step. Declarations that they haven't touched in this step are updated, and the rest are kept.
 */
export function mergeUpdatedStarterCode(source: string, startBefore: string, start: string): string {
  if (source === startBefore) return start;
  const [learnerCode, before] = [splitDeclarations(source), splitDeclarations(startBefore)];
  const changed = filterDeclarations(
    splitDeclarations(start),
    (name, declaration) => declaration !== before[name] && learnerCode[name] === before[name],
  );
  return replaceDeclarations(source, changed);
}

/**
 * Returns the starter source for homework on a whole part of the "Write Raft" course, with all of the part's stubs and planted
 * bugs at once. The last part asks for a complete Raft, so there every function that the course has a stub for is a stub.
 */
export function coursePartStarterSource(part: CoursePart): string {
  if (part !== 'holdOut')
    return replaceDeclarations(
      baseSource(part),
      Object.assign({}, ...stepsOfCoursePart(part).map(unsolvedFunctionsOf)) as DeclarationsByName,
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
