/** A text that also tells what its lines do, for one step that is made again (traceCode.ts). */
import type { Function as FunctionNode, Node } from '@babel/types';
import { nameOf, Rewriter } from './rewrite.ts';
import { bare, childrenOf, isFunction, lineOf, namesIn } from './scopes.ts';

/** What a mark knows of its place in the text. */
export type MarkPlace = { readonly line: number } & (
  | { readonly is: 'statement'; readonly lines: readonly number[] }
  /** `names`: of the values that it takes from its arguments. */
  | { readonly is: 'function'; readonly lines: readonly number[]; readonly names: readonly string[] }
  | { readonly is: 'comparison'; readonly text: string; readonly operator: string; readonly ofTerms: boolean }
  /** `variable`: it is no more than this variable. */
  | { readonly is: 'part'; readonly text: string; readonly negated: boolean; readonly ofTerms: boolean; readonly variable: number | null }
  /** `leaves`: it is an `if` whose body ends the function. */
  | { readonly is: 'condition'; readonly of: 'if' | 'other'; readonly leaves: boolean }
  | { readonly is: 'variable'; readonly variable: number }
);

const COMPARISONS = new Set(['<', '<=', '>', '>=', '==', '===', '!=', '!==']);
const isComparison = (node: Node): boolean => node.type === 'BinaryExpression' && COMPARISONS.has(node.operator);
const isLogic = (node: Node): boolean => node.type === 'LogicalExpression' && node.operator !== '??';
const range = (from: number, to: number): number[] => Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);

/** By the last name in it: `node.log[i].term`, `lastTerm(node)`, `myTerm + 1`. */
export function isTermName(name: string): boolean {
  return /(^t|T|_t)erm$|^term(At|Of)/.test(name);
}

function isTerm(node: Node): boolean {
  const it = bare(node);
  if (it.type === 'MemberExpression' || it.type === 'OptionalMemberExpression') return !it.computed && isTerm(it.property);
  if (it.type === 'CallExpression') return isTerm(it.callee);
  return it.type === 'BinaryExpression' || it.type === 'LogicalExpression' ? isTerm(it.left) : isTermName(nameOf(it));
}

/** The lines of a statement that are its own: not those of the statements and functions in it. */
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
    // A loop's head runs again with each round.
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
    // `x || 0` is a value with a default, and no condition.
    if (node.type === 'LogicalExpression' && isLogic(node) && !/Literal$|^(Object|Array|New)Expression$/.test(bare(node.right).type))
      return this.#part(node);
    if (node.type === 'VariableDeclarator' && node.id.type === 'Identifier' && node.init && !isFunction(bare(node.init))) {
      const place = this.#place({ is: 'variable', line: lineOf(node), variable: node.id.start ?? 0 });
      return super.emit(node).replace(/=([^]*)/, (_, value: string) => `=$$named(${place},$$count(),${value})`);
    }
    return super.emit(node);
  }

  /** A condition or a part of one, so that each of its smallest parts tells what it came to. */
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
