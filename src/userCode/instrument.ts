/**
 * Instruments user source: strips TypeScript types and inserts calls to the checks in runtimeChecks.ts.
 *
 * User code runs synchronously inside the simulation, so an endless loop would hang it, and JavaScript engines differ in their
 * error messages and stack traces. Instrumented code therefore counts its own loop iterations and calls, and keeps track of its
 * current line. For example,
 *
 *   function onHeartbeatTimeout(node) {
 *     for (const peer of node.peers) sendEntries(node, peer);
 *   }
 *
 * becomes, slightly simplified:
 *
 *   function onHeartbeatTimeout(node) {
 *     const $$from = $$enter($$sites[3]);             // count the call, check the depth
 *     try {
 *       $$.line = 2; $$loop($$sites[0]);
 *       for (const peer of $$each($$has(node, $$sites[1]).peers, $$sites[2])) {
 *         $$round($$sites[0]);                        // count the iteration, check the budget
 *         $$.line = 2; sendEntries(node, peer);
 *       }
 *     } catch ($$error) { throw $$passing($$error); } finally { $$leave($$from); }
 *   }
 *
 * Each element of `$$sites` holds the line and source of one checked expression, for diagnostics. loadCode.ts supplies the `$$`
 * names as function parameters.
 *
 * The instrumenter also resolves every variable (scopes.ts). An undefined or forbidden name, such as `Date`, becomes a call to
 * `$$fail`, which throws only if it is reached. Constructs that can never work, such as `async`, are rejected at once. All this
 * guards against accidents; malicious code is contained by the sandbox.
 */
import type {
  AssignmentExpression,
  CallExpression,
  Function as FunctionNode,
  Identifier,
  MemberExpression,
  Node,
  Program,
} from '@babel/types';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import { MUTATING_COLLECTION_METHODS, UserCodeError, type RuntimeCheckSite, type DiagnosticWithoutLine } from './runtimeChecks.ts';
import { truncateText } from './describeValue.ts';
import {
  stripParensAndCasts,
  diagnoseForbiddenGlobal,
  createBlockScope,
  ALLOWED_GLOBALS,
  childSyntaxNodesOf,
  declareVariablesInScope,
  hoistVarDeclarations,
  syntaxNodeStartLine,
  bindingPatternIdentifiers,
  type VariableBinding,
  type LexicalScope,
  identifierNameOf,
} from './scopes.ts';
import { emitEnum, referencedEnumMembers } from './enums.ts';
import { diagnoseUnknownName } from './unknownName.ts';

const TYPE_ONLY_NODES =
  /^TS(TypeAnnotation|TypeParameter\w+|InterfaceDeclaration|TypeAliasDeclaration|DeclareFunction|DeclareMethod|IndexSignature)$/;
const LOOP_NODES = /^(While|DoWhile|For|ForIn|ForOf)Statement$/;
const MUTATING_METHODS = new Set([
  ...'push pop shift unshift splice sort reverse fill copyWithin'.split(' '),
  ...MUTATING_COLLECTION_METHODS,
]);

/**
 * Generates instrumented JavaScript from the syntax tree of one user source. Subclasses can add instrumentation by overriding the
 * protected methods.
 */
export class SourceInstrumenter {
  /** The sites of all inserted checks. Generated code refers to them as `$$sites[i]`. */
  readonly sites: RuntimeCheckSite[] = [];
  /** Mistakes that don't prevent loading. Most of them throw only if execution reaches them. */
  readonly diagnostics: Diagnostic[] = [];
  protected readonly source: string;
  readonly #scopes: LexicalScope[] = [];
  /** For the top level and each enclosing function, whether an inner function assigns to one of its variables. */
  readonly #assignedWithin = [false];
  /** The value that `runtimeCheckState.line` will have when the code being emitted runs. */
  #line = 0;

  constructor(source: string) {
    this.source = source;
  }

  /**
   * Returns the instrumented program as a function body, which returns an object with all top-level declarations.
   * @throws UserCodeError for an unsupported construct
   */
  emitProgram(tree: Program): string {
    const scope = createBlockScope(tree.body, 0);
    hoistVarDeclarations(scope, tree, 0);
    this.#scopes.push(scope);
    const names = [...scope].filter(([, { kind }]) => kind !== 'import').map(([name]) => name);
    return `const $$early0=true;${this.#emitStatements(tree.body)}\nreturn {${names.join()}};`;
  }

  protected get depth(): number {
    return this.#assignedWithin.length - 1;
  }

  protected excerptOf(node: Node): string {
    return truncateText(this.source.slice(node.start ?? 0, node.end ?? 0).replace(/\s+/g, ' '), 80);
  }

  protected bindingOf(name: string): VariableBinding | undefined {
    return this.#scopes.findLast((scope) => scope.has(name))?.get(name);
  }

  /** Returns the code to insert before a statement. */
  protected statementPrefix(node: Node): string {
    return `$$.line=${syntaxNodeStartLine(node)};`;
  }

  /** Returns the code to insert at the start of a function body. */
  protected functionPrefix(_node: FunctionNode): string {
    return '';
  }

  /** Emits the condition of `owner`, which is an `if`, a loop or a conditional expression. */
  protected emitCondition(node: Node, owner: Node): string {
    // Only `if` gets this warning, because `while (entry = list.pop())` is a common idiom.
    if (owner.type === 'IfStatement' && node.type === 'AssignmentExpression' && node.operator === '=') {
      this.diagnostics.push({ kind: 'assignsInCondition', name: this.excerptOf(node.left), line: syntaxNodeStartLine(node) });
    }
    return this.emit(node);
  }

  /** Returns the instrumented code for any syntax node. */
  protected emit(node: Node): string {
    if (TYPE_ONLY_NODES.test(node.type) || (node as { declare?: boolean }).declare === true) return '';
    switch (node.type) {
      case 'Identifier':
        return this.#emitIdentifier(node);
      case 'MemberExpression':
        return this.#emitMember(node, 'has');
      case 'OptionalMemberExpression':
        return `${this.emit(node.object)}${node.optional ? '?.' : node.computed ? '' : '.'}${this.#emitKey(node.property, node.computed)}`;
      case 'CallExpression':
        return this.#emitCall(node);
      case 'NewExpression':
        return `($$made(${this.emitVerbatim(node)}))`;
      case 'AssignmentExpression':
        return this.#emitAssignment(node, node.left);
      case 'UpdateExpression':
        return this.#emitAssignment(node, node.argument);
      case 'UnaryExpression': {
        const of = stripParensAndCasts(node.argument);
        if (node.operator === 'delete') return this.#emitAssignment(node, node.argument);
        const isUnknown = of.type === 'Identifier' && this.bindingOf(of.name) === undefined && !ALLOWED_GLOBALS.includes(of.name);
        return node.operator === 'typeof' && isUnknown ? '"undefined"' : this.emitVerbatim(node);
      }
      case 'ObjectProperty':
        return `${this.#emitKey(node.key, node.computed)}:${this.emit(node.value)}`;
      case 'ArrayExpression':
        return `($$created(${this.emitVerbatim(node, (one) => this.#emitListItem(one))}))`;
      case 'ObjectExpression':
      case 'RegExpLiteral':
        return `($$created(${this.emitVerbatim(node)}))`;
      case 'VariableDeclarator': {
        const { id, init } = node;
        if (init === null || init === undefined) return this.#emitPattern(id);
        let value = id.type === 'ArrayPattern' ? this.#emitIterable(init) : this.emit(init);
        if (id.type === 'ObjectPattern') value = `$$has(${value},${this.#addSite(init)})`;
        else if (this.depth > 0 && /^(Object|Array|New|Call)Expression$/.test(stripParensAndCasts(init).type)) value = `$$keep(${value})`;
        return `${this.#emitPattern(id)}=${value}`;
      }
      case 'FunctionDeclaration':
      case 'FunctionExpression':
      case 'ArrowFunctionExpression':
      case 'ObjectMethod':
      case 'ClassMethod':
        return this.#emitFunction(node);
      case 'ConditionalExpression':
        return `${this.emitCondition(node.test, node)}?${this.emit(node.consequent)}:${this.emit(node.alternate)}`;
      case 'AwaitExpression':
        return rejectSource({ kind: 'async', name: 'await' }, node);
      case 'ImportExpression':
      case 'ExportAllDeclaration':
      case 'TSImportEqualsDeclaration':
        return rejectSource({ kind: 'imports' }, node);
      case 'MetaProperty':
        return node.meta.name === 'new' ? 'new.target' : rejectSource({ kind: 'imports' }, node);
      default:
        return stripParensAndCasts(node) === node || node.type === 'ParenthesizedExpression'
          ? this.#emitStatement(node)
          : `(${this.emit(stripParensAndCasts(node))})`;
    }
  }

  /** Copies the source of `node` unchanged, except that each child is replaced by its instrumented code. */
  protected emitVerbatim(node: Node, each: (child: Node) => string = (child) => this.emit(child)): string {
    let text = '';
    let at = node.start ?? 0;
    for (const child of childSyntaxNodesOf(node)) {
      text += this.source.slice(at, child.start ?? 0) + each(child);
      at = child.end ?? 0;
    }
    return text + this.source.slice(at, node.end ?? 0);
  }

  #emitStatement(node: Node): string {
    switch (node.type) {
      case 'BlockStatement':
        return this.#withScope(createBlockScope(node.body, this.depth), () => `{${this.#emitStatements(node.body)}}`);
      case 'IfStatement': {
        const then = `if(${this.emitCondition(node.test, node)}){${this.#emitStatements([node.consequent])}}`;
        return node.alternate ? `${then}else{${this.#emitStatements([node.alternate])}}` : then;
      }
      case 'SwitchStatement': {
        const all = node.cases.flatMap(({ consequent }) => consequent);
        const cases = (): string[] =>
          node.cases.map(({ test, consequent }) => `${test ? `case ${this.emit(test)}` : 'default'}:${this.#emitStatements(consequent)}`);
        return `switch(${this.emit(node.discriminant)}){${this.#withScope(createBlockScope(all, this.depth), cases).join('')}}`;
      }
      case 'CatchClause': {
        const scope: LexicalScope = new Map();
        declareVariablesInScope(scope, node.param, 'let', this.depth);
        return this.#withScope(scope, () => `catch${node.param ? `(${this.#emitPattern(node.param)})` : ''}${this.emit(node.body)}`);
      }
      case 'BreakStatement':
      case 'ContinueStatement':
        return this.excerptOf(node);
      case 'ExpressionStatement':
        // A bare function expression at the top level becomes the default export, so a rule can be just `(a, b) => a > b`.
        return this.depth === 0 && /FunctionExpression$/.test(stripParensAndCasts(node.expression).type)
          ? `exports.default=${this.emit(node.expression)}`
          : this.emit(node.expression);
      default:
        return this.#emitDeclaration(node);
    }
  }

  #emitDeclaration(node: Node): string {
    switch (node.type) {
      case 'ImportDeclaration':
        // An import that is only used as a type can be dropped. Using it as a value is rejected at the place of use.
        return node.specifiers.length === 0 ? rejectSource({ kind: 'imports' }, node) : '';
      case 'ExportNamedDeclaration':
        if (node.declaration) return this.emit(node.declaration);
        if (node.exportKind === 'type') return '';
        if (node.source) rejectSource({ kind: 'imports' }, node);
        return node.specifiers
          .flatMap((one) => (one.type === 'ExportSpecifier' && this.bindingOf(identifierNameOf(one.local)) !== undefined ? [one] : []))
          .map(({ local, exported }) => `$$later(()=>{exports[${JSON.stringify(identifierNameOf(exported))}]=${identifierNameOf(local)}});`)
          .join('');
      case 'ExportDefaultDeclaration': {
        const { declaration } = node;
        const name = 'id' in declaration ? declaration.id?.name : undefined;
        return name === undefined ? `exports.default=${this.emit(declaration)}` : `${this.emit(declaration)};exports.default=${name}`;
      }
      case 'ClassDeclaration':
      case 'ClassExpression': {
        const scope: LexicalScope = new Map();
        declareVariablesInScope(scope, node.id, 'const', this.depth);
        const members = (): string => node.body.body.map((member) => this.emit(member)).join(';');
        return `class ${node.id?.name ?? ''}${node.superClass ? ` extends ${this.emit(node.superClass)}` : ''}{${this.#withScope(scope, members)}}`;
      }
      case 'ClassProperty':
        return `${node.static ? 'static ' : ''}${this.#emitKey(node.key, node.computed)}${node.value ? `=${this.emit(node.value)}` : ''}`;
      case 'TSEnumDeclaration': {
        const scope: LexicalScope = new Map();
        for (const id of referencedEnumMembers(node)) declareVariablesInScope(scope, id, 'const', this.depth);
        return this.#withScope(scope, () => emitEnum(node, (value) => this.emit(value)));
      }
      case 'PrivateName':
        return rejectSource({ kind: 'unsupported', what: 'privateField' }, node);
      case 'TSModuleDeclaration':
        return rejectSource({ kind: 'unsupported', what: 'namespace' }, node);
      default:
        return this.emitVerbatim(node);
    }
  }

  #emitStatements(list: readonly Node[]): string {
    const outer = this.#line;
    const texts = list.map((node) => {
      this.#line = syntaxNodeStartLine(node);
      const declared = node.type === 'ExportNamedDeclaration' ? (node.declaration ?? node) : node;
      if (declared.type === 'FunctionDeclaration' || node.type === 'BlockStatement') return this.emit(node);
      let labels = '';
      let inner: Node = node;
      for (; inner.type === 'LabeledStatement'; inner = inner.body) labels += `${inner.label.name}:`;
      if (!LOOP_NODES.test(inner.type)) return `${this.statementPrefix(node)}${labels}${this.emit(inner)};`;
      const site = this.#addSite(inner, { text: '' });
      return `${this.statementPrefix(node)}$$loop(${site});${labels}${this.#emitLoop(inner, site)};`;
    });
    this.#line = outer;
    return texts.join('\n');
  }

  #emitLoop(node: Node, site: string): string {
    const { body, init, left, right, test } = node as { body: Node } & Partial<Record<'init' | 'left' | 'right' | 'test', Node | null>>;
    if (node.type === 'ForOfStatement' && node.await) rejectSource({ kind: 'async', name: 'await' }, node);
    const line = `$$.line=${syntaxNodeStartLine(node)}`;
    return this.#withScope(createBlockScope([init, left], this.depth), () =>
      this.emitVerbatim(node, (part) => {
        if (part === body) return `{$$round(${site});${this.#emitStatements([body])}${line}}`;
        if (part === test) return this.emitCondition(part, node);
        return part === right && node.type === 'ForOfStatement' ? ` ${this.#emitIterable(part)}` : this.emit(part);
      }),
    );
  }

  #emitFunction(node: FunctionNode): string {
    if (node.async === true) rejectSource({ kind: 'async', name: 'async' }, node);
    const star = node.generator === true ? '*' : '';
    const name = 'key' in node ? identifierNameOf(node.key) : ('id' in node && node.id?.name) || '';
    let head = node.type === 'ArrowFunctionExpression' ? '' : `function${star} ${name}`;
    if ('key' in node) {
      const kind = node.kind === 'get' || node.kind === 'set' ? node.kind : '';
      head = `${'static' in node && node.static ? 'static ' : ''}${kind} ${star}${this.#emitKey(node.key, node.computed)}`;
    }
    this.#assignedWithin.push(false);
    const { depth } = this;
    const { body } = node;
    const params = node.params.filter((one) => one.type !== 'Identifier' || one.name !== 'this');
    const scope: LexicalScope = new Map();
    if (node.type === 'FunctionExpression') declareVariablesInScope(scope, node.id, 'const', depth);
    hoistVarDeclarations(scope, body, depth);
    for (const param of params) declareVariablesInScope(scope, param, 'var', depth);
    const outer = this.#line;
    this.#line = syntaxNodeStartLine(body);
    const text = this.#withScope(scope, () => {
      const list = params.map((param) => this.#emitPattern(param)).join();
      const entered = this.functionPrefix(node);
      const bodyCode = body.type === 'BlockStatement' ? this.emit(body) : `${this.statementPrefix(body)}return(${this.emit(body)})`;
      const early = this.#assignedWithin.pop() === true ? `,$$early${depth}=$$.loading` : '';
      const prologue = `const $$from=$$enter(${this.#addSite(node, { text: name })})${early};`;
      const epilogue = 'catch($$error){throw $$passing($$error)}finally{$$leave($$from)}';
      return `${head}(${list})${head === '' ? '=>' : ''}{${prologue}try{${entered}${bodyCode}}${epilogue}}`;
    });
    this.#line = outer;
    return text;
  }

  /** Emits the target of a declaration or an assignment. */
  #emitPattern(node: Node): string {
    switch (node.type) {
      case 'Identifier':
        return node.name;
      case 'MemberExpression':
        return this.#emitMember(node, 'to');
      case 'ObjectProperty':
        return `${this.#emitKey(node.key, node.computed)}:${this.#emitPattern(node.value)}`;
      case 'AssignmentPattern':
        return `${this.#emitPattern(node.left)}=${this.emit(node.right)}`;
      case 'RestElement':
        return `...${this.#emitPattern(node.argument)}`;
      case 'ObjectPattern':
        return `{${node.properties.map((one) => this.#emitPattern(one)).join()}}`;
      case 'ArrayPattern':
        return `[${node.elements.map((one) => (one === null ? ' ' : this.#emitPattern(one))).join()}]`;
      case 'TSParameterProperty':
        return rejectSource({ kind: 'unsupported', what: 'parameterProperty' }, node);
      default:
        return stripParensAndCasts(node) === node ? this.emit(node) : this.#emitPattern(stripParensAndCasts(node));
    }
  }

  #emitAssignment(node: AssignmentExpression | Node, target: Node): string {
    const to = stripParensAndCasts(target);
    const root = rootVariableOf(to);
    if (to.type === 'MemberExpression' && root !== null && this.#isBuiltIn(root))
      rejectSource({ kind: 'changesBuiltIn', name: this.excerptOf(to) }, to);
    let checks = '';
    for (const id of bindingPatternIdentifiers(to)) {
      const binding = this.bindingOf(id.name);
      if (binding === undefined)
        return id.name === 'exports' ? this.emitVerbatim(node) : this.#emitFailure(this.#unknownNameDiagnostic(id), id);
      if (binding.kind === 'const' || binding.kind === 'import') return this.#emitFailure({ kind: 'constant', name: id.name }, id);
      if (binding.depth === this.depth) continue;
      this.#assignedWithin[binding.depth] = true;
      if (binding.depth === 0) this.diagnostics.push({ kind: 'stateOutside', name: id.name, line: syntaxNodeStartLine(id) });
      checks += `$$outer($$early${binding.depth},${this.#addSite(id)}),`;
    }
    return `(${checks}${this.emitVerbatim(node, (part) => (part === target ? this.#emitPattern(part) : this.emit(part)))})`;
  }

  #emitIdentifier(node: Identifier): string {
    const { name } = node;
    const binding = this.bindingOf(name);
    if (binding === undefined) return ALLOWED_GLOBALS.includes(name) ? name : this.#emitFailure(this.#unknownNameDiagnostic(node), node);
    if (binding.kind === 'import') rejectSource({ kind: 'imports' }, node);
    const isEarly = binding.depth === this.depth && (node.start ?? 0) < binding.from;
    return isEarly ? this.#emitFailure({ kind: 'tooEarly', name }, node) : name;
  }

  #unknownNameDiagnostic({ name, end }: Identifier): DiagnosticWithoutLine {
    return diagnoseForbiddenGlobal(name) ?? diagnoseUnknownName(name, this.source.slice(end ?? 0, (end ?? 0) + 80), this.#scopes);
  }

  #isBuiltIn(name: string): boolean {
    return this.bindingOf(name) === undefined && ALLOWED_GLOBALS.includes(name) && !['module', 'exports', 'arguments'].includes(name);
  }

  #emitMember(node: MemberExpression, check: 'has' | 'to' | 'can' | 'alters'): string {
    const { object, property, computed } = node;
    const field = computed ? null : identifierNameOf(property);
    const root = object.type === 'Identifier' && this.#isBuiltIn(object.name) ? object.name : null;
    if (root === 'Math' && field === 'random') return this.#emitFailure({ kind: 'chance', name: 'Math.random' }, node);
    // `Object.prototype.hasOwnProperty.call` is allowed, because it doesn't modify the prototype.
    const isBorrowedMethod = /^\.\w+\.(call|apply)\b/.test(this.source.slice(node.end ?? 0, (node.end ?? 0) + 40));
    if (
      field === '__proto__' ||
      (field === 'prototype' && !isBorrowedMethod && (root !== null || /\.constructor$/.test(this.excerptOf(object))))
    ) {
      rejectSource({ kind: 'changesBuiltIn', name: this.excerptOf(node) }, node);
    }
    const key = `${computed ? '' : '.'}${this.#emitKey(property, computed)}`;
    // The comma is inside the key, so that `super.add(x)` remains a call on `this`.
    if (object.type === 'Super' && check === 'alters')
      return `super[($$alters(this,${this.#addSite(object, { field, text: 'this' })}),"${field}")]`;
    if (object.type === 'Super' || (root !== null && check === 'has')) return `${this.emit(object)}${key}`;
    const changes = check === 'to' ? nodeFieldOf(node) : check === 'alters' ? nodeFieldOf(object) : null;
    const site = this.#addSite(object, { field, modifiedField: changes, line: syntaxNodeStartLine(property) });
    return `($$${check}(${this.emit(object)},${site}))${key}`;
  }

  #emitCall(node: CallExpression): string {
    const { callee } = node;
    const outer = this.#line;
    const line = syntaxNodeStartLine(callee.type === 'MemberExpression' ? callee.property : callee);
    this.#line = line;
    const isMethod = callee.type === 'MemberExpression' && !callee.computed;
    const called = isMethod
      ? this.#emitMember(callee, MUTATING_METHODS.has(identifierNameOf(callee.property)) ? 'alters' : 'can')
      : this.emit(callee);
    const args = node.arguments.map((one) => this.#emitListItem(one));
    this.#line = outer;
    // `Array.from({ length })` allocates all its memory before it returns, so it is charged in advance.
    if (this.excerptOf(callee) === 'Array.from' && args[0]?.startsWith('...') === false) args[0] = `$$copied(${args[0]})`;
    // A user function is instrumented itself, so its result needn't be charged again.
    const isUserFunction = callee.type === 'Identifier' && !this.#isBuiltIn(callee.name);
    const call = isUserFunction ? `${called}(${args.join()})` : `($$made(${called}(${args.join()})))`;
    return line === outer ? call : `($$back(($$.line=${line},${call}),${outer}))`;
  }

  /** Emits an argument of a call or an element of an array. */
  #emitListItem(node: Node): string {
    return node.type === 'SpreadElement' ? `...$$copied(${this.#emitIterable(node.argument)})` : this.emit(node);
  }

  #emitIterable(node: Node): string {
    return `$$each(${this.emit(node)},${this.#addSite(node)})`;
  }

  #emitKey(key: Node, computed: boolean | undefined): string {
    if (computed === true) return `[${this.emit(key)}]`;
    return key.type === 'Identifier' ? key.name : this.emit(key);
  }

  #withScope<Result>(scope: LexicalScope, emit: () => Result): Result {
    this.#scopes.push(scope);
    const result = emit();
    this.#scopes.pop();
    return result;
  }

  /** Records a diagnostic, and returns code that throws it when reached. */
  #emitFailure(diagnostic: DiagnosticWithoutLine, node: Node): string {
    if (diagnostic.kind === 'async' || diagnostic.kind === 'imports') rejectSource(diagnostic, node);
    const slip = { ...diagnostic, line: syntaxNodeStartLine(node) };
    this.diagnostics.push(slip);
    return `($$fail(${this.#addSite(node, { slip })}))`;
  }

  /** Registers a check site, and returns the expression that refers to it. */
  #addSite(node: Node, more: Partial<RuntimeCheckSite> = {}): string {
    const { line = syntaxNodeStartLine(node), text = this.excerptOf(node), field = null, modifiedField = null, slip = null } = more;
    return `$$sites[${this.sites.push({ line, text, field, modifiedField, slip, beganAt: 0, lastActiveAt: 0 }) - 1}]`;
  }
}

function rejectSource(diagnostic: DiagnosticWithoutLine, node: Node): never {
  throw new UserCodeError({ ...diagnostic, line: syntaxNodeStartLine(node) });
}

/** Returns the variable at the root of a member expression, such as `a` for `a.b[c].d`. Null if the root isn't a variable. */
export function rootVariableOf(node: Node): string | null {
  const inner = stripParensAndCasts(node);
  return inner.type === 'MemberExpression' ? rootVariableOf(inner.object) : inner.type === 'Identifier' ? inner.name : null;
}

/** Returns the node field that an expression probably refers to: `log` for both `node.log[i]` and `log[i]`. */
function nodeFieldOf(node: Node): string | null {
  const inner = stripParensAndCasts(node);
  if (inner.type !== 'MemberExpression') return rootVariableOf(inner);
  return stripParensAndCasts(inner.object).type === 'Identifier' && !inner.computed
    ? identifierNameOf(inner.property)
    : nodeFieldOf(inner.object);
}
