/** Provides syntax tree helpers and scope analysis for the instrumenter, and lists the globals that user code may and may not use. */
import type { Node } from '@babel/types';
import type { DiagnosticWithoutLine } from './runtimeChecks.ts';

/** A variable that is declared in user source. */
export interface VariableBinding {
  readonly kind: 'const' | 'let' | 'var' | 'import';
  /** The number of functions that enclose the declaration. */
  readonly depth: number;
  /** The source offset before which the variable is uninitialised, or 0 if it is hoisted. */
  readonly from: number;
  /** A number that is unique among the variables of the source: the offset of the declaration. */
  readonly id: number;
}

/** The variables that one block or function declares, by name. */
export type LexicalScope = Map<string, VariableBinding>;

/** Returns the 1-based line on which a syntax node starts. */
export const syntaxNodeStartLine = (node: Node): number => node.loc?.start.line ?? 0;

/** Returns the name of an identifier or the value of a string literal, and '' for any other syntax node. */
export function identifierNameOf(key: Node): string {
  return key.type === 'Identifier' ? key.name : key.type === 'StringLiteral' ? key.value : '';
}

/** Returns the direct children of a syntax node, in source order. */
export function childSyntaxNodesOf(node: Node): Node[] {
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

export const isFunctionSyntaxNode = (node: Node): boolean => /Function(Expression|Declaration)$|(Object|Class)Method$/.test(node.type);

/** Returns the expression inside any parentheses and TypeScript assertions, such as `x` for `(x as number)!`. */
export function stripParensAndCasts(node: Node): Node {
  const isWrapper = /^(Parenthesized|TSAs|TSSatisfies|TSNonNull|TSInstantiation)Expression$|^TSTypeAssertion$/.test(node.type);
  return isWrapper ? stripParensAndCasts((node as { expression: Node }).expression) : node;
}

/** Returns the identifiers that a binding pattern declares, such as `a` and `c` for `{ a, b: [c] }`. */
export function bindingPatternIdentifiers(pattern: Node | null | undefined): (Node & { type: 'Identifier' })[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern];
    case 'ObjectPattern':
      return pattern.properties.flatMap((one) => bindingPatternIdentifiers(one.type === 'RestElement' ? one : one.value));
    case 'ArrayPattern':
      return pattern.elements.flatMap(bindingPatternIdentifiers);
    case 'AssignmentPattern':
      return bindingPatternIdentifiers(pattern.left);
    case 'RestElement':
      return bindingPatternIdentifiers(pattern.argument);
    default:
      return [];
  }
}

/** Adds the variables of a binding pattern to `scope`. */
export function declareVariablesInScope(
  scope: LexicalScope,
  pattern: Node | null | undefined,
  kind: VariableBinding['kind'],
  depth: number,
  from = 0,
): void {
  for (const { name, start } of bindingPatternIdentifiers(pattern)) scope.set(name, { kind, depth, from, id: start ?? 0 });
}

/** Returns a scope with the block-level declarations in these statements: `let`, `const`, functions, classes, enums and imports. */
export function createBlockScope(statements: readonly (Node | null | undefined)[], depth: number): LexicalScope {
  const scope: LexicalScope = new Map();
  for (const one of statements) {
    const node = one?.type === 'ExportNamedDeclaration' || one?.type === 'ExportDefaultDeclaration' ? one.declaration : one;
    if (node === null || node === undefined || (node as { declare?: boolean }).declare === true) continue;
    if (node.type === 'VariableDeclaration' && node.kind !== 'var') {
      for (const { id } of node.declarations)
        declareVariablesInScope(scope, id, node.kind === 'let' ? 'let' : 'const', depth, id.start ?? 0);
    } else if (node.type === 'FunctionDeclaration') declareVariablesInScope(scope, node.id, 'var', depth);
    else if (node.type === 'ClassDeclaration' || node.type === 'TSEnumDeclaration')
      declareVariablesInScope(scope, node.id, 'let', depth, node.start ?? 0);
    else if (node.type === 'ImportDeclaration')
      for (const { local } of node.specifiers) declareVariablesInScope(scope, local, 'import', depth);
  }
  return scope;
}

/** Adds every `var` declared below `node` to `scope`, except those in nested functions. */
export function hoistVarDeclarations(scope: LexicalScope, node: Node, depth: number): void {
  for (const child of childSyntaxNodesOf(node)) {
    if (child.type === 'VariableDeclaration' && child.kind === 'var')
      for (const { id } of child.declarations) declareVariablesInScope(scope, id, 'var', depth);
    else if (/Statement$|^SwitchCase$|^CatchClause$|^ExportNamed/.test(child.type)) hoistVarDeclarations(scope, child, depth);
  }
}

/**
 * The globals that user code may use, because they behave the same in every run. loadCode.ts substitutes its own `Math`, `JSON`
 * and `console`.
 */
export const ALLOWED_GLOBALS: readonly string[] =
  `undefined NaN Infinity Object Array Map Set WeakMap WeakSet Number String Boolean BigInt Symbol Iterator
  RegExp Error TypeError RangeError SyntaxError Reflect Math JSON console parseInt parseFloat isNaN isFinite structuredClone arguments
  encodeURIComponent decodeURIComponent Int32Array Uint32Array Uint8Array Float64Array module exports`.split(/\s+/);

const FORBIDDEN_GLOBALS = {
  clock: 'Date performance Temporal Intl',
  timer: 'setTimeout setInterval setImmediate clearTimeout clearInterval requestAnimationFrame',
  chance: 'crypto WeakRef FinalizationRegistry',
  async: 'Promise queueMicrotask',
  outside: `globalThis window self global document navigator location localStorage sessionStorage indexedDB fetch XMLHttpRequest WebSocket
    postMessage importScripts process eval Function Proxy alert`,
} as const;

/** Returns the diagnostic for a global that user code must not use, such as `Date` or `fetch`. Returns null for any other name. */
export function diagnoseForbiddenGlobal(name: string): DiagnosticWithoutLine | null {
  if (name === 'require') return { kind: 'imports' };
  const kind = (Object.keys(FORBIDDEN_GLOBALS) as (keyof typeof FORBIDDEN_GLOBALS)[]).find((one) =>
    FORBIDDEN_GLOBALS[one].split(/\s+/).includes(name),
  );
  return kind === undefined ? null : { kind, name };
}
