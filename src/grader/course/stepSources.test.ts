import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { checkUserCode, createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { onlyInFullTier, sampleForTestTier } from '../../testing/sweep.ts';
import { gradeUserCode } from '../gradeCode.ts';
import { type CoursePart, courseParts } from '../testList.ts';
import type { TestVerdict } from '../testVerdict.ts';
import { type CourseStep, findCourseStep, courseSteps, usesBuiltInPeers } from './courseSteps.ts';
import {
  mergeUpdatedStarterCode,
  disablesAutomaticPersistence,
  solutionSourceOfStep,
  coursePartStarterSource,
  starterSourceOfStep,
  extractLearnerDeclarations,
  type LearnerCodeByStep,
} from './stepSources.ts';
import { stripCommentsAndSpace, declarationLineRanges } from './declarations.ts';

allowUserCode(createUserCodeProgram);

const stepOf = (id: string): CourseStep => findCourseStep(id) as CourseStep;

function unpassed(stage: CoursePart, text: string): readonly TestVerdict[] {
  const code = { text, ...(usesBuiltInPeers(stage) && { nodes: ['S2'] }) };
  return runToCompletion(gradeUserCode({ code, stages: [stage], quick: true })).verdicts.filter(
    ({ status }) => status !== 'passed' && status !== 'skipped',
  );
}

const slipsIn = (verdicts: readonly TestVerdict[]) => verdicts.filter(({ finding }) => finding?.mismatch.kind === 'stopped');

describe.each(sampleForTestTier(courseSteps, 2))('$id', (step) => {
  const start = starterSourceOfStep(step, {});

  it('begins with code that runs without diagnostics, and fails a test', () => {
    const verdicts = unpassed(step.part, start);
    expect(checkUserCode(start)).toMatchObject({ runs: true, slips: [] });
    expect(slipsIn(verdicts)).toEqual([]);
    expect(verdicts.map(({ status }) => status)).toContain('failed');
    expect(declarationLineRanges(start, step.functions)).toHaveLength(step.functions.length);
  });

  it('is passed by its solution', () => {
    expect(unpassed(step.part, solutionSourceOfStep(step, start))).toEqual([]);
  });
});

it.each(sampleForTestTier(courseParts, 1))('as homework, %s runs and fails', (stage) => {
  const start = coursePartStarterSource(stage);
  expect(checkUserCode(start).runs).toBe(true);
  expect(unpassed(stage, start)).not.toEqual([]);
});

onlyInFullTier(it)('carries a learner through all steps, each of which builds on the ones before', () => {
  let written: LearnerCodeByStep = {};
  for (const step of courseSteps) {
    const start = starterSourceOfStep(step, written);
    const text = solutionSourceOfStep(step, start);
    expect([step.id, unpassed(step.part, text)]).toEqual([step.id, []]);
    written = { ...written, [step.id]: extractLearnerDeclarations(step, start, text) };
  }
  const last = starterSourceOfStep(stepOf('hold-out'), written);
  expect([disablesAutomaticPersistence(last), unpassed('disk', last)]).toEqual([true, []]);
});

describe('what the learner wrote', () => {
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

  it('gives way to ours where snapshots move the log', () => {
    const votes = { count: { isMajority: 'function isMajority(node, n) { return 2 * n > node.peers.length + 1; }' } };
    const text = starterSourceOfStep(stepOf('snapshots'), { ...written, ...votes });
    expect([text.includes('endOf'), text.includes('2 * n')]).toEqual([false, true]);
  });

  it('is used only by the step that finishes it, as long as it knows no conflicts', () => {
    const draft = { append: { onAppendEntries: 'export function onAppendEntries() { /* draft */ }' } };
    const has = (id: string): boolean => starterSourceOfStep(stepOf(id), draft).includes('/* draft */');
    expect(['apply', 'repair', 'back-up', 'hold-out'].map(has)).toEqual([true, true, false, false]);
  });

  it('reaches a later text that is half written, and takes nothing away there', () => {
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

it('takes texts for the same that differ only in comments and white space', () => {
  expect(stripCommentsAndSpace('let a = 1; // one\n/* two */ a  += 1;')).toBe(stripCommentsAndSpace('let a=1;a+=1;'));
  expect(stripCommentsAndSpace("send('http://a')")).not.toBe(stripCommentsAndSpace("send('http://b')"));
});
