// What the package has inside: the site in dist/, the commands in lib/. npm runs this before it packs, and for whoever installs from git.

import { chmodSync, cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureInstalled, root } from './bootstrap.mjs';

await ensureInstalled();
const { bundle, childEntries } = await import('./programs.mjs');
const { builtOnce, fingerprintOf, writeSite } = await import('./site.mjs');
const sources = ['src', 'package-lock.json', 'tools/package.mjs', 'tools/programs.mjs', 'tools/signals.mjs', 'tools/tsconfig'];
// npm runs this file twice to pack, and twice for an installation from git.
const built = await builtOnce('lib', fingerprintOf(sources), async (folder) => {
  await bundle({ main: 'src/cli/bin.ts', playwright: 'src/cli/playwright/playwright.ts', ...childEntries }, folder, {
    minify: true,
    external: ['@playwright/test'],
  });
  writeFileSync(join(folder, 'playwright.d.ts'), await declarations('src/cli/playwright/playwright.ts'));
});
const lib = join(root, 'lib');
rmSync(lib, { recursive: true, force: true });
cpSync(built, lib, { recursive: true });
chmodSync(join(lib, 'main.mjs'), 0o755);
await writeSite('warn');

/** All types that a door speaks of, in one file. @param {string} entry */
async function declarations(entry) {
  const { generateDtsBundle } = await import('dts-bundle-generator');
  const [text = ''] = generateDtsBundle([{ filePath: join(root, entry), output: { exportReferencedTypes: false } }], {
    preferredConfigPath: join(root, 'tools/tsconfig/declarations.json'),
  });
  // Whoever has the one may have no direct way to the other.
  return text.replaceAll('import("playwright/test")', 'import("@playwright/test")');
}
