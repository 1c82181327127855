/** What a node's process runs. A host knows no more of Raft than this. */
import { rulesWith } from '../bugs/registry.ts';
import type { NodeInput, Outcome } from '../raft/contract.ts';
import { createNode, step, type NodeStart } from '../raft/node.ts';
import type { Rules } from '../raft/rules.ts';
import type { RaftNode } from '../raft/state.ts';
import type { ClusterSetup } from '../trace/run.ts';

/** It keeps nothing outside the node, and gives the same outcome each time. */
export interface NodeProgram {
  /** The memory of a process that starts from its disk. */
  create(start: NodeStart): RaftNode;
  /** Changes the memory in place. */
  step(node: RaftNode, input: NodeInput): Outcome;
}

/** Our own core, deciding by these rules. */
export class CoreProgram implements NodeProgram {
  readonly #rules: Rules;

  constructor(rules: Rules) {
    this.#rules = rules;
  }

  create(start: NodeStart): RaftNode {
    return createNode(start, this.#rules);
  }

  step(node: RaftNode, input: NodeInput): Outcome {
    return step(node, input, this.#rules);
  }
}

/** What this cluster's nodes run, on this thread and in workers alike. */
export function programOf({ bugs }: Pick<ClusterSetup, 'bugs'>): NodeProgram {
  return new CoreProgram(rulesWith(bugs));
}
