import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { checkUserCode, createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { MANUAL_SAVE_SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { onlyInFullTier, sampleForTestTier } from '../../testing/sweep.ts';
import { gradeUserCode } from '../gradeCode.ts';
import { type CoursePart, courseParts } from '../testList.ts';
import type { TestVerdict } from '../testVerdict.ts';
import { type CourseStep, findCourseStep, courseSteps, usesBuiltInPeers } from './courseSteps.ts';
import {
  mergeUpdatedStarterCode,
  disablesAutomaticPersistence,
  solutionSourceOfStep,
  coursePartSolutionSource,
  coursePartStarterSource,
  unadaptedFunctionsIn,
  starterSourceOfStep,
  extractLearnerDeclarations,
  type LearnerCodeByStep,
} from './stepSources.ts';
import { stripCommentsAndSpace, declarationLineRanges, splitDeclarations } from './declarations.ts';
import { mergeSaveCalls } from './saveCalls.ts';

allowUserCode(createUserCodeProgram);

const stepOf = (id: string): CourseStep => findCourseStep(id) as CourseStep;

const gradings = new Map<string, readonly TestVerdict[]>();

/** Several tests arrive at the same source, which is graded once. */
function unpassed(stage: CoursePart, text: string): readonly TestVerdict[] {
  const code = { text, ...(usesBuiltInPeers(stage) && { nodes: ['S2'] }) };
  const key = `${stage} ${text}`;
  const verdicts = gradings.get(key) ?? runToCompletion(gradeUserCode({ code, stages: [stage], quick: true })).verdicts;
  gradings.set(key, verdicts);
  return verdicts.filter(({ status }) => status !== 'passed' && status !== 'skipped');
}

const slipsIn = (verdicts: readonly TestVerdict[]) => verdicts.filter(({ finding }) => finding?.mismatch.kind === 'stopped');

describe.each(sampleForTestTier(courseSteps, 2))('$id', (step) => {
  const start = starterSourceOfStep(step, {});

  it('begins with code that runs without diagnostics, and fails a test', () => {
    const verdicts = unpassed(step.part, start);
    expect(checkUserCode(start)).toMatchObject({ runs: true, slips: [] });
    // Reading a dropped entry throws, which shows the learner a line to adapt.
    if (step.startsAs !== 'withoutSnapshots') expect(slipsIn(verdicts)).toEqual([]);
    expect(verdicts.map(({ status }) => status)).toContain('failed');
    expect(declarationLineRanges(start, step.functions)).toHaveLength(step.functions.length);
  });

  it('is passed by its solution', () => {
    expect(unpassed(step.part, solutionSourceOfStep(step, start))).toEqual([]);
  });
});

it.each(sampleForTestTier(courseParts, 1))('the homework starter code for %s runs but doesn’t pass', (stage) => {
  const start = coursePartStarterSource(stage);
  expect(checkUserCode(start).runs).toBe(true);
  expect(unpassed(stage, start)).not.toEqual([]);
});

onlyInFullTier(it)('solving the steps in order, each from the code so far, passes every test', () => {
  let written: LearnerCodeByStep = {};
  for (const step of courseSteps) {
    const start = starterSourceOfStep(step, written);
    const text = solutionSourceOfStep(step, start);
    // No solution does the work of a later step. The stress tests only check what is there.
    if (step.part !== 'holdOut') expect([step.id, unpassed(step.part, start)]).not.toEqual([step.id, []]);
    expect([step.id, unpassed(step.part, text)]).toEqual([step.id, []]);
    written = { ...written, [step.id]: extractLearnerDeclarations(step, start, text) };
  }
  const last = starterSourceOfStep(stepOf('hold-out'), written);
  const { verdicts } = runToCompletion(gradeUserCode({ code: { text: last } }));
  expect([disablesAutomaticPersistence(last), verdicts.filter(({ status }) => status !== 'passed')]).toEqual([true, []]);
});

it('keeps every function of a learner, and every call of save(), from its step to the stress tests', () => {
  let written: LearnerCodeByStep = {};
  let mine: Record<string, string | undefined> = {};
  for (const step of courseSteps as readonly CourseStep[]) {
    const start = starterSourceOfStep(step, written);
    expect([step.id, splitDeclarations(start)]).toMatchObject([step.id, mine]);
    const text = step.functions.reduce(
      (source, name) => source.replace(`function ${name}(`, `function ${name}(/* ${step.id} */ `),
      solutionSourceOfStep(step, start),
    );
    const solved = splitDeclarations(text);
    mine = { ...mine, ...Object.fromEntries(step.functions.map((name) => [name, solved[name]])) };
    written = { ...written, [step.id]: extractLearnerDeclarations(step, start, text) };
  }
  const last = starterSourceOfStep(stepOf('hold-out'), written);
  expect(checkUserCode(last)).toMatchObject({ runs: true, slips: [], savesByHand: true, snapshots: true });
  expect(last.match(/^ +node\.save\(\);$/gm)).toHaveLength(6);
});

describe('a learner who does the disk after the snapshots', () => {
  const pass = (written: LearnerCodeByStep, id: string): LearnerCodeByStep => {
    const start = starterSourceOfStep(stepOf(id), written);
    return { ...written, [id]: extractLearnerDeclarations(stepOf(id), start, solutionSourceOfStep(stepOf(id), start)) };
  };
  const early = ['offsets', 'snapshots'].reduce(pass, {});
  const late = pass(early, 'disk');
  const expectSaves = (source: string, names: readonly string[]): void => {
    const [got, wanted] = [source, MANUAL_SAVE_SNAPSHOT_RAFT_SOURCE].map(splitDeclarations);
    for (const name of [...names, 'savesByHand']) expect(got?.[name]).toBe(wanted?.[name]);
  };

  it('has the calls of save() in the adapted functions of later steps', () => {
    expectSaves(starterSourceOfStep(stepOf('install'), late), [...stepOf('disk').functions, 'onSnapshot']);
  });

  it('gets the save() calls merged in on returning to the offsets step', () => {
    const offsets = stepOf('offsets');
    const before = starterSourceOfStep(offsets, {});
    const merged = mergeUpdatedStarterCode(solutionSourceOfStep(offsets, before), before, starterSourceOfStep(offsets, late));
    expectSaves(merged, stepOf('disk').functions);
  });
});

it('carries over a call of save() within a line, unless that line has changed', () => {
  const [before, after] = ['f {\n  if (a) b();\n  c();\n}', 'f {\n  if (a) b(), node.save();\n  c();\n}'];
  expect(mergeSaveCalls(before, after, before.replace('c()', 'd()'))).toBe(after.replace('c()', 'd()'));
  expect(mergeSaveCalls(before, after, before.replace('b()', 'd()'))).toBe(before.replace('b()', 'd()'));
});

it('the snapshot homework differs from its solution only in the two snapshot handlers', () => {
  const [start, solution] = [coursePartStarterSource('snapshots'), coursePartSolutionSource('snapshots')].map(splitDeclarations);
  expect(Object.keys(start ?? {}).filter((name) => start?.[name] !== solution?.[name])).toEqual(['onSnapshot', 'onInstallSnapshot']);
});

describe('the learner’s code', () => {
  const vote = stepOf('vote');
  const start = starterSourceOfStep(vote, {});
  const helper = '// Mine.\nconst endOf = (node) => node.log.length - 1;';
  const mine =
    solutionSourceOfStep(vote, start).replace('myLastIndex = node.log.length - 1', 'myLastIndex = endOf(node)') + `\n${helper}\n`;
  const written = { vote: extractLearnerDeclarations(vote, start, mine) };

  it('is in later steps with its helpers, and not in earlier ones', () => {
    expect(Object.keys(written.vote)).toEqual(['onRequestVote', 'endOf']);
    for (const id of ['terms', 'disk', 'hold-out']) expect(starterSourceOfStep(stepOf(id), written)).toContain(helper);
    expect(starterSourceOfStep(stepOf('disk'), written)).toContain('endOf(node)');
    expect(starterSourceOfStep(stepOf('stand'), written)).not.toContain('endOf');
  });

  it('is in the steps about snapshots, also before it is adapted to them', () => {
    for (const id of ['offsets', 'snapshots', 'install']) expect(starterSourceOfStep(stepOf(id), written)).toContain('endOf(node)');
    expect(unadaptedFunctionsIn(stepOf('install'), starterSourceOfStep(stepOf('install'), written), written)).toEqual(['onRequestVote']);
  });

  it('is kept for a later step if it was written early and differs from the given code in more than comments', () => {
    const ours = splitDeclarations(start)['commit'] ?? '';
    const applyAfter = (commit: string): string => starterSourceOfStep(stepOf('apply'), { vote: { commit } });
    expect(applyAfter(ours.replace('+= 1', '++'))).toContain('node.lastApplied ++');
    expect(applyAfter(ours.replace('+= 1', '+= 1 /* Why? */'))).not.toContain('node.lastApplied +=');
  });

  it('keeps its custom persistent fields in the offsets step, and still runs', () => {
    const persistentState = splitDeclarations(start)['persistentState']?.replace('votedFor:', 'mine: 1,\n  votedFor:') ?? '';
    const text = starterSourceOfStep(stepOf('offsets'), { vote: { persistentState } });
    expect([text.includes('mine: 1'), checkUserCode(text).runs]).toEqual([true, true]);
  });

  it('is stress-tested without snapshots as long as it isn’t adapted to them', () => {
    const snapshots = { onSnapshot: 'export function onSnapshot() { /* mine */ }' };
    const stressed = (code: LearnerCodeByStep): string => starterSourceOfStep(stepOf('hold-out'), code);
    expect(stressed({ ...written, snapshots })).not.toContain('onSnapshot');
    expect(stressed({ snapshots })).toContain('/* mine */');
    expect(splitDeclarations(stressed({ snapshots }))['advanceCommitIndex']).toMatch(/lastIndex\(node\).*sort\(\)[^]*entryAt/);
  });

  it('for onAppendEntries without conflict handling is carried over only up to the repair step', () => {
    const draft = { append: { onAppendEntries: 'export function onAppendEntries() { /* draft */ }' } };
    const has = (id: string): boolean => starterSourceOfStep(stepOf(id), draft).includes('/* draft */');
    expect(['apply', 'repair', 'back-up', 'hold-out'].map(has)).toEqual([true, true, false, false]);
  });

  it('is merged into a half-finished later step without losing the edits there', () => {
    const terms = stepOf('terms');
    const [before, now] = [starterSourceOfStep(terms, {}), starterSourceOfStep(terms, written)];
    const half = before.replace("// The message's own handler", 'if (term > // half');
    const merged = mergeUpdatedStarterCode(before.replace("// The message's own", '// half'), before, now);
    expect([merged.includes('// half'), merged.includes('endOf(node)'), checkUserCode(merged).runs]).toEqual([true, true, true]);
    expect(mergeUpdatedStarterCode(half, before, now)).toContain('if (term > // half');
    const changed = before.replace('const isFree', '/* here */ const isFree');
    expect(mergeUpdatedStarterCode(changed, before, now)).toContain('/* here */');
  });
});

it('stripCommentsAndSpace ignores comments and white space, but not a // inside a string', () => {
  expect(stripCommentsAndSpace('let a = 1; // one\n/* two */ a  += 1;')).toBe(stripCommentsAndSpace('let a=1;a+=1;'));
  expect(stripCommentsAndSpace("send('http://a')")).not.toBe(stripCommentsAndSpace("send('http://b')"));
});
