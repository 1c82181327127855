import { expect, it } from 'vitest';
import { parseSeenRaftRules } from './rulesSeen.ts';

it('the rules that were seen are read as far as they can be', () => {
  expect([...parseSeenRaftRules(['mayCommit', 'toString', 'nonsense', 4, 'backtrack'])]).toEqual(['mayCommit', 'backtrack']);
  for (const rubbish of [{ mayCommit: true }, null, 7]) expect(parseSeenRaftRules(rubbish).size).toBe(0);
});
