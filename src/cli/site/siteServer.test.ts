import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type ServedFile, serveSite, type SiteServer, WatchedFile } from './siteServer.ts';

const policy = '<meta http-equiv="Content-Security-Policy" content="default-src &#39;none&#39;; connect-src &#39;none&#39;">';
const script = 'export const words = "many, many, many words";\n'.repeat(100);

let folder = '';
const servers: SiteServer[] = [];

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'site-'));
  mkdirSync(join(folder, 'assets'));
  writeFileSync(join(folder, 'index.html'), `<!doctype html>${policy}<title>page</title>`);
  writeFileSync(join(folder, 'assets', 'a-1a2b.js'), script);
  writeFileSync(join(folder, 'manifest.webmanifest'), '{}');
  writeFileSync(join(folder, 'n1.log'), 'a line\n');
  mkdirSync(join(folder, '.vite'));
  writeFileSync(join(folder, '.vite', 'license.md'), '# Licenses');
});
afterAll(() => {
  for (const server of servers) server.close();
  rmSync(folder, { recursive: true });
});

async function started(files: readonly ServedFile[] | WatchedFile = []): Promise<string> {
  const server = await serveSite(folder, { port: 0, host: '127.0.0.1' }, files);
  servers.push(server);
  return `http://127.0.0.1:${server.port}`;
}

const log = (): ServedFile => ({ name: 'n1.log', source: { path: join(folder, 'n1.log') } });

it('sets each file’s content type, and allows caching only of files with hashed names', async () => {
  const site = await started();
  const about = async (path: string): Promise<(string | null)[]> => {
    const { headers, status } = await fetch(site + path);
    return [String(status), headers.get('content-type'), headers.get('cache-control')];
  };
  expect(await about('/')).toEqual(['200', 'text/html; charset=utf-8', 'no-cache']);
  expect(await about('/?embed=1')).toEqual(['200', 'text/html; charset=utf-8', 'no-cache']);
  expect(await about('/assets/a-1a2b.js')).toEqual(['200', 'text/javascript', 'public, max-age=31536000, immutable']);
  expect(await about('/manifest.webmanifest')).toEqual(['200', 'application/manifest+json', 'no-cache']);
  expect((await about('/assets/gone.js'))[0]).toBe('404');
  expect((await about('/.vite/license.md'))[0]).toBe('404');
  expect((await fetch(site, { method: 'POST' })).status).toBe(405);
});

it('keeps serving when a file is deleted after start-up', async () => {
  const passing = join(folder, 'assets', 'passing-3c4d.js');
  writeFileSync(passing, script);
  const site = await started();
  expect((await fetch(`${site}/assets/passing-3c4d.js`)).status).toBe(200);
  rmSync(passing);
  expect((await fetch(`${site}/assets/passing-3c4d.js`)).status).toBe(404);
  expect((await fetch(`${site}/assets/a-1a2b.js`)).status).toBe(200);
});

it('also sends the page’s Content-Security-Policy as a header', async () => {
  const { headers } = await fetch(await started());
  expect(headers.get('content-security-policy')).toBe("default-src 'none'; connect-src 'none'");
});

it('compresses files that benefit from it', async () => {
  const response = await fetch(`${await started()}/assets/a-1a2b.js`, { headers: { 'Accept-Encoding': 'br' } });
  expect(response.headers.get('content-encoding')).toBe('br');
  expect(await response.text()).toBe(script);
});

it('serves named files only if there are any, and then allows the page to fetch them', async () => {
  expect((await fetch(`${await started()}/handed/`)).status).toBe(404);
  const site = await started([log(), { name: 'standard input', source: { bytes: new TextEncoder().encode('piped') } }]);
  expect((await fetch(site)).headers.get('content-security-policy')).toContain("connect-src 'self'");
  expect(await (await fetch(`${site}/handed/`)).json()).toEqual(['n1.log', 'standard input']);
  expect(await (await fetch(`${site}/handed/0`)).text()).toBe('a line\n');
  expect(await (await fetch(`${site}/handed/1`)).text()).toBe('piped');
  expect((await fetch(`${site}/handed/2`)).status).toBe(404);
});

it('refuses named files to a request with another host name (DNS rebinding)', async () => {
  const site = new URL(await started([log()]));
  const statusFor = (host: string): Promise<number | undefined> =>
    new Promise((resolve) =>
      get({ port: site.port, path: '/handed/0', headers: { host } }, (response) => resolve(response.resume().statusCode)),
    );
  expect(await statusFor(`localhost:${site.port}`)).toBe(200);
  expect(await statusFor('example.org')).toBe(403);
});

it('streams a watched file, limits connect-src to its URL, and rejects other Host headers', async () => {
  const watched = new WatchedFile('my-raft.js');
  watched.publish('one');
  const site = await started(watched);
  const address = `${site}/handed/watched`;
  const allowed = `connect-src ${address.replace('127.0.0.1', 'localhost')} ${address}`;
  expect((await fetch(site)).headers.get('content-security-policy')).toBe(`default-src 'none'; ${allowed}`);
  const reader = (await fetch(address)).body?.pipeThrough(new TextDecoderStream()).getReader();
  expect((await reader?.read())?.value).toContain('data: {"name":"my-raft.js","text":"one"}');
  watched.publish('two');
  expect((await reader?.read())?.value).toContain('"two"');
  await reader?.cancel();
  const status = await new Promise((told) =>
    get(address, { headers: { host: 'other.example' } }, (each) => told(each.resume().statusCode)),
  );
  expect(status).toBe(403);
});

it('adds the pack command to the page only if the Host header is local', async () => {
  const server = await serveSite(folder, { port: 0, host: '127.0.0.1' }, [], 'npm pack "R$&D"');
  servers.push(server);
  const pageFor = (host: string) =>
    new Promise<string>((resolve) =>
      get({ host: '127.0.0.1', port: server.port, headers: { host } }, (response) => resolve(readText(response))),
    );
  expect(await pageFor('localhost')).toContain('<meta name="pack-command" content="npm pack &quot;R$&amp;D&quot;"><title>');
  expect(await pageFor('other.example')).not.toContain('npm pack');
});
