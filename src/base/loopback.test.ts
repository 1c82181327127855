import { expect, it } from 'vitest';
import { isLoopbackHost } from './loopback.ts';

it.each(['localhost', 'LOCALHOST', 'localhost.', 'raft.localhost', 'a.b.localhost', '127.0.0.1', '127.8.9.10', '[::1]', '::1'])(
  '%s is this machine alone',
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
])('%s may be another one', (name) => {
  expect(isLoopbackHost(name)).toBe(false);
});
