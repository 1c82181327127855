// Derives cluster membership from a snapshot of the cluster (`Frame`), and builds the commands for the membership menus (paper
// §6, dissertation chapter 4).

import type { Configuration, LogIndex, NodeId } from '../../../raft/types.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import type { MembershipActionUnavailableReason } from '../../contract/refusalReason.ts';
import { currentLeader, currentLeaders, entryCommitStatus } from '../clusterFacts.ts';
import { type QuorumSizes, majoritySize } from '../../../trace/whoLeads.ts';

/**
 * A node's status in a configuration. In a joint configuration, a `joining` node is only among the new voters and a `leaving`
 * node only among the old. So is a `demoting` node, but it stays as a learner. An `outside` node is not a member, so it is neither
 * replicated to nor counted.
 */
export type MembershipStatus = 'voter' | 'learner' | 'joining' | 'leaving' | 'demoting' | 'outside';

export function membershipStatus({ voters, votersOutgoing, learners }: Configuration, id: NodeId): MembershipStatus {
  const isOld = votersOutgoing.includes(id);
  if (voters.includes(id)) return isOld || votersOutgoing.length === 0 ? 'voter' : 'joining';
  if (learners.includes(id)) return isOld ? 'demoting' : 'learner';
  return isOld ? 'leaving' : 'outside';
}

/** A configuration that is in effect, with the index of its log entry and whether that entry is committed. */
export interface ActiveConfiguration {
  readonly config: Configuration;
  readonly index: LogIndex;
  readonly committed: boolean;
}

const EMPTY: Configuration = { voters: [], votersOutgoing: [], learners: [] };

/**
 * Returns the configuration to display for the whole cluster: the current leader's or, without a single leader, the one with the
 * highest index. A node that is down counts only if its configuration is committed or comes from a recovery, or if all are down.
 */
export function displayedClusterMembership(frame: Frame): ActiveConfiguration {
  const [leader, rival] = currentLeaders(frame);
  const node = leader && !rival ? leader : nodeWithLatestConfig(frame);
  return node === null ? { config: EMPTY, index: 0, committed: true } : membershipSeenByNode(node);
}

/** Returns the configuration that one node is using. */
export function membershipSeenByNode({ config, configIndex, commitIndex }: NodeFrame): ActiveConfiguration {
  return { config, index: configIndex, committed: configIndex <= commitIndex };
}

function nodeWithLatestConfig(frame: Frame): NodeFrame | null {
  // A new node has no configuration until it gets one from a leader.
  const nodes = frame.nodes.filter(({ config }) => config.voters.length > 0);
  const running = nodes.filter(({ status }) => status !== 'down');
  const settled = nodes.filter(
    (node) => entryCommitStatus(frame, node, node.configIndex) === 'committed' || node.lastDiskChange?.command.type === 'recover',
  );
  const considered = running.length > 0 ? [...running, ...settled] : nodes;
  return considered.reduce<NodeFrame | null>(
    (latest, node) => (latest === null || node.configIndex > latest.configIndex ? node : latest),
    null,
  );
}

/**
 * A set of voters that needs its own majority. A normal configuration has one such set, and a joint configuration has an old and
 * a new one (paper §6).
 */
export interface VoterSet {
  readonly name: 'voters' | 'old half' | 'new half';
  readonly voters: readonly NodeId[];
  readonly majority: number;
}

/** Returns the sets of voters that each need a majority, the old set first. `quorumSizes` defaults to the paper's majorities. */
export function voterSetsOf(
  { voters, votersOutgoing }: Pick<Configuration, 'voters' | 'votersOutgoing'>,
  quorumSizes: QuorumSizes = {},
): readonly VoterSet[] {
  const half = (name: VoterSet['name'], of: readonly NodeId[]): VoterSet => ({
    name,
    voters: of,
    majority: majoritySize(of.length, quorumSizes),
  });
  return votersOutgoing.length === 0 ? [half('voters', voters)] : [half('old half', votersOutgoing), half('new half', voters)];
}

/** Returns an unused name for a new node, such as `S6` in a cluster of five. */
export function nextNodeName(nodes: readonly Pick<NodeFrame, 'id'>[]): NodeId {
  const taken = new Set(nodes.map(({ id }) => id));
  let number = nodes.length + 1;
  while (taken.has(`S${number}`)) number += 1;
  return `S${number}`;
}

// Previewing a configuration change before it is proposed.

/** The role that a node should have in a requested configuration. */
export type MemberRole = 'voter' | 'learner' | 'out';
export type MemberRoles = Readonly<Record<NodeId, MemberRole>>;

export interface TargetMembers {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

/** Returns each node's role in a configuration. For a joint configuration, this is the role in the new configuration. */
export function memberRolesOf(nodes: readonly NodeId[], { voters, learners }: Configuration): MemberRoles {
  return Object.fromEntries(nodes.map((id) => [id, voters.includes(id) ? 'voter' : learners.includes(id) ? 'learner' : 'out']));
}

/** Converts the nodes' roles into the lists of voters and learners that a `change` command takes, in cluster order. */
export function targetMembersOf(nodes: readonly NodeId[], roles: MemberRoles): TargetMembers {
  return {
    voters: nodes.filter((id) => roles[id] === 'voter'),
    learners: nodes.filter((id) => roles[id] === 'learner'),
  };
}

// A menu action that changes a node's membership, makes it the leader or compacts its log. It has either the command to issue or
// the reason why it is unavailable.

export type NodeMembershipAction = { readonly id: 'learner' | 'voter' | 'remove' | 'transfer' | 'snapshot' } & (
  | { readonly command: RunCommand; readonly reason: null }
  | { readonly command: null; readonly reason: MembershipActionUnavailableReason }
);

const alreadyIs: Record<MemberRole, MembershipActionUnavailableReason> = { voter: 'isVoter', learner: 'isLearner', out: 'isOut' };

/** Returns the command that asks the current leader to give node `id` this role, or the reason why that is not possible. */
export function memberChangeCommand(
  frame: Frame,
  id: NodeId,
  role: MemberRole,
): Extract<RunCommand, { type: 'change' }> | MembershipActionUnavailableReason {
  const leader = currentLeader(frame);
  if (leader === null) return 'nobodyLeads';
  const nodes = frame.nodes.map((node) => node.id);
  const roles = memberRolesOf(nodes, leader.config);
  if (roles[id] === role) return alreadyIs[role];
  return { type: 'change', via: leader.id, ...targetMembersOf(nodes, { ...roles, [id]: role }) };
}

/** Returns the membership, leadership transfer and snapshot actions for a node, in menu order. */
export function memberActionsOf(frame: Frame, node: NodeFrame): readonly NodeMembershipAction[] {
  const { id } = node;
  const leader = currentLeader(frame);
  const actions: NodeMembershipAction[] = [
    memberAction('learner', memberChangeCommand(frame, id, 'learner')),
    memberAction('voter', memberChangeCommand(frame, id, 'voter')),
    memberAction('remove', memberChangeCommand(frame, id, 'out')),
  ];
  if (leader?.id !== id) actions.push(memberAction('transfer', transferCommand(leader, id)));
  actions.push(memberAction('snapshot', snapshotCommand(node)));
  return actions;
}

/** Returns the voters that the leader could hand over to: the most up-to-date first (dissertation §3.10), and those that are down last. */
export function leaderTransferTargets(
  frame: Frame,
  leader: NodeFrame,
): readonly { readonly to: NodeId; readonly behind: number; readonly isDown: boolean; readonly command: RunCommand }[] {
  const last = leader.snapshotIndex + leader.entries.length;
  return leader.config.voters
    .filter((to) => to !== leader.id && frame.nodes.some((node) => node.id === to))
    .map((to) => ({
      to,
      behind: last - (leader.progress[to]?.matchIndex ?? 0),
      isDown: frame.nodes.some((node) => node.id === to && node.status === 'down'),
      command: { type: 'transfer' as const, from: leader.id, to },
    }))
    .sort((a, b) => Number(a.isDown) - Number(b.isDown) || a.behind - b.behind);
}

function memberAction(id: NodeMembershipAction['id'], made: RunCommand | MembershipActionUnavailableReason): NodeMembershipAction {
  return typeof made === 'string' ? { id, command: null, reason: made } : { id, command: made, reason: null };
}

function transferCommand(leader: NodeFrame | null, to: NodeId): RunCommand | MembershipActionUnavailableReason {
  if (leader === null) return 'nobodyLeads';
  if (!leader.config.voters.includes(to)) return 'noVote';
  return { type: 'transfer', from: leader.id, to };
}

function snapshotCommand({ id, status, lastApplied, snapshotIndex }: NodeFrame): RunCommand | MembershipActionUnavailableReason {
  if (status !== 'up') return status;
  if (lastApplied <= snapshotIndex) return lastApplied === 0 ? 'nothingApplied' : 'nothingNew';
  return { type: 'compact', node: id, upTo: null };
}
