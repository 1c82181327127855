import { createServer } from 'node:net';
import { expect, it } from 'vitest';
import { serverUrls, isPortFree } from './siteServer.ts';

it.each([
  ['127.0.0.1', 'http://localhost:4173/'],
  ['::1', 'http://[::1]:4173/'],
  ['0.0.0.0', 'http://localhost:4173/'],
  ['lab.example.org', 'http://lab.example.org:4173/'],
])('the URL for host %s is %s', (host, address) => {
  expect(serverUrls(host, 4173).here).toBe(address);
});

it('lists no external URLs when bound to loopback, and no loopback URL among the external ones', () => {
  expect(serverUrls('127.0.0.1', 80).others).toEqual([]);
  for (const address of serverUrls('0.0.0.0', 80).others) expect(address).toMatch(/^http:\/\/(?!127\.)\d+\.\d+\.\d+\.\d+:80\/$/);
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
