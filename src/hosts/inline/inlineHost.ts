/** All nodes on this thread: for headless runs, for seeking, for hunting. */
import { missing } from '../../base/assert.ts';
import { cloneNode } from '../../raft/clone.ts';
import type { NodeStart } from '../../raft/node.ts';
import type { NodeInput, Outcome } from '../../raft/contract.ts';
import type { RaftNode } from '../../raft/state.ts';
import type { NodeId } from '../../raft/types.ts';
import type { ClusterSetup } from '../../trace/run.ts';
import { NodeFailure, type NodeHost } from '../host.ts';
import { type NodeProgram, programOf } from '../nodeProgram.ts';

/** A host whose every call returns at once. The memory it gives is the node itself. */
export class InlineHost implements NodeHost {
  readonly #nodes = new Map<NodeId, RaftNode>();
  readonly #program: NodeProgram;

  constructor(program = programOf({ bugs: [] })) {
    this.#program = program;
  }

  /** A host whose nodes run this cluster's program. */
  static of(cluster: Pick<ClusterSetup, 'bugs'>): InlineHost {
    return new InlineHost(programOf(cluster));
  }

  start(start: NodeStart): RaftNode {
    try {
      const node = this.#program.create(start);
      this.#nodes.set(start.id, node);
      return node;
    } catch (error) {
      throw this.#failed(start.id, error);
    }
  }

  adopt(memory: RaftNode): RaftNode {
    const node = cloneNode(memory);
    this.#nodes.set(node.id, node);
    return node;
  }

  step(id: NodeId, input: NodeInput): Outcome {
    try {
      return this.#program.step(this.memory(id), input);
    } catch (error) {
      throw this.#failed(id, error);
    }
  }

  /** One at a time is as fast here, and the memory is that after each. */
  steps(id: NodeId, inputs: readonly NodeInput[]): readonly Outcome[] {
    return inputs.slice(0, 1).map((input) => this.step(id, input));
  }

  memory(id: NodeId): RaftNode {
    return this.#nodes.get(id) ?? missing(`process ${id}`);
  }

  /** This thread doesn't go without this host. */
  idleLoss(): null {
    return null;
  }

  stop(id: NodeId): void {
    this.#nodes.delete(id);
  }

  dispose(): void {
    this.#nodes.clear();
  }

  #failed(id: NodeId, error: unknown): NodeFailure {
    this.#nodes.delete(id);
    return new NodeFailure(id, error instanceof Error ? error.message : String(error));
  }
}
