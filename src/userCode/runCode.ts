/**
 * Provides the entry points for running user code on a cluster's nodes, and for checking it beforehand. A thread enables user
 * code by passing `createUserCodeProgram` to `allowCode`.
 */
import type { NodeProgram } from '../hosts/nodeProgram.ts';
import type { NodeInput, Outcome } from '../raft/contract.ts';
import { createNode, step, type NodeStart } from '../raft/node.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { NodeCode, RaftNode } from '../raft/state.ts';
import type { CodeCheck, CodeSlip } from '../trace/code.ts';
import type { ClusterCode } from '../trace/run.ts';
import { doubtsOf } from './doubts.ts';
import { Slipped } from './guards.ts';
import { loadCode, loadRaft, type RaftModule } from './loadCode.ts';
import { stepOwn, takeOver } from './ownNode.ts';
import { ruleIn, type RuleFunction } from './ownRule.ts';

/** Loads user source as a complete Raft or as a single rule. Both methods throw `UserCodeError`. */
export interface CodeLoader {
  raft(text: string): RaftModule;
  rule(text: string, rule: string): RuleFunction;
}

/**
 * The node program for a cluster with user code. Each node runs the built-in core, the core with one rule replaced, or a user's
 * complete Raft. The choice is part of the node's state, so hosts needn't know when it changes.
 */
export class CodeProgram implements NodeProgram {
  readonly #code: NodeCode;
  readonly #nodes: ClusterCode['nodes'];
  readonly #rules: Rules;
  readonly #loader: CodeLoader;
  #last: { readonly code: NodeCode; readonly module: RaftModule | null; readonly rules: Rules } | null = null;

  constructor({ nodes, ...code }: ClusterCode, rules: Rules, loader: CodeLoader) {
    this.#code = code;
    this.#nodes = nodes;
    this.#rules = rules;
    this.#loader = loader;
  }

  /**
   * Creates a node. If its code fails to load, the node gets an expired timer instead, so that the error occurs in its first step
   * and is recorded as an ordinary event.
   */
  create(start: NodeStart): RaftNode {
    const code = start.code ?? (this.#nodes?.includes(start.id) === false ? undefined : this.#code);
    if (code === undefined) return createNode(start, this.#rules);
    let node: RaftNode | null = null;
    try {
      const { module, rules } = this.#loaded(code);
      node = createNode(start, module === null ? rules : paperRules);
      node.code = code;
      if (module !== null) takeOver(node, module, start, start.now);
      return node;
    } catch (error) {
      if (!(error instanceof Slipped)) throw error;
      return { ...createNode(start, paperRules), code, electionDeadline: start.now };
    }
  }

  step(node: RaftNode, input: NodeInput): Outcome {
    if (input.code !== undefined) node.code = input.code;
    if (node.code === undefined) return step(node, input, this.#rules);
    const { module, rules } = this.#loaded(node.code);
    return module === null ? step(node, input, rules) : stepOwn(node, input, module, input.code !== undefined);
  }

  #loaded(code: NodeCode): { readonly module: RaftModule | null; readonly rules: Rules } {
    const { text, rule } = code;
    if (this.#last?.code.text === text && this.#last.code.rule === rule) return this.#last;
    const rules = rule === undefined ? this.#rules : { ...this.#rules, [rule]: this.#loader.rule(text, rule) };
    this.#last = { code, module: rule === undefined ? this.#loader.raft(text) : null, rules };
    return this.#last;
  }
}

/**
 * Loads the user's implementation of one rule. It takes the same arguments as the rule in raft/rules.ts.
 * @throws UserCodeError, as does the returned function
 */
export function ruleOf(text: string, rule: string): RuleFunction {
  return ruleIn(loadCode(text), rule);
}

/** Creates the program that runs user code on a cluster's nodes. Pass this function to `allowCode`. */
export function runCode(code: ClusterCode, rules: Rules): NodeProgram {
  return new CodeProgram(code, rules, { raft: loadRaft, rule: ruleOf });
}

/**
 * Checks user source without running any node, and returns its load error or its warnings. The source is a complete Raft unless
 * `rule` is given. This executes the top level of the source.
 */
export function checkCode(text: string, rule?: string): CodeCheck {
  try {
    const loaded = loadCode(text);
    if (rule !== undefined) ruleIn(loaded, rule);
    const module = rule === undefined ? loadRaft(text) : null;
    const slips = [...loaded.slips, ...(module === null ? [] : doubtsOf(loaded, module))];
    return { runs: true, slips: inOrder(slips), snapshots: module?.snapshots ?? false, savesByHand: module?.savesByHand ?? false };
  } catch (error) {
    if (!(error instanceof Slipped)) throw error;
    return { runs: false, slips: [error.slip], snapshots: false, savesByHand: false };
  }
}

/** Removes duplicate diagnostics, sorts the rest by line, and keeps the first 50. */
function inOrder(slips: readonly CodeSlip[]): CodeSlip[] {
  const once = new Map(slips.map((slip) => [JSON.stringify(slip), slip]));
  return [...once.values()].sort((a, b) => (a.line ?? Number.MAX_VALUE) - (b.line ?? Number.MAX_VALUE)).slice(0, 50);
}
