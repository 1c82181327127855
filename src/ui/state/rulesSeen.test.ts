import { expect, it } from 'vitest';
import { parseRulesSeen } from './rulesSeen.ts';

it('the rules that were seen are read as far as they can be', () => {
  expect([...parseRulesSeen(['mayCommit', 'toString', 'nonsense', 4, 'backtrack'])]).toEqual(['mayCommit', 'backtrack']);
  for (const rubbish of [{ mayCommit: true }, null, 7]) expect(parseRulesSeen(rubbish).size).toBe(0);
});
