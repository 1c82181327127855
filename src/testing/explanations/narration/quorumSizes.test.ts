// Checks that the page says what a node needs by its own quorum size, which a known bug or the user's rule can change.

import { describe, expect, it } from 'vitest';
import { allowUserCode } from '../../../hosts/nodeProgram.ts';
import { stageNodeWords } from '../../../i18n/en/stageWords.ts';
import { findCommitBlocker } from '../../../session/facts/entryCopies.ts';
import { buildNodeDisplayData } from '../../../session/facts/stageFacts.ts';
import { cutBetween } from '../../../session/facts/why/manualCluster.testkit.ts';
import { emptyClusterSetup, type ClusterSetup } from '../../../trace/run.ts';
import { createUserCodeProgram } from '../../../userCode/userCodeProgram.ts';
import { why } from '../why/answerText.testkit.ts';
import { Player, WRITE } from './player.testkit.ts';

allowUserCode(createUserCodeProgram);

const bugs = ['half-is-enough'];
const userRule = (body: string) => ({ code: { rule: 'quorumSize', text: `function quorumSize(voters) { ${body} }` } });
const openFourNodes = (cluster: Partial<ClusterSetup>) => Player.start({ cluster: { ...emptyClusterSetup(4), ...cluster } }, 0);

/** Returns the line under the node's name on the stage. */
function stageLabel({ page, time }: Player, id: string): string {
  return stageNodeWords.doing(buildNodeDisplayData(page.state.frame, page.node(id), null).doing, time);
}

async function campaign(player: Player, ...nodes: string[]): Promise<void> {
  for (const node of nodes) await player.give({ type: 'campaign', node });
  await player.wait(15);
}

describe.each([
  ['the known bug', { bugs }],
  ['the user’s rule', userRule('return Math.ceil(voters / 2);')],
])('if half of the nodes are enough by %s', (_, cluster) => {
  async function campaignInHalf(): Promise<Player> {
    const player = await openFourNodes(cluster);
    await player.give({ type: 'cut', links: cutBetween(['S1', 'S2'], ['S3', 'S4']) });
    await campaign(player, 'S1');
    return player;
  }

  it('a candidate needs two votes, and wins with them', async () => {
    const player = await campaignInHalf();
    expect(stageLabel(player, 'S1')).toBe('1 vote, needs 2');
    expect(why(player, 'S1')).toContain('1 of the 2 votes it needs');
    expect(JSON.stringify(player.text)).not.toMatch(/can’t win|needs three/);
    await player.wait(100);
    expect(player.page.node('S1').role).toBe('leader');
  });

  it('a write needs two copies, and is committed with them', async () => {
    const player = await campaignInHalf();
    await player.wait(120);
    expect(JSON.stringify(player.text)).not.toContain('can’t commit');
    await player.give({ type: 'propose', to: 'S1', command: { set: ['x', '1'] } });
    await player.wait(15);
    expect(findCommitBlocker(player.page.state.frame, 'disks')).toEqual({ kind: 'copies', missing: 1 });
    await player.wait(100);
    expect(player.page.node('S1').commitIndex).toBe(2);
  });
});

describe('if the user’s rule asks for all nodes', () => {
  const all = userRule('return voters;');

  it('a candidate needs four votes, and isn’t said to lack a majority', async () => {
    const player = await openFourNodes(all);
    await player.give({ type: 'crash', node: 'S4' });
    await campaign(player, 'S1');
    await player.wait(100);
    expect(stageLabel(player, 'S1')).toBe('3 votes, needs 4');
    expect(JSON.stringify(player.text)).toContain('S1 has three votes and needs four.');
    expect(JSON.stringify(player.text)).not.toContain('can’t reach a majority');
  });

  it('a write with three copies needs a fourth', async () => {
    const player = await openFourNodes(all);
    await campaign(player, 'S1');
    await player.wait(120);
    await player.give({ type: 'crash', node: 'S4' });
    await player.press(WRITE, 100);
    expect(player.page.node('S1').commitIndex).toBe(1);
    expect(findCommitBlocker(player.page.state.frame, 'disks')).toEqual({ kind: 'copies', missing: 1 });
  });
});

it('doesn’t call a single copy a majority if the user’s rule returns 0', async () => {
  const player = await openFourNodes(userRule('return 0;'));
  await campaign(player, 'S1');
  expect(player.page.node('S1')).toMatchObject({ role: 'leader', commitIndex: 0 });
  expect(player.text.body).not.toContain('counts a majority');
});

it('counts by each candidate’s own bugs', async () => {
  const player = await openFourNodes({});
  await player.give({ type: 'crash', node: 'S1' });
  await player.give({ type: 'restart', node: 'S1', bugs });
  await campaign(player, 'S1', 'S3');
  expect(['S1', 'S3'].map((id) => stageLabel(player, id))).toEqual(['1 vote, needs 2', '1 vote, needs 3']);
  expect(JSON.stringify(player.text)).not.toContain('to win');
});

it.each([
  ['throws', 'throw new Error("no");'],
  ['never returns', 'for (;;);'],
  ['returns nothing', ''],
])('opens a run whose rule %s, and reports the error when a node calls it', async (_, body) => {
  const player = await openFourNodes(userRule(body));
  expect(player.page.node('S1').error).toBeNull();
  await campaign(player, 'S1');
  expect(player.page.node('S1').error).not.toBeNull();
});
