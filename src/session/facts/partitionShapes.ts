/** Defines the preset network partitions that the user can apply in one step, and turns each into commands for the current cluster. */
import type { NodeId } from '../../raft/types.ts';
import type { LinkEnd, RunCommand } from '../../trace/command.ts';
import type { Frame } from '../contract/frame.ts';
import { currentLeader } from './clusterFacts.ts';
import { displayedClusterMembership } from './members/memberFacts.ts';

/**
 * The preset network partitions.
 * - `halves`, `third`: half or a third of the voters are split off, with the leader among them. Other nodes stay with the rest.
 * - `leaderAlone`: the leader is isolated.
 * - `ring`: each node reaches only its two neighbours.
 * - `bridge`: two sides that cannot reach each other, and one voter that reaches both.
 * - `deafLeader`: the leader can send but receives nothing.
 */
export const partitionPresets = ['halves', 'third', 'leaderAlone', 'ring', 'bridge', 'deafLeader'] as const;
export type PartitionPreset = (typeof partitionPresets)[number];

/** The commands that would create a preset partition in the current cluster. */
export interface PartitionPlan {
  readonly shape: PartitionPreset;
  /** The commands in order. Together they replace all earlier cuts. */
  readonly commands: readonly RunCommand[];
  /** The number of nodes on each side. Empty for `ring` and `deafLeader`, which have no sides. */
  readonly sides: readonly number[];
}

/** Why a preset partition is unavailable: there is no leader, or there are too few nodes. */
export type PartitionPresetError = 'nobodyLeads' | 'tooFew';

/** Returns the commands that create the preset partition `shape` in the cluster's given state, or the reason why it is unavailable. */
export function planPartition(frame: Frame, shape: PartitionPreset): PartitionPlan | PartitionPresetError {
  const nodes = frame.nodes.map(({ id }) => id);
  const leader = currentLeader(frame)?.id ?? null;
  if (nodes.length < (shape === 'ring' ? 4 : shape === 'bridge' || shape === 'third' ? 3 : 2)) return 'tooFew';
  const { config } = displayedClusterMembership(frame);
  const voters = config.voters.length > 0 ? config.voters : nodes;
  // A leader that is removing itself still takes a place on its side.
  const counted = nodes.filter((id) => id === leader || voters.includes(id));
  const splitOff = (size: number) => planWithGroups(shape, splitInTwo(nodes, counted, leader, Math.max(1, size)));
  switch (shape) {
    case 'halves':
      return splitOff(Math.floor(voters.length / 2));
    case 'third':
      return splitOff(Math.round(voters.length / 3));
    case 'leaderAlone':
      return leader === null ? 'nobodyLeads' : splitOff(1);
    case 'ring':
      return planWithCuts(
        frame,
        shape,
        pairs(nodes)
          .filter(([i, j]) => j - i > 1 && j - i < nodes.length - 1)
          .flatMap(([i, j]) => bothDirections(nodes[i], nodes[j])),
        [],
      );
    case 'bridge': {
      const row = counted.length < 3 ? nodes : counted;
      const half = nodes.indexOf(row[Math.floor((row.length - 1) / 2)] ?? '');
      const [left, right] = [nodes.slice(0, half), nodes.slice(half + 1)];
      return planWithCuts(
        frame,
        shape,
        left.flatMap((a) => right.flatMap((b) => bothDirections(a, b))),
        [left.length, right.length],
      );
    }
    case 'deafLeader':
      if (leader === null) return 'nobodyLeads';
      return planWithCuts(
        frame,
        shape,
        nodes.filter((id) => id !== leader).map((from) => ({ from, to: leader })),
        [],
      );
  }
}

function planWithGroups(shape: PartitionPreset, groups: readonly (readonly NodeId[])[]): PartitionPlan {
  return { shape, commands: [{ type: 'partition', groups }], sides: groups.map(({ length }) => length) };
}

function planWithCuts(frame: Frame, shape: PartitionPreset, links: readonly LinkEnd[], sides: readonly number[]): PartitionPlan {
  const heal: RunCommand[] = frame.cuts.length > 0 ? [{ type: 'heal', links: null }] : [];
  return { shape, commands: [...heal, { type: 'cut', links }], sides };
}

/** Returns two groups: `size` of the `counted` nodes, starting at `first` in cluster order (wrapping around), and all other nodes. */
function splitInTwo(nodes: readonly NodeId[], counted: readonly NodeId[], first: NodeId | null, size: number): NodeId[][] {
  const start = first === null ? 0 : counted.indexOf(first);
  const around = [...counted.slice(start), ...counted.slice(0, start)];
  const side = new Set(around.slice(0, size));
  return [nodes.filter((id) => side.has(id)), nodes.filter((id) => !side.has(id))];
}

function pairs(nodes: readonly NodeId[]): (readonly [number, number])[] {
  return nodes.flatMap((_, i) => nodes.slice(i + 1).map((__, k) => [i, i + 1 + k] as const));
}

function bothDirections(a: NodeId = '', b: NodeId = ''): LinkEnd[] {
  return [
    { from: a, to: b },
    { from: b, to: a },
  ];
}
