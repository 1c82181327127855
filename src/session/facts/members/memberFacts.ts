// Who is in the cluster, what can be done to a node's place in it, and what that will do. P6, T4

import type { Configuration, LogIndex, NodeId, RaftOptions } from '../../../raft/types.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import type { MemberObstacle } from '../../contract/refused.ts';
import { newestLeader } from '../clusterFacts.ts';
import { type Counting, majorityOf } from '../whoLeads.ts';

// Who is in the cluster, read off one frame. P6, T4

/**
 * What a configuration makes of a node. `joining` and `leaving`: it votes in
 * one half of a joint configuration only, the new or the old one. `outside`: in
 * no part of it, so nobody sends to it and nobody counts it.
 */
export type Membership = 'voter' | 'learner' | 'joining' | 'leaving' | 'outside';

export function membershipIn({ voters, votersOutgoing, learners }: Configuration, id: NodeId): Membership {
  const isNew = voters.includes(id);
  if (votersOutgoing.length === 0) return isNew ? 'voter' : learners.includes(id) ? 'learner' : 'outside';
  const isOld = votersOutgoing.includes(id);
  if (isNew) return isOld ? 'voter' : 'joining';
  return isOld ? 'leaving' : learners.includes(id) ? 'learner' : 'outside';
}

/** A configuration in force, and whether its entry is committed. */
export interface ActiveConfiguration {
  readonly config: Configuration;
  readonly index: LogIndex;
  readonly committed: boolean;
}

const EMPTY: Configuration = { voters: [], votersOutgoing: [], learners: [] };

/** The configuration by which the cluster goes: the newest leader's, or without one the latest that any node has. */
export function clusterConfig(frame: Frame): ActiveConfiguration {
  const node = newestLeader(frame) ?? latestHolder(frame.nodes);
  return node === null ? { config: EMPTY, index: 0, committed: true } : configOf(node);
}

/** The configuration that one node goes by. */
export function configOf({ config, configIndex, commitIndex }: NodeFrame): ActiveConfiguration {
  return { config, index: configIndex, committed: configIndex <= commitIndex };
}

function latestHolder(nodes: readonly NodeFrame[]): NodeFrame | null {
  const running = nodes.filter(({ status }) => status !== 'down');
  const asked = running.length > 0 ? running : nodes;
  return asked.reduce<NodeFrame | null>((latest, node) => (latest === null || node.configIndex > latest.configIndex ? node : latest), null);
}

/** One half of a configuration and the majority it needs; one for a plain configuration, two for a joint one (P6), the old first. */
export interface Half {
  readonly name: 'voters' | 'old half' | 'new half';
  readonly voters: readonly NodeId[];
  readonly majority: number;
}

/** `counting`: whose majorities; without it, the paper's. */
export function halvesOf(
  { voters, votersOutgoing }: Pick<Configuration, 'voters' | 'votersOutgoing'>,
  counting: Counting = {},
): readonly Half[] {
  const half = (name: Half['name'], of: readonly NodeId[]): Half => ({ name, voters: of, majority: majorityOf(of.length, counting) });
  return votersOutgoing.length === 0 ? [half('voters', voters)] : [half('old half', votersOutgoing), half('new half', voters)];
}

/** The name that the next node gets: `S6` in a cluster of five. */
export function nextNodeName(nodes: readonly Pick<NodeFrame, 'id'>[]): NodeId {
  const taken = new Set(nodes.map(({ id }) => id));
  let number = nodes.length + 1;
  while (taken.has(`S${number}`)) number += 1;
  return `S${number}`;
}

// What a change of members will do, told before it is proposed. P6, T4

/** A node's place in the configuration that is wanted. */
export type Seat = 'voter' | 'learner' | 'out';
export type Seats = Readonly<Record<NodeId, Seat>>;

export interface TargetMembers {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

/** Where everybody sits now; of a joint configuration, where it leads to. */
export function seatsOf(nodes: readonly NodeId[], { voters, learners }: Configuration): Seats {
  return Object.fromEntries(nodes.map((id) => [id, voters.includes(id) ? 'voter' : learners.includes(id) ? 'learner' : 'out']));
}

/** The lists that a change names, in cluster order. */
export function targetOf(nodes: readonly NodeId[], seats: Seats): TargetMembers {
  return {
    voters: nodes.filter((id) => seats[id] === 'voter'),
    learners: nodes.filter((id) => seats[id] === 'learner'),
  };
}

/** What will happen. `steps`: the majorities that it takes until the end, one after the other. */
export type Plan =
  | { readonly kind: 'none'; readonly steps: readonly [] }
  /** Any leader will refuse it. */
  | { readonly kind: 'refused'; readonly because: Forbidden; readonly steps: readonly [] }
  /** Nobody wins or loses a vote. */
  | { readonly kind: 'learners'; readonly steps: readonly (readonly Half[])[] }
  | { readonly kind: 'single' | 'joint'; readonly consequences: Consequences; readonly steps: readonly (readonly Half[])[] };

/** Why no leader takes a change: nobody would vote (P6); without joint consensus, more than one voter comes or goes (T4.1). */
export type Forbidden = { readonly is: 'noVoter' } | { readonly is: 'severalVoters'; readonly moved: readonly NodeId[] };

/** What comes with a change of voters. */
export interface Consequences {
  /** Those that have to catch up first. T4.2.1 */
  readonly catchUp: readonly NodeId[];
  /** The leader, when it has no place in the new configuration; null: it has. T4.2.2 */
  readonly stepsDown: NodeId | null;
}

/** What will happen when the leader of `config` is asked for `target`. */
export function planOf(config: Configuration, target: TargetMembers, membership: RaftOptions['membership'], leader: NodeId | null): Plan {
  const moved = difference(config.voters, target.voters);
  const final = halvesOf({ voters: target.voters, votersOutgoing: [] });
  if (target.voters.length === 0) return { kind: 'refused', because: { is: 'noVoter' }, steps: [] };
  if (moved.length === 0) {
    const learn = difference(config.learners, target.learners);
    return learn.length === 0 ? { kind: 'none', steps: [] } : { kind: 'learners', steps: [final] };
  }
  const consequences = {
    catchUp: target.voters.filter((id) => !config.voters.includes(id)),
    stepsDown: leader === null || target.voters.includes(leader) ? null : leader,
  };
  if (membership === 'single') {
    if (moved.length > 1) return { kind: 'refused', because: { is: 'severalVoters', moved }, steps: [] };
    return { kind: 'single', consequences, steps: [final] };
  }
  const both = halvesOf({ voters: target.voters, votersOutgoing: config.voters });
  return { kind: 'joint', consequences, steps: [both, final] };
}

/** Who is in one of the lists only. */
export function difference(before: readonly NodeId[], after: readonly NodeId[]): NodeId[] {
  return [...before.filter((id) => !after.includes(id)), ...after.filter((id) => !before.includes(id))];
}

// What can be done to a node's place in the cluster, as commands: the same for menus, buttons and keys.

export type MemberAction = { readonly id: 'learner' | 'voter' | 'remove' | 'transfer' | 'snapshot' } & (
  | { readonly command: RunCommand; readonly reason: null }
  | { readonly command: null; readonly reason: MemberObstacle }
);

const alreadyIs: Record<Seat, MemberObstacle> = { voter: 'isVoter', learner: 'isLearner', out: 'isOut' };

/** The change that gives one node another place, through the leader of now, or why not. */
export function changeOf(frame: Frame, id: NodeId, seat: Seat): Extract<RunCommand, { type: 'change' }> | MemberObstacle {
  const leader = newestLeader(frame);
  if (leader === null) return 'nobodyLeads';
  const nodes = frame.nodes.map((node) => node.id);
  const seats = seatsOf(nodes, leader.config);
  if (seats[id] === seat) return alreadyIs[seat];
  return { type: 'change', via: leader.id, ...targetOf(nodes, { ...seats, [id]: seat }) };
}

/** Everything that can be done about a node's membership, leadership and snapshot, in the order of menus. */
export function memberActionsOf(frame: Frame, node: NodeFrame): readonly MemberAction[] {
  const { id } = node;
  const leader = newestLeader(frame);
  const actions: MemberAction[] = [
    memberAction('learner', changeOf(frame, id, 'learner')),
    memberAction('voter', changeOf(frame, id, 'voter')),
    memberAction('remove', changeOf(frame, id, 'out')),
  ];
  if (leader?.id !== id) actions.push(memberAction('transfer', transferTo(leader, id)));
  actions.push(memberAction('snapshot', snapshotOf(node)));
  return actions;
}

/** To whom a leader can hand over, those with the most of its log first. T3.10 */
export function successorsOf(
  frame: Frame,
  leader: NodeFrame,
): readonly { readonly to: NodeId; readonly behind: number; readonly command: RunCommand }[] {
  const last = leader.snapshotIndex + leader.entries.length;
  return leader.config.voters
    .filter((to) => to !== leader.id && frame.nodes.some((node) => node.id === to))
    .map((to) => ({
      to,
      behind: last - (leader.progress[to]?.matchIndex ?? 0),
      command: { type: 'transfer' as const, from: leader.id, to },
    }))
    .sort((a, b) => a.behind - b.behind);
}

function memberAction(id: MemberAction['id'], made: RunCommand | MemberObstacle): MemberAction {
  return typeof made === 'string' ? { id, command: null, reason: made } : { id, command: made, reason: null };
}

function transferTo(leader: NodeFrame | null, to: NodeId): RunCommand | MemberObstacle {
  if (leader === null) return 'nobodyLeads';
  if (!leader.config.voters.includes(to)) return 'noVote';
  return { type: 'transfer', from: leader.id, to };
}

function snapshotOf({ id, status, lastApplied, snapshotIndex }: NodeFrame): RunCommand | MemberObstacle {
  if (status !== 'up') return status;
  if (lastApplied <= snapshotIndex) return lastApplied === 0 ? 'nothingApplied' : 'nothingNew';
  return { type: 'compact', node: id, upTo: null };
}
