// Checks the preset partitions, and what the headline says about them, in a cluster with nodes that aren't voters.

import { expect, it } from 'vitest';
import { planPartition } from '../../../session/facts/partitionShapes.ts';
import { startLedByS1 } from '../why/eventText.testkit.ts';
import { PARTITION, type Player } from './player.testkit.ts';

async function startWithVoters(size: number, voters: readonly string[], learners: readonly string[] = []): Promise<Player> {
  const player = await startLedByS1(size, { preVote: true });
  await player.give({ type: 'change', via: 'S1', voters, learners });
  await player.wait(300);
  return player;
}

it.each([
  { size: 6, voters: 'S1 S2 S3 S5 S6', side: 'S1 S2' },
  { size: 5, voters: 'S1 S3 S4 S5', side: 'S1 S3' },
  { size: 5, voters: 'S1 S2 S3', side: 'S1' },
  { size: 3, voters: 'S1', side: 'S1' },
])('the suggested partition of the voters $voters leaves the leader with $side', async ({ size, voters, side }) => {
  const player = await startWithVoters(size, voters.split(' '));
  expect(player.commandOf(PARTITION)).toMatchObject({ groups: [side.split(' '), expect.anything()] });
});

it('a third counts no learners, and the bridge is a voter', async () => {
  const { frame } = (await startWithVoters(5, ['S1', 'S2', 'S4'], ['S3', 'S5'])).page.state;
  expect(planPartition(frame, 'third')).toMatchObject({ sides: [1, 4] });
  const bridge = JSON.stringify(planPartition(frame, 'bridge'));
  expect(['S1', 'S2', 'S3', 'S4', 'S5'].filter((id) => !bridge.includes(id))).toEqual(['S2']);
});

it.each([
  [['S1', 'S5'], 'S1 reaches no other voter, so it can’t commit anything new.'],
  [['S1', 'S2', 'S5'], 'S1 reaches only S2 among the members, so it can’t commit anything new.'],
])('the headline doesn’t deny that a leader on the side %j reaches the removed S5', async (side, sentence) => {
  const player = await startWithVoters(5, ['S1', 'S2', 'S3', 'S4']);
  await player.give({ type: 'partition', groups: [side] });
  expect(player.text.body).toContain(sentence);
});
