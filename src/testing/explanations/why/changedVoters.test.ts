// Checks what the page says about commits during and after a change of voters.

import { expect, it } from 'vitest';
import { describeNote } from '../../../i18n/en/events/describeEvent.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { Player, WRITE } from '../narration/player.testkit.ts';
import { why } from './answerText.testkit.ts';

/** Commits entry 2 among four voters, and then removes one of them by joint consensus. */
async function removeFourthVoter(): Promise<Player> {
  const player = await Player.start({ cluster: emptyClusterSetup(4) }, 0);
  await player.give({ type: 'campaign', node: 'S1' });
  await player.wait(200);
  await player.press(WRITE, 200);
  await player.give({ type: 'change', via: 'S1', voters: ['S1', 'S2', 'S3'], learners: [] });
  await player.wait(300);
  return player;
}

it('doesn’t explain the commit of a joint configuration by the new voters alone', async () => {
  const { events } = (await removeFourthVoter()).page.state;
  const commits = events.filter(({ node, notes }) => node === 'S1' && notes.some(({ what }) => what === 'commitAdvanced'));
  const texts = commits.map((event) => JSON.stringify(event.notes.map((note) => describeNote(event, note))));
  expect(texts.map((text) => text.includes('a majority of both the old and the new voters has it'))).toEqual([false, false, true, false]);
});

it('says that a majority is of today’s voters if others committed the entry', async () => {
  const player = await removeFourthVoter();
  expect(why(player, 'S1', 2)).toContain('2 are enough for a majority of today’s voters.');
  expect(why(player, 'S1', 4)).toContain('2 are enough for a majority.');
});
