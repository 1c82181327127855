import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build, type Rollup } from 'vite';
import { expect, test } from 'vitest';
import { chunkLoadingPlugin } from './chunkLoading.mjs';

const sources = {
  'index.html': '<head><script type="module" src="./main.js"></script></head>',
  'main.js': `import './early.js'; import './base.js'; self.onclick = () => [import('./first.js'), import('./lazy.js')];`,
  'early.js': 'self.early = 1;',
  'base.js': 'self.base = 1;',
  'first.js': 'self.first = 1;',
  'lazy.js': `import './middle.js'; self.lazy = 1;`,
  'middle.js': `import './base.js'; import './deep.js'; self.middle = 1;`,
  'deep.js': `import './deep.css'; self.deep = 1;`,
  'deep.css': 'p { color: red }',
};

/** Builds a page with one chunk for each script, and returns the text of each file by its name. */
async function buildPage(changed: Partial<typeof sources> = {}): Promise<Map<string, string>> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'chunks-'));
  for (const [name, text] of Object.entries({ ...sources, ...changed })) writeFileSync(join(folder.path, name), text);
  const groups = ['early', 'base', 'deep', 'middle'].map((name) => ({ name, test: new RegExp(`${name}\\.(js|css)$`) }));
  const output = {
    codeSplitting: { groups, includeDependenciesRecursively: false },
    entryFileNames: '[name].js',
    chunkFileNames: '[name].js',
    assetFileNames: '[name][extname]',
  };
  const built = (await build({
    configFile: false,
    root: folder.path,
    base: './',
    logLevel: 'silent',
    plugins: [chunkLoadingPlugin({ early: 'early', first: 'first' })],
    build: { write: false, rolldownOptions: { output, preserveEntrySignatures: false } },
  })) as Rollup.RollupOutput;
  return new Map(built.output.map((file) => [file.fileName, file.type === 'chunk' ? file.code : String(file.source)]));
}

test('an import lists its indirect dependencies, but neither its chunk nor what the importer has loaded', async () => {
  const [, listed = '[]'] = /m\.f=(\[.*?\])/.exec((await buildPage()).get('index.js') ?? '') ?? [];
  expect((JSON.parse(listed) as string[]).toSorted()).toEqual(['./deep.css', './deep.js', './middle.js']);
});

test('the page loads its first scripts in parallel, and never with modulepreload', async () => {
  const files = await buildPage();
  const scripts = (files.get('index.html') ?? '').matchAll(/<script[^>]*src="\.\/(\w+)\.js"/g);
  expect(Array.from(scripts, ([tag, name]) => (tag.includes(' async') ? `async ${name}` : name))).toEqual([
    'index',
    'async early',
    'base',
    'first',
  ]);
  expect([...files.values()].join()).not.toContain('modulepreload');
});

test('the build fails if chunks import each other', async () => {
  await expect(buildPage({ 'deep.js': `import './middle.js'; self.deep = 1;` })).rejects.toThrow('imports itself through other chunks');
});
