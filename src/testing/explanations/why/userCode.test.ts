// Checks the explanations of a user's Raft, which may be unfinished, wrong, or correct in another way than the built-in one.

import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { allowUserCode } from '../../../hosts/nodeProgram.ts';
import { describeEvent } from '../../../i18n/en/events/describeEvent.ts';
import { renderPlainExplanation } from '../../../i18n/en/why/plainExplanation.testkit.ts';
import { plainText } from '../../../i18n/text.ts';
import { dryRunHypotheticalInput } from '../../../session/engine/dryRun.ts';
import { omissionRemarks } from '../../../session/facts/why/userCodeOmissions.ts';
import { explainWhatIf } from '../../../session/facts/why/whatIf.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { WHOLE_RAFT } from '../../../userCode/sources/wholeRaft.ts';
import { MANUAL_SAVE_RAFT_SOURCE } from '../../../userCode/sources/variants.ts';
import { createUserCodeProgram } from '../../../userCode/userCodeProgram.ts';
import { sampleForTestTier } from '../../sweep.ts';
import { heldOutRaftsByStyle, raftsByCodingStyle, readStyle } from '../../userRafts/correctRafts.ts';
import { applySourceReplacements } from '../../userRafts/sourceEdits.ts';
import { Player, WRITE } from '../narration/player.testkit.ts';
import { why } from './answerText.testkit.ts';
import { ExplanationCoverage, findFalseClaimsInRun } from './checkRun.ts';

allowUserCode(createUserCodeProgram);

const open = (text: string) => Player.start({ cluster: { ...emptyClusterSetup(3), code: { text } } }, 0);

/** Starts three nodes, and lets S1 ask for votes. */
async function campaign(text: string, waitMs = 100): Promise<Player> {
  const player = await open(text);
  await player.give({ type: 'campaign', node: 'S1' });
  await player.wait(waitMs);
  return player;
}

/** Returns the reference Raft with `code` at the start of one function. */
function startingWith(name: string, code: string): string {
  const [head] = assertDefined(new RegExp(`function ${name}\\(.*\\) \\{`).exec(WHOLE_RAFT), name);
  return applySourceReplacements(WHOLE_RAFT, [head, `${head} ${code}`]);
}

function whatIf({ page, time }: Player, type: 'crash' | 'campaign'): string {
  const result = dryRunHypotheticalInput(page.engine.simulation, { kind: 'command', command: { type, node: 'S1' } }, time);
  return JSON.stringify(renderPlainExplanation(explainWhatIf(page.state.frame, assertDefined(result, 'the prediction'))));
}

function falseClaims({ page }: Player) {
  const { simulation } = page.engine;
  const run = { setup: simulation.setup, commands: simulation.toRun().commands, events: simulation.eventCount };
  return findFalseClaimsInRun(run, { nodesAndEntries: 2, dryRuns: 15 }, new ExplanationCoverage());
}

const eventTexts = ({ page }: Player) => page.state.events.map((event) => plainText(describeEvent(event))).join('\n');

it('says that a candidate’s code doesn’t act on its majority', async () => {
  const player = await campaign(startingWith('onRequestVoteReply', 'return;'));
  expect(why(player, 'S1')).toContain('its code hasn’t made it leader');
  expect(eventTexts(player)).toContain('it has 2 votes, but doesn’t lead');
});

it('doesn’t blame the disks of voters that never reply', async () => {
  expect(why(await campaign(startingWith('onRequestVote', 'return;')), 'S1')).toContain('S2 and S3 got the request but haven’t replied');
});

it('says that a candidate has neither voted nor asked', async () => {
  const player = await campaign(startingWith('onElectionTimeout', "node.role = 'candidate'; node.currentTerm += 1; return;"));
  expect(why(player, 'S1')).toMatch(/S2 and S3 haven’t been asked yet.*hasn’t voted for itself/);
});

it('says that a leader has heard of a later term and ignored it', async () => {
  const player = await campaign(startingWith('onMessage', "if (node.role === 'leader') return;"));
  await player.give({ type: 'campaign', node: 'S2' });
  await player.wait(60);
  expect(why(player, 'S1')).toContain('but its code didn’t step down');
});

it('says that a leader has enough copies and doesn’t commit', async () => {
  const player = await campaign(startingWith('advanceCommitIndex', 'return;'));
  await player.press(WRITE, 100);
  expect(why(player, 'S1', 1)).toContain('That is enough, but it hasn’t advanced its commitIndex');
});

it('doesn’t wait for a client when the leader’s code has ignored its write', async () => {
  const player = await campaign(startingWith('onCommand', 'return;'));
  await player.give({ type: 'propose', to: 'S1', command: { set: ['x', '1'] } });
  await player.wait(100);
  expect(JSON.stringify(player.text)).toContain('empty until the leader accepts a write');
});

it('doesn’t say that code which never saves is writing to disk', async () => {
  const player = await campaign(MANUAL_SAVE_RAFT_SOURCE.replaceAll('node.save();', ';'));
  await player.give({ type: 'propose', to: 'S1', command: { set: ['x', '1'] } });
  let answers = '';
  for (let looks = 0; looks < 10; looks += 1) {
    await player.wait(4);
    answers += why(player, 'S1', 1);
  }
  expect(answers).toMatch(/S1 has it only in memory.*replied, but do(es)?n’t have it on disk/);
  expect(answers).not.toContain('still writing');
});

it.each([
  [
    'S2',
    /should restart its election timer.*didn’t restart its election timer/,
    startingWith('onAppendEntries', 'node.leaderId = "S1"; return;'),
  ],
  ['S2', /hasn’t replied to the latest AppendEntries/, startingWith('onAppendEntries', 'return node.resetElectionTimer();')],
  ['S2', /didn’t advance its commitIndex/, startingWith('commit', "if (node.role !== 'leader') return;")],
  ['S1', /sent nothing when its heartbeat timer/, startingWith('onHeartbeatTimeout', 'return;')],
  ['S1', /hasn’t applied all/, startingWith('commit', 'node.commitIndex = node.log.length - 1; return;')],
])('says what the code of %s has left undone: %s', async (id, expected, text) => {
  const player = await campaign(text);
  await player.press(WRITE, 60);
  const early = why(player, id);
  await player.wait(150);
  expect(early + why(player, id)).toMatch(expected);
  expect(falseClaims(player)).toEqual([]);
});

it('finds nothing left undone in the reference Raft', async () => {
  const player = await campaign(WHOLE_RAFT);
  await player.press(WRITE);
  for (let looks = 0; looks < 100; looks += 1) {
    await player.wait(2);
    const { frame, events } = player.page.state;
    expect(frame.nodes.flatMap((node) => omissionRemarks(frame, events, node))).toEqual([]);
  }
});

it.each([
  ['voteAfterTermChange', applySourceReplacements(WHOLE_RAFT, ['  node.votedFor = null;\n', ''])],
  ['stepsDown', startingWith('onMessage', 'if (node.currentTerm > 0) return;')],
])('names the rule %s as the reason for a wrong refusal, and sees no election in it', async (rule, text) => {
  const player = await campaign(text);
  await player.give({ type: 'campaign', node: 'S2' });
  await player.wait(60);
  const { notes = [] } =
    player.page.state.events.find(({ node, message }) => node === 'S1' && message?.message.type === 'RequestVote') ?? {};
  expect(notes.filter(({ what }) => what !== 'steppedDown')).toMatchObject([{ what: 'unlikePaper', rule }]);
});

it('predicts the election of a Raft with etcd’s pre-vote', async () => {
  const text = readStyle('etcdLike.js');
  expect(whatIf(await open(text), 'campaign')).toMatch(/it sends 2.messages.*S2 and S3 would vote for it: S1 would win/);
  expect(eventTexts(await campaign(text))).toMatch(/reaches S2, which sends 1.message/);
});

it('doesn’t rule out a failover when voters refuse until their own timers fire', async () => {
  expect(whatIf(await campaign(readStyle('hashicorpLike.js')), 'crash')).toContain('if only its own timer fired');
});

it('ends a trial election in which the candidate keeps asking', async () => {
  const request = "{ type: 'RequestVote', term: node.currentTerm, lastLogIndex: 0, lastLogTerm: 0 }";
  const player = await open(startingWith('onRequestVoteReply', `return node.send('S2', ${request});`));
  expect(whatIf(player, 'campaign')).toContain('S1 couldn’t win');
});

it.each(sampleForTestTier(Object.entries({ ...raftsByCodingStyle, ...heldOutRaftsByStyle }), ([name]) => name === 'etcdLike'))(
  'the answers are true during a failover of the Raft in the style %s',
  async (_name, text) => {
    const player = await campaign(text, 150);
    await player.press(WRITE, 30);
    await player.give({ type: 'crash', node: 'S1' });
    await player.wait(700);
    expect(falseClaims(player)).toEqual([]);
  },
);
