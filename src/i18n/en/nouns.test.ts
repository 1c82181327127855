import { expect, it } from 'vitest';
import { makeVoterConfig } from '../../session/facts/frame.testkit.ts';
import { countVotes } from '../../session/facts/entryCopies.ts';
import { describeQuorumTally, formatQuorumTally } from './nouns.ts';

const among =
  (...ids: string[]) =>
  (id: string) =>
    ids.includes(id);

it('describes a quorum tally, for each half if the configuration is joint', () => {
  const plain = countVotes(makeVoterConfig(5), among('S1', 'S2'));
  expect([describeQuorumTally(plain, 'votes'), formatQuorumTally(plain)]).toMatchInlineSnapshot(`
    [
      "2 of the 3 votes it needs",
      "2 < 3",
    ]
  `);
  expect(describeQuorumTally(countVotes(makeVoterConfig(1), among('S1')), 'copies')).toMatchInlineSnapshot(`"1 of the 1 copy it needs"`);
  const joint = countVotes({ voters: ['S3', 'S4', 'S5'], votersOutgoing: ['S1', 'S2', 'S3'], learners: [] }, among('S1', 'S2', 'S3'));
  expect([describeQuorumTally(joint, 'votes'), formatQuorumTally(joint)]).toMatchInlineSnapshot(`
    [
      "a majority of the old half, 1 of the 2 votes it needs from the new",
      "3 ≥ 2, 1 < 2",
    ]
  `);
});
