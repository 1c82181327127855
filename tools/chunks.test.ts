import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'vite';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { workerEntriesPlugin, isNotWorkerEntry } from './chunks.mjs';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'entries-'));
  writeFileSync(join(folder, 'shared.js'), `export const shared = { self };`);
  writeFileSync(join(folder, 'late.js'), `import { shared } from './shared.js'; export const late = [shared];`);
  writeFileSync(
    join(folder, 'worker.js'),
    `import { shared } from './shared.js'; self.onmessage = async () => postMessage([shared, await import('./late.js')]);`,
  );
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Builds a small worker, and returns its chunks by name. `test` selects the modules of the initial chunk, `common` those of a second. */
async function scriptsOf(test: (id: string) => boolean, common = /other\.js$/): Promise<Map<string, string>> {
  const shared = { name: 'other', test: common, priority: 1 };
  const codeSplitting = { groups: [shared, { name: 'first', test, tags: ['$initial' as const] }] };
  const output = { codeSplitting, entryFileNames: '[name].js', chunkFileNames: '[name].js' };
  const built = await build({
    configFile: false,
    root: folder,
    logLevel: 'silent',
    plugins: [workerEntriesPlugin()],
    build: { write: false, rolldownOptions: { input: join(folder, 'worker.js'), output } },
  });
  if (!('output' in built)) throw new Error('one build has one output');
  return new Map(built.output.flatMap((file) => (file.type === 'chunk' ? [[file.name, file.code.trim()] as const] : [])));
}

test('a worker without dynamic imports is bundled as one chunk', async () => {
  writeFileSync(join(folder, 'worker.js'), `import { shared } from './shared.js'; self.onmessage = () => postMessage(shared);`);
  const scripts = await scriptsOf(isNotWorkerEntry);
  expect([...scripts.keys()]).toEqual(['worker']);
  expect(scripts.get('worker')).toContain('postMessage');
});

test('a worker with dynamic imports gets an entry chunk that is a single import', async () => {
  const scripts = await scriptsOf(isNotWorkerEntry);
  expect(scripts.get('worker')).toBe('import"./first.js";');
  expect(scripts.get('late')).toContain('./first.js');
});

function writeNestedWorker(): void {
  writeFileSync(join(folder, 'other.js'), `import { shared } from './shared.js'; self.onmessage = () => postMessage(shared);`);
  writeFileSync(
    join(folder, 'worker.js'),
    `import { shared } from './shared.js';
     new Worker(new URL('./other.js', import.meta.url), { type: 'module' }).postMessage([shared, 'from the first']);`,
  );
}

test('a nested worker is one script, from which its parent imports their shared code', async () => {
  writeNestedWorker();
  const scripts = await scriptsOf(isNotWorkerEntry);
  expect(scripts.get('worker')).toBe('import"./other.js";import"./first.js";');
  expect(scripts.get('first')).toMatch(/new Worker\(new URL\(.*other\.js/);
  expect(scripts.get('other')).toContain('postMessage');
  expect(scripts.get('other')).not.toContain('import');
});

test('the build fails if a nested worker has imports', async () => {
  writeNestedWorker();
  await expect(scriptsOf(isNotWorkerEntry, /shared\.js$/)).rejects.toThrow('is a nested worker with imports');
});

test('the build fails if a lazy chunk imports from a worker’s entry chunk', async () => {
  await expect(scriptsOf(() => true)).rejects.toThrow(/late\.js imports from \S+\.js, with which a worker begins/);
});
