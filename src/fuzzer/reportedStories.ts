/**
 * Fault scripts that reproduce the conditions of bugs reported in real Raft implementations. Each needs a specially configured
 * cluster, such as one with a node that has never started, and the fuzzer's other strategies are slow to reach it.
 */
import type { Prng } from '../base/prng.ts';
import type { NodeId, RaftOptions } from '../raft/types.ts';
import { defaultDisk, defaultNetwork, freshCluster, type RunSetup } from '../trace/run.ts';
import { converge } from './converge.ts';
import { requireLeader, requireLeaderOf } from './liveness.ts';
import { chance, pick } from './randomSetup.ts';
import type { FuzzStory } from './stories.ts';
import type { Teller } from './teller.ts';

export interface ReportedStory {
  readonly sizes: readonly number[];
  readonly options: Partial<RaftOptions>;
  /** If true, the last node starts outside the configuration. */
  readonly hasOutsider?: boolean;
  readonly tell: FuzzStory;
}

export function reportedSetup(prng: Prng, seed: number, { sizes, options, hasOutsider = false }: ReportedStory): RunSetup {
  const cluster = freshCluster(pick(prng, sizes), { membership: pick(prng, ['joint', 'single'] as const), ...options });
  const voters = hasOutsider ? cluster.voters.slice(0, -1) : cluster.voters;
  return { seed, cluster: { ...cluster, voters }, network: defaultNetwork, disk: defaultDisk };
}

function votersOf(t: Teller, id: NodeId): readonly NodeId[] {
  return t.node(id)?.config.voters ?? [];
}

/**
 * A key is deleted, or the membership changes, while a node is partitioned. The node learns of it from a snapshot (paper §7,
 * Figure 13).
 */
function missedChange(t: Teller, leader: NodeId): void {
  const away = t.any(leader);
  t.write(leader);
  t.wait(t.low / 2);
  t.apart(away);
  if (chance(t.prng, 0.5)) {
    t.give({ type: 'propose', to: leader, command: { delete: 'x' } });
  } else {
    const leaves = t.any(leader, away);
    t.give({ type: 'change', via: leader, voters: votersOf(t, leader).filter((id) => id !== leaves), learners: [leaves] });
  }
  t.wait(t.low, t.high);
  for (const node of t.others(away)) t.give({ type: 'compact', node, upTo: null });
  t.heal();
  t.wait(t.high, 3 * t.high);
}

/** A leader removes itself, and only half of the remaining nodes receive the change (paper §6, dissertation §4.2.2). */
function leavingLeader(t: Teller, leader: NodeId): void {
  t.write(leader);
  t.apart(t.any(leader));
  t.give({ type: 'change', via: leader, voters: t.others(leader), learners: [] });
  t.wait(t.low / 2, t.low);
}

/** The leader crashes, and the node that could win needs the vote of a node whose log is too old to win (dissertation §9.6). */
function neededLoser(t: Teller, leader: NodeId): void {
  t.apart(t.any(leader));
  t.write(leader);
  t.wait(0, t.high);
  t.give({ type: 'crash', node: leader });
  requireLeader(t.run, t.prng);
}

/** Two logs differ by so much that backtracking one entry at a time takes longer than an election timeout (paper §5.2 and §5.3). */
function longRepair(t: Teller, leader: NodeId): void {
  const entries = pick(t.prng, [16, 24]);
  t.apart(leader);
  t.propose(leader, entries);
  const next = t.leader(leader);
  if (next === null) return;
  t.propose(next, entries);
  t.wait(t.low / 2);
  // Elect another leader, because only one that is elected after those entries starts backtracking from their end.
  t.campaign(t.any(leader, next));
  t.wait(t.low / 2);
  t.heal();
  converge(t.run);
}

/** A node that has never started is proposed as a voter while only a bare majority is up (dissertation §4.2.1). */
function absentVoter(t: Teller, leader: NodeId): void {
  const voters = votersOf(t, leader);
  const [absent] = t.others(...voters);
  if (absent === undefined || !t.write(leader)) return;
  const core = [leader, ...voters.filter((id) => id !== leader)].slice(0, Math.floor(voters.length / 2) + 1);
  for (const node of t.others(...core)) t.give({ type: 'crash', node });
  t.give({ type: 'change', via: leader, voters: [...voters, absent], learners: [] });
  t.wait(2 * t.high);
  requireLeaderOf(t.run, core);
}

export const reportedStories: readonly ReportedStory[] = [
  { sizes: [3, 4, 5], options: {}, tell: missedChange },
  { sizes: [3], options: {}, tell: leavingLeader },
  { sizes: [3], options: { preVote: true }, tell: neededLoser },
  { sizes: [3], options: { fastBacktracking: false }, tell: longRepair },
  { sizes: [4, 6], options: { checkQuorum: true }, hasOutsider: true, tell: absentVoter },
];
