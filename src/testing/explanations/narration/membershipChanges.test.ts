// Checks what the narration says while the members change, and once the change is committed.

import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { describeEvent } from '../../../i18n/en/events/describeEvent.ts';
import { membershipActionWords } from '../../../i18n/en/membershipActionWords.ts';
import { plainText } from '../../../i18n/text.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { suggestWhyQuestion } from '../../../session/facts/suggestions.ts';
import type { RunCommand } from '../../../trace/command.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { why } from '../why/answerText.testkit.ts';
import { Player, WRITE } from './player.testkit.ts';

const ALL = 'S1 S2 S3 S4 S5';
const WITHOUT_LEADER = 'S1 S3 S4 S5';

const change = (voters: string, ...learners: string[]): RunCommand => ({ type: 'change', via: 'S2', voters: voters.split(' '), learners });

async function waitUntil(player: Player, isReached: () => boolean): Promise<void> {
  for (let ms = 0; ms < 2000 && !isReached(); ms += 1) await player.wait(1);
  expect(isReached()).toBe(true);
}

/** Plays until the leader has appended the entry that ends the joint configuration. */
const waitForFinalEntry = (player: Player) => waitUntil(player, () => player.page.node('S2').config.votersOutgoing.length === 0);

it('says what the entry that adds a learner is, and then that the learner and the voter were added', async () => {
  const player = await Player.start();
  await player.give({ type: 'addNode', node: 'S6' });
  await player.give(change(ALL, 'S6'));
  expect(player.text.body).toBe(
    'Entry 2 needs 3 more copies to commit. Entry 2 is the new configuration: S1, S2, S3, S4 and S5 vote; S6 listens.',
  );
  await player.wait(300);
  expect(player.text.title).toBe('S6 is now a learner.');
  await player.give(change(`${ALL} S6`));
  expect(player.text.question).toBe('Why does S2 need two majorities?');
  expect(why(player, 'S2')).toContain(player.text.question);
  await waitForFinalEntry(player);
  expect(player.text.title).toBe('S2 leads term 1.');
  await player.wait(300);
  expect(player.text.title).toBe('S6 is now a voter.');
  expect(player.text.body).toBe('The new configuration is committed: S1, S2, S3, S4, S5 and S6 vote. S2 leads term 1.');
  await player.give({ type: 'crash', node: 'S1' });
  expect(player.text.title).toBe('S1 is down.');
});

it.each([
  [[], 'S2 was removed.'],
  [['S2'], 'S2 is now a learner.'],
])('says why a leader that loses its vote steps down, with the learners %j', async (learners, sentence) => {
  const player = await Player.start();
  await player.give(change(WITHOUT_LEADER, ...learners));
  await waitForFinalEntry(player);
  const before = { text: player.text, event: player.page.state.frame.eventCount, time: player.time };
  expect(before.text.body).toContain('S2 has no vote in it, so its own copy doesn’t count. It steps down once it has committed the entry.');
  await waitUntil(player, () => player.page.node('S2').role !== 'leader');
  const title = 'S2 stepped down, because it is no longer a voter.';
  expect(player.text).toMatchObject({ title, question: 'Why did S2 step down?' });
  expect(player.text.body).toContain(`${sentence} The new configuration is committed: S1, S3, S4 and S5 vote`);
  const { state } = player.page;
  const about = suggestWhyQuestion(state)?.about;
  const event = assertDefined(eventAt(state.events, about?.kind === 'event' ? about.event : null), 'the event');
  expect(plainText(describeEvent(event))).toContain('it isn’t a voter in the newly committed configuration');
  await player.wait(1000);
  expect(player.text.title).toBe(title);
  expect(player.text.body).toMatch(/S\d leads term \d\.$/);
  player.page.applyUpdate(await player.page.engine.seekEvent(before.event, before.time));
  expect(player.text).toEqual(before.text);
});

it('asks about a new node until it is being added, and names the controls that add it', async () => {
  const player = await Player.start();
  await player.give({ type: 'addNode', node: 'S6' });
  const { voter, learner } = membershipActionWords.labels;
  expect(player.text.question).toBe('Why does S6 do nothing?');
  expect(why(player, 'S6')).toContain(player.text.question);
  expect(why(player, 'S6')).toContain(`choose ${voter} or ${learner}`);
  await player.give(change(ALL, 'S6'));
  expect(player.text.question).toBe('Why did S2 win?');
});

it('mentions the step-down under a write that was made meanwhile', async () => {
  const player = await Player.start();
  await player.give(change(WITHOUT_LEADER));
  await player.press(WRITE, 1000);
  expect(player.text.title).toBe('x = apple is committed.');
  expect(player.text.body).toContain('S2 stepped down, because it is no longer a voter.');
});

it('doesn’t say that a leader stepped down if it crashed and its successor finished the change', async () => {
  const player = await Player.start();
  await player.give(change(WITHOUT_LEADER));
  await waitForFinalEntry(player);
  await player.give({ type: 'crash', node: 'S2' });
  expect(player.text.title).toBe('The leader is down.');
  await player.wait(1500);
  expect(player.text.title).toBe('S2 was removed.');
});

it('says when a change can no longer be committed, and not after the next command', async () => {
  const player = await Player.start();
  await player.give({ type: 'partition', groups: [['S2'], WITHOUT_LEADER.split(' ')] });
  await player.give(change('S2 S3 S4 S5'));
  await waitUntil(player, () => player.page.state.frame.nodes.some(({ id, role }) => id !== 'S2' && role === 'leader'));
  expect(player.text.title).not.toContain('no longer');
  await player.wait(1000);
  expect(player.text.title).toBe('S2’s change of members can no longer be committed.');
  expect(player.text.body).toContain('S2 put it in entry 2. A newer leader has committed a log without it.');
  expect(JSON.stringify(player.text)).not.toMatch(/removed|configuration is committed/);
  await player.give({ type: 'heal', links: null });
  await player.wait(1000);
  expect(player.page.node('S2').configIndex).toBe(0);
  expect(player.text.title).toBe('S2 has caught up.');
});

it('doesn’t call a change lost if only its last entry is, since the next leader appends that again', async () => {
  const player = await Player.start();
  await player.give(change('S2 S3 S4 S5'));
  await waitForFinalEntry(player);
  await player.give({ type: 'partition', groups: [['S2'], WITHOUT_LEADER.split(' ')] });
  await waitUntil(player, () => {
    expect(player.page.state.frame.userActions?.latest?.lostChange).toBeUndefined();
    return player.text.title === 'S1 was removed.';
  });
});

it('reports no outcome while a bug is switched on', async () => {
  const player = await Player.start({ cluster: { ...emptyClusterSetup(5), bugs: ['half-is-enough'] } });
  await player.give(change(WITHOUT_LEADER));
  await player.wait(1000);
  expect(player.page.node('S2').config.voters).not.toContain('S2');
  expect(JSON.stringify(player.text)).not.toMatch(/removed|step|configuration/);
});
