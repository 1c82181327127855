/**
 * Compiles user source into callable functions.
 *
 * The top level of a source runs once, and everything that it created is then frozen. All nodes and runs on a thread can
 * therefore share the loaded code, and none of them can leave state behind for another.
 */
import type { Program } from '@babel/types';
import { memoizeByText } from '../base/memoizeByText.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import { findDeclarationLines } from './declarationLines.ts';
import { freezeTopLevel } from './freezeTopLevel.ts';
import {
  resetRuntimeChecks,
  runtimeCheckState,
  callUserCode,
  runtimeChecks,
  topLevelRegExps,
  throwDiagnostic,
  UserCodeError,
  type RuntimeCheckSite,
} from './runtimeChecks.ts';
import type { TopLevelConstants } from './packedValue.ts';
import { parseUserSource } from './parseSource.ts';
import { SourceInstrumenter } from './instrument.ts';

/** An object that comes from user code, and whose fields haven't been validated. */
export type UnvalidatedUserObject = Record<string, unknown>;
/** A function defined by user code. Call it through `callUserCode`. */
export type UserFunction = (...args: never[]) => unknown;

/** The result of running the top level of an instrumented source. */
export interface LoadedUserCode {
  readonly tree: Program;
  /** The values that the top level declares or exports, by name. */
  readonly topLevel: Readonly<UnvalidatedUserObject>;
  readonly sites: readonly RuntimeCheckSite[];
  /** Mistakes found during instrumentation that don't prevent loading. Most of them throw only if execution reaches them. */
  readonly diagnostics: readonly Diagnostic[];
  readonly constants: TopLevelConstants;
}

/** The number of loop iterations and calls that user code may spend on its top level, or on one input. Inputs get more as the log grows. */
export const LOOP_AND_CALL_BUDGET = 100_000;

/** Holds the listener that receives the `console` output of user code. Without a listener the output is discarded. */
export const consoleOutputListener = { listener: null as ((values: readonly unknown[]) => void) | null };

const print = (...values: unknown[]): void => consoleOutputListener.listener?.(values);
const frozenCopyOf = (builtIn: object, more: PropertyDescriptorMap = {}): unknown =>
  Object.freeze(Object.defineProperties({}, { ...Object.getOwnPropertyDescriptors(builtIn), ...more }));
/** The versions of `Math`, `JSON` and `console` that user code sees. `Math.random` throws, because runs must be deterministic. */
export const sandboxedGlobals = {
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
export function loadUserSource(text: string, createInstrumenter?: (source: string) => SourceInstrumenter, hooks?: object): LoadedUserCode {
  return compileUserSource(text, createInstrumenter, hooks)();
}

/**
 * Parses and instruments a source once, and returns a function that instantiates it. Each call of that function runs the top
 * level again, and the instances share no values.
 * @throws UserCodeError, as does the returned function
 */
export function compileUserSource(
  text: string,
  createInstrumenter = (source: string) => new SourceInstrumenter(source),
  hooks: object = {},
): () => LoadedUserCode {
  const { source, tree } = parseUserSource(text);
  const instrumenter = createInstrumenter(source);
  const given: UnvalidatedUserObject = { ...sandboxedGlobals, $$: runtimeCheckState };
  for (const [name, hook] of Object.entries({ ...runtimeChecks, ...hooks })) given[`$$${name}`] = hook;
  // The inner arrow function lets user code declare a name that is also a parameter here, such as `module`.
  const compile = (): unknown =>
    // oxlint-disable-next-line typescript/no-implied-eval -- running user code is the purpose of this file
    new Function(
      ...Object.keys(given),
      'module,exports,$$sites,$$later',
      `"use strict";return (()=>{${instrumenter.emitProgram(tree)}})()`,
    );
  resetRuntimeChecks([], LOOP_AND_CALL_BUDGET);
  const run = (callUserCode(compile) as TopLevel).bind(undefined, ...Object.values(given));
  return () => runTopLevel(run, tree, instrumenter);
}

type TopLevel = (...args: unknown[]) => UnvalidatedUserObject;

function runTopLevel(run: TopLevel, tree: Program, instrumenter: SourceInstrumenter): LoadedUserCode {
  const { diagnostics } = instrumenter;
  const sites = instrumenter.sites.map((site) => ({ ...site, slip: site.slip && { ...site.slip } }));
  const deferredExports: (() => void)[] = [];
  const module = { exports: {} as UnvalidatedUserObject };
  const load = (): UnvalidatedUserObject => {
    const top = run(module, module.exports, sites, deferredExports.push.bind(deferredExports));
    for (const one of deferredExports) one();
    const exported = typeof module.exports === 'function' ? { default: module.exports } : module.exports;
    return { ...top, ...(typeof exported['default'] === 'object' ? exported['default'] : {}), ...exported };
  };
  resetRuntimeChecks(sites, LOOP_AND_CALL_BUDGET);
  runtimeCheckState.loading = true;
  try {
    const named = callUserCode(load);
    const { keptWhileLoading, createdWhileLoading: created } = runtimeCheckState;
    const kept = [{ value: module, line: null }, ...keptWhileLoading];
    // Listing a collection's items may run the user's own iterator.
    const { constants, regExps } = callUserCode(() => freezeTopLevel({ named, lines: findDeclarationLines(tree), kept, created }));
    if (regExps.length > 0) topLevelRegExps.set(sites, regExps);
    return { tree, topLevel: named, sites, diagnostics, constants };
  } finally {
    runtimeCheckState.loading = false;
    runtimeCheckState.keptWhileLoading = [];
    runtimeCheckState.createdWhileLoading = [];
  }
}

/**
 * Wraps a function of a source string so that its result, or its `UserCodeError`, is cached. Only the 16 newest sources are
 * cached, because a user who is typing produces a new one twice a second.
 */
export function memoizeBySource<Made>(make: (key: string) => Made): (key: string) => Made {
  const cached = memoizeByText(16, (key): { readonly made: Made } | UserCodeError => {
    try {
      return { made: make(key) };
    } catch (error) {
      if (!(error instanceof UserCodeError)) throw error;
      return error;
    }
  });
  return (key) => {
    const known = cached(key);
    if (known instanceof UserCodeError) throw known;
    return known.made;
  };
}

/**
 * Compiles a source and runs its top level, or returns the cached result.
 * @throws UserCodeError
 */
export const loadUserSourceCached = memoizeBySource((text) => loadUserSource(text));
