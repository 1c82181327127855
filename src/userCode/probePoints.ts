/**
 * Extends the instrumenter with probes, through which the grader can change what a source does without compiling it again: it can
 * replace the value of an expression, skip a statement, or add something before or after one. For example,
 *
 *   node.votedFor = from;
 *
 * becomes, in outline:
 *
 *   if ($$before(0)) return;
 *   $$skips(0) || (node.votedFor = $$value(1, from), $$after(0));
 */
import type { Node, Program } from '@babel/types';
import { SourceInstrumenter } from './instrument.ts';
import { loadUserSource } from './loadCode.ts';
import { createRaftModule, type UserRaftModule } from './raftModule.ts';
import { childSyntaxNodesOf, stripParensAndCasts, syntaxNodeStartLine, identifierNameOf } from './scopes.ts';

/** An expression or a statement inside a function of user code. */
export interface ProbePoint {
  readonly line: number;
  /**
   * The role of the syntax:
   * - `condition`: the whole condition of an `if`, a loop or `? :`.
   * - `compared`: one side of a comparison.
   * - `stored`: the value of a property, in an assignment or an object literal.
   * - `value`: any other expression whose value is used.
   * - `action`: a statement that consists of an expression.
   * - `statement`: any other statement.
   */
  readonly is: 'condition' | 'compared' | 'stored' | 'value' | 'action' | 'statement';
  readonly syntax: 'variable' | 'constant' | 'other';
  /** The expression's operator, if it is `&&` or `||`. */
  readonly logic: string | null;
  /** The points from this index up to the point's own belong to the parts of the expression. */
  readonly firstPart: number;
}

/** The functions that probes call, with the index of their point. */
export interface ProbeHooks {
  value(point: number, value: unknown): unknown;
  /** Returns true to make the enclosing function return. */
  before(point: number): boolean;
  skips(point: number): boolean;
  after(point: number): void;
}

/** Returns the children of a syntax node whose value is read, and can therefore be wrapped in a call. */
function readChildrenOf(node: Node): readonly (Node | null | undefined)[] {
  switch (node.type) {
    case 'VariableDeclarator': {
      // `const term = message.term` only names a value, just as destructuring does.
      const isAlias = node.init?.type === 'MemberExpression' && identifierNameOf(node.init.property) === identifierNameOf(node.id);
      return isAlias ? [] : [node.init];
    }
    case 'AssignmentExpression':
      return [node.right];
    case 'BinaryExpression':
    case 'LogicalExpression':
      return [node.left, node.right];
    case 'CallExpression':
    case 'OptionalCallExpression':
    case 'NewExpression':
      return node.arguments;
    case 'ObjectExpression':
      return node.properties.map((each) => (each.type === 'ObjectProperty' ? each.value : null));
    case 'ArrayExpression':
      return node.elements;
    case 'MemberExpression':
    case 'OptionalMemberExpression':
      return node.computed ? [node.property] : [];
    case 'ConditionalExpression':
      return [node.test, node.consequent, node.alternate];
    case 'ReturnStatement':
      return [node.argument];
    case 'ArrowFunctionExpression':
      return [node.body];
    default:
      return 'test' in node && node.type !== 'SwitchCase' ? [node.test] : [];
  }
}

function roleOf(child: Node, parent: Node): ProbePoint['is'] {
  if ('test' in parent && parent.test === child) return 'condition';
  if (parent.type === 'BinaryExpression' && /^[<>]=?$/.test(parent.operator)) return 'compared';
  const isAssigned = parent.type === 'AssignmentExpression' && parent.left.type === 'MemberExpression';
  return isAssigned || parent.type === 'ObjectExpression' ? 'stored' : 'value';
}

class ProbingInstrumenter extends SourceInstrumenter {
  readonly #points: ProbePoint[];
  readonly #roles = new Map<Node, ProbePoint['is']>();
  readonly #indexOfStatement = new Map<Node, number>();

  constructor(source: string, points: ProbePoint[]) {
    super(source);
    this.#points = points;
  }

  override emitProgram(tree: Program): string {
    const visit = (node: Node): void => {
      for (const child of readChildrenOf(node))
        if (child && !/Function|Block|Spread|Class/.test(stripParensAndCasts(child).type)) this.#roles.set(child, roleOf(child, node));
      childSyntaxNodesOf(node).forEach(visit);
    };
    visit(tree);
    return super.emitProgram(tree);
  }

  protected override statementPrefix(node: Node): string {
    if (this.depth === 0 || !/Statement$|Declaration$/.test(node.type)) return super.statementPrefix(node);
    const point = this.#addPoint(node, node.type === 'ExpressionStatement' ? 'action' : 'statement');
    this.#indexOfStatement.set(node, point);
    return `${super.statementPrefix(node)}if($$before(${point}))return;`;
  }

  protected override emit(node: Node): string {
    const firstPart = this.#points.length;
    const code = super.emit(node);
    const action = node.type === 'ExpressionStatement' ? this.#indexOfStatement.get(node) : undefined;
    if (action !== undefined) return `$$skips(${action})||(${code},$$after(${action}))`;
    const role = this.depth === 0 ? undefined : this.#roles.get(node);
    return role === undefined ? code : `($$value(${this.#addPoint(node, role, firstPart)},(${code})))`;
  }

  #addPoint(node: Node, is: ProbePoint['is'], firstPart = this.#points.length): number {
    const inner = stripParensAndCasts(node);
    const logic = inner.type === 'LogicalExpression' ? inner.operator : null;
    const syntax = inner.type === 'Identifier' ? 'variable' : inner.type.endsWith('Literal') ? 'constant' : 'other';
    return this.#points.push({ line: syntaxNodeStartLine(node), is, syntax, logic, firstPart }) - 1;
  }
}

/**
 * Loads a complete Raft with probes that call `hooks`. The points of an expression's parts come before its own.
 * @throws UserCodeError
 */
export function loadRaftWithProbes(source: string, hooks: ProbeHooks): { module: UserRaftModule; points: readonly ProbePoint[] } {
  const points: ProbePoint[] = [];
  return { module: createRaftModule(loadUserSource(source, (text) => new ProbingInstrumenter(text, points), hooks)), points };
}
