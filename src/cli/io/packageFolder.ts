/** Finds the package’s own files, both in the sources and in a bundle. */
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export function packageFolder(): string {
  let folder = dirname(fileURLToPath(import.meta.url));
  while (!existsSync(join(folder, 'package.json')) && folder !== dirname(folder)) folder = dirname(folder);
  return folder;
}

export function packageVersion(): string {
  return (JSON.parse(readFileSync(join(packageFolder(), 'package.json'), 'utf8')) as { readonly version: string }).version;
}

/**
 * Returns the entry file of a child process or worker. In a bundle, the file is next to this code or one folder up. Tests have only the
 * source file, at `source` below src/cli.
 */
export function childProcessEntryFile(source: string): string {
  const here = dirname(fileURLToPath(import.meta.url));
  const path = [here, dirname(here)].map((folder) => join(folder, `${basename(source, '.ts')}.mjs`)).find((each) => existsSync(each));
  return path ?? join(dirname(here), source);
}
