// Checks that the "Why?" answers say what a node needs by its own quorum size, which the bug `half-is-enough` lowers.

import { expect, it } from 'vitest';
import { renderPlainExplanation } from '../../../i18n/en/why/plainExplanation.testkit.ts';
import { cutBetween, ManualTestCluster } from '../../../session/facts/why/manualCluster.testkit.ts';
import { explainNode } from '../../../session/facts/why/whyNode.ts';
import { why } from './answerText.testkit.ts';

const bugs = ['half-is-enough'];

/** Opens four nodes that are partitioned into two halves. */
async function openHalves(clusterBugs = bugs): Promise<ManualTestCluster> {
  const cluster = await ManualTestCluster.of([{}, {}, {}, {}], {}, clusterBugs);
  await cluster.command({ type: 'cut', links: cutBetween(['S1', 'S2'], ['S3', 'S4']) });
  return cluster;
}

it('says how many votes a candidate needs, and it wins with that many', async () => {
  const cluster = await openHalves();
  await cluster.elect('S1', []);
  expect(why(cluster, 'S1')).toContain('1 of the 2 votes it needs');
  await cluster.deliver('RequestVote');
  await cluster.deliver('RequestVoteReply');
  expect(why(cluster, 'S1')).toContain('won the election for term 1 with 2 votes');
});

it('says how many copies a leader needs, and it commits with that many', async () => {
  const cluster = await openHalves();
  await cluster.elect('S1', ['S2']);
  expect(why(cluster, 'S1', 1)).toContain('1 of the 2 copies it needs');
  await cluster.deliver('AppendEntries');
  await cluster.deliver('AppendEntriesReply');
  expect(cluster.page.node('S1').commitIndex).toBe(1);
});

it('compares the voters that a follower reaches with the number that would elect it', async () => {
  expect(why(await openHalves(), 'S3')).toContain('["voters that S3 can get replies from, itself included","2 ≥ 2"]');
});

it('knows that one acknowledgement in flight lets an old leader commit', async () => {
  const cluster = await openHalves();
  await cluster.elect('S1', ['S2']);
  await cluster.deliver('AppendEntries');
  await cluster.command({ type: 'crash', node: 'S2' });
  await cluster.elect('S3', []);
  await cluster.elect('S3', ['S4']);
  const { frame, events } = cluster.page.state;
  const [answer] = explainNode(frame, events, cluster.page.node('S1'));
  expect(answer.about).toMatchObject({ kind: 'thinksItLeads', commits: 1 });
  expect(renderPlainExplanation(answer).facts.map(([, value]) => value)).toEqual(['1 < 2', '2 ≥ 2']);
  await cluster.deliver('AppendEntriesReply');
  expect(cluster.page.node('S1').commitIndex).toBe(1);
});

it('counts by each node’s own bugs', async () => {
  const cluster = await openHalves([]);
  await cluster.command({ type: 'crash', node: 'S1' });
  await cluster.command({ type: 'restart', node: 'S1', bugs });
  for (const node of ['S1', 'S3']) await cluster.elect(node, []);
  expect(why(cluster, 'S1')).toContain('1 of the 2 votes it needs');
  expect(why(cluster, 'S3')).toContain('1 of the 3 votes it needs');
});

it('doesn’t give the bug away while the user is meant to find it', async () => {
  const cluster = await openHalves();
  await cluster.elect('S1', []);
  const { frame, events } = cluster.page.state;
  const [answer] = explainNode({ ...frame, hidesConclusions: true }, events, cluster.page.node('S1'));
  expect(answer.about).toMatchObject({ tally: { halves: [{ majority: 3 }] } });
});
