import { expect, it } from 'vitest';
import { parseSeenRaftRules } from './rulesSeen.ts';

it('parseSeenRaftRules keeps valid rule names and ignores everything else', () => {
  expect([...parseSeenRaftRules(['mayCommit', 'toString', 'nonsense', 4, 'backtrack'])]).toEqual(['mayCommit', 'backtrack']);
  for (const rubbish of [{ mayCommit: true }, null, 7]) expect(parseSeenRaftRules(rubbish).size).toBe(0);
});
