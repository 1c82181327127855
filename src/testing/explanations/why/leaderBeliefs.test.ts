// Checks that a leader's nextIndex and matchIndex are presented as what it knows, and not as the state of the follower's log.

import { expect, it } from 'vitest';
import { WRITE } from '../narration/player.testkit.ts';
import { why } from './answerText.testkit.ts';
import { startLedByS1, whyLatest } from './eventText.testkit.ts';

it('doesn’t say that a follower needs an entry that it holds, when only its replies were lost', async () => {
  const player = await startLedByS1(3);
  await player.give({ type: 'cut', links: [{ from: 'S2', to: 'S1' }] });
  await player.press(WRITE, 200);
  await player.give({ type: 'compact', node: 'S1', upTo: null });
  await player.wait(400);
  expect(player.page.node('S2').commitIndex).toBe(2);
  expect(whyLatest(player, 'snapshotSent').answer).toBe(
    'S1 sends S2 its snapshot up to 2: as far as S1 knows, S2 needs entry 2, which S1 has discarded.',
  );
});

it('says that the leader’s nextIndex is why a follower gets a snapshot', async () => {
  const player = await startLedByS1(3, { snapshotChunkBytes: 8 });
  await player.give({ type: 'crash', node: 'S2' });
  await player.press(WRITE, 200);
  await player.give({ type: 'compact', node: 'S1', upTo: null });
  await player.give({ type: 'restart', node: 'S2' });
  await player.wait(120);
  expect(why(player, 'S2')).toContain('As far as S1 knows, S2 needs entry 2 next, but S1 has compacted its log up to entry 2.');
});

it('says what a new voter has confirmed, when only its replies were lost', async () => {
  const player = await startLedByS1(3);
  await player.give({ type: 'change', via: 'S1', voters: ['S1', 'S2'], learners: [] });
  await player.wait(200);
  await player.give({ type: 'cut', links: [{ from: 'S3', to: 'S1' }] });
  await player.give({ type: 'change', via: 'S1', voters: ['S1', 'S2', 'S3'], learners: [] });
  await player.wait(50);
  expect(player.page.node('S3').entries).toHaveLength(3);
  expect(player.text.body).toBe('New voters get the log before they count: S3 has confirmed 0 of 3.');
  await player.wait(400);
  expect(whyLatest(player, 'catchUpGivenUp').answer).toBe('S1 gives up waiting for S3: S3 has confirmed 0 of 3 entries and doesn’t reply.');
});
