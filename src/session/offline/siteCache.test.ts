import { beforeEach, expect, it, vi } from 'vitest';
import { type SiteManifest, SiteCache } from './siteCache.ts';

const scope = 'https://example.org/some/path/';

/** The browser's caches and the server's files, as text by URL. */
let kept: Map<string, Map<string, string>>;
let server: Record<string, string>;
let fetched: string[];
/** Paths that the server redirects. */
let moved: string[];

/** Implements only the part of CacheStorage that SiteCache uses. */
function fakeCaches(): CacheStorage {
  const cacheOf = (files: Map<string, string>) => ({
    match: async (address: string) => {
      if (!files.has(address)) return undefined;
      return Object.defineProperty(new Response(files.get(address), { headers: { 'content-type': 'text/html' } }), 'redirected', {
        value: moved.includes(address.slice(scope.length)),
      });
    },
    keys: async () => [...files.keys()].map((address) => new Request(address)),
    put: async (address: string, response: Response) => void files.set(address, await response.text()),
    addAll: async (requests: Request[]) => {
      const gone = requests.find(({ url }) => server[url.slice(scope.length)] === undefined);
      if (gone !== undefined) throw new TypeError(`${gone.url} is gone`);
      for (const { url } of requests) {
        const path = url.slice(scope.length);
        fetched.push(path);
        files.set(url, server[path] ?? '');
      }
    },
  });
  return {
    keys: async () => [...kept.keys()],
    open: async (name: string) => {
      const files = kept.get(name) ?? new Map<string, string>();
      kept.set(name, files);
      return cacheOf(files);
    },
    match: async (address: string) => {
      const has = [...kept.values()].find((files) => files.has(address));
      return has === undefined ? undefined : new Response(has.get(address));
    },
    delete: async (name: string) => kept.delete(name),
  } as unknown as CacheStorage;
}

/** Puts a version on the server, in place of the one before. */
function deploy(version: string, files: Record<string, string>): SiteCache {
  server = files;
  const site: SiteManifest = {
    version,
    files: Object.fromEntries(Object.keys(files).map((path) => [path, 'sha256-47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU='])),
  };
  return new SiteCache(site, scope, fakeCaches());
}

const first = { '': 'page 1', 'favicon.svg': 'icon', 'assets/a-1.js': 'a', 'assets/b-1.js': 'b' };
const second = { '': 'page 2', 'favicon.svg': 'icon', 'assets/a-1.js': 'a', 'assets/b-2.js': 'B' };

const textOf = async (copy: SiteCache, path: string): Promise<string | undefined> => (await copy.find(path))?.text();

beforeEach(() => {
  kept = new Map();
  fetched = [];
  moved = [];
});

it('a new version reuses unchanged assets, and the old version’s files stay available', async () => {
  const old = deploy('1', first);
  await old.precache();
  fetched = [];
  const newer = deploy('2', second);
  await newer.precache();
  expect(fetched).toEqual(['', 'favicon.svg', 'assets/b-2.js']);
  expect(await textOf(old, '')).toBe('page 1');
  expect(await textOf(newer, '')).toBe('page 2');
  expect(await textOf(newer, 'assets/b-1.js')).toBe('b');
});

it('precaching fails and serves no page if a file is missing', async () => {
  const copy = deploy('1', first);
  server = second;
  await expect(copy.precache()).rejects.toThrow('b-1.js is gone');
  expect(await copy.find('')).toBeUndefined();
});

it('precaching again downloads only what the cache has lost', async () => {
  const copy = deploy('1', first);
  await copy.precache();
  fetched = [];
  await copy.precache();
  expect(fetched).toEqual([]);
  for (const files of kept.values()) files.delete(`${scope}favicon.svg`);
  await copy.precache();
  expect(fetched).toEqual(['favicon.svg']);
});

it('treats a storage error as a cache miss, so that the page still loads from the network', async () => {
  const fail = () => Promise.reject(new DOMException('The disk is full', 'QuotaExceededError'));
  const copy = new SiteCache({ version: '1', files: {} }, scope, Object.assign(fakeCaches(), { open: fail, match: fail }));
  expect([await copy.find(''), await copy.find('assets/a-1.js')]).toEqual([undefined, undefined]);
});

it('deletes other versions only when they are unused, and keeps other sites’ caches', async () => {
  await deploy('1', first).precache();
  const newer = deploy('2', second);
  await newer.precache();
  await fakeCaches().open('of another site');
  await newer.deleteOtherVersions(async () => true);
  expect(kept.size).toBe(3);
  await newer.deleteOtherVersions(async () => false);
  expect([...kept.keys()]).toEqual([`raft-playground ${scope} 2`, 'of another site']);
  const ask = vi.fn(async () => false);
  await newer.deleteOtherVersions(ask);
  expect(ask).not.toHaveBeenCalled();
});

it('handles only the URLs of the page, its own files and the assets of any version', () => {
  const copy = deploy('1', first);
  const pathOf = (path: string) => copy.pathOf(new URL(path, scope).href);
  expect(['', 'index.html', '?embed=1', '#v1.r.x', 'favicon.svg?1', 'assets/old-0.js'].map(pathOf)).toEqual([
    '',
    '',
    '',
    '',
    'favicon.svg',
    'assets/old-0.js',
  ]);
  expect(['other/', 'toString', '../', '/assets/a-1.js', 'https://example.com/some/path/'].map(pathOf)).toEqual([
    null,
    null,
    null,
    null,
    null,
  ]);
});

it('serves a redirected page without the redirected flag, which browsers would reject', async () => {
  const copy = deploy('1', { '': 'page 1', 'embed.html': 'example' });
  moved = ['embed.html'];
  await copy.precache();
  const found = await copy.find('embed.html');
  expect([found?.redirected, found?.status, found?.headers.get('content-type'), await found?.text()]).toEqual([
    false,
    200,
    'text/html',
    'example',
  ]);
  expect(copy.pathOf(`${scope}embed`)).toBe('embed.html');
});
