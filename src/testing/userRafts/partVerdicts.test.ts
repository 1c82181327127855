/** Checks that a spec test passes or doesn't pass alike, whether its part is graded alone or with the others. */
import { describe, expect, test } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { gradeUserCode, javaScriptInspector } from '../../grader/gradeCode.ts';
import { type CoursePart, courseParts } from '../../grader/testList.ts';
import type { TestVerdict } from '../../grader/testVerdict.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { MANUAL_SAVE_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { onlyInFullTier } from '../sweep.ts';
import { raftsWithCommonMistakes } from './buggyRafts.ts';
import { applySourceReplacements, type SourceReplacement } from './sourceEdits.ts';

allowUserCode(createUserCodeProgram);

const judged = (text: string, stages: readonly CoursePart[]): readonly TestVerdict[] =>
  runToCompletion(gradeUserCode({ code: { text }, quick: true, stages }, { ...javaScriptInspector, lens: null })).verdicts;
const passed = (verdicts: readonly TestVerdict[]): string[] => verdicts.flatMap(({ test, status }) => (status === 'passed' ? [test] : []));
const edited = (...edits: SourceReplacement[]): string => applySourceReplacements(MANUAL_SAVE_RAFT_SOURCE, ...edits);

function expectSamePasses(text: string, parts: readonly CoursePart[]): void {
  expect(passed(judged(text, parts))).toEqual(parts.flatMap((part) => passed(judged(text, [part]))));
}

const unsavedVote: SourceReplacement = ['    node.votedFor = from;\n    node.save();\n', '    node.votedFor = from;\n'];
const keepsTimerOnVote: SourceReplacement = ['    node.resetElectionTimer();\n  }\n', '  }\n'];

describe('a violation that is blamed on another part', () => {
  test('keeps a part whose runs show it from passing', () => {
    expectSamePasses(edited(unsavedVote), ['copy', 'disk']);
  });

  test('doesn’t turn an unrelated remark into the first failure', () => {
    const verdicts = judged(edited(unsavedVote, keepsTimerOnVote), ['vote', 'disk']);
    expect(verdicts.find(({ status }) => status === 'failed')?.test).toBe('keepsVote');
    expect(verdicts.find(({ test }) => test === 'voteRestartsTimer')?.finding?.mismatch.kind).toBe('timer');
  });
});

describe('a test that can only give a remark', () => {
  const verdictWith = (mistake: SourceReplacement): TestVerdict | undefined =>
    judged(edited(keepsTimerOnVote, mistake), ['vote', 'repair']).find(({ test }) => test === 'voteRestartsTimer');

  test('doesn’t wait for a failure in another part', () => {
    const truncatesAlways: SourceReplacement = ['if (node.log[index]?.term !== entry.term) ', ''];
    expect(verdictWith(truncatesAlways)).toMatchObject({ status: 'passed', finding: { mismatch: { kind: 'timer' } } });
  });

  test('waits for a failure in its own part, which may cause the remark', () => {
    expect(verdictWith(['isFree && isUpToDate', 'isFree'])?.status).toBe('waiting');
  });
});

onlyInFullTier(test.each(raftsWithCommonMistakes.filter((_, i) => i % 4 === 0)))(
  'the same tests pass part by part for a Raft that $does',
  { timeout: 120_000 },
  ({ text }) => expectSamePasses(text, courseParts),
);
