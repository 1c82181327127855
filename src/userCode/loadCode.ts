/**
 * A text as functions that can be called. Its top level runs once, and all that it has made is frozen then: so all nodes
 * and all runs of a thread can share it, and none can leave anything behind for another.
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

export type OwnFields = Record<string, unknown>;
export type CodeFunction = (...args: never[]) => unknown;

export interface LoadedCode {
  readonly tree: Program;
  /** What the top level has named or exported. */
  readonly named: Readonly<OwnFields>;
  readonly sites: readonly GuardSite[];
  /** What goes wrong if the code gets there. */
  readonly slips: readonly CodeSlip[];
  readonly constants: Constants;
}

/** A whole Raft, from a text or from a program in another language. */
export interface RaftModule {
  readonly handlers: Readonly<Record<string, CodeFunction | undefined>>;
  /** The state of a node that has never run, and the names in it that are persistent. */
  readonly initial: PackedValue;
  readonly persistent: readonly string[];
  /** 1: the log begins with a placeholder. 0: the first entry is log[0]. */
  readonly base: 0 | 1;
  readonly savesByHand: boolean;
  readonly snapshots: boolean;
  readonly sites: readonly GuardSite[];
  readonly constants: Constants;
  /** Where each field is declared. */
  readonly lines: ReadonlyMap<string, number>;
}

/** Rounds of loops and calls for the top level, and for one input at a node with a short log. */
export const BUDGET = 100_000;

/** Hears what the code prints. */
export const printing = { to: null as ((values: readonly unknown[]) => void) | null };

const print = (...values: unknown[]): void => printing.to?.(values);
const copyOf = (builtIn: object, more: PropertyDescriptorMap = {}): unknown =>
  Object.freeze(Object.defineProperties({}, { ...Object.getOwnPropertyDescriptors(builtIn), ...more }));
export const standIns = {
  Math: copyOf(Math, { random: { value: () => slip({ kind: 'chance', name: 'Math.random' }) } }),
  JSON: copyOf(JSON),
  console: Object.freeze({
    ...Object.fromEntries(['log', 'info', 'warn', 'error', 'debug', 'table', 'dir', 'trace'].map((name) => [name, print])),
    assert: (holds: unknown, ...values: unknown[]) => (holds ? undefined : print(...values)),
  }),
};

/** `hooks` are what a rewriter of another kind calls, or takes over from the guards. @throws Slipped */
export function loadText(text: string, rewriterOf?: (source: string) => Rewriter, hooks?: object): LoadedCode {
  return compileText(text, rewriterOf, hooks)();
}

/** Parses and instruments a text once. Each call of the result runs the top level anew, and shares no value with another. Both throw Slipped. */
export function compileText(text: string, rewriterOf = (source: string) => new Rewriter(source), hooks: object = {}): () => LoadedCode {
  const { source, tree } = parseText(text);
  const rewriter = rewriterOf(source);
  const given: OwnFields = { ...standIns, $$: guard };
  for (const [name, hook] of Object.entries({ ...guards, ...hooks })) given[`$$${name}`] = hook;
  // The inner function lets the text declare a name that is given to it.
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

/** Freezes all that can be reached, and names it by the way there. */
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
    // These keep a state that freezing doesn't reach.
    if (ArrayBuffer.isView(value) || (Symbol.iterator in value && 'next' in value)) slip({ kind: 'stateOutside', name }, null);
    if (value instanceof RegExp) continue;
    Object.freeze(value);
    const held = value instanceof Map ? [...value].flat() : value instanceof Set ? [...value] : [];
    held.forEach((item: unknown, at) => waiting.push([`${name}.${at}`, item]));
    for (const [key, field] of Object.entries(Object.getOwnPropertyDescriptors(value))) waiting.push([`${name}.${key}`, field.value]);
  }
  return { names, values };
}

/** `const { max } = Math` names what isn't the text's to freeze. */
function isBuiltIn(value: object): boolean {
  const maker: unknown = typeof value === 'function' ? value : Object.getOwnPropertyDescriptor(value, 'constructor')?.value;
  if (isFrozenBuiltIn(value)) return true;
  return value === Reflect || (typeof maker === 'function' && /\[native code\]\s*\}\s*$/.test(Function.prototype.toString.call(maker)));
}

/** The stage and the checkers read these. */
const NEEDED = ['currentTerm', 'votedFor', 'log', 'role', 'commitIndex'];
/** For a text that declares no state. */
const FIGURE_2 = {
  persistentState: { currentTerm: 0, votedFor: null, log: [{ term: 0 }] },
  volatileState: { role: 'follower', leaderId: null, commitIndex: 0, lastApplied: 0, votes: new Set(), nextIndex: {}, matchIndex: {} },
};
const OPTIONAL_HANDLERS = ['onPreVote', 'onPreVoteReply', 'onTimeoutNow'];

/** @throws Slipped */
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

/** Each node gets a copy of its own, of each field: what was frozen with the text isn't in it. */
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

/** The lines of the top level's names, and of the fields that the two states declare. */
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

/** Makes each text's `Made` once, and keeps the latest few: somebody who types makes a new text twice a second. */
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

/** @throws Slipped */
export const loadCode = onceEach((text) => loadText(text));
/** @throws Slipped */
export const loadRaft = onceEach((text) => raftOf(loadCode(text)));
