// Checks what the page says about clusters with stalled, wiped or removed nodes, learners, snapshots and bugs.

import { expect, it } from 'vitest';
import { renderPlainExplanation } from '../../i18n/en/why/plainExplanation.testkit.ts';
import type { RaftOptions } from '../../raft/types.ts';
import { tolerableNodeFailures } from '../../session/facts/faultTolerance.ts';
import { predictFirstTimeout } from '../../session/facts/headline/electionFacts.ts';
import { displayedClusterMembership } from '../../session/facts/members/memberFacts.ts';
import { detectStuckElection } from '../../session/facts/stuckElection.ts';
import { explainNode } from '../../session/facts/why/whyNode.ts';
import { firstVisitSetup } from '../../session/page/initialRun.ts';
import type { LinkSettings, RunCommand } from '../../trace/command.ts';
import { emptyClusterSetup } from '../../trace/run.ts';
import { Player, WRITE } from './narration/player.testkit.ts';

/** Starts three nodes, of which S2 leads. */
function start(options: Partial<RaftOptions> = {}, bugs: string[] = []): Promise<Player> {
  return Player.start({ cluster: { ...emptyClusterSetup(3, { ...firstVisitSetup.cluster.options, ...options }), bugs } });
}

function answersAbout({ page }: Player, node: string): string {
  const answers = explainNode(page.state.frame, page.state.events, page.node(node)).map(renderPlainExplanation);
  return answers
    .map(({ answer, remark }) => `${answer} ${remark ?? ''}`)
    .join(' ')
    .replaceAll('\u00a0', ' ');
}

it('doesn’t give up on a write while the followers wait for their disks', async () => {
  const player = await start();
  for (const node of ['S1', 'S3']) await player.give({ type: 'slow', node, settings: { fsyncMs: [80, 80], waitsForDisk: true } });
  await player.press(WRITE, 60);
  expect(['S1', 'S3'].map((id) => player.page.node(id).status)).toEqual(['paused', 'paused']);
  expect(JSON.stringify(player.text)).not.toMatch(/can’t|Resume/);
  expect(answersAbout(player, 'S2')).toContain('S1 and S3 are slow and frozen only for a while');
  await player.wait(200);
  expect(player.page.node('S2').dict.get('x')).toBe('apple');
});

it('doesn’t predict who times out first once a node can stall', async () => {
  const player = await start();
  await player.give({ type: 'crash', node: 'S2' });
  await player.wait(50);
  expect(predictFirstTimeout(player.page.state.frame)).not.toBeNull();
  await player.give({ type: 'slow', node: 'S1', settings: { pauses: { everyMs: [20, 20], forMs: [500, 500] } } });
  expect(predictFirstTimeout(player.page.state.frame)).toBeNull();
});

it.each<LinkSettings>([{ loss: 0.9 }, { latencyMs: [900, 900] }])('doesn’t rely on heartbeats over a link with %j', async (settings) => {
  const player = await start();
  await player.give({ type: 'cut', links: [{ from: 'S2', to: 'S1' }] });
  expect(predictFirstTimeout(player.page.state.frame)?.id).toBe('S1');
  await player.give({ type: 'network', link: { from: 'S2', to: 'S3' }, settings });
  expect(predictFirstTimeout(player.page.state.frame)).toBeNull();
});

it('doesn’t blame Raft for an election that one slow link prevents', async () => {
  const player = await start();
  await player.give({ type: 'network', link: { from: 'S1', to: 'S3' }, settings: { latencyMs: [900, 900] } });
  await player.give({ type: 'crash', node: 'S2' });
  await player.wait(4000);
  const { frame, setup } = player.page.state;
  expect(frame.time - (frame.leaderlessSince ?? NaN)).toBeGreaterThan(3900);
  expect(detectStuckElection(frame, setup.cluster.options)).toBeNull();
});

it.each<RunCommand>([
  { type: 'disk', settings: { fsyncMs: [400, 400] } },
  { type: 'slow', node: 'S1', settings: { fsyncMs: [900, 900] } },
  { type: 'nodeDisk', node: 'S1', mode: 'manual' },
  { type: 'disk', settings: { fsyncMs: [1, 1], mode: 'manual' } },
  { type: 'clockRate', node: 'S1', rate: 20 },
])('doesn’t blame Raft for an election that $type prevents', async (command) => {
  const player = await start();
  await player.give({ type: 'crash', node: 'S2' });
  await player.give(command);
  await player.wait(4000);
  const { frame, setup } = player.page.state;
  expect(frame.time - (frame.leaderlessSince ?? NaN)).toBeGreaterThan(3900);
  expect(detectStuckElection(frame, setup.cluster.options)).toBeNull();
});

it('counts the entries that a node missed, although the others have compacted theirs', async () => {
  const player = await start({ snapshotThreshold: 2 });
  await player.give({ type: 'crash', node: 'S1' });
  await player.give({ type: 'campaign', node: 'S3' });
  await player.wait(300);
  for (let i = 0; i < 4; i += 1) await player.press(WRITE, 200);
  await player.give({ type: 'restart', node: 'S1' });
  expect(player.page.node('S3').commitIndex - player.page.node('S1').entries.length).toBe(5);
  expect(player.text.title).toBe('S1 is back and has missed five entries.');
});

it('neither counts on a wiped node nor says that it gets a snapshot', async () => {
  const player = await start({ snapshotThreshold: 2 });
  await player.press(WRITE, 300);
  expect(tolerableNodeFailures(player.page.state.frame)).toBe(1);
  for (const type of ['crash', 'wipe', 'restart'] as const) await player.give({ type, node: 'S1' });
  await player.wait(1000);
  expect(player.page.node('S1').snapshotIndex).toBe(0);
  expect(tolerableNodeFailures(player.page.state.frame)).toBe(0);
  expect(answersAbout(player, 'S1')).not.toMatch(/sends (the|its) snapshot/);
});

it('keeps a committed membership when all the nodes that know it are down', async () => {
  const player = await start();
  await player.give({ type: 'pause', node: 'S1' });
  await player.give({ type: 'change', via: 'S2', voters: ['S2', 'S3'], learners: [] });
  await player.wait(500);
  for (const node of ['S2', 'S3']) await player.give({ type: 'crash', node });
  expect(displayedClusterMembership(player.page.state.frame).config.voters).toEqual(['S2', 'S3']);
});

it('doesn’t discuss a learner’s chances in an election', async () => {
  const player = await start();
  await player.give({ type: 'change', via: 'S2', voters: ['S2', 'S3'], learners: ['S1'] });
  await player.wait(500);
  await player.give({ type: 'partition', groups: [['S1'], ['S2', 'S3']] });
  await player.wait(100);
  expect(player.page.node('S1').role).toBe('learner');
  expect(answersAbout(player, 'S1')).not.toMatch(/\bwin\b/);
});

it.each([
  ['half-is-enough', true],
  ['no-deduplication', false],
])('with %s, warns that an election’s rules have changed: %s', async (bug, warns) => {
  expect(answersAbout(await start({}, [bug]), 'S2').includes('A bug changes')).toBe(warns);
});

it('treats a link that loses every message like a cut one', async () => {
  const player = await start({ checkQuorum: false });
  await player.give({ type: 'network', link: { from: 'S2', to: 'S1' }, settings: { loss: 1 } });
  await player.give({ type: 'network', link: { from: 'S3', to: 'S2' }, settings: { loss: 1 } });
  expect(player.text.body).toContain('S2 leads term 1, but can’t get replies from a majority.');
  expect(answersAbout(player, 'S1')).toContain('The link from S2 to S1 loses every new message');
  await player.give({ type: 'heal', links: null });
  expect(player.text.title).toBe('Some links lose every new message.');
  await player.press(WRITE, 60);
  expect(answersAbout(player, 'S2')).toContain('S3 can’t reply, because its link back loses every message');
  expect(answersAbout(player, 'S2')).toContain('so S2 can’t commit it now');
});

it('doesn’t give up on a network that loses every message but delivers duplicates', async () => {
  const player = await start();
  await player.give({ type: 'network', link: null, settings: { loss: 1, duplicate: 1 } });
  expect(player.text.body).toBe('Only duplicates get through. S2 leads term 1.');
  await player.press(WRITE, 200);
  expect(player.text.title).toBe('x = apple is committed.');
});

it.each(['restart', 'heal'] as const)('says that a node has caught up after a %s only once it has saved the entries', async (repair) => {
  const player = await start({ preVote: true });
  await player.give({ type: 'slow', node: 'S1', settings: { fsyncMs: [600, 600] } });
  await player.give(repair === 'heal' ? { type: 'partition', groups: [['S1'], ['S2', 'S3']] } : { type: 'crash', node: 'S1' });
  await player.press(WRITE, 200);
  // A heal that directly follows a write would leave the headline to the write.
  await player.give({ type: 'heartbeat', node: 'S2' });
  await player.give(repair === 'heal' ? { type: 'heal', links: null } : { type: 'restart', node: 'S1' });
  await player.wait(400);
  expect(player.page.node('S1')).toMatchObject({ entries: { length: 2 }, durableIndex: 1 });
  expect(player.text.title).toBe(
    repair === 'heal' ? 'The network has healed, but S1 is still behind.' : 'S1 is back and has yet to save what it missed.',
  );
  await player.wait(600);
  expect(player.text.title).toBe('S1 has caught up.');
});

it('doesn’t speak of a crash when a node stops on a full disk', async () => {
  const player = await start();
  await player.give({ type: 'partition', groups: [['S2'], ['S1', 'S3']] });
  await player.give({ type: 'nodeDisk', node: 'S2', mode: 'full' });
  await player.press(WRITE, 20);
  expect(player.text).toMatchObject({
    title: 'x = apple is gone.',
    question: 'Why did S2 stop?',
    writes: ['x = apple: lost, never saved'],
  });
  expect(player.text.body).toContain('S2 went down before saving it to disk.');
});

it('doesn’t count on a node that a bug restarted with an empty log', async () => {
  const player = await start({}, ['returns-with-empty-disk']);
  await player.press(WRITE, 300);
  for (const type of ['crash', 'restart'] as const) await player.give({ type, node: 'S1' });
  await player.wait(1000);
  expect(player.page.node('S1').entries).toEqual([]);
  expect(tolerableNodeFailures(player.page.state.frame)).toBe(0);
});

it('expects a leader to step down on the reply to a heartbeat that it sent before total loss began', async () => {
  const player = await start({ preVote: false });
  await player.give({ type: 'partition', groups: [['S1'], ['S2', 'S3']] });
  await player.give({ type: 'campaign', node: 'S1' });
  await player.wait(50);
  await player.give({ type: 'heal', links: null });
  await player.give({ type: 'heartbeat', node: 'S2' });
  await player.give({ type: 'network', link: { from: 'S2', to: 'S1' }, settings: { loss: 1 } });
  const crash = { type: 'crash', node: 'S3' } as const;
  expect(player.page.dryRun([{ kind: 'command', command: crash }], player.time)[0]?.loss?.leader).toBeNull();
  await player.give(crash);
  await player.wait(80);
  expect(player.page.node('S2').role).toBe('follower');
});

it('names the held disks that a write is waiting for', async () => {
  const player = await start();
  await player.wait(200);
  for (const node of ['S1', 'S3']) await player.give({ type: 'nodeDisk', node, mode: 'manual' });
  await player.press(WRITE, 100);
  expect(player.text.body).toContain('S1 and S3 can’t save it while their disks hold writes.');
  expect(tolerableNodeFailures(player.page.state.frame)).toBeNull();
});

it('says why it stops promising anything after a wipe', async () => {
  const player = await start();
  await player.press(WRITE, 200);
  for (const type of ['crash', 'wipe', 'restart'] as const) await player.give({ type, node: 'S1' });
  expect(player.text.body).toContain('Wiping S1’s disk broke an assumption of Raft, so its guarantees no longer apply.');
});

it('doesn’t say who will time out first under a frozen leader once a node has', async () => {
  const player = await start();
  for (const node of ['S2', 'S1']) await player.give({ type: 'pause', node });
  await player.wait(400);
  await player.wait(20);
  expect(player.page.node('S3').role).toBe('candidate');
  expect(player.text.body).not.toContain('time out first');
});

it('names the bug at a violation, even if no listed rule is changed', async () => {
  const player = await start({}, ['returns-with-empty-disk']);
  await player.give({ type: 'crash', node: 'S1' });
  expect(answersAbout(player, 'S3')).not.toContain('bug');
  await player.give({ type: 'restart', node: 'S1' });
  expect(answersAbout(player, 'S1')).toContain('changed by the bug returns-with-empty-disk');
});
