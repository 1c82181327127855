/** Validates loaded user code as a Raft implementation, and extracts its handlers and its initial state. */
import { findClosestSpelling } from '../base/spelling.ts';
import type { SerializedUserCodeValue } from '../raft/state.ts';
import { callUserCode, resetRuntimeChecks, UserCodeError, type RuntimeCheckSite } from './runtimeChecks.ts';
import { formatAsJsLiteral } from './describeValue.ts';
import { NotSerializableError, packUserValue, type TopLevelConstants } from './packedValue.ts';
import { findDeclarationLines } from './declarationLines.ts';
import { NODE_HANDLER_DOCS, NODE_API_MEMBERS } from './sources/nodeInterface.ts';
import {
  type UnvalidatedUserObject,
  type UserFunction,
  type LoadedUserCode,
  LOOP_AND_CALL_BUDGET,
  memoizeBySource,
  loadUserSourceCached,
} from './loadCode.ts';

/** A user's complete Raft implementation: its handlers and declared state. It comes from JavaScript source or from an external program. */
export interface UserRaftModule {
  readonly handlers: Readonly<Record<string, UserFunction | undefined>>;
  /** The packed state of a node that has never run. */
  readonly initialState: SerializedUserCodeValue;
  /** The names of the fields that survive a crash. */
  readonly persistentFields: readonly string[];
  /** 1 if the user's log array starts with a placeholder, so that entry 1 is `log[1]`. 0 if entry 1 is `log[0]`. */
  readonly placeholderCount: 0 | 1;
  /** True if state is written to disk only when the code calls `node.save()`. */
  readonly savesByHand: boolean;
  /** True if the code has a handler for taking or installing snapshots. */
  readonly snapshots: boolean;
  /** True for an external program whose messages have its own types and contents. */
  readonly opaqueMessages?: boolean;
  readonly sites: readonly RuntimeCheckSite[];
  readonly constants: TopLevelConstants;
  /** The line on which each top-level name and each state field is declared. */
  readonly lines: ReadonlyMap<string, number>;
}

/** The state fields that user code must declare under these names, because the stage and the checkers read them. */
const REQUIRED_FIELDS = ['currentTerm', 'votedFor', 'log', 'role', 'commitIndex'];
/** The state from Figure 2 of the paper, used for a source that declares none. */
const FIGURE_2_STATE = {
  persistentState: { currentTerm: 0, votedFor: null, log: [{ term: 0 }] },
  volatileState: { role: 'follower', leaderId: null, commitIndex: 0, lastApplied: 0, votes: new Set(), nextIndex: {}, matchIndex: {} },
};
const OPTIONAL_HANDLERS = ['onPreVote', 'onPreVoteReply', 'onTimeoutNow'];

/**
 * Extracts the handlers and the declared state from loaded user code, and validates them.
 * @throws UserCodeError if there is no handler, or a state field is missing, reserved or malformed
 */
export function createRaftModule({ tree, topLevel, sites, constants }: LoadedUserCode): UserRaftModule {
  const names = [...NODE_HANDLER_DOCS.map(({ name }) => name), ...OPTIONAL_HANDLERS].filter((name) => typeof topLevel[name] === 'function');
  if (names.length === 0) throw new UserCodeError({ kind: 'noHandlers', line: null });
  const handlers = Object.fromEntries(names.map((name) => [name, topLevel[name] as UserFunction]));
  const lines = findDeclarationLines(tree);
  const lineOfField = (field: string): number | null => lines.get(field) ?? null;
  // The loaded code may come from a cache, so the checks may still hold the error and the budget of other code that ran since.
  resetRuntimeChecks(sites, LOOP_AND_CALL_BUDGET);
  const declares = 'persistentState' in topLevel || 'volatileState' in topLevel;
  const [persistent = {}, volatile = {}] = (['persistentState', 'volatileState'] as const).map((part) => {
    const declared = declares ? (topLevel[part] ?? {}) : FIGURE_2_STATE[part];
    const fields: unknown = typeof declared === 'function' ? callUserCode(declared as UserFunction) : declared;
    if (typeof fields === 'object' && fields !== null) return fields as UnvalidatedUserObject;
    throw new UserCodeError({ kind: 'notData', path: part, line: lineOfField(part) });
  });
  // Copying runs the user's getters.
  const state = callUserCode(() => ({ ...persistent, ...volatile }));
  const snapshots = 'onSnapshot' in handlers || 'onInstallSnapshot' in handlers;
  for (const field of Object.keys(state)) {
    const isInBoth = Object.hasOwn(persistent, field) && Object.hasOwn(volatile, field);
    const by = isInBoth ? 'both' : NODE_API_MEMBERS.some(({ name }) => name === field) ? 'node' : null;
    if (by !== null) throw new UserCodeError({ kind: 'fieldTaken', field, by, line: lineOfField(field) });
  }
  for (const field of snapshots ? [...REQUIRED_FIELDS, 'snapshot'] : REQUIRED_FIELDS) {
    if (field in state) continue;
    const near = findClosestSpelling(field, Object.keys(state));
    throw new UserCodeError({ kind: 'missingField', field, near, line: lineOfField(near ?? 'persistentState') });
  }
  const { log } = state;
  if (!Array.isArray(log) || log.length > 1) {
    throw new UserCodeError({ kind: 'badField', field: 'log', value: formatAsJsLiteral(log), wanted: 'list', line: lineOfField('log') });
  }
  const initial = packInitialState(state, constants, lines);
  const savesByHand = topLevel['savesByHand'] === true;
  return {
    handlers,
    initialState: initial,
    persistentFields: Object.keys(persistent),
    placeholderCount: log.length as 0 | 1,
    savesByHand,
    snapshots,
    sites,
    constants,
    lines,
  };
}

/**
 * Packs the declared state. It is copied first, so that each node gets mutable fields of its own instead of references to the
 * frozen top-level objects.
 */
function packInitialState(
  state: UnvalidatedUserObject,
  { names }: TopLevelConstants,
  lines: UserRaftModule['lines'],
): SerializedUserCodeValue {
  const mutableCopy = (value: unknown, depth: number): unknown => {
    if (typeof value !== 'object' || value === null || depth > 20 || ArrayBuffer.isView(value)) return value;
    if (isCollectionWithOwnMethods(value)) {
      const field = Object.keys(state).find((key) => state[key] === value) ?? '';
      throw new UserCodeError({ kind: 'unsupported', what: 'collectionSubclass', line: lines.get(field) ?? null });
    }
    if (value instanceof Set) return new Set([...value].map((item) => mutableCopy(item, depth + 1)));
    if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, mutableCopy(item, depth + 1)]));
    const copy = (
      Array.isArray(value) ? new Array<unknown>(value.length) : Object.create(Object.getPrototypeOf(value) as object | null)
    ) as UnvalidatedUserObject;
    for (const [key, item] of Object.entries(value)) copy[key] = mutableCopy(item, depth + 1);
    return copy;
  };
  try {
    return packUserValue(callUserCode(mutableCopy, state, 0), { names, values: new Map() });
  } catch (error) {
    if (!(error instanceof NotSerializableError)) throw error;
    throw new UserCodeError({ kind: 'notData', path: error.path.join('.'), line: lines.get(error.path[0] ?? '') ?? null });
  }
}

function isCollectionWithOwnMethods(value: object): boolean {
  const prototype = Object.getPrototypeOf(value) as object;
  return [Array, Set, Map].some((base) => prototype instanceof base) && Reflect.ownKeys(prototype).some((key) => key !== 'constructor');
}

/**
 * Loads a source as a complete Raft implementation, or returns the cached result.
 * @throws UserCodeError
 */
export const loadUserRaftCached = memoizeBySource((text) => createRaftModule(loadUserSourceCached(text)));
