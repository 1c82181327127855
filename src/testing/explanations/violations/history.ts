/** How every node stood after each event of a run, copied naively: what the checkers say of a run is held against it. */
import type { NodeId } from '../../../raft/types.ts';
import type { ObservedNode, TraceEvent } from '../../../trace/event.ts';

export type LogEverSeen = ObservedNode['disk']['log'];

/** One node after an event. What changes in place is copied. */
export type NodeStood = Pick<ObservedNode, 'id' | 'node' | 'disk'>;

export class BreachHistory {
  /** By node: the states that it went through, oldest first. */
  readonly #stood = new Map<NodeId, NodeStood[]>();
  event: TraceEvent | null = null;

  constructor(observed: readonly ObservedNode[]) {
    for (const each of observed) this.#keep(each);
  }

  /** `event` has taken effect; only its node can have changed. */
  add(event: TraceEvent, observed: readonly ObservedNode[]): void {
    this.event = event;
    for (const each of observed) if (each.id === event.node || !this.#stood.has(each.id)) this.#keep(each);
  }

  #keep({ id, node, disk }: ObservedNode): void {
    const states = this.#stood.get(id) ?? [];
    this.#stood.set(id, states);
    const copy = (log: LogEverSeen): LogEverSeen => ({ ...log, entries: log.entries.slice() });
    states.push({
      id,
      node: node === null ? null : { ...node, log: copy(node.log), dict: new Map(node.dict), progress: structuredClone(node.progress) },
      disk: { ...disk, log: copy(disk.log) },
    });
  }

  now(id: NodeId): NodeStood {
    return this.#at(id, -1);
  }

  /** Before the latest event; of a node that it didn't touch, now. */
  before(id: NodeId): NodeStood {
    return this.event?.node === id && this.all(id).length > 1 ? this.#at(id, -2) : this.now(id);
  }

  all(id: NodeId): readonly NodeStood[] {
    return this.#stood.get(id) ?? [];
  }

  get ids(): readonly NodeId[] {
    return [...this.#stood.keys()];
  }

  #at(id: NodeId, place: number): NodeStood {
    const found = this.all(id).at(place);
    if (found === undefined) throw new RangeError(`nothing is known of ${id}`);
    return found;
  }
}
