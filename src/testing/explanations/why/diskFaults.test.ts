// Follows the "Why?" answers through a run in which a wiped disk and a full one block a write, and tries the remedies that they name.

import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { renderPlainExplanation } from '../../../i18n/en/why/plainExplanation.testkit.ts';
import { explainEntry } from '../../../session/facts/why/whyEntry.ts';
import { explainNode } from '../../../session/facts/why/whyNode.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { Player, WRITE } from '../narration/player.testkit.ts';

async function wipeFollower(): Promise<Player> {
  const player = await Player.start({ cluster: emptyClusterSetup(3, firstVisitSetup.cluster.options) });
  await player.press(WRITE, 300);
  for (const type of ['crash', 'wipe', 'restart'] as const) await player.give({ type, node: 'S1' });
  return player;
}

async function blockWrite(): Promise<Player> {
  const player = await wipeFollower();
  await player.give({ type: 'nodeDisk', node: 'S3', mode: 'full' });
  await player.press(WRITE, 1000);
  return player;
}

function ask({ page }: Player, node: string, start: string): string {
  const answers = explainNode(page.state.frame, page.state.events, page.node(node)).map(renderPlainExplanation);
  const found = answers.find(({ question }) => question.startsWith(start));
  const { answer, remark } = assertDefined(found, start);
  return `${answer} ${remark}`.replaceAll('\u00a0', ' ');
}

it('suggests asking about the waiting write', async () => {
  expect((await blockWrite()).text.question).toBe('Why isn’t x = pear committed yet?');
});

it('says that the wiped node refuses the write, whether or not a copy is in flight', async () => {
  const player = await blockWrite();
  for (let i = 0; i < 20; i += 1) {
    expect(ask(player, 'S2', 'Why isn’t x')).toContain('S1 refuses it, because it has lost earlier entries.');
    await player.wait(7);
  }
});

it('names an election as a remedy, which works', async () => {
  const player = await blockWrite();
  for (const answer of [ask(player, 'S2', 'Why isn’t x'), ask(player, 'S1', 'Why hasn’t'), ask(player, 'S1', 'Why did S1 refuse')])
    expect(answer).toContain('crash and restart S2');
  for (const type of ['crash', 'restart'] as const) await player.give({ type, node: 'S2' });
  await player.wait(3000);
  expect(player.page.node('S1').dict.get('x')).toBe('pear');
});

it('names freeing up space as a remedy, which works', async () => {
  const player = await blockWrite();
  expect(ask(player, 'S2', 'Why isn’t x')).toContain('S3 has a full disk: free up space, then restart it.');
  await player.give({ type: 'nodeDisk', node: 'S3', mode: 'timed' });
  await player.give({ type: 'restart', node: 'S3' });
  await player.wait(1000);
  expect(player.page.node('S2').dict.get('x')).toBe('pear');
  expect(player.text.question).not.toContain('committed yet');
});

it('says that the wipe broke an assumption, not the full disk', async () => {
  expect(ask(await blockWrite(), 'S3', 'Why did S3 stop')).toContain('Earlier, S1’s disk was wiped. That broke an assumption of Raft');
});

it('qualifies the claim that a wiped transfer target is up to date as the leader’s belief', async () => {
  const player = await wipeFollower();
  await player.give({ type: 'transfer', from: 'S2', to: 'S1' });
  expect(ask(player, 'S2', 'Why does S2 take no')).toContain('As far as S2 knows, S1 has all of its log.');
});

it('promises a reply to a repeated command only if its entry commits', async () => {
  const player = await blockWrite();
  for (let i = 0; i < 2; i += 1) await player.give({ type: 'propose', to: 'S2', command: { set: ['y', '1'], client: 'c1', seq: 1 } });
  const { frame, events } = player.page.state;
  const why = assertDefined(explainEntry(frame, events, player.page.node('S2'), 5), 'an answer');
  expect(renderPlainExplanation(why).remark).toContain('the same reply again if this entry commits.');
});
