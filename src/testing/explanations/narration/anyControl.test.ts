// Gives random commands from the menus of nodes and links, and checks every sentence of the narration against the simulation.

import { expect, it } from 'vitest';
import { assertDefined } from '../../../base/assert.ts';
import { createPrng, nextIntBelow } from '../../../base/prng.ts';
import type { RunCommand } from '../../../trace/command.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
import { chooseByTestTier } from '../../sweep.ts';
import { untrueRows, untrueSentences } from './claims.testkit.ts';
import { Player } from './player.testkit.ts';
import { Witness } from './witness.testkit.ts';

const COMMANDS_PER_RUN = 14;
const LOOKS_PER_COMMAND = 5;

type PickOne = <Item>(items: readonly Item[]) => Item;

/** Most commands go to a node that considers itself the leader. */
function chooseCommand(run: Witness, pick: PickOne, changesVoters: boolean): RunCommand {
  const leaders = run.nodes.filter(({ node }) => node?.role === 'leader');
  const { id, status, node } = pick(leaders.length === 0 ? run.nodes : pick([leaders, leaders, run.nodes]));
  const others = run.nodes.map((each) => each.id).filter((other) => other !== id);
  const write: RunCommand = { type: 'propose', to: id, command: { set: ['x', `v${run.writes.length}`] } };
  if (node === null) return { type: 'restart', node: id };
  if (status === 'paused')
    return pick<RunCommand>([write, write, { type: 'resume', node: id }, { type: 'resume', node: id }, { type: 'crash', node: id }]);
  const changed = pick(run.nodes).id;
  const voters = run.nodes.map((each) => each.id).filter((each) => node.config.voters.includes(each) !== (each === changed));
  if (changesVoters && node.role === 'leader' && voters.length > 0 && pick([true, false]))
    return { type: 'change', via: id, voters, learners: [] };
  const some = pick([others, [pick(others)]]);
  const cuts: RunCommand[] = [
    { type: 'partition', groups: [[id], others] },
    { type: 'cut', links: some.map((from) => ({ from, to: id })) },
    { type: 'cut', links: some.map((to) => ({ from: id, to })) },
  ];
  const network: RunCommand = run.simulation.conditions.cuts.length > 0 ? { type: 'heal', links: null } : pick(cuts);
  return pick<RunCommand>([write, write, network, network, { type: pick(['crash', 'pause'] as const), node: id }]);
}

// In run 78, a node that is being removed campaigns.
it.each([78, ...Array.from({ length: chooseByTestTier(4, 60) }, (_, i) => i + 1)])('the narration of run %i is true', async (seed) => {
  const prng = createPrng(seed);
  const pick: PickOne = (items) => assertDefined(items[nextIntBelow(prng, items.length)], 'an item');
  const player = await Player.start({ seed, cluster: emptyClusterSetup(pick([2, 3, 4, 5, 5])) }, 0);
  const run = new Witness(player.page.engine.simulation);
  await player.wait(500);
  for (let commands = 0; commands < COMMANDS_PER_RUN; commands += 1) {
    const command = chooseCommand(run, pick, seed % 2 === 0);
    run.beforeAction(command);
    await player.give(command);
    const longestWait = pick([10, 60, 250]);
    for (let looks = 0; looks < LOOKS_PER_COMMAND; looks += 1) {
      await player.wait(1 + nextIntBelow(prng, longestWait));
      const { text, time } = player;
      const untrue = [...untrueSentences(run, `${text.title} ${text.body}`.trim(), new Set()), ...untrueRows(run, text.writes)];
      expect(untrue, `at ${time} ms: ${JSON.stringify(text)}`).toEqual([]);
    }
  }
});
