// Checks that each architecture rule catches a planted violation and accepts a similar legal case. `npm run boundaries` applies
// the same rules to the real source tree.

import { describe, expect, test } from 'vitest';
import { type ArchitectureViolation, parseProjectSourceFiles, findTypeCycles, findArchitectureViolations } from './architecture.ts';

const violationsIn = (files: ReadonlyMap<string, string>): ArchitectureViolation[] =>
  findArchitectureViolations(parseProjectSourceFiles(files));

type Planted = readonly [what: string, path: string, text: string];

function rulesBroken(path: string, text: string): ArchitectureViolation['rule'][] {
  return violationsIn(new Map([[path, text]])).map(({ rule }) => rule);
}

const planted: Partial<Record<ArchitectureViolation['rule'], readonly Planted[]>> = {
  rank: [
    ['a higher rank', 'src/raft/log.ts', `import { run } from '../simulation/run.ts';`],
    ['a sibling of the same rank', 'src/checking/a.ts', `import { run } from '../simulation/run.ts';`],
    ['a type of a higher rank', 'src/raft/log.ts', `import type { Run } from '../trace/run.ts';`],
    ['an inline type import', 'src/raft/log.ts', `let run: import('../trace/run.ts').Run;`],
    ['a dynamic import', 'src/base/a.ts', `await import('../raft/log.ts');`],
    ['a re-export', 'src/base/a.ts', `export { log } from '../raft/log.ts'; export const a = 1;`],
    ['a worker by imported address', 'src/simulation/a.ts', `import at from '../hosts/worker/node.ts?worker&url';`],
    ['a worker by address', 'src/simulation/a.ts', `const at = new URL('../hosts/worker/node.ts', import.meta.url);`],
    ['a test, which obeys the rank of its folder', 'src/raft/log.test.ts', `import '../simulation/run.ts';`],
    ['the screen from the command line', 'src/cli/main.ts', `import '../ui/app/App.tsx';`],
    ['the command line from the screen', 'src/ui/app/App.tsx', `import '../../cli/main.ts';`],
    ['a feature from components', 'src/ui/components/a.tsx', `import '../features/logs/Logs.tsx';`],
    ['components from viz', 'src/ui/viz/a.ts', `import '../components/Button.tsx';`],
    ['the page from the engine', 'src/session/engine/a.ts', `import type { Page } from '../page/playgroundPage.ts';`],
    ['homework from links', 'src/session/links/link.ts', `import { writeTask } from '../homework/taskLinks.ts';`],
    ['a product file whose name starts with "test"', 'src/session/driving/testText.ts', `import '../homework/taskLinks.ts';`],
    ['lessons from links, of the same rank', 'src/session/links/link.ts', `import '../lessons/holds.ts';`],
  ],
  feature: [['another feature', 'src/ui/features/dict/Dict.tsx', `import '../logs/Logs.tsx';`]],
  package: [
    ['any package in the core', 'src/trace/codec.ts', `import * as v from 'valibot';`],
    ['Node in the core', 'src/raft/log.ts', `import { readFileSync } from 'node:fs';`],
    ['the test runner in a product file whose name starts with "test"', 'src/raft/testList.ts', `import { it } from 'vitest';`],
    ['Node on the page', 'src/session/store.ts', `import { readFileSync } from 'node:fs';`],
    ['a store below session', 'src/hosts/inline/a.ts', `import { createStore } from 'zustand/vanilla';`],
    ['React below session', 'src/scenarios/a.ts', `import { useState } from 'react';`],
    ['React in viz', 'src/ui/viz/a.ts', `import type { RefObject } from 'react';`],
    ['React on the command line', 'src/cli/a.ts', `import { useState } from 'react';`],
  ],
  thread: [
    ['a worker on the screen', 'src/ui/app/App.tsx', `const worker = new Worker('x.js');`],
    ['a channel in the engine', 'src/session/engine/a.ts', `const { port1 } = new MessageChannel();`],
    ['a port as a type', 'src/simulation/a.ts', `export let port: MessagePort;`],
    ['a worker by way of the global object', 'src/session/a.ts', `new globalThis.Worker('x.js');`],
  ],
  place: [
    ['a folder without a rank', 'src/helpers/a.ts', `export const a = 1;`],
    ['a tool in the core', 'src/base/a.ts', `import { serveSite } from '../../tools/serve.mjs';`],
    ['a file outside of src', 'src/cli/a.ts', `import { page } from '../../e2e/page.ts';`],
    ['a part of ui without a rank', 'src/ui/app/a.ts', `import '../misc/a.ts';`],
    ['a part of session without a rank', 'src/session/page/a.ts', `import '../misc/a.ts';`],
  ],
  path: [['an import without an ending', 'src/raft/log.ts', `import { assert } from '../base/assert';`]],
  barrel: [['a file of re-exports', 'src/raft/all.ts', `export { log } from './log.ts';`]],
  glob: [['edges that the text does not show', 'src/scenarios/all.ts', `export const all = import.meta.glob('./*.json');`]],
};

describe.each(Object.entries(planted))('the rule "%s" catches', (rule, cases) => {
  test.each(cases)('%s', (_what, path, text) => {
    expect(rulesBroken(path, text)).toEqual([rule]);
  });
});

test('the rule "cycle" reports an import cycle once', () => {
  const files = new Map([
    ['src/raft/a.ts', `import './b.ts';`],
    ['src/raft/b.ts', `import './c.ts';`],
    ['src/raft/c.ts', `import './a.ts';`],
  ]);
  expect(violationsIn(files).map(({ rule }) => rule)).toEqual(['cycle']);
});

test.each([
  ['src/ui/state', ['cycle']],
  ['src/ui/app', []],
])('a cycle through import() in %s breaks the rules %j', (folder, rules) => {
  const files = new Map([
    [`${folder}/a.ts`, `import './b.ts';`],
    [`${folder}/b.ts`, `void import('./a.ts');`],
  ]);
  expect(violationsIn(files).map(({ rule }) => rule)).toEqual(rules);
});

describe('the rule "name"', () => {
  const broken = (first: string, second: string, path = 'src/trace/b.ts') =>
    violationsIn(
      new Map([
        ['src/raft/a.ts', first],
        [path, second],
      ]),
    ).map(({ rule, path: of, line }) => [rule, of, line]);
  const place = 'export interface Place { readonly at: number }';

  test.each([
    ['an interface', place],
    ['a type', '\nexport type Place = number;'],
    ['a class', 'export class Place {}'],
    ['a type that is exported by a list', 'type Place = number;\nexport { type Place };'],
  ])('catches the second of two exported types of one name: %s', (_what, second) => {
    expect(broken(place, second)).toEqual([['name', 'src/trace/b.ts', second.startsWith('\n') ? 2 : 1]]);
  });

  test.each([
    ['a type that a file keeps to itself', 'type Place = number; export const a: Place = 1;'],
    ['a value', 'export const Place = 1;'],
    ['a type that is passed on', `export type { Place } from '../raft/a.ts'; export const a = 1;`],
  ])('lets %s pass', (_what, second) => {
    expect(broken(place, second)).toEqual([]);
  });

  test('ignores test files', () => {
    expect(broken(place, place, 'src/trace/b.test.ts')).toEqual([]);
  });
});

describe('the import boundary between the page and its workers (rule "wall")', () => {
  const page = (text: string, rest: Readonly<Record<string, string>> = {}) =>
    violationsIn(new Map(Object.entries({ 'src/main.tsx': `import './session/page/a.ts';`, 'src/session/page/a.ts': text, ...rest })));

  test.each([
    ['the engine', `import { Engine } from '../engine/engine.ts';`],
    ['a host', `import { InlineHost } from '../../hosts/inline/inlineHost.ts';`],
    ['the simulation, by a re-export', `export { Simulation } from '../../simulation/simulation.ts'; export const a = 1;`],
    ['the core, though it stands lower', `import '../../raft/step.ts';`],
  ])('is crossed by %s', (_what, text) => {
    expect(page(text)).toMatchObject([{ rule: 'wall', path: 'src/session/page/a.ts', line: 1 }]);
  });

  test('is crossed by indirect imports, and the path is reported', () => {
    const rest = { 'src/session/page/b.ts': `import './c.ts';`, 'src/session/page/c.ts': `import '../../checking/checker.ts';` };
    expect(page(`import './b.ts';`, rest)).toEqual([
      {
        rule: 'wall',
        path: 'src/session/page/c.ts',
        line: 1,
        message: expect.stringContaining(
          'src/main.tsx → src/session/page/a.ts → src/session/page/b.ts → src/session/page/c.ts → src/checking/checker.ts',
        ),
      },
    ]);
  });

  test('allows type imports, dynamic imports, worker URLs and allowlisted files', () => {
    const lawful = [
      `import type { Engine } from '../engine/engine.ts';`,
      `void import('../engine/keptText.ts');`,
      `import url from '../engine/engineWorker.ts?worker&url';`,
      `export const at = new URL('../engine/engineWorker.ts', import.meta.url);`,
      `import { ruleDescriptions } from '../../raft/ruleDescriptions.ts';`,
    ];
    expect(page(lawful.join('\n'))).toEqual([]);
  });

  test('doesn’t apply to imports within worker code', () => {
    expect(violationsIn(new Map([['src/session/engine/a.ts', `import '../../simulation/simulation.ts';`]]))).toEqual([]);
  });
});

test('type-only import cycles are allowed', () => {
  const files = new Map([
    ['src/raft/a.ts', `import type { B } from './b.ts';`],
    ['src/raft/b.ts', `import { type A } from './a.ts';`],
  ]);
  expect(violationsIn(files)).toEqual([]);
});

test('findTypeCycles reports only the files that are part of the cycle', () => {
  const files = new Map([
    ['src/raft/a.ts', `import type { B } from './b.ts';`],
    ['src/raft/b.ts', `import type { C } from './c.ts';`],
    ['src/raft/c.ts', `import type { A } from './a.ts'; import type { D } from './d.ts';`],
    ['src/raft/d.ts', `export type D = 1;`],
    ['src/raft/e.ts', `import type { A } from './a.ts';`],
  ]);
  expect(findTypeCycles(parseProjectSourceFiles(files))).toEqual([['src/raft/a.ts', 'src/raft/b.ts', 'src/raft/c.ts']]);
});

test('a violation names its file and line', () => {
  const files = new Map([['src/raft/log.ts', `// one\nimport '../simulation/run.ts';`]]);
  expect(violationsIn(files)).toMatchObject([{ path: 'src/raft/log.ts', line: 2 }]);
});

describe('the architecture rules allow', () => {
  test.each<Planted>([
    ['a lower rank', 'src/simulation/run.ts', `import { step } from '../raft/node.ts';`],
    ['the own folder', 'src/raft/log.ts', `import { Term } from './types.ts';`],
    ['test packages in a test', 'src/raft/log.test.ts', `import { test } from 'vitest'; import fc from 'fast-check';`],
    ['threads in the worker host', 'src/hosts/worker/a.ts', `new Worker(new URL('./node.ts', import.meta.url)); new MessageChannel();`],
    ['the network worker', 'src/session/page/channel/a.ts', `new Worker(new URL('../../../hosts/worker/network.ts', import.meta.url));`],
    ['a local name that looks like a thread', 'src/ui/app/a.ts', `import { Worker } from '../viz/glyphs.ts'; Worker();`],
    ['a member of that name', 'src/ui/app/a.ts', `const glyphs = { Worker: 1 }; glyphs.Worker;`],
    ['the same feature', 'src/ui/features/logs/a.tsx', `import './cells/Cell.tsx'; import css from './a.module.css';`],
    ['the contract in the engine', 'src/session/engine/a.ts', `import type { Frame } from '../contract/frame.ts';`],
    ['the engine in a test of facts', 'src/session/facts/a.test.ts', `import '../engine/engine.ts';`],
    ['components and viz in a feature', 'src/ui/features/logs/a.tsx', `import '../../components/B.tsx'; import '../../viz/c.ts';`],
    ['everything below in the composition root', 'src/main.tsx', `import './ui/app/App.tsx'; import './session/store.ts';`],
    ['Node on the command line', 'src/cli/a.ts', `import 'node:fs'; import '../simulation/run.ts';`],
    ['a tool on the command line', 'src/cli/bench/a.ts', `import { serveSite } from '../../../tools/serve.mjs';`],
    ['test packages in what only tests use', 'src/raft/logs.testkit.ts', `import fc from 'fast-check';`],
    ['D3 in viz', 'src/ui/viz/a.ts', `import { scaleLinear } from 'd3';`],
  ])('%s', (_what, path, text) => {
    expect(rulesBroken(path, text)).toEqual([]);
  });
});
