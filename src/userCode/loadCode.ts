/**
 * Compiles user source into callable functions, and validates it as a Raft implementation.
 *
 * The top level of a source runs once, and everything that it created is then frozen. All nodes and runs on a thread can
 * therefore share the loaded code, and none of them can leave state behind for another.
 */
import type { Program } from '@babel/types';
import { nearest } from '../base/nearest.ts';
import type { PackedValue } from '../raft/state.ts';
import type { CodeSlip } from '../trace/code.ts';
import { isFrozenBuiltIn } from './frozenBuiltIns.ts';
import { beginGuarding, described, guard, guarded, guards, outsideNames, slip, Slipped, type GuardSite } from './guards.ts';
import { NotData, pack, type Constants } from './packedValue.ts';
import { parseText } from './parseText.ts';
import { nameOf, Rewriter } from './rewrite.ts';
import { bare, childrenOf, lineOf } from './scopes.ts';
import { HANDLERS, NODE_MEMBERS } from './texts/nodeInterface.ts';

/** An object that comes from user code, and whose fields haven't been validated. */
export type OwnFields = Record<string, unknown>;
/** A function defined by user code. Call it through `callUserCode`. */
export type CodeFunction = (...args: never[]) => unknown;

/** The result of running the top level of an instrumented source. */
export interface LoadedCode {
  readonly tree: Program;
  /** The values that the top level declares or exports, by name. */
  readonly named: Readonly<OwnFields>;
  readonly sites: readonly GuardSite[];
  /** Mistakes found during instrumentation that don't prevent loading. Most of them throw only if execution reaches them. */
  readonly slips: readonly CodeSlip[];
  readonly constants: Constants;
}

/** A user's complete Raft implementation: its handlers and declared state. It comes from JavaScript source or from an external program. */
export interface RaftModule {
  readonly handlers: Readonly<Record<string, CodeFunction | undefined>>;
  /** The packed state of a node that has never run. */
  readonly initial: PackedValue;
  /** The names of the fields that survive a crash. */
  readonly persistent: readonly string[];
  /** 1 if the user's log array starts with a placeholder, so that entry 1 is `log[1]`. 0 if entry 1 is `log[0]`. */
  readonly base: 0 | 1;
  /** True if state is written to disk only when the code calls `node.save()`. */
  readonly savesByHand: boolean;
  /** True if the code has a handler for taking or installing snapshots. */
  readonly snapshots: boolean;
  readonly sites: readonly GuardSite[];
  readonly constants: Constants;
  /** The line on which each top-level name and each state field is declared. */
  readonly lines: ReadonlyMap<string, number>;
}

/** The number of loop iterations and calls that user code may spend on its top level, or on one input. Inputs get more as the log grows. */
export const BUDGET = 100_000;

/** Holds the listener that receives the `console` output of user code. Without a listener the output is discarded. */
export const printing = { to: null as ((values: readonly unknown[]) => void) | null };

const print = (...values: unknown[]): void => printing.to?.(values);
const copyOf = (builtIn: object, more: PropertyDescriptorMap = {}): unknown =>
  Object.freeze(Object.defineProperties({}, { ...Object.getOwnPropertyDescriptors(builtIn), ...more }));
/** The versions of `Math`, `JSON` and `console` that user code sees. `Math.random` throws, because runs must be deterministic. */
export const standIns = {
  Math: copyOf(Math, { random: { value: () => slip({ kind: 'chance', name: 'Math.random' }) } }),
  JSON: copyOf(JSON),
  console: Object.freeze({
    ...Object.fromEntries(['log', 'info', 'warn', 'error', 'debug', 'table', 'dir', 'trace'].map((name) => [name, print])),
    assert: (holds: unknown, ...values: unknown[]) => (holds ? undefined : print(...values)),
  }),
};

/**
 * Compiles a source and runs its top level, without caching. `hooks` adds or overrides runtime checks for a custom instrumenter.
 * @throws UserCodeError
 */
export function loadText(text: string, rewriterOf?: (source: string) => Rewriter, hooks?: object): LoadedCode {
  return compileText(text, rewriterOf, hooks)();
}

/**
 * Parses and instruments a source once, and returns a function that instantiates it. Each call of that function runs the top
 * level again, and the instances share no values.
 * @throws UserCodeError, as does the returned function
 */
export function compileText(text: string, rewriterOf = (source: string) => new Rewriter(source), hooks: object = {}): () => LoadedCode {
  const { source, tree } = parseText(text);
  const rewriter = rewriterOf(source);
  const given: OwnFields = { ...standIns, $$: guard };
  for (const [name, hook] of Object.entries({ ...guards, ...hooks })) given[`$$${name}`] = hook;
  // The inner arrow function lets user code declare a name that is also a parameter here, such as `module`.
  const compile = (): unknown =>
    new Function(...Object.keys(given), 'module,exports,$$sites,$$later', `"use strict";return (()=>{${rewriter.program(tree)}})()`);
  beginGuarding([], BUDGET);
  const run = (guarded(compile) as TopLevel).bind(undefined, ...Object.values(given));
  return () => runTopLevel(run, tree, rewriter);
}

type TopLevel = (...args: unknown[]) => OwnFields;

function runTopLevel(run: TopLevel, tree: Program, rewriter: Rewriter): LoadedCode {
  const { slips } = rewriter;
  const sites = rewriter.sites.map((site) => ({ ...site, slip: site.slip && { ...site.slip } }));
  const later: (() => void)[] = [];
  const module = { exports: {} as OwnFields };
  const load = (): OwnFields => {
    const top = run(module, module.exports, sites, later.push.bind(later));
    for (const one of later) one();
    const exported = typeof module.exports === 'function' ? { default: module.exports } : module.exports;
    return { ...top, ...(typeof exported['default'] === 'object' ? exported['default'] : {}), ...exported };
  };
  beginGuarding(sites, BUDGET);
  guard.loading = true;
  guard.kept = [];
  try {
    const named = guarded(load);
    return { tree, named, sites, slips, constants: frozen(named, [module, ...guard.kept]) };
  } finally {
    guard.loading = false;
    guard.kept = [];
  }
}

/** Freezes everything reachable from the top level, and names each object by the path that leads to it. */
function frozen(named: OwnFields, unnamed: readonly unknown[]): Constants {
  const names = new Map<unknown, string>();
  const values = new Map<string, unknown>();
  const waiting = [...Object.entries(named), ...unnamed.map((value, at): [string, unknown] => [`#${at}`, value])];
  for (const [name, value] of waiting) {
    const isObject = (typeof value === 'object' && value !== null) || typeof value === 'function';
    if ((!isObject && typeof value !== 'symbol') || names.has(value)) continue;
    names.set(value, name);
    values.set(name, value);
    if (!isObject || isBuiltIn(value)) continue;
    outsideNames.set(value, name.startsWith('#') ? '' : name);
    // Typed arrays and iterators have mutable state that freezing doesn't protect.
    if (ArrayBuffer.isView(value) || (Symbol.iterator in value && 'next' in value)) slip({ kind: 'stateOutside', name }, null);
    if (value instanceof RegExp) continue;
    Object.freeze(value);
    const held = value instanceof Map ? [...value].flat() : value instanceof Set ? [...value] : [];
    held.forEach((item: unknown, at) => waiting.push([`${name}.${at}`, item]));
    for (const [key, field] of Object.entries(Object.getOwnPropertyDescriptors(value))) waiting.push([`${name}.${key}`, field.value]);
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
const NEEDED = ['currentTerm', 'votedFor', 'log', 'role', 'commitIndex'];
/** The state from Figure 2 of the paper, used for a source that declares none. */
const FIGURE_2 = {
  persistentState: { currentTerm: 0, votedFor: null, log: [{ term: 0 }] },
  volatileState: { role: 'follower', leaderId: null, commitIndex: 0, lastApplied: 0, votes: new Set(), nextIndex: {}, matchIndex: {} },
};
const OPTIONAL_HANDLERS = ['onPreVote', 'onPreVoteReply', 'onTimeoutNow'];

/**
 * Extracts the handlers and the declared state from loaded user code, and validates them.
 * @throws UserCodeError if there is no handler, or a state field is missing, reserved or malformed
 */
export function raftOf({ tree, named, sites, constants }: LoadedCode): RaftModule {
  const names = [...HANDLERS.map(({ name }) => name), ...OPTIONAL_HANDLERS].filter((name) => typeof named[name] === 'function');
  if (names.length === 0) throw new Slipped({ kind: 'noHandlers', line: null });
  const handlers = Object.fromEntries(names.map((name) => [name, named[name] as CodeFunction]));
  const lines = declaredLines(tree);
  const lineOfField = (field: string): number | null => lines.get(field) ?? null;
  const declares = 'persistentState' in named || 'volatileState' in named;
  const [persistent = {}, volatile = {}] = (['persistentState', 'volatileState'] as const).map((part) => {
    const declared = declares ? (named[part] ?? {}) : FIGURE_2[part];
    const fields: unknown = typeof declared === 'function' ? guarded(declared as CodeFunction) : declared;
    if (typeof fields === 'object' && fields !== null) return fields as OwnFields;
    throw new Slipped({ kind: 'notData', path: part, line: lineOfField(part) });
  });
  const state = { ...persistent, ...volatile };
  const snapshots = 'onSnapshot' in handlers || 'onInstallSnapshot' in handlers;
  for (const field of Object.keys(state)) {
    const by = field in persistent && field in volatile ? 'both' : NODE_MEMBERS.some(({ name }) => name === field) ? 'node' : null;
    if (by !== null) throw new Slipped({ kind: 'fieldTaken', field, by, line: lineOfField(field) });
  }
  for (const field of snapshots ? [...NEEDED, 'snapshot'] : NEEDED) {
    if (field in state) continue;
    const near = nearest(field, Object.keys(state));
    throw new Slipped({ kind: 'missingField', field, near, line: lineOfField(near ?? 'persistentState') });
  }
  const { log } = state;
  if (!Array.isArray(log) || log.length > 1) {
    throw new Slipped({ kind: 'badField', field: 'log', value: described(log), wanted: 'list', line: lineOfField('log') });
  }
  const initial = initialOf(state, constants, lines);
  const savesByHand = named['savesByHand'] === true;
  return {
    handlers,
    initial,
    persistent: Object.keys(persistent),
    base: log.length as 0 | 1,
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
function initialOf(state: OwnFields, { names }: Constants, lines: RaftModule['lines']): PackedValue {
  const thawed = (value: unknown, depth: number): unknown => {
    if (typeof value !== 'object' || value === null || depth > 20) return value;
    if (value instanceof Set) return new Set([...value].map((item) => thawed(item, depth + 1)));
    if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, thawed(item, depth + 1)]));
    const copy = (Array.isArray(value) ? [] : Object.create(Object.getPrototypeOf(value) as object | null)) as OwnFields;
    for (const [key, item] of Object.entries(value)) copy[key] = thawed(item, depth + 1);
    return copy;
  };
  try {
    return pack(thawed(state, 0), { names, values: new Map() });
  } catch (error) {
    if (!(error instanceof NotData)) throw error;
    throw new Slipped({ kind: 'notData', path: error.path.join('.'), line: lines.get(error.path[0] ?? '') ?? null });
  }
}

/** Returns the line of each top-level function and variable, and of each field of `persistentState` and `volatileState`. */
export function declaredLines(tree: Program): Map<string, number> {
  const lines = new Map<string, number>();
  for (const statement of tree.body) {
    const declaration = 'declaration' in statement ? (statement.declaration ?? statement) : statement;
    if (declaration.type === 'FunctionDeclaration' && declaration.id) lines.set(declaration.id.name, lineOf(declaration));
    if (declaration.type !== 'VariableDeclaration') continue;
    for (const { id, init } of declaration.declarations) {
      lines.set(nameOf(id), lineOf(id));
      if (!init || !/^(persistent|volatile)State$/.test(nameOf(id))) continue;
      for (const field of childrenOf(bare(init))) if (field.type === 'ObjectProperty') lines.set(nameOf(field.key), lineOf(field));
    }
  }
  return lines;
}

/**
 * Wraps a function of a source string so that its result, or its `UserCodeError`, is cached. Only the 16 newest sources are
 * cached, because a user who is typing produces a new one twice a second.
 */
export function onceEach<Made>(make: (key: string) => Made): (key: string) => Made {
  const kept = new Map<string, { readonly made: Made } | Slipped>();
  return (key) => {
    let known = kept.get(key);
    if (known === undefined) {
      try {
        known = { made: make(key) };
      } catch (error) {
        if (!(error instanceof Slipped)) throw error;
        known = error;
      }
      if (kept.size >= 16) kept.delete(kept.keys().next().value as string);
      kept.set(key, known);
    }
    if (known instanceof Slipped) throw known;
    return known.made;
  };
}

/**
 * Compiles a source and runs its top level, or returns the cached result.
 * @throws UserCodeError
 */
export const loadCode = onceEach((text) => loadText(text));
/**
 * Loads a source as a complete Raft implementation, or returns the cached result.
 * @throws UserCodeError
 */
export const loadRaft = onceEach((text) => raftOf(loadCode(text)));
