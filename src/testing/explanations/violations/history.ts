/** Records a plain copy of every node's state after each event of a run, as ground truth for the checkers' violation reports. */
import type { NodeId } from '../../../raft/types.ts';
import type { ReadonlyNodeView, TraceEvent } from '../../../trace/event.ts';

export type RecordedLog = ReadonlyNodeView['disk']['log'];

/** One node's memory and disk after an event, with the mutable parts copied. */
export type RecordedNodeState = Pick<ReadonlyNodeView, 'id' | 'node' | 'disk'>;

export class NodeStateHistory {
  /** The states that each node went through, oldest first. */
  readonly #states = new Map<NodeId, RecordedNodeState[]>();
  event: TraceEvent | null = null;

  constructor(observed: readonly ReadonlyNodeView[]) {
    for (const each of observed) this.#record(each);
  }

  /** Records the state after `event`. Only the event's own node can have changed. */
  add(event: TraceEvent, observed: readonly ReadonlyNodeView[]): void {
    this.event = event;
    for (const each of observed) if (each.id === event.node || !this.#states.has(each.id)) this.#record(each);
  }

  #record({ id, node, disk }: ReadonlyNodeView): void {
    const states = this.#states.get(id) ?? [];
    this.#states.set(id, states);
    const copy = (log: RecordedLog): RecordedLog => ({ ...log, entries: log.entries.slice() });
    states.push({
      id,
      node: node === null ? null : { ...node, log: copy(node.log), dict: new Map(node.dict), progress: structuredClone(node.progress) },
      disk: { ...disk, log: copy(disk.log) },
    });
  }

  now(id: NodeId): RecordedNodeState {
    return this.#at(id, -1);
  }

  /** Returns the node's state before the latest event, which is its current state if that event didn't involve it. */
  before(id: NodeId): RecordedNodeState {
    return this.event?.node === id && this.all(id).length > 1 ? this.#at(id, -2) : this.now(id);
  }

  all(id: NodeId): readonly RecordedNodeState[] {
    return this.#states.get(id) ?? [];
  }

  get ids(): readonly NodeId[] {
    return [...this.#states.keys()];
  }

  #at(id: NodeId, place: number): RecordedNodeState {
    const found = this.all(id).at(place);
    if (found === undefined) throw new RangeError(`nothing is known of ${id}`);
    return found;
  }
}
