// Checks that the "Why?" answers name the reason that matters in awkward elections and commits.

import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { renderPlainExplanation } from '../../../i18n/en/why/plainExplanation.testkit.ts';
import type { RaftOptions } from '../../../raft/types.ts';
import { ManualTestCluster } from '../../../session/facts/why/manualCluster.testkit.ts';
import type { Frame } from '../../../session/contract/frame.ts';
import { explainEntry } from '../../../session/facts/why/whyEntry.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { Player, WRITE } from '../narration/player.testkit.ts';
import { why } from './answerText.testkit.ts';

/** Starts a cluster that S1 leads. */
async function start(size: number, options: Partial<RaftOptions> = {}): Promise<Player> {
  const player = await Player.start({ cluster: emptyClusterSetup(size, { ...firstVisitSetup.cluster.options, ...options }) }, 0);
  await player.give({ type: 'campaign', node: 'S1' });
  await player.wait(200);
  return player;
}

it('tells an entry on a majority that can be overwritten, as in Figure 8, from one that can’t', async () => {
  const withLastLog = (log: number[]) => ManualTestCluster.of([[1, 2], [1, 2], [1, 2], [1], log].map((each) => ({ log: each, term: 4 })));
  expect(why(await withLastLog([1, 3]), 'S2', 2)).toMatch(/But S5 could win without it.*ends in a later term/);
  const safe = why(await withLastLog([1]), 'S2', 2);
  expect(safe).toContain('no node without it can win');
  expect(safe).not.toContain('doesn’t make it safe');
});

it('calls a vote split once the last vote is cast', async () => {
  const cluster = await ManualTestCluster.of([{}, {}, {}, {}]);
  for (const node of ['S1', 'S2']) await cluster.command({ type: 'campaign', node });
  await cluster.deliver('RequestVote', { from: 'S1', to: 'S3' });
  expect(why(cluster, 'S1')).not.toContain('split');
  await cluster.deliver('RequestVote', { from: 'S2', to: 'S4' });
  await cluster.deliver('RequestVote');
  await cluster.deliver('RequestVoteReply');
  expect(why(cluster, 'S1')).toMatch(/S2 and S4 said no, because they had already voted.*split between S1 and S2/);
  expect(why(cluster, 'S3')).toContain('split between S1 and S2');
});

it('doesn’t blame a split vote if no candidate can reach a majority', async () => {
  const cluster = await ManualTestCluster.of([{}, {}, {}, {}]);
  await cluster.command({
    type: 'partition',
    groups: [
      ['S1', 'S3'],
      ['S2', 'S4'],
    ],
  });
  for (const node of ['S1', 'S2']) await cluster.command({ type: 'campaign', node });
  await cluster.deliver('RequestVote');
  expect(['S3', 'S4'].map((id) => cluster.page.node(id).votedFor)).toEqual(['S1', 'S2']);
  expect(why(cluster, 'S3')).not.toContain('split');
});

it('expects a recorded commit only after the network has healed', async () => {
  const player = await start(3);
  const { page } = player;
  await player.give({ type: 'partition', groups: [['S1'], ['S2', 'S3']] });
  await player.give({ type: 'propose', to: 'S1', command: { set: ['x', '1'] } });
  await player.wait(30);
  const blocked = page.state.frame;
  await player.give({ type: 'heal', links: null });
  const healed = page.state.frame;
  await player.wait(200);
  const expectsCommit = (frame: Frame) =>
    explainEntry(frame, page.state.events, assertDefined(frame.nodes[0], 'S1'), 2)?.chain.some(
      ({ kind, state }) => kind === 'event' && state === 'expected',
    );
  expect([blocked, healed].map(expectsCommit)).toEqual([false, true]);
});

it('doesn’t say that a leader will repair the log of a node that it has removed', async () => {
  const player = await start(3);
  await player.give({ type: 'partition', groups: [['S1'], ['S2', 'S3']] });
  await player.give({ type: 'propose', to: 'S1', command: { set: ['x', '1'] } });
  await player.give({ type: 'campaign', node: 'S2' });
  await player.wait(200);
  expect(why(player, 'S1', 2)).toContain('S2 will make S1 replace');
  await player.give({ type: 'change', via: 'S2', voters: ['S2', 'S3'], learners: [] });
  await player.wait(200);
  expect(why(player, 'S1', 2)).toContain('Any leader that sends entries to S1 will make S1 replace');
});

it('says that a voter refused because of its log', async () => {
  const cluster = await ManualTestCluster.of([{ log: [1] }, { log: [1, 1] }, { log: [1] }]);
  await cluster.elect('S1', ['S2']);
  expect(why(cluster, 'S1')).toContain('S2 said no, because its log was newer. S3 is being asked.');
});

it('blames a disk that is slower than the election timeout', async () => {
  for (const ms of [100, 400]) {
    const player = await start(3);
    await player.give({ type: 'slow', node: 'S2', settings: { fsyncMs: [ms, ms] } });
    await player.give({ type: 'campaign', node: 'S2' });
    expect(why(player, 'S2').includes('A disk write on S2 takes longer')).toBe(ms === 400);
  }
});

it('doesn’t expect an election from the follower of a replaced leader', async () => {
  const player = await start(5);
  await player.give({
    type: 'partition',
    groups: [
      ['S1', 'S2'],
      ['S3', 'S4', 'S5'],
    ],
  });
  await player.give({ type: 'campaign', node: 'S5' });
  await player.wait(800);
  expect(why(player, 'S2')).toContain('S2 still follows S1, the old leader of term 1');
  for (const node of ['S3', 'S4', 'S5']) await player.give({ type: 'crash', node });
  expect(why(player, 'S2')).toMatch(/Why is there no leader.*S2 still follows S1/);
  expect(why(player, 'S2')).not.toMatch(/timer is due|S2 becomes a candidate/);
});

it('doesn’t give a retry for another follower as the cause of a heartbeat', async () => {
  const player = await start(3);
  await player.give({ type: 'crash', node: 'S3' });
  await player.press(WRITE, 200);
  for (let beats = 0; beats < 8; beats += 1) {
    await player.wait(50);
    expect(why(player, 'S2')).toMatch(/S1’s heartbeat timer|S1 sends [^"]*heartbeat/);
    expect(why(player, 'S2')).not.toContain('S3');
  }
});

it('counts a past commit or election among the voters of its time', async () => {
  const player = await start(5, { membership: 'joint' });
  await player.give({ type: 'change', via: 'S1', voters: ['S1', 'S2'], learners: [] });
  expect(why(player, 'S1', 1)).toContain('a majority of both the old and the new voters');
  await player.wait(500);
  expect(why(player, 'S1', 1)).toContain('voters at that time: S1, S2, S3, S4 and S5');
  expect(why(player, 'S1', 2)).toMatch(/two majorities: one of S1, S2, S3, S4 and S5, and one of S1 and S2.*S1 commits entry 2/);
  expect(why(player, 'S1', 2)).not.toContain('2 ≥ 2');
  expect(why(player, 'S1', 3)).not.toContain('The commit took');
  expect(why(player, 'S1')).toContain('The election took a majority of the voters at that time');
});

it('doesn’t count a learner’s copy', async () => {
  const player = await start(4);
  await player.give({ type: 'change', via: 'S1', voters: ['S1', 'S2', 'S3'], learners: ['S4'] });
  await player.wait(300);
  await player.give({
    type: 'partition',
    groups: [
      ['S1', 'S4'],
      ['S2', 'S3'],
    ],
  });
  await player.press(WRITE, 60);
  expect(why(player, 'S4')).toContain('S4 has it, but only the copies of voters count');
  await player.wait(1500);
  expect(why(player, 'S4')).toMatch(/be overwritten.*"1 < 2"/);
});

it('says that a candidate was removed', async () => {
  const player = await start(3);
  await player.give({ type: 'partition', groups: [['S1', 'S2'], ['S3']] });
  await player.give({ type: 'change', via: 'S1', voters: ['S1', 'S2'], learners: [] });
  await player.wait(800);
  expect(why(player, 'S3')).toMatch(/Why isn’t S3 leader yet.*S3 was removed/);
  await player.give({ type: 'crash', node: 'S1' });
  expect(why(player, 'S3')).toContain('S3 was removed');
});

it('explains a read that waits at an isolated leader', async () => {
  const player = await start(3);
  await player.give({ type: 'partition', groups: [['S1'], ['S2', 'S3']] });
  await player.give({ type: 'read', to: 'S1', key: 'x', mode: 'readIndex' });
  expect(why(player, 'S1')).toContain('confirm that S1 still leads. It has no such reply from S2 and S3.');
});

it('says that a restarted node has forgotten a commit', async () => {
  const player = await start(3);
  for (const type of ['crash', 'restart'] as const) await player.give({ type, node: 'S2' });
  expect(why(player, 'S2', 1)).toContain('S2 knew that before its crash');
});

it('doesn’t offer hope for an entry whose only holder can’t win', async () => {
  const cluster = await ManualTestCluster.of([{ log: [1, 2, 2] }, { log: [1, 3] }, { log: [1, 3] }]);
  expect(why(cluster, 'S1', 2)).toContain('only a node without it can win');
});

it('says that copies won’t commit an entry from an earlier term, even before it has them', async () => {
  const cluster = await ManualTestCluster.of([{ log: [1, 2] }, { log: [1] }, { log: [1] }], { noOpOnElection: false });
  await cluster.elect('S1', ['S2']);
  expect(why(cluster, 'S1', 2)).toContain('Copies alone won’t commit it');
});

it('doesn’t justify a vote for an older log, or call the winner’s own entry committed', async () => {
  const cluster = await ManualTestCluster.of([{}, {}, { term: 1 }], {}, ['votes-blindly']);
  await cluster.elect('S1', ['S2']);
  await cluster.deliver('AppendEntries', { to: 'S2' });
  await cluster.deliver('AppendEntriesReply');
  await cluster.elect('S3', ['S2']);
  expect(why(cluster, 'S2')).toMatch(/t0@0 < t1@1.*a correct node would refuse/);
  expect(why(cluster, 'S3')).toContain('Why does S3 lead?');
  expect(why(cluster, 'S3')).not.toContain('All of its log is committed');
});

it('names a second leader of the same term', async () => {
  const cluster = await ManualTestCluster.of([{}, {}], {}, ['half-is-enough']);
  for (const node of ['S1', 'S2']) await cluster.elect(node, []);
  expect(why(cluster, 'S1')).toContain('S2 also leads term 1');
});

it('allows for a win before a later term arrives', async () => {
  const cluster = await ManualTestCluster.of([{}, {}, { term: 5 }]);
  expect(renderPlainExplanation(cluster.whatIf('S1', 'campaign')).remark).toContain('would lose, or step down');
});

it('knows in manual mode that a node may campaign until its removal is committed', async () => {
  const cluster = await ManualTestCluster.of([{}, {}], { membership: 'single' });
  await cluster.elect('S1', ['S2']);
  await cluster.deliver('AppendEntries');
  await cluster.deliver('AppendEntriesReply');
  await cluster.command({ type: 'change', via: 'S1', voters: ['S2'], learners: [] });
  for (const type of ['crash', 'restart'] as const) await cluster.command({ type, node: 'S1' });
  expect(why(cluster, 'S1')).toContain('Why may S1 still start an election?');
});
