// Checks what the narration says about a node that needs entries which the leader has discarded.

import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { describeEvent } from '../../../i18n/en/events/describeEvent.ts';
import { plainText } from '../../../i18n/text.ts';
import type { RaftOptions } from '../../../raft/types.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { suggestWhyQuestion } from '../../../session/facts/suggestions.ts';
import type { RunCommand } from '../../../trace/command.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { why } from '../why/answerText.testkit.ts';
import { Player, WRITE } from './player.testkit.ts';

const crash: RunCommand = { type: 'crash', node: 'S4' };
const restart: RunCommand = { type: 'restart', node: 'S4' };
const SENT = 'S2 had discarded old entries, so it sent S4 a snapshot up to entry 5 instead.';

/** S4 misses entries 3 to 5 because of `fault`, and then `compacting` takes a snapshot. */
async function missEntries(fault: RunCommand, options: Partial<RaftOptions> = {}, compacting = 'S2'): Promise<Player> {
  const player = await Player.start({ cluster: emptyClusterSetup(5, options) });
  await player.press(WRITE, 200);
  await player.give(fault);
  for (let writes = 0; writes < 3; writes += 1) await player.press(WRITE, 200);
  await player.give({ type: 'compact', node: compacting, upTo: null });
  await player.wait(100);
  return player;
}

it('says that the leader has discarded what a restarted node needs, and then that it sent a snapshot', async () => {
  const player = await missEntries(crash);
  await player.give(restart);
  const before = { text: player.text, event: player.page.state.frame.eventCount, time: player.time };
  expect(before.text.title).toBe('S4 is back and has missed three entries.');
  expect(before.text.body).toContain('The leader, S2, has discarded entry 3, which S4 needs next. It can only send a snapshot instead.');
  await player.wait(300);
  expect(player.text).toMatchObject({ title: 'S4 has caught up.', question: 'Why did S4 get a snapshot?' });
  expect(player.text.body).toContain(`It now has everything that was committed before it came back. ${SENT}`);
  const { state } = player.page;
  const about = suggestWhyQuestion(state)?.about;
  const event = assertDefined(eventAt(state.events, about?.kind === 'event' ? about.event : null), 'the event');
  expect(plainText(describeEvent(event))).toMatch(/S4 needs entry\s\d, which S2 has discarded/);
  player.page.applyUpdate(await player.page.engine.seekEvent(before.event, before.time));
  expect(player.text).toEqual(before.text);
});

it('mentions the snapshot after the network has healed', async () => {
  const player = await missEntries({ type: 'partition', groups: [['S4'], ['S1', 'S2', 'S3', 'S5']] }, { preVote: true });
  await player.give({ type: 'heal', links: null });
  await player.wait(500);
  expect(player.text.title).toBe('S4 has caught up.');
  expect(player.text.body).toContain(SENT);
});

it.each([
  ['the leader has kept the entries', { keepEntries: 3 }, 'S2'],
  ['only a follower has discarded them', {}, 'S1'],
])('mentions no snapshot if %s', async (_, options, compacting) => {
  const player = await missEntries(crash, options, compacting);
  await player.give(restart);
  expect(player.text.body).toContain('The leader, S2, is bringing it up to date.');
  await player.wait(300);
  expect(player.text.title).toBe('S4 has caught up.');
  expect(JSON.stringify(player.text)).not.toContain('snapshot');
});

it('asks about a snapshot on its way, and doesn’t report one whose transfer broke off', async () => {
  const player = await missEntries(crash, { snapshotChunkBytes: 10 });
  await player.give(restart);
  await player.wait(100);
  expect(player.page.node('S4').incoming).not.toBeNull();
  expect(player.text.question).toBe('Why does S4 get a snapshot?');
  expect(why(player, 'S4')).toContain(player.text.question);
  await player.give({ type: 'crash', node: 'S2' });
  await player.give(crash);
  await player.give(restart);
  expect(player.text.body).toContain('It needs a leader that can send them.');
  await player.wait(1500);
  expect(player.text.title).toBe('S4 has caught up.');
  expect(JSON.stringify(player.text)).not.toContain('snapshot');
});
