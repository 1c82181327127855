// Checks the rule that the page cites where a node records a rule that didn't decide the outcome.

import { expect, it } from 'vitest';
import { note } from '../../../raft/notes.ts';
import { ruleDescriptions } from '../../../raft/ruleDescriptions.ts';
import { citedRuleOf } from '../../../trace/citedRule.ts';
import { ruleFiredByNote } from '../../../trace/ruleFirings.ts';
import { startLedByS1, whyLatest } from './eventText.testkit.ts';

it.each(['joint', 'single'] as const)('cites the commit rule for a finished change, with %s changes', async (membership) => {
  const player = await startLedByS1(4, { membership });
  await player.give({ type: 'change', via: 'S1', voters: ['S1', 'S2', 'S3'], learners: [] });
  await player.wait(300);
  const { answer, rule } = whyLatest(player, 'changeDone');
  expect(answer).toMatch(/^S1 has changed the members/);
  expect(rule).toBe('An entry commits once a majority has it on disk and it’s from the leader’s own term.');
});

it('cites a rule that covers a handover whose target is no longer a voter', () => {
  const rule = citedRuleOf(note('transferTargetLeft', 'givesUpTransfer', { target: 'S2' }), { message: null });
  expect(ruleDescriptions[rule].sentence).toMatch(/gives up handing over .* no longer a voter/);
});

it('doesn’t cite an expired session for a command that a later one has overtaken', () => {
  const reason = { kind: 'sequencePassed', client: 'Ann', seq: 1, lastSeq: 2 } as const;
  const refused = note('sessionRefused', 'sessionExpired', { client: 'Ann', seq: 1, index: 4, reason });
  expect(citedRuleOf(refused, { message: null })).toBe('isRepeated');
  expect(ruleFiredByNote(refused, { message: null })).toBe('isRepeated');
});
