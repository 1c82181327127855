/** Somebody's function in the place of one rule of raft/rules.ts. The core gets only answers that it can work with. */
import { paperRules, type Rules } from '../raft/rules.ts';
import type { WantedValue } from '../trace/code.ts';
import { beginGuarding, described, guard, guarded, Slipped } from './guards.ts';
import { BUDGET, declaredLines, type CodeFunction, type LoadedCode } from './loadCode.ts';
import { isRecord, isWhole } from './ownEntries.ts';
import { NO_CONSTANTS, pack, unpack } from './packedValue.ts';

export type RuleFunction = (...args: unknown[]) => unknown;

/** What a rule answers, unless it is yes or no. */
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

/** The answer as the core takes it; undefined: it is none. */
function answerOf(value: unknown, wanted: WantedValue): unknown {
  switch (wanted) {
    case 'boolean':
      // As in an `if`: `votedFor && votedFor !== candidate` may give null.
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

/** The function that has the rule's name, or the text's only one. Its calls throw Slipped and nothing else. @throws Slipped */
export function ruleIn({ named, sites, tree }: LoadedCode, rule: string): RuleFunction {
  const functions = [...new Set(Object.values(named).filter((value) => typeof value === 'function'))];
  const found = named[rule] ?? named['default'] ?? (functions.length === 1 ? functions[0] : undefined);
  // `recover` is asked by the simulated disk, where nobody's code runs.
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
