/**
 * Extends the instrumenter with trace points, which report every statement, call, comparison and branch as it executes.
 * traceCode.ts uses them to replay one step and show what each line did.
 *
 * For example, the condition of `if (term < node.currentTerm)` becomes, in outline:
 *
 *   $$branched(point0, $$compared(point1, term, node.currentTerm))
 */
import type { Function as FunctionNode, Node } from '@babel/types';
import { SourceInstrumenter } from './instrument.ts';
import {
  stripParensAndCasts,
  childSyntaxNodesOf,
  isFunctionSyntaxNode,
  syntaxNodeStartLine,
  bindingPatternIdentifiers,
  identifierNameOf,
} from './scopes.ts';

/**
 * Describes a place in user code at which execution is recorded for line-by-line tracing: its line, and what the instrumenter
 * knows about the syntax there.
 */
export type InstrumentedTracePoint = { readonly line: number } & (
  | { readonly is: 'statement'; readonly lines: readonly number[] }
  /** `names` lists the variables that the function's parameters bind. */
  | { readonly is: 'function'; readonly lines: readonly number[]; readonly names: readonly string[] }
  | { readonly is: 'comparison'; readonly text: string; readonly operator: string; readonly ofTerms: boolean }
  /** An operand of a condition that isn't a comparison. If it is a plain variable, `variable` is that variable's id. */
  | { readonly is: 'part'; readonly text: string; readonly negated: boolean; readonly ofTerms: boolean; readonly variable: number | null }
  /** `leaves` is true for an `if` whose body ends in `return`. */
  | { readonly is: 'condition'; readonly of: 'if' | 'other'; readonly leaves: boolean }
  | { readonly is: 'variable'; readonly variable: number }
);

const COMPARISONS = new Set(['<', '<=', '>', '>=', '==', '===', '!=', '!==']);
const isComparison = (node: Node): boolean => node.type === 'BinaryExpression' && COMPARISONS.has(node.operator);
const isLogic = (node: Node): boolean => node.type === 'LogicalExpression' && node.operator !== '??';
const range = (from: number, to: number): number[] => Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);

/**
 * Guesses whether an identifier holds a Raft term, such as `term`, `myLastTerm` or `termAt`, so that the page can display its
 * value as one.
 */
export function looksLikeTermVariable(name: string): boolean {
  return /(^t|T|_t)erm$|^term(At|Of)/.test(name);
}

/** Guesses from the identifiers in an expression whether it is a Raft term, as for `node.log[i].term`, `lastTerm(node)` or `myTerm + 1`. */
function looksLikeTerm(node: Node): boolean {
  const inner = stripParensAndCasts(node);
  if (inner.type === 'MemberExpression' || inner.type === 'OptionalMemberExpression')
    return !inner.computed && looksLikeTerm(inner.property);
  if (inner.type === 'CallExpression') return looksLikeTerm(inner.callee);
  return inner.type === 'BinaryExpression' || inner.type === 'LogicalExpression'
    ? looksLikeTerm(inner.left)
    : looksLikeTermVariable(identifierNameOf(inner));
}

/** Returns the lines of a statement, without those of nested statements and function bodies. */
function directLinesOf(node: Node): number[] {
  if (/^(If|While|For\w*|Switch|Try|DoWhile|Labeled)Statement$/.test(node.type)) {
    const inner = childSyntaxNodesOf(node).filter(({ type }) => !/Statement$|^SwitchCase$|^CatchClause$/.test(type));
    return [syntaxNodeStartLine(node), ...inner.flatMap(directLinesOf)];
  }
  const others = new Set<number>();
  const visit = (one: Node): void => {
    if (!isFunctionSyntaxNode(one)) return childSyntaxNodesOf(one).forEach(visit);
    const { body } = one as FunctionNode;
    const [first, last] =
      body.type === 'BlockStatement'
        ? [syntaxNodeStartLine(body) + 1, -1]
        : [Math.max(syntaxNodeStartLine(body), syntaxNodeStartLine(one) + 1), 0];
    for (const line of range(first, (body.loc?.end.line ?? 0) + last)) others.add(line);
    return undefined;
  };
  visit(node);
  return range(syntaxNodeStartLine(node), node.loc?.end.line ?? 0).filter((line) => !others.has(line));
}

function endsInReturn(node: Node): boolean {
  const last = node.type === 'BlockStatement' ? node.body.at(-1) : node;
  return last?.type === 'ReturnStatement';
}

/**
 * Rewrites user code to insert trace points (calls that record what each line does) as well as runtime checks. It appends a
 * description of each point to the array passed to its constructor.
 */
export class TracingInstrumenter extends SourceInstrumenter {
  readonly #points: InstrumentedTracePoint[];

  constructor(source: string, points: InstrumentedTracePoint[]) {
    super(source);
    this.#points = points;
  }

  protected override statementPrefix(node: Node): string {
    return `${super.statementPrefix(node)}$$at(${this.#addPoint({ is: 'statement', line: syntaxNodeStartLine(node), lines: directLinesOf(node) })});`;
  }

  protected override functionPrefix(node: FunctionNode): string {
    const names = node.params.flatMap(bindingPatternIdentifiers).map(({ name }) => name);
    const given = names.filter((name) => name !== 'this');
    const lines =
      node.body.type === 'BlockStatement' ? range(syntaxNodeStartLine(node), syntaxNodeStartLine(node.body)) : [syntaxNodeStartLine(node)];
    return `$$entered(${this.#addPoint({ is: 'function', line: syntaxNodeStartLine(node), lines, names: given })},[${given.join()}]);`;
  }

  protected override emitCondition(node: Node, owner: Node): string {
    const isIf = owner.type === 'IfStatement';
    const point = this.#addPoint({
      is: 'condition',
      line: syntaxNodeStartLine(node),
      of: isIf ? 'if' : 'other',
      leaves: isIf && endsInReturn(owner.consequent),
    });
    // A loop's condition counts as a statement, because it runs again in every iteration.
    const again = /^(While|For)Statement$/.test(owner.type)
      ? `$$at(${this.#addPoint({ is: 'statement', line: syntaxNodeStartLine(node), lines: directLinesOf(node) })}),`
      : '';
    return `(${again}$$branched(${point},${this.#emitOperands(node)}))`;
  }

  protected override emit(node: Node): string {
    if (node.type === 'BinaryExpression' && isComparison(node)) {
      const { left, right, operator } = node;
      const point = this.#addPoint({
        is: 'comparison',
        line: syntaxNodeStartLine(node),
        text: this.excerptOf(node),
        operator,
        ofTerms: looksLikeTerm(left) || looksLikeTerm(right),
      });
      return `($$compared(${point},${this.emit(left)},${this.emit(right)}))`;
    }
    // `x || 0` supplies a default value, so it isn't traced as a condition.
    if (
      node.type === 'LogicalExpression' &&
      isLogic(node) &&
      !/Literal$|^(Object|Array|New)Expression$/.test(stripParensAndCasts(node.right).type)
    )
      return this.#emitOperands(node);
    if (
      node.type === 'VariableDeclarator' &&
      node.id.type === 'Identifier' &&
      node.init &&
      !isFunctionSyntaxNode(stripParensAndCasts(node.init))
    ) {
      const point = this.#addPoint({ is: 'variable', line: syntaxNodeStartLine(node), variable: node.id.start ?? 0 });
      return super.emit(node).replace(/=([^]*)/, (_, value: string) => `=$$named(${point},$$count(),${value})`);
    }
    return super.emit(node);
  }

  /** Emits a condition so that each of its smallest operands reports its value. */
  #emitOperands(node: Node): string {
    const inner = stripParensAndCasts(node);
    if (inner.type === 'LogicalExpression' && isLogic(inner))
      return `(${this.#emitOperands(inner.left)}${inner.operator}${this.#emitOperands(inner.right)})`;
    if (isComparison(inner) || inner.type === 'BooleanLiteral') return this.emit(inner);
    const negated = inner.type === 'UnaryExpression' && inner.operator === '!';
    const operand = negated ? stripParensAndCasts(inner.argument) : inner;
    if (isLogic(operand) || isComparison(operand)) return `!${this.#emitOperands(operand)}`;
    const variable = operand.type === 'Identifier' ? (this.bindingOf(operand.name)?.id ?? null) : null;
    const point = this.#addPoint({
      is: 'part',
      line: syntaxNodeStartLine(inner),
      text: this.excerptOf(inner),
      negated,
      ofTerms: looksLikeTerm(operand),
      variable,
    });
    return `($$tested(${point},$$count(),(${this.emit(operand)})))`;
  }

  #addPoint(point: InstrumentedTracePoint): string {
    return `$$places[${this.#points.push(point) - 1}]`;
  }
}
