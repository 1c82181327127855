/**
 * Wraps a user's function so that it can replace one rule of raft/rules.ts. Its results are validated, so the built-in core only
 * receives values that it can work with.
 */
import { paperRules, type Rules } from '../raft/rules.ts';
import type { WantedValue } from '../trace/code.ts';
import { beginGuarding, described, guard, guarded, Slipped } from './guards.ts';
import { BUDGET, declaredLines, type CodeFunction, type LoadedCode } from './loadCode.ts';
import { isRecord, isWhole } from './ownEntries.ts';
import { NO_CONSTANTS, pack, unpack } from './packedValue.ts';

/** A user's implementation of one Raft rule, wrapped in runtime checks and result validation. */
export type RuleFunction = (...args: unknown[]) => unknown;

/** The result type of each rule that doesn't return a boolean. */
const WANTED: Readonly<Partial<Record<keyof Rules, WantedValue>>> = {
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
function answerOf(value: unknown, wanted: WantedValue): unknown {
  switch (wanted) {
    case 'boolean':
      // Primitives are coerced as in an `if`, because an expression like `votedFor && votedFor !== candidate` may give null.
      return isRecord(value) || typeof value === 'function' ? undefined : Boolean(value);
    case 'node':
      return isVote(value) ? value : undefined;
    case 'index':
      return value === null || isWhole(value) ? value : undefined;
    case 'number':
      return Number.isFinite(value) ? value : undefined;
    case 'writes': {
      const writes = Array.isArray(value) ? (value as unknown[]).filter(isRecord) : [];
      const isWrite = ({ currentTerm, votedFor }: Record<string, unknown>): boolean => isWhole(currentTerm) && isVote(votedFor);
      const fits = writes.length > 0 && writes.length <= 10 && writes.length === (value as unknown[]).length && writes.every(isWrite);
      return fits ? writes.map(({ currentTerm, votedFor }) => ({ currentTerm, votedFor })) : undefined;
    }
    default:
      return isWhole(value) ? value : undefined;
  }
}

/**
 * Finds the user's implementation of `rule` in loaded code: the function of that name, the default export, or the only function.
 * The returned wrapper throws nothing but `UserCodeError`.
 * @throws UserCodeError if there is no such function, or the rule can't be replaced
 */
export function ruleIn({ named, sites, tree }: LoadedCode, rule: string): RuleFunction {
  const functions = [...new Set(Object.values(named).filter((value) => typeof value === 'function'))];
  const found = named[rule] ?? named['default'] ?? (functions.length === 1 ? functions[0] : undefined);
  // `recover` can't be replaced, because the simulated disk calls it, and no user code runs there.
  if (typeof found !== 'function' || !Object.hasOwn(paperRules, rule) || rule === 'recover')
    throw new Slipped({ kind: 'noRule', rule, line: null });
  const wanted = WANTED[rule as keyof Rules] ?? 'boolean';
  const lines = declaredLines(tree);
  const line = lines.get(rule) ?? lines.get(found.name) ?? 1;
  return (...args) => {
    beginGuarding(sites, BUDGET);
    guard.line = line;
    const value = guarded(
      found as CodeFunction,
      ...args.map((arg) => (isRecord(arg) ? unpack(pack(arg, NO_CONSTANTS), NO_CONSTANTS) : arg)),
    );
    const answer = answerOf(value, wanted);
    if (answer === undefined) throw new Slipped({ kind: 'badAnswer', rule, value: described(value), wanted, line });
    return answer;
  };
}
