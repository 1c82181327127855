import { expect, it } from 'vitest';
import { makeVoterConfig } from './frame.testkit.ts';
import { countVotes } from './entryCopies.ts';

const joint = { voters: ['S3', 'S4', 'S5'], votersOutgoing: ['S1', 'S2', 'S3'], learners: [] };
const among =
  (...ids: string[]) =>
  (id: string) =>
    ids.includes(id);

it('counts one majority', () => {
  const tally = countVotes(makeVoterConfig(5), among('S1', 'S2'));
  expect(tally.reached).toBe(false);
  expect(tally.halves).toMatchObject([{ name: 'voters', have: 2, majority: 3 }]);
});

it('needs both majorities while the configuration is joint, however many agree in all', () => {
  const tally = countVotes(joint, among('S1', 'S2', 'S3'));
  expect(tally.reached).toBe(false);
  expect(tally.halves).toMatchObject([
    { name: 'old half', have: 3, majority: 2 },
    { name: 'new half', have: 1, majority: 2 },
  ]);
  expect(countVotes(joint, among('S1', 'S3', 'S4')).reached).toBe(true);
});
