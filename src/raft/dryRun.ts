/**
 * Predicts what a node would do with an input, by running the real step on a copy and recording every rule that it calls. No
 * logic is duplicated, and if a bug is enabled the prediction shows the buggy behaviour.
 */
import { cloneNode } from './clone.ts';
import { stepRaftNode } from './node.ts';
import type { Rules } from './rules.ts';
import type { NodeInput, NodeStepEffects } from './contract.ts';
import type { RaftNode } from './state.ts';

/** One recorded call of a Raft rule function: its name, its arguments and its return value (`says`). */
export type RecordedRuleCall = {
  [R in keyof Rules]: { readonly rule: R; readonly args: Parameters<Rules[R]>; readonly says: ReturnType<Rules[R]> };
}[keyof Rules];

/** The result of running one step on a copy of a node. */
export interface StepDryRun {
  /** Null if the step throws, which would crash the node. */
  readonly outcome: NodeStepEffects | null;
  /** The error message if the step throws, otherwise null. */
  readonly error: string | null;
  /** The rules that the step called, in order. */
  readonly ruleCalls: readonly RecordedRuleCall[];
  /** The copy of the node after the step. Its state is undefined if the step throws. */
  readonly after: RaftNode;
}

/** Runs one step on a copy of `node` and returns what happened. `node` is not modified. */
export function dryRunStep(node: Readonly<RaftNode>, input: NodeInput, rules: Rules): StepDryRun {
  const after = cloneNode(node);
  const calls: RecordedRuleCall[] = [];
  try {
    return { outcome: stepRaftNode(after, input, withCallRecording(rules, calls)), error: null, ruleCalls: calls, after };
  } catch (error) {
    return { outcome: null, error: error instanceof Error ? error.message : String(error), ruleCalls: calls, after };
  }
}

/** Wraps `rules` so that every call is appended to `calls`. */
function withCallRecording(rules: Rules, calls: RecordedRuleCall[]): Rules {
  const names = Object.keys(rules) as (keyof Rules)[];
  const wrapped = names.map((rule) => [
    rule,
    (...args: unknown[]) => {
      const says = (rules[rule] as (...given: unknown[]) => unknown)(...args);
      calls.push({ rule, args, says } as RecordedRuleCall);
      return says;
    },
  ]);
  return Object.fromEntries(wrapped) as Rules;
}
