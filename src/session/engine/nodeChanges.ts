/** Sees from event to event how the nodes stand. */
import type { NodeId } from '../../raft/types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { ObservedNode, TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/names.ts';
import { type NodeChange, nodeSummary } from '../contract/foresight.ts';
import { leadershipOf } from '../facts/whoLeads.ts';
import { ledNow } from './figureCounter.ts';

const NONE: readonly NodeChange[] = [];

/** How the nodes stand now. */
export function nodesNow(simulation: Simulation): NodeChange[] {
  const old = oldLeaders(simulation);
  return simulation.observed.map((node) => changeOf(node, old, simulation.eventCount));
}

/** Watches a simulation from here on. */
export class NodeChangeWatch {
  readonly #simulation: Simulation;
  /** In the order of the cluster, which never changes. */
  readonly #stood: NodeChange[];

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
    this.#stood = nodesNow(simulation);
  }

  /** What `event`, which has just happened, changed of how nodes stand. */
  after({ id, node, kind, command, notes }: TraceEvent): readonly NodeChange[] {
    const { observed } = this.#simulation;
    // Most events change nothing of it, so nothing is made for them.
    const touched = kind === 'command' && command?.type !== 'propose';
    const mayChange = touched || notes.some(({ what }) => what === 'configInForce' || what === 'configReverted');
    if (!mayChange && !this.#hasChanged(observed, node)) return NONE;
    const old = oldLeaders(this.#simulation);
    const changes: NodeChange[] = [];
    for (const [at, place] of observed.entries()) {
      const before = this.#stood[at];
      const now = changeOf(place, old, id);
      if (
        before !== undefined &&
        before.status === now.status &&
        before.role === now.role &&
        before.term === now.term &&
        before.old === now.old
      )
        continue;
      this.#stood[at] = now;
      changes.push(now);
    }
    return changes;
  }

  #hasChanged(observed: readonly ObservedNode[], id: NodeId | null): boolean {
    for (let i = 0; i < observed.length; i += 1) {
      const place = observed[i];
      if (place?.id !== id) continue;
      const before = this.#stood[i];
      const { node, disk, status } = place;
      return (
        before?.status !== status ||
        (node === null ? before.term !== disk.currentTerm : before.role !== node.role || before.term !== node.currentTerm)
      );
    }
    return false;
  }
}

function changeOf(place: ObservedNode, old: ReadonlySet<NodeId>, event: EventId): NodeChange {
  return { ...nodeSummary(place), old: old.has(place.id), event };
}

function oldLeaders(simulation: Simulation): ReadonlySet<NodeId> {
  return leadershipOf(ledNow(simulation)).old;
}
