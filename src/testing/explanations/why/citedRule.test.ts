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

it('cites a rule that covers a stale refusal, which causes no backtracking', async () => {
  const player = await startLedByS1(3);
  const write = (key: string) => player.give({ type: 'propose', to: 'S1', command: { set: [key, '1'] } });
  await player.give({ type: 'partition', groups: [['S1', 'S2']] });
  await write('missed');
  await player.wait(60);
  // S3 refuses both writes. The second refusal arrives after the leader has backtracked for the first.
  await player.give({ type: 'heal', links: null });
  for (const key of ['a', 'b']) await write(key);
  await player.wait(100);
  const { answer, rule } = whyLatest(player, 'ackStale');
  expect(answer).toMatch(/^S1 ignores .*refusal/);
  expect(rule).toMatch(/ignores a refusal/);
});
