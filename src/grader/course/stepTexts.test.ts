import { describe, expect, it } from 'vitest';
import { finish } from '../../base/pieces.ts';
import { allowCode } from '../../hosts/nodeProgram.ts';
import { checkUserCode, createUserCodeProgram } from '../../userCode/runCode.ts';
import { fullOnly, sampleOf } from '../../testing/sweep.ts';
import { judgeCode } from '../judgeCode.ts';
import { type JudgedStage, judgedStages } from '../testList.ts';
import type { TestVerdict } from '../testVerdict.ts';
import { type CourseStep, courseStepOf, courseSteps, isAmongOurs } from './courseSteps.ts';
import {
  bareCode,
  broughtUpToDate,
  linesOf,
  savesByHand,
  solutionOfStep,
  startOfStage,
  startOfStep,
  writtenIn,
  type WrittenSteps,
} from './stepTexts.ts';

allowCode(createUserCodeProgram);

const stepOf = (id: string): CourseStep => courseStepOf(id) as CourseStep;

function unpassed(stage: JudgedStage, text: string): readonly TestVerdict[] {
  const code = { text, ...(isAmongOurs(stage) && { nodes: ['S2'] }) };
  return finish(judgeCode({ code, stages: [stage], quick: true })).verdicts.filter(
    ({ status }) => status !== 'passed' && status !== 'skipped',
  );
}

const slipsIn = (verdicts: readonly TestVerdict[]) => verdicts.filter(({ finding }) => finding?.mismatch.kind === 'stopped');

describe.each(sampleOf(courseSteps, 2))('$id', (step) => {
  const start = startOfStep(step, {});

  it('begins with a text that runs without a slip, and fails a test', () => {
    const verdicts = unpassed(step.stage, start);
    expect(checkUserCode(start)).toMatchObject({ runs: true, slips: [] });
    expect(slipsIn(verdicts)).toEqual([]);
    expect(verdicts.map(({ status }) => status)).toContain('failed');
    expect(linesOf(start, step.writes)).toHaveLength(step.writes.length);
  });

  it('is passed by its solution', () => {
    expect(unpassed(step.stage, solutionOfStep(step, start))).toEqual([]);
  });
});

it.each(sampleOf(judgedStages, 1))('as homework, %s runs and fails', (stage) => {
  const start = startOfStage(stage);
  expect(checkUserCode(start).runs).toBe(true);
  expect(unpassed(stage, start)).not.toEqual([]);
});

fullOnly(it)('carries a learner through all steps, each of which builds on the ones before', () => {
  let written: WrittenSteps = {};
  for (const step of courseSteps) {
    const start = startOfStep(step, written);
    const text = solutionOfStep(step, start);
    expect([step.id, unpassed(step.stage, text)]).toEqual([step.id, []]);
    written = { ...written, [step.id]: writtenIn(step, start, text) };
  }
  const last = startOfStep(stepOf('hold-out'), written);
  expect([savesByHand(last), unpassed('disk', last)]).toEqual([true, []]);
});

describe('what the learner wrote', () => {
  const vote = stepOf('vote');
  const start = startOfStep(vote, {});
  const helper = '// Mine.\nconst endOf = (node) => node.log.length - 1;';
  const mine = solutionOfStep(vote, start).replace('myLastIndex = node.log.length - 1', 'myLastIndex = endOf(node)') + `\n${helper}\n`;
  const written = { vote: writtenIn(vote, start, mine) };

  it('is in later steps with its helpers, and not in earlier ones', () => {
    expect(Object.keys(written.vote)).toEqual(['onRequestVote', 'endOf']);
    for (const id of ['terms', 'disk', 'hold-out']) expect(startOfStep(stepOf(id), written)).toContain(helper);
    expect(startOfStep(stepOf('disk'), written)).toContain('endOf(node)');
    expect(startOfStep(stepOf('stand'), written)).not.toContain('endOf');
  });

  it('gives way to ours where snapshots move the log', () => {
    const votes = { count: { isMajority: 'function isMajority(node, n) { return 2 * n > node.peers.length + 1; }' } };
    const text = startOfStep(stepOf('snapshots'), { ...written, ...votes });
    expect([text.includes('endOf'), text.includes('2 * n')]).toEqual([false, true]);
  });

  it('is used only by the step that finishes it, as long as it knows no conflicts', () => {
    const draft = { append: { onAppendEntries: 'export function onAppendEntries() { /* draft */ }' } };
    const has = (id: string): boolean => startOfStep(stepOf(id), draft).includes('/* draft */');
    expect(['apply', 'repair', 'back-up', 'hold-out'].map(has)).toEqual([true, true, false, false]);
  });

  it('reaches a later text that is half written, and takes nothing away there', () => {
    const terms = stepOf('terms');
    const [before, now] = [startOfStep(terms, {}), startOfStep(terms, written)];
    const half = before.replace("// The message's own handler", 'if (term > // half');
    const merged = broughtUpToDate(before.replace("// The message's own", '// half'), before, now);
    expect([merged.includes('// half'), merged.includes('endOf(node)'), checkUserCode(merged).runs]).toEqual([true, true, true]);
    expect(broughtUpToDate(half, before, now)).toContain('if (term > // half');
    const changed = before.replace('const isFree', '/* here */ const isFree');
    expect(broughtUpToDate(changed, before, now)).toContain('/* here */');
  });
});

it('takes texts for the same that differ only in comments and white space', () => {
  expect(bareCode('let a = 1; // one\n/* two */ a  += 1;')).toBe(bareCode('let a=1;a+=1;'));
  expect(bareCode("send('http://a')")).not.toBe(bareCode("send('http://b')"));
});
