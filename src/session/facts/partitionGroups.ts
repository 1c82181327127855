/** Represents a network partition as groups of nodes, and derives the groups from the cut links. */
import type { NodeId } from '../../raft/types.ts';
import type { LinkEnd } from '../../trace/command.ts';

/** Maps each node to the zero-based number of its partition group. */
export type PartitionAssignment = Readonly<Record<NodeId, number>>;

/**
 * Groups the nodes into the connected components that remain after `cuts`. Two nodes are connected unless their link is cut in
 * both directions.
 */
export function partitionFromCuts(nodes: readonly NodeId[], cuts: readonly LinkEnd[]): PartitionAssignment {
  const cut = new Set(cuts.map(({ from, to }) => `${from}>${to}`));
  const groups: Record<NodeId, number> = {};
  let next = 0;
  for (const start of nodes) {
    if (groups[start] !== undefined) continue;
    const group = next;
    next += 1;
    const waiting = [start];
    for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
      if (groups[node] !== undefined) continue;
      groups[node] = group;
      const here = node;
      waiting.push(...nodes.filter((other) => other !== here && !(cut.has(`${here}>${other}`) && cut.has(`${other}>${here}`))));
    }
  }
  return groups;
}

/**
 * Converts an assignment of nodes to group numbers into the list of groups that the `partition` command takes, ordered by group
 * number and without empty groups.
 */
export function listPartitionGroups(nodes: readonly NodeId[], assignment: PartitionAssignment): NodeId[][] {
  const groups = new Map<number, NodeId[]>();
  for (const node of nodes) {
    const group = assignment[node] ?? 0;
    groups.set(group, [...(groups.get(group) ?? []), node]);
  }
  return [...groups.entries()].sort(([a], [b]) => a - b).map(([, members]) => members);
}
