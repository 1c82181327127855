/**
 * Wraps a user's function so that it can replace one rule of raft/rules.ts. Its results are validated, so the built-in Raft only
 * receives values that it can work with.
 */
import { paperRules, type Rules } from '../raft/rules.ts';
import type { ExpectedValueKind } from '../trace/userCodeReport.ts';
import { resetRuntimeChecks, runtimeCheckState, callUserCode, UserCodeError } from './runtimeChecks.ts';
import { formatAsJsLiteral } from './describeValue.ts';
import { LOOP_AND_CALL_BUDGET, type UserFunction, type LoadedUserCode } from './loadCode.ts';
import { findDeclarationLines } from './declarationLines.ts';
import { isRecord, isWholeNumber } from '../base/typeGuards.ts';
import { NO_TOP_LEVEL_CONSTANTS, packUserValue, unpackUserValue } from './packedValue.ts';

/** A user's implementation of one Raft rule, wrapped in runtime checks and result validation. */
export type UserRuleFunction = (...args: unknown[]) => unknown;

/** The result type of each rule that doesn't return a boolean. */
const RESULT_TYPES: Readonly<Partial<Record<keyof Rules, ExpectedValueKind>>> = {
  voteAfterTermChange: 'node',
  quorumSize: 'whole',
  hardStateWrites: 'writes',
  truncationPoint: 'index',
  ackedIndex: 'whole',
  matchAfterAck: 'whole',
  backtrack: 'whole',
  followerCommit: 'whole',
  leaseMs: 'number',
};

const isVote = (value: unknown): boolean => value === null || typeof value === 'string';

/** Converts a rule's result to the type that the core expects. Returns undefined if the result is invalid. */
function coerceResult(value: unknown, wanted: ExpectedValueKind): unknown {
  switch (wanted) {
    case 'boolean':
      // Primitives are coerced as in an `if`, because an expression like `votedFor && votedFor !== candidate` may give null.
      return isRecord(value) || typeof value === 'function' ? undefined : Boolean(value);
    case 'node':
      return isVote(value) ? value : undefined;
    case 'index':
      return value === null || isWholeNumber(value) ? value : undefined;
    case 'number':
      return Number.isFinite(value) ? value : undefined;
    case 'writes': {
      const writes = Array.isArray(value) ? (value as unknown[]).filter(isRecord) : [];
      const isWrite = ({ currentTerm, votedFor }: Record<string, unknown>): boolean => isWholeNumber(currentTerm) && isVote(votedFor);
      const fits = writes.length > 0 && writes.length <= 10 && writes.length === (value as unknown[]).length && writes.every(isWrite);
      return fits ? writes.map(({ currentTerm, votedFor }) => ({ currentTerm, votedFor })) : undefined;
    }
    default:
      return isWholeNumber(value) ? value : undefined;
  }
}

/**
 * Finds the user's implementation of `rule` in loaded code: the function of that name, the default export, or the only function.
 * The returned wrapper throws nothing but `UserCodeError`.
 * @throws UserCodeError if there is no such function, or the rule can't be replaced
 */
export function extractUserRule({ topLevel, sites, tree }: LoadedUserCode, rule: string): UserRuleFunction {
  const functions = [...new Set(Object.values(topLevel).filter((value) => typeof value === 'function'))];
  const found = topLevel[rule] ?? topLevel['default'] ?? (functions.length === 1 ? functions[0] : undefined);
  // `recover` can't be replaced, because the simulated disk calls it, and no user code runs there.
  if (typeof found !== 'function' || !Object.hasOwn(paperRules, rule) || rule === 'recover')
    throw new UserCodeError({ kind: 'noRule', rule, line: null });
  const wanted = RESULT_TYPES[rule as keyof Rules] ?? 'boolean';
  const lines = findDeclarationLines(tree);
  const line = lines.get(rule) ?? lines.get(found.name) ?? 1;
  return (...args) => {
    resetRuntimeChecks(sites, LOOP_AND_CALL_BUDGET);
    runtimeCheckState.line = line;
    const value = callUserCode(
      found as UserFunction,
      ...args.map((arg) => (isRecord(arg) ? unpackUserValue(packUserValue(arg, NO_TOP_LEVEL_CONSTANTS), NO_TOP_LEVEL_CONSTANTS) : arg)),
    );
    const result = coerceResult(value, wanted);
    if (result === undefined) throw new UserCodeError({ kind: 'badAnswer', rule, value: formatAsJsLiteral(value), wanted, line });
    return result;
  };
}
