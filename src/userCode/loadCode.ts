/**
 * Compiles user source into callable functions, and validates it as a Raft implementation.
 *
 * The top level of a source runs once, and everything that it created is then frozen. All nodes and runs on a thread can
 * therefore share the loaded code, and none of them can leave state behind for another.
 */
import type { Program } from '@babel/types';
import { closestWord } from '../base/spelling.ts';
import type { PackedValue } from '../raft/state.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import { isFrozenBuiltIn } from './frozenBuiltIns.ts';
import {
  resetRuntimeChecks,
  describeValue,
  runtimeState,
  callUserCode,
  runtimeChecks,
  topLevelObjectNames,
  throwDiagnostic,
  UserCodeError,
  type RuntimeCheckSite,
} from './runtimeChecks.ts';
import { NotSerializableError, packValue, type TopLevelConstants } from './packedValue.ts';
import { parseSource } from './parseSource.ts';
import { identifierNameOf, Instrumenter } from './instrument.ts';
import { unwrapExpression, childNodesOf, startLineOf } from './scopes.ts';
import { NODE_HANDLERS, NODE_API_MEMBERS } from './sources/nodeInterface.ts';

/** An object that comes from user code, and whose fields haven't been validated. */
export type UserObject = Record<string, unknown>;
/** A function defined by user code. Call it through `callUserCode`. */
export type UserFunction = (...args: never[]) => unknown;

/** The result of running the top level of an instrumented source. */
export interface LoadedUserCode {
  readonly tree: Program;
  /** The values that the top level declares or exports, by name. */
  readonly topLevel: Readonly<UserObject>;
  readonly sites: readonly RuntimeCheckSite[];
  /** Mistakes found during instrumentation that don't prevent loading. Most of them throw only if execution reaches them. */
  readonly diagnostics: readonly Diagnostic[];
  readonly constants: TopLevelConstants;
}

/** A user's complete Raft implementation: its handlers and declared state. It comes from JavaScript source or from an external program. */
export interface UserRaftModule {
  readonly handlers: Readonly<Record<string, UserFunction | undefined>>;
  /** The packed state of a node that has never run. */
  readonly initialState: PackedValue;
  /** The names of the fields that survive a crash. */
  readonly persistentFields: readonly string[];
  /** 1 if the user's log array starts with a placeholder, so that entry 1 is `log[1]`. 0 if entry 1 is `log[0]`. */
  readonly placeholderCount: 0 | 1;
  /** True if state is written to disk only when the code calls `node.save()`. */
  readonly savesByHand: boolean;
  /** True if the code has a handler for taking or installing snapshots. */
  readonly snapshots: boolean;
  readonly sites: readonly RuntimeCheckSite[];
  readonly constants: TopLevelConstants;
  /** The line on which each top-level name and each state field is declared. */
  readonly lines: ReadonlyMap<string, number>;
}

/** The number of loop iterations and calls that user code may spend on its top level, or on one input. Inputs get more as the log grows. */
export const OPERATION_BUDGET = 100_000;

/** Holds the listener that receives the `console` output of user code. Without a listener the output is discarded. */
export const consoleOutput = { listener: null as ((values: readonly unknown[]) => void) | null };

const print = (...values: unknown[]): void => consoleOutput.listener?.(values);
const frozenCopyOf = (builtIn: object, more: PropertyDescriptorMap = {}): unknown =>
  Object.freeze(Object.defineProperties({}, { ...Object.getOwnPropertyDescriptors(builtIn), ...more }));
/** The versions of `Math`, `JSON` and `console` that user code sees. `Math.random` throws, because runs must be deterministic. */
export const substituteGlobals = {
  Math: frozenCopyOf(Math, { random: { value: () => throwDiagnostic({ kind: 'chance', name: 'Math.random' }) } }),
  JSON: frozenCopyOf(JSON),
  console: Object.freeze({
    ...Object.fromEntries(['log', 'info', 'warn', 'error', 'debug', 'table', 'dir', 'trace'].map((name) => [name, print])),
    assert: (holds: unknown, ...values: unknown[]) => (holds ? undefined : print(...values)),
  }),
};

/**
 * Compiles a source and runs its top level, without caching. `hooks` adds or overrides runtime checks for a custom instrumenter.
 * @throws UserCodeError
 */
export function loadSource(text: string, createInstrumenter?: (source: string) => Instrumenter, hooks?: object): LoadedUserCode {
  return compileSource(text, createInstrumenter, hooks)();
}

/**
 * Parses and instruments a source once, and returns a function that instantiates it. Each call of that function runs the top
 * level again, and the instances share no values.
 * @throws UserCodeError, as does the returned function
 */
export function compileSource(
  text: string,
  createInstrumenter = (source: string) => new Instrumenter(source),
  hooks: object = {},
): () => LoadedUserCode {
  const { source, tree } = parseSource(text);
  const instrumenter = createInstrumenter(source);
  const given: UserObject = { ...substituteGlobals, $$: runtimeState };
  for (const [name, hook] of Object.entries({ ...runtimeChecks, ...hooks })) given[`$$${name}`] = hook;
  // The inner arrow function lets user code declare a name that is also a parameter here, such as `module`.
  const compile = (): unknown =>
    // oxlint-disable-next-line typescript/no-implied-eval -- running user code is the purpose of this file
    new Function(
      ...Object.keys(given),
      'module,exports,$$sites,$$later',
      `"use strict";return (()=>{${instrumenter.emitProgram(tree)}})()`,
    );
  resetRuntimeChecks([], OPERATION_BUDGET);
  const run = (callUserCode(compile) as TopLevel).bind(undefined, ...Object.values(given));
  return () => runTopLevel(run, tree, instrumenter);
}

type TopLevel = (...args: unknown[]) => UserObject;

function runTopLevel(run: TopLevel, tree: Program, instrumenter: Instrumenter): LoadedUserCode {
  const { diagnostics } = instrumenter;
  const sites = instrumenter.sites.map((site) => ({ ...site, slip: site.slip && { ...site.slip } }));
  const deferredExports: (() => void)[] = [];
  const module = { exports: {} as UserObject };
  const load = (): UserObject => {
    const top = run(module, module.exports, sites, deferredExports.push.bind(deferredExports));
    for (const one of deferredExports) one();
    const exported = typeof module.exports === 'function' ? { default: module.exports } : module.exports;
    return { ...top, ...(typeof exported['default'] === 'object' ? exported['default'] : {}), ...exported };
  };
  resetRuntimeChecks(sites, OPERATION_BUDGET);
  runtimeState.loading = true;
  runtimeState.loadTimeObjects = [];
  try {
    const named = callUserCode(load);
    return { tree, topLevel: named, sites, diagnostics, constants: freezeTopLevel(named, [module, ...runtimeState.loadTimeObjects]) };
  } finally {
    runtimeState.loading = false;
    runtimeState.loadTimeObjects = [];
  }
}

/** Freezes everything reachable from the top level, and names each object by the path that leads to it. */
function freezeTopLevel(named: UserObject, unnamed: readonly unknown[]): TopLevelConstants {
  const names = new Map<unknown, string>();
  const values = new Map<string, unknown>();
  const queue = [...Object.entries(named), ...unnamed.map((value, at): [string, unknown] => [`#${at}`, value])];
  for (const [name, value] of queue) {
    const isObject = (typeof value === 'object' && value !== null) || typeof value === 'function';
    if ((!isObject && typeof value !== 'symbol') || names.has(value)) continue;
    names.set(value, name);
    values.set(name, value);
    if (!isObject || isBuiltIn(value)) continue;
    topLevelObjectNames.set(value, name.startsWith('#') ? '' : name);
    // Typed arrays and iterators have mutable state that freezing doesn't protect.
    if (ArrayBuffer.isView(value) || (Symbol.iterator in value && 'next' in value)) throwDiagnostic({ kind: 'stateOutside', name }, null);
    if (value instanceof RegExp) continue;
    Object.freeze(value);
    const held = value instanceof Map ? [...value].flat() : value instanceof Set ? [...value] : [];
    held.forEach((item: unknown, at) => queue.push([`${name}.${at}`, item]));
    for (const [key, field] of Object.entries(Object.getOwnPropertyDescriptors(value))) queue.push([`${name}.${key}`, field.value]);
  }
  return { names, values };
}

/**
 * Returns whether `value` belongs to JavaScript itself. User code can alias one, as in `const { max } = Math`, and loading must
 * not freeze it.
 */
function isBuiltIn(value: object): boolean {
  const maker: unknown = typeof value === 'function' ? value : Object.getOwnPropertyDescriptor(value, 'constructor')?.value;
  if (isFrozenBuiltIn(value)) return true;
  return value === Reflect || (typeof maker === 'function' && /\[native code\]\s*\}\s*$/.test(Function.prototype.toString.call(maker)));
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
  const names = [...NODE_HANDLERS.map(({ name }) => name), ...OPTIONAL_HANDLERS].filter((name) => typeof topLevel[name] === 'function');
  if (names.length === 0) throw new UserCodeError({ kind: 'noHandlers', line: null });
  const handlers = Object.fromEntries(names.map((name) => [name, topLevel[name] as UserFunction]));
  const lines = findDeclarationLines(tree);
  const lineOfField = (field: string): number | null => lines.get(field) ?? null;
  const declares = 'persistentState' in topLevel || 'volatileState' in topLevel;
  const [persistent = {}, volatile = {}] = (['persistentState', 'volatileState'] as const).map((part) => {
    const declared = declares ? (topLevel[part] ?? {}) : FIGURE_2_STATE[part];
    const fields: unknown = typeof declared === 'function' ? callUserCode(declared as UserFunction) : declared;
    if (typeof fields === 'object' && fields !== null) return fields as UserObject;
    throw new UserCodeError({ kind: 'notData', path: part, line: lineOfField(part) });
  });
  const state = { ...persistent, ...volatile };
  const snapshots = 'onSnapshot' in handlers || 'onInstallSnapshot' in handlers;
  for (const field of Object.keys(state)) {
    const by = field in persistent && field in volatile ? 'both' : NODE_API_MEMBERS.some(({ name }) => name === field) ? 'node' : null;
    if (by !== null) throw new UserCodeError({ kind: 'fieldTaken', field, by, line: lineOfField(field) });
  }
  for (const field of snapshots ? [...REQUIRED_FIELDS, 'snapshot'] : REQUIRED_FIELDS) {
    if (field in state) continue;
    const near = closestWord(field, Object.keys(state));
    throw new UserCodeError({ kind: 'missingField', field, near, line: lineOfField(near ?? 'persistentState') });
  }
  const { log } = state;
  if (!Array.isArray(log) || log.length > 1) {
    throw new UserCodeError({ kind: 'badField', field: 'log', value: describeValue(log), wanted: 'list', line: lineOfField('log') });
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
function packInitialState(state: UserObject, { names }: TopLevelConstants, lines: UserRaftModule['lines']): PackedValue {
  const mutableCopy = (value: unknown, depth: number): unknown => {
    if (typeof value !== 'object' || value === null || depth > 20) return value;
    if (value instanceof Set) return new Set([...value].map((item) => mutableCopy(item, depth + 1)));
    if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, mutableCopy(item, depth + 1)]));
    const copy = (Array.isArray(value) ? [] : Object.create(Object.getPrototypeOf(value) as object | null)) as UserObject;
    for (const [key, item] of Object.entries(value)) copy[key] = mutableCopy(item, depth + 1);
    return copy;
  };
  try {
    return packValue(mutableCopy(state, 0), { names, values: new Map() });
  } catch (error) {
    if (!(error instanceof NotSerializableError)) throw error;
    throw new UserCodeError({ kind: 'notData', path: error.path.join('.'), line: lines.get(error.path[0] ?? '') ?? null });
  }
}

/** Returns the line of each top-level function and variable, and of each field of `persistentState` and `volatileState`. */
export function findDeclarationLines(tree: Program): Map<string, number> {
  const lines = new Map<string, number>();
  for (const statement of tree.body) {
    const declaration = 'declaration' in statement ? (statement.declaration ?? statement) : statement;
    if (declaration.type === 'FunctionDeclaration' && declaration.id) lines.set(declaration.id.name, startLineOf(declaration));
    if (declaration.type !== 'VariableDeclaration') continue;
    for (const { id, init } of declaration.declarations) {
      lines.set(identifierNameOf(id), startLineOf(id));
      if (!init || !/^(persistent|volatile)State$/.test(identifierNameOf(id))) continue;
      for (const field of childNodesOf(unwrapExpression(init)))
        if (field.type === 'ObjectProperty') lines.set(identifierNameOf(field.key), startLineOf(field));
    }
  }
  return lines;
}

/**
 * Wraps a function of a source string so that its result, or its `UserCodeError`, is cached. Only the 16 newest sources are
 * cached, because a user who is typing produces a new one twice a second.
 */
export function memoizeBySource<Made>(make: (key: string) => Made): (key: string) => Made {
  const cache = new Map<string, { readonly made: Made } | UserCodeError>();
  return (key) => {
    let known = cache.get(key);
    if (known === undefined) {
      try {
        known = { made: make(key) };
      } catch (error) {
        if (!(error instanceof UserCodeError)) throw error;
        known = error;
      }
      if (cache.size >= 16) cache.delete(cache.keys().next().value as string);
      cache.set(key, known);
    }
    if (known instanceof UserCodeError) throw known;
    return known.made;
  };
}

/**
 * Compiles a source and runs its top level, or returns the cached result.
 * @throws UserCodeError
 */
export const loadSourceCached = memoizeBySource((text) => loadSource(text));
/**
 * Loads a source as a complete Raft implementation, or returns the cached result.
 * @throws UserCodeError
 */
export const loadRaftCached = memoizeBySource((text) => createRaftModule(loadSourceCached(text)));
