import { mkdtempSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { cacheFolderOf, takeLock } from './bootstrap.mjs';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bootstrap-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

test('a second takeLock waits until the first lock is released', async () => {
  const path = join(folder, 'deep', 'lock');
  const order: string[] = [];
  const release = await takeLock(path);
  const waits = new Promise<void>((resolve) => {
    const write = vi.spyOn(process.stderr, 'write').mockImplementation(() => (resolve(), true));
    onTestFinished(() => write.mockRestore());
  });
  const second = takeLock(path).then((releaseSecond) => {
    order.push('second');
    releaseSecond();
  });
  // The second caller prints a message once it finds the lock taken.
  await Promise.race([waits, second]);
  order.push('first gives back');
  release();
  await second;
  expect(order).toEqual(['first gives back', 'second']);
});

test('a lock whose process is gone is taken over', async () => {
  const path = join(folder, 'lock');
  // No system assigns a PID that large.
  writeFileSync(path, '999999999');
  const aWhileAgo = new Date(Date.now() - 5_000);
  utimesSync(path, aWhileAgo, aWhileAgo);
  const release = await takeLock(path);
  expect(readFileSync(path, 'utf8')).toBe(String(process.pid));
  release();
});

test('a lock with a stale mtime is taken over even if its PID is alive', async () => {
  const path = join(folder, 'lock');
  writeFileSync(path, String(process.ppid));
  const longAgo = new Date(Date.now() - 60_000);
  utimesSync(path, longAgo, longAgo);
  const release = await takeLock(path);
  expect(readFileSync(path, 'utf8')).toBe(String(process.pid));
  release();
});

test('the cache folder is in the checkout, or in the temp folder if the checkout is read-only', () => {
  expect(cacheFolderOf(folder)).toBe(join(folder, 'node_modules', '.cache', 'raft-playground'));
  // Not even root can create a folder here.
  const readOnly = '/proc/self';
  if (process.platform !== 'linux') return;
  expect(dirname(cacheFolderOf(readOnly))).toBe(tmpdir());
});
