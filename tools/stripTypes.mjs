// A Node module hook that loads the project's TypeScript for the browser tests. Playwright's own loader uses Babel, which is many
// times slower on the hundreds of source files that the tests import. Sucrase keeps line numbers, so stack traces need no source map.
// Only a column after a type annotation is a little off.

import { readFileSync } from 'node:fs';
import module from 'node:module';
import { transform } from 'sucrase';

const sourceFolders = ['../src/', '../e2e/'].map((folder) => new URL(folder, import.meta.url).href);

/** Registers the hook in this process. Later hooks run first, so it takes precedence over Playwright's. */
export function registerTypeStripping() {
  // Use the same API as Playwright, because synchronous hooks run before all asynchronous ones. Node 20 has only the latter.
  const registerHooks = Reflect.get(module, 'registerHooks');
  if (registerHooks === undefined) module.register(import.meta.url);
  else registerHooks({ load });
}

/** @type {import('node:module').LoadHook} */
export function load(url, context, nextLoad) {
  if (!sourceFolders.some((folder) => url.startsWith(folder))) return nextLoad(url, context);
  // Playwright imports each test file once with this suffix, only to get its source map.
  if (url.endsWith('.ts.esm.preflight')) return { format: 'module', source: '', shortCircuit: true };
  if (!url.endsWith('.ts')) return nextLoad(url, context);
  const { code } = transform(readFileSync(new URL(url), 'utf8'), { transforms: ['typescript'], disableESTransforms: true, filePath: url });
  return { format: 'module', source: code, shortCircuit: true };
}
