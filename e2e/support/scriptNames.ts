/** Finds out which chunk a script of the built site is, because the file names of shared chunks don't say. */
import { readdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { Manifest } from 'vite';
import { builtSite } from '../../tools/site.mjs';

/** Returns a function that gives the chunk's name for a URL or path. */
export async function loadScriptNames(): Promise<(url: string) => string> {
  const manifest = JSON.parse(await readFile(join(await builtSite(), '.vite/manifest.json'), 'utf8')) as Manifest;
  const scripts = Object.values(manifest).filter(({ file }) => file.endsWith('.js'));
  const names = new Map(scripts.map(({ file, name }) => [basename(file), name]));
  // The manifest doesn't list the workers' scripts, which all have their own name.
  return (url) => names.get(basename(url)) ?? basename(url).replace(/-[\w-]{8}\.js$/, '');
}

/** Returns a matcher for `page.route` that selects one chunk's script. Throws if the build has no such chunk. */
export async function scriptOfChunk(name: string): Promise<(url: URL) => boolean> {
  const nameOf = await loadScriptNames();
  const files = await readdir(join(await builtSite(), 'assets'));
  if (!files.some((file) => nameOf(file) === name)) throw new Error(`The build has no chunk "${name}".`);
  return (url) => nameOf(url.pathname) === name;
}
