/** Numbers and names the nodes of one cluster in imported logs, for the replay. */
import type { ImportedNodeTimeline } from '../../../importers/importedTrace.ts';
import type { NodeId } from '../../../raft/types.ts';
import { NODE_ID_MAX } from '../../../trace/inputLimits.ts';

/** A node's index in `LoggedElectionHistory.nodes`. */
export type LoggedNodeIndex = number;

export class ClusterNodes {
  /** By node. The nodes whose own logs weren't imported come last, and have none. */
  readonly lanes: readonly ImportedNodeTimeline[];
  readonly #ids: NodeId[] = [];
  readonly #indexes = new Map<NodeId, LoggedNodeIndex>();

  constructor(lanes: readonly ImportedNodeTimeline[]) {
    this.lanes = lanes;
    for (const { node } of lanes) this.add(node);
  }

  /** The id by which the lines name each node. */
  get ids(): readonly NodeId[] {
    return this.#ids;
  }

  has(id: NodeId): boolean {
    return this.#indexes.has(id);
  }

  find(id: NodeId): LoggedNodeIndex | undefined {
    return this.#indexes.get(id);
  }

  /** Returns a node's index, which is new if the node is. */
  add(id: NodeId): LoggedNodeIndex {
    if (!this.has(id)) this.#indexes.set(id, this.#ids.push(id) - 1);
    return this.find(id) ?? -1;
  }

  /** The same as `add`, for a node with several ids. */
  addWithAliases(label: string, ids: readonly NodeId[]): LoggedNodeIndex {
    const node = this.add(ids.find((id) => this.has(id)) ?? label);
    for (const id of ids) if (!this.has(id)) this.#indexes.set(id, node);
    return node;
  }

  /**
   * Returns the node names for the simulation: the lanes' labels, or else the logged ids, provided that they are valid and
   * distinct. The fallback is S1, S2 and so on.
   */
  names(): NodeId[] {
    const choices = [this.#ids.map((id, i) => this.lanes[i]?.label ?? id), this.#ids].map((names) => names.map(toNodeId));
    return (
      choices.find((names) => new Set(names).size === names.length && names.every((name) => name !== '' && !(name in {}))) ??
      this.#ids.map((_, i) => `S${i + 1}`)
    );
  }
}

/** Converts a name to a valid node id. A long name keeps its end, where names are more likely to differ. */
function toNodeId(label: string): NodeId {
  const name = label.replace(/\p{C}/gu, '').trim();
  return name.length > NODE_ID_MAX ? `…${name.slice(1 - NODE_ID_MAX).trim()}` : name;
}
