// Builds the contents of the npm package: the site in dist/ and the commands in lib/. npm runs this before packing, and when the package
// is installed from git.

import { chmodSync, cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureInstalled, root } from './bootstrap.mjs';

await ensureInstalled();
const { bundle, childEntries } = await import('./programs.mjs');
const { builtOnce, fingerprintOf, writeSite } = await import('./site.mjs');
const sources = [
  'src',
  'package-lock.json',
  'tools/tsconfig',
  ...['package', 'programs', 'signals', 'nodeVersion'].map((name) => `tools/${name}.mjs`),
];
// The build is cached, because npm runs this file twice when packing and twice when installing from git.
const built = await builtOnce('lib', fingerprintOf(sources), async (folder) => {
  await bundle({ main: 'src/cli/bin.ts', playwright: 'src/cli/playwright/playwright.ts', ...childEntries }, folder, {
    minify: true,
    external: ['@playwright/test'],
  });
  writeFileSync(join(folder, 'playwright.d.ts'), await bundleDeclarations('src/cli/playwright/playwright.ts'));
});
const lib = join(root, 'lib');
rmSync(lib, { recursive: true, force: true });
cpSync(built, lib, { recursive: true });
chmodSync(join(lib, 'main.mjs'), 0o755);
await writeSite('warn');

/**
 * Returns a single declaration file with all the types that an entry point exposes.
 * @param {string} entry
 */
async function bundleDeclarations(entry) {
  const { generateDtsBundle } = await import('dts-bundle-generator');
  const [text = ''] = generateDtsBundle([{ filePath: join(root, entry), output: { exportReferencedTypes: false } }], {
    preferredConfigPath: join(root, 'tools/tsconfig/declarations.json'),
  });
  // A project that depends on `@playwright/test` may not be able to resolve `playwright` directly.
  return text.replaceAll('import("playwright/test")', 'import("@playwright/test")');
}
