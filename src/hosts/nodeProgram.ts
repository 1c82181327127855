/** What a node's process runs. A host knows no more of Raft than this. */
import { rulesWith } from '../bugs/registry.ts';
import type { NodeInput, Outcome } from '../raft/contract.ts';
import { createNode, step, type NodeStart } from '../raft/node.ts';
import type { Rules } from '../raft/rules.ts';
import type { RaftNode } from '../raft/state.ts';
import type { ClusterCode, ClusterSetup } from '../trace/run.ts';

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

/** The part of a cluster that says what its nodes run. */
export type ProgramChoice = Pick<ClusterSetup, 'bugs' | 'code'>;

type CodeRunner = (code: ClusterCode, rules: Rules) => NodeProgram;
let codeRunner: CodeRunner | null = null;

/** Lets this thread run people's code. The page's own threads never call it: only those of the sandbox, and the command line. */
export function allowCode(runner: CodeRunner): void {
  codeRunner = runner;
}

/** What this cluster's nodes run, on this thread and in workers alike. */
export function programOf({ bugs, code }: ProgramChoice): NodeProgram {
  const rules = rulesWith(bugs);
  if (code === undefined) return new CoreProgram(rules);
  if (codeRunner === null) throw new Error('This run has code of its own, and this thread may not run it.');
  return codeRunner(code, rules);
}
