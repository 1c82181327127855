import { syncBuiltinESMExports } from 'node:module';
import { createServer } from 'node:net';
import os from 'node:os';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isPortFree, openBrowserCommandLine, serverUrls } from './siteServer.ts';

it.each([
  ['127.0.0.1', 'http://localhost:4173/'],
  ['::1', 'http://[::1]:4173/'],
  ['0.0.0.0', 'http://localhost:4173/'],
  ['lab.example.org', 'http://lab.example.org:4173/'],
])('the URL for host %s is %s', (host, address) => {
  expect(serverUrls(host, 4173).here).toBe(address);
});

it('lists a URL for each external IPv4 address when bound to all interfaces, and none when bound to loopback', () => {
  const external = { family: 'IPv4', internal: false, netmask: '', mac: '', cidr: null } as const;
  const interfaces = vi.spyOn(os, 'networkInterfaces').mockReturnValue({
    lo: [{ ...external, address: '127.0.0.1', internal: true }],
    eth0: [
      { ...external, address: '192.0.2.1' },
      { ...external, address: '2001:db8::1', family: 'IPv6', scopeid: 0 },
    ],
    eth1: [{ ...external, address: '192.0.2.2' }],
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    interfaces.mockRestore();
    syncBuiltinESMExports();
  });
  expect(serverUrls('127.0.0.1', 80).others).toEqual([]);
  for (const host of ['0.0.0.0', '::']) expect(serverUrls(host, 80).others).toEqual(['http://192.0.2.1:80/', 'http://192.0.2.2:80/']);
});

it('detects a port that is in use', async () => {
  const server = createServer();
  const port = await new Promise<number>((resolve) =>
    server.listen(0, '127.0.0.1', () => resolve((server.address() as { port: number }).port)),
  );
  expect(await isPortFree(port, '127.0.0.1')).toBe(false);
  await new Promise((resolve) => server.close(resolve));
  expect(await isPortFree(port, '127.0.0.1')).toBe(true);
});

it('opens an address with & and % on Windows without cmd, which would interpret them', () => {
  const address = 'http://localhost:4931/?a=1&b=%20#ask=election-timeout&roundTripMs=130';
  expect(openBrowserCommandLine(address, 'win32')).toEqual(['rundll32', 'url.dll,FileProtocolHandler', address]);
});
