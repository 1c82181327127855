/** What the names in a text stand for: its own variables, what it may use of JavaScript, and what it may not. */
import type { Node } from '@babel/types';
import type { UnplacedSlip } from './guards.ts';

export interface Binding {
  readonly kind: 'const' | 'let' | 'var' | 'import';
  /** How many functions are around it. */
  readonly depth: number;
  /** Before this place in the text it has no value yet; 0: it is hoisted. */
  readonly from: number;
  /** Tells it from every other variable of the text. */
  readonly id: number;
}

export type Scope = Map<string, Binding>;

export const lineOf = (node: Node): number => node.loc?.start.line ?? 0;

/** The nodes right below `node`, in the order of the text. */
export function childrenOf(node: Node): Node[] {
  const children: Node[] = [];
  for (const key in node) {
    if (key === 'loc' || key === 'extra') continue;
    const value: unknown = node[key as keyof Node];
    if (typeof value !== 'object' || value === null) continue;
    if (!Array.isArray(value)) children.push(value as Node);
    else for (const one of value) if (one !== null) children.push(one as Node);
  }
  return children.filter((child) => typeof child.type === 'string').sort((a, b) => (a.start ?? 0) - (b.start ?? 0));
}

export const isFunction = (node: Node): boolean => /Function(Expression|Declaration)$|(Object|Class)Method$/.test(node.type);

/** `node` without the parentheses and types around it. */
export function bare(node: Node): Node {
  const isWrapper = /^(Parenthesized|TSAs|TSSatisfies|TSNonNull|TSInstantiation)Expression$|^TSTypeAssertion$/.test(node.type);
  return isWrapper ? bare((node as { expression: Node }).expression) : node;
}

/** The variables that a pattern makes, with their places. */
export function namesIn(pattern: Node | null | undefined): (Node & { type: 'Identifier' })[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern];
    case 'ObjectPattern':
      return pattern.properties.flatMap((one) => namesIn(one.type === 'RestElement' ? one : one.value));
    case 'ArrayPattern':
      return pattern.elements.flatMap(namesIn);
    case 'AssignmentPattern':
      return namesIn(pattern.left);
    case 'RestElement':
      return namesIn(pattern.argument);
    default:
      return [];
  }
}

export function declare(scope: Scope, pattern: Node | null | undefined, kind: Binding['kind'], depth: number, from = 0): void {
  for (const { name, start } of namesIn(pattern)) scope.set(name, { kind, depth, from, id: start ?? 0 });
}

/** What these statements declare for their block. */
export function blockScope(statements: readonly (Node | null | undefined)[], depth: number): Scope {
  const scope: Scope = new Map();
  for (const one of statements) {
    const node = one?.type === 'ExportNamedDeclaration' || one?.type === 'ExportDefaultDeclaration' ? one.declaration : one;
    if (node === null || node === undefined || (node as { declare?: boolean }).declare === true) continue;
    if (node.type === 'VariableDeclaration' && node.kind !== 'var') {
      for (const { id } of node.declarations) declare(scope, id, node.kind === 'let' ? 'let' : 'const', depth, id.start ?? 0);
    } else if (node.type === 'FunctionDeclaration') declare(scope, node.id, 'var', depth);
    else if (node.type === 'ClassDeclaration' || node.type === 'TSEnumDeclaration') declare(scope, node.id, 'let', depth, node.start ?? 0);
    else if (node.type === 'ImportDeclaration') for (const { local } of node.specifiers) declare(scope, local, 'import', depth);
  }
  return scope;
}

/** Adds every `var` below `node`, other functions' left out. */
export function hoist(scope: Scope, node: Node, depth: number): void {
  for (const child of childrenOf(node)) {
    if (child.type === 'VariableDeclaration' && child.kind === 'var')
      for (const { id } of child.declarations) declare(scope, id, 'var', depth);
    else if (/Statement$|^SwitchCase$|^CatchClause$|^ExportNamed/.test(child.type)) hoist(scope, child, depth);
  }
}

/** These give the same in every run. `Math`, `JSON` and `console` are stand-ins (loadCode.ts). */
export const BUILT_INS: readonly string[] = `undefined NaN Infinity Object Array Map Set WeakMap WeakSet Number String Boolean BigInt Symbol
  RegExp Error TypeError RangeError SyntaxError Reflect Math JSON console parseInt parseFloat isNaN isFinite structuredClone arguments
  encodeURIComponent decodeURIComponent Int32Array Uint32Array Uint8Array Float64Array module exports`.split(/\s+/);

const BARRED = {
  clock: 'Date performance Temporal Intl',
  timer: 'setTimeout setInterval setImmediate clearTimeout clearInterval requestAnimationFrame',
  chance: 'crypto WeakRef FinalizationRegistry',
  async: 'Promise queueMicrotask',
  outside: `globalThis window self global document navigator location localStorage sessionStorage indexedDB fetch XMLHttpRequest WebSocket
    postMessage importScripts process eval Function Proxy alert`,
} as const;

/** Why a text may not use this name of the world around it; null: it isn't one of those. */
export function barred(name: string): UnplacedSlip | null {
  if (name === 'require') return { kind: 'imports' };
  const kind = (Object.keys(BARRED) as (keyof typeof BARRED)[]).find((one) => BARRED[one].split(/\s+/).includes(name));
  return kind === undefined ? null : { kind, name };
}
