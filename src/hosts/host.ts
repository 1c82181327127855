/**
 * Defines `NodeHost`, the interface for running the nodes of a simulation on this thread or in workers, and the errors that a
 * host throws. src/testing/hostContract.ts tests implementations against it.
 */
import type { NodeStartParams } from '../raft/node.ts';
import type { NodeInput, NodeStepEffects } from '../raft/contract.ts';
import type { RaftNode } from '../raft/state.ts';
import type { NodeId } from '../raft/types.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';

/**
 * Thrown by a host when a node's code throws. The node counts as crashed from then on. Replaying the run fails at the same point
 * in the same way.
 */
export class NodeFailure extends Error {
  override readonly name: string = 'NodeFailure';
  readonly node: NodeId;
  /** The diagnostic, if the failure was an error in user code. */
  readonly slip: Diagnostic | undefined;

  constructor(node: NodeId, reason: string, slip?: Diagnostic) {
    super(reason);
    this.node = node;
    this.slip = slip;
  }
}

/** Wraps whatever a node's program threw in a `NodeFailure`, keeping the diagnostic of an error in user code. */
export function toNodeFailure(node: NodeId, thrown: unknown): NodeFailure {
  if (!(thrown instanceof Error)) return new NodeFailure(node, String(thrown));
  return new NodeFailure(node, thrown.message, (thrown as { slip?: Diagnostic }).slip);
}

/**
 * Thrown when a node's process has died or timed out for a reason outside the simulation, such as the browser ending its worker.
 * The requested step hasn't happened. The message is worded to follow "S1 stopped:".
 */
export class ProcessLost extends NodeFailure {
  override readonly name = 'ProcessLost';
}

/**
 * Runs the node processes of a simulation. At most one call per node may be in progress at a time. Methods throw, or reject, only
 * with `NodeFailure`.
 */
export interface NodeHost {
  /** Starts a process from its disk, and returns its memory. */
  start(start: NodeStartParams): RaftNode | Promise<RaftNode>;
  /** Starts a process from saved memory, such as that in a checkpoint. */
  adopt(memory: RaftNode): RaftNode | Promise<RaftNode>;
  step(id: NodeId, input: NodeInput): NodeStepEffects | Promise<NodeStepEffects>;
  /**
   * Runs a batch of steps on one node, and returns an outcome for each step done. The first always runs; the host may run further
   * ones while `canBatchNextStep` allows it. If a later step throws, the earlier outcomes are returned and the next call fails.
   */
  steps(id: NodeId, inputs: readonly NodeInput[]): readonly NodeStepEffects[] | Promise<readonly NodeStepEffects[]>;
  /**
   * Returns the node's memory after the next step whose outcome was returned. Call it exactly once per outcome, in order.
   *
   * The result is the node itself or a mirror of it, and stays the same object for the life of the process. A host that returns
   * the node itself always shows the latest state.
   */
  memory(id: NodeId): RaftNode;
  /**
   * Returns the first process that died while no call to it was in progress, or null. Calling `stop` or `adopt` for that node
   * clears it.
   */
  lostWhileIdle(): ProcessLost | null;
  /** Kills a node's process at once and discards its memory. Does nothing if the node is unknown or already stopped. */
  stop(id: NodeId): void;
  /** Kills all processes and releases the host's resources. */
  dispose(): void;
}

/**
 * Returns true if a node may handle the input `next` straight after a step with this outcome. It may not if the step wrote to
 * disk or set a timer that is due by then, because the write's completion or the timer may have to come first.
 */
export function canBatchNextStep(outcome: NodeStepEffects, next: NodeInput): boolean {
  const { persist, deadline } = outcome;
  return persist.length === 0 && (deadline === null || deadline > next.now);
}
