// Gives random commands from the menus of nodes and links, and checks every sentence of the narration against the simulation.

import { assertDefined } from '../../../base/assert.ts';
import { createPrng, nextIntBelow } from '../../../base/prng.ts';
import type { RaftOptions } from '../../../raft/types.ts';
import type { Simulation } from '../../../simulation/simulation.ts';
import type { RunCommand } from '../../../trace/command.ts';
import { emptyClusterSetup } from '../../../trace/run.ts';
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

function chooseOptions(pick: PickOne): Partial<RaftOptions> {
  return {
    preVote: pick([true, false]),
    checkQuorum: pick([true, false]),
    noOpOnElection: pick([true, true, false]),
    hashicorpTimers: pick([false, false, false, true]),
    snapshotThreshold: pick([true, false]) ? 2 : null,
    snapshotChunkBytes: pick([true, false]) ? 40 : null,
    membership: pick(['joint', 'single'] as const),
  };
}

/** Chooses a change of the network, a disk or a clock, a handover, or a forced timeout. */
function chooseRareCommand(run: Witness, pick: PickOne, waitsForDisk: boolean): RunCommand {
  const { id, status, diskMode } = pick(run.nodes);
  const leader = run.nodes.find(({ node }) => node?.role === 'leader')?.id ?? id;
  if (diskMode === 'full') return { type: 'nodeDisk', node: id, mode: 'timed' };
  return pick<RunCommand>([
    { type: 'network', link: null, settings: { loss: pick([0, 0.3, 1]) } },
    { type: 'network', link: null, settings: { loss: 0, latencyMs: [10, pick([20, 200])] } },
    { type: 'nodeDisk', node: id, mode: 'full' },
    { type: 'slow', node: id, settings: { fsyncMs: [100, 400], waitsForDisk } },
    { type: 'clockRate', node: id, rate: pick([0.25, 4]) },
    ...(leader === id ? [] : [{ type: 'transfer', from: leader, to: id } as const]),
    ...(status === 'up' ? [{ type: 'campaign', node: id } as const] : []),
  ]);
}

/** Sets the loss of one link to or from a leader, if there is one. */
function chooseLinkLoss({ nodes }: Witness, pick: PickOne): RunCommand {
  const { id } = nodes.find(({ node }) => node?.role === 'leader') ?? pick(nodes);
  const other = pick(nodes.filter((each) => each.id !== id)).id;
  const link = pick([true, false]) ? { from: id, to: other } : { from: other, to: id };
  return { type: 'network', link, settings: { loss: pick([1, 1, 1, 0]) } };
}

/**
 * Plays one run, and returns each false or unknown sentence with its context. `settings` varies options and adds rare commands, and
 * `stalls` also makes nodes wait for their slow disks. `links` is like `settings`, but also gives single links total loss. With `bugs`, the
 * run ends at the first violation.
 */
export async function playAnyControls(
  seed: number,
  variety: 'faults' | 'settings' | 'stalls' | 'links',
  bugs: readonly string[] = [],
): Promise<{ untrue: string[]; simulation: Simulation }> {
  const variesSettings = variety !== 'faults';
  const prng = createPrng(seed);
  const pick: PickOne = (items) => assertDefined(items[nextIntBelow(prng, items.length)], 'an item');
  const cluster = emptyClusterSetup(pick([2, 3, 4, 5, 5]), variesSettings ? chooseOptions(pick) : {});
  const player = await Player.start({ seed, cluster: { ...cluster, bugs } }, 0);
  const run = new Witness(player.page.engine.simulation);
  const found: string[] = [];
  const chooseSetting = () =>
    variety === 'links' && pick([true, true, false]) ? chooseLinkLoss(run, pick) : chooseRareCommand(run, pick, variety === 'stalls');
  await player.wait(500);
  for (let commands = 0; commands < COMMANDS_PER_RUN; commands += 1) {
    const command = variesSettings && pick([true, false, false]) ? chooseSetting() : chooseCommand(run, pick, seed % 2 === 0);
    run.beforeAction(command);
    await player.give(command);
    const longestWait = pick([10, 60, 250]);
    for (let looks = 0; looks < LOOKS_PER_COMMAND; looks += 1) {
      await player.wait(1 + nextIntBelow(prng, longestWait));
      const { text, time } = player;
      const narration = `${text.title} ${text.body}`.trim();
      if (bugs.length > 0 && narration.includes('was violated')) return { untrue: found, simulation: run.simulation };
      const untrue = [...untrueSentences(run, narration, new Set()), ...(bugs.length === 0 ? untrueRows(run, text.writes) : text.writes)];
      found.push(...untrue.map((sentence) => `${sentence} (at ${time} ms, after ${JSON.stringify(command)}: ${narration})`));
    }
  }
  return { untrue: found, simulation: run.simulation };
}
