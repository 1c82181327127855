/** Detects changes in each node's status, role and term from one event to the next, and whether a leader has become unable to commit. */
import type { NodeId } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ReadonlyNodeView, TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';
import { type NodeRoleChange, summarizeNodeRole } from '../contract/dryRun.ts';
import { computeLeadership } from '../../trace/whoLeads.ts';
import { leaderDetectionInputOf } from '../../simulation/leadershipInput.ts';

const NO_CHANGES: readonly NodeRoleChange[] = [];

/** Returns every node's current status, role and term, as the baseline for later changes. */
export function currentNodeRoles(simulation: Simulation): NodeRoleChange[] {
  const old = oldLeaders(simulation);
  return simulation.observed.map((node) => toNodeChange(node, old, simulation.eventCount));
}

/** Reports how each event of a simulation changes the nodes' status, role and term. */
export class NodeRoleChangeTracker {
  readonly #simulation: Simulation;
  /** The last reported state of each node, in cluster order, which never changes. */
  readonly #lastStates: NodeRoleChange[];

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
    this.#lastStates = currentNodeRoles(simulation);
  }

  /** Returns the node changes caused by the event that has just happened. */
  changesAfter({ id, node, kind, command, notes }: TraceEvent): readonly NodeRoleChange[] {
    const { observed } = this.#simulation;
    // Most events change nothing, so return early without allocating.
    const isNonWriteCommand = kind === 'command' && command?.type !== 'propose';
    const mayChange = isNonWriteCommand || notes.some(({ what }) => what === 'configInForce' || what === 'configReverted');
    if (!mayChange && !this.#hasChanged(observed, node)) return NO_CHANGES;
    const old = oldLeaders(this.#simulation);
    const changes: NodeRoleChange[] = [];
    for (const [at, observedNode] of observed.entries()) {
      const before = this.#lastStates[at];
      const now = toNodeChange(observedNode, old, id);
      if (
        before !== undefined &&
        before.status === now.status &&
        before.role === now.role &&
        before.term === now.term &&
        before.old === now.old
      )
        continue;
      this.#lastStates[at] = now;
      changes.push(now);
    }
    return changes;
  }

  #hasChanged(observed: readonly ReadonlyNodeView[], id: NodeId | null): boolean {
    for (let i = 0; i < observed.length; i += 1) {
      const observedNode = observed[i];
      if (observedNode?.id !== id) continue;
      const before = this.#lastStates[i];
      const { node, disk, status } = observedNode;
      return (
        before?.status !== status ||
        (node === null ? before.term !== disk.currentTerm : before.role !== node.role || before.term !== node.currentTerm)
      );
    }
    return false;
  }
}

function toNodeChange(observedNode: ReadonlyNodeView, old: ReadonlySet<NodeId>, event: EventId): NodeRoleChange {
  const { node, status, role, term } = summarizeNodeRole(observedNode);
  return { node, status, role, term, old: old.has(node), event };
}

function oldLeaders(simulation: Simulation): ReadonlySet<NodeId> {
  return computeLeadership(leaderDetectionInputOf(simulation)).old;
}
