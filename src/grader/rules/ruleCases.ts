/** Compares a learner's implementation of a single Raft rule with the reference implementation, case by case. */
import { UserCodeError } from '../../userCode/runtimeChecks.ts';
import { paperRules } from '../../raft/rules.ts';
import type { Json } from '../../trace/scenario.ts';
import type { RuleExercise } from './ruleExercises.ts';

/**
 * A function that implements one Raft rule, with untyped arguments, as the built-in Raft calls it. A learner's version may throw
 * `UserCodeError`.
 */
export type RuleImplementation = (...args: readonly unknown[]) => unknown;

/** One call of a rule: its arguments, the learner's result and the expected result. */
export interface RuleTestCaseResult {
  readonly args: readonly Json[];
  /** The learner's result, formatted as a JavaScript literal. */
  readonly gives: string;
  /** The reference implementation's result, in the same format. */
  readonly wanted: string;
  readonly isRight: boolean;
}

/**
 * Summarises how a student's implementation of one Raft rule did on the exercise's test cases: it got `right` cases correct, out
 * of `of`.
 */
export interface RuleTestScore {
  readonly right: number;
  readonly of: number;
  /** The first incorrect case, or null if all are correct. */
  readonly wrong: RuleTestCaseResult | null;
  /** The index of the exercise's known mistake that gives the same results in every case, or null if none does. */
  readonly mistake: number | null;
}

/** The maximum length of a formatted result, in characters. */
const MAX_VALUE_LENGTH = 120;

/**
 * Stands in for a result of a learner's Raft rule that the built-in Raft can't use, such as a quorum of 2.5 nodes. It counts as
 * an ordinary wrong result.
 */
export class UnusableRuleReturnValue {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

/**
 * Calls a learner's implementation of one Raft rule and returns its result, or an `UnusableRuleReturnValue` if the built-in Raft
 * couldn't use that result.
 * @throws UserCodeError for any other error in the learner's code
 */
export function callRuleImplementation(userRule: RuleImplementation, args: readonly unknown[]): unknown {
  try {
    return userRule(...args);
  } catch (error) {
    if (error instanceof UserCodeError && error.slip.kind === 'badAnswer') return new UnusableRuleReturnValue(error.slip.value);
    throw error;
  }
}

/**
 * Runs the user's implementation of one Raft rule on all test cases of an exercise, and compares it with the correct rule and
 * with the known mistakes.
 * @throws UserCodeError
 */
export function runRuleTestCases(exercise: RuleExercise, userRule: RuleImplementation): RuleTestScore {
  const cases: readonly (readonly unknown[])[] = exercise.cases;
  const results = cases.map((args) => callRuleImplementation(userRule, args));
  const normalized = cases.map((args, i) => normalizedResult(exercise, results[i], args));
  const agreesWith = (rule: unknown) => (args: readonly unknown[], i: number) =>
    normalized[i] === normalizedResult(exercise, (rule as RuleImplementation)(...args), args);
  const rights = cases.map(agreesWith(paperRules[exercise.rule]));
  const first = rights.indexOf(false);
  const mistake = exercise.mistakes.findIndex(({ implementation }) => cases.every(agreesWith(implementation)));
  return {
    right: rights.filter(Boolean).length,
    of: cases.length,
    wrong: first === -1 ? null : compareRuleWithReference(exercise, cases[first] ?? [], results[first]),
    mistake: mistake === -1 ? null : mistake,
  };
}

/**
 * Compares what a learner's implementation of one Raft rule returns for the given arguments with the result of the reference
 * implementation.
 */
export function compareRuleWithReference(exercise: RuleExercise, args: readonly unknown[], result: unknown): RuleTestCaseResult {
  const wanted = (paperRules[exercise.rule] as RuleImplementation)(...args);
  return {
    args: args as Json[],
    gives: formatRuleValue(result),
    wanted: formatRuleValue(wanted),
    isRight: normalizedResult(exercise, result, args) === normalizedResult(exercise, wanted, args),
  };
}

/** Maps the arguments of a rule call to the parameter names that the learner sees. */
export function ruleArgumentsByName({ parameters }: RuleExercise, args: readonly Json[]): Readonly<Record<string, Json>> {
  const facts = parameters.startsWith('{') ? (args[0] as Readonly<Record<string, Json>>) : null;
  const names = parameters.match(/\w+/g) ?? [];
  return Object.fromEntries(names.map((name, i) => [name, (facts === null ? args[i] : facts[name]) ?? null]));
}

function normalizedResult({ normalize }: RuleExercise, result: unknown, args: readonly unknown[]): string {
  return toLiteral(normalize === undefined ? result : (normalize as RuleImplementation)(result, ...args));
}

/** Formats an argument or result of a Raft rule function as a JavaScript literal, truncated if it is long. */
export function formatRuleValue(value: unknown): string {
  const text = toLiteral(value);
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text;
}

function toLiteral(value: unknown): string {
  if (value instanceof UnusableRuleReturnValue) return value.text;
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(toLiteral).join(', ')}]`;
  const fields = Object.entries(value).map(([name, each]) => `${name}: ${toLiteral(each)}`);
  return `{ ${fields.join(', ')} }`;
}
