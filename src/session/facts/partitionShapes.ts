/** Defines the preset network partitions that the user can apply in one step, and turns each into commands for the current cluster. */
import type { NodeId } from '../../raft/types.ts';
import type { LinkEnd, RunCommand } from '../../trace/command.ts';
import type { Frame } from '../contract/frame.ts';
import { currentLeader } from './clusterFacts.ts';

/**
 * The preset network partitions.
 * - `halves`, `third`: half or a third of the nodes are split off, with the leader on the smaller side.
 * - `leaderAlone`: the leader is isolated.
 * - `ring`: each node reaches only its two neighbours.
 * - `bridge`: two sides that cannot reach each other, and one node that reaches both.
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
  switch (shape) {
    case 'halves':
      return planWithGroups(shape, splitInTwo(nodes, leader, Math.floor(nodes.length / 2)));
    case 'third':
      return planWithGroups(shape, splitInTwo(nodes, leader, Math.max(1, Math.round(nodes.length / 3))));
    case 'leaderAlone':
      return leader === null ? 'nobodyLeads' : planWithGroups(shape, splitInTwo(nodes, leader, 1));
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
      const half = Math.floor((nodes.length - 1) / 2);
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

/** Returns two groups: `size` nodes starting at `first` in cluster order (wrapping around), and the rest. */
function splitInTwo(nodes: readonly NodeId[], first: NodeId | null, size: number): NodeId[][] {
  const start = first === null ? 0 : nodes.indexOf(first);
  const around = [...nodes.slice(start), ...nodes.slice(0, start)];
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
