/** Tests that user code can't keep state in what its top level created, which all nodes and runs on a thread share. */
import { expect, it, onTestFinished, vi } from 'vitest';
import { editReferenceRaft, findLineContaining, UserCodeRun } from './code.testkit.ts';
import { loadUserSource, type UserFunction } from './loadCode.ts';
import { callUserCode, resetRuntimeChecks, UserCodeError } from './runtimeChecks.ts';
import { checkUserCode } from './userCodeProgram.ts';

/** Loads `top`, and runs `body` for three inputs. Returns the results, or the diagnostic that stopped it. */
function runThrice(top: string, body: string): unknown {
  const { topLevel, sites } = loadUserSource(`${top}\nfunction handle() {\n${body}\n}`);
  try {
    return [1, 2, 3].map(() => {
      resetRuntimeChecks(sites, 1000);
      return callUserCode(topLevel['handle'] as UserFunction);
    });
  } catch (error) {
    if (error instanceof UserCodeError) return error.slip;
    throw error;
  }
}

it.each([
  'seen?.set(1, 1)',
  'seen.set?.(1, 1)',
  'seen["delete"](1)',
  '(seen.clear)()',
  'seen.set!(1, 1)',
  'seen?.getOrInsert(1, 1)',
  '[1].forEach(seen.set, seen)',
  'seen.set.bind(seen)(1, 1)',
])('refuses %s on a top-level map, and names the map and the line', (body) => {
  expect(runThrice('const seen = new Map();', body)).toEqual({ kind: 'stateOutside', name: 'seen', line: 3 });
});

it.each([
  ['a set inside a map', 'const votes = new Map([[1, new Set()]]);', 'votes.get(1)?.add(2)'],
  ['a weak set', 'const seen = new WeakSet();', 'seen?.add({})'],
  ['a subclass of Set', 'class Votes extends Set { put() { super.add(1); } }; const votes = new Votes();', 'votes.put()'],
  ['a value of a weak map', 'const key = {}; const counts = new WeakMap([[key, { n: 0 }]]);', 'counts.get(key).n += 1'],
  ['a closure’s parameter', 'const put = ((seen) => () => seen.add(1))(new Set());', 'put()'],
  ['a closure’s assigned variable', 'const put = (() => { let all; all = []; return () => all.push(1); })();', 'put()'],
  [
    'a closure’s destructured variable',
    `const put = (() => { const { all } = JSON.parse('{"all":[]}'); return () => all.push(1); })();`,
    'put()',
  ],
  ['an item of a parsed list', `const put = (([box]) => () => (box.n = 1))(JSON.parse('[{}]'));`, 'put()'],
  ['a block’s variable', 'let put; { const all = []; put = () => all.push(1); }', 'put()'],
  ['a field with a symbol as its key', 'const key = Symbol(); const box = { [key]: { n: 0 } };', 'box[key].n += 1'],
  ['an inherited field', 'const box = Object.create({ all: [] });', 'box.all.push(1)'],
  ['a field of a regular expression', 'const word = /a/;', 'word.n = 1'],
])('refuses to keep state in %s', (_, top, body) => {
  expect(runThrice(top, body)).toMatchObject({ kind: 'stateOutside' });
});

it.each<[name: string, top: string, body: string, result: unknown]>([
  [
    'a search that starts over for each input',
    'const word = /a/g;',
    'return [word.test("a"), word.test("a"), word.test("a")].join()',
    'true,false,true',
  ],
  ['a search that only a closure holds', 'let has; { const word = /a/g; has = () => word.test("a"); }', 'return has()', true],
  ['a replacement', 'const word = /a/g;', 'return "aba".replace(word, "c")', 'cbc'],
  ['reading a collection', 'const sizes = new Map([[1, 2]]);', 'return sizes?.get(1) + Object.keys(sizes).length', 2],
  ['changing a copy', 'const ids = new Set([1]);', 'return new Set(ids).add(2).size + structuredClone(ids).add(2).size', 4],
  ['a collection that the code froze itself', 'const ids = Object.freeze(new Set([1]));', 'return ids.has(1)', true],
  ['a subclass of Set inside a handler', 'class Votes extends Set { put() { return super.add(1); } }', 'return new Votes().put().size', 1],
  [
    'an iterator and a typed array that loading used up',
    'let sum = 0; for (const n of new Uint8Array([1, 2]).values()) sum += n;',
    'return sum',
    3,
  ],
])('allows %s', (_, top, body, result) => {
  expect(runThrice(top, body)).toEqual([result, result, result]);
});

it('gives the same events twice for a Raft that counts its timeouts in a top-level set', () => {
  const counting = '  timeouts?.add(timeouts.size);\n  node.currentTerm += timeouts.size;\n';
  const text = `${editReferenceRaft('  node.currentTerm += 1;\n', counting)}const timeouts = new Set();`;
  const [first, second] = [1, 2].map(() => new UserCodeRun(text).wait().events);
  expect(second).toEqual(first);
  expect(first?.find(({ slip }) => slip !== undefined)?.slip).toMatchObject({ kind: 'stateOutside', name: 'timeouts' });
});

it.each<[name: string, top: string, body: string, result: unknown]>([
  [
    'a method that a constructor binds',
    'class Voter { constructor() { this.n = 1; this.ask = this.ask.bind(this); } ask() { return this.n; } }',
    'return [0].map(new Voter().ask)[0]',
    1,
  ],
  [
    'a method that is replaced by name',
    'class Voter { ask() {} }',
    'const voter = new Voter(); for (const name of ["ask"]) voter[name] = 2; return voter.ask',
    2,
  ],
  [
    'a default on a prototype',
    'function Counter() {} Counter.prototype.n = 0;',
    'const counter = new Counter(); counter.n += 1; return counter.n',
    1,
  ],
])('lets a new instance override %s', (_, top, body, result) => {
  expect(runThrice(top, body)).toEqual([result, result, result]);
});

it.each(['Voter.prototype.ask = 1', 'Object.assign(Voter.prototype, { ask: 1 })', 'Object.assign(shared, { ask: 1 })'])(
  'refuses %s',
  (body) => {
    expect(runThrice('class Voter { ask() {} }; const shared = new Voter();', body)).toMatchObject({ kind: 'stateOutside', line: 3 });
  },
);

it.each([
  ['const lists = new Map([["a", []]]);', 'lists.get("a").push(1)', 'lists.get("a")'],
  ['const rows = [{ seen: [] }];', 'rows[0].seen.push(1)', 'rows[0].seen'],
  ['const cache = { seen: [] };', 'const { seen } = cache; seen.push(1)', 'cache.seen'],
  ['const { next } = new (class { n = 0; next = () => this.n++; })();', 'next()', null],
])('names what is changed in %s as the source does', (top, body, name) => {
  expect(runThrice(top, body)).toMatchObject({ kind: 'stateOutside', name });
});

it.each([
  ['iterator', 'function* count() { yield 1; }\nconst ids = count(); /*!*/'],
  ['iterator', 'const next = (() => {\n  const ids = [1].values(); /*!*/\n  return () => ids.next();\n})();'],
  ['iterator', 'const volatileState = {\n  ids: [1].values(), /*!*/\n};'],
  ['typedArray', '\nconst tables = { crc: new Uint32Array(4) }; /*!*/'],
])('doesn’t load a top-level %s, and names its line: %j', (what, text) => {
  expect(checkUserCode(text).slips).toEqual([{ kind: 'unsupported', what, line: findLineContaining(text) }]);
});

it.each(['seen.add', 'seen.add.prototype'])('freezes %s of a top-level set', (text) => {
  expect(runThrice('const seen = new Set();', `${text}.n = 1`)).toEqual({ kind: 'changedEntry', text, line: 3 });
});

it('provides Iterator', () => {
  expect(runThrice('', 'return Iterator.from([1, 2]).drop(1).toArray()[0]')).toEqual([2, 2, 2]);
});

it('freezes a long temporary list without a descriptor for each item, which would take fifty times its memory', () => {
  const describe = vi.spyOn(Object, 'getOwnPropertyDescriptors');
  onTestFinished(() => describe.mockRestore());
  loadUserSource('const { length } = new Array(5000).fill(1);');
  expect(describe).toHaveBeenCalled();
  expect(describe.mock.calls.filter(([value]) => Array.isArray(value) && value.length === 5000)).toHaveLength(0);
});
