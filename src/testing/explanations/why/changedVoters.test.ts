// Checks what the page says about commits, elections and reads during and after a change of voters.

import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { describeNote } from '../../../i18n/en/events/describeEvent.ts';
import { plainText } from '../../../i18n/text.ts';
import type { Note } from '../../../raft/notes.ts';
import type { RaftOptions } from '../../../raft/types.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../../trace/traceHash.ts';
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

/** Commits entries among five voters, and gets stuck in the joint configuration towards S1, S2 and S3, with only S1 and S2 left. */
async function stickInJointConfiguration(options: Partial<RaftOptions>): Promise<Player> {
  const cluster = emptyClusterSetup(5);
  const player = await Player.start({ cluster: { ...cluster, options: { ...cluster.options, ...options } } }, 0);
  await player.give({ type: 'campaign', node: 'S1' });
  await player.wait(200);
  await player.give({ type: 'partition', groups: [['S1', 'S2']] });
  await player.give({ type: 'change', via: 'S1', voters: ['S1', 'S2', 'S3'], learners: [] });
  return player;
}

/** Returns the sentences for the notes of one kind by S1 and S2, since the joint configuration began. */
function sentencesSinceChange({ page }: Player, kind: Note['what']): string[] {
  const { events } = page.state;
  return events
    .slice(events.findIndex(({ command }) => command?.type === 'change'))
    .filter(({ node }) => node === 'S1' || node === 'S2')
    .flatMap((event) => event.notes.filter(({ what }) => what === kind).map((note) => describeNote(event, note)))
    .map(({ full, numbers }) => `${plainText(full)}${numbers ?? ''}`);
}

it.each([
  ['voteCounted', { preVote: false, checkQuorum: true }],
  ['preVoteCounted', { preVote: true, checkQuorum: true }],
  ['quorumLost', { checkQuorum: true }],
] as const)('says in a note %s that a joint configuration needs two majorities', async (kind, options) => {
  const player = await stickInJointConfiguration(options);
  await player.wait(2000);
  const sentences = sentencesSinceChange(player, kind);
  expect(sentences).not.toEqual([]);
  for (const sentence of sentences) expect(sentence).toMatch(/needs a majority of both the old and the new voters[^≥<]*$/);
});

it('explains a read and an election in a joint configuration by two majorities', async () => {
  const player = await stickInJointConfiguration({});
  await player.wait(50);
  await player.give({ type: 'partition', groups: [['S1', 'S2', 'S4']] });
  await player.give({ type: 'read', to: 'S1', key: 'x', mode: 'readIndex' });
  await player.wait(100);
  expect(sentencesSinceChange(player, 'readServed')).toEqual([
    expect.stringContaining('both the old and the new voters says that it still leads'),
  ]);

  const elected = await stickInJointConfiguration({});
  await elected.wait(50);
  await elected.give({ type: 'partition', groups: [['S2', 'S3', 'S4']] });
  await elected.give({ type: 'campaign', node: 'S2' });
  await elected.wait(100);
  expect(sentencesSinceChange(elected, 'becameLeader')).toEqual([
    expect.stringContaining('with a majority of both the old and the new voters'),
  ]);
});

it('hashes an event of a joint configuration as existing links do', async () => {
  const event = (await removeFourthVoter()).page.state.events.find(({ isJoint }) => isJoint);
  const { isJoint, ...asInLinks } = assertDefined(event, 'an event in the joint configuration');
  const [marked, unmarked] = [createTraceHash(), createTraceHash()];
  hashEvent(marked, { ...asInLinks, ...(isJoint && { isJoint }) });
  hashEvent(unmarked, asInLinks);
  expect(traceDigest(marked)).toBe(traceDigest(unmarked));
});

it('says that a majority is of today’s voters if others committed the entry', async () => {
  const player = await removeFourthVoter();
  expect(why(player, 'S1', 2)).toContain('2 are enough for a majority of today’s voters.');
  expect(why(player, 'S1', 4)).toContain('2 are enough for a majority.');
});
