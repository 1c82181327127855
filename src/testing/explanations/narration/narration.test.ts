// Follows the narration of free play through chosen runs, including faults that the suggested buttons can't cause.

import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { whyWords } from '../../../i18n/en/why/whyWords.ts';
import { plainText } from '../../../i18n/text.ts';
import type { DictCommand } from '../../../raft/types.ts';
import { eventAt } from '../../../session/facts/eventWindow.ts';
import { findDeletedWrites } from '../../../session/facts/deletedWrites.ts';
import { narrationFacts } from '../../../session/facts/headline/narrationFacts.ts';
import { writeFates } from '../../../session/facts/headline/writeFates.ts';
import { suggestWhyQuestion } from '../../../session/facts/suggestions.ts';
import { explainEvent } from '../../../session/facts/why/causeChain.ts';
import { explainEntry } from '../../../session/facts/why/whyEntry.ts';
import { explainNode, whyQuestionKeyOf } from '../../../session/facts/why/whyNode.ts';
import { defaultAutoClientSettings } from '../../../trace/client.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../../../trace/run.ts';
import type { Violation } from '../../../trace/verdict.ts';
import { chooseByTestTier } from '../../sweep.ts';
import type { RunCommand } from '../../../trace/command.ts';
import { CRASH, PARTITION, Player, WRITE } from './player.testkit.ts';

const quickRun = (size = 5, seed = 1) =>
  Player.start({ seed, cluster: emptyClusterSetup(size), network: defaultNetworkSettings, disk: defaultDiskSettings }, 2000);

/** Commits x = apple, and then writes x = pear to S2 while that is in a minority. */
async function writeInMinority(): Promise<Player> {
  const player = await Player.start();
  await player.press(WRITE, 300);
  await player.press(PARTITION);
  await player.press(WRITE, 60);
  return player;
}

/** Plays event by event until the title matches. */
async function stepUntil(player: Player, title: RegExp): Promise<void> {
  for (let steps = 0; steps < 500 && !title.test(player.text.title); steps += 1)
    player.page.applyUpdate(await player.page.engine.step(null));
  expect(player.text.title).toMatch(title);
}

it('narrates a write through commit and failover, and each fault button turns into its undo', async () => {
  const player = await Player.start();
  expect(player.buttons).toEqual(['Write x = apple', 'Crash S2', 'Partition the network']);
  expect(player.text).toMatchObject({ title: 'S2 leads term 1.', question: 'Why did S2 win?' });
  expect(player.text.body).toContain('none of them asks for votes.');
  await player.press(WRITE);
  expect(player.text).toMatchInlineSnapshot(`
    {
      "body": "Only one of five nodes has it. It takes three to commit it. Entry 1 is a no-op, an empty entry that a new leader adds. S2 leads term 1.",
      "question": "Why isn’t x = apple committed yet?",
      "title": "x = apple is waiting.",
      "writes": [
        "x = apple: waiting, on one of five",
      ],
    }
  `);
  await player.wait(300);
  expect(player.text).toMatchObject({ title: 'x = apple is committed.', question: 'Why is x = apple committed?' });
  await player.press(CRASH);
  expect(player.text.title).toBe('The leader is down.');
  expect(player.commandOf(WRITE)).toBeNull();
  await player.wait(1000);
  expect(player.text).toMatchInlineSnapshot(`
    {
      "body": "S2 is down, but S4 already had it when it won the election. A node without it couldn’t have won. S4 leads term 2.",
      "question": "Why did S4 win?",
      "title": "x = apple survived the crash.",
      "writes": [
        "x = apple: committed, on all five",
      ],
    }
  `);
  await player.press(PARTITION);
  expect(player.buttons).toEqual(['Write x = pear', 'Restart S2', 'Heal the network']);
  await player.press(CRASH);
  await player.press(PARTITION);
  expect(player.buttons).toEqual(['Write x = pear', `Crash ${player.page.leader.id}`, 'Partition the network']);
});

it('says that a write in the minority is gone, until the next action', async () => {
  const player = await writeInMinority();
  expect(player.text.body).toContain('Only two of five nodes have it.');
  await player.wait(1000);
  expect(player.text.title).toBe('x = pear can no longer be committed.');
  await player.press(PARTITION, 3000);
  expect(player.text).toMatchInlineSnapshot(`
    {
      "body": "Only S2 and S3 had it. Two of five isn’t a majority, so it was never committed, and your client never got OK. S4 won term 3 without it, and S2 and S3 had to delete it. S2 and S3 have caught up. S4 leads term 3.",
      "question": "Why was x = pear deleted?",
      "title": "x = pear is gone.",
      "writes": [
        "x = pear: deleted from S2 and S3",
        "x = apple: committed, on all five",
      ],
    }
  `);
  await player.press(CRASH);
  expect(player.text.title).toBe('The leader is down.');
});

it('names the partition among the causes of a deleted write', async () => {
  const player = await writeInMinority();
  await player.wait(1000);
  await player.press(PARTITION, 1000);
  const { events, frame } = player.page.state;
  const deletion = assertDefined(eventAt(events, frame.userActions?.writes.at(-1)?.deletions.at(-1)?.event ?? null), 'the deletion');
  expect(explainEvent(events, deletion).chain.map((link) => plainText(whyWords.link(link)))).toMatchInlineSnapshot(`
    [
      "S2 and S3 are partitioned from S1, S4 and S5",
      "S2 gets x = pear from a client",
      "S4 becomes leader of term 3",
      "The network heals",
      "AppendEntries 1–3, S4 to S2",
      "S2 deletes entry 3",
    ]
  `);
});

it('findDeletedWrites returns a write from its deletion until it leaves the list of recent writes', async () => {
  const player = await writeInMinority();
  const deleted = () => findDeletedWrites(player.page.state.frame);
  await player.wait(1000);
  await player.press(PARTITION);
  expect(deleted().size).toBe(0);
  for (let steps = 0; steps < 500 && deleted().size === 0; steps += 1) player.page.applyUpdate(await player.page.engine.step(null));
  const first = { entry: { index: 3, term: 1, command: { set: ['x', 'pear'] } }, time: player.time };
  expect([...deleted().values()]).toEqual([[first]]);
  await player.wait(1000);
  await player.press(WRITE, 300);
  await player.press(WRITE, 300);
  expect([...deleted().keys()].sort()).toEqual(['S2', 'S3']);
  await player.press(WRITE);
  expect(deleted().size).toBe(0);
});

it('says that a restarted node has missed entries, and then that it has caught up', async () => {
  const player = await Player.start();
  await player.press(WRITE, 300);
  await player.press(CRASH, 1000);
  await player.press(WRITE, 300);
  await player.press(CRASH);
  expect(player.text.title).toBe('S2 is back and has missed two entries.');
  await player.wait(3000);
  expect(player.text.title).toBe('S2 has caught up.');
});

it('the narration is consistent after a rewind past a checkpoint, on a new branch, and after a reload', async () => {
  const player = await writeInMinority();
  const { engine } = player.page;
  await player.wait(1000);
  const beforeHeal = { event: engine.simulation.eventCount, text: player.text };
  await player.press(PARTITION, 25_000);
  const { text, time } = player;
  expect(engine.history.checkpointBefore(() => true).eventCount).toBeGreaterThan(beforeHeal.event + 1000);
  player.page.applyUpdate(await engine.seekEvent(beforeHeal.event));
  expect(player.text).toEqual(beforeHeal.text);
  player.page.applyUpdate(await engine.seekTime(time));
  expect(player.text).toMatchObject({ title: text.title, body: text.body, writes: text.writes });

  player.page.applyUpdate(await engine.seekEvent(beforeHeal.event));
  await player.press(WRITE, 300);
  expect(player.text.writes).toEqual(['x = plum: committed, on three of five', ...beforeHeal.text.writes]);
  const { setup, commands, endTime, endEvents } = engine.playedRun();
  const reloaded = new Player();
  reloaded.page.applyUpdate(await reloaded.page.engine.open({ setup, commands, until: { time: endTime, events: endEvents } }));
  expect(reloaded.text.writes).toEqual([]);
  reloaded.page.applyUpdate(await reloaded.page.engine.seekTime(endTime));
  expect(reloaded.text).toEqual(player.text);
});

it.each(['in flight', 'held', 'in an inbox'])('doesn’t call a write gone while its last copy is %s', async (where) => {
  const player = await Player.start();
  await player.give({ type: 'partition', groups: [['S2', 'S3']] });
  if (where === 'in an inbox') await player.give({ type: 'pause', node: 'S3' });
  await player.press(WRITE);
  const { id } = assertDefined(
    player.page.state.frame.inFlight.findLast(({ message }) => message.to === 'S3'),
    'the entry on its way',
  );
  if (where === 'held') await player.give({ type: 'hold', message: id });
  await player.give({ type: 'crash', node: 'S2' });
  if (where !== 'in flight') await player.wait(100);
  expect(player.text.title).toBe('x = apple is waiting.');
  expect(player.text.body).toContain('a message or a disk still has a copy');
  await player.give(where === 'in an inbox' ? { type: 'crash', node: 'S3' } : { type: 'drop', message: id });
  expect(player.text).toMatchObject({ title: 'x = apple is gone.', writes: ['x = apple: lost, never saved'] });
});

it.each(['a disk', 'an unfinished disk write'])('doesn’t call a write gone while %s has it', async (where) => {
  const player = await Player.start();
  const slowDisk = () => player.give({ type: 'slow', node: 'S2', settings: { fsyncMs: [2000, 2000] } });
  await player.give({ type: 'partition', groups: [['S1', 'S3', 'S4', 'S5']] });
  if (where !== 'a disk') await slowDisk();
  await player.press(WRITE, 700);
  if (where === 'a disk') await slowDisk();
  await player.press(PARTITION, 500);
  expect(player.text.title).toBe('x = apple can no longer be committed.');
  expect(player.text.body).toContain('No node has it in its log');
  await player.wait(5000);
  expect(player.text.title).toBe('x = apple is gone.');
});

it('says that a write was committed although the client got no OK', async () => {
  const player = await Player.start();
  await player.press(WRITE, 10);
  await player.press(CRASH);
  expect(player.text.body).toContain('Your client got no OK, but it may still be committed.');
  await stepUntil(player, /^x = apple is committed, although your client got no OK\.$/);
});

it('explains writes that never reach a log', async () => {
  const player = await Player.start();
  await player.give({ type: 'propose', to: 'S1', command: { delete: 'x' } });
  expect(player.text).toMatchObject({ title: 'The removal of x was refused.', writes: ['The removal of x: refused by S1'] });
  await player.give({ type: 'pause', node: 'S2' });
  expect(player.text.title).toBe('S2 is frozen.');
  await player.press(WRITE);
  expect(player.text.body).toContain('S2 hasn’t handled it yet.');
  await player.give({ type: 'crash', node: 'S2' });
  expect(player.text.body).toContain('S2 went down before it handled the write');
});

it('follows a write that is compacted as soon as it is committed, and ignores automatic clients', async () => {
  const player = await Player.start({ cluster: emptyClusterSetup(5, { snapshotThreshold: 1 }) });
  await player.give({ type: 'startClient', client: 'C1', settings: defaultAutoClientSettings });
  await player.press(WRITE, 2000);
  expect(player.page.leader.snapshotIndex).toBeGreaterThan(3);
  expect(player.text).toMatchObject({ title: 'x = apple is committed.', writes: ['x = apple: committed, on all five'] });
});

it('omits write outcomes if a lesson hides conclusions or a bug is on, and puts a violation in the title', async () => {
  const player = await writeInMinority();
  const { frame } = player.page.state;
  for (const unsure of [
    { ...frame, hidesConclusions: true },
    { ...frame, bugs: ['half-is-enough'] },
  ]) {
    expect(narrationFacts(unsure)).toEqual({ kind: 'cluster', elected: null, removed: [], newConfig: null });
    expect(writeFates(unsure)).toEqual([]);
  }
  const violation = { property: 'Election Safety', event: 7 } as Violation;
  const invariants = frame.invariants.slice(0, 1).map((invariant) => ({ ...invariant, violation }));
  player.page.state = { ...player.page.state, frame: { ...frame, invariants } };
  expect(player.text).toMatchObject({ title: 'Election Safety was violated at event 7.', writes: [] });
  expect(player.text.body).toMatch(/^S2 leads term 1/);
});

it('doesn’t blame a minority if a majority had the write but none of them saved it', async () => {
  const player = await Player.start();
  await player.give({ type: 'disk', settings: { fsyncMs: [2000, 2000] } });
  await player.press(WRITE, 45);
  for (const { id } of player.page.state.frame.nodes) await player.give({ type: 'crash', node: id });
  await player.wait(100);
  expect(player.text.title).toBe('x = apple is gone.');
  expect(player.text.body).toMatch(/^S1, S2, S3, S4 and S5 had it, but no leader committed it, .* went down before saving it to disk\./);
});

it('suggests the key that the user last wrote, and offers no partition for a single node', async () => {
  const player = await quickRun(1);
  expect(player.text.body).not.toContain('the others');
  await player.give({ type: 'propose', to: 'S1', command: { set: ['k', '41'] } });
  expect(player.buttons).toEqual(['Write k = apple', 'Crash S1']);
});

it('calls a leader with three of five the leader, for ten seconds in which the other two ask for votes', async () => {
  const player = await quickRun();
  const { id, currentTerm, config } = player.page.leader;
  const others = config.voters.filter((voter) => voter !== id);
  await player.give({ type: 'partition', groups: [[id, ...others.slice(2)], others.slice(0, 2)] });
  const stepMs = chooseByTestTier(250, 10);
  for (let ms = 0; ms < 10_000; ms += stepMs) {
    await player.wait(stepMs);
    expect(player.text.body).toMatch(new RegExp(`^${id} leads term ${currentTerm}(, with three of five)?\\.`));
  }
  expect(player.text.body).toContain('for votes and can’t win.');
  expect(player.text.question).toMatch(/^Why can’t S\d win\?$/);
});

it('offers only questions that the inspector answers', async () => {
  const seen = new Set<string>();
  for (const seed of chooseByTestTier([1], [1, 2, 3])) {
    const player = await quickRun(5, seed);
    await player.press(PARTITION);
    await player.press(WRITE, 1000);
    for (const button of [2, 0, 2, 0, 1, 2, 1, 1, 0, 2, 1, 2]) {
      await player.press(button);
      for (let ms = 0; ms < 300 * seed; ms += 15) {
        await player.wait(15);
        const { frame, events } = player.page.state;
        const question = suggestWhyQuestion({ frame, events });
        if (question === null) continue;
        const { about, kind } = question;
        seen.add(kind);
        if (about.kind === 'event') {
          expect(events.find(({ id }) => id === about.event)?.notes.map(({ what }) => what)).toContain('truncated');
          continue;
        }
        const node = player.page.node(about.node);
        const answers = about.kind === 'node' ? explainNode(frame, events, node) : [explainEntry(frame, events, node, about.index)];
        expect(answers.map((why) => (why === null ? null : whyQuestionKeyOf(why)))).toContain(kind);
      }
    }
  }
  expect([...seen].sort()).toEqual(['committed', 'deleted', 'down', 'leads', 'notElected', 'thinksItLeads', 'waits']);
});

it('a write to an old leader isn’t committed, although its index is', async () => {
  const player = await Player.start();
  await player.press(PARTITION, 1000);
  await player.give({ type: 'propose', to: 'S2', command: { set: ['x', 'old'] } });
  await player.wait(100);
  expect(player.text).toMatchObject({ title: 'x = old can no longer be committed.', writes: ['x = old: can’t be committed'] });
  await player.press(PARTITION, 1000);
  expect(player.text.title).toBe('x = old is gone.');
});

/** Returns the answer to the suggested question about a node or an entry. */
function suggestedAnswer({ page: { state } }: Player): string {
  const about = assertDefined(suggestWhyQuestion(state), 'a question').about;
  const node = assertDefined(
    state.frame.nodes.find(({ id }) => 'node' in about && id === about.node),
    'a node',
  );
  const why =
    about.kind === 'entry'
      ? explainEntry(state.frame, state.events, node, about.index)
      : explainNode(state.frame, state.events, node).find((each) => each.about.kind === 'leads');
  return plainText(whyWords.format(assertDefined(why, 'an explanation')).answer).replaceAll('\u00a0', ' ');
}

it('a leader that gets no replies keeps its followers, and its entry is committed by one of the next term', async () => {
  const player = await Player.start();
  await player.give({ type: 'cut', links: ['S1', 'S3', 'S4', 'S5'].map((from) => ({ from, to: 'S2' })) });
  expect(player.text.body).toMatch(/S2 gets replies from no other node, so it can’t commit anything new\.$/);
  await player.press(WRITE, 1000);
  expect(suggestedAnswer(player)).toContain('S1, S3, S4 and S5 can’t reply, because their links back are cut.');
  await player.press(CRASH, 1500);
  expect(suggestedAnswer(player)).toMatch(/^It is from term 1, so its own copies weren’t enough .* But a majority saved entry 3,/);
});

it('removed nodes count neither as followers nor towards the copies', async () => {
  const player = await Player.start();
  await player.give({ type: 'change', via: 'S2', voters: ['S2', 'S4', 'S5'], learners: [] });
  await player.wait(500);
  expect(suggestedAnswer(player)).toContain('. S4 and S5 follow it');
  await player.give({ type: 'crash', node: 'S4' });
  await player.press(WRITE, 300);
  expect(player.text.writes).toEqual(['x = apple: committed, on two of three voters']);
});

it.each<[DictCommand, string]>([
  [{ cas: ['x', 'pear', 'plum'] }, 'the comparison failed'],
  [{ append: ['x', 'pie'] }, 'the key’s value isn’t a list'],
  [{ set: ['x', 'old'], client: 'A', seq: 1 }, 'its client’s later command 2 was applied first'],
  [{ set: ['x', 'again'], client: 'A', seq: 2 }, 'it counts as a retry'],
])('%j is committed, but changes nothing', async (command, reason) => {
  const player = await Player.start();
  await player.give({ type: 'propose', to: 'S2', command: { set: ['x', 'apple'], client: 'A', seq: 2 } });
  await player.give({ type: 'propose', to: 'S2', command });
  await player.wait(400);
  expect(`${player.text.title} ${player.text.body}`).toContain(`changed nothing. Its entry is committed, but ${reason}`);
  expect(player.text.writes).toEqual([expect.stringMatching(/no effect$/), 'x = apple: committed, on all five']);
  await player.press(CRASH, 2000);
  expect(player.text.title).toMatch(/took over from S2/);
});

it('a handover to a node that is down waits, and is the reason for a refused write', async () => {
  const player = await Player.start();
  await player.give({ type: 'crash', node: 'S1' });
  await player.give({ type: 'transfer', from: 'S2', to: 'S1' });
  expect(player.text.body).toContain('S1 can’t reply, so S2 waits');
  await player.press(WRITE);
  expect(player.text.body).toContain('S2 is handing over leadership to S1.');
});

it('a restart is suggested for a node whose disk has room, and the full disk is named', async () => {
  const player = await quickRun(2);
  await player.give({ type: 'nodeDisk', node: 'S1', mode: 'full' });
  for (const node of ['S1', 'S2']) await player.give({ type: 'crash', node });
  expect([player.buttons[CRASH], player.text.body]).toEqual(['Restart S2', expect.stringContaining('free up space on S1.')]);
});

it('a voter that becomes a learner isn’t said to listen while it still votes', async () => {
  const player = await Player.start();
  await player.give({ type: 'change', via: 'S2', voters: ['S2', 'S3', 'S4', 'S5'], learners: ['S1'] });
  expect(player.text.body).toMatch(/have to agree\.$/);
});

it('a node that missed its removal is named throughout the elections that it causes', async () => {
  const player = await Player.start();
  await player.give({ type: 'crash', node: 'S1' });
  await player.give({ type: 'change', via: 'S2', voters: ['S2', 'S3', 'S4'], learners: [] });
  await player.wait(1500);
  expect(player.text.body).not.toContain('removed');
  await player.give({ type: 'restart', node: 'S1' });
  for (let looks = 0; looks < 20; looks += 1) {
    await player.wait(50);
    expect(player.text.body).toContain('S1 was removed but doesn’t know it');
  }
});

it.each<[RunCommand, string]>([
  [{ type: 'heal', links: null }, 'No link was cut, so there was nothing to heal.'],
  [{ type: 'keepDisk', node: 'S1', as: 'S1.bak' }, 'S1’s disk has been backed up.'],
  [{ type: 'nodeDisk', node: 'S1', mode: 'manual' }, 'S1’s disk holds its writes.'],
])('%j is acknowledged, although it changes no node', async (command, title) => {
  const player = await Player.start();
  await player.give(command);
  expect(player.text.title).toBe(title);
});
