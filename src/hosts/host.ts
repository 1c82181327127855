/** Where nodes run: the contract that every host keeps, and that src/testing/hostContract.ts checks. */
import type { NodeStart } from '../raft/node.ts';
import type { NodeInput, Outcome } from '../raft/contract.ts';
import type { RaftNode } from '../raft/state.ts';
import type { NodeId } from '../raft/types.ts';
import type { CodeSlip } from '../trace/code.ts';

/** A node threw: from then on it counts as crashed. The same run, made again, fails there in the same way. */
export class NodeFailure extends Error {
  override readonly name: string = 'NodeFailure';
  readonly node: NodeId;
  /** It was a slip in somebody's own code. */
  readonly slip: CodeSlip | undefined;

  constructor(node: NodeId, reason: string, slip?: CodeSlip) {
    super(reason);
    this.node = node;
    this.slip = slip;
  }
}

/** What a program threw, as its node's failure. */
export function failureOf(node: NodeId, thrown: unknown): NodeFailure {
  if (!(thrown instanceof Error)) return new NodeFailure(node, String(thrown));
  return new NodeFailure(node, thrown.message, (thrown as { slip?: CodeSlip }).slip);
}

/**
 * A node's process is gone, or gave no answer in time, for a reason that no run
 * decides. What it was asked for hasn't happened. The message goes on where
 * "S1 stopped:" leaves off.
 */
export class ProcessLost extends NodeFailure {
  override readonly name = 'ProcessLost';
}

/**
 * Runs nodes. At most one call per node is under way at a time. Promises are
 * rejected (and synchronous calls throw) with NodeFailure only.
 */
export interface NodeHost {
  /** Starts a process from its disk; gives its memory. */
  start(start: NodeStart): RaftNode | Promise<RaftNode>;
  /** Starts a process that goes on from a saved memory. */
  adopt(memory: RaftNode): RaftNode | Promise<RaftNode>;
  step(id: NodeId, input: NodeInput): Outcome | Promise<Outcome>;
  /**
   * Several steps in one go: the first, and each further one as long as the node
   * itself lets nothing come between (see `letsPass`). Gives one outcome for each
   * that was done. If a step throws, the ones before it are given, and the next
   * call fails.
   */
  steps(id: NodeId, inputs: readonly NodeInput[]): readonly Outcome[] | Promise<readonly Outcome[]>;
  /**
   * The node's memory after one more of the steps whose outcomes were given: the
   * node itself or an equal mirror, the same object for the whole life of a
   * process. To be asked for once for every outcome, in order. A host whose
   * memory is the node itself shows the newest.
   */
  memory(id: NodeId): RaftNode;
  /** A process that was lost while nothing was asked of it, oldest first; null: none. Stopping or adopting it clears that. */
  idleLoss(): ProcessLost | null;
  /** Kills the process at once; its memory is gone. Unknown or dead nodes are no error. */
  stop(id: NodeId): void;
  /** Kills every process and frees what the host holds. */
  dispose(): void;
}

/**
 * May `next` follow a step with this outcome at once? Not when the step wrote to
 * the disk (that the write is done comes first) or wants to be woken before.
 */
export function letsPass(outcome: Outcome, next: NodeInput): boolean {
  const { persist, deadline } = outcome;
  return persist.length === 0 && (deadline === null || deadline > next.now);
}
