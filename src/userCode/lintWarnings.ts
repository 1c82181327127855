/**
 * Lints user code for mistakes that don't raise an error: missing or misspelt handlers, misspelt fields, comparisons that aren't
 * what they seem, and changes to a message that no other node will see.
 */
import type { Node } from '@babel/types';
import { findClosestSpelling } from '../base/spelling.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import type { LoadedUserCode, UnvalidatedUserObject } from './loadCode.ts';
import { findDeclarationLines } from './declarationLines.ts';
import type { UserRaftModule } from './raftModule.ts';
import { unpackUserValue } from './packedValue.ts';
import { rootVariableOf } from './instrument.ts';
import { stripParensAndCasts, childSyntaxNodesOf, isFunctionSyntaxNode, syntaxNodeStartLine, identifierNameOf } from './scopes.ts';
import { NODE_HANDLER_DOCS, STANDARD_MESSAGE_FIELDS, NODE_API_MEMBERS } from './sources/nodeInterface.ts';

/** Returns warnings about code that runs but probably doesn't do what its author meant. `module` is null for a single rule. */
export function findLintWarnings(loaded: LoadedUserCode, module: UserRaftModule | null): Diagnostic[] {
  const comparisons = findFalseComparisons(loaded.tree);
  if (module === null) return comparisons;
  const uses = collectFieldUses(loaded.tree);
  return [
    ...comparisons,
    ...findMissingHandlers(loaded, module),
    ...findMisspeltFields(uses, module),
    ...uses.changedMessages,
    ...findStateGetters(loaded.tree),
  ];
}

/** Finds getters in the declared state. A node gets a copy of that state, in which they keep their first value. */
function findStateGetters(tree: Node): Diagnostic[] {
  return allSyntaxNodesOf(tree)
    .filter((node) => node.type === 'VariableDeclarator' && /^(persistent|volatile)State$/.test(identifierNameOf(node.id)))
    .flatMap(allSyntaxNodesOf)
    .filter((node) => node.type === 'ObjectMethod' && node.kind === 'get')
    .map((node) => ({ kind: 'unsupported', what: 'stateGetter', line: syntaxNodeStartLine(node) }));
}

/** Finds `return a = b` and `a === 'x' || 'y'`. */
function findFalseComparisons(node: Node): Diagnostic[] {
  const found = childSyntaxNodesOf(node).flatMap(findFalseComparisons);
  const returned = node.type === 'ReturnStatement' && node.argument ? stripParensAndCasts(node.argument) : null;
  if (returned?.type === 'AssignmentExpression' && returned.operator === '=' && returned.left.type === 'Identifier')
    found.push({ kind: 'assignsInCondition', name: returned.left.name, line: syntaxNodeStartLine(node) });
  if (node.type === 'LogicalExpression' && node.operator === '||' && node.right.type === 'StringLiteral' && node.right.value !== '') {
    if (node.left.type === 'BinaryExpression' && /^[=!]==?$/.test(node.left.operator))
      found.push({ kind: 'alwaysTrue', value: node.right.value.slice(0, 40), line: syntaxNodeStartLine(node.right) });
  }
  return found;
}

function findMissingHandlers({ topLevel, tree }: LoadedUserCode, { handlers, snapshots }: UserRaftModule): Diagnostic[] {
  const lines = findDeclarationLines(tree);
  const others = Object.keys(topLevel).filter((name) => typeof topLevel[name] === 'function' && !(name in handlers));
  const syntax = 'onMessage' in handlers ? allSyntaxNodesOf(tree) : [];
  const dispatched = syntax
    .flatMap(dispatchedNamesOf)
    .map((type) => `on${type}`)
    .filter(isTypedHandler);
  // Code that does all its own dispatching needn't name every type: it may use `else` or `default`.
  const dispatchesAll = dispatched.length > 0 && !Object.keys(handlers).some(isTypedHandler);
  const isUsed = (name: string): boolean => syntax.filter((node) => node.type === 'Identifier' && node.name === name).length > 1;
  return NODE_HANDLER_DOCS.flatMap(({ name }): Diagnostic[] => {
    if (name in handlers) return [];
    const handlerLikeNames = others.filter((other) => /^(on|handle)/i.test(other));
    const near =
      handlerLikeNames.find((other) => other.replace(/^handle/, 'on').replace(/Response$/, 'Reply') === name) ??
      findClosestSpelling(name, handlerLikeNames);
    const isDispatched = dispatchesAll ? isTypedHandler(name) : dispatched.includes(name);
    if (isDispatched && (near === null || isUsed(near))) return [];
    // `onMessage` is optional, because each handler may adopt a higher term itself. It is reported only if it looks misspelt.
    const isNeeded = name === 'onMessage' ? false : snapshots || !name.includes('Snapshot');
    return isNeeded || (near !== null && name === 'onMessage')
      ? [{ kind: 'missingHandler', name, near, line: lines.get(near ?? '') ?? null }]
      : [];
  });
}

/** Returns whether `name` is the handler of one type of message. */
function isTypedHandler(name: string): boolean {
  return name !== 'onMessage' && MESSAGE_HANDLER.test(name);
}

function allSyntaxNodesOf(tree: Node): Node[] {
  const nodes = [tree];
  for (const node of nodes) for (const child of childSyntaxNodesOf(node)) nodes.push(child);
  return nodes;
}

/** Returns the names by which a `case`, a comparison or an entry of a table could select a type of message. */
function dispatchedNamesOf(node: Node): string[] {
  const nameOf = (part: Node | null | undefined): string => {
    if (part?.type === 'MemberExpression') return nameOf(part.property);
    return part?.type === 'StringLiteral' ? part.value : part?.type === 'Identifier' ? part.name : '';
  };
  if (node.type === 'SwitchCase') return [nameOf(node.test)];
  if (node.type === 'BinaryExpression') return [node.left, node.right].map(nameOf);
  if (node.type === 'ArrayExpression') return node.elements.map(nameOf);
  const isTableEntry = node.type === 'ObjectMethod' || (node.type === 'ObjectProperty' && node.value.type !== 'StringLiteral');
  return isTableEntry ? [nameOf(node.key)] : [];
}

/** How the source uses field names. The maps give the line of each name's first use. */
interface FieldUses {
  readonly read: Map<string, number>;
  readonly assigned: Map<string, number>;
  /** Fields that are assigned the name of a role. */
  readonly assignedRole: Map<string, number>;
  readonly readOfMessage: Map<string, number>;
  /** Names that are a key of an object literal, or are assigned to on an object other than the node. */
  readonly keys: Set<string>;
  /** Names that are destructured from any object, or read from an object other than the node. */
  readonly mentioned: Set<string>;
  readonly changedMessages: Diagnostic[];
}

const MESSAGE_HANDLER = /^on(Message|RequestVote|AppendEntries|InstallSnapshot)(Reply)?$/;

const assignsRole = (node: Node): boolean =>
  node.type === 'AssignmentExpression' && node.right.type === 'StringLiteral' && /^(?:follower|candidate|leader)$/i.test(node.right.value);

function collectFieldUses(tree: Node): FieldUses {
  const [read, assigned, readOfMessage] = [new Map<string, number>(), new Map<string, number>(), new Map<string, number>()];
  const uses: FieldUses = {
    read,
    assigned,
    assignedRole: new Map(),
    readOfMessage,
    keys: new Set(),
    mentioned: new Set(),
    changedMessages: [],
  };
  const add = (to: Map<string, number>, key: Node): void => {
    if (!to.has(identifierNameOf(key))) to.set(identifierNameOf(key), syntaxNodeStartLine(key));
  };
  const addAll = (to: Map<string, number>, pattern: Node | undefined): void => {
    if (pattern?.type !== 'ObjectPattern') return;
    for (const one of pattern.properties) if (one.type === 'ObjectProperty' && !one.computed) add(to, one.key);
  };
  let self = 'node';
  /**
   * Collects the uses in one subtree. `message` is the name of the enclosing handler's message parameter. `sent` maps each
   * variable that the enclosing function has passed to `send()` to the warning about a later change, if any.
   */
  const visit = (node: Node, parent: Node, message: string | null, sent: Map<string, Diagnostic | null>): void => {
    if (isFunctionSyntaxNode(node) && 'params' in node) {
      const name =
        'id' in node && node.id ? identifierNameOf(node.id) : parent.type === 'VariableDeclarator' ? identifierNameOf(parent.id) : '';
      const [first, second] = node.params as Node[];
      if (/^on[A-Z]/.test(name) && first?.type === 'Identifier') self = first.name;
      const isHandler = MESSAGE_HANDLER.test(name);
      if (isHandler) addAll(readOfMessage, second);
      const sentInFunction = new Map<string, Diagnostic | null>();
      for (const child of childSyntaxNodesOf(node))
        visit(child, node, isHandler && second !== undefined ? identifierNameOf(second) : message, sentInFunction);
      for (const warning of sentInFunction.values()) if (warning !== null) uses.changedMessages.push(warning);
      return;
    }
    if (node.type === 'VariableDeclarator' && node.init?.type === 'Identifier') {
      if (node.init.name === self || node.init.name === message) addAll(node.init.name === self ? read : readOfMessage, node.id);
    }
    if (node.type === 'ObjectProperty') (parent.type === 'ObjectExpression' ? uses.keys : uses.mentioned).add(identifierNameOf(node.key));
    if (node.type === 'MemberExpression' && !node.computed) {
      const of = identifierNameOf(stripParensAndCasts(node.object));
      const isSet = (parent.type === 'AssignmentExpression' && parent.left === node) || parent.type === 'UpdateExpression';
      if (of === self) add(isSet ? assigned : read, node.property);
      else (isSet ? uses.keys : uses.mentioned).add(identifierNameOf(node.property));
      if (of === self && isSet && assignsRole(parent)) add(uses.assignedRole, node.property);
      if (of === message && !isSet) add(readOfMessage, node.property);
      const root = rootVariableOf(node) ?? '';
      const changed = {
        kind: 'changedMessage',
        text: `${of}.${identifierNameOf(node.property)}`,
        line: syntaxNodeStartLine(node),
      } as const;
      if (isSet && of === message) uses.changedMessages.push({ ...changed, sent: false });
      else if (isSet && of === root && sent.has(root)) sent.set(root, { ...changed, sent: true });
    }
    for (const child of childSyntaxNodesOf(node)) visit(child, node, message, sent);
    // Sending the variable again clears the warning: reusing a message object as a template is fine.
    if (node.type === 'CallExpression' && node.callee.type === 'MemberExpression' && identifierNameOf(node.callee.property) === 'send') {
      if (node.arguments[1]?.type === 'Identifier') sent.set(node.arguments[1].name, null);
    }
  };
  visit(tree, tree, null, new Map());
  return uses;
}

function findMisspeltFields(
  { read, assigned, assignedRole, readOfMessage, keys, mentioned }: FieldUses,
  { initialState, constants }: UserRaftModule,
): Diagnostic[] {
  const known = [
    ...Object.keys(unpackUserValue(initialState, constants) as UnvalidatedUserObject),
    ...NODE_API_MEMBERS.map(({ name }) => name),
  ];
  const ofMessages = ['type', 'from', 'term', ...Object.values(STANDARD_MESSAGE_FIELDS).flat()];
  const warningsFor = (
    uses: Map<string, number>,
    isRead: boolean,
    names: readonly string[],
    isUsed: (field: string) => boolean,
  ): Diagnostic[] =>
    [...uses].flatMap(([field, line]): Diagnostic[] => {
      const near = names.includes(field) || isUsed(field) ? null : findClosestSpelling(field, names);
      return near === null ? [] : [{ kind: 'misspeltField', field, near, read: isRead, line }];
    });
  return [
    ...[...assignedRole].flatMap(([field, line]): Diagnostic[] =>
      known.includes(field) ? [] : [{ kind: 'roleInOtherField', field, line }],
    ),
    ...warningsFor(read, true, [...known, ...assigned.keys()], (field) => keys.has(field)),
    ...warningsFor(assigned, false, known, (field) => read.has(field) || mentioned.has(field)),
    ...warningsFor(readOfMessage, true, [...ofMessages, ...keys], () => false),
  ];
}
