/** Tests that no request crashes the server. An escaped error would be an uncaught exception, which fails the Vitest run. */
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readlinkSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it } from 'vitest';
import { type ServedFile, serveSite, type SiteServer, WatchedFile } from './siteServer.ts';

const parent = mkdtempSync(join(tmpdir(), 'site-errors-'));
const folder = join(parent, 'site');
mkdirSync(folder);
const script = 'export const words = "many, many, many words";\n'.repeat(100);
writeFileSync(join(folder, 'index.html'), '<!doctype html>');
writeFileSync(join(folder, 'a.js'), script);
writeFileSync(join(folder, '.hidden'), 'hidden');
// Outside the site's folder, although its path starts with the folder's path.
writeFileSync(join(parent, 'site-outside.js'), script);
afterAll(() => rmSync(parent, { recursive: true }));

let server: SiteServer;
const get = (path: string, headers: Record<string, string> = {}): Promise<Response> =>
  fetch(`http://127.0.0.1:${server.port}${path}`, { headers });

async function start(handed: readonly ServedFile[] | WatchedFile = []): Promise<void> {
  server = await serveSite(folder, { port: 0, host: '127.0.0.1' }, handed);
}

afterEach(async () => {
  expect(await (await get('/a.js')).text()).toBe(script);
  server.close();
});

/** Sends a raw request, and returns the connection once the response has begun. */
async function sendRaw(text: string): Promise<{ socket: Socket; status: number }> {
  const socket = connect(server.port, '127.0.0.1');
  socket.on('error', () => undefined).write(text);
  await once(socket, 'readable');
  return { socket, status: Number(/^HTTP\/1\.1 (\d+)/.exec(String(socket.read()))?.[1]) };
}

const requestFor = (path: string): string => `GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`;

/** A sparse file, larger than what a connection buffers. */
function largeFile(name: string): string {
  writeFileSync(join(folder, name), '');
  truncateSync(join(folder, name), 200_000_000);
  return join(folder, name);
}

it.each(['bytes=9-2', 'bytes=-100', 'bytes=0-0', 'bytes=5-', 'bytes=0-1,5-9', 'bytes=1-99999999999999999999', 'bytes=1--5', 'lines=1-2'])(
  'answers the range %s with the whole file',
  async (range) => {
    await start();
    const response = await get('/a.js', { range });
    expect([response.status, await response.text()]).toEqual([200, script]);
  },
);

it.each([
  ['/%', 400],
  ['/%E0%A4%A', 400],
  ['/a.js%00', 404],
  ['/%2ehidden', 404],
  ['/../site-outside.js', 404],
  ['/%2e%2e/site-outside.js', 404],
  ['/a.js/below', 404],
  [`/${'a'.repeat(5000)}`, 404],
  ['/handed/99999999999999999999999', 404],
  ['*', 404],
  ['no path', 400],
])('rejects a malformed or forbidden path (%#)', async (path, status) => {
  await start([{ name: 'a.js', source: { path: join(folder, 'a.js') } }]);
  const answer = await sendRaw(requestFor(path));
  answer.socket.destroy();
  expect(answer.status).toBe(status);
});

it.skipIf(process.platform === 'win32')('keeps serving when a file of the site is listed but can’t be opened', async () => {
  // Nobody can open a socket as a file, not even root.
  const unopenable = createServer().listen(join(folder, 'socket.js'));
  await once(unopenable, 'listening');
  await start();
  const response = await get('/socket.js');
  expect([response.status, response.headers.get('cache-control')]).toEqual([500, 'no-store']);
  await expect(get('/socket.js', { 'Accept-Encoding': 'identity' })).rejects.toThrow('fetch failed');
  unopenable.close();
});

it.skipIf(process.platform === 'win32')('returns 404 or 500 for a served file that is missing, a folder or a symlink loop', async () => {
  symlinkSync('loop', join(folder, 'loop'));
  mkdirSync(join(folder, 'folder'));
  await start(['gone', 'a.js/below', 'loop', 'folder'].map((name) => ({ name, source: { path: join(folder, name) } })));
  const statuses = await Promise.all([0, 1, 2, 3].map(async (i) => (await get(`/handed/${i}`)).status));
  expect(statuses).toEqual([404, 404, 500, 404]);
});

it('breaks the connection when a log is truncated while it is sent, so that the page doesn’t wait for the rest', async () => {
  const path = largeFile('rotated.log');
  await start([{ name: 'rotated.log', source: { path } }]);
  const response = await get('/handed/0');
  truncateSync(path, 0);
  await expect(response.arrayBuffer()).rejects.toThrow('terminated');
});

it.runIf(existsSync('/proc/self/fd'))('closes the files of a connection that is aborted', async () => {
  const path = largeFile('large.bin');
  await start([{ name: 'large.bin', source: { path } }]);
  const opened = (): number =>
    readdirSync('/proc/self/fd').filter((fd) => existsSync(`/proc/self/fd/${fd}`) && readlinkSync(`/proc/self/fd/${fd}`) === path).length;
  // The second and third request wait behind the first.
  const { socket } = await sendRaw(['/large.bin', '/handed/0', '/large.bin'].map(requestFor).join(''));
  await expect.poll(opened).toBe(3);
  socket.resetAndDestroy();
  await expect.poll(opened).toBe(0);
});

it('keeps publishing a watched file after one page has disconnected', async () => {
  const watched = new WatchedFile('my-raft.js');
  await start(watched);
  (await sendRaw(requestFor('/handed/watched'))).socket.resetAndDestroy();
  watched.publish('saved');
  const reader = (await get('/handed/watched', { range: 'bytes=9-2' })).body?.pipeThrough(new TextDecoderStream()).getReader();
  expect((await reader?.read())?.value).toContain('"saved"');
  await reader?.cancel();
});
