/** Tests that each kind of mistake in user code is reported with the right diagnostic and line, and stops at most one node. */
import { describe, expect, it } from 'vitest';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import { unpackUserValue } from './packedValue.ts';
import { loadUserRaftCached } from './raftModule.ts';
import { checkUserCode, loadUserRule } from './userCodeProgram.ts';
import { UserCodeRun, findLineContaining, editReferenceRaft } from './code.testkit.ts';
import { MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE } from './sources/variants.ts';
import { WHOLE_RAFT } from './sources/wholeRaft.ts';

/** Inserts `code` at the start of onElectionTimeout, and appends `top` at the top level. */
const electing = (code: string, top = ''): string =>
  editReferenceRaft('  node.currentTerm += 1;\n', `  ${code}\n  node.currentTerm += 1;\n`) + top;
const elected = (code: string): string => editReferenceRaft('  becomeLeaderIfElected(node); //', `  ${code}\n  //`);
type Case = readonly [name: string, text: string, slip: Partial<Diagnostic>];

it.each([WHOLE_RAFT, MANUAL_SAVE_RAFT_SOURCE, SNAPSHOT_RAFT_SOURCE])('a reference Raft has no diagnostics or long lines', (text) => {
  expect(checkUserCode(text)).toMatchObject({ runs: true, slips: [] });
  expect(Math.max(...text.split('\n').map(({ length }) => length))).toBeLessThanOrEqual(86);
});

describe('user code that can’t be loaded', () => {
  it.each<Case>([
    [
      'a brace left open',
      editReferenceRaft('if (voteGranted) {', 'if (voteGranted) { /*!*/', 'Timer();\n  }\n', 'Timer();\n'),
      { problem: 'unclosed' },
    ],
    [
      'a brace too many',
      editReferenceRaft('if (voteGranted) {', 'if (voteGranted)', 'Timer();\n  }\n', 'Timer();\n  } /*!*/\n'),
      { problem: 'closesNothing' },
    ],
    ['a parenthesis left open', electing('node.apply(null; /*!*/'), { problem: 'unclosed', token: '(' }],
    ['a wrong bracket', electing('node.apply(null]; /*!*/'), { problem: 'closesOther', token: ']' }],
    ['a quote left open', electing("/*!*/ node.role = 'leader;"), { problem: 'openText' }],
    ['a comma left out', editReferenceRaft("type: 'RequestVote',", "/*!*/ type: 'RequestVote'"), { problem: 'expected', token: ',' }],
    ['a line broken off', electing('/*!*/ const a =\n  const b = 1;'), { problem: 'endsEarly' }],
    ['a name twice', electing('let a;\n let a; /*!*/'), { problem: 'declaredTwice', token: 'a' }],
    ['a curly quote', electing('node.role = ‘leader’; /*!*/'), { problem: 'strangeCharacter', token: '‘' }],
    ['= for ===', electing('if (node.log.at(-1) = 1) return; /*!*/'), { problem: 'notAssignable' }],
    ['an error behind types', electing('const a: number = 1;\n a b; /*!*/'), { problem: 'unexpected', token: 'b' }],
    [
      'async',
      editReferenceRaft('export function onCommand(node, command) {', 'export async function onCommand(node, command) { /*!*/'),
      { kind: 'async' },
    ],
    [
      'a subclass of Set in the state',
      `class Votes extends Set { won() {} }\n${editReferenceRaft('votes: new Set(),', 'votes: new Votes(), /*!*/')}`,
      { what: 'collectionSubclass' },
    ],
    [
      'a subclass of Array as the log',
      `class Log extends Array { last() {} }\n${editReferenceRaft('log: [{ term: 0 }],', 'log: Log.of({ term: 0 }), /*!*/')}`,
      { what: 'collectionSubclass' },
    ],
    [
      'an iterator that throws',
      electing('', 'const bad = new (class extends Set { [Symbol.iterator]() { throw new Error(); } })(); /*!*/'),
      { kind: 'threw' },
    ],
    ['a getter that throws', editReferenceRaft('  lastApplied: 0,', '  /*!*/ get lastApplied() { throw 1; },'), { kind: 'threw' }],
    ['await', electing('await node.save(); /*!*/'), { kind: 'async', name: 'await' }],
    ['a promise', electing('Promise.resolve(); /*!*/'), { kind: 'async', name: 'Promise' }],
    ['an import', electing('sum(1); /*!*/', "import { sum } from 'lodash';"), { kind: 'imports' }],
    ['require', electing('', "const fs = require('fs'); /*!*/"), { kind: 'imports' }],
    ['a prototype', electing('', 'Array.prototype.last = () => 1; /*!*/'), { kind: 'changesBuiltIn' }],
    ['a prototype, by a detour', electing('', 'Object.assign(Set.prototype, {}); /*!*/'), { kind: 'changesBuiltIn' }],
    ['a built-in', electing('Object.keys = null; /*!*/'), { kind: 'changesBuiltIn' }],
    ['a loop at the top', electing('', 'for (;;); /*!*/'), { kind: 'endlessLoop' }],
    [
      'a misspelt declaration',
      editReferenceRaft('  votedFor: null,', '  votedfor: null, /*!*/'),
      { kind: 'missingField', field: 'votedFor', near: 'votedfor' },
    ],
    ['a field in both', editReferenceRaft('  lastApplied: 0,', '  log: [], /*!*/'), { kind: 'fieldTaken', by: 'both' }],
    ['a megabyte', `${WHOLE_RAFT}//${'x'.repeat(1e6)}`, { kind: 'tooLarge' }],
    ['nothing', '', { kind: 'noHandlers' }],
  ])('gets the right diagnostic and line: %s', (_, text, slip) => {
    const wanted = { ...slip, line: findLineContaining(text) };
    expect(checkUserCode(text)).toMatchObject({ runs: false, slips: [wanted] });
    expect(new UserCodeRun(text).wait(1).events.map((event) => event.slip)).toMatchObject([wanted, wanted, wanted]);
  });
});

describe('a node that runs faulty user code', () => {
  it.each<Case>([
    ['a throw', electing("throw new Error('no'); /*!*/"), { kind: 'threw', says: 'no' }],
    ['a throw after a call has returned', electing('isMajority(node, 1) || JSON.parse("{"); /*!*/'), { kind: 'threw' }],
    [
      'an entry that isn’t there',
      editReferenceRaft('node.log.at(-1).term,', 'node.log[7].term, /*!*/'),
      { kind: 'noValue', text: 'node.log[7]', field: 'term' },
    ],
    ['a misspelt method', electing('node.sned(); /*!*/'), { kind: 'notAFunction', text: 'node.sned', near: 'send' }],
    ['an object for a list', electing('for (const a of node.nextIndex); /*!*/'), { kind: 'notAList' }],
    ['a misspelt name', electing('isMajorty(); /*!*/'), { kind: 'unknownName', near: 'isMajority' }],
    ['a function of Math', electing('min(1, 2); /*!*/'), { kind: 'unknownName', near: 'Math.min' }],
    [
      'a field of a parameter that is destructured',
      editReferenceRaft('if (voteGranted) node.votes.add(from);', 'if (message.voteGranted) node.votes.add(from); /*!*/'),
      { kind: 'unknownName', name: 'message.voteGranted', near: 'voteGranted' },
    ],
    ['a message that isn’t there', electing('message.term; /*!*/'), { kind: 'unknownName', name: 'message', near: null }],
    ['a command that isn’t there', electing('node.apply(command); /*!*/'), { kind: 'unknownName', name: 'command', near: null }],
    ['a misspelt object', electing('const { log } = node;\n nod.log; /*!*/'), { kind: 'unknownName', name: 'nod', near: 'node' }],
    ['a field that is assigned', electing('const role = 1;\n state.role = role; /*!*/'), { kind: 'unknownName', near: null }],
    ['a misspelt handler', electing('heartbeatTimeout(node); /*!*/'), { kind: 'unknownName', near: 'onHeartbeatTimeout' }],
    ['a name of another function', electing('{ const name = 1; }\n name; /*!*/'), { kind: 'unknownName' }],
    ['a global by accident', electing('votes = 1; /*!*/'), { kind: 'unknownName' }],
    ['a constant', electing('const a = 1;\n a += 1; /*!*/'), { kind: 'constant' }],
    ['too early', electing('a; /*!*/\n const a = 1;'), { kind: 'tooEarly' }],
    ['a loop', editReferenceRaft('    node.lastApplied += 1;\n', '', 'while (', '/*!*/ while ('), { kind: 'endlessLoop' }],
    ['the outer loop', electing('while (true) { /*!*/\n for (let i = 0; i < 999; i += 1); }'), { kind: 'endlessLoop' }],
    ['the inner loop', electing('for (const a of [1]) {\n do; while (a); } /*!*/'), { kind: 'endlessLoop' }],
    ['a loop that catches', electing('for (;;) try { for (;;); } catch {} /*!*/'), { kind: 'endlessLoop' }],
    ['a set that grows', electing('const s = new Set([1]);\n s.forEach((a) => s.add(a + 1)); /*!*/'), { kind: 'endlessLoop' }],
    ['lists without end', electing('const all = [];\n for (;;) all.push(new Array(1e6).fill(0.5)); /*!*/'), { kind: 'outOfMemory' }],
    ['short lists without end', electing('const all = [];\n for (;;) all.push(Array(500).fill(0)); /*!*/'), { kind: 'outOfMemory' }],
    ['a list that doubles', electing('let all = [1];\n for (;;) all = [...all, ...all]; /*!*/'), { kind: 'outOfMemory' }],
    ['a huge buffer', electing('new Uint8Array(1e8).fill(1); /*!*/'), { kind: 'outOfMemory' }],
    ['a huge length', electing('Array.from({ length: 1e9 }); /*!*/'), { kind: 'outOfMemory' }],
    ['a huge text in the state', electing("node.a = 'x';\n for (let i = 0; i < 27; i += 1) node.a += node.a;"), { kind: 'outOfMemory' }],
    ['recursion', electing('onElectionTimeout(node); /*!*/'), { kind: 'endlessRecursion', name: 'onElectionTimeout' }],
    ['a flood', electing("for (;;) node.send(node.peers[0], { type: 'RequestVote' }); /*!*/"), { kind: 'flood' }],
    ['chance', electing('Math.random(); /*!*/'), { kind: 'chance' }],
    ['chance by a detour', electing('const { random } = Math;\n random(); /*!*/'), { kind: 'chance' }],
    ['a clock', electing('Date.now(); /*!*/'), { kind: 'clock' }],
    ['a timer', electing('setTimeout(() => 1); /*!*/'), { kind: 'timer' }],
    ['the world', electing('globalThis.a = 1; /*!*/'), { kind: 'outside' }],
    ['a variable outside', electing('count += 1; /*!*/', 'let count = 0;'), { kind: 'stateOutside', name: 'count' }],
    [
      'a default put into a map outside',
      electing('seen.getOrInsert(1, 1); /*!*/', 'const seen = new Map();'),
      { kind: 'stateOutside', name: 'seen' },
    ],
    [
      'a computed default put into a map outside',
      electing('seen.getOrInsertComputed(node, () => 1); /*!*/', 'const seen = new WeakMap();'),
      { kind: 'stateOutside', name: 'seen' },
    ],
    ['a map outside', electing('seen.set(1, 1); /*!*/', 'const seen = new Map();'), { kind: 'stateOutside', name: 'seen' }],
    ['the declaration itself', electing('volatileState.votes.add(1); /*!*/'), { kind: 'stateOutside', name: 'volatileState.votes' }],
    ['a closure’s variable', electing('next();', 'const next = ((n) => () =>\n n++ /*!*/)(0);'), { kind: 'stateOutside', name: 'n' }],
    [
      'a closure’s list',
      electing('keep();', 'const keep = (() => { const all = [];\n return () => all.push(1); /*!*/ })();'),
      { kind: 'stateOutside' },
    ],
    ['a function’s field', electing('commit.calls = 1; /*!*/'), { kind: 'stateOutside', name: 'commit' }],
    [
      'an entry that is changed',
      editReferenceRaft('    const index = prev', '    entry.term = 0; /*!*/\n    const index = prev'),
      { kind: 'changedEntry' },
    ],
    ['a function in the state', electing('node.later = { do: () => 1 }; /*!*/'), { kind: 'notData', path: 'node.later.do' }],
    ['a role', editReferenceRaft("node.role = 'candidate';", "node.role = 'Candidate'; /*!*/"), { kind: 'badRole', near: 'candidate' }],
    ['a term', elected('node.currentTerm += node.step; /*!*/'), { kind: 'badField', field: 'currentTerm', value: 'NaN' }],
    ['counting from −1', editReferenceRaft('  commitIndex: 0,', '  commitIndex: -1, /*!*/'), { kind: 'badField', field: 'commitIndex' }],
    [
      'an entry without a term',
      electing('node.log.push({}); /*!*/', '').replace('node.log.at(-1).term', '0'),
      { kind: 'badEntry', index: 1 },
    ],
    ['a gap', elected('node.log[5] = { term: 1 }; /*!*/'), { kind: 'badEntry', index: 1, value: 'undefined' }],
    ['a stranger', electing("node.send('S9', {}); /*!*/"), { kind: 'unknownReceiver', self: false }],
    ['itself', electing('node.send(node.id, {}); /*!*/'), { kind: 'unknownReceiver', self: true }],
    [
      'a type',
      editReferenceRaft("peer, {\n      type: 'RequestVote'", "peer, { /*!*/\n      type: 'RequestVotes'"),
      { kind: 'unknownType', near: 'RequestVote' },
    ],
    [
      'a field of a message',
      editReferenceRaft('peer, {', 'peer, { /*!*/', 'node.log.length - 1,', 'node.log.lenght - 1,'),
      { kind: 'badMessage', field: 'lastLogIndex' },
    ],
  ])('stops with the right diagnostic and line: %s', (_, text, slip) => {
    const { events } = new UserCodeRun(text).wait().write('1');
    expect(events.find(({ error }) => error !== null)?.slip).toMatchObject({ ...slip, line: findLineContaining(text) });
  });

  it('reports a flood if each reply triggers more messages', () => {
    const text = editReferenceRaft('    advanceCommitIndex(node);\n  } else', '    onHeartbeatTimeout(node);\n  } else');
    expect(new UserCodeRun(text).wait(1000).events.find(({ slip }) => slip)?.slip?.kind).toBe('flood');
  });

  it('stops without affecting the others, and can be restarted with fixed code', () => {
    const run = new UserCodeRun({
      text: editReferenceRaft('  // 1. The', '  if (entries.length > 1) entries.sum();\n  // 1. The'),
      nodes: ['S3'],
    });
    run.apply({ type: 'crash', node: 'S3' }).wait().write('1').apply({ type: 'restart', node: 'S3' }).wait().write('2');
    expect(run.observe('S3')).toMatchObject({ status: 'down', slip: { kind: 'notAFunction' } });
    expect(run.valuesOfX).toEqual(['2', '2', undefined]);
    run.apply({ type: 'code', text: WHOLE_RAFT }, { type: 'restart', node: 'S3' }).wait();
    expect([run.observe('S3').slip, run.valuesOfX, run.violatedProperties]).toEqual([undefined, ['2', '2', '2'], []]);
  });
});

describe('a warning about user code', () => {
  it.each<Case>([
    [
      'a getter in the state',
      editReferenceRaft('  votedFor: null,', '  /*!*/ get last() { return this.log.length - 1; }, votedFor: null,'),
      { what: 'stateGetter' },
    ],
    [
      'a getter in the volatile state',
      editReferenceRaft('  lastApplied: 0,', '  /*!*/ get unapplied() { return this.commitIndex - this.lastApplied; }, lastApplied: 0,'),
      { what: 'stateGetter' },
    ],
    [
      'a handler left out',
      editReferenceRaft('export function onCommand', 'function takeCommand'),
      { kind: 'missingHandler', name: 'onCommand', near: null },
    ],
    [
      'a misspelt handler',
      editReferenceRaft('export function onCommand', '/*!*/ function onComand'),
      { kind: 'missingHandler', near: 'onComand' },
    ],
    ['= in a condition', electing('if (node.leaderId = null) return; /*!*/'), { kind: 'assignsInCondition', name: 'node.leaderId' }],
    ['a string after ||', electing("if (node.role === 'a' || 'b') node.peers.at(0); /*!*/"), { kind: 'alwaysTrue', value: 'b' }],
    ['a role in another field', electing("node.state = 'candidate'; /*!*/"), { kind: 'roleInOtherField', field: 'state' }],
    ['a field that is never read', electing('node.votedfor = 1; /*!*/'), { kind: 'misspeltField', near: 'votedFor', read: false }],
    [
      'a field that is never set',
      electing('if (node.commitindex) return; /*!*/'),
      { kind: 'misspeltField', near: 'commitIndex', read: true },
    ],
    [
      'a field of a message',
      editReferenceRaft('  const myLastIndex', '  message.lastLogterm; /*!*/\n  const myLastIndex'),
      { kind: 'misspeltField', near: 'lastLogTerm' },
    ],
    [
      'a message that came',
      editReferenceRaft('  const myLastIndex', '  message.term = 9; /*!*/\n  const myLastIndex'),
      { kind: 'changedMessage', sent: false },
    ],
    [
      'a message that went',
      elected("const m = { type: 'RequestVoteReply', term: 0 };\n node.send(node.peers[0], m);\n m.term = 9; /*!*/"),
      { kind: 'changedMessage', sent: true },
    ],
  ])('is reported without stopping any node: %s', (_, text, slip) => {
    expect(checkUserCode(text)).toMatchObject({ runs: true, slips: [{ ...slip, line: findLineContaining(text) }] });
    const run = new UserCodeRun(text).wait().write('1');
    expect([run.events.filter(({ error }) => error !== null), run.violatedProperties]).toEqual([[], []]);
  });
});

describe('a handler that onMessage replaces', () => {
  const missing = (source: string, body: string): string[] =>
    checkUserCode(`${source.replace('function onMessage', 'function adoptTerm')}\nfunction onMessage(node, m) { ${body} }`).slips.flatMap(
      (slip) => (slip.kind === 'missingHandler' ? slip.name : []),
    );
  const renamed = editReferenceRaft('function onRequestVote(', 'function handleRequestVote(');

  it.each([
    "switch (m.type) { case 'RequestVote': handleRequestVote(node, m); }",
    "if (m.type === 'RequestVote') handleRequestVote(node, m);",
    '({ RequestVote: handleRequestVote })[m.type]?.(node, m);',
  ])('isn’t reported as missing: %s', (body) => {
    expect(missing(renamed, body)).toEqual([]);
    expect(missing(renamed.replace('function onAppendEntries(', 'function take('), body)).toEqual(['onAppendEntries']);
    expect(missing(renamed.replaceAll(/function on(?=Request|Append|Command)/g, 'function take'), body)).toEqual(['onCommand']);
  });

  it('is still reported if it is misspelt and never called', () => {
    expect(missing(renamed, "if (m.type === 'RequestVote') adoptTerm(node, m);")).toEqual(['onRequestVote']);
  });
});

describe('a user-written rule', () => {
  it.each([
    'function stepsDown(a, b) { return greater(a, b) }\nconst greater = (a, b) => a > b',
    'export const mine = (a: number, b: number): boolean => a > b;',
    'export default function (a, b) { return a > b; }',
    '(a, b) => a > b',
    'module.exports = (a, b) => a > b',
  ])('is loaded from %s', (text) => {
    expect([loadUserRule(text, 'stepsDown')(2, 1), loadUserRule(text, 'stepsDown')(1, 1)]).toEqual([true, false]);
  });

  it('replaces the core’s rule in a run', () => {
    const run = new UserCodeRun({ text: 'const quorumSize = () => 1', rule: 'quorumSize' }).wait();
    expect(run.violatedProperties).toContain('Election Safety');
  });

  it('gets a badAnswer diagnostic if it returns an invalid value', () => {
    const { events } = new UserCodeRun({ text: '\nconst quorumSize = (n) => n / 2', rule: 'quorumSize' }).wait();
    expect(events.find(({ slip }) => slip)?.slip).toMatchObject({ kind: 'badAnswer', value: '1.5', line: 2 });
  });
});

describe('instrumented user code', () => {
  it.each([
    'let a = 1, b = 2\nconst c = a\n;[a, b] = [b, c]\nreturn a * 10 + b',
    'let n = 0; outer: for (const a of [1, 2, 3]) { for (let b = 0; ; b++) { if (b === a) continue outer; n += 1 } } return n',
    'let n = 0; do n++; while (n < 3)\nif (n) n += 1\nelse n = 9\nswitch (n) { case 4: { const m = 2; n *= m } case 5: n += 1; break; default: n = 0 } return n',
    'const o = { a: { b() { return this.c }, c: 4, get d() { return 2 } } }; return o.a.b() + o.a["b"]() + (o.x?.y.z() ?? 0) + o.a?.d',
    'class A { n = 1; static s = 2; constructor(m) { this.m = m } f() { return this.n + this.m } } class B extends A { constructor() { super(3) } f() { return super.f() + A.s } } const k = { B }; return new k.B().f()',
    'function* g() { yield 1; yield* [2, 3] } const [a, , b = 7, ...c] = g(); const { x: y = 2, ...z } = { w: 1 }; return Math.max(...g()) + a + b + c.length + y + z.w',
    'var a = f(); function f() { return typeof window === "undefined" ? arguments.length + 2 : 0 } try { null.x } catch (e) { a += 1 } finally { a *= 2 } return a',
    'const o = { n: null }; o.n ??= 2; o.n **= 2; delete o.m; for (const k in o) o[k]++; return `${o.n}${/[)}]/.test(")")}`.length',
    'const f = (a, b = a + 1) => ({ a, b }); const g = function h(n) { return n ? n + h(n - 1) : 0 }; return f(1).b + g(300) + Object.prototype.hasOwnProperty.call(f(1), "a")',
    'const a = 1, b = 2, c = 3; return Number(a < b > (c)) + [3, 1].sort((x, y) => x - y)\n  .map((x) => x * 2) // twice\n  .at(-1)',
  ])('gives the same result as plain JavaScript: %s', (body) => {
    // oxlint-disable-next-line typescript/no-implied-eval -- the uninstrumented source gives the expected result
    const plain = new Function(body) as () => number;
    expect(loadUserRule(`function leaseMs() {\n${body}\n}`, 'leaseMs')()).toBe(plain());
  });

  it('runs with its TypeScript types stripped', () => {
    const text = `import type { A } from './a'; import { B } from './b';
      interface C<T> { a?: T } type D = B | A; declare const e: number; enum Role { A, B = 5, C }
      abstract class K<T> implements C<T> { private readonly n: number = 1; a?: T; abstract g(): void; public f<U>(this: K<T>, u?: U): number { return this.n } }
      class L extends K<number> { override g(): void {} }
      function two(a: number): number;
      function two(a: number, ...rest: number[]):
        number { return <number>a! * (2 satisfies number) }
      const is = <T,>(a: T): a is T => true;
      export function leaseMs({ length }: string = 'ab'): number {
        let n!: number; n = new Map<string, number>([['a', 1]]).get('a')!; (n as number) += 1;
        return two(n as unknown as number) + new L().f<string>() + Role.C + length + Number(is<number>(1));
      }`;
    expect(loadUserRule(text, 'leaseMs')()).toBe(4 + 1 + 6 + 2 + 1);
  });

  it.each([
    ['function* range(n) { while (n) yield n-- }', '[...range(3)].length'],
    ['class Votes extends Set { count() { return this.size } } class Table extends Map {}', 'new Votes([1, 2, 3]).count()'],
    ['enum K { A = 1, B = A + 1, default = K.B + A }', 'K.default'],
    ['function F() { this.n = new.target ? 3 : 0 }', 'new F().n'],
    ['enum K { One, Text = "t" }', 'K[0] === "One" && Object.keys(K).length'],
  ])('may declare at the top level: %s', (top, three) => {
    expect(loadUserRule(`${top}\nfunction leaseMs() { return ${three} }`, 'leaseMs')()).toBe(3);
  });

  it('may have a BOM, CRLF and a Markdown fence, and keeps its line numbers', () => {
    const text = `\uFEFFHere is your Raft:\n\`\`\`js\n${electing('Date.now(); /*!*/')}\`\`\`\nHave fun!`.replaceAll('\n', '\r\n');
    expect(checkUserCode(text)).toMatchObject({ runs: true, slips: [{ kind: 'clock', line: findLineContaining(text) }] });
  });
});

it('accepts a declared field with a name that every JavaScript object has', () => {
  expect(() => loadUserRaftCached(editReferenceRaft('  lastApplied: 0,', '  lastApplied: 0,\n  valueOf: 0,'))).not.toThrow();
});

it('accepts a typed array in the state only if a function creates it', () => {
  const text = editReferenceRaft('export const volatileState = {', 'const fields = {');
  const state = '({ ...fields, counts: new Uint32Array(5) })';
  expect(checkUserCode(`${text}const volatileState = () => ${state};`).runs).toBe(true);
  expect(checkUserCode(`${text}const volatileState = ${state};`).slips).toMatchObject([{ what: 'typedArray' }]);
});

it('keeps the length of an empty array in the declared state', () => {
  const { initialState, constants } = loadUserRaftCached(editReferenceRaft('  lastApplied: 0,', '  lastApplied: 0, acks: new Array(5),'));
  expect(unpackUserValue(initialState, constants)).toHaveProperty('acks.length', 5);
});
