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
import { nearest } from '../base/nearest.ts';
import type { CodeSlip } from '../trace/code.ts';
import { cut, Slipped, type GuardSite, type UnplacedSlip } from './guards.ts';
import { bare, barred, blockScope, BUILT_INS, childrenOf, declare, hoist, lineOf, namesIn, type Binding, type Scope } from './scopes.ts';

const TYPES =
  /^TS(TypeAnnotation|TypeParameter\w+|InterfaceDeclaration|TypeAliasDeclaration|DeclareFunction|DeclareMethod|IndexSignature)$/;
const LOOPS = /^(While|DoWhile|For|ForIn|ForOf)Statement$/;
const CHANGING = new Set('push pop shift unshift splice sort reverse fill copyWithin add set delete clear'.split(' '));

/**
 * Generates instrumented JavaScript from the syntax tree of one user source. Subclasses can add instrumentation by overriding the
 * protected methods.
 */
export class Rewriter {
  /** The sites of all inserted checks. Generated code refers to them as `$$sites[i]`. */
  readonly sites: GuardSite[] = [];
  /** Mistakes that don't prevent loading. Most of them throw only if execution reaches them. */
  readonly slips: CodeSlip[] = [];
  protected readonly source: string;
  readonly #scopes: Scope[] = [];
  /** For the top level and each enclosing function, whether an inner function assigns to one of its variables. */
  readonly #assignedWithin = [false];
  /** The value that `runtimeState.line` will have when the code being emitted runs. */
  #line = 0;

  constructor(source: string) {
    this.source = source;
  }

  /**
   * Returns the instrumented program as a function body, which returns an object with all top-level declarations.
   * @throws UserCodeError for an unsupported construct
   */
  program(tree: Program): string {
    const scope = blockScope(tree.body, 0);
    hoist(scope, tree, 0);
    this.#scopes.push(scope);
    const names = [...scope].filter(([, { kind }]) => kind !== 'import').map(([name]) => name);
    return `const $$early0=true;${this.#statements(tree.body)}\nreturn {${names.join()}};`;
  }

  protected get depth(): number {
    return this.#assignedWithin.length - 1;
  }

  protected textOf(node: Node): string {
    return cut(this.source.slice(node.start ?? 0, node.end ?? 0).replace(/\s+/g, ' '), 80);
  }

  protected bindingOf(name: string): Binding | undefined {
    return this.#scopes.findLast((scope) => scope.has(name))?.get(name);
  }

  /** Returns the code to insert before a statement. */
  protected before(node: Node): string {
    return `$$.line=${lineOf(node)};`;
  }

  /** Returns the code to insert at the start of a function body. */
  protected entered(_node: FunctionNode): string {
    return '';
  }

  /** Emits the condition of `owner`, which is an `if`, a loop or a conditional expression. */
  protected condition(node: Node, owner: Node): string {
    // Only `if` gets this warning, because `while (entry = list.pop())` is a common idiom.
    if (owner.type === 'IfStatement' && node.type === 'AssignmentExpression' && node.operator === '=') {
      this.slips.push({ kind: 'assignsInCondition', name: this.textOf(node.left), line: lineOf(node) });
    }
    return this.emit(node);
  }

  /** Returns the instrumented code for any syntax node. */
  protected emit(node: Node): string {
    if (TYPES.test(node.type) || (node as { declare?: boolean }).declare === true) return '';
    switch (node.type) {
      case 'Identifier':
        return this.#name(node);
      case 'MemberExpression':
        return this.#member(node, 'has');
      case 'OptionalMemberExpression':
        return `${this.emit(node.object)}${node.optional ? '?.' : node.computed ? '' : '.'}${this.#key(node.property, node.computed)}`;
      case 'CallExpression':
        return this.#call(node);
      case 'NewExpression':
        return `($$made(${this.copy(node)}))`;
      case 'AssignmentExpression':
        return this.#assigning(node, node.left);
      case 'UpdateExpression':
        return this.#assigning(node, node.argument);
      case 'UnaryExpression': {
        const of = bare(node.argument);
        if (node.operator === 'delete') return this.#assigning(node, node.argument);
        const isUnknown = of.type === 'Identifier' && this.bindingOf(of.name) === undefined && !BUILT_INS.includes(of.name);
        return node.operator === 'typeof' && isUnknown ? '"undefined"' : this.copy(node);
      }
      case 'ObjectProperty':
        return `${this.#key(node.key, node.computed)}:${this.emit(node.value)}`;
      case 'ArrayExpression':
        return this.copy(node, (one) => (one.type === 'SpreadElement' ? `...$$copied(${this.#each(one.argument)})` : this.emit(one)));
      case 'VariableDeclarator': {
        const { id, init } = node;
        if (init === null || init === undefined) return this.#pattern(id);
        let value = id.type === 'ArrayPattern' ? this.#each(init) : this.emit(init);
        if (id.type === 'ObjectPattern') value = `$$has(${value},${this.#site(init)})`;
        else if (this.depth > 0 && /^(Object|Array|New|Call)Expression$/.test(bare(init).type)) value = `$$keep(${value})`;
        return `${this.#pattern(id)}=${value}`;
      }
      case 'FunctionDeclaration':
      case 'FunctionExpression':
      case 'ArrowFunctionExpression':
      case 'ObjectMethod':
      case 'ClassMethod':
        return this.#function(node);
      case 'ConditionalExpression':
        return `${this.condition(node.test, node)}?${this.emit(node.consequent)}:${this.emit(node.alternate)}`;
      case 'AwaitExpression':
        return refuse({ kind: 'async', name: 'await' }, node);
      case 'Import':
      case 'ImportExpression':
      case 'ExportAllDeclaration':
      case 'TSImportEqualsDeclaration':
      case 'MetaProperty':
        return refuse({ kind: 'imports' }, node);
      default:
        return bare(node) === node || node.type === 'ParenthesizedExpression' ? this.#statement(node) : `(${this.emit(bare(node))})`;
    }
  }

  /** Copies the source of `node` unchanged, except that each child is replaced by its instrumented code. */
  protected copy(node: Node, each: (child: Node) => string = (child) => this.emit(child)): string {
    let text = '';
    let at = node.start ?? 0;
    for (const child of childrenOf(node)) {
      text += this.source.slice(at, child.start ?? 0) + each(child);
      at = child.end ?? 0;
    }
    return text + this.source.slice(at, node.end ?? 0);
  }

  #statement(node: Node): string {
    switch (node.type) {
      case 'BlockStatement':
        return this.#within(blockScope(node.body, this.depth), () => `{${this.#statements(node.body)}}`);
      case 'IfStatement': {
        const then = `if(${this.condition(node.test, node)}){${this.#statements([node.consequent])}}`;
        return node.alternate ? `${then}else{${this.#statements([node.alternate])}}` : then;
      }
      case 'SwitchStatement': {
        const all = node.cases.flatMap(({ consequent }) => consequent);
        const cases = (): string[] =>
          node.cases.map(({ test, consequent }) => `${test ? `case ${this.emit(test)}` : 'default'}:${this.#statements(consequent)}`);
        return `switch(${this.emit(node.discriminant)}){${this.#within(blockScope(all, this.depth), cases).join('')}}`;
      }
      case 'CatchClause': {
        const scope: Scope = new Map();
        declare(scope, node.param, 'let', this.depth);
        return this.#within(scope, () => `catch${node.param ? `(${this.#pattern(node.param)})` : ''}${this.emit(node.body)}`);
      }
      case 'BreakStatement':
      case 'ContinueStatement':
        return this.textOf(node);
      case 'ExpressionStatement':
        // A bare function expression at the top level becomes the default export, so a rule can be just `(a, b) => a > b`.
        return this.depth === 0 && /FunctionExpression$/.test(bare(node.expression).type)
          ? `exports.default=${this.emit(node.expression)}`
          : this.emit(node.expression);
      default:
        return this.#declaration(node);
    }
  }

  #declaration(node: Node): string {
    switch (node.type) {
      case 'ImportDeclaration':
        // An import that is only used as a type can be dropped. Using it as a value is rejected at the place of use.
        return node.specifiers.length === 0 ? refuse({ kind: 'imports' }, node) : '';
      case 'ExportNamedDeclaration':
        if (node.declaration) return this.emit(node.declaration);
        if (node.exportKind === 'type') return '';
        if (node.source) refuse({ kind: 'imports' }, node);
        return node.specifiers
          .flatMap((one) => (one.type === 'ExportSpecifier' && this.bindingOf(one.local.name) !== undefined ? [one] : []))
          .map(({ local, exported }) => `$$later(()=>{exports[${JSON.stringify(nameOf(exported))}]=${local.name}});`)
          .join('');
      case 'ExportDefaultDeclaration': {
        const { declaration } = node;
        const name = 'id' in declaration ? declaration.id?.name : undefined;
        return name === undefined ? `exports.default=${this.emit(declaration)}` : `${this.emit(declaration)};exports.default=${name}`;
      }
      case 'ClassDeclaration':
      case 'ClassExpression': {
        const scope: Scope = new Map();
        declare(scope, node.id, 'const', this.depth);
        const members = (): string => node.body.body.map((member) => this.emit(member)).join(';');
        return `class ${node.id?.name ?? ''}${node.superClass ? ` extends ${this.emit(node.superClass)}` : ''}{${this.#within(scope, members)}}`;
      }
      case 'ClassProperty':
        return `${node.static ? 'static ' : ''}${this.#key(node.key, node.computed)}${node.value ? `=${this.emit(node.value)}` : ''}`;
      case 'TSEnumDeclaration': {
        const members = node.members.map(({ id, initializer }) => {
          const value = initializer ? this.emit(initializer) : '$$last+1';
          return `${JSON.stringify(nameOf(id))}:$$last=${value}`;
        });
        return `const ${node.id.name}=(($$last)=>({${members.join()}}))(-1)`;
      }
      case 'PrivateName':
        return refuse({ kind: 'unsupported', what: 'privateField' }, node);
      case 'TSModuleDeclaration':
        return refuse({ kind: 'unsupported', what: 'namespace' }, node);
      default:
        return this.copy(node);
    }
  }

  #statements(list: readonly Node[]): string {
    const outer = this.#line;
    const texts = list.map((node) => {
      this.#line = lineOf(node);
      const declared = node.type === 'ExportNamedDeclaration' ? (node.declaration ?? node) : node;
      if (declared.type === 'FunctionDeclaration' || node.type === 'BlockStatement') return this.emit(node);
      let labels = '';
      let inner: Node = node;
      for (; inner.type === 'LabeledStatement'; inner = inner.body) labels += `${inner.label.name}:`;
      if (!LOOPS.test(inner.type)) return `${this.before(node)}${labels}${this.emit(inner)};`;
      const site = this.#site(inner, { text: '' });
      return `${this.before(node)}$$loop(${site});${labels}${this.#loop(inner, site)};`;
    });
    this.#line = outer;
    return texts.join('\n');
  }

  #loop(node: Node, site: string): string {
    const { body, init, left, right, test } = node as { body: Node } & Partial<Record<'init' | 'left' | 'right' | 'test', Node | null>>;
    if (node.type === 'ForOfStatement' && node.await) refuse({ kind: 'async', name: 'await' }, node);
    const line = `$$.line=${lineOf(node)}`;
    return this.#within(blockScope([init, left], this.depth), () =>
      this.copy(node, (part) => {
        if (part === body) return `{$$round(${site});${this.#statements([body])}${line}}`;
        if (part === test) return this.condition(part, node);
        return part === right && node.type === 'ForOfStatement' ? ` ${this.#each(part)}` : this.emit(part);
      }),
    );
  }

  #function(node: FunctionNode): string {
    if (node.async === true) refuse({ kind: 'async', name: 'async' }, node);
    const star = node.generator === true ? '*' : '';
    const name = 'key' in node ? nameOf(node.key) : ('id' in node && node.id?.name) || '';
    let head = node.type === 'ArrowFunctionExpression' ? '' : `function${star} ${name}`;
    if ('key' in node) {
      const kind = node.kind === 'get' || node.kind === 'set' ? node.kind : '';
      head = `${'static' in node && node.static ? 'static ' : ''}${kind} ${star}${this.#key(node.key, node.computed)}`;
    }
    this.#assignedWithin.push(false);
    const { depth } = this;
    const { body } = node;
    const params = node.params.filter((one) => one.type !== 'Identifier' || one.name !== 'this');
    const scope: Scope = new Map();
    if (node.type === 'FunctionExpression') declare(scope, node.id, 'const', depth);
    hoist(scope, body, depth);
    for (const param of params) declare(scope, param, 'var', depth);
    const outer = this.#line;
    this.#line = lineOf(body);
    const text = this.#within(scope, () => {
      const list = params.map((param) => this.#pattern(param)).join();
      const entered = this.entered(node);
      const does = body.type === 'BlockStatement' ? this.emit(body) : `${this.before(body)}return(${this.emit(body)})`;
      const early = this.#assignedWithin.pop() === true ? `,$$early${depth}=$$.loading` : '';
      const begins = `const $$from=$$enter(${this.#site(node, { text: name })})${early};`;
      const ends = 'catch($$error){throw $$passing($$error)}finally{$$leave($$from)}';
      return `${head}(${list})${head === '' ? '=>' : ''}{${begins}try{${entered}${does}}${ends}}`;
    });
    this.#line = outer;
    return text;
  }

  /** Emits the target of a declaration or an assignment. */
  #pattern(node: Node): string {
    switch (node.type) {
      case 'Identifier':
        return node.name;
      case 'MemberExpression':
        return this.#member(node, 'to');
      case 'ObjectProperty':
        return `${this.#key(node.key, node.computed)}:${this.#pattern(node.value)}`;
      case 'AssignmentPattern':
        return `${this.#pattern(node.left)}=${this.emit(node.right)}`;
      case 'RestElement':
        return `...${this.#pattern(node.argument)}`;
      case 'ObjectPattern':
        return `{${node.properties.map((one) => this.#pattern(one)).join()}}`;
      case 'ArrayPattern':
        return `[${node.elements.map((one) => (one === null ? ' ' : this.#pattern(one))).join()}]`;
      case 'TSParameterProperty':
        return refuse({ kind: 'unsupported', what: 'parameterProperty' }, node);
      default:
        return bare(node) === node ? this.emit(node) : this.#pattern(bare(node));
    }
  }

  #assigning(node: AssignmentExpression | Node, target: Node): string {
    const to = bare(target);
    const root = rootOf(to);
    if (to.type === 'MemberExpression' && root !== null && this.#isBuiltIn(root))
      refuse({ kind: 'changesBuiltIn', name: this.textOf(to) }, to);
    let checks = '';
    for (const id of namesIn(to)) {
      const binding = this.bindingOf(id.name);
      if (binding === undefined) return id.name === 'exports' ? this.copy(node) : this.#failing(this.#unknown(id.name), id);
      if (binding.kind === 'const' || binding.kind === 'import') return this.#failing({ kind: 'constant', name: id.name }, id);
      if (binding.depth === this.depth) continue;
      this.#assignedWithin[binding.depth] = true;
      if (binding.depth === 0) this.slips.push({ kind: 'stateOutside', name: id.name, line: lineOf(id) });
      checks += `$$outer($$early${binding.depth},${this.#site(id)}),`;
    }
    return `(${checks}${this.copy(node, (part) => (part === target ? this.#pattern(part) : this.emit(part)))})`;
  }

  #name(node: Identifier): string {
    const { name } = node;
    const binding = this.bindingOf(name);
    if (binding === undefined) return BUILT_INS.includes(name) ? name : this.#failing(this.#unknown(name), node);
    if (binding.kind === 'import') refuse({ kind: 'imports' }, node);
    const isEarly = binding.depth === this.depth && (node.start ?? 0) < binding.from;
    return isEarly ? this.#failing({ kind: 'tooEarly', name }, node) : name;
  }

  #unknown(name: string): UnplacedSlip {
    const known = [...this.#scopes.flatMap((scope) => [...scope.keys()]).reverse(), ...BUILT_INS, 'null', 'true', 'false'];
    return barred(name) ?? { kind: 'unknownName', name, near: nearest(name, known) };
  }

  #isBuiltIn(name: string): boolean {
    return this.bindingOf(name) === undefined && BUILT_INS.includes(name) && !['module', 'exports', 'arguments'].includes(name);
  }

  #member(node: MemberExpression, guard: 'has' | 'to' | 'can' | 'alters'): string {
    const { object, property, computed } = node;
    const field = computed ? null : nameOf(property);
    const root = object.type === 'Identifier' && this.#isBuiltIn(object.name) ? object.name : null;
    if (root === 'Math' && field === 'random') return this.#failing({ kind: 'chance', name: 'Math.random' }, node);
    // `Object.prototype.hasOwnProperty.call` is allowed, because it doesn't modify the prototype.
    const isLent = /^\.\w+\.(call|apply)\b/.test(this.source.slice(node.end ?? 0, (node.end ?? 0) + 40));
    if (field === '__proto__' || (field === 'prototype' && !isLent && (root !== null || /\.constructor$/.test(this.textOf(object))))) {
      refuse({ kind: 'changesBuiltIn', name: this.textOf(node) }, node);
    }
    const key = `${computed ? '' : '.'}${this.#key(property, computed)}`;
    if (object.type === 'Super' || (root !== null && guard === 'has')) return `${this.emit(object)}${key}`;
    const changes = guard === 'to' ? fieldOf(node) : guard === 'alters' ? fieldOf(object) : null;
    const site = this.#site(object, { field, changes, line: lineOf(property) });
    return `($$${guard}(${this.emit(object)},${site}))${key}`;
  }

  #call(node: CallExpression): string {
    const { callee } = node;
    const outer = this.#line;
    const line = lineOf(callee.type === 'MemberExpression' ? callee.property : callee);
    this.#line = line;
    const isMethod = callee.type === 'MemberExpression' && !callee.computed;
    const called = isMethod ? this.#member(callee, CHANGING.has(nameOf(callee.property)) ? 'alters' : 'can') : this.emit(callee);
    const args = node.arguments.map((one) => (one.type === 'SpreadElement' ? `...$$copied(${this.#each(one.argument)})` : this.emit(one)));
    this.#line = outer;
    // `Array.from({ length })` allocates all its memory before it returns, so it is charged in advance.
    if (this.textOf(callee) === 'Array.from' && args[0]?.startsWith('...') === false) args[0] = `$$copied(${args[0]})`;
    // A user function is instrumented itself, so its result needn't be charged again.
    const isOwn = callee.type === 'Identifier' && !this.#isBuiltIn(callee.name);
    const call = isOwn ? `${called}(${args.join()})` : `($$made(${called}(${args.join()})))`;
    return line === outer ? call : `($$back(($$.line=${line},${call}),${outer}))`;
  }

  #each(node: Node): string {
    return `$$each(${this.emit(node)},${this.#site(node)})`;
  }

  #key(key: Node, computed: boolean | undefined): string {
    if (computed === true) return `[${this.emit(key)}]`;
    return key.type === 'Identifier' ? key.name : this.emit(key);
  }

  #within<Result>(scope: Scope, emit: () => Result): Result {
    this.#scopes.push(scope);
    const result = emit();
    this.#scopes.pop();
    return result;
  }

  /** Records a diagnostic, and returns code that throws it when reached. */
  #failing(what: UnplacedSlip, node: Node): string {
    if (what.kind === 'async' || what.kind === 'imports') refuse(what, node);
    const slip = { ...what, line: lineOf(node) };
    this.slips.push(slip);
    return `($$fail(${this.#site(node, { slip })}))`;
  }

  /** Registers a check site, and returns the expression that refers to it. */
  #site(node: Node, more: Partial<GuardSite> = {}): string {
    const { line = lineOf(node), text = this.textOf(node), field = null, changes = null, slip = null } = more;
    return `$$sites[${this.sites.push({ line, text, field, changes, slip, beganAt: 0, at: 0 }) - 1}]`;
  }
}

function refuse(what: UnplacedSlip, node: Node): never {
  throw new Slipped({ ...what, line: lineOf(node) });
}

/** Returns the name of an identifier or the value of a string literal, and '' for any other syntax node. */
export function nameOf(key: Node): string {
  return key.type === 'Identifier' ? key.name : key.type === 'StringLiteral' ? key.value : '';
}

/** Returns the variable at the root of a member expression, such as `a` for `a.b[c].d`. Null if the root isn't a variable. */
export function rootOf(node: Node): string | null {
  const it = bare(node);
  return it.type === 'MemberExpression' ? rootOf(it.object) : it.type === 'Identifier' ? it.name : null;
}

/** Returns the node field that an expression probably refers to: `log` for both `node.log[i]` and `log[i]`. */
function fieldOf(node: Node): string | null {
  const it = bare(node);
  if (it.type !== 'MemberExpression') return rootOf(it);
  return bare(it.object).type === 'Identifier' && !it.computed ? nameOf(it.property) : fieldOf(it.object);
}
