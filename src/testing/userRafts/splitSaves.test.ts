/** Checks the verdicts on code that saves its term and its vote with separate calls of `node.save()`. */
import { describe, expect, test } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { runFuzzer } from '../../fuzzer/fuzzer.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import type { TestVerdict } from '../../grader/testVerdict.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { graderWords } from '../../i18n/en/graderWords.ts';
import { plainText } from '../../i18n/text.ts';
import { MANUAL_SAVE_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import { chooseByTestTier } from '../sweep.ts';
import { applySourceReplacements, insertAfterEdit, type SourceReplacement } from './sourceEdits.ts';

allowUserCode(createUserCodeProgram);

const EARLY_SAVE = '  node.save(); // early\n';
const asCandidate = insertAfterEdit('  node.currentTerm += 1;\n', EARLY_SAVE);
const asFollower = insertAfterEdit('  node.currentTerm = term;\n', EARLY_SAVE);
const edited = (...edits: SourceReplacement[]): string => applySourceReplacements(MANUAL_SAVE_RAFT_SOURCE, ...edits);
const findingsOf = (text: string): TestVerdict[] =>
  runToCompletion(gradeUserCode({ code: { text }, quick: true, stages: ['disk'] })).verdicts.filter(({ finding }) => finding !== null);
const said = (verdict: TestVerdict): string => {
  const { did, why } = graderWords.finding(verdict) ?? expect.unreachable();
  return `${plainText(did)} ${plainText(why)}`;
};
const fuzzed = (text: string, events: number) =>
  runToCompletion(runFuzzer({ code: { text } }, 1, { events, polish: 0 })).counterexample?.harm;

describe.each([
  ['onElectionTimeout', edited(asCandidate)],
  ['onMessage', edited(asFollower)],
])('saving the new term with the old vote in %s', (name, text) => {
  test('gets a remark that points to the save', () => {
    const line = text.split('\n').indexOf(EARLY_SAVE.trimEnd()) + 1;
    const verdicts = findingsOf(text);
    expect(verdicts).toMatchObject([{ status: 'passed', finding: { harm: 'differs', blame: { line, by: 'trace', function: name } } }]);
    expect(verdicts.map(said).join()).toMatch(/^S\d saved term.2 while votedFor still held its vote for S2 from term.1\./);
  });

  test('survives random faults', { timeout: 120_000 }, () => {
    expect(fuzzed(text, chooseByTestTier(5000, 70_000))).toBeUndefined();
  });
});

test('a candidate that saves only before it votes fails, but not for voting twice', () => {
  const verdicts = findingsOf(edited(asCandidate, ['  node.votedFor = node.id;\n  node.save();\n', '  node.votedFor = node.id;\n']));
  expect(verdicts.find(({ test }) => test === 'keepsOwnVote')).toMatchObject({ status: 'failed', finding: { harm: 'unsafe' } });
  expect(verdicts.map(said).join()).not.toContain('twice');
});

test('granting a repeated request without comparing logs fails only together with the early save', () => {
  const shortcut: SourceReplacement = ['isFree && isUpToDate;', '(node.votedFor === from || (isFree && isUpToDate));'];
  const failuresOf = (text: string): TestVerdict[] =>
    runToCompletion(gradeUserCode({ code: { text }, quick: true, stages: ['vote'] })).verdicts.filter(({ status }) => status !== 'passed');
  expect([edited(shortcut), edited(asFollower)].flatMap(failuresOf)).toEqual([]);
  expect(failuresOf(edited(shortcut, asFollower))).toMatchObject([{ test: 'shorterLogGetsNone', finding: { mismatch: { kind: 'vote' } } }]);
});

test('saving the cleared vote before the new term is unsafe', { timeout: 120_000 }, () => {
  const text = edited([
    '  node.currentTerm = term;\n  node.votedFor = null;\n',
    `  node.votedFor = null;\n${EARLY_SAVE}  node.currentTerm = term;\n`,
  ]);
  expect(fuzzed(text, 70_000)).toMatchObject({ kind: 'violated' });
});
