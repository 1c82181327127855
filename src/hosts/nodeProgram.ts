/**
 * Defines `NodeProgram`, the code that a node's process runs, and chooses between the built-in Raft and user code. Hosts (which
 * run the nodes' processes, on one thread or in workers) depend on Raft only through this interface.
 */
import { rulesWithBugs, rulesOfNode } from '../bugs/registry.ts';
import type { NodeInput, NodeStepEffects } from '../raft/contract.ts';
import { createNode, stepRaftNode, type NodeStartParams } from '../raft/node.ts';
import type { Rules } from '../raft/rules.ts';
import type { NodeUserCode, RaftNode } from '../raft/state.ts';
import type { ClusterUserCode, ClusterSetup } from '../trace/run.ts';

/** The Raft implementation that a node runs. It must be deterministic and keep all its state in the node's memory. */
export interface NodeProgram {
  /** Returns the initial memory of a process that starts from its disk. */
  create(start: NodeStartParams): RaftNode;
  /** Handles one input, changing `node` in place, and returns the messages, disk writes and other effects. */
  step(node: RaftNode, input: NodeInput): NodeStepEffects;
  /** Returns the rules with the user's rule in place. Only a program that runs user code has this method. */
  rulesWith?(code: NodeUserCode): Rules;
}

/** The built-in Raft as a `NodeProgram`. It decides by the given rules, which may include known bugs. */
export class BuiltInRaftProgram implements NodeProgram {
  readonly #rules: Rules;

  constructor(rules: Rules) {
    this.#rules = rules;
  }

  create(start: NodeStartParams): RaftNode {
    return createNode(start, rulesOfNode(start, this.#rules));
  }

  step(node: RaftNode, input: NodeInput): NodeStepEffects {
    return stepRaftNode(node, input, rulesOfNode(node, this.#rules));
  }
}

/** The fields of a cluster's starting configuration that determine which program its nodes run: known bugs and user code. */
export type NodeProgramSettings = Pick<ClusterSetup, 'bugs' | 'code'>;

type CodeRunner = (code: ClusterUserCode, rules: Rules) => NodeProgram;
let codeRunner: CodeRunner | null = null;

/**
 * Enables user code on the current thread, by registering the function that loads it. Only the sandbox's threads and the command
 * line call this; the page's own threads never do.
 */
export function allowUserCode(runner: CodeRunner): void {
  codeRunner = runner;
}

/**
 * Returns the program for a cluster's nodes: its user code if it has any, otherwise the built-in Raft with its bugs.
 * @throws Error if the cluster has user code and this thread hasn't called `allowUserCode`
 */
export function createNodeProgram({ bugs, code }: NodeProgramSettings): NodeProgram {
  const rules = rulesWithBugs(bugs);
  if (code === undefined) return new BuiltInRaftProgram(rules);
  if (codeRunner === null) throw new Error('This run has code of its own, and this thread may not run it.');
  return codeRunner(code, rules);
}
