import { createServer } from 'node:net';
import { expect, it } from 'vitest';
import { addressesOf, portIsFree } from './siteServer.ts';

it.each([
  ['127.0.0.1', 'http://localhost:4173/'],
  ['::1', 'http://[::1]:4173/'],
  ['0.0.0.0', 'http://localhost:4173/'],
  ['lab.example.org', 'http://lab.example.org:4173/'],
])('%s is typed as %s', (host, address) => {
  expect(addressesOf(host, 4173).here).toBe(address);
});

it('names this machine for others only when it listens to them', () => {
  expect(addressesOf('127.0.0.1', 80).others).toEqual([]);
  for (const address of addressesOf('0.0.0.0', 80).others) expect(address).toMatch(/^http:\/\/(?!127\.)\d+\.\d+\.\d+\.\d+:80\/$/);
});

it('sees who listens', async () => {
  const server = createServer();
  const port = await new Promise<number>((resolve) =>
    server.listen(0, '127.0.0.1', () => resolve((server.address() as { port: number }).port)),
  );
  expect(await portIsFree(port, '127.0.0.1')).toBe(false);
  await new Promise((resolve) => server.close(resolve));
  expect(await portIsFree(port, '127.0.0.1')).toBe(true);
});
