/**
 * Extends the instrumenter with trace points, which report every statement, call, comparison and branch as it executes.
 * traceCode.ts uses them to replay one step and show what each line did.
 *
 * For example, the condition of `if (term < node.currentTerm)` becomes, in outline:
 *
 *   $$branched(point0, $$compared(point1, term, node.currentTerm))
 */
import type { Function as FunctionNode, Node } from '@babel/types';
import { nameOf, Rewriter } from './rewrite.ts';
import { bare, childrenOf, isFunction, lineOf, namesIn } from './scopes.ts';

/** Describes a trace point: its line, and what the instrumenter knows about the syntax there. */
export type MarkPlace = { readonly line: number } & (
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
export function isTermName(name: string): boolean {
  return /(^t|T|_t)erm$|^term(At|Of)/.test(name);
}

/** Guesses from the identifiers in an expression whether it is a Raft term, as for `node.log[i].term`, `lastTerm(node)` or `myTerm + 1`. */
function isTerm(node: Node): boolean {
  const it = bare(node);
  if (it.type === 'MemberExpression' || it.type === 'OptionalMemberExpression') return !it.computed && isTerm(it.property);
  if (it.type === 'CallExpression') return isTerm(it.callee);
  return it.type === 'BinaryExpression' || it.type === 'LogicalExpression' ? isTerm(it.left) : isTermName(nameOf(it));
}

/** Returns the lines of a statement, without those of nested statements and function bodies. */
function ownLines(node: Node): number[] {
  if (/^(If|While|For\w*|Switch|Try|DoWhile|Labeled)Statement$/.test(node.type)) {
    const inner = childrenOf(node).filter(({ type }) => !/Statement$|^SwitchCase$|^CatchClause$/.test(type));
    return [lineOf(node), ...inner.flatMap(ownLines)];
  }
  const others = new Set<number>();
  const visit = (one: Node): void => {
    if (!isFunction(one)) return childrenOf(one).forEach(visit);
    const { body } = one as FunctionNode;
    const [first, last] = body.type === 'BlockStatement' ? [lineOf(body) + 1, -1] : [Math.max(lineOf(body), lineOf(one) + 1), 0];
    for (const line of range(first, (body.loc?.end.line ?? 0) + last)) others.add(line);
    return undefined;
  };
  visit(node);
  return range(lineOf(node), node.loc?.end.line ?? 0).filter((line) => !others.has(line));
}

function leaves(node: Node): boolean {
  const last = node.type === 'BlockStatement' ? node.body.at(-1) : node;
  return last?.type === 'ReturnStatement';
}

/**
 * An instrumenter that inserts trace points as well as runtime checks. It appends a description of each point to the array passed
 * to its constructor.
 */
export class MarkingRewriter extends Rewriter {
  readonly #places: MarkPlace[];

  constructor(source: string, places: MarkPlace[]) {
    super(source);
    this.#places = places;
  }

  protected override before(node: Node): string {
    return `${super.before(node)}$$at(${this.#place({ is: 'statement', line: lineOf(node), lines: ownLines(node) })});`;
  }

  protected override entered(node: FunctionNode): string {
    const names = node.params.flatMap(namesIn).map(({ name }) => name);
    const given = names.filter((name) => name !== 'this');
    const lines = node.body.type === 'BlockStatement' ? range(lineOf(node), lineOf(node.body)) : [lineOf(node)];
    return `$$entered(${this.#place({ is: 'function', line: lineOf(node), lines, names: given })},[${given.join()}]);`;
  }

  protected override condition(node: Node, owner: Node): string {
    const isIf = owner.type === 'IfStatement';
    const place = this.#place({ is: 'condition', line: lineOf(node), of: isIf ? 'if' : 'other', leaves: isIf && leaves(owner.consequent) });
    // A loop's condition counts as a statement, because it runs again in every iteration.
    const again = /^(While|For)Statement$/.test(owner.type)
      ? `$$at(${this.#place({ is: 'statement', line: lineOf(node), lines: ownLines(node) })}),`
      : '';
    return `(${again}$$branched(${place},${this.#part(node)}))`;
  }

  protected override emit(node: Node): string {
    if (node.type === 'BinaryExpression' && isComparison(node)) {
      const { left, right, operator } = node;
      const place = this.#place({
        is: 'comparison',
        line: lineOf(node),
        text: this.textOf(node),
        operator,
        ofTerms: isTerm(left) || isTerm(right),
      });
      return `($$compared(${place},${this.emit(left)},${this.emit(right)}))`;
    }
    // `x || 0` supplies a default value, so it isn't traced as a condition.
    if (node.type === 'LogicalExpression' && isLogic(node) && !/Literal$|^(Object|Array|New)Expression$/.test(bare(node.right).type))
      return this.#part(node);
    if (node.type === 'VariableDeclarator' && node.id.type === 'Identifier' && node.init && !isFunction(bare(node.init))) {
      const place = this.#place({ is: 'variable', line: lineOf(node), variable: node.id.start ?? 0 });
      return super.emit(node).replace(/=([^]*)/, (_, value: string) => `=$$named(${place},$$count(),${value})`);
    }
    return super.emit(node);
  }

  /** Emits a condition so that each of its smallest operands reports its value. */
  #part(node: Node): string {
    const it = bare(node);
    if (it.type === 'LogicalExpression' && isLogic(it)) return `(${this.#part(it.left)}${it.operator}${this.#part(it.right)})`;
    if (isComparison(it) || it.type === 'BooleanLiteral') return this.emit(it);
    const negated = it.type === 'UnaryExpression' && it.operator === '!';
    const asked = negated ? bare(it.argument) : it;
    if (isLogic(asked) || isComparison(asked)) return `!${this.#part(asked)}`;
    const variable = asked.type === 'Identifier' ? (this.bindingOf(asked.name)?.id ?? null) : null;
    const place = this.#place({ is: 'part', line: lineOf(it), text: this.textOf(it), negated, ofTerms: isTerm(asked), variable });
    return `($$tested(${place},$$count(),(${this.emit(asked)})))`;
  }

  #place(place: MarkPlace): string {
    return `$$places[${this.#places.push(place) - 1}]`;
  }
}
