// Checks the answers about nodes that have been removed from the cluster.

import { expect, it } from 'vitest';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { Player } from '../narration/player.testkit.ts';
import { ExplanationCoverage, findFalseClaimsInRun } from './checkRun.ts';
import { runOfScenario } from './runs.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import transferUnknown from '../../../scenarios/library/transfer-unknown.json' with { type: 'json' };
import { onlyInFullTier } from '../../sweep.ts';

const cluster = emptyClusterSetup(3, { ...firstVisitSetup.cluster.options, membership: 'single' });
const removal = { type: 'change', via: 'S2', voters: ['S2', 'S3'], learners: [] } as const;

function expectTrueAnswers({ page }: Player): void {
  const { simulation } = page.engine;
  const run = { setup: simulation.setup, commands: simulation.toRun().commands, events: simulation.eventCount };
  const coverage = new ExplanationCoverage();
  expect(findFalseClaimsInRun(run, { nodesAndEntries: 5, dryRuns: run.events }, coverage)).toEqual([]);
  expect(coverage.kinds.has('removed')).toBe(true);
}

it('doesn’t say that a node knows of a second removal that never reached it', async () => {
  const player = await Player.start({ cluster });
  await player.give(removal);
  await player.wait(300);
  await player.give({ type: 'partition', groups: [['S1'], ['S2', 'S3']] });
  for (const learners of [['S1'], []]) {
    await player.give({ ...removal, learners });
    await player.wait(200);
  }
  expectTrueAnswers(player);
});

it('counts on the election timer of a node whose removal isn’t committed', async () => {
  const player = await Player.start({ cluster: emptyClusterSetup(4, cluster.options) });
  const [leader = '', removed = '', ...others] = player.page.state.frame.nodes
    .toSorted((a, b) => Number(b.role === 'leader') - Number(a.role === 'leader'))
    .map(({ id }) => id);
  await player.give({ type: 'cut', links: others.map((to) => ({ from: leader, to })) });
  await player.give({ ...removal, via: leader, voters: [leader, ...others] });
  await player.wait(60);
  expectTrueAnswers(player);
  await player.give({ type: 'crash', node: leader });
  await player.wait(5000);
  expect(player.page.state.events.some(({ node, notes }) => node === removed && notes.some(({ what }) => what === 'becameLeader'))).toBe(
    true,
  );
});

onlyInFullTier(it)('explains a leader that hands over and leaves in one event', () => {
  const run = runOfScenario(decodeScenario(JSON.stringify(transferUnknown)));
  expect(findFalseClaimsInRun(run, { nodesAndEntries: 1, dryRuns: 1 }, new ExplanationCoverage())).toEqual([]);
});
