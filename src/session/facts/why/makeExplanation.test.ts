import { expect, it } from 'vitest';
import { changedRuleRemarks } from './makeExplanation.ts';

it.each(['forgets-its-vote', 'returns-with-empty-disk'])('knows that %s changes the rule that is listed as persistsFirst', (bug) => {
  expect(changedRuleRemarks([bug], ['persistsFirst'], true)).toEqual([{ kind: 'changedRule' }]);
  expect(changedRuleRemarks([bug], ['mayCommit'], true)).toEqual([{ kind: 'otherChangedRule', bugs: [bug] }]);
  expect(changedRuleRemarks([bug], ['mayCommit'], false)).toEqual([]);
});

it('blames no bug for a violation in a run without bugs', () => {
  expect(changedRuleRemarks([], ['mayCommit'], true)).toEqual([]);
});
