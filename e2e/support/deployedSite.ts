/**
 * Serves the built site under a sub-path on its own server, where a test can replace it with a new version. The server imitates
 * the strictest static hosts: it sends each file's content security policy as a header, and redirects `page.html` to `page`.
 */
import { cp, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { contentPolicy } from '../../tools/contentPolicy.mjs';
import { addServiceWorker } from '../../tools/sitePlugins.mjs';
import { builtSite } from '../../tools/site.mjs';
import { loadScriptNames } from './scriptNames.ts';

const CONTENT_TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.webmanifest': 'application/manifest+json',
};

/** A host name that the page doesn't treat as localhost. It resolves to 127.0.0.1 in browsers started with `NON_LOCAL_HOST_ARGUMENTS`. */
export const NON_LOCAL_HOST = 'site.playground.test';
export const NON_LOCAL_HOST_ARGUMENTS = [
  '--host-resolver-rules=MAP *.playground.test 127.0.0.1',
  '--unsafely-treat-insecure-origin-as-secure=*.playground.test',
];

export interface DeployedSite {
  readonly url: string;
  /** Lists every file that the page may request; `''` is the page itself. */
  files(): Promise<string[]>;
  /** Replaces the site with a version in which every script and style sheet has a different file name. */
  deployNewVersion(): Promise<void>;
  /** Replaces the site with one that caches itself on 127.0.0.1 too. The tests have no other secure origin in Firefox and WebKit. */
  allowCachingOnLoopback(): Promise<void>;
  /** Serves `text` for `path`, without a content security policy. Null restores the real file. */
  overrideFile(path: string, text: string | null): void;
  /** Answers 404 for the scripts of these chunks, and serves all others. */
  hideScripts(names: readonly string[]): void;
  close(): Promise<void>;
}

/** Starts a server for the built site under the path `under`, such as `/some/path/`. */
export async function deploySite(under: string, host = NON_LOCAL_HOST): Promise<DeployedSite> {
  let folder = await builtSite();
  let renewed: string | null = null;
  const overrides = new Map<string, string | null>();
  const nameOf = await loadScriptNames();
  let hidden: readonly string[] = [];
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? '/', 'http://localhost');
    const asked = pathname.startsWith(under) && !hidden.includes(nameOf(pathname)) ? pathname.slice(under.length) || 'index' : 'missing';
    if (asked.endsWith('.html')) {
      response.writeHead(307, { location: under + asked.slice(0, -'.html'.length) }).end();
      return;
    }
    const path = extname(asked) === '' ? `${asked}.html` : asked;
    readFile(join(folder, path)).then(
      (file) => {
        const other = overrides.get(path) ?? null;
        response.setHeader('content-type', CONTENT_TYPES[extname(path)] ?? 'application/octet-stream');
        if (other === null) response.setHeader('content-security-policy', contentPolicy(path, file.toString()));
        response.end(other ?? file);
      },
      () => response.writeHead(404).end(),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const deployCopy = async (change: (site: string) => Promise<void>): Promise<void> => {
    renewed = await mkdtemp(join(tmpdir(), 'renewed-site-'));
    await cp(folder, renewed, { recursive: true });
    await change(renewed);
    await addServiceWorker(renewed);
    folder = renewed;
  };
  return {
    url: `http://${host}:${(server.address() as AddressInfo).port}${under}`,
    files: async () => {
      const entries = await readdir(folder, { recursive: true, withFileTypes: true });
      const paths = entries.filter((entry) => entry.isFile()).map((entry) => join(entry.parentPath, entry.name).slice(folder.length + 1));
      return paths
        .filter((path) => !path.startsWith('.vite') && path !== 'serviceWorker.js')
        .map((path) => (path === 'index.html' ? '' : path));
    },
    deployNewVersion: () => deployCopy(renameAssets),
    allowCachingOnLoopback: async () => {
      await deployCopy(async (site) => {
        for (const name of await readdir(join(site, 'assets'))) await disableLoopbackCheck(join(site, 'assets', name));
      });
      await disableLoopbackCheck(join(folder, 'serviceWorker.js'));
    },
    overrideFile: (path, text) => overrides.set(path, text),
    hideScripts: (names) => void (hidden = names),
    close: async () => {
      server.closeAllConnections();
      server.close();
      if (renewed !== null) await rm(renewed, { recursive: true });
    },
  };
}

/** Changes the regular expression of `isLoopbackHost` in a built script, so that it doesn't match 127.0.0.1. */
async function disableLoopbackCheck(file: string): Promise<void> {
  const text = await readFile(file, 'utf8');
  if (text.includes('/^(127(')) await writeFile(file, text.replace('/^(127(', '/^(999('));
}

async function renameAssets(site: string): Promise<void> {
  const assets = join(site, 'assets');
  const parts = new Set(await readdir(assets));
  const renamed = (name: string): string => (parts.has(name) ? name.replace(/(\.\w+)$/, '-renewed$1') : name);
  for (const file of [join(site, 'index.html'), ...[...parts].map((name) => join(assets, name))]) {
    const text = await readFile(file, 'utf8');
    await writeFile(file, text.replace(/[\w-]+\.(?:js|css)\b/g, renamed));
  }
  for (const name of parts) await rename(join(assets, name), join(assets, renamed(name)));
}
