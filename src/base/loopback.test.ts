import { expect, it } from 'vitest';
import { isLoopbackHost } from './loopback.ts';

it.each(['localhost', 'LOCALHOST', 'localhost.', 'raft.localhost', 'a.b.localhost', '127.0.0.1', '127.8.9.10', '[::1]', '::1'])(
  '%s is a loopback host',
  (name) => {
    expect(isLoopbackHost(name)).toBe(true);
  },
);

it.each([
  'example.org',
  'localhost.example.org',
  'notlocalhost',
  '127.example.org',
  '127.0.0.1.example.org',
  '128.0.0.1',
  '0.0.0.0',
  '[::2]',
  '',
])('%s is not a loopback host', (name) => {
  expect(isLoopbackHost(name)).toBe(false);
});
