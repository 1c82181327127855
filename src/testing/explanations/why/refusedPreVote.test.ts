import { expect, it } from 'vitest';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { Player } from '../narration/player.testkit.ts';
import { whyLatest } from './eventText.testkit.ts';

it('doesn’t say that a candidate has voted for another node when it refuses a pre-vote', async () => {
  const player = await Player.start({ cluster: emptyClusterSetup(3, { preVote: true }) }, 0);
  await player.give({ type: 'cut', links: [{ from: 'S1', to: 'S3' }] });
  await player.give({ type: 'campaign', node: 'S1' });
  while (player.page.node('S1').role !== 'candidate') await player.wait(1);
  await player.give({ type: 'partition', groups: [['S2'], ['S1', 'S3']] });
  await player.give({ type: 'cut', links: [{ from: 'S1', to: 'S3' }] });
  await player.give({ type: 'campaign', node: 'S3' });
  await player.wait(50);
  expect(player.page.node('S1').votedFor).toBe('S1');
  expect(whyLatest(player, 'preVoteRefused').answer).toBe(
    'S1 would not vote for S3 in term 1: in that term it has already voted, and not for S3.',
  );
});
