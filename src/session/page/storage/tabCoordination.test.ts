import { afterEach, expect, it, vi } from 'vitest';
import { lockSavedRun, tabBroadcast } from './tabCoordination.ts';

afterEach(() => vi.unstubAllGlobals());

it.each(['', '{"id":', 'null', '7'])('ignores the malformed notification %j, and still delivers the next one', (malformed) => {
  const handlers: ((event: { key: string; newValue: string }) => void)[] = [];
  vi.stubGlobal('window', {});
  vi.stubGlobal('addEventListener', (_type: string, handler: (typeof handlers)[number]) => handlers.push(handler));
  const listener = vi.fn();
  tabBroadcast.subscribe(listener);
  const valid = { id: 'a', change: { pinned: true } };
  for (const newValue of [malformed, JSON.stringify(valid)]) handlers[0]?.({ key: 'raft-playground.kept', newValue });
  expect(listener.mock.calls).toEqual([[valid]]);
});

it('without Web Locks, a run is locked until its holder releases it', async () => {
  vi.stubGlobal('navigator', {});
  const release = await lockSavedRun('a');
  expect(await lockSavedRun('a')).toBeNull();
  const other = lockSavedRun('b');
  release?.();
  const locks = await Promise.all([other, lockSavedRun('a')]);
  expect(locks).not.toContain(null);
  for (const unlock of locks) unlock?.();
});
