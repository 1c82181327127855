/** Tests where the page is served and when a browser opens. The server and the browser are stubs. */
import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { runWith, silentContext } from '../parser/command.testkit.ts';
import { showFailedRun } from '../site/servePage.ts';
import * as server from '../site/siteServer.ts';
import { serveCommand } from './serve.ts';

beforeEach(() => {
  for (const name of ['HOST', 'PORT']) vi.stubEnv(name, '');
  vi.spyOn(server, 'findFreePort').mockResolvedValue(4173);
  vi.spyOn(server, 'isPortFree').mockResolvedValue(true);
  vi.spyOn(server, 'serveSite').mockImplementation((_, { port }) => Promise.resolve({ port, close: () => undefined }));
  vi.spyOn(server, 'openBrowser').mockReturnValue();
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

const site = () => Promise.resolve('site');
const listenAddresses = () => vi.mocked(server.serveSite).mock.calls.map(([, address]) => address);

it('--host and --port set the address, and take precedence over HOST and PORT', async () => {
  await runWith(serveCommand, [], { site });
  vi.stubEnv('HOST', '127.0.0.2');
  vi.stubEnv('PORT', '8002');
  await runWith(serveCommand, [], { site });
  await runWith(serveCommand, ['--host', '127.0.0.3', '--port', '8003'], { site });
  expect(listenAddresses()).toEqual([
    { host: '127.0.0.1', port: 4173 },
    { host: '127.0.0.2', port: 8002 },
    { host: '127.0.0.3', port: 8003 },
  ]);
});

it.each([
  { args: [], opensBrowser: false, opens: false },
  { args: ['--open'], opensBrowser: false, opens: true },
  { args: [], opensBrowser: true, opens: true },
  { args: ['--no-open'], opensBrowser: true, opens: false },
])('with $args and the default $opensBrowser, a browser opens: $opens', async ({ args, opensBrowser, opens }) => {
  await runWith(serveCommand, args, { site, opensBrowser });
  expect(vi.mocked(server.openBrowser).mock.calls).toEqual(opens ? [['http://localhost:4173/']] : []);
});

it('--version prints the package’s version, and serves nothing', async () => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
  let printed = '';
  await runWith(serveCommand, ['--version'], { site, print: (text) => (printed += text) });
  expect([printed, listenAddresses()]).toEqual([`${version}\n`, []]);
});

it.each([
  { flags: {}, isInteractive: true, serves: true },
  { flags: { 'no-open': true }, isInteractive: true, serves: false },
  { flags: { json: true }, isInteractive: true, serves: false },
  { flags: {}, isInteractive: false, serves: false },
  { flags: { open: true }, isInteractive: false, serves: true },
])('with $flags and isInteractive $isInteractive, a failed run is served: $serves', async ({ flags, isInteractive, serves }) => {
  const options = { port: 8123, open: false, 'no-open': false, json: false, ...flags };
  await showFailedRun(['failed.log'], options, { ...silentContext, site, isInteractive });
  expect(listenAddresses()).toEqual(serves ? [{ host: '127.0.0.1', port: 8123 }] : []);
});
