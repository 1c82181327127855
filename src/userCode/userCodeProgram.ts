/**
 * Provides the entry points for running user code on a cluster's nodes, and for checking it beforehand. A thread enables user
 * code by passing `createUserCodeProgram` to `allowUserCode`.
 */
import type { NodeProgram } from '../hosts/nodeProgram.ts';
import type { NodeInput, NodeStepEffects } from '../raft/contract.ts';
import { createNode, stepRaftNode, type NodeStartParams } from '../raft/node.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { NodeUserCode, RaftNode } from '../raft/state.ts';
import type { UserSourceCheckResult, Diagnostic } from '../trace/userCodeReport.ts';
import type { ClusterUserCode } from '../trace/run.ts';
import { findLintWarnings } from './lintWarnings.ts';
import { UserCodeError } from './runtimeChecks.ts';
import { loadUserSourceCached, memoizeBySource } from './loadCode.ts';
import { loadUserRaftCached, type UserRaftModule } from './raftModule.ts';
import { stepUserNode, switchToUserCode } from './userNode.ts';
import { extractUserRule, type UserRuleFunction } from './userRule.ts';
import { rulesOfNode } from '../bugs/registry.ts';

/** Loads user source as a complete Raft or as a single rule. Both methods throw `UserCodeError`. */
export interface UserCodeLoader {
  raft(source: string): UserRaftModule;
  rule(source: string, rule: string): UserRuleFunction;
}

/**
 * The node program for a cluster with user code. Each node runs the built-in core, the core with one rule replaced, or a user's
 * complete Raft. The choice is part of the node's state, so hosts needn't know when it changes.
 */
export class UserCodeProgram implements NodeProgram {
  readonly #code: NodeUserCode;
  readonly #nodes: ClusterUserCode['nodes'];
  readonly #rules: Rules;
  readonly #loader: UserCodeLoader;
  #lastLoaded: { readonly code: NodeUserCode; readonly base: Rules; readonly module: UserRaftModule | null; readonly rules: Rules } | null =
    null;

  constructor({ nodes, ...code }: ClusterUserCode, rules: Rules, loader: UserCodeLoader) {
    this.#code = code;
    this.#nodes = nodes;
    this.#rules = rules;
    this.#loader = loader;
  }

  /**
   * Creates a node. If its code fails to load, the node gets an expired timer instead, so that the error occurs in its first step
   * and is recorded as an ordinary event.
   */
  create(start: NodeStartParams): RaftNode {
    const code = start.code ?? (this.#nodes?.includes(start.id) === false ? undefined : this.#code);
    if (code === undefined) return createNode(start, rulesOfNode(start, this.#rules));
    let node: RaftNode | null = null;
    try {
      const { module, rules } = this.#load(code, rulesOfNode(start, this.#rules));
      node = createNode(start, module === null ? rules : paperRules);
      node.code = code;
      if (module !== null) switchToUserCode(node, module, start, start.now);
      return node;
    } catch (error) {
      if (!(error instanceof UserCodeError)) throw error;
      return { ...createNode(start, paperRules), code, electionDeadline: start.now };
    }
  }

  step(node: RaftNode, input: NodeInput): NodeStepEffects {
    if (input.code !== undefined) node.code = input.code;
    if (node.code === undefined) return stepRaftNode(node, input, rulesOfNode(node, this.#rules));
    const { module, rules } = this.#load(node.code, rulesOfNode(node, this.#rules));
    return module === null ? stepRaftNode(node, input, rules) : stepUserNode(node, input, module, input.code !== undefined);
  }

  rulesWith(code: NodeUserCode): Rules {
    return this.#load(code, this.#rules).rules;
  }

  #load(code: NodeUserCode, base: Rules): { readonly module: UserRaftModule | null; readonly rules: Rules } {
    const { text, rule } = code;
    if (this.#lastLoaded?.code.text === text && this.#lastLoaded.code.rule === rule && this.#lastLoaded.base === base)
      return this.#lastLoaded;
    const rules = rule === undefined ? base : { ...base, [rule]: this.#loader.rule(text, rule) };
    this.#lastLoaded = { code, base, module: rule === undefined ? this.#loader.raft(text) : null, rules };
    return this.#lastLoaded;
  }
}

/**
 * Loads the user's implementation of one rule. It takes the same arguments as the rule in raft/rules.ts.
 * @throws UserCodeError, as does the returned function
 */
export function loadUserRule(source: string, rule: string): UserRuleFunction {
  return extractUserRule(loadUserSourceCached(source), rule);
}

/** Creates the program that runs user code on a cluster's nodes. Pass this function to `allowUserCode`. */
export function createUserCodeProgram(code: ClusterUserCode, rules: Rules): Required<NodeProgram> {
  return new UserCodeProgram(code, rules, { raft: loadUserRaftCached, rule: loadUserRule });
}

/**
 * Checks user source without running any node, and returns its load error or its warnings. The source is a complete Raft
 * implementation, or a single Raft rule if `rule` is given. This executes the top level of the source.
 */
export function checkUserCode(source: string, rule?: string): UserSourceCheckResult {
  return rule === undefined ? checkRaftCached(source) : checkSource(source, rule);
}

/** The grader asks about the same source for every failure. */
const checkRaftCached = memoizeBySource(checkSource);

function checkSource(source: string, rule?: string): UserSourceCheckResult {
  try {
    const loaded = loadUserSourceCached(source);
    if (rule !== undefined) extractUserRule(loaded, rule);
    const module = rule === undefined ? loadUserRaftCached(source) : null;
    const diagnostics = [...loaded.diagnostics, ...findLintWarnings(loaded, module)];
    return {
      runs: true,
      slips: sortDiagnostics(diagnostics),
      snapshots: module?.snapshots ?? false,
      savesByHand: module?.savesByHand ?? false,
    };
  } catch (error) {
    if (!(error instanceof UserCodeError)) throw error;
    return { runs: false, slips: [error.slip], snapshots: false, savesByHand: false };
  }
}

/** Removes duplicate diagnostics, sorts the rest by line, and keeps the first 50. */
function sortDiagnostics(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const once = new Map(diagnostics.map((diagnostic) => [JSON.stringify(diagnostic), diagnostic]));
  return [...once.values()].sort((a, b) => (a.line ?? Number.MAX_VALUE) - (b.line ?? Number.MAX_VALUE)).slice(0, 50);
}
